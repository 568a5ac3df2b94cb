// Releases up to 0.3.0 kept what a person adds in their browser. It becomes products of the lists
// that it was added to, and of no others, whose members must not learn of it.
import { today } from "../../core/dates";
import type { Product } from "../../core/products";
import { runCommands } from "../storage/commandRows";
import type { Replica } from "../storage/replica";
import { ModelError } from "../types";

interface HabitRow {
    shown: string;
    /** Empty if the person wants none for this name, and null if they never said. */
    category: string | null;
    count: number;
    at: number;
    lists: string[];
    isForgotten?: boolean;
}

const productOf = ({ shown, category, count, at, isForgotten }: HabitRow): Product =>
    ({ name: shown, category: category ?? undefined, uses: count, lastUsed: today(new Date(at)), hidden: isForgotten });

export async function moveHabits(replica: Replica): Promise<void> {
    const { library } = replica;
    if ((await replica.read((transaction) => transaction.all("habit", undefined, 1))).length === 0) return;
    await replica.write(async (writer) => {
        const lists = new Map<string, Product[]>();
        for (const habit of (await writer.transaction.all<HabitRow>("habit")).sort((left, right) => right.count - left.count)) {
            for (const list of habit.lists) (lists.get(list) ?? lists.set(list, []).get(list)!).push(productOf(habit));
        }
        for (const [list, products] of lists) {
            if (library.onShelf(list) && library.mayEdit(list)) await runCommands(writer, [{ call: "importProducts", list, products }]);
        }
        writer.transaction.deleteAll("habit");
    }).catch((error: unknown) => {
        // A full disk is shown, and must not keep the lists closed. The next start tries again.
        if (!(error instanceof ModelError && error.code.startsWith("storage_"))) throw error;
    });
}
