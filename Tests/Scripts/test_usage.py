"""The two main scripts answer a wrong call, or one for help, before they install or build."""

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
        ("--repeat 0 WebAssembly", "N from 1 to 9999"),
        ("--repeat 2 Nothing", "no tests are called Nothing"),
        ("--repeat 2 WebAssembly pattern", "take no pattern"),
    ],
)
def test_wrong_arguments_of_the_tests_are_refused(arguments, reason):
    done = run(TODAY.root / "scripts/test", *arguments.split(), variables=NO_BUILD)
    assert done.returncode == 1 and reason in done.stderr, done.stderr
