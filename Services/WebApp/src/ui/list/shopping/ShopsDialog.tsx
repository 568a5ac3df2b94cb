// The sheet in which a list's shops are added, renamed and removed.
import { useMemo, useRef, useState } from "react";
import type { FormEvent, ReactElement } from "react";
import { t } from "../../../i18n/i18n";
import type { ID, Model } from "../../../model/types";
import { Button, Dialog, Field, IconButton, useStore } from "../../kit";
import { closeOverlay, showOverlay } from "../../overlay";
import { done, run } from "../../run";
import { shopName } from "./shopWords";

export function ShopsDialog({ model, list }: { model: Model; list: ID }): ReactElement | null {
    const content = useStore(useMemo(() => model.list(list), [model, list]));
    /** The shop whose name is being typed; without an id it is a new one. */
    const [naming, setNaming] = useState<{ id?: ID; name: string } | null>(null);
    const add = useRef<HTMLButtonElement>(null);
    if (!content) return null;
    const save = async (event: FormEvent) => {
        event.preventDefault();
        if (!naming || !await done(naming.id ? model.renameShop(list, naming.id, naming.name) : model.addShop(list, naming.name))) return;
        setNaming(null);
        add.current?.focus();
    };
    const remove = (id: ID) => {
        setNaming(null);
        add.current?.focus();
        void run(model.removeShop(list, id));
    };
    return (
        <Dialog title={t("shops.title")} onClose={closeOverlay}>
            <div className="stack">
                <p className="field-hint">{t("shops.hint")}</p>
                <ul className="people">
                    {content.shops.map((shop, place) => (
                        <li key={shop.id}>
                            <span className="people-name"><bdi>{shopName(shop)}</bdi></span>
                            <IconButton icon="edit" label={t("shops.rename", { name: shopName(shop) })}
                                onClick={() => setNaming({ id: shop.id, name: shop.name ?? "" })} />
                            {place > 0 && <IconButton icon="trash" label={t("shops.remove", { name: shopName(shop) })} onClick={() => remove(shop.id)} />}
                        </li>
                    ))}
                </ul>
                {naming && (
                    <form key={naming.id} onSubmit={(event) => void save(event)}>
                        <Field label={t("aisles.shopName")} placeholder={t("aisles.shopExample")} value={naming.name} maxLength={100} autoFocus
                            autoComplete="off" onChange={(event) => setNaming({ ...naming, name: event.target.value })}
                            after={<Button kind="primary" type="submit" label={t("common.save")} disabled={!naming.name.trim()} />} />
                    </form>
                )}
                <div className="row">
                    <Button ref={add} icon="plus" label={t("aisles.addShop")} onClick={() => setNaming({ name: "" })} />
                    <Button kind="ghost" icon="category" label={t("aisles.title")} onClick={() => showOverlay({ kind: "aisles", list })} />
                </div>
            </div>
        </Dialog>
    );
}
