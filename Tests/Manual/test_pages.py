"""Every page of the manual is in its index, and every link to a page or name of one leads there."""

import subprocess

import pytest
from pages import INDEX, ROOT, Tree, anchors

PAGE = "Shared/Manual/host/https.md"


@pytest.fixture(scope="module")
def repository():
    return Tree(ROOT)


@pytest.fixture
def tree_with(tmp_path):
    def make(files):
        subprocess.run(["git", "init", "--quiet"], cwd=tmp_path, check=True)
        standard = {INDEX: "# Manual\n[HTTPS](host/https.md)\n", PAGE: "# HTTPS\n## Own proxy\n"}
        for name, text in (standard | files).items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(text, encoding="utf-8")
        return Tree(tmp_path)

    return make


def expect_none(faults):
    if faults:
        pytest.fail("\n".join(faults), pytrace=False)


def test_the_index_links_every_page(repository):
    expect_none(repository.unlisted_pages())


def test_every_link_resolves(repository):
    expect_none(repository.broken_links())


def test_every_page_that_the_code_names_exists(repository):
    expect_none(repository.broken_names())


def test_a_page_outside_the_index_is_found(tree_with):
    tree = tree_with({"Shared/Manual/use/new.md": "", PAGE: "[new](../use/new.md)"})
    assert tree.unlisted_pages() == [f"{INDEX}: no link to Shared/Manual/use/new.md"]


@pytest.mark.parametrize(
    ("text", "fault"),
    [
        ("[a](gone.md)", "gone.md: no such file"),
        ("[`a`](shared/manual)", "shared/manual: no such file"),
        ('![a](gone.png "title")', "gone.png: no such file"),
        ('<img alt="a"\n  src="gone.png">', "gone.png: no such file"),
        ("[a]: gone.md", "gone.md: no such file"),
        ("[a](<not here.md>)", "not here.md: no such file"),
        ("[a](ignored.txt)", "ignored.txt: no such file"),
        ("[a](../README.md)", "../README.md: no such file"),
        ("[a](#gone)", "#gone: no such heading"),
        (f"[a]({PAGE}#proxy)", f"{PAGE}#proxy: no such heading"),
        ("[a](Shared/Manual#gone)", "Shared/Manual#gone: no such heading"),
    ],
)
def test_a_broken_link_is_found(tree_with, text, fault):
    page = f"```\n# Gone\n```\n{text}\n"
    tree = tree_with({"README.md": page, ".gitignore": "ignored.txt", "ignored.txt": ""})
    assert tree.broken_links() == [f"README.md:4: {fault}"]


def test_sound_links_and_examples_pass(tree_with):
    page = f"""# Größe
[a]({PAGE}#own-proxy) [b](/Shared/Manual/#manual) [c](#gr%C3%B6%C3%9Fe) [d](https://example.org/a.md)
`[e](gone.md)` <!-- [f](gone.md) -->
```
[g](gone.md)
```
"""
    tree = tree_with({"README.md": page, "Tests/Imports/sample.md": "[a](gone.md)"})
    assert tree.broken_links() == []


@pytest.mark.parametrize(
    ("page", "expected"),
    [
        ("## Docker's snap", {"dockers-snap"}),
        ("## 1. Sync & repair ##", {"1-sync--repair"}),
        ("## `GET /v1/<id>`, _one_ [link](a.md), LARDER_HOME", {"get-v1id-one-link-larder_home"}),
        ("# Limits\n## Limits\n## Limits", {"limits", "limits-1", "limits-2"}),
        ("## Café مُهم", {"café-مُهم"}),
        ('<a name="old"></a>', {"old"}),
    ],
)
def test_anchors_are_those_of_github(page, expected):
    assert anchors(page) == expected


@pytest.mark.parametrize(
    ("text", "fault"),
    [
        ("# See Shared/Manual/host/gone.md.", "no such file"),
        ('cat "$ROOT/Shared/Manual/host/gone.md"', "no such file"),
        ('die "see compose/guide/https.md"', "no such file"),
        (f"runbook_url: {PAGE}#gone", "no such heading"),
        ("# See host/https.md#gone", "no such heading"),
        (f"# See {PAGE}#own-proxy, host/https.md and ../{PAGE}.", None),
        ('echo >"$folder/report.md" # as https://example.org/a/b.md says', None),
    ],
)
def test_a_named_page_must_exist(tree_with, text, fault):
    broken = tree_with({"compose/up": text}).broken_names()
    assert [line.rpartition(": ")[2] for line in broken] == ([fault] if fault else [])
