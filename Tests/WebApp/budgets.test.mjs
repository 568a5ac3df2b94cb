// What a browser downloads from the last build in one language, gzipped. Times are those of slow 4G, 1.6 Mbit/s.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

const folder = join(process.env.LARDER_ROOT, ".build/webapp");
const KiB = 1024;

/** Every file but the large icons. Of those that come in several languages, the longest counts. */
const sizes = new Map();
for (const path of [...readdirSync(folder), ...readdirSync(join(folder, "assets")).map((name) => `assets/${name}`)]) {
    if (path === "assets" || /\.(png|gz|br)$/.test(path)) continue;
    const sent = [`${path}.gz`, path].map((name) => join(folder, name)).find(existsSync);
    const part = path.replace(/[\w-]+-(\w+)-\w+\.json$/, "$1.json");
    sizes.set(part, Math.max(sizes.get(part) ?? 0, statSync(sent).size));
}

const all = [...sizes.keys()];
const linked = readFileSync(join(folder, "index.html"), "utf8").match(/(?<=(href|src)="\.\/)assets\/[^"]+/g);
const budgets = [
    // It shows the log-in form by itself. A server sends this much before it waits for an answer.
    ["the page", ["index.html"], 10 * 1460],
    // What has to come before the form can be used: 0.6 s.
    ["the log-in", ["index.html", ...linked, "assets/messages.json", "assets/forms.json"], 120 * KiB],
    ["all that a browser stores", all, 900 * KiB],
];

for (const [what, parts, most] of budgets) {
    test(`${what} is within its budget`, () => {
        const total = parts.reduce((sum, part) => sum + sizes.get(part), 0);
        console.log(`measured: ${what} has ${total} bytes gzipped, of ${most}`);
        assert.ok(total > 0 && total <= most, parts.map((part) => `${part}: ${sizes.get(part)}`).join("\n"));
    });
}
