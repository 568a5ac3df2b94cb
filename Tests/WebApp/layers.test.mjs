// The screens use the rest of the app, never the other way round.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import test from "node:test";

const root = join(process.env.LARDER_ROOT, "Services/WebApp/src");

/** The modules in a folder that import from `other`, also if only types. */
function importing(folder, other) {
    const paths = readdirSync(join(root, folder), { recursive: true }).filter((path) => /\.tsx?$/.test(path));
    return paths.filter((path) => new RegExp(`(from |import\\(?\\s*)"(\\.\\./)+${other}[/"]`).test(readFileSync(join(root, folder, path), "utf8")));
}

test("files, groceries and texts import nothing of the screens", () => {
    assert.ok(importing("ui", "io").includes(join("dialogs", "ImportDialog.tsx")));
    for (const folder of ["io", "groceries", "i18n"]) assert.deepEqual(importing(folder, "ui"), [], folder);
});
