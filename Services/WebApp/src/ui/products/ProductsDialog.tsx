// All that a list remembers having bought, to browse and to edit.
import { useMemo, useState } from "react";
import type { ReactElement } from "react";
import { fold } from "../../core/fold";
import { compareNames, t } from "../../i18n/i18n";
import type { ID, ListContent, Model, Product } from "../../model/types";
import { Button, Dialog, Empty, Field, useStore } from "../kit";
import { Category } from "../list/rows/Category";
import { formatAmount } from "../list/rows/format";
import { Picture } from "../list/rows/Picture";
import { shopNames } from "../list/shopping/shopWords";
import { cut } from "../list/words";
import { closeOverlay } from "../overlay";
import { Photo } from "../photos/Photo";
import { Undo } from "../shell/Undo";
import { ProductEditor } from "./ProductEditor";

const pageSize = 100;

export function ProductsDialog({ model, list }: { model: Model; list: ID }): ReactElement | null {
    const content = useStore(useMemo(() => model.list(list), [model, list]));
    const [sought, setSought] = useState("");
    const [count, setCount] = useState(pageSize);
    const [edited, setEdited] = useState<string | null>(null);
    const products = model.products(list);
    const sorted = useMemo(() => [...products].sort((left, right) => compareNames(left.name, right.name)), [products]);
    if (!content) return null;
    const edits = content.role !== "viewer" && !content.trashed && content.trouble !== "forbidden";
    const found = sorted.filter(({ name, aliases = [] }) => [name, ...aliases].some((each) => fold(each).includes(fold(sought))));
    const product = products.find(({ name, aliases }) => name === edited || aliases?.includes(edited!));
    return (
        <>
            <Dialog title={t("products.title")} onClose={closeOverlay} tools={edits && <Undo model={model} />}>
                {products.length === 0 ? <Empty icon="basket" title={t("products.none")} text={t("products.hint")} /> : (
                    <div className="stack">
                        <Field type="search" label={t("products.search")} hideLabel placeholder={t("products.search")} hint={t("products.hint")} value={sought}
                            onChange={(event) => setSought(event.target.value)} />
                        {found.length === 0 && <p role="status">{t("list.noMatch.title")}</p>}
                        <ul className="products">
                            {found.slice(0, count).map((each) => (
                                <li key={each.name}><ProductRow model={model} content={content} product={each} onEdit={edits ? () => setEdited(each.name) : null} /></li>
                            ))}
                        </ul>
                        {found.length > count && <Button label={t("products.more")} onClick={() => setCount(count + pageSize)} />}
                    </div>
                )}
            </Dialog>
            {product && <ProductEditor model={model} content={content} product={product} onClose={() => setEdited(null)} />}
        </>
    );
}

interface ProductRowProps {
    model: Model;
    content: ListContent;
    product: Product;
    onEdit: (() => void) | null;
}

function ProductRow({ model, content, product, onEdit }: ProductRowProps): ReactElement {
    const { name, target, unit = null, category, shops, note = "", photo, uses, hidden } = product;
    const details = [
        target && formatAmount(target, unit), category && <Category key="category" name={category} />,
        shopNames(shops?.join(" ") ?? null, content.shops), cut(note, 60), hidden && t("products.hidden"),
    ].filter(Boolean);
    const face = <>
        {photo ? <Photo photos={model} id={photo} /> : <Picture name={name} />}
        <span className="product-words">
            <bdi>{name}</bdi>
            <small>{details.map((detail, place) => <span key={place}>{place > 0 && " · "}<bdi>{detail}</bdi></span>)}</small>
        </span>
        {uses > 0 && <small>{t("products.uses", { count: uses })}</small>}
    </>;
    return onEdit ? <button type="button" className="product" onClick={onEdit}>{face}</button> : <div className="product">{face}</div>;
}
