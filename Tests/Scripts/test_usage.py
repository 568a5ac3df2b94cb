"""The two main scripts answer a wrong call, or one for help, before they install or build."""

import re

import pytest
from programs import TODAY, output, run

# Whatever installs or builds would fail with this.
NO_BUILD = {"LARDER_CACHE": "invalid"}


@pytest.mark.parametrize("script", ["scripts/up", "scripts/test"])
def test_help_shows_the_calls(script):
    assert f"  {script} --" in output(run(TODAY.root / script, "--help", variables=NO_BUILD))


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        ("--repeat=2 WebAssembly", "usage: scripts/test --repeat N"),
        ("--quick Ring", "--quick takes no arguments"),
        ("--repeat 0 WebAssembly", "N from 1 to 9999"),
        ("--repeat 2 Nothing", "no tests are called Nothing"),
        ("--repeat 2 WebAssembly pattern", "take no pattern"),
    ],
)
def test_wrong_arguments_of_the_tests_are_refused(arguments, reason):
    done = run(TODAY.root / "scripts/test", *arguments.split(), variables=NO_BUILD)
    assert done.returncode == 1 and reason in done.stderr, done.stderr


def test_the_readme_has_a_line_for_every_script():
    scripts = TODAY.root / "scripts"
    table = (scripts / "README.md").read_text().split("\n## ")[0]
    listed = re.findall(r"(?m)^\| `([\w.-]+)/?` \|", table)
    assert sorted([*listed, "README.md"]) == sorted(path.name for path in scripts.iterdir())


@pytest.mark.parametrize("arguments", ["--dry-run", "--wipe --dry-run"])
def test_down_does_nothing_after_a_wrong_option(tmp_path, arguments):
    home = {"LARDER_HOME": str(tmp_path / "home")}
    done = run(TODAY.root / "scripts/down", *arguments.split(), variables=home)
    assert done.returncode == 1 and "there is --wipe" in done.stderr, done.stderr
