// The queues, the jobs in one state, and the schedules.
import { Button, confirmDialog } from "../src/ui/kit";
import { useAnswer, useCommand } from "./api";
import { JobDialog } from "./JobDialog";
import { Answered, Badge, date, number, Pages, Panel, Table } from "./parts";
import { go, link } from "./route";
import type { Params } from "./route";
import type { Count, Job, Queues } from "./types";

const states: { state: string; count: Count; label: string }[] = [
    { state: "wait", count: "waiting", label: "Waiting" }, { state: "prioritized", count: "prioritized", label: "Prioritized" },
    { state: "active", count: "active", label: "Active" }, { state: "delayed", count: "delayed", label: "Delayed" },
    { state: "waiting-children", count: "waitingChildren", label: "Parents" }, { state: "completed", count: "completed", label: "Completed" },
    { state: "failed", count: "failed", label: "Failed" }, { state: "paused", count: "paused", label: "Paused" },
];

export function Jobs({ params }: { params: Params }) {
    const { queue = "sync", state = "failed", offset, job } = params;
    const queues = useAnswer<Queues>("queues", {}, 2);
    const page = useAnswer<{ jobs: Job[]; next?: number }>("jobs", { queue, state, offset }, 2);
    function close(): void {
        go("jobs", { ...params, job: undefined });
        queues.reload();
        page.reload();
    }
    return (
        <>
            <h1>Jobs</h1>
            <Panel title="Queues"><Answered answer={queues}>{(all) => <Counts queues={all.queues} onChange={queues.reload} />}</Answered></Panel>
            <Panel title={`${states.find((one) => one.state === state)?.label ?? "Unknown"} jobs of ${queue}`}>
                <Answered answer={page}>
                    {({ jobs, next }) => <>
                        <Table label="Jobs" heads={["Job", "Name", "Added", "Attempts", "Reason"]} empty="No job is in this state." rows={jobs.map((one) => ({
                            key: one.id,
                            cells: [<a key="id" href={link("jobs", { ...params, job: one.id })}>{one.id}</a>, one.name, date(one.added), one.attemptsMade, one.reason],
                        }))} />
                        <Pages view="jobs" params={params} name="offset" next={next} />
                    </>}
                </Answered>
            </Panel>
            {queues.value && (
                <Panel title="Schedules">
                    <Table label="Schedules" heads={["Schedule", "Queue", "Rule", "Next", "Runs"]} empty="There are none." rows={queues.value.schedules.map((one) => ({
                        key: `${one.queue} ${one.schedule}`,
                        cells: [
                            one.schedule, one.queue, one.rule,
                            <a key="next" href={link("jobs", { queue: one.queue, state: "delayed", job: `repeat:${one.schedule}:${one.next}` })}>{date(one.next)}</a>, one.ran,
                        ],
                    }))} />
                </Panel>
            )}
            {job && <JobDialog queue={queue} id={job} onClose={close} />}
        </>
    );
}

function Counts({ queues, onChange }: { queues: Queues["queues"]; onChange: () => void }) {
    const [change] = useCommand("jobs");
    async function toggle(queue: string, isPaused: boolean): Promise<void> {
        const text = `No worker takes its jobs until it is resumed.${queue === "sync" ? " Nobody sees changes as they happen." : ""}`;
        if (!isPaused && !await confirmDialog({ title: `Pause ${queue}?`, text, confirm: "Pause" })) return;
        await change({ queue, action: isPaused ? "resume" : "pause" });
        onChange();
    }
    return (
        <Table label="Queues" heads={["Queue", ...states.map(({ label }) => label), "Action"]} empty="" rows={queues.map((one) => ({
            key: one.queue, isMarked: one.failed > 0,
            cells: [
                <span key="queue"><strong>{one.queue}</strong> {one.isPaused && <Badge kind="warning">paused</Badge>}</span>,
                ...states.map(({ state, count, label }) => (
                    <a key={state} className={one[count] > 0 ? "amount" : "amount soft"} href={link("jobs", { queue: one.queue, state })}
                        aria-label={`${label} in ${one.queue}: ${one[count]}`}>{number(one[count])}</a>
                )),
                <Button key="pause" kind="ghost" label={one.isPaused ? "Resume" : "Pause"} aria-label={`${one.isPaused ? "Resume" : "Pause"} ${one.queue}`}
                    onClick={() => toggle(one.queue, one.isPaused)} />,
            ],
        }))} />
    );
}
