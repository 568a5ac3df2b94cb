// Bundles the app and writes the folder that the gateway serves. Files get a hash of their content
// in their names, except those that are found by a fixed name, and compressed copies beside them.
// Tests/WebApp/budgets.test.mjs limits their sizes.
//
// Usage: node build.mjs folder-of-the-wasm-modules folder folder-of-the-studio
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { brotliCompressSync, constants } from "node:zlib";
import { codesIn, messagesOf, readFile } from "../../Shared/Languages/folders.mjs";
import { detailsOf, hash, writeLanguage } from "./languages.mjs";

const [wasm, folder, studio] = process.argv.slice(2);
const app = dirname(fileURLToPath(import.meta.url));
const languages = join(app, "../../Shared/Languages");

/** Where Debian keeps modules for Node. */
const debian = "/usr/share/nodejs";

/** Minifies a script once more. The result is about 5% smaller than what esbuild writes. */
function squeeze(path) {
    execFileSync("terser", [
        path, "--module", "--ecma", "2020", "--mangle", "toplevel", "--format", "wrap_func_args=false", "--output", path,
        "--compress", "passes=3,ecma=2020,toplevel,pure_getters,unsafe_arrows,keep_fargs=false",
    ], { stdio: "inherit", env: { ...process.env, NODE_PATH: debian } });
}

/** Compresses with zopfli, which writes smaller gzip files than gzip itself does. */
const gzipped = (path) => execFileSync("zopfli", ["-c", path], { maxBuffer: 1 << 26 });

function esbuild(...options) {
    execFileSync("esbuild", [
        "--bundle", "--minify", "--format=esm", "--target=es2022", "--charset=utf8", "--log-level=warning", "--legal-comments=none",
        "--define:process.env.NODE_ENV=\"production\"", "--alias:assert=./src/core/assert.cjs", ...options,
    ], { stdio: "inherit", cwd: work, env: { ...process.env, NODE_PATH: `${work}/node:${debian}` } });
}

/**
 * Bundles the entries in one pass. Returns the path of each file written, the entry that it was
 * made from, and the files that a browser needs before it can run it.
 */
function bundle(entries, ...options) {
    esbuild(...entries, "--jsx=automatic", `--outdir=${out}`, "--outbase=src", "--metafile=meta.json", ...options);
    const { outputs } = JSON.parse(readFileSync(join(work, "meta.json"), "utf8"));
    const place = (path) => relative(out, join(work, path));
    const needs = (path) => outputs[path].imports.filter(({ kind }) => kind === "import-statement").flatMap(({ path }) => [path, ...needs(path)]);
    return Object.entries(outputs).map(([path, { entryPoint }]) => (
        { path: place(path), entry: entryPoint, needs: [...new Set(needs(path))].map(place) }
    ));
}

