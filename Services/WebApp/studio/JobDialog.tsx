// One job with its attempts and its log, and what can be done with it.
import { Button, confirmDialog, Dialog, toast } from "../src/ui/kit";
import { useAnswer, useCommand } from "./api";
import { Answered, date, Fault } from "./parts";
import type { Job } from "./types";

export function JobDialog({ queue, id, onClose }: { queue: string; id: string; onClose: () => void }) {
    const job = useAnswer<Job>("job", { queue, job: id }, 2);
    const [change, isBusy] = useCommand<string[]>("jobs");
    async function act(action: string, done: string): Promise<void> {
        if (!await change({ queue, job: id, action })) return;
        toast({ text: `Job ${id} ${done}.` });
        onClose();
    }
    async function remove(): Promise<void> {
        if (await confirmDialog({ title: `Remove job ${id}?`, text: "It is gone for good.", confirm: "Remove", danger: true })) await act("remove", "was removed");
    }
    const state = job.value?.state;
    return (
        <Dialog title={`Job ${id} of ${queue}`} wide onClose={onClose} footer={state && state !== "active" && <>
            <Button icon="trash" label="Remove" disabled={isBusy} onClick={remove} />
            {state === "failed" && <Button icon="redo" label="Retry" busy={isBusy} onClick={() => act("retry", "waits again")} />}
            {state === "delayed" && <Button icon="clock" label="Promote" busy={isBusy} onClick={() => act("promote", "waits now")} />}
        </>}>
            <Answered answer={job}>{(value) => <Facts job={value} />}</Answered>
        </Dialog>
    );
}

function Facts({ job }: { job: Job }) {
    const facts = {
        Name: job.name, State: job.state, Attempts: `${job.attemptsMade} of ${Math.max(1, job.attempts)}`, Added: date(job.added),
        Taken: job.taken && date(job.taken), Worker: job.worker, Finished: job.finished && date(job.finished), Progress: job.progress,
    };
    const texts = { "Data": job.data, "Result": job.result, "Failed attempts": job.failures.join("\n\n"), "Log": job.log?.join("\n") };
    return (
        <div className="stack">
            {job.reason && <Fault>{job.reason}</Fault>}
            <dl className="facts">{Object.entries(facts).map(([name, value]) => value ? <div key={name}><dt>{name}</dt><dd>{value}</dd></div> : null)}</dl>
            {Object.entries(texts).map(([name, text]) => text && <div key={name} className="stack tight"><h3>{name}</h3><pre>{text}</pre></div>)}
        </div>
    );
}
