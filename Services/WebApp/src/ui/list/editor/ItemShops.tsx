// The shops for which an item is meant: their names in its row, and their choice in its editor.
import type { ReactElement } from "react";
import { shopsIn, shopsText } from "../../../core/shops";
import { t } from "../../../i18n/i18n";
import type { Shop } from "../../../model/types";
import { Icon } from "../../kit";
import { shopName } from "../shopping/shopWords";

export function ShopNote({ names }: { names: string }): ReactElement {
    return <span className="item-shops"><Icon name="cart" size={16} /><bdi>{names}</bdi></span>;
}

interface ShopChipsProps {
    /** Those of the list. */
    shops: readonly Shop[];
    value: string | null;
    onChange: (value: string | null) => void;
}

/** Nothing is shown while the list has only one shop. */
export function ShopChips({ shops, value, onChange }: ShopChipsProps): ReactElement | null {
    if (shops.length < 2) return null;
    const chosen = shopsIn(value, shops);
    const toggle = (shop: Shop): void => onChange(shopsText(shops.filter((each) => chosen.includes(each) !== (each === shop))));
    return (
        <fieldset className="field">
            <legend>{t("list.field.shops")}</legend>
            <div className="editor-chips">
                <button type="button" className="editor-chip" aria-pressed={chosen.length === 0} onClick={() => onChange(null)}>{t("shops.any")}</button>
                {shops.map((shop) => (
                    <button key={shop.id} type="button" className="editor-chip" aria-pressed={chosen.includes(shop)} onClick={() => toggle(shop)}>
                        <bdi>{shopName(shop)}</bdi>
                    </button>
                ))}
            </div>
        </fieldset>
    );
}
