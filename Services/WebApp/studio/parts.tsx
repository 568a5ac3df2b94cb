// What all views are made of, beside the app's components.
import { useEffect, useId, useState } from "react";
import type { FormEvent, ReactNode } from "react";
import { Button, Field, Notice } from "../src/ui/kit";
import type { Answer } from "./api";
import { link } from "./route";
import type { Params } from "./route";
import type { SilentShard } from "./types";

export const clock = (time: number): string => new Date(time).toLocaleTimeString("en-GB");
export const date = (time: number): string => new Date(time).toLocaleString("sv-SE");
export const number = (value: number): string => value.toLocaleString("en-GB");
export const counted = (count: number, one: string, many = `${one}s`): string => `${number(count)} ${count === 1 ? one : many}`;
export const size = (bytes: number): string => bytes < 1 << 20 ? `${Math.round(bytes / 1024)} KiB` : `${number(Math.round(bytes / (1 << 20)))} MiB`;

export function Panel({ title, action, children }: { title: string; action?: ReactNode; children: ReactNode }) {
    const id = useId();
    return (
        <section className="card panel" aria-labelledby={id}>
            <div className="row between"><h2 id={id}>{title}</h2>{action}</div>
            {children}
        </section>
    );
}

export function Fault({ children, action }: { children: ReactNode; action?: ReactNode }) {
    return <Notice icon="alert" kind="danger" action={action}>{children}</Notice>;
}

/** An answer, why there is none, or that it is on its way. */
export function Answered<Value>({ answer, children }: { answer: Answer<Value>; children: (value: Value) => ReactNode }) {
    if (answer.value !== undefined) return <>{children(answer.value)}</>;
    return answer.error ? <Fault>{answer.error}</Fault> : <span className="spinner" role="status" aria-label="Loading" />;
}

export function Silent({ shards }: { shards: SilentShard[] }) {
    return <>{shards.map(({ shard, zone, reason }) => <Fault key={shard}>No answer from {shard} in zone {zone}: {reason}</Fault>)}</>;
}

export function Badge({ kind = "plain", children }: { kind?: "plain" | "ok" | "warning" | "fault"; children: ReactNode }) {
    return <span className={`badge badge-${kind}`}>{children}</span>;
}

export interface Pair { name: string; value: string }

export function FieldList({ fields, isMarked }: { fields: Pair[]; isMarked?: (field: Pair) => boolean }) {
    return (
        <ul className="fields">
            {fields.map((field) => (
                <li key={field.name}><span className="soft">{field.name}</span> {isMarked?.(field) ? <mark><bdi>{field.value}</bdi></mark> : <bdi>{field.value}</bdi>}</li>
            ))}
        </ul>
    );
}

export interface Row { key: string; cells: ReactNode[]; isMarked?: boolean }

export function Table({ label, heads, rows, empty }: { label: string; heads: ReactNode[]; rows: Row[]; empty: string }) {
    if (rows.length === 0) return <p className="soft">{empty}</p>;
    return (
        <div className="scrolls" tabIndex={0} role="group" aria-label={label}>
            <table aria-label={label}>
                <thead><tr>{heads.map((head, place) => <th key={place} scope="col">{head}</th>)}</tr></thead>
                <tbody>
                    {rows.map(({ key, cells, isMarked }) => (
                        <tr key={key} className={isMarked ? "marked" : undefined}>{cells.map((cell, place) => <td key={place}>{cell}</td>)}</tr>
                    ))}
                </tbody>
            </table>
        </div>
    );
}

/** Links to the first page and to the next. The browser's Back leads to the one before. */
export function Pages({ view, params, name, next }: { view: string; params: Params; name: string; next?: string | number }) {
    if (!params[name] && next === undefined) return null;
    return (
        <div className="row">
            {params[name] && <a className="button button-plain" href={link(view, { ...params, [name]: undefined })}>First page</a>}
            {next !== undefined && <a className="button button-plain" href={link(view, { ...params, [name]: String(next) })}>Next page</a>}
        </div>
    );
}

/** Text fields whose values count once they are sent. `children` stand before them. */
export function Filters({ fields, params, button, onSubmit, children }: {
    fields: Record<string, string>; params: Params; button: string; onSubmit: (values: Params) => void; children?: ReactNode;
}) {
    const given = Object.fromEntries(Object.keys(fields).map((name) => [name, params[name] ?? ""]));
    const [values, setValues] = useState(given);
    useEffect(() => setValues(given), [JSON.stringify(given)]);
    const submit = (event: FormEvent) => {
        event.preventDefault();
        onSubmit(values);
    };
    return (
        <form className="filters" onSubmit={submit}>
            {children}
            {Object.entries(fields).map(([name, label]) => (
                <Field key={name} label={label} value={values[name]} maxLength={300} autoComplete="off" spellCheck={false}
                    onChange={(event) => setValues({ ...values, [name]: event.target.value })} />
            ))}
            <Button type="submit" icon="search" label={button} />
        </form>
    );
}

export function DocumentLink({ id, whole }: { id: string; whole?: boolean }) {
    return <a className="code" href={link("copies", { document: id })} title={`Copies of ${id}`}>{whole ? id : id.slice(0, 8)}</a>;
}
