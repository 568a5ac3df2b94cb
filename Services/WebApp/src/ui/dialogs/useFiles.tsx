// Gives a dialog the module for files, and says so if it cannot be had.
import { useEffect, useState } from "react";
import type { ReactNode } from "react";
import { t } from "../../i18n/i18n";
import { openFiles } from "../../io/fetch";
import type { Files } from "../../io/files";
import { Button } from "../kit/Button";
import { Notice } from "../kit/Show";
import { errorText } from "../run";

/** Both are null while the module is on its way. */
export function useFiles(): { files: Files | null; failure: ReactNode } {
    const [files, setFiles] = useState<Files | null>(null);
    const [error, setError] = useState<string | null>(null);
    const open = () => {
        setError(null);
        openFiles().then((opened) => opened ? setFiles(opened) : setError(t("import.noModule")), (cause: unknown) => setError(errorText(cause)));
    };
    useEffect(open, []);
    return { files, failure: error && <Notice icon="alert" kind="danger" action={<Button label={t("common.tryAgain")} onClick={open} />}>{error}</Notice> };
}
