// The texts that only rare.ts and its screens use, in all languages. build.mjs makes this module from
// messages/rare.
declare const words: Record<string, Record<string, string>>;
export default words;
