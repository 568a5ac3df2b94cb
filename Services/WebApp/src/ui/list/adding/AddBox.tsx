// The box that adds items. Enter adds the item and keeps the focus, amounts are recognised while
// typing, and several pasted lines become items after a preview. While it is empty, a tap on it or the
// arrow down opens what people buy again.
import { useDeferredValue, useEffect, useMemo, useRef, useState } from "react";
import type { ClipboardEvent, FormEvent, KeyboardEvent, MouseEvent, Ref } from "react";
import { today } from "../../../core/dates";
import { traitsOf } from "../../../core/kinds";
import { readerOf } from "../../../core/reader";
import { rules } from "../../../core/rules";
import type { TypedText } from "../../../core/rules";
import { groceries } from "../../../groceries/catalogue";
import { t } from "../../../i18n/i18n";
import type { ID, ItemDraft, ListContent, Model } from "../../../model/types";
import { PastedText } from "../../kinds/PastedText";
import { textFor } from "../../kinds/words";
import { announce, Icon, IconButton, useStore } from "../../kit";
import { offerReminders } from "../../notifications/offer";
import { done, run } from "../../run";
import { BuyAgain } from "./BuyAgain";
import { Category } from "../rows/Category";
import { Combobox } from "../Combobox";
import { formatTyped } from "../rows/format";
import { planWords } from "../../plan/words";
import { withName } from "../editor/itemDraft";
import { mentions } from "./mentions";
import { useResumed } from "./useResumed";

const suggestionsMax = 6;

/** A press that took the focus from the box would put a phone's keyboard away. */
const keepFocus = (event: MouseEvent): void => event.preventDefault();

interface Typed { text: string; literal: boolean }

interface AddBoxProps {
    model: Model;
    content: ListContent;
    /** Each screen keeps its own text over a reload. */
    screen: "list" | "shopping" | "today";
    /** Where the person is adding: under a heading, and on the tab of a shop. */
    section?: string | null;
    onSection?: (section: string | null) => void;
    shop?: ID | null;
    /** Whether the list is for shopping, so that there are things to buy again. */
    shops: boolean;
    inputRef?: Ref<HTMLInputElement>;
    onAdded: (items: readonly ID[]) => void;
    onLeave: () => void;
}

