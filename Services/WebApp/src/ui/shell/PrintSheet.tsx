// The printed form of a list: its name and all items, with boxes to tick. It is rendered only while
// the browser prints.
import { useEffect, useState } from "react";
import { flushSync } from "react-dom";
import { formatDate } from "../../i18n/i18n";
import type { ID, Item, Model } from "../../model/types";
import { aislesOf } from "../list/aisles";
import { formatAmount, formatQuantity } from "../list/format";
import { usualOrder } from "../list/usualOrder";

export function PrintSheet({ model, list }: { model: Model; list: ID }) {
    const [printing, setPrinting] = useState(false);
    useEffect(() => {
        const begin = () => flushSync(() => setPrinting(true));
        const end = () => setPrinting(false);
        addEventListener("beforeprint", begin);
        addEventListener("afterprint", end);
        return () => {
            removeEventListener("beforeprint", begin);
            removeEventListener("afterprint", end);
        };
    }, []);
    return printing ? <Sheet model={model} list={list} /> : null;
}

function Sheet({ model, list }: { model: Model; list: ID }) {
    const content = model.peek(list);
    const items = content?.items ?? [];
    const aisles = content ? aislesOf(content, content.shop, usualOrder) : [];
    const groups = [...aisles, ""]
        .map((category) => ({ category, items: items.filter((item) => (item.category ?? "") === category) }))
        .filter((group) => group.items.length);
    return (
        <div className="print-sheet">
            <h1 dir="auto">{content?.name}</h1>
            <p>{formatDate(Date.now(), { dateStyle: "long" })}</p>
            {groups.map((group) => (
                <section key={group.category}>
                    {group.category && <h2 dir="auto">{group.category}</h2>}
                    <ul>{group.items.map((item) => <Line key={item.id} item={item} />)}</ul>
                </section>
            ))}
        </div>
    );
}

function Line({ item }: { item: Item }) {
    const amount = item.quantity ? formatAmount(item.quantity.target, item.unit) : formatQuantity(item);
    const words = amount ? `${amount} ${item.name}` : item.name;
    return (
        <li dir="auto" className={item.checked ? "print-done" : undefined}>
            {words}{item.note && <small dir="auto">{item.note}</small>}
        </li>
    );
}
