"""The scripts in compose/ read and write .env as Docker Compose does."""

import os
import shutil
import subprocess

import pytest
from programs import TODAY

# A file, and the value of V that `docker compose config` shows for it (Compose 5.5).
FILES = [
    ("V=a\n", "a"),
    ("V=a", "a"),
    ("W=b\r\nV=a\r\n", "a"),
    ("\ufeffV=a\n", "a"),
    ("# V=b\n\n  export  V = a \n", "a"),
    ("V: a\n", "a"),
    ("V=b\nV=a\n", "a"),
    ("V=\nW=b\n", ""),
    ("V\nW=b\n", ""),
    ("a-b.c=1\nV=ä b=c\n", "ä b=c"),
    ("V=a # comment\n", "a"),
    ("V=a#b\n", "a#b"),
    ('V="a # b" # comment\r\n', "a # b"),
    ("V='a b'\r\n", "a b"),
    ("V=it's\n", "it's"),
    (r"V='it\'s $W \n'", r"it's $W \n"),
    (r'V="\"a\"\t\\n \$W \q"', '"a"\t\\n $W \\q'),
    (r"V=a\nb", r"a\nb"),
    ('V="a\nW=b"\n', "a\nW=b"),
    ('V=a\nW="b\nV=c"\n', "a"),
    ('W=b\nV="$W ${W}c $$W $5 $"', "b bc $W $5 $"),
    ("V=$W\nW=b\n", ""),
    ("W=\nV=${W:-a}${W-b}${X-c}${W:+d}${W+e}${X+f}", "ace"),
    ("W=b\nV=${X:-${Y:-$W}}c}${W:?needed}", "bc}b"),
    ("OUTER=file\nV=$OUTER", "environment"),
]
BROKEN = [
    ('W=b\nV="a\n', "line 2: the quote of V is not closed"),
    ("V=pa${word", "line 1: a ${ in V is not closed"),
    ("V=${W/a/b}", "line 1: V has an invalid"),
    ("V=${W:?set it}", "line 1: W needs a value: set it"),
    ('W="a\nb"\nnot a=setting\n', "line 3: expected NAME=value"),
]
WRITTEN = ["a", "", "a b ", "a #b", "it's", '"', "$W ${W}", "a\\", "\\$", "a\nb"]


@pytest.fixture
def folder(tmp_path):
    shutil.copytree(TODAY.root / "compose" / "lib", tmp_path / "lib")
    for pattern in "passwords", "up", "restore", "*.yaml":
        for file in (TODAY.root / "compose").glob(pattern):
            shutil.copy(file, tmp_path)
    return tmp_path


def execute(folder, *command, **variables):
    # `false` is an engine without volumes, which does not answer.
    environment = {"PATH": os.environ["PATH"], "CONTAINER_ENGINE": "false", "OUTER": "environment"}
    return subprocess.run(
        command, cwd=folder, env=environment | variables, capture_output=True, text=True, timeout=30
    )


def call(folder, *words, **variables):
    done = execute(folder, "bash", "-c", '. lib/common.sh; "$@"', "bash", *words, **variables)
    assert done.returncode == 0, done.stderr
    return done.stdout.removesuffix("\n")


def write(folder, text):
    (folder / ".env").write_bytes(text.encode())


@pytest.mark.parametrize(("text", "value"), FILES)
def test_a_setting_has_the_value_that_compose_gives_it(folder, text, value):
    write(folder, text)
    assert call(folder, "setting", "V") == value


@pytest.mark.parametrize(("text", "reason"), BROKEN)
def test_a_file_that_compose_refuses_is_refused_with_its_line(folder, text, reason):
    write(folder, text)
    done = execute(folder, "./passwords")
    assert done.returncode == 1
    assert reason in done.stderr
    assert (folder / ".env").read_text() == text


def test_the_environment_comes_first_but_names_no_servers(folder):
    write(folder, "V=file\n")
    assert call(folder, "setting", "V", V="environment") == "environment"
    assert call(folder, "setting", "V", "default", V="") == "default"
    assert call(folder, "wanted", "redis", LARDER_REDIS_URL="redis://127.0.0.1") == "redis"


@pytest.mark.parametrize(
    ("text", "seconds"),
    [("LARDER_SYNC_WAIT_SECONDS=5", "120"), ("LARDER_START_WAIT_SECONDS=60", "60")],
)
def test_the_start_timeout_has_a_setting_of_its_own(folder, text, seconds):
    write(folder, text)
    assert call(folder, "eval", '. lib/starting.sh; echo "$WAIT_SECONDS"') == seconds


