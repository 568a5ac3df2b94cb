// The frame of the studio, and which view the address names.
import { Select, useStore } from "../src/ui/kit";
import { Confirm } from "../src/ui/kit/Confirm";
import { Toasts } from "../src/ui/kit/Toasts";
import { setTheme, theme, themes } from "../src/ui/theme";
import type { Theme } from "../src/ui/theme";
import { useAnswer } from "./api";
import { Copies } from "./Copies";
import { Data } from "./Data";
import { Jobs } from "./Jobs";
import { Overview } from "./Overview";
import { Ring } from "./Ring";
import { link, route } from "./route";
import { Streams } from "./Streams";
import { Trace } from "./Trace";
import type { Pulse } from "./types";

const tabs = { overview: "Overview", ring: "Ring", data: "Data", streams: "Streams", jobs: "Jobs" };
const tabOf: Record<string, string> = { copies: "data", trace: "streams" };

export function App() {
    const { view, params } = useStore(route);
    // Asked for in every view, so that the plots have no holes.
    const pulse = useAnswer<Pulse[]>("pulse", {}, 2);
    const views: Record<string, JSX.Element> = {
        ring: <Ring />, data: <Data params={params} />, copies: <Copies params={params} />,
        streams: <Streams params={params} />, trace: <Trace params={params} />, jobs: <Jobs params={params} />,
    };
    return (
        <>
            <header className="top">
                <strong className="brand"><img src="icon.svg" alt="" width={28} height={28} />Larder Studio</strong>
                <nav className="segmented" aria-label="Views">
                    {Object.entries(tabs).map(([name, label]) => (
                        <a key={name} className="segment" href={link(name)} aria-current={name === (tabOf[view] ?? view) ? "page" : undefined}>{label}</a>
                    ))}
                </nav>
                <Select label="Theme" hideLabel value={useStore(theme)} onChange={(next) => setTheme(next as Theme)}
                    options={themes.map((value) => ({ value, label: `${value} theme` }))} />
            </header>
            <main className="stack">{Object.hasOwn(views, view) ? views[view] : <Overview pulse={pulse} />}</main>
            <Confirm />
            <Toasts />
        </>
    );
}
