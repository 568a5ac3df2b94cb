"""Finds links and names of pages that lead nowhere. Run it to list those of this repository."""

import html
import posixpath
import re
import subprocess
import sys
import unicodedata
from pathlib import Path
from urllib.parse import unquote

ROOT = Path(__file__).resolve().parents[2]
MANUAL = "Shared/Manual"
INDEX = f"{MANUAL}/README.md"
# These have sample files, and examples of faults.
SAMPLES = ("Tests/Imports/", "Tests/Manual/test_pages.py")

FENCE = re.compile(r"(?ms)^[ >]*(`{3,}|~{3,})[^`\n]*\n.*?^[ >]*\1[`~]* *$")
COMMENT = re.compile(r"(?s)<!--.*?-->")
CODE = re.compile(r"(?<![`\\])(`+)(?!`)((?:[^\n]|\n(?!\n))+?)(?<!`)\1(?!`)")
LINKS = [
    re.compile(r"(?<!\\)\]\(\s*<([^>\n]+)>"),
    re.compile(r"(?<!\\)\]\(\s*(?!<)((?:[^\s()]|\([^\s()]*\))+)(?:\s+[\"'][^\n]*?[\"'])?\s*\)"),
    re.compile(r"(?m)^ {0,3}\[[^\]^]+\]: +<?([^\s>]+)"),
    re.compile(r"<\w+\b[^<>]*?\s(?:src|href)=[\"']([^\"']+)"),
]
# A path with a folder. If it begins with a variable, the match includes the $.
NAMED_PAGE = re.compile(r"(?<![\w./$-])([\w.$-]*/[\w./$-]*\.md)\b(?:#([\w-]*\w))?")


def blanked(pattern, text):
    """Replaces the matches by their line breaks, so that lines keep their numbers."""
    return pattern.sub(lambda found: " " + "\n" * found[0].count("\n"), text)


def line_of(found):
    return found.string.count("\n", 0, found.start()) + 1


def slug(heading):
    """GitHub's anchor: the visible text in lower case, without punctuation, a dash for a space."""
    pieces = re.split(r"`+([^`]*)`+", re.sub(r"!?\[([^\]]*)\]\([^)]*\)", r"\1", heading))
    for index in range(0, len(pieces), 2):  # those outside code
        plain = re.sub(r"</?\w[^>]*>", "", pieces[index])
        pieces[index] = html.unescape(re.sub(r"(?<!\w)(_+)(.+?)\1(?!\w)", r"\2", plain))
    text = "".join(pieces).strip().lower()
    kept = [each for each in text if each in " -_" or unicodedata.category(each)[0] in "LMN"]
    return "".join(kept).replace(" ", "-")


def anchors(page):
    text = blanked(COMMENT, blanked(FENCE, page))
    found = set()
    for heading in re.findall(r"(?m)^ {0,3}#{1,6} +(.*?)(?: +#+)? *$", text):
        first = slug(heading)
        anchor = first
        repeats = 0
        while anchor in found:
            repeats += 1
            anchor = f"{first}-{repeats}"
        found.add(anchor)
    return found | set(re.findall(r"<\w+\b[^<>]*?\s(?:id|name)=[\"']([^\"']+)", text))


def links(page):
    """The line and the target of each link and picture that is not on another site."""
    text = blanked(COMMENT, blanked(CODE, blanked(FENCE, page)))
    found = [(line_of(each), each[1]) for pattern in LINKS for each in pattern.finditer(text)]
    return sorted(each for each in found if not re.match(r"[A-Za-z][\w+.-]*:|//", each[1]))


def resolved(page, target):
    """The path from the repository's root, and the anchor, that a link on a page means."""
    path, _, anchor = target.partition("#")
    path = unquote(path.partition("?")[0]) or posixpath.basename(page)
    joined = posixpath.join(posixpath.dirname(page), path)
    return posixpath.normpath(joined).lstrip("/"), unquote(anchor)


class Tree:
    """The files that a clone would have after a commit. What Git ignores does not count."""

    def __init__(self, root):
        listing = subprocess.check_output(
            ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], cwd=root
        )
        self.root = root
        self.files = {name for name in listing.decode().split("\0") if (root / name).is_file()}
        self.folders = {str(folder) for name in self.files for folder in Path(name).parents}
        self.checked = sorted(name for name in self.files if not name.startswith(SAMPLES))
        self.pages = [name for name in self.checked if name.endswith(".md")]
        self.anchors = {page: anchors(self.text(page)) for page in self.pages}

    def text(self, name):
        return (self.root / name).read_text(encoding="utf-8", errors="replace")

    def fault(self, path, anchor):
        if path not in self.files and path not in self.folders:
            return "no such file"
        page = path if path in self.files else posixpath.normpath(f"{path}/README.md")
        is_page = page in self.anchors or path in self.folders
        if anchor and is_page and anchor not in self.anchors.get(page, ()):
            return "no such heading"
        return None

    def unlisted_pages(self):
        listed = {resolved(INDEX, target)[0] for _, target in links(self.text(INDEX))}
        manual = [page for page in self.pages if page.startswith(f"{MANUAL}/") and page != INDEX]
        return [f"{INDEX}: no link to {page}" for page in manual if page not in listed]

    def broken_links(self):
        return [
            f"{page}:{line}: {target}: {fault}"
            for page in self.pages
            for line, target in links(self.text(page))
            if (fault := self.fault(*resolved(page, target)))
        ]

    def meanings(self, name, path):
        """The files that a path in a file may mean. There are none for a URL or a variable."""
        if f"{MANUAL}/" in path:
            return [path[path.index(f"{MANUAL}/") :]]
        if path.startswith("/") or "$" in path:
            return []
        # The links in the generator are relative to the pages that it writes.
        is_generator = name.startswith("scripts/references/")
        folders = ["", f"{MANUAL}/reference" if is_generator else posixpath.dirname(name), MANUAL]
        return [posixpath.normpath(posixpath.join(folder, path)) for folder in folders]

    def broken_names(self):
        """Paths of pages in files that are not pages: in scripts, messages, alerts and comments."""
        broken = []
        for name in self.checked:
            content = (self.root / name).read_bytes()
            if name.endswith(".md") or b".md" not in content or b"\0" in content:
                continue
            for found in NAMED_PAGE.finditer(self.text(name)):
                faults = [self.fault(path, found[2]) for path in self.meanings(name, found[1])]
                if faults and all(faults):
                    fault = "no such heading" if "no such heading" in faults else faults[0]
                    broken.append(f"{name}:{line_of(found)}: {found[0]}: {fault}")
        return broken


if __name__ == "__main__":
    tree = Tree(ROOT)
    sys.exit("\n".join(tree.unlisted_pages() + tree.broken_links() + tree.broken_names()) or 0)
