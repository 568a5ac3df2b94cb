// What the model's modules expect of a page while they load. Import this before them.
import { createRequire } from "node:module";

globalThis.document = new EventTarget();
globalThis.location = new URL("http://localhost/");
globalThis.navigator ??= {};
// The library for SHA-256 requires modules of Node, which a bundle cannot do by itself.
globalThis.require = createRequire(import.meta.url);
