// The way of one request through the services, as a waterfall.
import { Button, Empty, Notice } from "../src/ui/kit";
import { useAnswer } from "./api";
import { Answered, Badge, date, DocumentLink, number, Panel, Table } from "./parts";
import { link } from "./route";
import type { Params } from "./route";

interface Span { who: string; what: string; depth: number; document: string; start: number; end?: number; isSlow: boolean }

export function Trace({ params: { trace } }: { params: Params }) {
    const answer = useAnswer<{ spans: Span[]; findings: string[] }>("trace", { trace });
    return (
        <>
            <div className="row between">
                <h1>Trace <code>{trace}</code></h1>
                <div className="row">
                    <a href={link("streams", { stream: "all", trace })}>Its entries</a>
                    <Button icon="sync" label="Read again" onClick={answer.reload} />
                </div>
            </div>
            <Answered answer={answer}>
                {({ spans, findings }) => spans.length === 0
                    ? <Empty icon="search" title="No stream has this trace" text="Streams keep only their newest entries: under load, those of a second or so." />
                    : <>{findings.map((text) => <Notice key={text} icon="alert" kind="warning">{text}</Notice>)}<Waterfall spans={spans} /></>}
            </Answered>
        </>
    );
}

function Waterfall({ spans }: { spans: Span[] }) {
    const first = Math.min(...spans.map(({ start }) => start));
    const length = Math.max(...spans.map(({ start, end }) => end ?? start)) - first;
    const share = (milliseconds: number) => `${100 * milliseconds / Math.max(1, length)}%`;
    return (
        <Panel title={`${number(length)} ms from ${date(first)}`}>
            <div className="waterfall">
                <Table label="Waterfall" heads={["Who", "What", "Document", "Took", "When"]} empty="" rows={spans.map((span, place) => ({
                    key: String(place), isMarked: span.isSlow,
                    cells: [
                        <span key="who" className="whole" style={{ paddingInlineStart: span.depth * 16 }}>{span.who} {span.isSlow && <Badge kind="warning">slow</Badge>}</span>,
                        <bdi key="what">{span.what}</bdi>, <DocumentLink key="document" id={span.document} />,
                        <span key="took" className="whole">{span.end === undefined ? "–" : `${number(span.end - span.start)} ms`}</span>,
                        <div key="when" className="bar" role="img" aria-label={`from ${span.start - first} ms`} title={`from ${span.start - first} ms`}
                            style={{ marginInlineStart: share(span.start - first), inlineSize: share((span.end ?? first + length) - span.start) }} />,
                    ],
                }))} />
            </div>
            <small>A bridge appears if a device followed the list through it.</small>
        </Panel>
    );
}
