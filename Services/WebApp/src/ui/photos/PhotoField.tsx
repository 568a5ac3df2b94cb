// Chooses the photo of an item or a product: from the camera, a file or the clipboard.
import { useEffect, useRef, useState } from "react";
import type { ReactElement } from "react";
import { track } from "../../activity";
import { t } from "../../i18n/i18n";
import type { ID } from "../../model/types";
import { Button, IconButton, useMedia } from "../kit";
import { errorText } from "../run";
import { Photo } from "./Photo";
import type { Photos } from "./Photo";
import { scaled } from "./scale";

interface PhotoFieldProps {
    photos: Photos;
    value: ID | null;
    /** A large picture takes a moment, so this may be called after the field has gone. */
    onChange: (photo: ID | null) => void;
}

export function PhotoField({ photos, value, onChange }: PhotoFieldProps): ReactElement {
    const [isBusy, setBusy] = useState(false);
    const [problem, setProblem] = useState<string | null>(null);
    const input = useRef<HTMLInputElement>(null);
    const hasCamera = useMedia("(pointer: coarse)");
    const take = (file: File): void => {
        setProblem(null);
        setBusy(true);
        track("writing", scaled(file)).then((jpeg) => photos.keepPhoto(jpeg))
            .then(onChange, (error: unknown) => setProblem(errorText(error))).finally(() => setBusy(false));
    };
    useEffect(() => {
        const paste = (event: ClipboardEvent): void => {
            const { files = [], types = [] } = event.clipboardData ?? {};
            // Spreadsheets put a picture of the cells beside their text.
            if (files.length === 0 || (types as readonly string[]).includes("text/plain")) return;
            event.preventDefault();
            take(files[0]);
        };
        document.addEventListener("paste", paste);
        return () => document.removeEventListener("paste", paste);
    });
    const choose = (isCamera: boolean): void => {
        if (isCamera) input.current!.setAttribute("capture", "environment");
        else input.current!.removeAttribute("capture");
        input.current!.click();
    };
    return (
        <fieldset className="field">
            <legend>{t("list.field.photo")}</legend>
            <div className="photo-field">
                {value && <Photo photos={photos} id={value} />}
                {hasCamera && <Button icon="camera" label={t("photo.take")} disabled={isBusy} onClick={() => choose(true)} />}
                <Button icon="upload" label={t("photo.choose")} busy={isBusy} title={t("photo.paste")} onClick={() => choose(false)} />
                {value && <IconButton icon="close" label={t("photo.remove")} onClick={() => onChange(null)} />}
                <input ref={input} type="file" accept="image/*" hidden onChange={({ target }) => {
                    if (target.files?.[0]) take(target.files[0]);
                    target.value = "";
                }} />
            </div>
            {problem && <p className="field-error" role="alert">{problem}</p>}
        </fieldset>
    );
}
