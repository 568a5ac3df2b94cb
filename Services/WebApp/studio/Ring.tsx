// Zones, servers, shards, workers and partitions; what is behind, and what moves.
import { useState } from "react";
import { compareNames } from "../src/i18n/i18n";
import { Notice, Progress } from "../src/ui/kit";
import { useAnswer } from "./api";
import { Answered, Badge, counted, date, Fault, number, Panel, size, Table } from "./parts";
import { link } from "./route";
import type { RingPicture, Server, Survey } from "./types";
import { colourOf, Wheel } from "./Wheel";

type Status = NonNullable<RingPicture["status"]>;

export function surveyWords({ isWhole, secondsAgo, documentsBehind, partitionsLeft, shardsUnseen }: Survey): string {
    if (secondsAgo === undefined) return "Nobody has compared the copies yet.";
    const when = `Compared ${Math.round(secondsAgo)} s ago.`;
    if (isWhole) return `Every document has all its copies. ${when}`;
    const unseen = shardsUnseen.length > 0 ? ` No answer from ${shardsUnseen.join(", ")}.` : "";
    return `Known to lack a copy: ${counted(documentsBehind, "document")}. Still to compare: ${counted(partitionsLeft, "partition")}.${unseen} ${when}`;
}

export function Ring() {
    const ring = useAnswer<RingPicture>("ring", {}, 2);
    const servers = useAnswer<Server[]>("servers", {}, 4).value ?? [];
    return <><h1>Ring</h1><Answered answer={ring}>{(picture) => <Drawn picture={picture} servers={servers} />}</Answered></>;
}

function Drawn({ picture, servers }: { picture: RingPicture; servers: Server[] }) {
    const [chosen, choose] = useState<string>();
    const { status, trouble, homes } = picture;
    const shards = [...new Set([...homes.flat(), ...servers.flatMap((server) => server.shards)])].sort(compareNames);
    const isDown = (shard: string) => servers.some((server) => server.trouble && server.shards.includes(shard))
        || (status?.shards.some((served) => served.shard === shard && !served.owner) ?? false);
    return (
        <>
            {trouble && <Fault>{trouble}</Fault>}
            {status?.wrong.map(({ what, todo }) => <Fault key={what}><strong>{what}</strong> {todo}</Fault>)}
            {status?.change && <Change change={status.change} />}
            <div className="beside">
                <Panel title="Partitions">
                    {homes.length > 0 ? <Wheel picture={picture} shards={shards} chosen={chosen} isDown={isDown} /> : <p>No placement table can be read.</p>}
                    <small>
                        Each spoke is a partition, and each band one of its copies. Red stubs are not served; dots mark what moves, large ones now.{" "}
                        {status && surveyWords(status.copies)} <a href={link("data")}>Compare documents</a>
                    </small>
                </Panel>
                <div className="stack">
                    {[...new Set(servers.map(({ zone }) => zone))].map((zone) => (
                        <Panel key={zone} title={`Zone ${zone}`}>
                            {servers.filter((server) => server.zone === zone).map(({ server, bytes, trouble, shards: own }) => (
                                <div key={server} className="stack tight">
                                    <h3>Postgres server {server} {bytes !== undefined && <small>{size(bytes)}</small>}</h3>
                                    {trouble && <Fault>It does not answer. {trouble}</Fault>}
                                    <ul className="shards">
                                        {[...own].sort(compareNames).map((shard) => (
                                            <li key={shard} style={{ borderColor: colourOf(shard, shards) }} onPointerEnter={() => choose(shard)}
                                                onPointerLeave={() => choose(undefined)} onFocus={() => choose(shard)} onBlur={() => choose(undefined)}>
                                                <ShardFacts shard={shard} picture={picture} />
                                            </li>
                                        ))}
                                    </ul>
                                </div>
                            ))}
                        </Panel>
                    ))}
                </div>
            </div>
            {status && <Programs status={status} />}
        </>
    );
}

const stages: Record<string, string> = {
    prepare: "preparing new shards", writeBoth: "copying", readNew: "switching reads", useNew: "comparing copies", cleanUp: "deleting old copies",
};

function Change({ change: { state, stage, moved, moves, awaited } }: { change: NonNullable<Status["change"]> }) {
    return (
        <Notice icon="sync" kind="warning">
            <p>
                A change of the ring is {state}{stage && ` (${stages[stage] ?? stage})`}: {moved} of {moves} partition copies have moved.
                {awaited.length > 0 && ` It waits for ${awaited.join(", ")}.`}
            </p>
            <Progress value={moved} max={moves} label="Moved" />
        </Notice>
    );
}

function ShardFacts({ shard, picture: { status, homes, moves } }: { shard: string; picture: RingPicture }) {
    const served = status?.shards.find((served) => served.shard === shard);
    const next = status?.moves.find((move) => move.shard === shard)?.to;
    const [gains, loses] = (["to", "from"] as const).map((end) => moves.filter((move) => move[end] === shard).length);
    const behind = served?.partitionsBehind ?? 0;
    return (
        <>
            <div className="row">
                <a href={link("data", { shard })}><strong>{shard}</strong></a>
                <small>{counted(homes.filter((home) => home.includes(shard)).length, "partition")}</small>
            </div>
            <div className="row">
                {served && (served.owner ? <small>{served.owner}</small> : <Badge kind="fault">no worker</Badge>)}
                {served?.owner && !served.since && <Badge kind="warning">taking over</Badge>}
                {(behind > 0 || status?.copies.shardsBehind.includes(shard)) && <Badge kind="warning">behind{behind > 0 && ` in ${behind}`}</Badge>}
                {served && served.backlog > 0 && <Badge>backlog {number(served.backlog)}</Badge>}
                {next && <Badge>goes to {next}</Badge>}
                {gains > 0 && <Badge>gains {gains}</Badge>}
                {loses > 0 && <Badge>loses {loses}</Badge>}
            </div>
        </>
    );
}

function Programs({ status: { instances, shards, limits } }: { status: Status }) {
    return (
        <Panel title="Services">
            <Table label="Services" heads={["Instance", "Host", "Since", "Shards"]} empty="No service runs." rows={instances.map(({ instance, host, since }) => ({
                key: instance, cells: [instance, host, date(since), shards.filter(({ owner }) => owner === instance).map(({ shard }) => shard).join(", ")],
            }))} />
            {limits.map((limit) => <Notice key={limit} icon="info">{limit}</Notice>)}
        </Panel>
    );
}
