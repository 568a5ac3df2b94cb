// Describes past changes in words.
import { has, t } from "../../../i18n/i18n";
import { roleOf } from "../../../model/roles";
import type { HistoryChange, ListContent, SetAside, Wish } from "../../../model/types";
import { dateWords } from "../../plan/words";
import { formatAmount } from "../rows/format";
import { shopNames } from "../shopping/shopWords";
import { cut } from "../words";


/**
 * The name of the person who made a change. Former members are known only by their id, so the name
 * is null, except for changes to their own membership.
 */
export function personOf({ by, item, itemName }: HistoryChange): string | null {
    if (by === item) return itemName;
    return /^[0-9a-f]{32}$/.test(by) ? null : by;
}

/** A change of an amount also has the units of the earlier and the later one. */
export type ToldChange = HistoryChange & { units?: readonly [from: string | null, to: string | null] };

export function historyWords(
    { by, field, action, list, recipe, from, fromKnown, to, itemName, item, units = [null, null] }: ToldChange,
    { members, shops }: Pick<ListContent, "members" | "shops">,
): string {
    if (field === "removed" && !itemName && fromKnown && typeof from !== "string") return t("history.link.ended");
    const quoted = (text: string) => t("history.quoted", { text: cut(text, 60) });
    const name = itemName ? quoted(itemName) : t("history.anItem");
    if (list) return t("history.removed.movedTo", { name, list: quoted(list.name) });
    if (action === "takenOff" && !recipe) return t("history.removed", { name });
    if (action && field !== "due") return t(`history.${field}.${action}`, { name, recipe: quoted(recipe ?? "") });
    const role = field === "role" || field === "invitation" || field === "link";
    const words = (value: unknown, unit: string | null) => {
        if (role) return t(`role.${roleOf(value) ?? value}`);
        if (field === "photo") return "";
        if (field === "kind" && has(`kind.${value}`)) return t(`kind.${value}`);
        if (field === "shops") return cut(shopNames(String(value), shops), 60) || t("history.formerShop");
        if (field === "assignee") return members.find(({ user }) => user === value)?.name ?? t("history.former");
        return typeof value === "number" ? formatAmount(value, unit) : dateWords(field, value) ?? quoted(String(value));
    };
    const gone = to === null || to === undefined || to === "";
    const none = fromKnown && (from === null || from === undefined || from === "");
    const params = { name, from: none ? "" : fromKnown ? words(from, units[0]) : "…", to: gone ? "" : words(to, units[1]) };
    if (action) return t(`history.occurrence.${action}`, { ...params, from: params.from || "–" });
    if (field === "rule") return t("history.repeat", params);
    const about = item === null ? "list" : field;
    const key = `history.${about === "list" ? `list.${field}` : field}`;
    const forms = [
        field === "role" && none && by !== itemName && `${key}.added`,
        typeof to === "boolean" && `${key}.${to}`, gone && `${key}.none`, none && `${key}.first`, key,
    ];
    const found = forms.find((form): form is string => typeof form === "string" && has(form));
    return found ? t(found, params) : t("history.changed", params);
}

/**
 * Describes what a refused change was meant to do, one text for each field that has a
 * name in the app.
 */
export function asideWords({ changes, itemName, unit = null, staysOn }: SetAside): string[] {
    if (staysOn !== undefined) return [t("transfer.stays", { list: staysOn })];
    const name = itemName ? t("history.quoted", { text: cut(itemName, 60) }) : t("history.anItem");
    if (!changes) return [t("history.removed", { name })];
    return changes.flatMap(({ field, to }) => {
        if (typeof to === "boolean") return has(`history.${field}.${to}`) ? [t(`history.${field}.${to}`, { name })] : [];
        const isAmount = field === "quantity" && to !== null;
        const text = isAmount ? (String(to).startsWith("+") ? "+" : "") + formatAmount(Number(to), unit)
            : (field === "shops" || field === "photo") && to ? "…" : dateWords(field, to) ?? to ?? "–";
        const label = has(`list.field.${field}`) && t(`list.field.${field}`);
        return label ? [`${label}: ${text}`] : [];
    });
}

/**
 * Leaves out the first values of new items and lists, because the change that created
 * them says enough.
 */
export function worthTelling(changes: readonly HistoryChange[]): HistoryChange[] {
    const moment = ({ at, item }: HistoryChange, of = item) => `${at} ${of}`;
    const made = new Set(changes.filter(({ field, from, fromKnown }) => field === "name" && from === null && fromKnown).map((change) => moment(change)));
    const momentsWith = (has: (change: HistoryChange) => unknown) => new Set(changes.filter(has).map((change) => moment(change)));
    const withDays = momentsWith(({ field, to }) => field === "weekdays" && to);
    const withRule = momentsWith(({ field, to }) => field === "rule" && to);
    const withAction = momentsWith(({ action }) => action);
    const isSaid = (change: HistoryChange): boolean => {
        switch (change.field) {
            case "rule": return !change.to;
            case "weekdays": return !change.to || withRule.has(moment(change));
            case "repeat": return withDays.has(moment(change)) || withRule.has(moment(change));
            case "turns": return withAction.has(moment(change));
            default: return false;
        }
    };
    return changes.filter((change) => !isSaid(change)).filter((change) => change.field === "name" || !made.has(moment(change, change.field === "role" ? null : change.item)));
}

/**
 * Gives each change of an amount its units. Changes only tell what is new, so units are followed back
 * from those that the items have now. `changes` are newest first.
 */
export function withUnits(changes: readonly HistoryChange[], wishes: readonly Wish[]): ToldChange[] {
    const moment = ({ at, item }: HistoryChange) => `${at} ${item}`;
    const of = (field: string) => new Map(changes.filter((change) => change.field === field).map((change) => [moment(change), change]));
    const [switches, amounts] = [of("unit"), of("target")];
    const units = new Map<string | null, string | null>(wishes.map(({ id, unit }) => [id, unit ?? null]));
    const text = (value: unknown) => typeof value === "string" && value !== "" ? value : null;
    return changes.flatMap((change): ToldChange[] => {
        const { field, item } = change;
        const switched = switches.get(moment(change));
        if (field === "unit") {
            units.set(item, text(change.from));
            return amounts.has(moment(change)) ? [] : [change]; // told with the amount
        }
        if (field !== "target" && field !== "acquired") return [change];
        const unit = units.get(item) ?? null;
        return [{ ...change, units: switched ? [text(switched.from), text(switched.to)] : [unit, unit] }];
    });
}
