// Writes amounts as text.
import { rules } from "../../../core/rules";
import { formatNumber, t, unitWord } from "../../../i18n/i18n";
import type { Item, Said } from "../../../model/types";

const withUnit = (text: string, unit: string | undefined, number: string | number): string => unit ? `${text} ${unitWord(unit, number)}` : text;

/** "3", "2 kg", and "1.5 l" for 1500 ml. */
export function formatAmount(target: number, unit: string | null): string {
    const said = rules.spoken(target, unit);
    return withUnit(formatNumber(said.amount ?? 0), said.unit, said.amount);
}

/** "1½ cups" or "2–3", with the digits and the decimal sign of the language. */
export function formatSaid({ number, unit }: Said): string {
    return withUnit(number.replace(/\d+(?:\.\d+)?/gu, (digits) => formatNumber(Number(digits))), unit, number);
}

/** "1.5 kg", "1 kg + 2 tbsp", and "0.5 of 1.5 kg" once some was taken. Empty if there is no amount. */
export function formatQuantity({ quantity, unit, amounts }: Item): string {
    if (!quantity) return amounts.map(formatSaid).join(" + ");
    if (quantity.acquired === 0) return formatAmount(quantity.target, unit);
    const said = rules.spoken(quantity.target, unit);
    return withUnit(t("list.acquired", { acquired: quantity.acquired / said.scale, target: said.amount }), said.unit, said.amount);
}

/** The amount that was recognised in a typed line, such as "2 kg" or "× 3". */
export const formatTyped = (said: Said): string => said.unit ? formatSaid(said) : `× ${formatSaid(said)}`;
