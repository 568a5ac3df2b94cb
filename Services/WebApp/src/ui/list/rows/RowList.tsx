// The rows of the list that are in the page, with their keyboard and touch controls.
import { useEffect, useRef } from "react";
import { traitsOf } from "../../../core/kinds";
import type { ID, ListContent, Model } from "../../../model/types";
import { textFor } from "../../kinds/words";
import { showOverlay } from "../../overlay";
import { ItemRow } from "./ItemRow";
import type { RowActions } from "./ItemRow";
import { CompletedHead, GroupHead } from "./Heads";
import { hasHeadings, isSorted } from "./rows";
import { useGlide } from "../gestures/useGlide";
import { pressedInRow } from "../keyboard/rowKeys";
import type { Row, View } from "./rows";
import { useGestures } from "../gestures/useGestures";
import type { Reorder } from "../gestures/useReorder";
import { useRowFocus } from "../keyboard/useRowFocus";
import type { Selection } from "../useSelection";
import { useTapTarget } from "../gestures/useTapTarget";
import { useWindow } from "../scrolling/useWindow";
import { run } from "../../run";

interface RowListProps {
    model: Model;
    content: ListContent;
    view: View;
    readOnly: boolean;
    live: ReadonlyMap<ID, string>;
    selection: Selection;
    reorder: Reorder;
    actions: RowActions;
    expanded: boolean;
    onExpand: (expanded: boolean) => void;
    added: Added | null;
    onAddUnder: (category: string) => void;
}

/**
 * The item that was just added, or found on the list already. It is scrolled into view and
 * highlighted. Adding the same item again makes a new object, so that it is shown again.
 */
export interface Added {
    id: ID | undefined;
}

export function RowList(props: RowListProps) {
    const { model, content, readOnly, selection, reorder, actions, added } = props;
    const { rows, dragged } = reorder;
    const container = useRef<HTMLDivElement>(null);
    const focus = useRowFocus(container, rows);
    const shown = useWindow(container, rows, { kept: [focus.current, dragged], name: `sight.${content.id}` });
    useTapTarget(shown);
    reorder.attach(shown);
    useGlide(shown, rows, dragged);
    useGestures(container, {
        enabled: !readOnly,
        onSwipe(key, swipe) {
            const item = content.items.find((item) => item.id === key);
            if (!item || selection.ids) return;
            if (swipe === "check") actions.toggle(item);
            else void run(model.removeItems(content.id, [key]));
        },
        onLongPress(key, onAmount) {
            const item = onAmount && !selection.ids && content.items.find((item) => item.id === key);
            if (item) actions.count(item);
            else selection.toggle(key, false);
        },
        onDragStart: reorder.begin,
        onDragMove: reorder.point,
        onDragEnd: reorder.finish,
    });
    const revealed = useRef<Added | null>(null);
    const place = added === revealed.current ? -1 : rows.findIndex((row) => row.key === added?.id);
    useEffect(() => {
        if (place < 0) return;
        revealed.current = added;
        shown.reveal(place);
    });

    const draw = (row: Row, index: number) => {
        const place = { position: index + 1, count: rows.length };
        if (row.kind === "group") {
            const onArrange = () => showOverlay({ kind: "aisles", list: content.id });
            const editing = !readOnly && !row.due && { onArrange, arrangeTitle: textFor(content, "aisles.title"), onAdd: props.onAddUnder };
            return <GroupHead key={row.key} row={row} {...place} {...editing} />;
        }
        if (row.kind === "completed") {
            return (
                <CompletedHead key={row.key} row={row} {...place} expanded={props.expanded} current={focus.current === row.key}
                    onExpand={props.onExpand}
                    onClear={readOnly ? null : () => void run(model.clearCompleted(content.id))} />
            );
        }
        return (
            <ItemRow key={row.key} first={rows[index - 1]?.kind !== "item"} last={rows[index + 1]?.kind !== "item"} {...place}
                item={row.item} completed={row.completed} readOnly={readOnly} actions={actions} shared={content.members.length > 1}
                showsCategory={!hasHeadings({ view: props.view, traits: traitsOf(content) }) || row.completed} live={props.live.get(row.key) ?? null}
                added={row.key === added?.id} current={focus.current === row.key}
                shops={row.item.shops || row.item.conflicts.length > 0 ? content.shops : undefined}
                dragged={dragged === row.key} draggable={!readOnly && !row.completed && !isSorted(props.view)} selected={selection.ids && selection.ids.has(row.key)} />
        );
    };
    return (
        <div ref={container} role="list" aria-label={content.name} className={dragged ? "rows rows-dragging" : "rows"}
            onFocus={focus.onFocus} onBlur={focus.onBlur}
            onKeyDown={(event) => pressedInRow(event, { ...props, rows, focus })}>
            {shown.draw(draw)}
        </div>
    );
}
