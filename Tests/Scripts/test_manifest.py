"""Package.swift as the scripts see it, and as plain SwiftPM and apps do."""

import json
import re

import pytest
from programs import TODAY, output, run


def dump(scratch, **variables):
    command = ("swift", "package", "--package-path", TODAY.root, "--scratch-path", scratch)
    return json.loads(output(run(*command, "dump-package", variables=variables)))


@pytest.fixture(scope="module")
def plain(tmp_path_factory):
    return dump(tmp_path_factory.mktemp("plain"))


@pytest.fixture(scope="module")
def scripted(tmp_path_factory):
    scratch = tmp_path_factory.mktemp("scripted")
    return dump(scratch, LARDER_BUILD_PINNED="yes", LARDER_BUILD_ALL_TESTS="yes")


def requirements(manifest):
    packages = [each["sourceControl"][0] for each in manifest["dependencies"]]
    return {each["identity"]: next(iter(each["requirement"])) for each in packages}


def suites(manifest):
    tests = [each for each in manifest["targets"] if each["type"] == "test"]
    return {each["name"].removesuffix("Tests") for each in tests}


def test_every_package_of_the_last_build_is_pinned(scripted):
    licences = (TODAY.bin / "third-party.txt").read_text()
    built = re.findall(r"==> \./checkouts/([^/]+)/", licences)
    assert requirements(scripted) == {name.lower(): "exact" for name in built}


def test_apps_get_ranges(plain):
    assert set(requirements(plain).values()) == {"range"}


def test_a_plain_swift_test_names_every_suite_that_it_leaves_out(plain, scripted):
    tests = TODAY.root / "Tests"
    not_swift = {path.parent.name for path in [*tests.glob("*/pytest.ini"), *tests.glob("*/run")]}
    titles = re.findall(r'@Test\(\s*"(.*?)"', (tests / "Skipped/SkippedTests.swift").read_text())
    assert set(", ".join(titles).split(", ")) == (suites(scripted) - suites(plain)) | not_swift


def test_a_module_depends_directly_on_all_of_ours_that_it_uses(scripted):
    """SwiftPM would otherwise keep its code when an indirect dependency changes."""
    uses = {
        target["name"]: {each["byName"][0] for each in target["dependencies"] if "byName" in each}
        for target in scripted["targets"]
    }
    assert "ListCRDT" in uses["GatewayAccounts"]
    assert [name for name, own in uses.items() if any(uses[other] - own for other in own)] == []
