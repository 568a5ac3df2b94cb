// The guide for the household, by language. build.mjs makes this module from the Markdown in guide/.
export interface Block {
    kind: "title" | "heading" | "paragraph" | "list" | "picture";
    /** A list has a line for each entry. Between `**` it is bold. */
    text: string;
    /** The file of a picture, and its size in pixels. */
    picture?: { file: string; width: number; height: number };
}

declare const pages: Record<string, readonly Block[]>;
export default pages;
