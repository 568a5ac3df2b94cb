// The texts of the app: each is used, and every error code has a text.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import test from "node:test";
import { messageKey } from "../../Services/WebApp/src/ui/messageKey";
import { messagesOf } from "../../Shared/Languages/folders.mjs";

const root = process.env.LARDER_ROOT;
const app = join(root, "Services/WebApp");
const english = messagesOf(join(root, "Shared/Languages"), "en");
const forms = /\.(zero|one|two|few|many|other)$/;
const base = (key) => key.replace(forms, "");

function sources(folder = join(app, "src")) {
    return readdirSync(folder, { withFileTypes: true }).flatMap((found) => found.isDirectory() ? sources(join(folder, found.name))
        : /\.tsx?$/.test(found.name) ? [readFileSync(join(folder, found.name), "utf8")] : []);
}

test("what the screens ask for is there, and nothing else", () => {
    const text = sources().join("\n");
    const keys = [...new Set(Object.keys(english).map(base))];
    for (const [, key] of text.matchAll(/\b(?:t|plural)\("([\w.-]+)"/g)) assert.ok(keys.includes(key), `no words for ${key}`);
    const spelt = new Set([...text.matchAll(/"([\w.-]+)"/g)].map(([, key]) => key));
    const patterns = [...text.matchAll(/`([\w.-]*\$\{[^`]*)`/g)].map(([, pattern]) =>
        new RegExp(`^${pattern.replace(/\$\{(?:[^{}]|\{[^{}]*\})*\}/g, "\u0000").replace(/[.]/g, "\\.").replaceAll("\u0000", "[\\w.-]+")}$`));
    for (const key of keys) assert.ok(spelt.has(key) || patterns.some((pattern) => pattern.test(key)), `nobody says ${key}`);
});

test("every code of the API and of the replica has words", () => {
    const swift = readFileSync(join(root, "Services/Gateway/HTTP/APIError.swift"), "utf8");
    const block = swift.slice(swift.indexOf("enum Code"), swift.indexOf("/// Seconds after which a client may"));
    const codes = [...block.matchAll(/(?:case|,) ?(\w+)(?:\s*=\s*"(\w+)")?/g)].map(([, name, raw]) => raw ?? name);
    assert.ok(codes.includes("username_taken") && codes.includes("too_large") && codes.includes("busy"), codes.join());
    const types = readFileSync(join(app, "src/model/types.ts"), "utf8");
    const told = types.slice(types.indexOf("An error with a code"), types.indexOf("class ModelError"));
    const own = [...told.matchAll(/`([a-z_]+)`/g)].map(([, code]) => code);
    assert.ok(own.includes("offline") && own.includes("unknown_account"), own.join());
    const keyOf = (code) => messageKey(code, (key) => key in english);
    for (const code of codes) assert.ok(keyOf(code) in english, code);
    for (const code of [...own, "unsynced", "storage_blocked", "storage_evicted", "signed_out"]) {
        assert.ok(keyOf(code) in english && keyOf(code) !== "error.internal", `${code}: ${keyOf(code)}`);
    }
    assert.equal(messageKey("busy", (key) => key in english), "error.unavailable");
    assert.equal(messageKey("something_new", (key) => key in english), "error.internal");
});
