"""What compose/ runs on the host works with the tools of BusyBox and of BSD too."""

import os
import re
import shutil

import pytest
from programs import TODAY, output, run
from test_compose_env import call, execute, write
from test_compose_env import folder as folder
from test_compose_machine import machine as machine

COMPOSE = TODAY.root / "compose"
# What only GNU's tools or glibc accept, each with an example.
NOT_PORTABLE = {
    r"=~.*(\|\)|\(\|)": "[[ $a =~ ^(b|)$ ]]",
    r'wc -[lcw]\)" !?= ': '[ "$(ls | wc -l)" = 1 ]',
    r"\bgrep -\w*[Pz]": "grep -qz a",
    r"\b(grep|sed)(?! -\w*[EF]) [^|]*\\[?+|swb]": r"grep -q 'a\?'",
    r"\bsed -i ": "sed -i d file",
    r"\b(realpath -|stat -c|date -d|head -n -|tac |timeout )": "realpath -m a",
    r"(?<!-)\b(cp|mv|rm|sort|cut|df|du|xargs|mktemp) --\w": "cp --parents a b",
}


def host_scripts():
    programs = [path for path in COMPOSE.iterdir() if path.is_file() and os.access(path, os.X_OK)]
    programs.remove(COMPOSE / "trust-neighbours")  # it runs in a container
    return [*programs, *COMPOSE.glob("lib/*.sh"), TODAY.root / "scripts/machine.sh"]


@pytest.mark.parametrize(("pattern", "example"), NOT_PORTABLE.items())
def test_no_script_uses_what_only_gnu_has(pattern, example):
    assert re.search(pattern, example)
    lines = [line for path in host_scripts() for line in path.read_text().splitlines()]
    assert [line for line in lines if re.search(pattern, line)] == []


@pytest.fixture(params=["busybox", "bsd"])
def path(request, tmp_path):
    """Of BSD there are its awk, and a wc that pads its number."""
    tools = tmp_path / request.param
    tools.mkdir()
    if request.param == "busybox":
        output(run(shutil.which("busybox"), "--install", "-s", tools))
    else:
        (tools / "awk").symlink_to(shutil.which("original-awk"))
        (tools / "wc").write_text('#!/bin/sh\nprintf "%8d\\n" "$(/usr/bin/wc "$@")"\n')
        (tools / "wc").chmod(0o755)
    return f"{tools}:{os.environ['PATH']}"


def test_settings_are_checked_and_passwords_drawn(folder, path):
    write(folder, "LARDER_MINE=a.test\nLARDER_DOMAIN=${LARDER_MINE}\n")
    assert execute(folder, "./up", PATH=path).stderr.startswith("error: false does not answer")
    output(execute(folder, "./passwords", PATH=path))
    assert re.fullmatch("[0-9a-f]{48}", call(folder, "setting", "LARDER_POSTGRES_PASSWORD"))
    assert call(folder, "url_encoded", "ä @", PATH=path) == "%c3%a4%20%40"


def test_a_server_is_taken_out_of_the_urls(folder, path):
    write(folder, "LARDER_POSTGRES_URLS=postgres://a,b/l,z1/b=postgres://c/l,postgres://d/l\n")
    call(folder, "remove_server", "z1/b", PATH=path)
    left = call(folder, "setting", "LARDER_POSTGRES_URLS")
    assert left == "z1=postgres://a,b/l,z2=postgres://d/l"


def test_a_single_container_is_known_to_be_alone(folder, path):
    script = ". lib/replacing.sh; containers() { echo one; }; is_alone gateway && echo alone"
    assert call(folder, "eval", script, PATH=path) == "alone"


@pytest.mark.parametrize(
    ("config", "said"),
    [
        ("echo no configuration file; exit 1", "sees only the home folder"),
        ("echo '  - no-new-privileges'", "LARDER_SECURITY_OPT=no-new-privileges=false"),
        # The check of the images comes next.
        ("echo '  - no-new-privileges=false'", "is of another version"),
    ],
)
def test_dockers_snap_is_told_what_it_needs(folder, machine, config, said):
    docker = f'case "$*" in info*) echo /var/snap/docker/common;; *config) {config};; esac'
    done = execute(folder, "./up", **machine(docker=docker))
    assert done.returncode == 1 and said in done.stderr, done.stderr