@pytest.mark.parametrize("value", WRITTEN)
def test_what_is_written_is_read_again(folder, value):
    write(folder, "W=b")
    call(folder, "change_env", f"V={value}")
    assert [call(folder, "setting", name) for name in "VW"] == [value, "b"]


def test_servers_that_are_added_and_removed_get_and_lose_their_containers(folder):
    def wanted():
        return call(folder, "eval", 'wanted "${POSTGRES_SERVICES[@]}"').split()

    write(folder, "")
    for server in ["z1/b", "z2/b=db4.example"]:
        call(folder, "add_server", server)
    call(folder, "remove_server", "z1")
    assert wanted() == ["postgres-z2", "postgres-z3", "postgres-z1-b"]
    assert call(folder, "postgres_of", "z2/b") == "db4.example"
    call(folder, "add_server", "z1")
    call(folder, "remove_server", "z1/b")
    assert wanted() == ["postgres-z1", "postgres-z2", "postgres-z3"]


def test_existing_servers_keep_their_names_when_one_is_removed(folder):
    write(folder, "LARDER_POSTGRES_URLS=postgres://a/db?x=y,postgres://b,c/db,postgres://d\n")
    call(folder, "add_server", "z1/b=postgres://e")
    call(folder, "remove_server", "z1")
    urls = call(folder, "setting", "LARDER_POSTGRES_URLS")
    assert urls == "z2=postgres://b,c/db,z3=postgres://d,z1/b=postgres://e"


def test_a_change_keeps_other_lines_and_their_endings(folder):
    write(folder, '# mine\r\nexport V="1" # old\r\nW="a\r\nV=b"\r\nV=2\r\nX=3\r\nY=4')
    call(folder, "change_env", "V=5", "X", "Z=6")
    assert (folder / ".env").read_bytes() == b'# mine\r\nV=5\r\nW="a\r\nV=b"\r\nY=4\r\nZ=6\r\n'
    assert (folder / ".env").stat().st_mode & 0o777 == 0o600


def test_passwords_are_added_to_a_file_without_a_last_newline_and_given_ones_stay(folder):
    write(folder, "export LARDER_POSTGRES_PASSWORD='mine'\nLARDER_REGISTRATION=open")
    assert execute(folder, "./passwords").returncode == 0
    assert "\nLARDER_REGISTRATION=open\n" in (folder / ".env").read_text()
    assert call(folder, "setting", "LARDER_POSTGRES_PASSWORD") == "mine"
    assert len(call(folder, "setting", "LARDER_REDIS_GATEWAY_PASSWORD")) == 48


@pytest.mark.parametrize(
    ("text", "servers"),
    [
        ("", "redis postgres-z1 postgres-z2"),
        ("LARDER_POSTGRES_Z2=postgres-z1\r\n", "redis postgres-z1"),
        ("LARDER_REDIS_URL=redis://other\n", "postgres-z1 postgres-z2"),
        ("LARDER_REDIS_MODE=sentinel", "redis-1 sentinel-1 postgres-z1 postgres-z2"),
        ("LARDER_REDIS_MODE=cluster", "cluster-1 postgres-z1 postgres-z2"),
        ("LARDER_REDIS_MODE=cluster\nLARDER_REDIS_URL=redis://other", "postgres-z1 postgres-z2"),
        ("LARDER_POSTGRES_URLS=postgresql://other\nLARDER_DOMAIN=nas.test", "redis caddy"),
    ],
)
def test_the_settings_choose_the_servers(folder, text, servers):
    write(folder, text)
    redis = ["redis", "redis-1", "sentinel-1", "cluster-1"]
    asked = call(folder, "wanted", *redis, "postgres-z1", "postgres-z2", "caddy")
    assert asked.split() == servers.split()


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("LARDER_REDIS_URL=redis://:secret@localhost:6379", "names localhost"),
        ("LARDER_POSTGRES_URLS=z1=postgresql://127.0.0.1/larder", "names 127.0.0.1"),
        ("LARDER_REDIS_MODE=clustered", "single, sentinel or cluster, not clustered"),
        ("LARDER_START_WAIT_SECONDS=soon", "not a number of seconds"),
        ("LARDER_REDIS_URL=redis://localhost.example.org", "false does not answer"),
    ],
)
def test_up_says_what_cannot_work(folder, text, reason):
    write(folder, text)
    done = execute(folder, "./up")
    assert done.returncode == 1
    assert reason in done.stderr
