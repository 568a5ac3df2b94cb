// The choice of the shop in which one is, or whose aisles one arranges. Nothing is shown while there is only one.
import { t } from "../../../i18n/i18n";
import type { ListContent, Model } from "../../../model/types";
import { Segmented } from "../../kit";
import { run } from "../../run";
import { shopName } from "./shopWords";

export function ShopChoice({ model, content: { id, shops, shop } }: { model: Model; content: ListContent }) {
    if (shops.length < 2) return null;
    return (
        <div className="shops">
            <Segmented label={t("aisles.shop")} value={shop.id} onChange={(chosen) => void run(model.chooseShop(id, chosen))}
                options={shops.map((each) => ({ value: each.id, label: shopName(each) }))} />
        </div>
    );
}
