// Loads the rules, as the last build has left them, for the tests that import this.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { loadModule } from "../../Services/WebApp/src/core/listModule";

await loadModule(readFileSync(join(process.env.LARDER_ROOT, ".build/wasm/larder.wasm")));
