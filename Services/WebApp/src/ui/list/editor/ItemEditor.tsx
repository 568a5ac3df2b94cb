// The sheet that edits an item. Enter saves, except in the note, and Escape and Cancel leave the item as it was. What was
// typed is also saved when the sheet is closed in any other way.
import { useEffect, useId, useRef, useState } from "react";
import type { KeyboardEvent } from "react";
import { fold } from "../../../core/fold";
import { traitsOf } from "../../../core/kinds";
import { formatNumber, t, unitWord } from "../../../i18n/i18n";
import type { ID, Item, ItemDraft, ListContent, Plan, RowPatch } from "../../../model/types";
import { Button, Checkbox, Dialog, Field, IconButton, toast, useMedia } from "../../kit";
import type { Photos } from "../../photos/Photo";
import { PhotoField } from "../../photos/PhotoField";
import { PlanFields } from "../../plan/PlanFields";
import { isPlanned } from "../../plan/PlanNote";
import { CategoryChips } from "./CategoryChips";
import { Combobox } from "../Combobox";
import { canMoveAll, draftsOf, isUnderstood, patchOf, shownValue, typedStep, typedWhole } from "./itemDraft";
import type { Typed, TypedField } from "./itemDraft";
import { ShopChips } from "./ItemShops";
import { recipeKey } from "../rows/Note";
import { Wishes } from "./Wishes";
import { cut } from "../words";

/** What the editor uses of the list around it. */
export interface EditorContext {
    photos: Photos;
    units(): readonly string[];
    categories(): readonly string[];
    list(): ListContent;
    /** Saves the edit. If that fails, the editor opens again with what was typed. */
    save(item: Item, patch: RowPatch, typed: Typed): Promise<void>;
    /** What was typed before the editor opened again. */
    typed(): Typed;
    /** Adds the item as a new one, because somebody removed it during the edit. */
    addAgain(drafts: readonly ItemDraft[]): void;
    skip(item: Item): void;
    remove(item: Item): void;
    removeWish(wish: ID): void;
    takeOffRecipe(wishes: readonly ID[]): void;
    showHistory(item: Item): void;
    /** Null for a guest, who has no other list. */
    transfer: ((item: Item) => void) | null;
}

interface ItemEditorProps {
    item: Item;
    gone: boolean;
    context: EditorContext;
    onDone: () => void;
}

