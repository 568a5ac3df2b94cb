// The screens and dialogs that most visits do not need. The app starts without
// them: onDemand.ts fetches them when the first is shown.
export { NotificationsDialog } from "./notifications/NotificationsDialog";
export { sendChoices, Subscriber } from "./notifications/subscription";
export { ExportDialog } from "./dialogs/ExportDialog";
export { ImportDialog } from "./dialogs/ImportDialog";
export { Guide } from "./guide/Guide";
export { AnyoneLinks } from "./guests/AnyoneLinks";
export { GuestNameDialog } from "./guests/GuestNameDialog";
export { LinkEnded } from "./guests/LinkEnded";
export { LinkScreen } from "./guests/LinkScreen";
export { ShopsDialog } from "./list/shopping/ShopsDialog";
export { ProductsDialog } from "./products/ProductsDialog";
export { People } from "./settings/PeopleScreen";
export { SharedDialog } from "./shared/SharedDialog";
export { TokensDialog } from "./settings/TokensDialog";
export { HistoryDialog } from "./list/history/HistoryDialog";
export { CookPage } from "./recipes/CookPage";
export { ReadAgainDialog } from "./recipes/ReadAgainDialog";
export { Recipes } from "./recipes/Recipes";
export { ShopDialog } from "./recipes/ShopDialog";
