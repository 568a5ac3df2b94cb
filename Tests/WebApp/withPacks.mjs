// Lets the rules load the packs of the last build on request, as a browser does.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { wasm } from "../../Services/WebApp/src/core/listModule";
import { packs } from "../../Services/WebApp/src/groceries/packs";

const assets = join(process.env.LARDER_ROOT, ".build/webapp/assets");

packs.request = (code) => {
    const name = readdirSync(assets).find((name) => name.startsWith(`${code}-pack-`) && name.endsWith(".json"));
    if (name) packs.loaded.set(code, JSON.parse(readFileSync(join(assets, name))));
    if (wasm) packs.giveTo(wasm);
    return Promise.resolve();
};

export function useLanguages(typist, ...others) {
    packs.typist = typist;
    for (const code of packs.loaded.keys()) packs.loaded.set(code, {});
    packs.giveTo(wasm);
    packs.loaded.clear();
    [typist, ...others].forEach(packs.request);
}
