// What people buy again: first last week's things, then what they buy often, then the rest by aisle. One tap puts a
// thing on the list, another one takes it away. The things stay in their places while the grid is
// open; what is on the list is marked.
import { useEffect, useId, useMemo, useRef, useState } from "react";
import type { KeyboardEvent, ReactNode } from "react";
import { thingOf } from "../../../core/things";
import { groceries } from "../../../groceries/catalogue";
import { t } from "../../../i18n/i18n";
import type { ID, Item, ItemDraft, Model, Suggestion } from "../../../model/types";
import { Button, Icon, IconButton, toast, useStore } from "../../kit";
import { useLayer } from "../../kit/layers";
import { Photo } from "../../photos/Photo";
import { run } from "../../run";
import { Category } from "../rows/Category";
import { Picture } from "../rows/Picture";
import { usualOrder } from "../shopping/usualOrder";

/** How many things count as bought often. */
const oftenMax = 18;

/** What only a recipe asks for is still to be added. */
const isListed = ({ checked, wishes }: Item): boolean => !checked && wishes.some(({ wish }) => !wish.recipe);

interface BuyAgainProps {
    model: Model;
    list: ID;
    items: readonly Item[];
    /** The category and the shop that all get. */
    place: Partial<ItemDraft>;
    /** Whether the keyboard opened the grid, which then has the focus. */
    focused: boolean;
    onAdded: (items: readonly ID[]) => void;
    onClose: () => void;
}

export function BuyAgain({ model, list, items, place, focused, onAdded, onClose }: BuyAgainProps) {
    const catalogue = useStore(groceries);
    const groups = useMemo(() => grouped(model.usual(list)), [model, list, catalogue]);
    const open = useMemo(() => new Set(items.flatMap((item) => (isListed(item) ? item.thing : []))), [items]);
    const press = useWishes(model, list, place, onAdded);
    const [current, setCurrent] = useState(groups[0]?.things[0]);
    const grid = useRef<HTMLDivElement>(null);
    const heading = useId();
    useLayer(onClose);
    useEffect(() => {
        if (focused) grid.current?.querySelector<HTMLElement>(".again-thing")?.focus();
    }, [focused]);
    const addAll = async (things: readonly Suggestion[]) => {
        const added = await run(model.addItems(list, things.flatMap(({ name }) => open.has(thingOf(name)) ? [] : { ...place, name })));
        if (added) onAdded(added);
    };
    const reached = groups.some(({ things }) => things.includes(current!)) ? current : groups[0]?.things[0];
    return (
        <section className="again" aria-labelledby={heading}>
            <header className="again-head">
                <h2 id={heading}>{t("again.title")}</h2>
                <span className="again-count" role="status">{t("again.onList", { count: open.size })}</span>
                <IconButton icon="close" label={t("common.close")} onClick={onClose} />
            </header>
            <div ref={grid} className="again-grid" onKeyDown={(event) => moveInGrid(event, grid.current!)}>
                {groups.map(({ key, title, things }) => (
                    <div key={key} role="group" aria-labelledby={`${heading}-${key}`} className="again-aisle">
                        <h3 id={`${heading}-${key}`}>{title}</h3>
                        {key === "recent" && things.length > 1 && (
                            <Button className="again-all" icon="plus" label={t("again.all")} disabled={things.every(({ name }) => open.has(thingOf(name)))}
                                onClick={() => void addAll(things)} />
                        )}
                        {things.map((thing) => (
                            <button key={thing.name} type="button" className="again-thing" aria-pressed={open.has(thingOf(thing.name))}
                                tabIndex={thing === reached ? 0 : -1} onFocus={() => setCurrent(thing)} onClick={() => press(thing.name)}>
                                {thing.photo ? <Photo photos={model} id={thing.photo} /> : <Picture name={thing.name} />}
                                <bdi className="again-name">{thing.name}</bdi>
                                <Icon name="check" size={14} />
                            </button>
                        ))}
                    </div>
                ))}
                {groups.length === 0 && <p className="again-nothing">{t("again.nothing")}</p>}
            </div>
        </section>
    );
}

