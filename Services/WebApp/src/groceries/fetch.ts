// Fetches the catalogue of groceries in the person's language, and again when they choose another
// language. The service worker keeps it. Until it is there, nothing has a picture or gets a category
// by itself.
import { assetAddress } from "../base";
import { language } from "../i18n/i18n";
import ar from "./files/groceries-ar.json";
import de from "./files/groceries-de.json";
import en from "./files/groceries-en.json";
import pt from "./files/groceries-pt.json";
import { Catalogue } from "./catalogue";
import type { CatalogueFile } from "./catalogue";
import { groceries } from "./categories";
import { setPlaces } from "./order";

const files = { en, pt, de, ar };

const pauseMilliseconds = 30_000;

async function fetchCatalogue(): Promise<void> {
    const wanted = language.get();
    const response = await fetch(assetAddress(files[wanted])).catch(() => null);
    if (!response?.ok) return void setTimeout(() => void fetchCatalogue(), pauseMilliseconds);
    const file = await response.json() as CatalogueFile;
    if (language.get() !== wanted) return;
    groceries.set(new Catalogue(file));
    setPlaces(file.aisles);
}

export function followLanguage(): void {
    language.subscribe(() => void fetchCatalogue());
    // On a first visit the catalogue comes before the service worker does. The browser's cache
    // answers this second request.
    navigator.serviceWorker?.addEventListener("controllerchange", () => void fetch(assetAddress(files[language.get()])).catch(() => null));
    void fetchCatalogue();
}
