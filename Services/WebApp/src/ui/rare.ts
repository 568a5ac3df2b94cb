// The screens and dialogs that most visits do not need, and their texts. The app starts without
// them: onDemand.ts fetches them when the first is shown.
import { addWords } from "../i18n/i18n";
import words from "../i18n/rareWords";

addWords(words);

export { NotificationsDialog } from "./notifications/NotificationsDialog";
export { Subscriber } from "./notifications/subscription";
export { ExportDialog } from "./dialogs/ExportDialog";
export { ImportDialog } from "./dialogs/ImportDialog";
export { ServerChecks } from "./settings/ServerChecks";
export { TokensDialog } from "./settings/TokensDialog";
