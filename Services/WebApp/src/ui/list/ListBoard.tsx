// The content of an open list. It holds the state of the screen (view, filter, selection, editing,
// dragging) and connects the parts that use it.
import { useDeferredValue, useEffect, useRef, useState } from "react";
import type { ReactNode } from "react";
import { startTimer } from "../../activity";
import { today } from "../../core/dates";
import { traitsOf } from "../../core/kinds";
import { compareNames, t } from "../../i18n/i18n";
import type { ID, Item, ListContent, Model } from "../../model/types";
import { textFor } from "../kinds/words";
import { announce, Button, Empty, useHotkey, useMinute } from "../kit";
import { useLayer } from "../kit/layers";
import { onDemand } from "../onDemand";
import { showOverlay } from "../overlay";
import { ItemEditor } from "./editor/ItemEditor";
import { Note } from "./rows/Note";
import { viewsOf } from "./rows/rows";
import { SelectionBar } from "./SelectionBar";
import { ShoppingMode } from "./shopping/ShoppingMode";
import { TakenDialog } from "./editor/TakenDialog";
import { comesBack } from "../plan/words";
import { wantedItem } from "../router";
import { run } from "../run";
import { AddBox } from "./adding/AddBox";
import { aislesOf } from "./shopping/aisles";
import { carryOut } from "./gestures/carryOut";
import { dropAt, places } from "./gestures/drop";
import { ListHeader } from "./ListHeader";
import { usePictures } from "./rows/Picture";
import { RowList } from "./rows/RowList";
import type { Added } from "./rows/RowList";
import type { Row, View } from "./rows/rows";
import { ShopTabs, useShopFilter } from "./shopping/ShopTabs";
import { useEditing } from "./editor/useEditing";
import { useKeyboardInset } from "./keyboard/useKeyboardInset";
import { useLiveMarks } from "./rows/useLiveMarks";
import { usePlacement } from "./scrolling/usePlacement";
import { usePreference } from "./usePreference";
import { useReorder } from "./gestures/useReorder";
import { useResumed } from "./adding/useResumed";
import { useRowActions } from "./rows/useRowActions";
import { useRows } from "./rows/useRows";
import { useSelection } from "./useSelection";
import { useTrip } from "./shopping/useTrip";
import { usualOrder } from "./shopping/usualOrder";

const HistoryDialog = onDemand("HistoryDialog");

/** How long a newly added item is highlighted. */
const shownMilliseconds = 2_000;

export interface ListBoardProps {
    model: Model;
    content: ListContent;
    readOnly: boolean;
    banner: ReactNode;
}

