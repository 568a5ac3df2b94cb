// What the tabs of one account know of each other's open lists. Node has no Web Locks, so a promise
// for each name stands for them.
import assert from "node:assert/strict";
import test from "node:test";
import { OpenLists } from "../../Services/WebApp/src/model/tabs/openLists";

globalThis.document = { visibilityState: "visible" };
const settled = () => new Promise(setImmediate);

/** Opens tabs that hear each other. A tab that crashes says nothing, but its locks are free. */
function browser() {
    const [tabs, locks] = [[], new Map()];
    return (...open) => {
        const tab = { isAlive: true };
        const crashed = new Promise((resolve) => (tab.crash = () => resolve(tab.isAlive = false)));
        tab.lists = new OpenLists({
            library: { open: new Set(open) },
            tell: ({ tab: id, lists }) => {
                for (const other of tabs) if (other !== tab && other.isAlive) queueMicrotask(() => other.lists.hear(id, lists));
            },
            locks: {
                exclusively: (name, body) => locks.set(name, Promise.race([body(), crashed])).get(name),
                released: (name) => locks.get(name),
            },
        }, () => undefined);
        tabs.push(tab);
        tab.lists.start();
        return tab;
    };
}

test("a tab knows what the others show, until they show something else, close or crash", async () => {
    const openTab = browser();
    const [first, second, third] = [openTab("a"), openTab("a", "b"), openTab("c")];
    await settled();
    assert.deepEqual([...first.lists.all].sort(), ["a", "b", "c"]);
    second.crash();
    await settled();
    assert.deepEqual([...first.lists.all].sort(), ["a", "c"]);
    third.lists.close();
    await settled();
    assert.deepEqual(first.lists.all, ["a"]);
});

test("a list in a tab that nobody sees is not open", async () => {
    const { lists } = browser()("a");
    document.visibilityState = "hidden";
    assert.deepEqual(lists.all, []);
    document.visibilityState = "visible";
});