/** Writes the module that src/i18n/index.d.ts describes. */
function writeIndex(versions) {
    const rightToLeft = codesIn(languages).filter((code) => readFile(languages, code, "language").direction === "rtl");
    const constants = Object.entries({ versions, rightToLeft, details: detailsOf(languages) });
    writeFileSync(join(work, "src/i18n/index.js"), constants.map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};`).join("\n"));
}

/** Writes the files of all languages. Returns the English log-in screen as React draws it, without and with an invitation. */
async function writeLanguages() {
    writeIndex({});
    writeFileSync(join(work, "none.json"), "{}"); // the other one leads to the React for browsers
    esbuild("src/drawn.tsx", "--outfile=drawn.cjs", "--platform=node", "--format=cjs", "--jsx=automatic", "--external:./parts", "--external:./openAccount",
        "--tsconfig=none.json", ...["react", "react-dom"].map((name) => `--alias:${name}=${debian}/${name}`));
    // What the modules of the app ask of a browser before anything is shown.
    Object.assign(globalThis, {
        location: new URL("http://localhost/"), document: { documentElement: {}, baseURI: "http://localhost/" },
        addEventListener() {}, setInterval() {}, scrollTo() {},
        history: { pushState: (state, title, path) => (globalThis.location = new URL(path, location)) },
    });
    if (!globalThis.navigator) globalThis.navigator = {};
    globalThis.navigator.languages ??= [];
    const { draw } = (await import(join(work, "drawn.cjs"))).default;
    const forms = (code) => ["/", "/join/token"].map((path) => draw(path, code, messagesOf(languages, code)));
    mkdirSync(join(out, "assets"));
    writeIndex(Object.fromEntries(codesIn(languages).map((code) => [code, writeLanguage(languages, code, forms(code), join(out, "assets"))])));
    return forms("en").map((form) => `<script type="text/html">${form}</script>`).join("\n");
}

/**
 * Copies React without the exports that the app does not use. React comes as CommonJS, which
 * esbuild bundles whole, so the build deletes the unused lines itself.
 */
function shakeReact() {
    const all = (text, pattern) => [...text.matchAll(pattern)].map(([, name]) => name);
    let used = new Set(all(readFileSync(join(app, "react.mjs"), "utf8"), /(\w+)/g));
    for (const name of ["react-dom", "react"]) {
        const place = join(work, "node", name);
        cpSync(join(debian, name), place, { recursive: true, dereference: true });
        const path = join(place, "cjs", `${name}.production.min.js`);
        const text = readFileSync(path, "utf8");
        writeFileSync(path, text.replace(/^exports\.(\w+) = .*;$/gm, (line, name) => used.has(name) ? line : ""));
        used = new Set([...used, ...all(text, /\bReact__namespace\.(\w+)/g)]);
    }
}

/**
 * Fills the working folder with what esbuild reads: the sources and the files generated for them.
 */
function prepare() {
    for (const name of ["src", "studio", "react.mjs"]) cpSync(join(app, name), join(work, name), { recursive: true });
    cpSync(join(app, "public"), out, { recursive: true });
    for (const path of ["core/larder.wasm", "io/files.wasm"]) cpSync(join(wasm, basename(path)), join(work, "src", path));
    shakeReact();
    esbuild("react.mjs", "--outfile=react.js");
    const paths = Object.fromEntries(["react", "react-dom", "react-dom/client", "react/jsx-runtime"].map((name) => [name, ["./react.js"]]));
    writeFileSync(join(work, "tsconfig.json"), JSON.stringify({ compilerOptions: { target: "es2022", paths } }));
}

/** The page of `larder studio`. It comes over loopback, so it is neither split nor compressed. */
function buildStudio() {
    esbuild("studio/main.tsx", `--outfile=${join(studio, "studio.js")}`, "--jsx=automatic",
        `--define:WORDS=${JSON.stringify(messagesOf(languages, "en"))}`);
    esbuild("studio/studio.css", `--outfile=${join(studio, "studio.css")}`);
    for (const path of ["studio/index.html", "public/icon.svg"]) cpSync(join(app, path), join(studio, basename(path)));
}

function files(root, under = "") {
    return readdirSync(join(root, under), { withFileTypes: true }).flatMap((found) => {
        const path = join(under, found.name);
        return found.isDirectory() ? files(root, path) : [path];
    });
}

const work = mkdtempSync(join(dirname(folder), ".webapp-"));
const out = join(work, "out");
try {
    prepare();
    const forms = await writeLanguages();
    buildStudio();
    const named = (...kinds) => kinds.map((kind) => `--${kind}-names=assets/[name]-[hash]`);
    const loaders = ["--loader:.wasm=file"];
    const built = bundle(["src/main.tsx", "src/ui/style.css"], "--splitting", ...loaders, ...named("entry", "asset", "chunk"));
    for (const path of files(join(out, "assets"))) if (path.endsWith(".js")) squeeze(join(out, "assets", path));
    const [main, styles] = ["src/main.tsx", "src/ui/style.css"].map((entry) => built.find((output) => output.entry === entry));
    esbuild("src/ui/first.css", "--outfile=first.css");
    const module = built.find(({ path }) => /\/larder-.+\.wasm$/.test(path));
    esbuild("src/first.ts", "--outfile=first/first.js", "--format=iife", `--define:MODULE="/${module.path}"`);
    const fill = {
        "src/ui/style.css": `./${styles.path}`, "src/main.tsx": `./${main.path}`,
        "<link src/needs>": main.needs.map((path) => `<link rel="modulepreload" href="./${path}">`).join("\n"),
        "src/ui/first.css": readFileSync(join(work, "first.css"), "utf8").trim(),
        "<script type=\"text/html\">src/drawn.tsx</script>": forms,
        "src/first.ts": readFileSync(join(work, "first/first.js"), "utf8").trim(),
    };
    const page = Object.entries(fill).reduce((page, [place, text]) => page.replace(place, () => text), readFileSync(join(app, "index.html"), "utf8"));
    writeFileSync(join(out, "index.html"), page);

    // What the service worker keeps from the first visit on, besides the page and the files of the
    // device's languages. Not among it: large icons (only needed to install the app) and the guide's pictures.
    const kept = files(out).filter((path) => path !== "index.html" && !/\.(json|png)$/.test(path)).map((path) => `/${path}`).sort();
    const checksumOf = (path) => parseInt(hash(readFileSync(join(out, path))).slice(0, 8), 16);
    const checksums = Object.fromEntries(kept.map((path) => [path, checksumOf(path)]));
    const version = hash(files(out).sort().map((path) => path + hash(readFileSync(join(out, path)))).join("\n"));
    bundle(["src/sw.ts"], "--entry-names=[name]", "--format=iife",
        `--define:ASSETS=${JSON.stringify(checksums)}`, `--define:VERSION=${JSON.stringify(version)}`);
    squeeze(join(out, "sw.js"));

    for (const path of files(out)) {
        const content = readFileSync(join(out, path));
        const smaller = gzipped(join(out, path));
        if (smaller.length >= content.length * 0.95) continue; // already compressed, as images are
        writeFileSync(join(out, `${path}.gz`), smaller);
        writeFileSync(join(out, `${path}.br`), brotliCompressSync(content, { params: { [constants.BROTLI_PARAM_QUALITY]: 11 } }));
    }
    rmSync(folder, { recursive: true, force: true });
    renameSync(out, folder);
} finally {
    rmSync(work, { recursive: true, force: true });
}
