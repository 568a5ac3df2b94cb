// Random ids. Browsers withhold `crypto.randomUUID` on plain HTTP.
import { toHex } from "./bytes";

export const randomHex = (bytes: number): string => toHex(crypto.getRandomValues(new Uint8Array(bytes)));
