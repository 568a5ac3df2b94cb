import { setLanguage, t } from "../i18n/i18n";
import type { Lang } from "../i18n/i18n";
import { ModelError } from "../model/types";
import { fetchUpdate } from "../offline";
import { toast } from "./kit/Toasts";
import { offerUpdate } from "./shell/update";

let dismissNotice: (() => void) | undefined;

/** An update is only offered, because the person may be typing by the time that it is downloaded. */
export async function chooseLanguage(lang: Lang): Promise<void> {
    dismissNotice?.();
    if (await setLanguage(lang) !== "needsUpdate") return;
    dismissNotice = toast({ text: t("update.language") });
    const isReady = await fetchUpdate().catch(() => false);
    if (!isReady) throw new ModelError("offline", "The update cannot be fetched.");
    offerUpdate();
}
