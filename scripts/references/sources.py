"""Reads the files from which the pages are made."""

import re
import tomllib
from collections.abc import Iterable
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
DESCRIPTIONS = "scripts/references/descriptions.toml"


class ManualError(Exception):
    """A page cannot be made, or is outdated. The message says what to do."""


def text(path: Path) -> str:
    return path.read_text(encoding="utf-8")


def descriptions() -> dict[str, Any]:
    return tomllib.loads(text(ROOT / DESCRIPTIONS))


def swift_files() -> dict[str, str]:
    """The product's code without its comment lines, by path. Examples are left out."""
    files = {}
    for path in [*ROOT.glob("Services/**/*.swift"), *ROOT.glob("Shared/**/*.swift")]:
        relative = path.relative_to(ROOT)
        if not {"Example", ".build"} & set(relative.parts):
            files[relative.as_posix()] = re.sub(r"(?m)^ *//.*", "", text(path))
    return dict(sorted(files.items()))


def compose_programs() -> list[Path]:
    """The scripts in compose/ that can be run."""
    files = sorted(path for path in (ROOT / "compose").iterdir() if path.is_file())
    return [path for path in files if path.name[0] != "." and path.read_bytes()[:2] == b"#!"]


def require_same_names(section: str, in_code: Iterable[str], described: Iterable[str]) -> None:
    """Fails unless a section of the descriptions has exactly the names that the code has."""
    wanted = set(in_code)
    given = set(described)
    faults = [f"add {name}" for name in sorted(wanted - given)]
    faults += [f"remove {name}" for name in sorted(given - wanted)]
    if faults:
        raise ManualError(f"in [{section}] of {DESCRIPTIONS}: {', '.join(faults)}")
