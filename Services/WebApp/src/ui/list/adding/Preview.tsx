// Shows how the list looks to somebody with another role. It cannot be used.
import { useLayoutEffect, useMemo, useRef, useState } from "react";
import { t } from "../../../i18n/i18n";
import { isClearable } from "../../../model/types";
import type { Item, ListContent, Model, Role } from "../../../model/types";
import { Notice, Progress, Segmented } from "../../kit";
import { aislesOf } from "../shopping/aisles";
import { GroupHead } from "../rows/Heads";
import { ItemRow } from "../rows/ItemRow";
import type { RowActions } from "../rows/ItemRow";
import { buildRows } from "../rows/rows";
import { usualOrder } from "../shopping/usualOrder";

const rowsMax = 40;

export function PreviewChoice({ model, content }: { model: Model; content: ListContent }) {
    const [role, setRole] = useState<Role | "none">("none");
    return (
        <section>
            <h3>{t("share.preview")}</h3>
            <Segmented label={t("share.preview")} value={role} onChange={setRole}
                options={(["none", "editor", "viewer"] as const).map((value) => (
                    { value, label: t(value === "none" ? "share.previewNone" : `role.${value}`) }
                ))} />
            {role !== "none" && <Preview model={model} content={content} role={role} />}
        </section>
    );
}

function Preview({ model, content, role }: { model: Model; content: ListContent; role: Role }) {
    const frame = useRef<HTMLDivElement>(null);
    useLayoutEffect(() => { frame.current!.inert = true; }, []);
    const rows = useMemo(() => buildRows(content.items, {
        view: "category", filter: "", expanded: true,
        isPlacedCompleted: isClearable, aisles: aislesOf(content, content.shop, usualOrder),
    }).slice(0, rowsMax), [content]);
    const mine = (item: Item) => (item.updatedByMe ? model.account.username : null);
    const done = content.items.filter((item) => item.checked).length;
    return (
        <div ref={frame} className="looks" role="img" aria-label={t("share.previewLabel", { role: t(`role.${role}`) })}>
            <p className="list-title" dir="auto">{content.name}</p>
            <Progress value={done} max={content.items.length} label={t("dashboard.progress", { done, count: content.items.length })} />
            {role === "viewer" && <Notice icon="info">{t("list.viewer")}</Notice>}
            <div className="rows" role="list">
                {rows.map((row, index) => {
                    const place = { position: index + 1, count: rows.length };
                    if (row.kind === "completed") return null;
                    if (row.kind === "group") return <GroupHead key={row.key} row={row} {...place} />;
                    const item = { ...row.item, conflicts: [], pending: false, updatedByMe: false, updatedBy: row.item.updatedBy ?? mine(row.item) };
                    return (
                        <ItemRow key={row.key} item={item} {...place} first={rows[index - 1]?.kind !== "item"} last={rows[index + 1]?.kind !== "item"}
                            showsCategory={row.completed} shared readOnly={role === "viewer"} live={null} current={false} dragged={false}
                            draggable={role !== "viewer" && !row.completed} selected={null} actions={noActions} />
                    );
                })}
            </div>
        </div>
    );
}

/** Rows need actions, but nothing in a preview can be pressed. */
const noActions = {} as RowActions;
