// Browsers have this, but the types that come with Debian's TypeScript do not.
declare class DecompressionStream extends TransformStream<Uint8Array, Uint8Array> {
    constructor(format: "deflate-raw");
}
