// A link as a QR code. It is dark on white in both themes, because readers need that.
import { useEffect, useMemo, useState } from "react";

const quiet = 3;

/** Renders nothing until the encoder has come, nor if the text is too long for a code. */
export function QRCode({ text, label }: { text: string; label: string }) {
    const [encoder, setEncoder] = useState<typeof import("./qr")>();
    useEffect(() => {
        import("./qr").then(setEncoder, (error: unknown) => console.warn("The link has no QR code:", error));
    }, []);
    const modules = useMemo(() => encoder?.qrModules(text), [encoder, text]);
    if (!modules) return null;
    const path = modules.map((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : "")).join("")).join("");
    const size = modules.length + 2 * quiet;
    return (
        <svg className="qr" role="img" aria-label={label} viewBox={`${-quiet} ${-quiet} ${size} ${size}`} shapeRendering="crispEdges">
            <path d={path} />
        </svg>
    );
}
