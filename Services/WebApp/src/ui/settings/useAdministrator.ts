import { useEffect, useState } from "react";
import type { Model } from "../../model/types";
import { useStore } from "../kit/store";

/** Whether this person is an administrator; false also if the server cannot be asked. */
export function useAdministrator(model: Model): boolean {
    const [is, set] = useState(false);
    const { phase } = useStore(model.sync);
    const reachable = phase !== "offline" && phase !== "signed-out";
    const mayAsk = reachable && !model.account.guestOf;
    useEffect(() => {
        if (!mayAsk) return;
        model.ask<{ administrator: boolean }>("GET", "/v1/admin").then(({ administrator }) => set(administrator), () => undefined);
    }, [model, mayAsk]);
    return is;
}
