// Makes a small JPEG of any picture that the browser can show. Drawing it turns it upright, and leaves
// out where and when it was taken.
import { ModelError, photoBytesMax } from "../../model/types";

const fileBytesMax = 50 << 20;
const pixelsMax = 210_000_000;
const patienceMilliseconds = 30_000;
/** The long edge and the quality, until it fits. */
const attempts = [[1024, 0.7], [1024, 0.5], [640, 0.5]] as const;

const unreadable = (): ModelError => new ModelError("photo_unreadable", "This browser cannot read the picture.");
const tooLarge = (): ModelError => new ModelError("photo_too_large", "The picture is too large.");

export async function scaled(file: Blob): Promise<Uint8Array> {
    if (file.size > fileBytesMax) throw tooLarge();
    const url = URL.createObjectURL(file);
    try {
        const image = await load(url);
        if (image.naturalWidth * image.naturalHeight > pixelsMax) throw tooLarge();
        if (!isCanvasTrue()) throw new ModelError("photo_blocked", "This browser garbles what is drawn.");
        for (const [edge, quality] of attempts) {
            const jpeg = await encode(image, edge, quality);
            if (jpeg.size <= photoBytesMax) return new Uint8Array(await jpeg.arrayBuffer());
        }
        throw tooLarge();
    } catch (error) {
        throw error instanceof DOMException ? unreadable() : error;
    } finally {
        URL.revokeObjectURL(url);
    }
}

function load(url: string): Promise<HTMLImageElement> {
    return new Promise((resolve, reject) => {
        const image = new Image();
        image.onload = () => image.naturalWidth > 0 ? resolve(image) : reject(unreadable());
        image.onerror = () => reject(unreadable());
        setTimeout(() => reject(unreadable()), patienceMilliseconds);
        image.src = url;
    });
}

function filled(width: number, height: number, colour: string): CanvasRenderingContext2D {
    const context = Object.assign(document.createElement("canvas"), { width, height }).getContext("2d");
    if (!context) throw unreadable();
    context.fillStyle = colour;
    context.fillRect(0, 0, width, height);
    return context;
}

/** Protection against fingerprinting may replace what is read from a canvas. Slight noise does no harm. */
function isCanvasTrue(): boolean {
    const colour = [200, 100, 50, 255];
    const { data } = filled(8, 8, "rgb(200 100 50)").getImageData(0, 0, 8, 8);
    return data.every((value, index) => Math.abs(value - colour[index % 4]) <= 8);
}

function encode(image: HTMLImageElement, edge: number, quality: number): Promise<Blob> {
    const factor = Math.min(1, edge / Math.max(image.naturalWidth, image.naturalHeight));
    const [width, height] = [image.naturalWidth, image.naturalHeight].map((length) => Math.max(1, Math.round(length * factor)));
    // A JPEG would show transparency as black.
    const context = filled(width, height, "white");
    context.imageSmoothingQuality = "high";
    context.drawImage(image, 0, 0, width, height);
    return new Promise((resolve, reject) =>
        context.canvas.toBlob((blob) => blob?.type === "image/jpeg" ? resolve(blob) : reject(unreadable()), "image/jpeg", quality));
}
