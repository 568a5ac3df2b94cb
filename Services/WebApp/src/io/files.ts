// Reads and writes files with the code of the command line (Shared/Reading/ListFiles), as WebAssembly.
import type { WasmModule } from "../core/wasmModule";
import type { Kind, ListSettings } from "../core/kinds";
import type { Product } from "../core/products";
import type { Correction, Draft, SourceLine } from "../core/rules";
import { packs } from "../groceries/packs";

export const formats = ["json", "csv", "text", "markdown"] as const;
export type Format = typeof formats[number];

export const columns = ["list", "name", "checked", "target", "acquired", "unit", "category", "note", "assignee", "due", "repeat"] as const;
export type Column = typeof columns[number];

/** Answers leave out what is empty or false, but always have `items`. */
export interface FileList extends ListSettings {
    /** Whether it is from our own JSON. */
    isExport?: boolean;
    name?: string;
    /** In a file with a list on each line. */
    line?: number;
    template?: boolean;
    archived?: boolean;
    pinned?: boolean;
    trashed?: boolean;
    /** Who shares the list, for people to read. An import makes lists that nobody else has. */
    members?: readonly { name: string; role: string }[];
    shops?: readonly { id: string; name?: string | null; aisles: readonly string[] }[];
    products?: readonly Product[];
    /** JPEGs in base64, by their ids. */
    photos?: Record<string, string>;
    /** As in `ListDraft`. */
    picture?: string;
    /** Wishes, not rows. Those that are to be written have their `id`. */
    items: readonly (Draft & { id?: string })[];
}

/** What the person says about a file. What is missing is found out. */
export interface Options {
    kind?: Kind | "none";
    /** One item a line, a table, or a list a line. */
    layout?: "lines" | "table" | "lists";
    /** What each column of a table holds. Null leaves it out. */
    columns?: readonly (Column | null)[];
    headings?: boolean;
    dates?: "dmy" | "mdy";
    decimal?: "comma" | "point";
    encoding?: "utf-8" | "windows-1252" | "windows-1250" | "windows-1256" | "macintosh";
    corrections?: readonly Correction[];
}

/** What a remark is about: the first such place, and how many there are. See Shared/Reading/ListFiles/Remark.swift. */
export interface Remark<Code> {
    code: Code;
    row?: number;
    value?: string;
    count?: number;
}

/** Why nothing is imported. */
export type Problem = Remark<
    | "no_items"
    | "too_large" // value: the limit in MiB
    | "too_complex" // nested too deeply, or too many cells or values
    | "too_long" // row, value: a name, note, category or unit
    | "too_many" // value: how many items a list can hold
    | "not_text" // a picture, a PDF, …
    | "other_spreadsheet" // .xls, .ods, .numbers, or protected by a password
    | "bad_encoding" // row; `encoding` helps
    | "damaged" // an archive or workbook
    | "bad_json" // row
    | "cut_off" // JSON or a calendar that ends too early
    | "unknown_json"
    | "open_quote" // row
    | "extra_cells" // row: more cells than headings
    | "no_name_column" // `columns` helps
    | "ambiguous_date" // row, value; `dates` helps
    | "ambiguous_number" // row, value; `decimal` helps
    | "mostly_text" // `layout` helps
    | "mealie_backup"
>;

/** What was guessed or left out. */
export type Notice = Remark<
    | "encoding" // value: the one that was assumed
    | "list_a_line"
    | "columns_guessed"
    | "day_first" // row, value: a date that could be either
    | "column_left_out" // value: its heading or number; one notice for each column
    | "row_left_out" // row, value, count: a title, a row without a name, an event, …
    | "kept_in_note" // row, value, count: a date, amount, tick or repetition that was not understood
    | "part_left_out" // value: a file of an archive or a sheet; count
    | "assignee_left_out" // row, value, count
    | "recipe_left_out" // value; one notice for each recipe
>;

export interface Reading {
    /** Empty if there is a problem. Lists that the file does not name have no name. */
    lists: FileList[];
    notices: Notice[];
    problem?: Problem;
    /** Those that the file seems to be in. */
    languages: string[];
    /** Those of a text, or the rows of a table, also with a problem. None for a file that needs no guess. */
    lines: SourceLine[];
    /** If the file is not UTF-8: the character set to convert it from. */
    conversion?: { from: string; isAssumed: boolean };
    /** How a text file was read, if another layout is possible. */
    layout?: Options["layout"];
    /** Of a single table, also with a problem: its first rows from the headings on, and how they were taken. */
    table?: { rows: string[][]; columns: (Column | null)[]; headings: boolean };
}

