// Renders the dialog that is open; see overlay.ts.
import type { Accounts, Model } from "../../model/types";
import { useStore } from "../kit/store";
import { KeysDialog } from "./KeysDialog";
import { LogOutDialog } from "./LogOutDialog";
import { CopyDialog, CreateDialog, RenameDialog, SaveTemplateDialog, UseTemplateDialog } from "./NameDialogs";
import { SyncDialog } from "./SyncDialog";
import { TransferDialog } from "./TransferDialog";
import { KindDialog } from "../kinds/KindDialog";
import { AislesDialog } from "../list/shopping/AislesDialog";
import { ShareDialog } from "../list/sharing/ShareDialog";
import { onDemand } from "../onDemand";
import { closeOverlay, overlay } from "../overlay";
import { PhotoDialog } from "../photos/Photo";

const NotificationsDialog = onDemand("NotificationsDialog");
const ProductsDialog = onDemand("ProductsDialog");
const RecipeDialog = onDemand("RecipeDialog");
const ShopsDialog = onDemand("ShopsDialog");
const ExportDialog = onDemand("ExportDialog");
const ImportDialog = onDemand("ImportDialog");

export function Overlays({ model, accounts }: { model: Model; accounts: Accounts }) {
    const shown = useStore(overlay);
    switch (shown?.kind) {
    case "create": return <CreateDialog model={model} template={shown.template ?? false} />;
    case "rename": return <RenameDialog model={model} list={shown.list} />;
    case "copy": return <CopyDialog model={model} list={shown.list} />;
    case "saveTemplate": return <SaveTemplateDialog model={model} list={shown.list} />;
    case "useTemplate": return <UseTemplateDialog model={model} list={shown.list} />;
    case "share": return <ShareDialog model={model} id={shown.list} onClose={closeOverlay} />;
    case "notifications": return <NotificationsDialog model={model} list={shown.list} />;
    case "aisles": return <AislesDialog model={model} list={shown.list} />;
    case "kind": return <KindDialog model={model} list={shown.list} />;
    case "recipe": return <RecipeDialog model={model} list={shown.list} />;
    case "shops": return <ShopsDialog model={model} list={shown.list} />;
    case "products": return <ProductsDialog model={model} list={shown.list} />;
    case "photo": return <PhotoDialog photos={model} photo={shown.photo} name={shown.name} />;
    case "transfer": return <TransferDialog model={model} {...shown} />;
    case "export": return <ExportDialog model={model} list={shown.list} />;
    case "import": return <ImportDialog model={model} list={shown.list} />;
    case "sync": return <SyncDialog model={model} accounts={accounts} />;
    case "logout": return <LogOutDialog model={model} accounts={accounts} />;
    case "keys": return <KeysDialog />;
    default: return null;
    }
}
