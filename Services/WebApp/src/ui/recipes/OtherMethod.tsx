// Offers the method that lost when two people had edited it without seeing each other's text.
import type { ReactElement } from "react";
import { t } from "../../i18n/i18n";
import type { ListContent, Model } from "../../model/types";
import { Button, Notice } from "../kit";
import { Note } from "../list/rows/Note";
import { done } from "../run";

export function OtherMethod({ model, content }: { model: Model; content: ListContent }): ReactElement | null {
    const { id, note, otherNote } = content;
    if (otherNote === undefined) return null;
    const choose = (text: string | null | undefined): void => void done(model.changeSettings(id, { note: text || null }));
    return (
        <Notice icon="alert" kind="warning">
            <div className="stack other-method">
                <p>{t("recipe.otherMethod")}</p>
                <Note text={otherNote || t("list.conflict.nothing")} />
                <div className="editor-chips">
                    <Button label={t("recipe.otherMethodUse")} onClick={() => choose(otherNote)} />
                    <Button label={t("recipe.otherMethodDiscard")} onClick={() => choose(note)} />
                </div>
            </div>
        </Notice>
    );
}
