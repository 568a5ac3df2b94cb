/** Starts one of our WebAssembly modules, whose only import is a source of random bytes. */
export async function instantiate(source: BufferSource | Response): Promise<WebAssembly.Exports> {
    let memory: WebAssembly.Memory | null = null;
    const random = (start: number, count: number): void => {
        if (memory) crypto.getRandomValues(new Uint8Array(memory.buffer, start, count));
    };
    const imports = { host: { random } };
    const { instance } = source instanceof Response
        ? await WebAssembly.instantiateStreaming(source, imports)
        : await WebAssembly.instantiate(source, imports);
    memory = instance.exports["memory"] as WebAssembly.Memory;
    return instance.exports;
}
