// A live tail of the streams, and their consumer groups.
import { useEffect, useRef, useState } from "react";
import { Button, Notice, Select } from "../src/ui/kit";
import { ask, reason, repeat, useAnswer } from "./api";
import { Answered, clock, counted, DocumentLink, Fault, Filters, number, Panel, Table } from "./parts";
import { go, link, query } from "./route";
import type { Params } from "./route";

interface Stream { name: string; length: number; groups: { name: string; consumers: number; pending: number; lag?: number }[] }
interface Line { key: string; way: string; what: string; at: number; documents: string[]; traces: string[] }

const [changes, dead, all] = ["larder:changes", "larder:dead", "all"];
const linesMax = 200;

export function Streams({ params }: { params: Params }) {
    const streams = useAnswer<Stream[]>("streams", {}, 2);
    const [isPaused, setPaused] = useState(false);
    const stream = params.stream ?? changes;
    const names = [...new Set([all, changes, dead, stream, ...streams.value?.map(({ name }) => name) ?? []])];
    const deadCount = streams.value?.find(({ name }) => name === dead)?.length ?? 0;
    const filter = { stream: stream === all ? undefined : stream, document: params.document, trace: params.trace, text: params.text };
    return (
        <>
            <div className="row between">
                <h1>Streams</h1>
                <Filters fields={{ id: "Trace id" }} params={{}} button="Follow" onSubmit={({ id }) => go("trace", { trace: id })} />
            </div>
            {deadCount > 0 && (
                <Notice icon="alert" kind="warning">
                    <a href={link("streams", { stream: dead })}>{counted(deadCount, "dead entry", "dead entries")}</a> could not be decoded.
                </Notice>
            )}
            <Panel title="Tail" action={<Button icon={isPaused ? "sync" : "square"} label={isPaused ? "Go on" : "Pause"} onClick={() => setPaused(!isPaused)} />}>
                <Filters fields={{ document: "Document id begins with", trace: "Of the trace", text: "Contains" }} params={params} button="Filter"
                    onSubmit={(values) => go("streams", { ...params, ...values })}>
                    <Select label="Stream" value={stream} options={names.map((value) => ({ value, label: value }))}
                        onChange={(stream) => go("streams", { ...params, stream })} />
                </Filters>
                <Tail key={query(filter)} filter={filter} isPaused={isPaused} />
            </Panel>
            <Panel title="Consumer groups">
                <Answered answer={streams}>{(found) => <Groups streams={found} />}</Answered>
            </Panel>
        </>
    );
}

function Tail({ filter, isPaused }: { filter: Params; isPaused: boolean }) {
    const [state, setState] = useState<{ lines: Line[]; hasGap?: boolean; error?: string }>({ lines: [] });
    const seen = useRef<string>();
    useEffect(() => isPaused && seen.current !== undefined ? undefined : repeat(isPaused ? undefined : 1, async (isWanted) => {
        try {
            const news = await ask<{ lines: Line[]; seen: string; hasGap: boolean }>("GET", "tail", { ...filter, seen: seen.current });
            if (!isWanted()) return;
            seen.current = news.seen;
            setState(({ lines, hasGap }) => ({ lines: [...news.lines, ...lines].slice(0, linesMax), hasGap: hasGap || news.hasGap }));
        } catch (error) {
            if (isWanted()) setState((state) => ({ ...state, error: reason(error) }));
        }
    }), [isPaused]);
    return (
        <div className="stack tight tail">
            {state.error && <Fault>{state.error}</Fault>}
            {state.hasGap && <small>More has come than is shown here. <code>larder tail</code> shows all.</small>}
            <Table label="Entries" heads={["Time", "Way", "What", "Documents", "Traces"]} empty="Nothing yet." rows={state.lines.map((line) => ({
                key: line.key,
                cells: [
                    <code key="at">{clock(line.at)}.{String(line.at % 1000).padStart(3, "0")}</code>, line.way, <bdi key="what">{line.what}</bdi>,
                    <span key="documents" className="row">{line.documents.map((id, place) => <DocumentLink key={place} id={id} />)}</span>,
                    <span key="traces" className="row">
                        {line.traces.map((trace, place) => <a key={place} className="code" href={link("trace", { trace })} title="Follow this trace">{trace}</a>)}
                    </span>,
                ],
            }))} />
        </div>
    );
}

function Groups({ streams }: { streams: Stream[] }) {
    const rows = streams.flatMap(({ name: stream, length, groups }) => groups.map(({ name, consumers, pending, lag }) => ({
        key: `${stream} ${name}`,
        cells: [<a key="stream" href={link("streams", { stream })}>{stream}</a>, number(length), name, consumers, number(pending), lag === undefined ? "unknown" : number(lag)],
    })));
    return <Table label="Consumer groups" heads={["Stream", "Entries", "Group", "Consumers", "Pending", "Lag"]} empty="There are none." rows={rows} />;
}
