// What is wrong, how busy the ring is, and the checks of `larder doctor`.
import { useEffect, useState } from "react";
import { Button, Notice } from "../src/ui/kit";
import { ask, reason, useAnswer } from "./api";
import type { Answer } from "./api";
import { Badge, counted, Fault, Panel, Table } from "./parts";
import { Plot } from "./Plot";
import { link } from "./route";
import type { Check, Pulse, Queues, RingPicture, Server } from "./types";

export function Overview({ pulse }: { pulse: Answer<Pulse[]> }) {
    const ring = useAnswer<RingPicture>("ring", {}, 2);
    const points = pulse.value ?? [];
    return (
        <>
            <h1>Overview</h1>
            <Troubles ring={ring} />
            {pulse.error && ring.value?.status && <Fault>{pulse.error}</Fault>}
            <div className="columns">
                <Plot title="Edits a second" points={points} lines={{ "sent to the ring": "editsPerSecond" }} />
                <Plot title="Write latency, ms" points={points} lines={{ median: "medianMilliseconds", slowest: "slowestMilliseconds" }} />
                <Plot title="Backlog" points={points} lines={{ "stream entries": "requests", "jobs of the queue sync": "jobs" }} />
            </div>
            <Checks known={ring.value?.checks ?? []} />
        </>
    );
}

/** Causes come before their effects. */
function Troubles({ ring }: { ring: Answer<RingPicture> }) {
    const servers = useAnswer<Server[]>("servers", {}, 4).value;
    const queues = useAnswer<Queues>("queues", {}, 4).value?.queues;
    const silent = servers?.filter(({ trouble }) => trouble) ?? [];
    const failing = queues?.filter(({ failed }) => failed > 0) ?? [];
    const paused = queues?.filter(({ isPaused }) => isPaused) ?? [];
    const trouble = ring.error ?? ring.value?.trouble;
    const wrong = ring.value?.status?.wrong ?? [];
    const faults = ring.value?.checks.filter(({ state }) => state === "fault") ?? [];
    const isWell = servers && queues && ring.value?.status && [silent, failing, paused, wrong, faults].flat().length === 0;
    return (
        <section className="stack tight" aria-label="What is wrong">
            {[...new Set(silent.map(({ trouble }) => trouble))].map((why) => (
                <Fault key={why}>
                    <strong>Postgres does not answer: {silent.filter(({ trouble }) => trouble === why).map(({ server }) => server).join(", ")}.</strong> {why}
                </Fault>
            ))}
            {trouble && <Fault>{trouble}</Fault>}
            {wrong.map(({ what, todo }) => <Fault key={what} action={<a href={link("ring")}>See the ring</a>}><strong>{what}</strong> {todo}</Fault>)}
            {silent.length + wrong.length === 0 && faults.map(({ name, finding, advice }) => <Fault key={name}><strong>{finding}</strong> {advice}</Fault>)}
            {failing.map(({ queue, failed }) => (
                <Notice key={queue} icon="alert" kind="warning">
                    <a href={link("jobs", { queue, state: "failed" })}>{counted(failed, "failed job")} in the queue {queue}</a>
                </Notice>
            ))}
            {paused.map(({ queue }) => (
                <Notice key={queue} icon="clock" kind="warning"><a href={link("jobs", { queue, state: "paused" })}>The queue {queue} is paused</a></Notice>
            ))}
            {isWell && <Notice icon="check">Nothing is wrong.</Notice>}
        </section>
    );
}

/** `known` are always present. The others take a real edit through a gateway, and are made on request. */
function Checks({ known }: { known: Check[] }) {
    const [probed, setProbed] = useState<Check[]>();
    async function probe(): Promise<void> {
        setProbed(undefined);
        const untried = (state: Check["state"], finding: string, advice?: string): Check[] => [{ name: "real edit", state, finding, advice }];
        setProbed(await ask<Check[]>("POST", "probe").then(
            (checks) => checks.length === 1 ? untried(checks[0].state, checks[0].finding, checks[0].advice) : checks,
            (error) => untried("warning", `Not tried. ${reason(error)}`, "It needs LARDER_SERVER and LARDER_SIGNING_KEY."),
        ));
    }
    useEffect(() => void probe(), []);
    const all = [...known, ...probed?.filter(({ name }) => !known.some((check) => check.name === name)) ?? []];
    return (
        <Panel title="Checks" action={<Button icon="sync" label="Try an edit" busy={!probed} onClick={probe} />}>
            <Table label="Checks" heads={["State", "Check", "Finding"]} empty="Nothing has been checked yet." rows={all.map(({ name, state, finding, advice }) => ({
                key: name,
                cells: [<Badge key="state" kind={state}>{state}</Badge>, name, <p key="finding">{finding} <span className="soft">{advice}</span></p>],
            }))} />
        </Panel>
    );
}
