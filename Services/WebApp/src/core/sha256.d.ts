declare module "hash.js/lib/hash/sha/256" {
    export default class Sha256 {
        update(bytes: Uint8Array): this;
        digest(encoding: "hex"): string;
    }
}