interface Group {
    key: string;
    title: ReactNode;
    things: Suggestion[];
}

function grouped(things: readonly Suggestion[]): Group[] {
    const recent = things.filter(({ isRecent }) => isRecent);
    const often = things.filter(({ isRecent, uses = 0 }) => !isRecent && uses > 1).slice(0, oftenMax);
    const own = [...recent, ...often];
    const aisles = new Map<string | null, Suggestion[]>();
    for (const thing of things) if (!own.includes(thing)) aisles.set(thing.category, [...aisles.get(thing.category) ?? [], thing]);
    const sorted = [...aisles].sort(([a], [b]) => (a === null ? 1 : b === null ? -1 : usualOrder(a, b)));
    return [
        ...[{ key: "recent", title: t("again.recent"), things: recent }, { key: "own", title: t("again.own"), things: often }].filter(({ things }) => things.length > 0),
        ...sorted.map(([category, things], index) =>
            ({ key: `aisle-${index}`, title: category === null ? t("list.noCategory") : <Category name={category} />, things })),
    ];
}

/**
 * Puts a thing on the list, or takes the person's own wish for it off again. An item that was ticked before is ticked again,
 * not removed. Taps are carried out one after another, so that two quick ones cancel each other out.
 */
function useWishes(model: Model, list: ID, place: Partial<ItemDraft>, onAdded: (items: readonly ID[]) => void): (name: string) => void {
    const unticked = useRef(new Set<ID>());
    const last = useRef(Promise.resolve());
    const toggle = async (name: string) => {
        const same = model.peek(list)?.items.filter((item) => item.thing === thingOf(name)) ?? [];
        const open = same.filter(isListed);
        const own = open.flatMap(({ wishes }) => wishes).filter(({ wish, isMine }) => isMine && !wish.recipe).at(-1)?.wish.id;
        if (open.length === 0) {
            const added = await run(model.addItems(list, [{ ...place, name }]));
            if (added && same.some(({ checked }) => checked)) unticked.current.add(added[0]);
            if (added) onAdded(added);
        } else if (!own) toast({ text: t("list.there", { name }) });
        else if (unticked.current.has(own) && open.every(({ wishes }) => wishes.length === 1)) await run(model.setChecked(list, [own], true));
        else await run(model.removeWish(list, own));
    };
    return (name) => void (last.current = last.current.then(() => toggle(name)));
}

/** Arrow keys move in the grid as it is seen: up and down to the nearest thing in the next line. */
function moveInGrid(event: KeyboardEvent, grid: HTMLElement): void {
    const things = [...grid.querySelectorAll<HTMLElement>(".again-thing")];
    const at = things.indexOf(document.activeElement as HTMLElement);
    if (at < 0) return;
    const forwards = document.dir === "rtl" ? "ArrowLeft" : "ArrowRight";
    const backwards = document.dir === "rtl" ? "ArrowRight" : "ArrowLeft";
    const next = { [forwards]: things[at + 1], [backwards]: things[at - 1], Home: things[0], End: things.at(-1),
        ArrowDown: inNextLine(things.slice(at)), ArrowUp: inNextLine(things.slice(0, at + 1).reverse()) }[event.key];
    if (!next && !event.key.startsWith("Arrow")) return;
    event.preventDefault();
    next?.focus();
}

function inNextLine([from, ...others]: readonly HTMLElement[]): HTMLElement | undefined {
    const line = others.find(({ offsetTop }) => offsetTop !== from.offsetTop)?.offsetTop;
    const away = (thing: HTMLElement) => Math.abs(thing.offsetLeft - from.offsetLeft);
    return others.filter(({ offsetTop }) => offsetTop === line).sort((a, b) => away(a) - away(b))[0];
}
