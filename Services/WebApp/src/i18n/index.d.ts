// The languages by their codes, English first. build.mjs makes this module from Shared/Languages.

/** The hash in the names of a language's files. */
export const versions: Record<string, string>;
export const rightToLeft: readonly string[];
export const details: Record<string, [name: string, status: "source" | "reviewed" | "unreviewed" | "model-made"]>;
