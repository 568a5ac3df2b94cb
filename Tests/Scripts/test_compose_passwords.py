"""How containers come by their passwords and their servers' addresses."""

import os
import subprocess

import pytest
from programs import TODAY

COMPOSE = TODAY.root / "compose"
REDIS = {"LARDER_REDIS_SCHEME": "redis", "LARDER_REDIS_HOSTS": "redis:6379"}
POSTGRES = {"LARDER_POSTGRES_USER": "u", "LARDER_POSTGRES_PASSWORD": "p"}
ZONES = {f"LARDER_POSTGRES_Z{zone}": f"h{zone}" for zone in "123"}


@pytest.fixture
def start(tmp_path):
    """Starts a command as in a container. Only the image has the groups, so chgrp is `true`."""
    (tmp_path / "secrets").mkdir()
    (tmp_path / "chgrp").symlink_to("/bin/true")
    common = {
        "PATH": f"{tmp_path}:{os.environ['PATH']}",
        "LARDER_SECRETS_FOLDER": str(tmp_path / "secrets"),
    }

    def started(command, **variables):
        return subprocess.Popen(
            command, cwd=COMPOSE, env=common | variables, stdout=subprocess.PIPE, text=True
        )

    return started


def server(kind, variable):
    return ["servers/with-passwords", kind, "printenv", variable]


def program(variable):
    return ["sh", "-euc", f". servers/defaults.sh; . programs/addresses.sh; printenv {variable}"]


def said(process):
    output = process.communicate(timeout=30)[0]
    assert process.returncode == 0
    return output.strip()


def test_servers_that_start_at_once_agree_with_a_program_that_was_first(start, tmp_path):
    waiting = start(program("LARDER_REDIS_URL"), LARDER_REDIS_USER="ring-router", **REDIS)
    asking = server("redis", "LARDER_REDIS_RING_ROUTER_PASSWORD")
    empty = {"LARDER_REDIS_RING_ROUTER_PASSWORD": "", "LARDER_REDIS_BULL_PASSWORD": ""}
    [password] = {said(process) for process in [start(asking, **empty) for _ in range(6)]}
    assert len(password) == 48
    assert said(waiting) == f"redis://ring-router:{password}@redis:6379"
    assert said(start(asking, **empty)) == password
    files = list((tmp_path / "secrets").iterdir())
    assert len({file.read_text() for file in files}) == len(files) == 2
    assert not any(file.stat().st_mode & 0o007 for file in files)


def test_a_given_password_needs_no_volume_and_comes_before_a_kept_one(start):
    asking = server("postgres", "LARDER_POSTGRES_PASSWORD")
    assert said(start(asking, LARDER_SECRETS_FOLDER="/absent", **POSTGRES)) == "p"
    assert said(start(asking, LARDER_POSTGRES_PASSWORD="")) != "p"
    assert said(start(asking, **POSTGRES)) == "p"


@pytest.mark.parametrize(
    ("variables", "servers"),
    [
        ({}, "z1=h1 z2=h2 z3=h3"),
        ({"LARDER_WITHOUT_Z1": "", "LARDER_POSTGRES_Z1_B": "b"}, "z2=h2 z3=h3 z1/b=b"),
        (
            {
                "LARDER_WITHOUT_Z1": "${LARDER_WITHOUT_Z1-unset}",
                "LARDER_POSTGRES_URLS": "${LARDER_POSTGRES_URLS:-}",
                "LARDER_POSTGRES_Z2": "${LARDER_POSTGRES_Z2:-postgres-z2}",
            },
            "z1=h1 z2=postgres-z2 z3=h3",
        ),
    ],
)
def test_the_settings_make_the_list_of_postgres_servers(start, variables, servers):
    urls = said(start(program("LARDER_POSTGRES_URLS"), **(POSTGRES | ZONES | variables)))
    assert urls == "".join(
        f"{s.replace('=', '=postgresql://u:p@')}/larder," for s in servers.split()
    )


def test_a_whole_address_stays_as_it_is(start):
    url = "rediss://:a$b${c}@other"
    given = {"LARDER_REDIS_URL": url, "LARDER_REDIS_USER": "gateway"}
    assert said(start(program("LARDER_REDIS_URL"), **given, **REDIS)) == url