export function AddBox({ model, content, screen, section, onSection, shop, shops, inputRef, onAdded, onLeave }: AddBoxProps) {
    const { id: list, items, kind } = content;
    /** The last text that was entered, until its item is stored. */
    const unsaved = useRef<Typed | null>(null);
    const storedAs = `add.${screen}.${list}.${model.account.user}`;
    const resumed: Typed | undefined = useResumed(storedAs, (): Typed => unsaved.current ?? { text, literal });
    const [text, setText] = useState(resumed?.text ?? "");
    const [literal, setLiteral] = useState(resumed?.literal ?? false);
    const [again, setAgain] = useState<"pointer" | "keyboard" | null>(null);
    /** They stay in sight until the text changes, so that a slip can be taken back. */
    const [forgotten, setForgotten] = useState<readonly string[]>([]);
    const forgetting = useRef(Promise.resolve(forgotten));
    const [previewed, setPreviewed] = useState<string | null>(null);
    const catalogue = useStore(groceries);
    const form = useRef<HTMLFormElement>(null);
    const draft: ItemDraft = useMemo(() => (literal || text.trim() === "" ? { name: text.trim() } : rules.line(text, today(), readerOf(content))), [text, literal, kind, catalogue]);
    const said = useMemo(() => rules.said(draft), [draft]);
    const sought = useDeferredValue(said.name ?? "");
    const suggestions = useMemo(() => (sought === "" ? [] : model.suggest(list, sought, suggestionsMax)), [model, list, sought, catalogue]);
    const category = useMemo(() => (sought === "" ? null : model.categoryOf(list, sought)), [model, list, sought, catalogue]);
    const listedAs = useMemo(() => shops && sought && catalogue.listedAs(sought, items), [shops, sought, items, catalogue]);

    /** A second press takes the first one back, also while that is being written. */
    const forget = (name: string) => {
        forgetting.current = forgetting.current.then(async (names) => {
            const forgets = !names.includes(name);
            if (!await done(model.setForgotten(list, name, forgets))) return names;
            const next = forgets ? [...names, name] : names.filter((other) => other !== name);
            setForgotten(next);
            announce(forgets ? t("list.forgotten", { name }) : name);
            return next;
        });
    };
    const focus = () => form.current?.querySelector<HTMLElement>("[data-add]")?.focus();
    const change = (value: string) => {
        setText(value);
        if (value === "") setLiteral(false);
        else setAgain(null);
    };
    const place = { ...section && { category: section }, ...shop && { shops: shop }, ...screen === "today" && { due: today() } };
    /** Without `typed`, the drafts are added as they are. */
    const add = async (drafts: readonly ItemDraft[], typed?: TypedText) => {
        const entered = { text, literal };
        unsaved.current = entered;
        change("");
        const added = await run(typed ? model.addText(list, typed, place) : model.addItems(list, drafts.map((draft) => ({ ...place, ...draft }))));
        if (unsaved.current === entered) unsaved.current = null;
        if (!added) return setText((now) => now || text);
        onAdded(added);
        offerReminders(model, list, drafts);
    };
    const submit = (event: FormEvent) => {
        event.preventDefault();
        focus();
        const heading = !traitsOf(content).guesses && /^(.{1,100}):$/.exec(text.trim());
        if (heading && onSection) {
            onSection(heading[1].trim());
            change("");
        } else if (draft.name !== "") void add([draft], literal ? undefined : { text });
    };
    const paste = (event: ClipboardEvent<HTMLInputElement>) => {
        const pasted = event.clipboardData.getData("text");
        if (!/\S[^\S\r\n]*[\r\n]\s*\S|"recipeIngredient"/u.test(pasted)) return;
        event.preventDefault();
        const { selectionStart, selectionEnd } = event.currentTarget;
        const whole = text.slice(0, selectionStart ?? 0) + pasted + text.slice(selectionEnd ?? text.length);
        setPreviewed(whole);
    };
    const addPreviewed = (typed: TypedText, drafts: readonly ItemDraft[]) => {
        setPreviewed(null);
        void add(drafts, typed);
    };
    useEffect(() => {
        if (!again) return;
        const turn = ({ target }: Event) => (target as Element).closest(".rows, .list-progress") && setAgain(null);
        for (const kind of ["click", "focusin"]) document.addEventListener(kind, turn);
        return () => ["click", "focusin"].forEach((kind) => document.removeEventListener(kind, turn));
    }, [again]);
    const close = () => {
        setAgain(null);
        if (form.current?.querySelector(".again")?.contains(document.activeElement)) form.current.querySelector<HTMLElement>("[data-again]")?.focus();
    };
    const press = (event: KeyboardEvent) => {
        if (event.key !== "Escape") return;
        event.preventDefault();
        if (again) close();
        else if (text) change("");
        else if (section) onSection?.(null);
        else onLeave();
    };
    const mentioned = traitsOf(content).tasks && !literal ? mentions(text, content.members) : [];
    const people = (draft.assignee ?? draft.turns)?.split(" ").map((id) => content.members.find(({ user }) => user === id)?.name) ?? [];
    const plan = [planWords(draft), ...people].filter(Boolean).join(", ");
    const understood = [said.amount && formatTyped(said.amount), plan].filter(Boolean).join(" · ");
    return (
        <form ref={form} className={listedAs ? "add add-with-note" : "add"} onSubmit={submit} onKeyDown={press}>
            {again && <BuyAgain model={model} list={list} items={items} place={place} focused={again === "keyboard"} onAdded={onAdded} onClose={close} />}
            {shops
                ? <IconButton icon="basket" label={t("again.title")} data-again aria-expanded={again !== null}
                    onClick={(event) => (again ? close() : setAgain(event.detail === 0 ? "keyboard" : "pointer"))} />
                : <Icon name="plus" size={20} />}
            <Combobox label={t("list.addLabel")} placeholder={textFor(content, "list.addPlaceholder")} inputRef={inputRef} className="add-input" maxLength={2000}
                enterKeyHint="enter" autoCapitalize="sentences" data-add
                value={text} onChange={change} onPaste={paste}
                onClick={() => shops && text === "" && setAgain("pointer")}
                onKeyDown={(event) => {
                    if (event.key !== "ArrowDown" || !shops || text !== "") return;
                    event.preventDefault();
                    setAgain("keyboard");
                }}
                options={mentioned.length > 0 ? mentioned : suggestions.map(({ name, category, isForgettable }) => ({
                    key: name, text: name, hint: category && catalogue.translate(category), picture: shops ? catalogue.find(name)?.picture ?? "" : undefined,
                    isRemoved: isForgettable ? forgotten.includes(name) : undefined,
                }))}
                onRemove={(option) => forget(option.text)}
                onPick={(option) => mentioned.length > 0 ? change(option.key)
                    : void add([rules.product(withName(draft, option.text), kind)])} />
            {understood && draft.name === text.trim() && <span className="chip chip-quantity"><bdi>{understood}</bdi></span>}
            {understood && draft.name !== text.trim() && (
                <button type="button" className={`chip chip-quantity${plan ? " chip-plan" : ""}`}
                    aria-label={t("list.takeLiterally", { quantity: understood })}
                    title={t("list.takeLiterally", { quantity: understood })} onMouseDown={keepFocus} onClick={() => { focus(); setLiteral(true); }}>
                    <bdi>{understood}</bdi><Icon name="close" size={14} />
                </button>
            )}
            {section ? (
                <button type="button" className="chip chip-quantity add-section" aria-label={t("list.leaveSection", { name: catalogue.translate(section) })} onMouseDown={keepFocus}
                    onClick={() => { focus(); onSection?.(null); }}>
                    <Category name={section} /><Icon name="close" size={14} />
                </button>
            ) : category && <span className="chip add-category"><Category name={category} /></span>}
            <IconButton icon="check" label={t("list.add")} type="submit" className="add-button" disabled={draft.name === ""} onMouseDown={keepFocus} />
            {listedAs && <p className="add-listed" role="status">{t("add.listedAs", { name: listedAs })}</p>}
            {previewed && <PastedText model={model} list={content} text={previewed} onAdd={addPreviewed} onClose={() => setPreviewed(null)} />}
        </form>
    );
}
