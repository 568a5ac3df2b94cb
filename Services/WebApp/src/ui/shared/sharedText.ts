// The text that another app has shared (swShared.ts), or none if it is empty. This tab keeps it until
// it is added or dismissed, also through a log-in on another site.
import { remember, remembered } from "../../remember";
import { createStore } from "../kit/store";

export const sharedText = createStore(remembered("shared", "sessionStorage") ?? "");
sharedText.subscribe(() => remember("shared", sharedText.get(), "sessionStorage"));

const arrived = new URLSearchParams(location.hash.slice(1)).get("shared");
if (arrived !== null) {
    sharedText.set(arrived.trim());
    history.replaceState(history.state, "", location.pathname + location.search);
}
