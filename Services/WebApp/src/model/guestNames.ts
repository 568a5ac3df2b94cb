// The names of guests. The server ends each with an English mark; see Guest.swift.

/** It is the whole name of a guest who has given none. */
export const guestMark = "(guest)";

let guestWord = (): string => "guest";

/** The screens tell what a guest is called in their language. */
export const setGuestWord = (word: () => string): void => void (guestWord = word);

/** A person's name as it is shown, with a guest's mark in the app's language. */
export const shownPerson = (name: string): string => name.endsWith(guestMark) ? `${name.slice(0, -guestMark.length)}(${guestWord()})` : name;

/** Of a stored or a shown name. No account's name has a parenthesis. */
export const isGuestName = (name: string): boolean => name.endsWith(")");
