// The messages between the tabs of one account.
import type { RemoteChange, SyncStatus } from "../types";

/** `protocol` is the sender's `protocolNumber`. Tabs of protocol 1 send none. */
export type TabMessage =
    | Written
    | { kind: "status"; status: SyncStatus; protocol?: number }
    | { kind: "ask"; what: "sync" | "status" | "holder" | "open" }
    | { kind: "holding"; locks: readonly string[]; protocol?: number }
    | { kind: "open"; tab: string; lists: readonly string[] }
    | { kind: "present"; list: string; names: readonly string[] }
    | { kind: "signedIn" }
    | { kind: "left" }
    | { kind: "aside" }
    | { kind: "photos" };

/** Tells what a transaction changed. */
export interface Written {
    kind: "changed";
    /** The value of `DeviceRow.revision` after the transaction. */
    revision: number;
    documents: string[];
    entries: [string, string[]][];
    /**
     * By document and entry, how many more operations wait for the server now; negative if
     * there are fewer.
     */
    waiting: [string, [string, number][]][];
    remote: RemoteChange[];
}
