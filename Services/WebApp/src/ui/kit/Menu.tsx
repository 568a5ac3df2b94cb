// A button that opens a menu. Arrows, Home, End and first letters move within it, Escape
// and Tab close it. A group's entries take the place of the menu, with a way back.
import { useId, useLayoutEffect, useRef, useState } from "react";
import type { KeyboardEvent, ReactNode } from "react";
import { createPortal } from "react-dom";
import { t } from "../../i18n/i18n";
import { Icon } from "./Icon";
import type { IconName } from "./Icon";
import { useLayer } from "./layers";

export interface MenuItem {
    label: string;
    icon?: IconName;
    onSelect?: () => void;
    /** Makes the entry a group of these. */
    items?: readonly MenuItem[];
    danger?: boolean;
    disabled?: boolean;
    /** For one of several options: whether it is the chosen one. */
    checked?: boolean;
    /** Draws a line above the entry. */
    divided?: boolean;
}

/** A menu shows at most so many entries at once, a group's way back included. */
export const menuEntriesMax = 8;

/** An entry that leads to others. A single one stands for itself, and none leave no entry. */
export function menuGroup(label: string, icon: IconName, entries: readonly (MenuItem | false)[]): MenuItem | false {
    const items = entries.filter((item): item is MenuItem => item !== false);
    return items.length > 1 ? { label, icon, items } : items[0] ?? false;
}

export interface MenuProps {
    label: string;
    icon?: IconName;
    items: readonly (MenuItem | false | null | undefined)[];
    /** Shown on the button instead of the icon. `label` remains the accessible name. */
    children?: ReactNode;
    className?: string;
}

export function Menu({ label, icon = "more", items, children, className }: MenuProps) {
    const [open, setOpen] = useState(false);
    const button = useRef<HTMLButtonElement>(null);
    const id = useId();
    const close = () => {
        setOpen(false);
        button.current?.focus();
    };
    return (
        <>
            <button ref={button} type="button" className={className ?? "icon-button"} aria-label={label} title={children ? undefined : label}
                aria-haspopup="menu" aria-expanded={open} aria-controls={open ? id : undefined} onClick={() => setOpen(!open)}
                onKeyDown={(event) => {
                    if (event.key !== "ArrowDown") return;
                    event.preventDefault();
                    setOpen(true);
                }}>
                {children ?? <Icon name={icon} />}
            </button>
            {open && button.current && (
                <MenuList id={id} label={label} items={items.filter(Boolean) as MenuItem[]} anchor={button.current} onClose={close} />
            )}
        </>
    );
}

function MenuList({ id, label, items, anchor, onClose }: { id: string; label: string; items: MenuItem[]; anchor: HTMLElement; onClose: () => void }) {
    const ref = useRef<HTMLDivElement>(null);
    const host = anchor.closest("dialog") ?? document.body;
    useLayer(onClose);
    /** The labels of the groups that were entered, and of the one that was just left. */
    const [{ path, left }, go] = useState<{ path: readonly string[]; left?: string }>({ path: [] });
    const entries = path.reduce<readonly MenuItem[]>((within, group) => within.find((item) => item.label === group)?.items ?? [], items);
    const back: MenuItem = { label: t("menu.back"), icon: "back" };
    const shown = path.length > 0 ? [back, ...entries.map((item, index) => ({ ...item, divided: item.divided || index === 0 }))] : entries;
    useLayoutEffect(() => {
        place(ref.current!, anchor);
        const all = choices(ref.current!);
        (all.find((choice) => choice.textContent === left) ?? all[path.length > 0 ? 1 : 0] ?? all[0])?.focus();
    }, [path]);
    useLayoutEffect(() => {
        const outside = (event: Event) => {
            if (!ref.current!.contains(event.target as Node) && !anchor.contains(event.target as Node)) onClose();
        };
        document.addEventListener("pointerdown", outside, true);
        addEventListener("resize", onClose);
        return () => {
            document.removeEventListener("pointerdown", outside, true);
            removeEventListener("resize", onClose);
        };
    }, []);
    const select = (item: MenuItem) => {
        if (item === back) return go({ path: path.slice(0, -1), left: path.at(-1) });
        if (item.items) return go({ path: [...path, item.label] });
        onClose();
        item.onSelect?.();
    };
    return createPortal(
        <div ref={ref} id={id} className="menu" role="menu" aria-label={path.at(-1) ?? label} onKeyDown={(event) => moveInMenu(event, ref.current!, onClose)}>
            {shown.map((item) => (
                <button key={item.label} type="button" disabled={item.disabled} aria-haspopup={item.items && "menu"} data-back={item === back || undefined}
                    className={`menu-item${item.danger ? " menu-danger" : ""}${item.divided ? " menu-divided" : ""}`}
                    role={item.checked === undefined ? "menuitem" : "menuitemradio"} aria-checked={item.checked}
                    onPointerMove={(event) => event.currentTarget.focus()} onClick={() => select(item)}>
                    {item.icon && <Icon name={item.icon} size={20} />}
                    <span>{item.label}</span>
                    {item.checked && <Icon name="check" size={20} />}
                    {item.items && <Icon name="chevron" size={16} />}
                </button>
            ))}
        </div>,
        host,
    );
}

function choices(menu: HTMLElement): HTMLButtonElement[] {
    return [...menu.querySelectorAll<HTMLButtonElement>("button:not(:disabled)")];
}

function moveInMenu(event: KeyboardEvent, menu: HTMLElement, onClose: () => void): void {
    const all = choices(menu);
    const at = all.indexOf(document.activeElement as HTMLButtonElement);
    const next = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: -1 }[event.key];
    const [inwards, outwards] = document.dir === "rtl" ? ["ArrowLeft", "ArrowRight"] : ["ArrowRight", "ArrowLeft"];
    if (next !== undefined) all.at(next % all.length)?.focus();
    else if (event.key === inwards) menu.querySelector<HTMLElement>("[aria-haspopup]:focus")?.click();
    else if (event.key === outwards) menu.querySelector<HTMLElement>("[data-back]")?.click();
    else if (event.key === "Escape" || event.key === "Tab") onClose();
    else if (event.key.length === 1 && event.key !== " ") {
        const letter = event.key.toLocaleLowerCase();
        [...all.slice(at + 1), ...all].find((item) => item.textContent?.trim().toLocaleLowerCase().startsWith(letter))?.focus();
    } else return;
    event.preventDefault();
    event.stopPropagation();
}

/**
 * Places the menu below its button, or above if there is no room, and aligns it with the
 * side where it fits.
 */
function place(menu: HTMLElement, anchor: HTMLElement): void {
    const from = anchor.getBoundingClientRect();
    const { offsetWidth: width, offsetHeight: height } = menu;
    const rtl = document.dir === "rtl";
    const flush = rtl === (from.left + width < innerWidth) ? from.left : from.right - width;
    const start = rtl ? from.left : from.right - width;
    const left = start >= 8 && start + width <= innerWidth - 8 ? start : flush;
    const top = from.bottom + 4 + height > innerHeight && from.top > height + 4 ? from.top - height - 4 : from.bottom + 4;
    menu.style.left = `${Math.max(8, Math.min(left, innerWidth - width - 8))}px`;
    menu.style.top = `${Math.max(8, Math.min(top, innerHeight - height - 8))}px`;
}
