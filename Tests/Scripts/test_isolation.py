"""Work that grows with a list is not done on an event loop. The kernel's accounting of threads
shows that, however busy the machine is."""

from pathlib import Path

from api import PASSWORD, Person, ask
from deployment import deployed
from programs import TODAY, output, run


def cpu(servers):
    """The nanoseconds of each thread of the services, and whether it is an event loop."""
    found = {}
    for service in servers.services():
        process = (servers.home / "run" / f"{service}.pid").read_text().split()[0]
        for thread in Path(f"/proc/{process}/task").iterdir():
            try:
                is_loop = (thread / "comm").read_text().startswith("NIO-ELT")
                found[thread, is_loop] = int((thread / "schedstat").read_text().split()[0])
            except (FileNotFoundError, ProcessLookupError):
                continue  # An idle thread has ended.
    return found


def test_a_long_list_is_read_off_the_event_loops(tmp_path):
    with deployed(TODAY) as servers:
        servers.up()
        servers.wait_serving()
        anna = Person.register(servers.url, "anna")
        file = tmp_path / "Long.csv"
        file.write_text("Item\n" + "".join(f"thing{number}\n" for number in range(15_000)))
        device = {"SERVER": servers.url, "DATA": str(tmp_path / "data"), "PASSWORD": PASSWORD}
        variables = {f"LARDER_{name}": value for name, value in device.items()}
        for command in ("login", anna.username), ("import", file):
            output(run(TODAY.bin / "larder", *command, variables=variables))
        servers.wait_replicated()

        before = cpu(servers)
        assert len(anna.items(anna.lists()["Long"])) == 15_000
        used = {key: time - before.get(key, 0) for key, time in cpu(servers).items()}
        on_loops = sum(time for (_, is_loop), time in used.items() if is_loop)
        assert 0 < on_loops < sum(used.values()) / 2

        metrics = ask(servers.address("gateway-health"), "GET", "/metrics")[2]
        assert b"larder_event_loop_lag_seconds_count" in metrics
