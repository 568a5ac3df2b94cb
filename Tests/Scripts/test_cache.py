"""The build cache saves work, and whatever state it is in, the result is that of a clean build."""

import os
import shutil
import signal
import subprocess

import pytest
from programs import PATIENCE_SECONDS, TODAY, environment, output, run
from waiting import eventually

COPYING = """
. "$0/scripts/lib.sh"
cd "$ROOT"
copy_inputs() { hash_files source; }
copy_make() { echo making; eval "${DURING:-}"; cp source "$1/result"; }
copy_install() { copy_folder "$1" .build/copy --delete; }
cached copy
"""

MANIFEST = """// swift-tools-version: 6.1
import PackageDescription
let package = Package(name: "larder", targets: [
    .target(name: "Words", path: "Shared/Words"),
    .executableTarget(name: "say", dependencies: ["Words"], path: "Services", swiftSettings: []),
])
"""
PACKAGE = {
    "Package.swift": MANIFEST,
    "Shared/Words/Word.swift": 'public func word() -> String { "milk" }\n',
    "Services/main.swift": 'import Words\n#if LOUD\nprint("!")\n#endif\nprint(word())\n',
}


class Checkout:
    """Has the project's scripts, and shares a cache with the others in its parent folder."""

    def __init__(self, root, files):
        self.root = root
        self.cache = root.parent / "cache" / "larder" / "build"
        self.variables = {"XDG_CACHE_HOME": str(root.parent / "cache")}
        shutil.copytree(TODAY.root / "scripts", root / "scripts")
        (root / "Tests").mkdir()
        stamp = "Shared/Cluster/Launch/stamp-commit"
        for path, text in {stamp: (TODAY.root / stamp).read_text(), **files}.items():
            self.write(path, text)

    def write(self, path, text):
        """With always the same date, so that only the contents tell a change."""
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text)
        os.utime(self.root / path, (1e9, 1e9))

    def start(self, *command, **variables):
        settings = environment(self.variables | variables)
        return subprocess.Popen(
            command, env=settings, stdout=subprocess.PIPE, text=True, start_new_session=True
        )

    def try_copy(self, **variables):
        return run("bash", "-c", COPYING, self.root, variables=self.variables | variables)

    def copy(self, **variables):
        """Checks the result, and returns whether it had to be made."""
        said = output(self.try_copy(**variables))
        installed = {file.name: file.read_text() for file in (self.root / ".build/copy").iterdir()}
        assert installed == {"result": (self.root / "source").read_text()}
        return "making" in said

    @property
    def compiler(self):
        return self.root / "scripts/build-swift", "programs", "release"

    def compile_and_run(self):
        output(run(*self.compiler, variables=self.variables))
        return output(run(self.root / ".build/release/say")).split()


@pytest.fixture
def first(tmp_path):
    return Checkout(tmp_path / "first", {"source": "one", **PACKAGE})


@pytest.fixture
def second(tmp_path):
    return Checkout(tmp_path / "second clone", {"source": "one", **PACKAGE})


def test_another_checkout_and_an_earlier_branch_make_nothing_again(first, second):
    assert first.copy() and not second.copy()
    second.write("source", "two")
    assert second.copy()
    second.write("source", "one")
    assert not second.copy()


@pytest.mark.parametrize(
    "damage",
    ["printf two >files/result", "rm files/result", "rm -r files", ">files/more", "rm checksums"],
)
def test_a_damaged_entry_is_made_again(first, second, damage):
    first.copy()
    subprocess.run(damage, shell=True, cwd=next(first.cache.glob("*/files")).parent, check=True)
    assert second.copy()


@pytest.mark.parametrize("ending", ["false", "kill -KILL $BASHPID"])
def test_a_build_that_fails_or_is_killed_is_not_kept(first, ending):
    assert first.try_copy(DURING=f'echo half >"$1/result"; {ending}').returncode != 0
    assert first.copy()


def test_an_edit_during_a_build_does_not_reach_another_checkout(first, second):
    first.copy(DURING="echo two >source")
    assert second.copy()