export function ItemEditor({ item, gone, context, onDone }: ItemEditorProps) {
    const [typed, setTyped] = useState<Typed>(context.typed);
    const [opened] = useState(item);
    const kept = useRef({ typed, item, gone, context });
    kept.current = { typed, item, gone, context };
    const end = useRef<"saved" | "cancelled" | null>(null);
    useEffect(() => () => {
        end.current ??= "saved";
        commit(kept.current);
    }, []);
    // On a phone the keyboard would cover half of the sheet before anybody has seen it.
    const typesAtOnce = useMedia("(pointer: fine)");

    const give = (typed: Typed) => {
        kept.current = { ...kept.current, typed };
        if (Object.keys(typed).length === 0) end.current = "cancelled";
        onDone();
    };
    const set = (change: Typed) => setTyped((now) => ({ ...now, ...change }));
    const setPhoto = (photo: ID | null) => end.current === "saved" ? commit({ ...kept.current, typed: { photo }, gone: false }) : set({ photo });
    const field = (name: TypedField) => ({
        value: shownValue(item, typed, name), onChange: (event: { target: { value: string } }) => set({ [name]: event.target.value }),
    });
    const hasName = shownValue(item, typed, "name").trim() !== "";
    const hasAmount = isUnderstood(item, typed);
    const press = (event: KeyboardEvent) => {
        if (event.key !== "Escape" || event.defaultPrevented) return;
        event.preventDefault();
        event.stopPropagation();
        give({});
    };
    const sight = { seen: typed.seen ?? item.wishes.map(({ wish }) => wish.id), wasOpen: typed.wasOpen ?? !opened.checked };
    const list = context.list();
    const traits = traitsOf(list);
    // What an item has can be edited, whatever the list is for by now.
    const [isMeasured, hasDates] = [opened.quantity !== null || opened.amounts.length > 0, traits.dates || isPlanned(opened)];
    const { due, time } = { ...item, ...typed.plan };
    const plan = (change: Plan) => setTyped((now) => ({ ...now, plan: { ...now.plan, ...change } }));
    const recipes = [...new Map(item.wishes.filter(({ wish }) => wish.recipe).map((each) => [recipeKey(each.wish), each]))];
    const recipeName = ({ wish, by }: Item["wishes"][number]): string => {
        const namesakes = recipes.map(([, other]) => other).filter((other) => other.wish.recipe === wish.recipe);
        if (namesakes.length === 1) return cut(wish.recipe!);
        const hasOwnAuthor = by && namesakes.filter((other) => other.by === by).length === 1;
        const place = namesakes.findIndex((other) => other.wish === wish) + 1;
        return `${cut(wish.recipe!)} (${hasOwnAuthor ? by : formatNumber(place)})`;
    };
    const removeRecipe = (key?: string) => {
        give({});
        context.takeOffRecipe(list.wishes.filter((wish) => recipeKey(wish) === key && !wish.checked).map(({ id }) => id));
    };
    const changedMeanwhile = typed.name !== undefined && item.name !== opened.name;
    return (
        <Dialog title={t("list.editItem", { name: cut(opened.name) })} onClose={onDone} onKeyDown={press}
            onSubmit={() => hasName && hasAmount && onDone()}
            footer={<>
                {!gone && <IconButton icon="trash" label={t("list.remove")} onClick={() => { give({}); context.remove(item); }} />}
                {!gone && <IconButton icon="history" label={t("list.itemHistory")} onClick={() => context.showHistory(item)} />}
                <span className="spacer" />
                <Button kind="ghost" label={t("common.cancel")} onClick={() => give({})} />
                <Button kind="primary" label={t(gone ? "list.addAgain" : "common.save")} type="submit" disabled={!hasName || !hasAmount} />
            </>}>
            <div className="editor">
                {gone && <p className="editor-say" role="status">{t("list.goneWhileEditing")}</p>}
                <Field label={t("list.field.name")} data-autofocus={typesAtOnce || undefined} maxLength={500} enterKeyHint="done"
                    error={hasName ? null : t("error.empty_name")} {...field("name")} />
                {changedMeanwhile && <p className="editor-say" role="status">{t("list.changedMeanwhile", { name: cut(item.name) })}</p>}
                {(traits.amounts || isMeasured) && <AmountFields item={item} typed={typed} units={context.units()} isUnderstood={hasAmount}
                    onType={(change) => set({ ...change, ...sight })} />}
                <label className="field">
                    <span>{t("list.field.note")}</span>
                    <textarea className="input" rows={Math.min(6, shownValue(item, typed, "note").split("\n").length)} maxLength={5000}
                        dir={shownValue(item, typed, "note") ? "auto" : undefined} {...field("note")}
                        onKeyDown={(event) => event.key === "Enter" && (event.ctrlKey || event.metaKey) && event.currentTarget.form?.requestSubmit()} />
                </label>
                <div className="field-pair">
                    {hasDates && <Field label={t("plan.date")} type="date" value={due ?? ""} onChange={({ target }) => plan({ due: target.value || null })} />}
                    {(traits.tasks || opened.time) && (
                        <Field label={t("list.field.time")} type="time" value={time ?? ""} onChange={({ target }) => plan({ time: target.value || null })} />
                    )}
                    {canMoveAll(item, typed) && (
                        <Checkbox label={t("plan.movesAll")} checked={typed.movesAll ?? false} onChange={(movesAll) => set({ movesAll })} />
                    )}
                    <PhotoField photos={context.photos} value={typed.photo === undefined ? item.photo : typed.photo} onChange={setPhoto} />
                </div>
                {traits.amounts && !isMeasured && <UsualAmounts disabled={!hasName} onChoose={(quantity) => give({ ...typed, quantity, ...sight })} />}
                {!gone && <Wishes item={item} onRemove={context.removeWish} />}
                <CategoryChips list={list} categories={context.categories()} value={shownValue(item, typed, "category")} onChange={(category) => set({ category })} />
                {traits.products && <ShopChips shops={list.shops} value={typed.shops === undefined ? item.shops : typed.shops} onChange={(shops) => set({ shops })} />}
                {hasDates && <PlanFields item={item} plan={typed.plan ?? {}} members={list.members} isTask={traits.tasks} onChange={plan} />}
                {!gone && !item.checked && item.repeat && !typed.plan && (
                    <Button icon="redo" label={t("plan.skip")} onClick={() => { onDone(); context.skip(item); }} />
                )}
                {!gone && !item.checked && recipes.map(([key, added]) => (
                    <Button key={key} icon="trash" label={t("recipe.remove", { name: recipeName(added) })} onClick={() => removeRecipe(key)} />
                ))}
                {!gone && context.transfer && <Button icon="transfer" label={t("transfer.title")} disabled={!hasName || !hasAmount} onClick={() => { onDone(); context.transfer?.(item); }} />}
            </div>
        </Dialog>
    );
}

