// The choices of a language, grouped by whether a native speaker has reviewed them.
import type { ReactElement } from "react";
import { has, type Lang, t } from "../i18n/i18n";
import { details } from "../i18n/index";

/** Empty for a reviewed translation. */
export function reviewNote(lang: Lang): string {
    const key = `language.${details[lang]?.[1]}`;
    return has(key) ? t(key) : "";
}

export function languageOptions(): ReactElement[] {
    const codes = Object.keys(details);
    return [...new Set(codes.map(reviewNote))].flatMap((note) => {
        const options = codes.filter((code) => reviewNote(code) === note).map((code) => <option key={code} value={code} lang={code}>{details[code][0]}</option>);
        return note ? <optgroup key={note} label={note}>{options}</optgroup> : options;
    });
}
