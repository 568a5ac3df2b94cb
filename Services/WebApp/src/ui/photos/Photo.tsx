// Shows a photo from this device: small beside a name, or large in a dialog.
import { useEffect, useState } from "react";
import type { ReactElement } from "react";
import { t } from "../../i18n/i18n";
import type { ID, Model } from "../../model/types";
import { Dialog, Icon, useStore } from "../kit";
import { closeOverlay, showOverlay } from "../overlay";
import { cut } from "../list/words";

export type Photos = Pick<Model, "photo" | "photoArrivals" | "keepPhoto">;

/** Undefined while it is read, and null if it has not reached this device. */
function useAddress(photos: Photos, id: ID): string | null | undefined {
    const [found, setFound] = useState<{ id: ID; url: string | null } | null>(null);
    const arrivals = useStore(photos.photoArrivals);
    const url = found?.id === id ? found.url : undefined;
    useEffect(() => url ? () => URL.revokeObjectURL(url) : undefined, [url]);
    useEffect(() => {
        if (url) return undefined;
        let isWanted = true;
        const show = (bytes?: Uint8Array): void => {
            if (isWanted) setFound({ id, url: bytes ? URL.createObjectURL(new Blob([bytes], { type: "image/jpeg" })) : null });
        };
        // The sync reports storage that fails.
        photos.photo(id).then(show, () => show());
        return () => void (isWanted = false);
    }, [photos, id, arrivals]);
    return url;
}

export function Photo({ photos, id }: { photos: Photos; id: ID }): ReactElement {
    const url = useAddress(photos, id);
    return <span className="photo">{url ? <img src={url} alt="" draggable={false} /> : url === null && <Icon name="camera" size={18} />}</span>;
}

export function PhotoButton({ photos, id, name, tabIndex }: { photos: Photos; id: ID; name: string; tabIndex: number }): ReactElement {
    return (
        <button type="button" className="photo-button" data-col="photo" tabIndex={tabIndex} aria-label={t("photo.of", { name })} aria-haspopup="dialog"
            onClick={() => showOverlay({ kind: "photo", photo: id, name })}>
            <Photo photos={photos} id={id} />
        </button>
    );
}

export function PhotoDialog({ photos, photo, name }: { photos: Photos; photo: ID; name: string }): ReactElement {
    const url = useAddress(photos, photo);
    return (
        <Dialog wide title={cut(name)} onClose={closeOverlay}>
            {url ? <img className="photo-large" src={url} alt={t("photo.of", { name })} /> : url === null && <p role="status">{t("photo.missing")}</p>}
        </Dialog>
    );
}