interface AmountFieldsProps {
    item: Item;
    typed: Typed;
    units: readonly string[];
    isUnderstood: boolean;
    onType: (change: Typed) => void;
}

const offeredMax = 8;

function AmountFields({ item, typed, units, isUnderstood, onType }: AmountFieldsProps) {
    const say = useId();
    const [spelled, setSpelled] = useState<string>();
    const stored = shownValue(item, typed, "unit");
    // What the person is typing is not translated.
    const unit = stored === spelled ? stored : unitWord(stored, shownValue(item, typed, "quantity"));
    const sought = fold(typed.unit ?? "");
    const options = units.map((key) => ({ key, text: unitWord(key, 2) })).filter(({ key, text }) => fold(text).includes(sought) && key !== stored).slice(0, offeredMax);
    const amount = shownValue(item, typed, "quantity");
    const steps = typedWhole(item, typed) !== null;
    const step = (by: 1 | -1) => onType(typedStep(item, typed, by));
    return (
        <div className="editor-amount">
            <IconButton icon="minus" label={t("list.less")} disabled={!steps || amount === ""} onClick={() => step(-1)} />
            <Field label={t("list.field.quantity")} inputMode={item.amounts.length > 0 ? "text" : "decimal"} maxLength={40} enterKeyHint="done"
                value={formatNumber(0.5).includes(",") ? amount.replace(".", ",") : amount} onChange={(event) => onType({ quantity: event.target.value })}
                {...(!isUnderstood && { "aria-invalid": true, "aria-describedby": say })} />
            <IconButton icon="plus" label={t("list.more")} disabled={!steps} onClick={() => step(1)} />
            <label className="field">
                <span>{t("list.field.unit")}</span>
                <Combobox label={t("list.field.unit")} className="input" maxLength={40} opensOnFocus value={unit} options={options}
                    onChange={(unit) => { setSpelled(unit); onType({ unit }); }} onPick={(option) => onType({ unit: option.key })} />
            </label>
            {!isUnderstood && <p id={say} className="field-error">{t("list.amountUnclear")}</p>}
        </div>
    );
}

const usualAmounts = [2, 3, 4, 6];

/** One press gives an item its first amount and closes the sheet. */
function UsualAmounts({ disabled, onChoose }: { disabled: boolean; onChoose: (quantity: string) => void }) {
    return (
        <fieldset className="field" disabled={disabled}>
            <legend>{t("list.saveWith")}</legend>
            <div className="editor-chips">
                {usualAmounts.map((amount) => (
                    <button key={amount} type="button" className="editor-chip" onClick={() => onChoose(String(amount))}>{formatNumber(amount)}</button>
                ))}
            </div>
        </fieldset>
    );
}

/** Saves what was typed when the editor closes. Cancelling has cleared `typed` before. */
function commit({ typed, item, gone, context }: { typed: Typed; item: Item; gone: boolean; context: EditorContext }): void {
    const patch = patchOf(item, typed);
    if (typed.quantity && !isUnderstood(item, typed)) {
        toast({ kind: "error", text: `${cut(item.name)}, ${typed.quantity}: ${t("list.amountUnclear")}` });
    }
    if (!patch) return;
    if (gone) context.addAgain(draftsOf(item, typed));
    else void context.save(item, patch, typed);
}
