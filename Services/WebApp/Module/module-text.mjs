// Reads a module in the text form that wasm-dis writes.

/** What comes before the functions, and each function's name and text, in the module's order. */
export function readModule(text) {
    const contents = text.slice(0, text.lastIndexOf(")"));
    const [declarations, ...bodies] = contents.split(/^(?= \(func )/m);
    return { declarations, functions: bodies.map((body) => ({ name: body.split(/\s/)[2], body })) };
}

/** The name in each call or reference that the function has. */
export function callees({ body }) {
    return [...body.matchAll(/\((?:call|return_call|ref\.func) (\$[^\s)]+)/g)].map(([, name]) => name);
}

/** The names of the functions that the app's calls or a call by pointer may reach. */
export function neededByApp({ declarations, functions }) {
    const calls = new Map(functions.map((each) => [each.name, callees(each)]));
    const roots = declarations.split("\n").filter((line) => /^ \((elem|export|start) /.test(line) && !line.includes("larder_files"));
    const needed = new Set(roots.join(" ").match(/\$[^\s)]+/g));
    for (const name of needed) {
        for (const callee of calls.get(name) ?? []) needed.add(callee);
    }
    return needed;
}
