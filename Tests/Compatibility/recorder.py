"""Writes a transcript while a tour uses a release."""

from typing import Any

from player import Player, Step


class Recorder:
    def __init__(self, player: Player) -> None:
        self.player = player
        self.steps: list[Step] = []

    def record(self, step: Step, **wanted: int) -> None:
        """Fails unless the answer is as wanted, so that no mishap becomes a fixture."""
        answer, findings = self.player.expect(step, wanted)
        assert not findings, f"{findings}: {answer}"
        self.steps.append({**step, "answer": answer})

    def http(self, by: str, request: str, status: int, body: Any = None, **more: Any) -> None:
        step = {"http": request, "by": by, "body": body, "reads": request.startswith("GET"), **more}
        self.record({key: value for key, value in step.items() if value}, status=status)

    def larder(self, by: str, line: str, status: int = 0, **more: Any) -> None:
        self.record({"larder": line, "by": by, **more}, status=status)

    def send(self, by: str, event: str, body: Any) -> None:
        self.record({"send": event, "by": by, "body": body})

    def receive(self, by: str, event: str, containing: str = "") -> None:
        self.record({"receive": event, "by": by, "containing": containing})
