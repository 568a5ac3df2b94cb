// What a person has changed in a preview, with at most one correction for each line.
import type { Correction } from "../../core/rules";

/** A recipe has one name and one number of servings, so a new choice of either ends the earlier one. */
export function withCorrection(all: readonly Correction[], added: Correction, isRecipe: boolean): Correction[] {
    const isSingle = isRecipe && (added.label === "name" || added.label === "servings");
    const others = all.filter(({ number }) => number !== added.number)
        .map((other) => isSingle && other.label === added.label ? { ...other, label: undefined } : other);
    return [...others, { ...all.find(({ number }) => number === added.number), ...added }];
}

/** Follows the lines when the whole text is edited. The correction of a line that has changed ends. */
export function movedCorrections(all: readonly Correction[], before: string, now: string): Correction[] {
    const [old, lines] = [before.split("\n"), now.split("\n")];
    return all.flatMap((correction) => {
        const text = old[correction.number - 1];
        const number = lines[correction.number - 1] === text ? correction.number : lines.indexOf(text) + 1;
        return number > 0 ? { ...correction, number } : [];
    });
}
