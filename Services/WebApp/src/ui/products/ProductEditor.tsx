// The sheet that edits a product. Giving it the name of another merges the two. As in the editor of
// an item, only Escape and Cancel leave it as it was.
import { useId, useRef, useState } from "react";
import type { KeyboardEvent, ReactElement } from "react";
import { rules } from "../../core/rules";
import { thingOf } from "../../core/things";
import { t } from "../../i18n/i18n";
import { thingsOf } from "../../model/products/listProducts";
import type { ID, ListContent, Model, Product, ProductDraft } from "../../model/types";
import { Button, Checkbox, Dialog, Field, IconButton, toast } from "../kit";
import { CategoryChips } from "../list/editor/CategoryChips";
import { ShopChips } from "../list/editor/ItemShops";
import { cut } from "../list/words";
import { PhotoField } from "../photos/PhotoField";
import { done, run } from "../run";

interface ProductEditorProps {
    model: Model;
    content: ListContent;
    product: Product;
    onClose: () => void;
}

function amountText({ target, unit = null }: ProductDraft): string {
    const said = rules.spoken(target ?? 0, unit);
    return target ? [said.amount, said.unit].filter(Boolean).join(" ") : "";
}

const draftOf = (product: Product): ProductDraft => ({ ...product, shops: product.shops?.join(" ") });

/** For a photo that was still being scaled when the sheet was closed. */
function givePhoto(model: Model, list: ID, name: string, photo: ID | null): void {
    const product = model.products(list).find((each) => thingsOf(each).includes(thingOf(name)));
    if (product) void run(model.editProduct(list, product.name, { ...draftOf(product), photo }));
}

export function ProductEditor({ model, content, product, onClose }: ProductEditorProps): ReactElement {
    /** The other fields follow what others change meanwhile. */
    const [typed, setTyped] = useState<Partial<ProductDraft>>({});
    const [amount, setAmount] = useState<string | null>(null);
    const names = useId();
    const set = (change: Partial<ProductDraft>): void => setTyped((now) => ({ ...now, ...change }));
    const whole = amount === null ? {} : amount.trim() === "" ? { target: null, unit: null } : rules.amount(amount, null)?.whole;
    const draft: ProductDraft = { ...draftOf(product), ...typed, ...whole && amount !== null && { unit: null, ...whole } };
    const others = model.products(content.id).filter((other) => other !== product);
    const name = draft.name.trim();
    const merged = name && name !== product.name && others.find((other) => thingsOf(other).includes(thingOf(name)));
    const isSaving = useRef(false);
    const finish = async (command: () => Promise<void>): Promise<void> => {
        if (isSaving.current) return;
        isSaving.current = true;
        if (await done(command())) onClose();
        else savedAs.current = null;
        isSaving.current = false;
    };
    const savedAs = useRef<string | null>(null);
    const setPhoto = (photo: ID | null): void => savedAs.current === null ? set({ photo }) : givePhoto(model, content.id, savedAs.current, photo);
    const save = (): void => {
        savedAs.current = name || product.name;
        if (!whole) toast({ kind: "error", text: t("products.amountUnclear") });
        if (Object.keys(typed).length === 0 && amount === null) onClose();
        else void finish(() => model.editProduct(content.id, product.name, { ...draft, name: name || product.name }));
    };
    const press = (event: KeyboardEvent): void => {
        if (event.key !== "Escape") return;
        event.preventDefault();
        event.stopPropagation();
        onClose();
    };
    return (
        <Dialog title={t("list.editItem", { name: cut(product.name) })} onClose={save} onKeyDown={press} onSubmit={() => name && whole && save()}
            footer={<>
                <IconButton icon="trash" label={t("products.forget")} onClick={() => void finish(() => model.forgetProduct(content.id, product.name))} />
                <span className="spacer" />
                <Button kind="ghost" label={t("common.cancel")} onClick={onClose} />
                <Button kind="primary" type="submit" label={t(merged ? "products.merge" : "common.save")} disabled={!name || !whole} />
            </>}>
            <div className="editor">
                <Field label={t("list.field.name")} list={names} autoComplete="off" maxLength={500} value={draft.name} error={name ? null : t("error.empty_name")}
                    hint={merged ? t("products.merges", { name: cut(merged.name) }) : t("products.mergeHint")} onChange={({ target }) => set({ name: target.value })} />
                <datalist id={names}>{others.map((other) => <option key={other.name} value={other.name} />)}</datalist>
                {product.aliases && <p className="field-hint">{t("products.aliases", { names: product.aliases.join(", ") })}</p>}
                <Field label={t("products.amount")} maxLength={40} value={amount ?? amountText(draft)} error={whole ? null : t("products.amountUnclear")}
                    onChange={({ target }) => setAmount(target.value)} />
                <CategoryChips categories={model.categories(content.id)} value={draft.category ?? ""} onChange={(category = product.category) => set({ category })} />
                <ShopChips shops={content.shops} value={draft.shops ?? null} onChange={(shops) => set({ shops })} />
                <label className="field">
                    <span>{t("list.field.note")}</span>
                    <textarea className="input" rows={2} maxLength={250} dir={draft.note ? "auto" : undefined} value={draft.note ?? ""}
                        onChange={({ target }) => set({ note: target.value })} />
                </label>
                <PhotoField photos={model} value={draft.photo ?? null} onChange={setPhoto} />
                <Checkbox label={t("products.suggest")} checked={!draft.hidden} onChange={(isSuggested) => set({ hidden: !isSuggested })} />
            </div>
        </Dialog>
    );
}
