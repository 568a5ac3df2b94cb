// A text field with a list of suggestions. Arrow keys choose one, Enter takes it, Shift+Delete
// removes it, and Escape closes the list.
import { useEffect, useId, useState } from "react";
import type { InputHTMLAttributes, KeyboardEvent, Ref } from "react";
import { t } from "../../i18n/i18n";
import { Icon } from "../kit";

export interface Option {
    key: string;
    text: string;
    /** Shown beside the text, such as the category of a suggestion. */
    hint?: string | null;
    /** An emoji before the text; empty leaves room for one, so that the texts are aligned. */
    picture?: string;
    /** Undefined if it cannot be removed. */
    isRemoved?: boolean;
}

export interface ComboboxProps extends Omit<InputHTMLAttributes<HTMLInputElement>, "onChange" | "onSelect" | "value"> {
    label: string;
    value: string;
    options: readonly Option[];
    onChange: (value: string) => void;
    onPick: (option: Option) => void;
    /** Removes an option, or brings a removed one back. */
    onRemove?: (option: Option) => void;
    inputRef?: Ref<HTMLInputElement>;
    /** Shows the options as soon as the field has the focus, before anything is typed. */
    opensOnFocus?: boolean;
    /**
     * Always shows the options. So nothing below them moves away from the pointer when the field
     * loses the focus.
     */
    staysOpen?: boolean;
}

const removalWords = ({ isRemoved }: Option): string | undefined =>
    isRemoved === undefined ? undefined : t(isRemoved ? "list.suggestAgain" : "list.forget");

export function Combobox({ label, value, options, onChange, onPick, onRemove, inputRef, opensOnFocus, staysOpen, onKeyDown, onBlur, ...rest }: ComboboxProps) {
    const id = useId();
    const [open, setOpen] = useState(false);
    const [active, setActive] = useState(-1);
    const shown = (open || staysOpen === true) && options.length > 0;
    useEffect(() => setActive(-1), [value]);

    const pick = (option: Option) => {
        setOpen(false);
        onPick(option);
    };
    const press = (event: KeyboardEvent<HTMLInputElement>) => {
        const by = event.key === "ArrowDown" ? 1 : event.key === "ArrowUp" ? -1 : 0;
        if (by !== 0 && options.length > 0 && !event.altKey) {
            setActive(shown ? (active + by + options.length + (active < 0 && by < 0 ? 1 : 0)) % options.length : by > 0 ? 0 : options.length - 1);
            setOpen(true);
        } else if (event.key === "Enter" && shown && options[active]) pick(options[active]);
        else if (event.key === "Delete" && event.shiftKey && shown && options[active]?.isRemoved !== undefined) onRemove?.(options[active]);
        else if (event.key === "Escape" && shown && !staysOpen) setOpen(false);
        else return onKeyDown?.(event);
        event.preventDefault();
        event.stopPropagation();
    };
    return (
        <div className="combobox">
            <input ref={inputRef} role="combobox" aria-label={label} aria-expanded={shown} aria-controls={`${id}-options`} aria-autocomplete="list"
                aria-activedescendant={shown && active >= 0 ? `${id}-${active}` : undefined}
                autoComplete="off" dir={value ? "auto" : undefined} value={value}
                onChange={(event) => { setOpen(true); onChange(event.target.value); }}
                onFocus={() => opensOnFocus && setOpen(true)}
                onBlur={(event) => { setOpen(false); onBlur?.(event); }}
                onKeyDown={press} {...rest} />
            <ul className="combobox-options" id={`${id}-options`} role="listbox" aria-label={label} hidden={!shown}>
                {shown && options.map((option, index) => (
                    <li key={option.key} id={`${id}-${index}`} role="option" aria-selected={index === active} className="combobox-option"
                        data-removed={option.isRemoved || undefined} aria-description={removalWords(option)}
                        onPointerDown={(event) => event.preventDefault()} onClick={() => pick(option)}>
                        {option.picture !== undefined && <span className="picture" aria-hidden="true">{option.picture}</span>}
                        <bdi className="combobox-text">{option.text}</bdi>
                        {option.hint && <bdi className="combobox-hint">{option.hint}</bdi>}
                        {option.isRemoved !== undefined && (
                            // An option may hold no button; screen readers have the keys.
                            <span className="combobox-remove" aria-hidden="true" title={removalWords(option)}
                                onClick={(event) => { event.stopPropagation(); onRemove?.(option); }}>
                                <Icon name={option.isRemoved ? "undo" : "close"} size={18} />
                            </span>
                        )}
                    </li>
                ))}
            </ul>
        </div>
    );
}
