// Where a shop usually has its categories, until people or their trips have said more about it.
import { groceries } from "../../../groceries/catalogue";
import { compareNames } from "../../../i18n/i18n";
import type { UsualOrder } from "./aisles";

export const usualOrder: UsualOrder = (a, b) => groceries.get().inShop(compareNames)(a, b);
