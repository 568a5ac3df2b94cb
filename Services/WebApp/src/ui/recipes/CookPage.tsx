// A recipe to cook from: scaled amounts beside numbered steps, with the screen kept on. Nothing here changes the recipe.
import { useEffect, useMemo, useState } from "react";
import type { ReactElement, ReactNode } from "react";
import { formatNumber, t } from "../../i18n/i18n";
import { listMenu } from "../dashboard/listMenu";
import { Button, IconButton, Menu, useStore } from "../kit";
import type { ListBoardProps } from "../list/ListBoard";
import { Title } from "../list/ListHeader";
import { Category } from "../list/rows/Category";
import { Note } from "../list/rows/Note";
import { useWakeLock } from "../list/shopping/useWakeLock";
import { onDemand } from "../onDemand";
import { showOverlay } from "../overlay";
import { PhotoButton } from "../photos/Photo";
import { navigate } from "../router";
import { Undo } from "../shell/Undo";
import { chooseServings, chosenServings, keepTicks, sectionsOf, ticksOf } from "./cooking";
import { paragraphsOf } from "./method";
import { OtherMethod } from "./OtherMethod";
import { ServingsField } from "./ServingsField";
import { useRecipeLanguages } from "./useRecipeLanguages";

const HistoryDialog = onDemand("HistoryDialog");

export function CookPage({ model, content, readOnly, banner }: ListBoardProps): ReactElement {
    const { id, name, note, photo, items } = content;
    const summary = useStore(model.lists).find((list) => list.id === id);
    /** Null while the field is empty, and undefined until it is used. */
    const [typed, setTyped] = useState<number | null>();
    const [ticks, setTicks] = useState(() => ticksOf(id));
    const [showsHistory, setShowsHistory] = useState(false);
    const servings = typed ?? chosenServings(content);
    const languages = useRecipeLanguages([content]);
    const sections = useMemo(() => sectionsOf(content, servings), [content, servings, languages]);
    const paragraphs = paragraphsOf(note ?? "");
    useWakeLock();
    const isBlank = items.length === 0 && !note;
    useEffect(() => {
        if (isBlank && !readOnly) navigate(`/list/${id}?edit`, { replace: true });
    }, [isBlank, readOnly]);

    const scale = (count: number | null): void => {
        setTyped(count);
        if (count) chooseServings(content, count);
    };
    const keep = (next: readonly string[]): void => {
        setTicks(next);
        keepTicks(id, next);
    };
    const line = (key: string, children: ReactNode): ReactElement => (
        <label key={key} className="toggle cook-line">
            <input type="checkbox" className="checkbox" checked={ticks.includes(key)}
                onChange={({ target }) => keep(target.checked ? [...ticks, key] : ticks.filter((other) => other !== key))} />
            <span dir="auto">{children}</span>
        </label>
    );
    const isScaled = servings !== (content.servings ?? 1);
    const scaledHint = content.servings ? t("recipe.scaledFrom", { count: content.servings }) : t("recipe.scaled");
    return (
        <div className="screen cook">
            <header className="screen-head">
                <Title name={name} onRename={null} />
                <Undo model={model} />
                {!readOnly && <IconButton icon="edit" label={t("recipe.editAll")} onClick={() => navigate(`/list/${id}?edit`)} />}
                <Menu label={t("list.menu")} items={[
                    { label: t("list.print"), icon: "print", onSelect: () => print() },
                    { label: t("history.title"), icon: "history", onSelect: () => setShowsHistory(true) },
                    ...summary ? listMenu(model, summary) : [],
                ]} />
            </header>
            {showsHistory && <HistoryDialog model={model} content={content} item={undefined} onClose={() => setShowsHistory(false)} />}
            <div className="list-banner">{banner}</div>
            <div className="cook-columns">
                <section className="cook-ingredients" aria-label={t("recipe.ingredients")}>
                    {photo && <PhotoButton photos={model} id={photo} name={name} tabIndex={0} />}
                    {items.length > 0 && (
                        <ServingsField label={t(content.servings ? "recipe.servings" : "recipe.batches")} hint={isScaled ? scaledHint : undefined}
                            value={typed === null ? null : servings} onChange={scale} />
                    )}
                    {sections.map(({ title, lines }) => (
                        <div key={title}>
                            <h2>{title ? <Category name={title} /> : t("recipe.ingredients")}</h2>
                            {lines.map((each) => line(each.key, <>
                                {each.amount && <strong><bdi>{each.amount}</bdi> </strong>}
                                {each.name}
                                {each.note && <small> <Note text={each.note} /></small>}
                            </>))}
                        </div>
                    ))}
                    {items.length > 0 && !model.account.guestOf && (
                        <Button icon="cart" label={t("recipe.add")} onClick={() => showOverlay({ kind: "recipes", lists: [id] })} />
                    )}
                </section>
                <section className="cook-method" aria-label={t("recipe.steps")}>
                    {!readOnly && !model.account.guestOf && <OtherMethod model={model} content={content} />}
                    {paragraphs.some(({ number }) => number) && <h2>{t("recipe.steps")}</h2>}
                    {paragraphs.map(({ kind, text, number = 0 }, place) => {
                        if (kind === "step") {
                            return line(`step ${number}`, <><strong>{formatNumber(number)}. </strong><Note text={text} /></>);
                        }
                        if (kind === "heading") return <h3 key={place} dir="auto">{text}</h3>;
                        return <p key={place}>{kind === "source" && `${t("recipe.source")} `}<Note text={text} /></p>;
                    })}
                    {ticks.length > 0 && <Button icon="restore" label={t("list.uncheckAll")} onClick={() => keep([])} />}
                </section>
            </div>
        </div>
    );
}
