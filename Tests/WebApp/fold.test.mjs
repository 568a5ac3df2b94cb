// The folding of text for search, against the Unicode tables of Node.
import assert from "node:assert/strict";
import test from "node:test";
import { fold } from "../../Services/WebApp/src/core/fold";
import { call } from "../../Services/WebApp/src/core/rules";
import "./withRules.mjs";

const ranges = [
    [0x20, 0x700], [0x900, 0xF00], [0x1C90, 0x1CBB], [0x1E00, 0x20A0], [0x2100, 0x2180], [0x3040, 0x3100], [0xAC00, 0xD7A4], [0xFB00, 0xFC00],
    [0xFE60, 0xFF5F], [0xFF60, 0xFFA0],
];
const alike = { "ß": "ss", "ł": "l", "œ": "oe", "ς": "σ", "ة": "ه", "ى": "ي" };

test("every character loses its case and its marks", () => {
    for (const [start, end] of ranges) {
        for (let code = start; code < end; code++) {
            const text = `<${String.fromCharCode(code)}>`;
            const wanted = text.normalize("NFKD").replace(/[\p{M}\u0640'’]/gu, "").toLowerCase().replace(/[ßłœςةى]/gu, (letter) => alike[letter]);
            if (!/\p{Cn}/u.test(text)) assert.equal(fold(text), wanted, code.toString(16));
        }
    }
});

test("character by character, the app gets what the rules make of the whole", () => {
    const text = "Čaj Şeker szőlő Việt ΚΑΦΈΣ أَرُزّ Joe’s Soße 🌶️";
    assert.equal(fold(text), "caj seker szolo viet καφεσ ارز joes sosse 🌶");
    assert.equal(call("fold", { text }), fold(text));
});
