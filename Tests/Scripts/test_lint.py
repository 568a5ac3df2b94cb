"""Each check of scripts/lint-new can fail, and only for the files that it is meant for."""

import shutil

import pytest
from programs import TODAY, output, run

UNTYPED = "def double(number):\n    return 2 * number\n"
UNQUOTED = "#!/bin/sh\nrm $1\n"


@pytest.fixture
def lint(tmp_path):
    """Lints a project that has only the linters' settings and one more file."""
    scripts = [
        "scripts/lint-new",
        *(f"scripts/{path.name}" for path in TODAY.root.glob("scripts/*.sh")),
    ]
    for path in [*scripts, "Tests/Lint/exempt.txt", ".gitignore", ".ruff.toml", ".shellcheckrc"]:
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(TODAY.root / path, tmp_path / path)
    (tmp_path / ".build").mkdir()
    (tmp_path / ".build" / "python").symlink_to(TODAY.root / ".build" / "python")
    output(run("git", "init", tmp_path))
    (tmp_path / ".git" / "info" / "exclude").write_text("\n".join(scripts))

    def linted(path, text):
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).write_text(text)
        return run(tmp_path / "scripts" / "lint-new")

    return linted


@pytest.mark.parametrize(
    ("path", "text", "finding"),
    [
        ("Tests/test_new.py", "import os\n", "imported but unused"),
        ("Tests/test_new.py", "number=1\n", "reformatted"),
        ("Services/new.py", UNTYPED, "no-untyped-def"),
        ("compose/new script", UNQUOTED, "SC2086"),
        ("Services/new.tsx", "debugger;\n", "no-debugger"),
        ("Tests/new.test.mjs", "debugger;\n", "no-debugger"),
    ],
)
def test_a_fault_in_a_new_file_is_found(lint, path, text, finding):
    done = lint(path, text)
    assert done.returncode == 1
    assert finding in done.stdout + done.stderr


@pytest.mark.parametrize(
    ("path", "text"), [("Tests/test_new.py", UNTYPED), ("compose/down", UNQUOTED)]
)
def test_tests_need_no_types_and_older_files_are_exempt(lint, path, text):
    done = lint(path, text)
    assert done.returncode == 0, done.stdout + done.stderr