def test_of_two_builds_at_once_one_waits_and_clearing_disturbs_neither(first, second):
    until_told = "await 60 go test -e go"
    with first.start("bash", "-c", COPYING, first.root, DURING=until_told) as making:
        assert making.stdout.readline() == "making\n"
        with second.start("bash", "-c", COPYING, second.root) as waiting:
            assert "waiting for another build" in waiting.stdout.readline()
            output(run(first.root / "scripts/cache", "clear", variables=first.variables))
            first.write("go", "")
            assert waiting.stdout.read() == ""
    assert making.returncode == waiting.returncode == 0
    assert (second.root / ".build/copy/result").read_text() == "one"


def test_the_least_recently_used_entry_makes_room_and_clearing_leaves_none(first):
    made = []
    for letter in "abacab":
        first.write("source", letter * 900_000)
        made.append(first.copy(LARDER_CACHE_MB="2"))
    assert made == [True, True, False, True, False, True]
    output(run(first.root / "scripts/cache", "clear", variables=first.variables))
    assert list(first.cache.iterdir()) == []


def test_turned_off_or_out_of_reach_it_is_neither_read_nor_written(first, second):
    assert first.copy(LARDER_CACHE="off") and not first.cache.exists()
    assert first.copy()
    assert second.copy(XDG_CACHE_HOME=str(second.root / "source"))


@pytest.mark.parametrize("name", ["LARDER_CACHE", "LARDER_CACHE_MB"])
def test_a_wrong_setting_is_named(first, name):
    done = first.try_copy(**{name: "lots"})
    assert done.returncode == 1 and done.stderr.startswith(f"error: {name} is ")


def test_swift_reuses_unchanged_modules_and_notices_every_change(first, second):
    assert first.compile_and_run() == second.compile_and_run() == ["milk"]
    assert not (second.root / ".build/build.log").exists()
    [words] = first.cache.glob("workspace-*/files/scratch/release/Words.build/Word.swift.o")
    compiled = words.stat()

    second.write("Services/Own.swift", 'func word() -> String { let unused = 1; return "rice" }\n')
    assert second.compile_and_run() == ["rice"]
    assert "never used" in (second.root / ".build/release/warnings.txt").read_text()

    first.write("Services/main.swift", 'print("killed")\n')
    with first.start(*first.compiler) as killed:
        journal = words.parents[2] / "build.db-journal"
        eventually(journal.exists, "the build has begun", PATIENCE_SECONDS)
        os.killpg(killed.pid, signal.SIGKILL)

    (second.root / "Services/Own.swift").unlink()
    second.write("Package.swift", MANIFEST.replace("[]", '[.define("LOUD")]'))
    assert second.compile_and_run() == ["!", "milk"]
    assert (second.root / ".build/release/warnings.txt").read_text() == ""
    assert words.stat().st_mtime_ns == compiled.st_mtime_ns

    # SwiftPM itself compares only sizes and dates.
    words.write_bytes(bytes(compiled.st_size))
    os.utime(words, ns=(compiled.st_atime_ns, compiled.st_mtime_ns))
    first.write("Services/main.swift", "import Words\nprint(word(), 2)\n")
    assert first.compile_and_run() == ["milk", "2"]

    first.write("Services/main.swift", "import Words\n")
    without = MANIFEST.replace('["Words"]', "[]").replace("    .target(", "//")
    first.write("Package.swift", without)
    done = run(*first.compiler, variables=first.variables)
    assert done.returncode == 1 and "main.swift imports Words" in done.stderr, done.stderr


@pytest.mark.parametrize(
    ("module", "level"), [("X509", "-Onone"), ("Crypto", "-O"), ("ConfigurationFile", "-O")]
)
def test_only_listed_modules_are_left_unoptimised(first, module, level):
    wrapper, source = first.root / "scripts/swiftc-wrapper", first.root / "Services/main.swift"
    options = ["-module-name", module, "-c", "-wmo", "-O", "-driver-print-jobs"]
    jobs = output(run(wrapper, *options, source, variables={"SWIFT_EXEC_MANIFEST": "swiftc"}))
    assert [word for word in jobs.split() if word.startswith("-O")] == [level]