/** A file within an archive: `count` bytes from `start` on, which are `size` bytes once they are inflated. */
interface Packed {
    start: number;
    count: number;
    size: number;
}

export class Files {
    constructor(private readonly module: WasmModule) {}

    /** The most bytes that a file may have. */
    get bytesMax(): number {
        return this.module.json("bytesMax", {});
    }

    write(lists: readonly FileList[], format: Format, today: string): string {
        return this.module.json("write", { lists, format, today });
    }

    /** Reads a large export in parts, as `ExportPart` cuts it. */
    async readWhole(file: Blob, name: string, today: string, options: Options = {}): Promise<Reading> {
        const bytesOf = async (...parts: BlobPart[]): Promise<Uint8Array> => new Uint8Array(await new Blob(parts).arrayBuffer());
        const earlier: Reading[] = [];
        for (let rest = file; ;) {
            const window = await bytesOf(rest.slice(0, this.bytesMax + 1));
            const [end, opening, closing] = this.module.json<[number | null, string, string]>("exportPart", {}, window);
            const part = await this.read(end ? await bytesOf(rest.slice(0, end), closing) : window, name, today, options);
            if (part.problem) return part;
            earlier.push(part);
            if (!end) return { ...part, lists: earlier.flatMap(({ lists }) => lists), notices: earlier.flatMap(({ notices }) => notices) };
            rest = new Blob([opening, rest.slice(end + 1)]);
        }
    }

    /** `name` is empty for pasted text. */
    async read(bytes: Uint8Array, name: string, today: string, options: Options = {}): Promise<Reading> {
        const reading = await this.readBytes(bytes, name, today, options);
        if (!reading.conversion) return reading;
        const { from, isAssumed } = reading.conversion;
        const text = decoded(bytes, from);
        if (text === null) return reading;
        return this.readBytes(new TextEncoder().encode(text), name, today, { ...options, assumedEncoding: isAssumed ? from : undefined });
    }

    private async readBytes(bytes: Uint8Array, name: string, today: string, options: Options & { assumedEncoding?: string }): Promise<Reading> {
        const parts: Uint8Array[] = [];
        for (const part of this.module.json<Packed[]>("packed", {}, bytes)) parts.push(await inflated(bytes, part));
        const joined = async (): Promise<Uint8Array> => new Uint8Array(await new Blob([bytes, ...parts]).arrayBuffer());
        const outer = await joined();
        const gzipped = this.module.json<Packed[]>("gzipped", { inflated: parts.map(({ length }) => length) }, outer);
        for (const part of gzipped) parts.push(await inflated(outer, part));
        const all = gzipped.length > 0 ? await joined() : outer;
        const read = (): Reading => {
            packs.giveTo(this.module);
            return this.module.json("read", { ...options, name, today, inflated: parts.map(({ length }) => length) }, all);
        };
        const first = read();
        const missing = first.languages.filter((code) => !packs.loaded.has(code));
        await Promise.all(missing.map(packs.request));
        return missing.some((code) => packs.loaded.has(code)) ? read() : first;
    }
}

/** Null if the bytes are no text in that character set. */
function decoded(bytes: Uint8Array, encoding: string): string | null {
    try {
        return new TextDecoder(encoding, { fatal: true }).decode(bytes);
    } catch (error) {
        if (error instanceof TypeError) return null;
        throw error;
    }
}

/** Nothing if the part is damaged or larger than it says, which the reader then reports. */
async function inflated(bytes: Uint8Array, { start, count, size }: Packed): Promise<Uint8Array> {
    const reader = new Blob([bytes.subarray(start, start + count)]).stream().pipeThrough<Uint8Array>(new DecompressionStream("deflate-raw")).getReader();
    const whole = new Uint8Array(size);
    let length = 0;
    try {
        for (let next = await reader.read(); !next.done; next = await reader.read()) {
            whole.set(next.value, length);
            length += next.value.length;
        }
    } catch {
        return new Uint8Array();
    }
    return whole.subarray(0, length);
}
