// The frame around the screens. On a desktop it has a sidebar with the lists. On a phone it has a
// bar at the top with the way back, the state of syncing and the account.
//
// Every screen begins with an <h1>, which gets the focus when the screen is opened.
import { useEffect, useLayoutEffect, useRef } from "react";
import { t } from "../../i18n/i18n";
import type { Accounts, Model } from "../../model/types";
import { Dashboard } from "../dashboard/Dashboard";
import { JoinScreen } from "../dashboard/JoinScreen";
import { Overlays } from "../dialogs/Overlays";
import { Empty } from "../kit/Show";
import { useHotkey, useMedia } from "../kit/hooks";
import { useStore } from "../kit/store";
import { SettingsScreen } from "../settings/SettingsScreen";
import { ListScreen } from "../list/ListScreen";
import { LoginScreen } from "../login/LoginScreen";
import { hasChoices } from "../notifications/choices";
import { onDemand } from "../onDemand";
import { showOverlay } from "../overlay";
import { WithAllLists } from "../recipes/WithAllLists";
import { Link, navigate, useRoute } from "../router";
import type { Route } from "../router";
import { sharedText } from "../shared/sharedText";
import { Banners } from "./Banners";
import { useLastList } from "./lastList";
import { PrintSheet } from "./PrintSheet";
import { useRequiredUpdate } from "./requiredUpdate";
import { Sidebar } from "./Sidebar";
import { TopBar } from "./TopBar";
import { redo, undo, useTold } from "./Undo";
import { useUpdateToast } from "./update";

const GuestNameDialog = onDemand("GuestNameDialog");
const People = onDemand("People");
const SharedDialog = onDemand("SharedDialog");
const Subscriber = onDemand("Subscriber");

export function Shell({ model, accounts }: { model: Model; accounts: Accounts }) {
    const route = useRoute();
    const wide = useMedia("(width >= 56.25em)");
    const nameAnswer = useStore(model.nameQuestion);
    const shared = useStore(sharedText);
    const main = useRef<HTMLElement>(null);
    useHotkey("mod+z", () => void undo(model));
    useHotkey("mod+shift+z", () => void redo(model));
    useHotkey("mod+y", () => void redo(model));
    useHotkey("?", () => showOverlay({ kind: "keys" }));
    useHotkey(model.account.guestOf ? "" : "n", () => showOverlay({ kind: "create" }));
    useTold(model);
    useUpdateToast(accounts);
    useRequiredUpdate(model);
    useScreenFocus(main, route);
    useTitle(model, route);
    useLastList(model, route);
    useGuestsList(model, route);
    if (route.name === "login" || route.name === "join" && model.account.guestOf) return <LoginScreen accounts={accounts} />;
    return (
        <div className="shell">
            <a className="skip" href="#main" onClick={(event) => { event.preventDefault(); focusScreen(main.current!); }}>{t("shell.skip")}</a>
            {wide ? <Sidebar model={model} accounts={accounts} route={route} /> : <TopBar model={model} accounts={accounts} route={route} />}
            <div className="pane">
                <Banners model={model} accounts={accounts} />
                <main id="main" ref={main} tabIndex={-1}><Screen model={model} accounts={accounts} route={route} /></main>
            </div>
            <Overlays model={model} accounts={accounts} />
            {shared && <SharedDialog model={model} text={shared} />}
            {nameAnswer && <GuestNameDialog answer={nameAnswer} />}
            {hasChoices(model.account.user) && <Subscriber model={model} />}
            {route.name === "list" && <PrintSheet model={model} list={route.id} />}
        </div>
    );
}

function Screen({ model, accounts, route }: { model: Model; accounts: Accounts; route: Route }) {
    switch (route.name) {
    case "list": return <ListScreen key={route.id} model={model} id={route.id} isEditing={route.isEditing} />;
    case "join": return <JoinScreen key={route.token} model={model} token={route.token} />;
    case "settings": return <WithAllLists model={model}><SettingsScreen model={model} accounts={accounts} /></WithAllLists>;
    case "people": return (
        <div className="screen settings">
            <header className="screen-head"><h1>{t("share.members")}</h1></header>
            <People model={model} />
        </div>
    );
    case "dashboard": return <Dashboard model={model} section={route.section} create={route.create} find={route.find} />;
    default: return (
        <Empty whole icon="search" title={t("shell.unknown")} action={<Link className="button button-primary" to="/">{t("shell.home")}</Link>} />
    );
    }
}

/** A guest has one list, which takes the place of the overview. */
function useGuestsList({ account: { guestOf } }: Model, route: Route): void {
    useLayoutEffect(() => {
        if (guestOf && route.name === "dashboard") navigate(`/list/${guestOf}`, { replace: true });
    }, [route]);
}

/** Moves the focus to the heading when another screen is opened. */
function useScreenFocus(main: { current: HTMLElement | null }, route: Route): void {
    const place = route.name === "list" ? route.id : route.name;
    const before = useRef(place);
    useEffect(() => {
        if (before.current !== place && main.current) focusScreen(main.current);
        before.current = place;
    }, [place]);
}

function focusScreen(main: HTMLElement): void {
    const heading = main.querySelector<HTMLElement>("h1");
    if (heading && !heading.hasAttribute("tabindex")) heading.tabIndex = -1;
    (heading ?? main).focus({ preventScroll: true });
}

function useTitle(model: Model, route: Route): void {
    const lists = useStore(model.lists);
    const title = route.name === "list" ? lists.find((list) => list.id === route.id)?.name : route.name === "settings" && t("settings.title");
    useEffect(() => {
        document.title = title ? `${title} – Larder` : "Larder";
    }, [title]);
}
