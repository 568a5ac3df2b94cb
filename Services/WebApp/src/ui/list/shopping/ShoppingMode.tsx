// The open list for the shop: large rows of what is for this shop, undo, and the box that adds items.
// The screen stays on.
import { useEffect, useMemo, useRef, useState } from "react";
import type { KeyboardEvent } from "react";
import { isForElsewhere } from "../../../core/shops";
import { plural, t } from "../../../i18n/i18n";
import { isClearable } from "../../../model/types";
import type { ID, ListContent, Model } from "../../../model/types";
import { Button, Dialog, Empty, Progress, useStore } from "../../kit";
import { isPutOff } from "../../plan/words";
import { done, run } from "../../run";
import { SyncBadge } from "../../shell/SyncBadge";
import { Undo } from "../../shell/Undo";
import { AddBox } from "../adding/AddBox";
import { GroupHead } from "../rows/Heads";
import { counted } from "../progress";
import type { Added } from "../rows/RowList";
import { rowsWithout } from "../rows/rows";
import type { Row } from "../rows/rows";
import { ListAge } from "../ListAge";
import { ShopChoice } from "./ShopChoice";
import { ShopRow } from "./ShopRow";
import { shopNames } from "./shopWords";
import { useGlide } from "../gestures/useGlide";
import { useResumed } from "../adding/useResumed";
import { useRowFocus } from "../keyboard/useRowFocus";
import { useTapTarget } from "../gestures/useTapTarget";
import { useWakeLock } from "./useWakeLock";
import { useWindow } from "../scrolling/useWindow";

interface ShoppingModeProps {
    model: Model;
    content: ListContent;
    /** The rows of the list, with the completed ones at the end. */
    rows: readonly Row[];
    live: ReadonlyMap<ID, string>;
    readOnly: boolean;
    /** Whether the list is one of groceries. */
    pictures: boolean;
    added: Added | null;
    onAdded: (items: readonly ID[]) => void;
    onClose: () => void;
}

const isItem = (row: Row): boolean => row.kind === "item";

export function ShoppingMode({ model, content, rows: all, live, readOnly, pictures, added, onAdded, onClose }: ShoppingModeProps) {
    useWakeLock();
    const showedAll: boolean | undefined = useResumed(`showsAll.${content.id}`, (): boolean => showsAll);
    const [showsAll, setShowsAll] = useState(showedAll ?? false);
    const rows = useMemo(() => rowsWithout(all, (item) => isPutOff(item) || !showsAll && isForElsewhere(item, content)), [all, showsAll, content]);
    const container = useRef<HTMLDivElement>(null);
    const focus = useRowFocus(container, rows, isItem);
    const shown = useWindow(container, rows, { kept: [focus.current], name: `shoppingSight.${content.id}`, itemHeight: 73 });
    useTapTarget(shown);
    useGlide(shown, rows, null);
    const revealed = useRef(added);
    useEffect(() => {
        if (added === revealed.current) return;
        const place = rows.findIndex(({ key }) => key === added?.id);
        if (place >= 0) {
            revealed.current = added;
            shown.reveal(place);
        } else if (content.items.some((item) => item.id === added?.id && isForElsewhere(item, content))) setShowsAll(true);
    });
    const due = counted(content.items, content.kind).filter((item) => !isPutOff(item));
    const items = due.filter((item) => !isForElsewhere(item, content));
    const left = items.filter((item) => !item.checked).length;
    const elsewhere = due.filter((item) => !item.checked).length - left;
    const doneWords = t(elsewhere > 0 ? "shopping.doneHere" : "dashboard.done");
    const words = left > 0 ? t("shopping.left", { count: left }) : doneWords;
    const press = (event: KeyboardEvent) => {
        if (event.key !== "ArrowDown" && event.key !== "ArrowUp") return;
        event.preventDefault();
        focus.step(event.key === "ArrowDown" ? 1 : -1);
    };
    const finish = async () => {
        if (await done(model.clearCompleted(content.id))) onClose();
    };
    const draw = (row: Row, index: number) => {
        const place = { position: index + 1, count: rows.length };
        if (row.kind === "group") return <GroupHead key={row.key} row={row} {...place} />;
        if (row.kind === "completed") {
            return (
                <div key={row.key} role="listitem" className="group-head" data-key={row.key} aria-posinset={index + 1} aria-setsize={rows.length}>
                    <h2><span>{plural("list.completed", row.count)}</span></h2>
                </div>
            );
        }
        return (
            <ShopRow key={row.key} item={row.item} {...place} current={focus.current === row.key} live={live.has(row.key) || row.key === added?.id}
                elsewhere={isForElsewhere(row.item, content) ? shopNames(row.item.shops, content.shops) : ""} pictured={pictures} photos={model}
                onTick={() => void run(model.setChecked(content.id, [row.key], !row.item.checked))} />
        );
    };
    return (
        <Dialog full title={content.name} onClose={onClose} tools={<Undo model={model} />} head={
            <div className="shopping-head">
                <strong role="status">{words}</strong>
                <Progress value={items.length - left} max={items.length} label={words} />
                <ListAge model={model} />
                <Unsynced model={model} />
                <ShopChoice model={model} content={content} />
            </div>
        } footer={!readOnly && <>
            {/* It is there from the start, so that it never appears under a finger. */}
            <Button kind={left === 0 ? "primary" : "ghost"} className="shopping-done" icon="check" label={t("shopping.finish")}
                disabled={!content.items.some(isClearable)} onClick={() => void finish()} />
            <AddBox model={model} content={content} screen="shopping" shops={pictures} onAdded={onAdded} onLeave={onClose} />
        </>}>
            {(elsewhere > 0 || showsAll) && (
                <Button kind="ghost" className="shopping-elsewhere" icon={showsAll ? "eyeOff" : "eye"} aria-expanded={showsAll}
                    label={t("shopping.elsewhere", { count: elsewhere })} onClick={() => setShowsAll(!showsAll)} />
            )}
            {(rows.length === 0 || rows[0].kind === "completed") && <Empty icon="check" title={doneWords} />}
            <div ref={container} role="list" aria-label={content.name} className="rows shopping" onFocus={focus.onFocus} onBlur={focus.onBlur}
                onKeyDown={press}>
                {shown.draw(draw)}
            </div>
        </Dialog>
    );
}

/** Shown only while ticks do not reach the others. */
function Unsynced({ model }: { model: Model }) {
    const { phase } = useStore(model.sync);
    return <div aria-live="polite">{!["synced", "syncing", "waiting"].includes(phase) && <SyncBadge model={model} />}</div>;
}
