// All screens and dialogs that nobody needs before the log-in. later.ts fetches them, and with them
// the texts that nothing else uses.
import { followLanguage } from "../groceries/language";
import { addWords } from "../i18n/i18n";
import words from "../i18n/laterWords";
import { keepFilesWithoutWorker } from "../io/fetch";
import { onDemand } from "./onDemand";

addWords(words);
followLanguage();
keepFilesWithoutWorker();

export const Guide = onDemand("Guide");
export const LinkScreen = onDemand("LinkScreen");
export { EnterScreen } from "./login/EnterScreen";
export { ResetScreen } from "./settings/ResetScreen";
export { Shell } from "./shell/Shell";
