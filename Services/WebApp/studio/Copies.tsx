// The copies of one document side by side, its log, and the button that repairs.
import { Button, Notice, toast } from "../src/ui/kit";
import { useAnswer, useCommand } from "./api";
import { Answered, Badge, counted, date, FieldList, Pages, Panel, Silent, Table } from "./parts";
import { surveyWords } from "./Ring";
import type { Params } from "./route";
import type { SilentShard, Survey } from "./types";

interface Entry { title?: string; fields: { name: string; value: string }[] }
interface Copy { shard: string; zone: string; isPresent: boolean; entries: number; operations?: number; lacking: number }
interface Compared {
    partition: number;
    kind?: string;
    name?: string;
    copies: Copy[];
    silent: SilentShard[];
    rows: { collection: string; id: string; differs: boolean; cells: (Entry | null)[] }[];
    entries: number;
    differing: number;
    next?: number;
    log: { dot: string; author: string; what: string; at: number; lackedBy: string[] }[];
}

export function Copies({ params }: { params: Params }) {
    const compared = useAnswer<Compared>("copies", params);
    const [repair, isBusy] = useCommand<Survey>("repair");
    async function repairNow(): Promise<void> {
        const survey = await repair();
        if (survey) toast({ text: surveyWords(survey) });
        compared.reload();
    }
    const { name, kind, partition } = compared.value ?? {};
    return (
        <>
            <div className="row between">
                <div>
                    <h1><bdi>{name || "Document"}</bdi></h1>
                    <small>{kind} <code>{params.document}</code>{partition !== undefined && ` in partition ${partition}`}</small>
                </div>
                <div className="row">
                    <Button icon="sync" label="Read again" onClick={compared.reload} />
                    <Button kind="primary" icon="restore" label="Repair" busy={isBusy} onClick={repairNow} />
                </div>
            </div>
            <Answered answer={compared}>{(value) => <SideBySide compared={value} params={params} />}</Answered>
        </>
    );
}

function SideBySide({ compared: { copies, silent, rows, entries, differing, next, log }, params }: { compared: Compared; params: Params }) {
    if (!copies.some(({ isPresent }) => isPresent)) {
        return <><Silent shards={silent} />{copies.length > 0 && <Notice icon="info">No shard that answers has this document.</Notice>}</>;
    }
    const behind = copies.filter(({ lacking }) => lacking > 0);
    return (
        <>
            <Silent shards={silent} />
            {behind.map(({ shard, lacking }) => (
                <Notice key={shard} icon="alert" kind="warning">The copy on {shard} is behind: it lacks {counted(lacking, "operation")}.</Notice>
            ))}
            {behind.length === 0 && (differing > 0
                ? <Notice icon="alert" kind="warning">The copies have seen the same operations, yet differ. Unless somebody is editing, one is damaged.</Notice>
                : <Notice icon="check">{copies.length > 1 ? `All ${copies.length} copies are the same.` : "Only one copy can be read."}</Notice>)}
            <Panel title="Entries" action={<small>{counted(entries, "entry", "entries")}, {differing} with differences</small>}>
                <Table label="Copies" heads={["Entry", ...copies.map((copy) => <Head key={copy.shard} copy={copy} />)]} empty="It has no entries."
                    rows={rows.map(({ collection, id, differs, cells }) => ({
                        key: `${collection} ${id}`, isMarked: differs,
                        cells: [
                            <p key="entry">
                                <strong><bdi>{cells.find((cell) => cell?.title)?.title}</bdi></strong> {differs && <Badge kind="warning">differs</Badge>}
                                <br /><small title={id}>{collection}</small>
                            </p>,
                            ...cells.map((cell, place) => <Fields key={place} entry={cell} all={cells} />),
                        ],
                    }))} />
                <Pages view="copies" params={params} name="offset" next={next} />
            </Panel>
            <Panel title="Newest operations">
                <Table label="Log" heads={["Time", "By", "Change", "Dot"]} empty="The log has none." rows={log.map(({ dot, author, what, at, lackedBy }) => ({
                    key: dot, isMarked: lackedBy.length > 0,
                    cells: [
                        date(at), author,
                        <p key="what"><bdi>{what}</bdi> {lackedBy.length > 0 && <Badge kind="warning">not on {lackedBy.join(", ")}</Badge>}</p>,
                        <code key="dot">{dot}</code>,
                    ],
                }))} />
            </Panel>
        </>
    );
}

function Head({ copy: { shard, zone, isPresent, operations } }: { copy: Copy }) {
    const state = !isPresent ? "no copy" : operations === undefined ? "damaged context" : counted(operations, "operation");
    return <>{shard} in zone {zone} · {state}</>;
}

function Fields({ entry, all }: { entry: Entry | null; all: (Entry | null)[] }) {
    if (!entry) return <Badge kind="fault">missing</Badge>;
    const isShared = (name: string, value: string) => all.every((other) => !other || other.fields.some((field) => field.name === name && field.value === value));
    return <FieldList fields={entry.fields} isMarked={({ name, value }) => !isShared(name, value)} />;
}
