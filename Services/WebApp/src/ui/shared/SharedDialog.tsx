// Shows text from another app in the preview for pasted lines, with the choice of a list.
import { useRef, useState } from "react";
import type { ReactElement } from "react";
import type { TypedText } from "../../core/rules";
import { t } from "../../i18n/i18n";
import type { ID, Model } from "../../model/types";
import { takesItems } from "../dialogs/TransferDialog";
import { PastedText } from "../kinds/PastedText";
import { Dialog, Field, Select, useStore } from "../kit";
import { navigate } from "../router";
import { done, run } from "../run";
import { lastList } from "../shell/lastList";
import { sharedText } from "./sharedText";

const close = (): void => sharedText.set("");

export function SharedDialog({ model, text }: { model: Model; text: string }): ReactElement {
    const lists = useStore(model.lists).filter((list) => takesItems(list) && !list.template);
    const options = lists.map(({ id, name }) => ({ value: id, label: name || t("dashboard.unnamed") }));
    if (!model.account.guestOf) options.push({ value: "new", label: t("create.title") });
    const [chosen, setChosen] = useState(() => lastList(model));
    const [name, setName] = useState("");
    const isAdding = useRef(false);
    // After a first log-in, the lists arrive while this is open.
    const target = (options.find(({ value }) => value === chosen) ?? options.at(0))?.value;
    if (!target) return <Dialog title={t("list.add")} onClose={close}><p>{t("shared.noList")}</p></Dialog>;

    const addTo = async (list: ID | undefined, typed: TypedText) => {
        if (!list) return;
        setChosen(list);
        if (!await done(model.addText(list, typed))) return;
        close();
        navigate(`/list/${list}`);
    };
    const add = async (typed: TypedText) => {
        if (isAdding.current) return;
        isAdding.current = true;
        await addTo(target === "new" ? await run(model.createList(name.trim() || t("create.example"))) : target, typed);
        isAdding.current = false;
    };
    return (
        <PastedText model={model} list={model.peek(target) ?? {}} text={text} onAdd={(typed) => void add(typed)} onClose={close}>
            <Select label={t("template.into")} value={target} options={options} onChange={setChosen} />
            {target === "new" && (
                <Field label={t("create.name")} placeholder={t("create.example")} value={name} maxLength={500} autoComplete="off"
                    onChange={(event) => { setChosen("new"); setName(event.target.value); }} />
            )}
        </PastedText>
    );
}
