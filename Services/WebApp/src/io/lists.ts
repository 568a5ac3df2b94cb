// What lies between the lists of the app and those of a file: their shapes and their names.
import { isSameShop, shopsIn, shopsText } from "../core/shops";
import { isStored, photoBytesMax, type ItemDraft, type ListContent, type ListDraft, type ListSummary, type Model, type Shop } from "../model/types";
import type { FileList, Format } from "./files";

const extensions: Record<Format, string> = { json: "json", csv: "csv", text: "txt", markdown: "md" };
export const mediaTypes: Record<Format, string> = {
    json: "application/json", csv: "text/csv;charset=utf-8", text: "text/plain;charset=utf-8", markdown: "text/markdown;charset=utf-8",
};

export function fileList(list: ListContent, { template, archived, pinned, trashed }: ListSummary): FileList {
    return {
        name: list.name, kind: list.kind, servings: list.servings, note: list.note, photo: list.photo, original: list.original,
        template, archived, pinned, trashed,
        members: list.members.map(({ name, role }) => ({ name, role })), shops: list.shops.filter(isStored),
        items: list.wishes,
    };
}

/** What only JSON has. `missing` counts the photos that have not reached this device. `known` are not read again. */
export async function memoryOf(
    model: Model, list: ListContent, known: FileList["photos"] = {},
): Promise<Pick<FileList, "products" | "photos"> & { missing: number }> {
    const products = model.products(list.id);
    const ids = new Set([list, ...list.wishes, ...products].flatMap(({ photo }) => photo ?? []));
    const photos: Record<string, string> = {};
    for (const id of ids) {
        // An export is the way out when storage fails, so it goes on without them.
        const bytes = !known[id] && await model.photo(id).catch(() => undefined);
        if (bytes) photos[id] = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
        else if (known[id]) photos[id] = known[id];
    }
    return { products, photos, missing: ids.size - Object.keys(photos).length };
}

/** Leaves out what can be no photo. Its item then shows that the photo is missing. */
const jpegs = (photos: FileList["photos"] = {}): Uint8Array[] => Object.values(photos)
    .filter((text) => text.length % 4 === 0 && text.length * 0.75 <= photoBytesMax + 2 && /^\/9j\/[A-Za-z0-9+/]*={0,2}$/.test(text))
    .map((text) => Uint8Array.from(atob(text), (character) => character.charCodeAt(0))).filter(({ length }) => length <= photoBytesMax);

/** The items of a file for a list that has these shops. They keep each shop whose name it has too. */
export function itemsFor(shops: readonly Shop[], { items, shops: filed = [] }: ListDraft): ItemDraft[] {
    return items.map((item) => {
        const named = shopsIn(item.shops, filed);
        const known = shops.filter((shop) => named.some(({ name }) => name !== null && isSameShop(shop, name)));
        return named.length > 0 ? { ...item, shops: shopsText([...new Set([...known, ...shopsIn(item.shops, shops)])]) } : item;
    });
}

/** A list that the file does not name is called after the file, or `unnamed` if the text was pasted. */
export function listDrafts(lists: readonly FileList[], file: string, unnamed: string): ListDraft[] {
    const title = file.replace(/\.[^.]*$/, "").replace(/^\.+/, "").trim() || unnamed;
    return lists.map(({
        name, line, template, archived, pinned, trashed, shops, items, products, photos, kind, servings, note, photo, original, picture,
    }) => ({
        name: name || (line === undefined ? title : `${title} ${line}`), template, archived, pinned, trashed,
        shops: shops?.map((shop) => ({ ...shop, name: shop.name ?? null })),
        products, photos: jpegs(photos), kind, servings, note, photo, original, picture,
        // An item without the key would get a category that the preview did not show.
        items: items.map((item) => ({ category: null, ...item })),
    }));
}

/** A file name without characters that some file systems refuse. */
export function fileName(name: string, format: Format): string {
    const plain = name.replace(/[\p{C}/\\:*?"<>|]+/gu, " ").trim().slice(0, 80);
    return `${plain.replace(/^\.+/, "") || "list"}.${extensions[format]}`;
}
