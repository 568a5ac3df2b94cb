"""Performs the steps of a transcript, to record them or to replay them.

A step is a JSON object. A key of ACTIONS says what is done, `by` who does it, and `answer`
what the release answered. `keep` names values of the answer that later steps use as `$name`.
A step that `reads` changes nothing and may be repeated.
"""

import csv
import json
import shlex
import time
from contextlib import ExitStack
from string import Template
from typing import Any

import sync_wire
from api import PASSWORD, PROTOCOL, PROTOCOL_HEADER, ask
from breaks import unannounced
from command_line import CommandLine
from comparison import differences, masked
from deployment import Deployment, absent_server
from live_client import LiveClient, PlainClient, SocketIOClient
from programs import PATIENCE_SECONDS, run
from waiting import PAUSE_SECONDS

Step = dict[str, Any]
ACTIONS = ("http", "sync", "larder", "watch", "connect", "send", "receive")
JPEG = "image/jpeg"
HEADERS = ("content-type", "x-trace-id", "www-authenticate")


class Player:
    def __init__(self, servers: Deployment) -> None:
        self.servers = servers
        self.variables = servers.operator_variables()
        self.folder = servers.folder / "player"
        self.folder.mkdir()
        self.clients: dict[str, LiveClient] = {}
        self.cleanup = ExitStack()
        self.values = {
            "folder": str(self.folder),
            "absent": self.cleanup.enter_context(absent_server()),
        }
        # For all steps together, so that a change which concerns many of them fails soon.
        self.retry_seconds: float = PATIENCE_SECONDS / 2

    def close(self) -> None:
        self.cleanup.close()
        for client in self.clients.values():
            client.close()

    def replay(self, steps: list[Step]) -> list[str]:
        """Returns how today's answers fall short of the recorded ones."""
        return [finding for step in steps for finding in self.expect(step, step["answer"])[1]]

    def expect(self, step: Step, wanted: Any) -> tuple[Any, list[str]]:
        """Returns the answer and how it falls short. Reads are repeated while it does, because
        shelves, roles and third copies follow a write with a delay."""
        name = next(f"{action} {step[action]:.70}" for action in ACTIONS if action in step)
        while True:
            started = time.monotonic()
            answer = self._play(step)
            findings = unannounced(differences(wanted, answer, f"{name}: answer"))
            if not findings or not step.get("reads") or self.retry_seconds <= 0:
                return answer, findings
            time.sleep(4 * PAUSE_SECONDS)
            self.retry_seconds -= time.monotonic() - started

    def _play(self, step: Step) -> Any:
        answer = self._perform(json.loads(Template(json.dumps(step)).substitute(self.values)))
        for name, path in step.get("keep", {}).items():
            value = answer
            for key in ["body", *path.split(".")]:
                assert key in value, f"later steps need {path}: {step} was answered {answer}"
                value = value[key]
            self.values[name] = str(value)
        if "sync" in step:
            return answer
        return {
            part: masked(value, part == "body" and step.get("types_only", False))
            for part, value in answer.items()
        }

    def _perform(self, step: Step) -> dict[str, Any]:
        by = step.get("by", "")
        match step:
            case {"http": request}:
                body = bytes.fromhex(step["jpeg"]) if "jpeg" in step else step.get("body")
                return self._http(request, body, by)
            case {"larder": line}:
                return self._larder(shlex.split(line), step)
            case {"watch": name}:
                larder = CommandLine(self.servers.build, self.folder / by)
                return {"body": larder.watched_line(name)}
            case {"sync": request}:
                answer = sync_wire.post(self.servers.url, self.values[by], bytes.fromhex(request))
                return sync_wire.without_time(answer)
            case {"connect": protocol}:
                client = SocketIOClient if protocol == "socket.io" else PlainClient
                self.clients[by] = client(self.servers.live_url(), self.values[by])
                return {"body": self.clients[by].receive("ready")}
            case {"send": "follow", "body": lists} if isinstance(self.clients[by], PlainClient):
                current = [{**each, "protocol": PROTOCOL} for each in lists]
                return {"body": self.clients[by].send("follow", current)}
            case {"send": event}:
                return {"body": self.clients[by].send(event, step["body"])}
            case _:
                return {"body": self.clients[by].receive(step["receive"], step["containing"])}

    def _http(self, request: str, body: Any, by: str) -> dict[str, Any]:
        method, path = request.split()
        sent = {"Authorization": f"Bearer {self.values[by]}"} if by else {}
        if path == "/v1/sync":
            sent |= PROTOCOL_HEADER
        if isinstance(body, bytes):
            sent["Content-Type"] = JPEG
        status, headers, answer = ask(self.servers.url, method, path, body, sent)
        decode = bytes.hex if headers.get("content-type") == JPEG else json.loads
        return {
            "status": status,
            "headers": [name for name in HEADERS if name in headers],
            "body": decode(answer) if answer else None,
        }

    def _larder(self, arguments: list[str], step: Step) -> dict[str, Any]:
        """Text for people is left out: it may change."""
        variables = {
            **self.variables,
            "LARDER_DATA": str(self.folder / step["by"]),
            **step.get("variables", {"LARDER_PASSWORD": PASSWORD}),
        }
        for name, text in step.get("files", {}).items():
            (self.folder / name).write_text(text)
        done = run(self.servers.build.bin / "larder", *arguments, variables=variables)
        answer: dict[str, Any] = {"status": done.returncode}
        if {"--json", "--format=json"} & set(arguments):
            text = done.stdout or done.stderr
            answer["body"] = json.loads(text) if text.startswith(("{", "[")) else text
        elif "--format=csv" in arguments:
            answer["body"] = {"items": list(csv.DictReader(done.stdout.splitlines()))}
        return answer
