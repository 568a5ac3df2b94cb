"""A built source tree: this one, or that of a release."""

import os
import subprocess
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from stack import ROOT

# How long anything may take. Other suites may keep the machine busy.
PATIENCE_SECONDS = 90
# The executable of KitProgram.
KIT_PROGRAM = "larder-kit-check"


def environment(variables: Mapping[str, str] | None = None) -> dict[str, str]:
    """Leaves out the caller's own settings, which may name servers that are in use."""
    kept = {
        name: value
        for name, value in os.environ.items()
        if name == "LARDER_PORT_CLAIMS" or not name.startswith("LARDER_")
    }
    return {**kept, **(variables or {})}


def run(
    *command: str | Path, variables: Mapping[str, str] | None = None, stdin: str = ""
) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        command,
        env=environment(variables),
        input=stdin,
        capture_output=True,
        encoding="utf-8",
        timeout=3 * PATIENCE_SECONDS,
        check=False,
    )


def output(done: subprocess.CompletedProcess[str]) -> str:
    """The standard output of a command that has to succeed."""
    assert done.returncode == 0, f"{done.args}: {done.returncode}\n{done.stdout}{done.stderr}"
    return done.stdout


@dataclass(frozen=True)
class Build:
    root: Path

    @property
    def bin(self) -> Path:
        return self.root / ".build" / "release"

    @property
    def webapp(self) -> Path:
        return self.root / ".build" / "webapp"

    def executables(self) -> list[Path]:
        """Those of a deployment, without test tools and the examples of dependencies."""
        package = (self.root / "Package.swift").read_text()
        return sorted(
            path
            for path in self.bin.glob("*")
            if path.is_file()
            and os.access(path, os.X_OK)
            and f'"{path.name}"' in package
            and not path.name.startswith(("larder-", "broken-"))
        )

    def is_built(self) -> bool:
        names = {path.name for path in self.executables()}
        has_programs = "larder" in names and not names.isdisjoint({"larderd", "gateway"})
        return has_programs and (self.webapp / "index.html").exists()


TODAY = Build(ROOT)
