"""The bridge's example for Python."""

import subprocess
import sys

from api import Person
from deployment import deployed
from programs import PATIENCE_SECONDS, TODAY
from waiting import equals

EXAMPLE = TODAY.root / "Services" / "Bridge" / "Examples" / "list.py"


def test_the_example_makes_up_for_a_change_that_is_never_passed_on(tmp_path):
    with deployed(TODAY) as servers, (tmp_path / "shown").open("w") as shown:
        servers.up()
        servers.wait_serving()
        servers.stop("sync-batcher")
        anna = Person.register(servers.url, "anna")
        groceries = anna.create_list("Groceries")
        anna.add(groceries, "bread")
        command = [sys.executable, EXAMPLE, servers.url, anna.username, anna.password, groceries]
        example = subprocess.Popen(command, stdout=shown)
        read = (tmp_path / "shown").read_text
        try:
            equals(read, "bread\n", "the list is shown", PATIENCE_SECONDS)
            anna.add(groceries, "rice")
            equals(read, "bread\nbread rice\n", "a digest brings the rice", PATIENCE_SECONDS)
        finally:
            example.kill()
            example.wait()
