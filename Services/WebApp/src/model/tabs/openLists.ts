// Which lists this account's tabs have on the screen, so that the tab that syncs can tell others.
import { randomHex } from "../../core/random";
import type { Replica } from "../storage/replica";

export class OpenLists {
    private readonly tab = randomHex(16);
    private readonly elsewhere = new Map<string, readonly string[]>();
    private isTelling = false;
    private end: () => void = () => undefined;
    private readonly ended = new Promise<void>((resolve) => (this.end = resolve));

    /** `onChange` is called when `all` may have changed. */
    constructor(private readonly replica: Replica, private readonly onChange: () => void) {}

    /** The lists that are visible in any tab. */
    get all(): readonly string[] {
        return [...new Set([...this.here, ...[...this.elsewhere.values()].flat()])];
    }

    private get here(): readonly string[] {
        return document.visibilityState === "visible" ? [...this.replica.library.open] : [];
    }

    /**
     * Holds a lock for as long as this tab lives. The other tabs wait for it, because a tab that
     * crashes cannot tell them. So they may hear of this tab only once it has the lock.
     */
    start(): void {
        const { locks } = this.replica;
        locks.exclusively(this.tab, () => {
            this.isTelling = true;
            this.tell();
            return this.ended;
        }).catch(locks.unlessClosed);
    }

    close(): void {
        this.replica.tell({ kind: "open", tab: this.tab, lists: [] });
        this.isTelling = false;
        this.end();
    }

    tell(): void {
        if (this.isTelling) this.replica.tell({ kind: "open", tab: this.tab, lists: this.here });
        this.onChange();
    }

    /** Forgets what the other tabs show until they tell it again, which a stopped one does not. */
    askAgain(): void {
        for (const tab of this.elsewhere.keys()) this.elsewhere.set(tab, []);
        this.replica.tell({ kind: "ask", what: "open" });
    }

    /** Takes in what another tab shows, until that tab ends. */
    hear(tab: string, lists: readonly string[]): void {
        const isKnown = this.elsewhere.has(tab);
        this.elsewhere.set(tab, lists);
        this.onChange();
        if (isKnown) return;
        const { locks } = this.replica;
        locks.released(tab).then(() => {
            this.elsewhere.delete(tab);
            this.onChange();
        }, locks.unlessClosed);
    }
}
