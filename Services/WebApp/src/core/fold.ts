// Text as search, filters and suggestions compare it (`Folding` in Shared/Lists/ItemRules). The rules fold
// each character by itself, so they are asked once for each.
import { call } from "./rules";

/** By UTF-16 code: what a character becomes, or null if it stays, as surrogates do. */
const known = new Array<string | null | undefined>(0x10000).fill(null, 0xD800, 0xE000);

function learn(code: number): string | null {
    const text = String.fromCharCode(code);
    const folded = call<string>("fold", { text });
    return known[code] = folded === text ? null : folded;
}

/** Removes case, accents and surrounding space, so that "acucar" finds "Açúcar". */
export function fold(text: string): string {
    let result = "";
    let copied = 0;
    for (let place = 0; place < text.length; place++) {
        const code = text.charCodeAt(place);
        const other = known[code] === undefined ? learn(code) : known[code];
        if (other === null) continue;
        result += text.slice(copied, place) + other;
        copied = place + 1;
    }
    return (result + text.slice(copied)).trim();
}

/** Folds a text of objects that never change, once for each. */
export function folding<Holder extends object>(textOf: (holder: Holder) => string): (holder: Holder) => string {
    const folded = new WeakMap<Holder, string>();
    return (holder) => {
        let text = folded.get(holder);
        if (text === undefined) folded.set(holder, text = fold(textOf(holder)));
        return text;
    };
}
