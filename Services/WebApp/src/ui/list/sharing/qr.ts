// Makes QR codes, in byte mode and with error correction level M. Pure.
import qrcode from "qrcode-generator";

/** What the largest code holds. */
const bytesMax = 2331;

/** The rows of the code, true where it is dark. Null if the text is too long. */
export function qrModules(text: string): boolean[][] | null {
    const bytes = new TextEncoder().encode(text);
    if (bytes.length > bytesMax) return null;
    const code = qrcode(0, "M");
    // The library takes one byte of each character.
    code.addData(String.fromCharCode(...bytes), "Byte");
    code.make();
    const places = [...Array(code.getModuleCount()).keys()];
    return places.map((row) => places.map((column) => code.isDark(row, column)));
}
