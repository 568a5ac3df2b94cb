// Fetches the module for files when it is first needed. The service worker has kept it by then.
import { assetAddress } from "../base";
import { WasmModule } from "../core/wasmModule";
import { afterEarlyLink } from "../earlyLink";
import { Files } from "./files";
import wasmFile from "./files.wasm";

let fetched: Promise<ArrayBuffer | null> | null = null;

/** Null if the module cannot be fetched. The next call tries again. */
async function code(): Promise<ArrayBuffer | null> {
    fetched ??= fetch(assetAddress(wasmFile), { redirect: "error" }).then((response) => response.ok ? response.arrayBuffer() : null).catch(() => null);
    const bytes = await fetched;
    if (!bytes) fetched = null;
    return bytes;
}

/** A new instance each time, because one never gives back the memory that a large file took. */
export async function openFiles(): Promise<Files | null> {
    const bytes = await code();
    return bytes && new Files(await WasmModule.load(bytes, "files"));
}

/** Without a service worker, as on plain HTTP, only this lets people export once the network is gone. */
export function keepFilesWithoutWorker(): void {
    if (!navigator.serviceWorker) void afterEarlyLink().then(code);
}
