"""What the scripts make of several machines. Tests/Deployments runs them."""

import shutil

import pytest
from programs import TODAY
from test_compose_env import call, execute, write
from test_compose_env import folder as folder

MACHINES = "LARDER_MACHINES=10.0.0.1,10.0.0.2,10.0.0.3,10.0.0.4\n"


@pytest.mark.parametrize(
    ("own", "servers"), [(2, "redis-2 sentinel-2 postgres-z2"), (4, "postgres-z1-b")]
)
def test_a_machine_runs_only_the_servers_of_its_place(folder, own, servers):
    write(folder, f"{MACHINES}LARDER_MACHINE=10.0.0.{own}\nLARDER_POSTGRES_Z3=postgres-z1\n")
    assert call(folder, "eval", 'wanted "${SERVERS[@]}" | xargs') == servers
    assert call(folder, "postgres_of", "z3") == "10.0.0.3:5432"


@pytest.mark.parametrize(
    ("command", "reason"),
    [
        ("machine init 10.0.0.1 10.0.0.2", "three to six"),
        ("machine init 10.0.0.1 10.0.0.256 10.0.0.3", "10.0.0.256 is no IPv4 address"),
        ("machine init 10.0.0.1 10.0.0.2 10.0.0.2", "named twice"),
        ("machine file 10.0.0.1 10.0.0.3 10.0.0.2", "must keep its place"),
        ("machine file 10.0.0.9 10.0.0.2 10.0.0.3", "10.0.0.1, is missing"),
        ("machine join up", "no readable file"),
        ("machine restore nowhere 10.0.0.1 10.0.0.2 10.0.0.3", "nowhere is no folder"),
        ("up ring-router=11", "runs 1 to 10"),
        ("up ring-router=0", "runs 1 to 10"),
        ("up gateway=2", "each gateway needs a port"),
    ],
)
def test_a_mistake_is_named_and_changes_nothing(folder, command, reason):
    shutil.copy(TODAY.root / "compose/machine", folder)
    settings = f"{MACHINES}LARDER_MACHINE=10.0.0.1\n"
    write(folder, settings)
    done = execute(folder, *f"./{command}".split())
    assert done.returncode == 1 and reason in done.stderr, done.stderr
    assert (folder / ".env").read_text() == settings
