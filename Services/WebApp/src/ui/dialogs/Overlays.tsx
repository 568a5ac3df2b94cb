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
import { WithAllLists } from "../recipes/WithAllLists";
import { PhotoDialog } from "../photos/Photo";

const NotificationsDialog = onDemand("NotificationsDialog");
const ProductsDialog = onDemand("ProductsDialog");
const ReadAgainDialog = onDemand("ReadAgainDialog");
const ShopDialog = onDemand("ShopDialog");
const ShopsDialog = onDemand("ShopsDialog");
const ExportDialog = onDemand("ExportDialog");
const ImportDialog = onDemand("ImportDialog");

export function Overlays({ model, accounts }: { model: Model; accounts: Accounts }) {
    const shown = useStore(overlay);
    switch (shown?.kind) {
    case "create": return <CreateDialog model={model} template={shown.template ?? false} isRecipe={shown.isRecipe} />;
    case "rename": return <RenameDialog model={model} list={shown.list} />;
    case "copy": return <CopyDialog model={model} list={shown.list} />;
    case "saveTemplate": return <SaveTemplateDialog model={model} list={shown.list} />;
    case "useTemplate": return <UseTemplateDialog model={model} list={shown.list} />;
    case "share": return <ShareDialog model={model} id={shown.list} onClose={closeOverlay} />;
    case "notifications": return <NotificationsDialog model={model} list={shown.list} />;
    case "aisles": return <AislesDialog model={model} list={shown.list} />;
    case "kind": return <KindDialog model={model} list={shown.list} />;
    case "readAgain": return <ReadAgainDialog model={model} list={shown.list} />;
    case "recipes": return <ShopDialog model={model} lists={shown.lists} onDone={shown.onDone} />;
    case "shops": return <ShopsDialog model={model} list={shown.list} />;
    case "products": return <ProductsDialog model={model} list={shown.list} />;
    case "photo": return <PhotoDialog photos={model} photo={shown.photo} name={shown.name} />;
    case "transfer": return <WithAllLists model={model}><TransferDialog model={model} {...shown} /></WithAllLists>;
    case "export": return <WithAllLists model={model}><ExportDialog model={model} list={shown.list} /></WithAllLists>;
    case "import":
        return <WithAllLists model={model}><ImportDialog model={model} list={shown.list} recipeText={shown.recipeText} /></WithAllLists>;
    case "sync": return <SyncDialog model={model} accounts={accounts} />;
    case "logout": return <LogOutDialog model={model} accounts={accounts} />;
    case "keys": return <KeysDialog />;
    default: return null;
    }
}
