// The downloaded words of languages, which both WebAssembly modules are given. language.ts fetches them.
import type { WasmModule } from "../core/wasmModule";

export const packs = {
    typist: "en",
    loaded: new Map<string, object>(),
    /** Resolves once the language is among `loaded`, or cannot be fetched now. */
    request: (_code: string): Promise<void> => Promise.resolve(),

    giveTo(module: WasmModule): void {
        module.json("languages", { typist: this.typist, packs: Object.fromEntries(this.loaded) });
    },
};
