// The shops for which an item is meant. They are stored as their ids, sorted, with spaces between
// them (ShopSet.swift). An item that has none of its list's shops is for every shop.

interface Named {
    id: string;
    name: string | null;
}

export const shopsText = (shops: readonly Named[]): string | null => shops.map(({ id }) => id).sort().join(" ") || null;

export const isSameShop = (shop: { name: string | null }, name: string): boolean => shop.name?.toLowerCase() === name.toLowerCase();

/** Those of a list's shops that the text names. */
export function shopsIn<Shop extends Named>(text: string | null | undefined, shops: readonly Shop[]): Shop[] {
    const ids = text?.split(" ");
    return ids ? shops.filter(({ id }) => ids.includes(id)) : [];
}

export function isForElsewhere({ shops: text }: { shops: string | null }, { shop, shops }: { shop: Named; shops: readonly Named[] }): boolean {
    const meant = shopsIn(text, shops);
    return meant.length > 0 && !meant.some(({ id }) => id === shop.id);
}
