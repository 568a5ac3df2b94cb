// The way to the components of rare.ts. The service worker has their script from the first visit on.
import { fetched } from "./fetched";

const rare = fetched(() => import("./rare"));

export const onDemand = rare.component;

// Without a service worker, as on plain HTTP, only this lets them open once the network is gone.
if (!navigator.serviceWorker) rare.fetch().catch((error: unknown) => console.warn("Some dialogs come later:", error));