export function ListBoard({ model, content, readOnly, banner }: ListBoardProps) {
    useMinute();
    useKeyboardInset();
    const { id } = content;
    const traits = traitsOf(content);
    const [chosenView, setView] = usePreference<View>(`view.${id}`, ["due", "category", "hand", "name"]);
    const view = viewsOf(traits).includes(chosenView) ? chosenView : "category";
    const resumedSection: string | null | undefined = useResumed(`section.${id}`, (): string | null => section);
    const [section, setSection] = useState<string | null>(resumedSection ?? null);
    const [completed, setCompleted] = usePreference(`completed.${id}`, ["collapsed", "expanded"]);
    const [filter, setFilter] = useState<string | null>(null);
    const [history, setHistory] = useState<{ item?: Item } | null>(null);
    const [counted, setCounted] = useState<Item | null>(null);
    const resumed = useResumed(`board.${id}`, (): { isShopping: boolean } => ({ isShopping }));
    const [wantsShopping, setShopping] = useState<boolean>(resumed?.isShopping ?? false);
    const isShopping: boolean = wantsShopping && traits.products;
    const addInput = useRef<HTMLInputElement>(null);
    const [wanted] = useState(wantedItem);
    const [added, setAdded] = useState<Added | null>(wanted === null || resumed ? null : { id: wanted });

    const editing = useEditing(content.items);
    const { items, isCompleted, completedAt, release } = usePlacement(content.items);
    const sought = useDeferredValue(filter ?? "");
    const pictures = usePictures(content);
    const expanded = completed === "expanded" || isShopping;
    const all = useRows(items, () => ({
        view, traits, compareNames, filter: sought, expanded, wanted, completedAt, aisles: aislesOf(content, content.shop, usualOrder),
        isPlacedCompleted: (item) => !traits.keepsTicked && isCompleted(item) && (isShopping || !comesBack(item)),
    }), [content.shop.aisles.join("\n"), view, sought, expanded, isCompleted, isShopping, wanted, traits, today()]);
    const shopFilter = useShopFilter(content, all, sought !== "", added?.id);
    const base = shopFilter.rows;
    const selection = useSelection(base);
    useLayer(selection.end, Boolean(selection.ids));
    const live = useLiveMarks(model, content);
    const drop = async (rows: readonly Row[], place: number) => {
        const row = rows[place];
        if (row.kind === "item") await carryOut(model, id, row.item, dropAt(content.items, rows, place));
    };
    const reorder = useReorder(base, places(base, view), drop);
    useTrip(model, content, readOnly);
    const actions = useRowActions({
        model, content, editing, selection, reorder, rows: base, count: setCounted, showHistory: (item) => setHistory({ item }),
    });

    const tryOut = (example: string) => {
        void run(model.addText(id, { text: example }));
        addInput.current?.focus();
    };
    const show = (ids: readonly ID[]) => {
        const id = ids.at(-1);
        if (!id) return announce(t("recipe.sourceKept"));
        const thing = model.peek(content.id)?.items.find((item) => item.id === id)?.thing;
        const there = content.items.find((item) => item.thing === thing && !item.checked);
        if (there && !traits.sections) announce(t("list.there", { name: there.name }));
        release(ids);
        setFilter(null);
        setAdded({ id });
    };
    useEffect(() => {
        if (added === null) return;
        // It may fire after the next item was added, and before React has cleared it.
        return startTimer("highlight", shownMilliseconds, () => setAdded((now) => (now === added ? null : now)));
    }, [added]);
    const shop = () => {
        setFilter(null);
        selection.end();
        setShopping(true);
    };
    // The notice that says why is behind the shopping mode.
    useEffect(() => {
        if (readOnly && model.account.guestOf) setShopping(false);
    }, [readOnly]);
    const leaveAddBox = () => document.querySelector<HTMLElement>(".rows [tabindex='0']")?.focus();
    useHotkey("/", () => setFilter(filter ?? ""));
    useHotkey("a", () => addInput.current?.focus());
    useHotkey("s", () => !readOnly && (selection.ids ? selection.end() : selection.begin()));
    useHotkey(selection.ids ? "mod+a" : "", selection.all);
    useHotkey(selection.ids || filter !== null ? "Escape" : "", () => (selection.ids ? selection.end() : setFilter(null)));

    const isEmpty = content.items.length === 0;
    const addsToShop = traits.products && !traits.guesses && shopFilter.tab === "shop" && content.shops.length > 1;
    const isDone = (base[0]?.kind === "completed" || shopFilter.hides && base.length === 0) && sought === "";
    return (
        <div className={`list${selection.ids ? " list-selecting" : ""}${pictures ? " list-pictured" : ""}`}>
            <ListHeader model={model} content={content} view={view} onView={setView} filter={filter} onFilter={setFilter} readOnly={readOnly}
                onSelect={selection.begin} onHistory={() => setHistory({})} onShop={shop} />
            <div className="list-banner">{banner}</div>
            {traits.products && <ShopTabs model={model} content={content} filter={shopFilter} readOnly={readOnly} />}
            {!readOnly && (
                <AddBox model={model} content={content} screen="list" shops={pictures && traits.products}
                    inputRef={addInput} onAdded={show} onLeave={leaveAddBox}
                    section={section} onSection={setSection}
                    shop={addsToShop ? content.shop.id : null} />
            )}
            {isEmpty && <Empty icon="list" title={t("list.empty.title")} text={textFor(content, readOnly ? "list.empty.textViewer" : "list.empty.text")}
                action={!readOnly && textFor(content, "list.empty.examples").split("\n").map((example) => (
                    <Button key={example} icon="plus" label={example} onClick={() => tryOut(example)} />
                ))} />}
            {!isEmpty && all.length === 0 && <Empty icon="search" title={t("list.noMatch.title")} text={t("list.noMatch.text")} />}
            {isDone && <Empty icon="check" title={t(shopFilter.hides ? "shopping.doneHere" : "dashboard.done")} />}
            <RowList model={model} content={content} view={view} readOnly={readOnly} live={live} selection={selection} reorder={reorder}
                actions={actions} expanded={expanded || sought !== ""}
                onExpand={(expanded) => setCompleted(expanded ? "expanded" : "collapsed")} added={added}
                onAddUnder={(category) => { setSection(category); addInput.current?.focus(); }} />
            {traits.servings && (
                <div className="recipe-method">
                    {content.note && <Note text={content.note} />}
                    {!readOnly && !model.account.guestOf && <Button icon="edit" label={t("recipe.edit")} onClick={() => showOverlay({ kind: "kind", list: id })} />}
                    {!readOnly && !model.account.guestOf && content.original && (
                        <Button icon="restore" label={t("recipe.readAgain")} onClick={() => showOverlay({ kind: "readAgain", list: id })} />
                    )}
                </div>
            )}
            {selection.ids && <SelectionBar model={model} content={content} selection={selection} ids={selection.ids} />}
            {isShopping && <ShoppingMode model={model} content={content} rows={all} live={live} readOnly={readOnly} pictures={pictures}
                added={added} onAdded={show} onClose={() => setShopping(false)} />}
            {counted && <TakenDialog model={model} content={content} opened={counted} readOnly={readOnly} onClose={() => setCounted(null)} />}
            {editing.item && <ItemEditor key={editing.key} item={editing.item} gone={editing.gone} context={actions.editor}
                onDone={() => editing.edit(null)} />}
            {history && <HistoryDialog model={model} content={content} item={history.item} onClose={() => setHistory(null)} />}
        </div>
    );
}
