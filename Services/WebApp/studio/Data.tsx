// Finds lists, compares all copies, and shows the tables of a shard.
import { useState } from "react";
import { compareNames } from "../src/i18n/i18n";
import { Button, Notice, Select } from "../src/ui/kit";
import { useAnswer, useCommand } from "./api";
import { Answered, counted, DocumentLink, FieldList, Filters, number, Pages, Panel, Silent, size, Table } from "./parts";
import type { Pair } from "./parts";
import { go, link } from "./route";
import type { Params } from "./route";
import type { Server, SilentShard } from "./types";

interface Census { documents: number; identical: number; examples: string[]; silent: SilentShard[] }

export function Data({ params }: { params: Params }) {
    const servers = useAnswer<Server[]>("servers", {});
    return (
        <>
            <h1>Data</h1>
            <div className="columns">
                <Panel title="Find a list">
                    <Filters fields={{ search: "A member’s user name, or the list’s id" }} params={params} button="Find"
                        onSubmit={(values) => go("data", { ...params, ...values })} />
                    {params.search && <Found search={params.search} />}
                </Panel>
                <Comparison />
            </div>
            <Panel title="Tables">
                <Answered answer={servers}>{(all) => <Tables servers={all} params={params} />}</Answered>
            </Panel>
        </>
    );
}

function Found({ search }: { search: string }) {
    const found = useAnswer<{ id: string; name?: string; role?: string }[]>("lists", { search });
    return (
        <Answered answer={found}>
            {(lists) => <Table label="Lists found" heads={["List", "Role", "Id"]} empty="This person has no lists." rows={lists.map(({ id, name, role }) => ({
                key: id, cells: [<a key="name" href={link("copies", { document: id })}><bdi>{name || "without a name"}</bdi></a>, role, <code key="id">{id.slice(0, 8)}</code>],
            }))} />}
        </Answered>
    );
}

function Comparison() {
    const [verify, isBusy] = useCommand<Census>("verify");
    const [census, setCensus] = useState<Census>();
    return (
        <Panel title="Copies" action={<Button icon="copy" label="Compare all" busy={isBusy} onClick={async () => setCensus(await verify())} />}>
            {!census ? <p className="soft">Reads every document on every shard, and names some whose copies differ.</p> : <>
                <Silent shards={census.silent} />
                {census.identical < census.documents
                    ? <Notice icon="alert" kind="warning">Copies differ in {number(census.documents - census.identical)} of {counted(census.documents, "document")}.</Notice>
                    : <Notice icon="check">
                        The copies of {counted(census.documents, "document")} are the same{census.silent.length > 0 && " on the shards that answered"}.
                    </Notice>}
                <ul>{census.examples.map((example) => <li key={example}><DocumentLink id={example.split(":")[0]} whole /></li>)}</ul>
            </>}
        </Panel>
    );
}

function Tables({ servers, params }: { servers: Server[]; params: Params }) {
    const shards = servers.flatMap(({ server, shards }) => shards.map((value) => ({ value, label: `${value} on ${server}` })))
        .sort((one, other) => compareNames(one.value, other.value));
    const shard = params.shard ?? servers.find(({ trouble, shards }) => !trouble && shards.length > 0)?.shards[0] ?? shards[0]?.value;
    const table = params.table ?? "document";
    const schema = useAnswer<{ name: string; rows?: number; bytes: number }[]>("schema", { shard });
    const page = useAnswer<{ columns: string[]; rows: string[][]; fields: Pair[][]; next?: string }>("rows", { ...params, search: undefined, shard, table });
    const change = (values: Params) => {
        go("data", { ...params, after: undefined, ...values });
        page.reload();
    };
    return (
        <>
            <Filters fields={{ document: "Document id begins with", text: "Contains" }} params={params} button="Filter" onSubmit={change}>
                <Select label="Shard" value={shard ?? ""} options={shards} onChange={(shard) => change({ shard })} />
            </Filters>
            <nav className="segmented" aria-label="Tables of the shard">
                {schema.value?.map(({ name, rows, bytes }) => (
                    <a key={name} className="segment" href={link("data", { ...params, after: undefined, table: name })} aria-current={name === table || undefined}>
                        {name}<span className="count">{rows !== undefined && `≈ ${number(rows)} · `}{size(bytes)}</span>
                    </a>
                ))}
            </nav>
            <Answered answer={page}>
                {({ columns, rows, fields, next }) => <>
                    <Table label={`Rows of ${table}`} heads={columns} empty={next ? "No row matches so far. The next page looks further." : "No rows."}
                        rows={rows.map((cells, row) => ({
                            key: String(row), cells: cells.map((cell, place) => <Cell key={place} column={columns[place]} text={cell} fields={fields[row]} />),
                        }))} />
                    <Pages view="data" params={params} name="after" next={next} />
                </>}
            </Answered>
        </>
    );
}

function Cell({ column, text, fields }: { column: string; text: string; fields: Pair[] }) {
    if (column === "state") return <FieldList fields={fields} />;
    if (column === "document") return <DocumentLink id={text} whole />;
    return ["id", "dot", "author", "at"].includes(column) ? <code>{text}</code> : <bdi>{text}</bdi>;
}
