// The server's answers that several views use. Services/Larder/Studio says what the fields mean.
export interface Check { name: string; state: "ok" | "warning" | "fault"; finding: string; advice?: string }

export interface Pulse {
    at: number;
    editsPerSecond: number;
    medianMilliseconds?: number;
    slowestMilliseconds?: number;
    requests: number;
    jobs: number;
}

export interface Server { server: string; zone: string; shards: string[]; partitions: number; bytes?: number; trouble?: string }

export interface ServedShard { shard: string; owner?: string; since?: number; partitions: number; backlog: number; partitionsBehind: number }

export interface Survey {
    isWhole: boolean;
    secondsAgo?: number;
    documentsBehind: number;
    partitionsLeft: number;
    shardsBehind: string[];
    shardsUnseen: string[];
}

export interface RingPicture {
    homes: string[][];
    moves: { partition: number; from: string; to: string; isUnderWay: boolean }[];
    checks: Check[];
    trouble?: string;
    status?: {
        wrong: { what: string; todo: string }[];
        shards: ServedShard[];
        moves: { shard: string; from?: string; to: string }[];
        change?: { state: string; stage?: string; moved: number; moves: number; awaited: string[] };
        copies: Survey;
        limits: string[];
        instances: { instance: string; role: string; host: string; since: number }[];
        epoch: number;
    };
}

export interface SilentShard { shard: string; zone: string; reason: string }

export type Count = "waiting" | "prioritized" | "active" | "delayed" | "waitingChildren" | "completed" | "failed" | "paused";

export interface Queues {
    queues: ({ queue: string; isPaused: boolean } & Record<Count, number>)[];
    schedules: { schedule: string; queue: string; job: string; next: number; rule: string; ran: number }[];
}

export interface Job {
    id: string;
    name: string;
    state: string;
    data: string;
    result?: string;
    progress?: string;
    attempts: number;
    attemptsMade: number;
    added: number;
    taken?: number;
    finished?: number;
    worker?: string;
    reason?: string;
    failures: string[];
    log?: string[];
}
