// Puts a module's functions in an order that compresses well. gzip finds repetitions only within 32 KiB, so similar
// functions go side by side, apart for larder.wasm and files.wasm. Those that are called most come first, since an index
// below 128 takes one byte.
//
// Usage: node order.mjs module.wat ordered.wat
import { readFileSync, writeFileSync } from "node:fs";
import { callees, neededByApp, readModule } from "./module-text.mjs";

const shortIndexes = 126;
/** Functions are compared by their runs of so many instructions. */
const runLength = 4;
/** A run that so many functions have is within gzip's reach anyway. */
const commonRun = 60;
/** What remains of a similarity to an earlier function with each one that follows it. */
const decay = 0.9;

function mostCalled(functions) {
    const counts = new Map();
    for (const name of functions.flatMap(callees)) counts.set(name, (counts.get(name) ?? 0) + 1);
    const ranked = [...counts].sort(([, first], [, second]) => second - first);
    return new Set(ranked.slice(0, shortIndexes).map(([name]) => name));
}

function runsOf({ body }) {
    const lines = body.split("\n").slice(1).map((line) => line.trim());
    const instructions = lines.filter((line) => line !== ")");
    return new Set(instructions.map((_, start) => instructions.slice(start, start + runLength).join(" ")));
}

/** Each next function is the one that shares most of its rare runs with the last few. */
function bySimilarity(functions) {
    const candidates = functions.map((each) => ({ each, runs: runsOf(each), score: 0 }));
    const holders = new Map();
    for (const candidate of candidates) {
        for (const run of candidate.runs) {
            if (!holders.has(run)) holders.set(run, []);
            holders.get(run).push(candidate);
        }
    }
    const left = new Set(candidates);
    const ordered = [];
    while (left.size > 0) {
        const next = [...left].reduce((best, candidate) => (candidate.score > best.score ? candidate : best));
        left.delete(next);
        ordered.push(next.each);
        for (const candidate of left) candidate.score *= decay;
        for (const run of next.runs) {
            const sharing = holders.get(run);
            if (sharing.length >= commonRun) continue;
            for (const candidate of sharing) candidate.score += 1 / (sharing.length * candidate.runs.size);
        }
    }
    return ordered;
}

const [source, target] = process.argv.slice(2);
const module = readModule(readFileSync(source, "utf8"));
const frequent = mostCalled(module.functions);
const needed = neededByApp(module);
const others = module.functions.filter(({ name }) => !frequent.has(name));
const groups = [
    module.functions.filter(({ name }) => frequent.has(name)),
    others.filter(({ name }) => needed.has(name)),
    others.filter(({ name }) => !needed.has(name)),
];
const bodies = groups.flatMap(bySimilarity).map(({ body }) => body);
writeFileSync(target, `${module.declarations}${bodies.join("")})\n`);
