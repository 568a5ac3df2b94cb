// Finding a link in what somebody pastes.
import assert from "node:assert/strict";
import test from "node:test";
import { pastedLink } from "../../Services/WebApp/src/ui/guests/pastedLink";

const secret = "-_aZ09".padEnd(43, "x");
const base = "https://nas.example/larder/";

test("a link is found within a message, and one of another server keeps its address", () => {
    assert.equal(pastedLink(`Join my list: ${base}join#link_${secret}.\nSee you`, base), `/join#link_${secret}`);
    assert.equal(pastedLink(` HTTPS://NAS.example/larder/join/${secret}`, base), `/join/${secret}`);
    assert.equal(pastedLink(`https://nas.example/join#link_${secret}`, base), `https://nas.example/join#link_${secret}`);
});

test("anything else is no link", () => {
    for (const text of ["", `${base}join#link_${secret.slice(1)}`, `${base}list/${secret}`, `javascript:alert(1)//join#link_${secret}`]) {
        assert.equal(pastedLink(text, base), null, text);
    }
});
