"""A TCP proxy on loopback that makes a server seem far away."""

import asyncio
import threading
import time
from contextlib import suppress
from urllib.parse import urlsplit

READ_BYTES = 1 << 18
# Connections take turns on a slow link after this much.
SLOW_READ_BYTES = 1 << 12


class DelayingProxy:
    """Passes connections on to the server of `target`. `url` is `target` with the proxy's port.

    All bytes arrive `seconds` late, in both directions. That may be changed at any time.
    With `bytes_per_second`, the answers of all connections share a link of that speed.
    """

    def __init__(self, target: str, seconds: float = 0.0, bytes_per_second: int = 0) -> None:
        self.seconds = seconds
        self._bytes_per_second = bytes_per_second
        self._link = asyncio.Lock()
        # For each answer that has followed a request, how long the server took.
        self.answer_seconds: list[float] = []
        self._target = urlsplit(target)
        self._loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self._loop.run_forever)
        self._thread.start()
        starting = asyncio.start_server(self._serve, "127.0.0.1")
        self._server = asyncio.run_coroutine_threadsafe(starting, self._loop).result()
        self.port: int = self._server.sockets[0].getsockname()[1]
        self.url = target.replace(f":{self._target.port}", f":{self.port}", 1)

    def __enter__(self) -> "DelayingProxy":
        return self

    def __exit__(self, *_: object) -> None:
        asyncio.run_coroutine_threadsafe(self._end(), self._loop).result()
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join()
        self._loop.close()

    async def _end(self) -> None:
        self._server.close()
        others = asyncio.all_tasks() - {asyncio.current_task()}
        for task in others:
            task.cancel()
        await asyncio.gather(*others, return_exceptions=True)

    async def _serve(self, requests: asyncio.StreamReader, client: asyncio.StreamWriter) -> None:
        # The client's connection ends if the server is not there, or if the proxy ends.
        with suppress(ConnectionError, asyncio.CancelledError):
            await asyncio.sleep(2 * self.seconds)  # TCP's handshake
            answers, server = await asyncio.open_connection(
                self._target.hostname, self._target.port
            )
            asked: list[float] = []
            await asyncio.gather(
                self._copy(requests, server, asked, is_answer=False),
                self._copy(answers, client, asked, is_answer=True),
            )
        client.close()

    async def _copy(
        self,
        source: asyncio.StreamReader,
        sink: asyncio.StreamWriter,
        asked: list[float],
        is_answer: bool,
    ) -> None:
        under_way: asyncio.Queue[tuple[float, bytes]] = asyncio.Queue()
        delivery = asyncio.create_task(_deliver(under_way, sink))
        with suppress(ConnectionError):  # it has hung up, which the other side learns below
            is_slow = is_answer and self._bytes_per_second > 0
            while received := await source.read(SLOW_READ_BYTES if is_slow else READ_BYTES):
                if is_slow:
                    async with self._link:
                        await asyncio.sleep(len(received) / self._bytes_per_second)
                now = time.monotonic()
                under_way.put_nowait((now + self.seconds, received))
                if not is_answer:
                    asked[:] = [now + self.seconds]
                elif asked:
                    self.answer_seconds.append(now - asked.pop())
        under_way.put_nowait((time.monotonic() + self.seconds, b""))
        await delivery


async def _deliver(
    under_way: "asyncio.Queue[tuple[float, bytes]]", sink: asyncio.StreamWriter
) -> None:
    try:
        while True:
            due, data = await under_way.get()
            if due > time.monotonic():
                await asyncio.sleep(due - time.monotonic())
            if not data or sink.is_closing():
                return
            sink.write(data)
    finally:
        sink.close()
