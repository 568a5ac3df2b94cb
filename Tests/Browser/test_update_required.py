"""The command line meets a server that needs a newer protocol. test_update.py has the app."""

import json
import re
import subprocess
from pathlib import Path

from api import Person
from relay import Relay
from stack import ROOT


class AgingRelay(Relay):
    """While `is_old` is set, its clients seem to speak the first protocol."""

    is_old = False

    def forwarded(self, sent: bytes) -> bytes:
        if not self.is_old:
            return sent
        return re.sub(rb"(?i)larder-protocol: \d+", b"Larder-Protocol: 1", sent)


def test_the_command_line_says_to_update_and_keeps_its_edits(
    person: Person, groceries: str, tmp_path: Path
) -> None:
    def larder(*arguments: str, status: int = 0) -> subprocess.CompletedProcess[str]:
        environment = {
            "LARDER_SERVER": relay.url,
            "LARDER_DATA": str(tmp_path / "data"),
            "LARDER_PASSWORD": person.password,
            "LARDER_SYNC_WAIT_SECONDS": "30",
        }
        command = [ROOT / ".build/release/larder", *arguments]
        done = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=60)
        assert done.returncode == status, done.stdout + done.stderr
        return done

    with AgingRelay(person.url) as relay:
        larder("login", person.username)
        larder("sync", "--patience", "15")
        relay.is_old = True
        added = larder("add", "Groceries", "tea")
        assert "update larder" in added.stdout
        assert "unsent edits are kept" in added.stderr
        shown = json.loads(larder("show", "Groceries", "--json").stdout)
        assert shown["stale"]["updateRequired"]
        report = json.loads(larder("sync", "--json", status=1).stdout)
        assert report["updateRequired"]
        assert report["pending"] > 0
        error = json.loads(larder("watch", "Groceries", "--json", status=1).stderr)["error"]
        assert (error["code"], error["retryable"]) == ("update_required", False)
        assert "tea" not in person.names(groceries)

        relay.is_old = False
        larder("sync", "--patience", "15")
    assert sorted(person.names(groceries)) == ["apples", "bread", "milk", "tea"]
