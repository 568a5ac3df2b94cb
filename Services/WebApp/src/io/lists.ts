// What lies between the lists of the app and those of a file: their shapes and their names.
import { isStored, type ListContent, type ListDraft, type ListSummary } from "../model/types";
import type { FileList, Format } from "./files";

const extensions: Record<Format, string> = { json: "json", csv: "csv", text: "txt", markdown: "md" };
export const mediaTypes: Record<Format, string> = {
    json: "application/json", csv: "text/csv;charset=utf-8", text: "text/plain;charset=utf-8", markdown: "text/markdown;charset=utf-8",
};

export function fileList(list: ListContent, { template, archived, pinned, trashed }: ListSummary): FileList {
    return {
        name: list.name, template, archived, pinned, trashed,
        members: list.members.map(({ name, role }) => ({ name, role })), shops: list.shops.filter(isStored),
        items: list.wishes,
    };
}

/** A list that the file does not name is called after the file, or `unnamed` if the text was pasted. */
export function listDrafts(lists: readonly FileList[], file: string, unnamed: string): ListDraft[] {
    const title = file.replace(/\.[^.]*$/, "").replace(/^\.+/, "").trim() || unnamed;
    return lists.map(({ name, line, template, archived, pinned, trashed, shops, items }) => ({
        name: name || (line === undefined ? title : `${title} ${line}`), template, archived, pinned, trashed,
        shops: shops?.map((shop) => ({ ...shop, name: shop.name ?? null })),
        // An item without the key would get a category that the preview did not show.
        items: items.map((item) => ({ category: null, ...item })),
    }));
}

/** A file name without characters that some file systems refuse. */
export function fileName(name: string, format: Format): string {
    const plain = name.replace(/[\p{C}/\\:*?"<>|]+/gu, " ").trim().slice(0, 80);
    return `${plain.replace(/^\.+/, "") || "list"}.${extensions[format]}`;
}
