"""A host that cannot build is told what to do, before anything is installed or compiled."""

import shutil
from pathlib import Path

import pytest
from programs import TODAY, output
from test_compose_env import execute
from test_compose_machine import machine as machine

TESTED = (TODAY.root / ".swift-version").read_text().strip()
SWIFTC = shutil.which("swiftc")
DEBIAN_12 = 'ID=debian\nVERSION_ID="12"\nVERSION_CODENAME=bookworm\n'


def swiftc(version, otherwise=f'exec {SWIFTC} "$@"'):
    return f'if [ "$1" = --version ]; then echo "Swift version {version} (x)"; else {otherwise}; fi'


@pytest.fixture
def start(tmp_path, machine):
    """Runs a script on a host that lacks all packages, and where installing them ends it."""
    for name in "compose", "scripts":
        shutil.copytree(TODAY.root / name, tmp_path / name, ignore=shutil.ignore_patterns(".env*"))
    shutil.copy(TODAY.root / ".swift-version", tmp_path)
    reader = tmp_path / "scripts/machine.sh"
    reader.write_text(reader.read_text().replace("/etc/os-release", f"{tmp_path}/os-release"))

    def run_script(command, system=DEBIAN_12, without="", **programs):
        (tmp_path / "os-release").write_text(system)
        usual = {
            "swift": "",
            "swiftc": swiftc(TESTED),
            "dpkg_query": "exit 1",
            "apt_get": "exit 9",
            "id": "echo 0",
        }
        variables = machine(**usual | programs)
        if without:
            Path(variables["PATH"], without).unlink(missing_ok=True)
        return execute(tmp_path, *command.split(), HOME=str(tmp_path), **variables)

    return run_script


@pytest.mark.parametrize("command", ["scripts/up", "scripts/test --quick"])
@pytest.mark.parametrize(
    ("host", "said"),
    [
        ({"swiftc": swiftc("6.2.4")}, f"swiftly install {TESTED}"),
        ({"swiftc": "echo no such toolchain; exit 1"}, "does not run here: no such toolchain"),
        ({"swiftc": swiftc(TESTED, """echo '"runtimeResourcePath": "/tmp"'""")}, "web app"),
        ({"swiftc": swiftc(TESTED, "echo")}, "does not say where its toolchain is"),
        ({"system": 'ID=ubuntu\nVERSION_ID="22.04"\n'}, "24.04 or later"),
        ({"system": "ID=fedora\n", "without": "apt-get"}, "use compose/up"),
        ({"node": "echo v16.20.0"}, "Node.js 18"),
        ({"df": "echo; echo disk 0 0 1024"}, "1 MB are free"),
        ({"id": "echo 1000", "without": "sudo"}, "As root, run: apt-get install"),
        ({"id": "echo 1000", "sudo": "exit 1"}, "As root, run: apt-get install"),
        ({"grep": 'exec busybox grep "$@"'}, "needs GNU"),
    ],
)
def test_a_host_that_cannot_build_is_refused_first(start, command, host, said):
    done = start(command, **host)
    assert done.returncode == 1 and said in done.stderr, done.stderr
    assert "installing" not in done.stdout


@pytest.mark.parametrize(
    ("host", "warnings"),
    [({}, 0), ({"swiftc": swiftc("6.4")}, 1), ({"system": "ID=debian\n"}, 1)],
)
def test_an_untested_host_is_warned_and_goes_on(start, host, warnings):
    done = start("scripts/up", **host)
    assert done.stderr.count("warning: Larder is tested") == warnings
    assert "installing" in done.stdout


def test_ubuntu_is_sent_to_the_tests_without_browsers(start):
    ubuntu = 'ID=ubuntu\nVERSION_ID="24.04"\n'
    assert "Run scripts/test --quick" in start("scripts/test", ubuntu).stderr
    said = start("scripts/test --quick", ubuntu).stdout
    assert "installing" in said and "chromium" not in said


@pytest.mark.parametrize(
    "host",
    [
        {"swiftc": swiftc("6.4")},
        {"without": "swiftc"},
        {"system": "ID=ubuntu\n"},
        {"id": "echo 1000", "sudo": "exit 1"},
    ],
)
def test_other_hosts_compile_in_a_container_from_a_file_in_the_checkout(start, tmp_path, host):
    docker = f'case $1 in info) echo {8 << 30} /none;; build) realpath -e "$5";; esac'
    said = output(start("compose/build-image larder", docker=docker, **host)).splitlines()
    assert said[0].startswith("compiling in a container")
    file = Path(said[1])
    assert file.parent == tmp_path / "compose" and not file.exists()


def test_an_engine_that_hangs_is_named_while_it_hangs(start, tmp_path):
    """The stand-in goes on only once the warning is printed."""
    log = tmp_path / "log"
    script = tmp_path / "logged"
    script.write_text(f"compose/up 2>{log}")
    docker = f"timeout 20 sh -c 'until grep -q warning {log}; do sleep 0.1; done' && echo stopped"
    assert start(f"sh {script}", docker=f"{docker}; exit 1").returncode == 1
    warning, error = log.read_text().splitlines()[:2]
    assert warning.startswith("warning: still waiting for docker")
    assert error == "error: docker does not answer: stopped"


def test_the_tested_host_compiles_the_image_itself(start):
    assert "installing" in start("compose/build-image larder", docker="").stdout


@pytest.mark.parametrize("file", ["compose/Containerfile", ".github/workflows/test.yaml"])
def test_containers_have_the_tested_swift(file):
    assert f"swift:{TESTED}-bookworm" in (TODAY.root / file).read_text()
