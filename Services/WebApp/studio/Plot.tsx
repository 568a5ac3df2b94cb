// A line chart of the last five minutes.
import { Chart, Legend, LinearScale, LineController, LineElement, PointElement, Tooltip } from "chart.js";
import { useEffect, useRef } from "react";
import { useMedia, useStore } from "../src/ui/kit";
import { theme } from "../src/ui/theme";
import { clock, number, Panel } from "./parts";
import type { Pulse } from "./types";

Chart.register(Legend, LinearScale, LineController, LineElement, PointElement, Tooltip);

const spanMilliseconds = { least: 60_000, most: 300_000 };
/** Points that are further apart are not joined: nobody looked in between. */
const gapMilliseconds = 10_000;

/** A canvas knows no variables of CSS, so an element has to resolve them. */
function colour(element: HTMLElement, name: string): string {
    element.style.color = `var(--${name})`;
    return getComputedStyle(element).color;
}

export function Plot({ title, points, lines }: { title: string; points: Pulse[]; lines: Record<string, keyof Pulse> }) {
    const canvas = useRef<HTMLCanvasElement>(null);
    const chart = useRef<Chart<"line", { x: number; y: number }[]>>();
    const looks = [useStore(theme), useMedia("(prefers-color-scheme: dark)")];
    useEffect(() => {
        const [text, grid, ...strokes] = ["text-soft", "line", "accent", "warning"].map((name) => colour(canvas.current!, name));
        const axis = { type: "linear", grid: { color: grid, drawBorder: false } } as const;
        chart.current = new Chart(canvas.current!, {
            type: "line",
            data: {
                datasets: Object.keys(lines).map((label, place) => ({
                    label, data: [], borderColor: strokes[place], backgroundColor: strokes[place], borderWidth: 2, pointRadius: 1.5,
                    spanGaps: gapMilliseconds,
                })),
            },
            options: {
                animation: false, maintainAspectRatio: false, interaction: { mode: "nearest", axis: "x", intersect: false },
                scales: {
                    x: { ...axis, ticks: { color: text, stepSize: 30_000, maxRotation: 0, includeBounds: false, callback: (time) => clock(Number(time)) } },
                    y: { ...axis, beginAtZero: true, suggestedMax: 4, ticks: { color: text, maxTicksLimit: 5, precision: 0 } },
                },
                plugins: {
                    legend: { position: "bottom", labels: { color: text, boxWidth: 12, boxHeight: 2 } },
                    tooltip: { callbacks: { title: ([point]) => clock(point.parsed.x) } },
                },
            },
        });
        return () => chart.current!.destroy();
    }, looks);
    const latest = points.at(-1);
    useEffect(() => {
        const { data, options } = chart.current!;
        Object.values(lines).forEach((field, place) => {
            data.datasets[place].data = points.flatMap((point) => point[field] === undefined ? [] : [{ x: point.at, y: point[field]! }]);
        });
        const max = latest?.at ?? Date.now();
        const span = Math.min(spanMilliseconds.most, Math.max(spanMilliseconds.least, max - (points[0]?.at ?? max)));
        Object.assign(options.scales!.x!, { min: max - span, max });
        chart.current!.update();
    }, [latest?.at, ...looks]);
    const value = latest?.[Object.values(lines)[0]];
    const now = value === undefined ? "–" : number(value < 10 ? Math.round(value * 10) / 10 : Math.round(value));
    return (
        <Panel title={title} action={<strong className="figure">{now}</strong>}>
            <div className="plot"><canvas ref={canvas} role="img" aria-label={`${title} in the last minutes; now ${now}`} /></div>
        </Panel>
    );
}
