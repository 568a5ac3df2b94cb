"""`larder studio` on a stack, and the operator who uses its page."""

import json
import os
import re
import subprocess
import time
from contextlib import contextmanager
from urllib.parse import urlsplit

from api import ask
from device import Device
from redis import Redis
from waiting import eventually

PATIENCE_SECONDS = 60


class Studio:
    def __init__(self, stack):
        self.stack = stack
        variables = {n: v for n, v in os.environ.items() if not n.startswith("LARDER_")}
        self.process = subprocess.Popen(
            ["bash", "-c", '. "$0" && exec larder studio', stack.home / "environment"],
            env=variables,
            stdout=subprocess.PIPE,
            text=True,
        )
        self.url = self.process.stdout.readline().strip()
        self.path = urlsplit(self.url).path

    def stop(self):
        self.process.terminate()
        self.process.communicate(timeout=PATIENCE_SECONDS)
        assert self.process.returncode == 0

    def get(self, name):
        status, _, body = ask(self.url, "GET", f"{self.path}api/{name}")
        assert status == 200, body
        return json.loads(body)

    def wait_well(self):
        def is_well():
            status = self.get("ring").get("status")
            assert status and not status["wrong"] and not status["moves"], status
            return all("since" in shard for shard in status["shards"])

        eventually(is_well, "the ring is well", PATIENCE_SECONDS)

    def wait_editable(self):
        """After an outage the services may still have connections that are broken."""

        def passes():
            status, _, body = ask(self.url, "POST", f"{self.path}api/probe")
            assert status == 200, body
            return all(check["state"] != "fault" for check in json.loads(body))

        eventually(passes, "an edit is saved", PATIENCE_SECONDS, lambda: time.sleep(1))

    def wait_alike(self, document):
        """Returns the document's shards, once all have the same."""

        def shards():
            copies = self.get(f"copies?document={document}")["copies"]
            assert all(copy["isPresent"] and not copy["lacking"] for copy in copies), copies
            return [copy["shard"] for copy in copies]

        return eventually(shards, "the copies are alike", PATIENCE_SECONDS)

    def redis(self, user):
        password = (self.stack.home / "secrets" / f"redis-{user}").read_text().strip()
        port = int((self.stack.home / "ports" / "redis").read_text())
        return Redis("127.0.0.1", port, username=user, password=password, protocol=2)

    @contextmanager
    def sql(self):
        """Gives a function that runs statements, all in one session."""
        command = ["psql", self.stack._postgres(), "-qtAX", "-v", "ON_ERROR_STOP=1"]
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
        with subprocess.Popen(command, **pipes) as psql:

            def run(statements):
                print(f"{statements};\n\\echo done", file=psql.stdin, flush=True)
                assert "done\n" in iter(psql.stdout.readline, ""), statements

            yield run


class Operator(Device):
    """A browser with the studio's overview. It counts clicks."""

    def __init__(self, context, studio):
        super().__init__(context, studio.url, None, "operator")
        self.clicks = 0
        self.page.goto(studio.url)

    def press(self, role, name, within=None):
        self.clicks += 1
        exact = not isinstance(name, re.Pattern)
        (within or self.page).get_by_role(role, name=name, exact=exact).first.click()

    def view(self, fragment):
        self.page.evaluate("fragment => location.hash = fragment", fragment)

    def table(self, name):
        return self.page.get_by_role("table", name=name, exact=True)

    def lines(self, table):
        return self.table(table).locator("tbody tr")

    def says(self, text):
        return self.page.get_by_text(text).first

    def type(self, label, text):
        self.page.get_by_label(label).fill(text)
        self.page.get_by_label(label).press("Enter")
