// Remembers which thing a name means, so that the rules are asked once for each name.
import { type Draft, rules } from "./rules";

type Meaning = ReturnType<typeof rules.things>[number];

const known = new Map<string, Meaning>();

/** Asks about many names in one call, which is much faster than one by one. */
export function learnThings(named: readonly { name: string }[]): void {
    const names = [...new Set(named.map(({ name }) => name))].filter((name) => !known.has(name));
    if (names.length > 0) rules.things(names).forEach((meaning, index) => known.set(names[index], meaning));
}

function meaningOf(name: string): Meaning {
    if (!known.has(name)) learnThings([{ name }]);
    return known.get(name)!;
}

/** The same for "banana", "Bananas" and "½ banana". */
export const thingOf = (name: string): string => meaningOf(name).thing;

/** "onions" for "onions, chopped". */
export const bareName = (name: string): string => meaningOf(name).bare ?? name;

/** Whether a stored name begins with a fraction or a range. */
export const hasAmount = (name: string): boolean => meaningOf(name).hasAmount === true;

/** The name that a draft's row shows: "cucumber" for "½ cucumber". */
export const shownName = (draft: Draft): string => hasAmount(draft.name) ? rules.said(draft).name : draft.name;
