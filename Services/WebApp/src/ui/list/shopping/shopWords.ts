// The names of shops.
import { shopsIn } from "../../../core/shops";
import { t } from "../../../i18n/i18n";
import type { Shop } from "../../../model/types";

export const shopName = ({ name }: Shop): string => name ?? t("aisles.usualShop");

/** Empty if the item is for every shop. */
export const shopNames = (text: string | null, shops: readonly Shop[] = []): string => shopsIn(text, shops).map(shopName).join(" · ");
