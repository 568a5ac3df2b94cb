// Calls a WebAssembly module whose requests and answers are JSON (Services/WebApp/Module/Calls).
import { instantiate } from "./instantiate";

type Call = (start: number, jsonCount: number, bytesCount: number) => number;

interface Exports {
    memory: WebAssembly.Memory;
    larder_alloc(count: number): number;
    larder_free(start: number): void;
    larder_result(): number;
    /** A module has one of the two. */
    larder_rules?: Call;
    larder_files: Call;
}

export class JSONModule {
    private constructor(private readonly exports: Exports) {}

    static async load(source: BufferSource | Response): Promise<JSONModule> {
        return new JSONModule(await instantiate(source) as unknown as Exports);
    }

    /** `bytes` go along with the request as they are. */
    call<Answer>(call: string, request: object, bytes = new Uint8Array()): Answer {
        const { exports } = this;
        const json = new TextEncoder().encode(JSON.stringify({ ...request, call }));
        const start = exports.larder_alloc(json.length + bytes.length);
        const input = new Uint8Array(exports.memory.buffer, start);
        input.set(json);
        input.set(bytes, json.length);
        const count = (exports.larder_rules ?? exports.larder_files)(start, json.length, bytes.length);
        exports.larder_free(start);
        if (count < 0) throw new Error(`the module does not understand this call of ${call}`);
        const result = exports.larder_result();
        return JSON.parse(new TextDecoder().decode(new Uint8Array(exports.memory.buffer, result, count))) as Answer;
    }
}
