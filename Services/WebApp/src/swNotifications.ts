// The service worker's part in notifications. A message has the finished text, so this needs neither
// the session nor the lists.
import { addressOf } from "./base";

interface Waiting extends Event { waitUntil(work: Promise<unknown>): void }
interface Tab { url: string; focus(): Promise<unknown> }
interface Worker {
    addEventListener(type: "push", listener: (event: Waiting & { data: { json(): unknown } | null }) => void): void;
    addEventListener(type: "notificationclick", listener: (event: Waiting & { notification: Notification }) => void): void;
    addEventListener(type: "pushsubscriptionchange", listener: (event: Waiting) => void): void;
    clients: { matchAll(options: { type: "window" }): Promise<Tab[]>; openWindow(url: string): Promise<unknown> };
    registration: ServiceWorkerRegistration;
}

/** The `notification` of a Declarative Web Push message. */
interface Content extends NotificationOptions { title: string; navigate: string }

const worker = self as unknown as Worker;

export function handleNotifications(): void {
    worker.addEventListener("push", (event) => event.waitUntil(show(event.data)));
    worker.addEventListener("notificationclick", (event) => {
        event.notification.close();
        event.waitUntil(open(event.notification.data));
    });
    worker.addEventListener("pushsubscriptionchange", (event) => event.waitUntil(renew()));
}

/** Tells the server the browser's new endpoint, with what the page has kept for that. */
async function renew(): Promise<void> {
    const address = addressOf("/v1/notifications/renewal");
    const kept: { publicKey: string } | undefined = await (await caches.match(address))?.json();
    if (!kept) return;
    const subscription = await worker.registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: kept.publicKey });
    await fetch(address, { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify({ ...kept, ...subscription.toJSON() }) });
}

/** Browsers end subscriptions whose messages show nothing, so even one that cannot be read does. */
function show(message: { json(): unknown } | null): Promise<void> {
    let content: Content = { title: "Larder", navigate: addressOf("/") };
    try {
        content = { ...content, ...(message?.json() as { notification?: Content } | undefined)?.notification };
    } catch (error) {
        console.warn("A notification cannot be read:", error);
    }
    const { title, ...options } = content;
    return worker.registration.showNotification(title, { ...options, icon: addressOf("/icon-192.png"), data: content.navigate });
}

/** Other tabs stay as they are, since somebody may be typing there. */
async function open(url: string): Promise<void> {
    const tab = (await worker.clients.matchAll({ type: "window" })).find((found) => found.url.split("?")[0] === url);
    await (tab ? tab.focus() : worker.clients.openWindow(url));
}
