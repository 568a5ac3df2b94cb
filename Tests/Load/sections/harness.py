"""What the scripts of this folder share. ScriptSections.swift starts the servers, describes them in
the first argument, and reads a figure from each line of the output."""

import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from types import SimpleNamespace

from api import Person, ask
from programs import Build

ORDERS = json.loads(sys.argv[1], object_hook=lambda fields: SimpleNamespace(**fields))
ROUNDS = range(ORDERS.rounds)
RELEASE = Build(Path(ORDERS.release).resolve().parents[1]) if ORDERS.release else None
# The delay of a distant server.
EACH_WAY_SECONDS = 0.02
_temporary = tempfile.TemporaryDirectory()
FOLDER = Path(_temporary.name)


def report(label, values, unit, peer=None, peer_values=None, most=None):
    """`most` is a ratio if there is a peer."""
    figure = {"label": label, "value": statistics.median(values), "unit": unit, "most": most}
    if peer:
        figure |= {"peer": peer, "peerValue": statistics.median(peer_values)}
    print(json.dumps(figure), flush=True)


def milliseconds(work, *arguments):
    start = time.perf_counter()
    work(*arguments)
    return (time.perf_counter() - start) * 1e3


def cpu_milliseconds(process):
    """With the children that have ended."""
    fields = Path(f"/proc/{process}/stat").read_text().rsplit(")", 1)[1].split()
    return sum(map(int, fields[11:15])) * 1e3 / os.sysconf("SC_CLK_TCK")


def names(count):
    """Of as many different things."""
    letters = str.maketrans("0123456789", "abcdefghij")
    return [f"thing {str(number).translate(letters)}" for number in range(count)]


class Account:
    """A new account, which uses the API and the command line."""

    def __init__(self, stack):
        self.stack, self.person = stack, Person.register(stack.url, "bench")
        self.call = self.person.call
        self.larder("login", self.person.username)

    def larder(self, *arguments, device="first"):
        variables = {
            "LARDER_SERVER": self.stack.url,
            "LARDER_DATA": FOLDER / f"{self.person.username}-{device}",
            "LARDER_PASSWORD": self.person.password,
        }
        done = subprocess.run([self.stack.larder, *arguments], env=variables, capture_output=True)
        assert done.returncode == 0, done.stderr
        return done.stdout

    def fill(self, count):
        """Imports a list of items with an amount, a unit and an aisle, and returns its id."""
        file = FOLDER / f"list-{time.monotonic_ns()}.csv"
        rows = "".join(f"{name},2,kg,Pantry\n" for name in names(count))
        file.write_text("Item,Qty,Unit,Category\n" + rows)
        self.larder("import", file)
        return next(
            each["id"]
            for each in json.loads(self.larder("lists", "--json"))["lists"]
            if each["name"] == file.stem
        )

    def send(self, method, path, body=None):
        """Neither repeats the request nor parses the answer."""
        headers = {"Authorization": f"Bearer {self.person.token}"}
        if isinstance(body, bytes):
            headers["Content-Type"] = "image/jpeg"
        status, _, answer = ask(self.stack.url, method, path, body, headers)
        assert status < 300, (method, path, answer)
        return answer
