// Keeps the catalogue of groceries in the person's language.
import { language } from "../i18n/i18n";
import { Catalogue, groceries } from "./catalogue";

export function followLanguage(): void {
    const follow = () => groceries.set(new Catalogue(language.get()));
    language.subscribe(follow);
    follow();
}
