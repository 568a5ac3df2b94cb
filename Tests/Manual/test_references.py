"""The generated references are current, and their generator notices when they are not."""

import os
import subprocess

import pytest
from references import commands, metrics, programs, references, settings, sources
from references.sources import ManualError


@pytest.fixture(scope="module")
def swift():
    return sources.swift_files()


def settings_page(swift, descriptions):
    return settings.page(programs.read("larderd"), programs.read("larder"), swift, descriptions)


def test_the_references_are_current_whatever_the_environment_says(tmp_path):
    variables = {"LARDER_LISTEN": "127.0.0.1:1", "LARDER_SIGNING_KEY": "other.pem", "LC_ALL": "C"}
    done = subprocess.run(
        [sources.ROOT / "scripts/generate-manual.py", "--check"],
        cwd=tmp_path,
        env=os.environ | variables,
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stderr


def test_a_changed_or_missing_page_is_named_with_the_remedy(tmp_path):
    pages = {"a.md": "a", "b.md": "b", "c.md": "c"}
    references.write({"a.md": "a", "b.md": "edited"}, tmp_path)
    with pytest.raises(ManualError, match=r": b\.md, c\.md\. Run scripts/generate-manual\.py"):
        references.check(pages, tmp_path)
    references.write(pages, tmp_path)
    references.check(pages, tmp_path)


def test_a_program_that_is_not_built_is_named_with_the_remedy():
    with pytest.raises(ManualError, match="not-built.*run scripts/build"):
        programs.read("not-built")


@pytest.mark.parametrize(
    ("code", "name"),
    [('let name = "LARDER_NEW"', "LARDER_NEW"), ('process.environment["EDITOR"]', "EDITOR")],
)
def test_a_variable_without_an_option_needs_a_description(swift, code, name):
    with pytest.raises(ManualError, match=f"add {name}$"):
        settings_page(swift | {"Shared/New.swift": code}, sources.descriptions())


def test_the_descriptions_of_compose_must_match_its_variables(swift):
    descriptions = sources.descriptions()
    backups = descriptions["compose"]["Backups"]
    backups["LARDER_GONE"] = backups.pop("LARDER_BACKUP_KEEP")
    with pytest.raises(ManualError, match="add LARDER_BACKUP_KEEP, remove LARDER_GONE$"):
        settings_page(swift, descriptions)


def test_the_defaults_of_compose_are_read():
    yaml = "# ${COMMENT}\na: ${A:-80:80} ${B:-} ${C-unset} $D $$SHELL $${SHELL}"
    assert settings.substitutions(yaml) == {"A": "80:80", "B": "", "C": "", "D": ""}
    with pytest.raises(ManualError, match="two defaults for A"):
        settings.substitutions("${A:-1} ${A:-2}")


@pytest.mark.parametrize(
    ("code", "message"),
    [
        ('Counter(label: "larder_new")', "add larder_new_total$"),
        ("Gauge(label: name)", "cannot tell the name"),
        ('Gauge(label: "larder_new", dimensions: labels)', "cannot tell which labels"),
    ],
)
def test_a_new_metric_is_not_missed(swift, code, message):
    with pytest.raises(ManualError, match=message):
        metrics.page(swift | {"Shared/New.swift": code}, sources.descriptions()["metrics"])


def test_the_description_of_a_removed_metric_must_go(swift):
    described = sources.descriptions()["metrics"] | {"larder_gone": {"meaning": ""}}
    with pytest.raises(ManualError, match="remove larder_gone$"):
        metrics.page(swift, described)


def test_the_type_and_labels_of_a_metric_are_read():
    code = 'Timer(\n  label: "larder_wait",\n  dimensions: [("a", b.c), ("d", "\\(e)")])'
    expected = metrics.Metric("larder_wait_seconds", "histogram", ("a", "d"), "New.swift")
    assert metrics.metrics_in(code, "New.swift") == [expected]


def test_a_script_is_described_by_its_first_comment():
    script = "#!/bin/sh\n# Stops.\n#\n#   down -v\n# shellcheck source=a\n# Other.\n"
    assert commands.header_comment(script) == "Stops.\n\n  down -v"
