"""The part of a build's surface that needs no servers. A surface is a set of lines, each of which
begins with its kind: `flag larder add --unit`."""

import json
import os
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from programs import Build, output, run

KINDS = ("executable", "command", "flag", "variable", "exit", "script", "constant")
VARIABLE = r"LARDER_[A-Z0-9_]*[A-Z0-9]\b|CONTAINER_ENGINE|NO_COLOR"


def of(build: Build) -> set[str]:
    return {*_programs(build), *_scripts(build), *_constants(build)}


def _programs(build: Build) -> Iterator[str]:
    for program in build.executables():
        yield f"executable {program.name}"
        yield f"exit {program.name} {run(program, '--no-such-option').returncode} for wrong use"
        described = json.loads(output(run(program, "--experimental-dump-help")))
        yield from _command(described["command"], program.name)
        for variable in re.findall(VARIABLE, json.dumps(described)):
            yield f"variable {program.name} {variable}"


def _command(command: dict[str, Any], path: str) -> Iterator[str]:
    yield f"command {path}"
    if default := command.get("defaultSubcommand"):
        yield f"command {path} defaults to {default}"
    for argument in command.get("arguments", []):
        for name in argument.get("names", []):
            flag = ("--" if name["kind"] == "long" else "-") + name["name"]
            # The argument parser gives these to every subcommand.
            if " " in path and flag in ("-h", "--help", "--version"):
                continue
            yield f"flag {path} {flag}"
            yield from (f"flag {path} {flag}={value}" for value in argument.get("allValues", []))
    for inner in command.get("subcommands", []):
        for name in {inner["commandName"], *inner.get("aliases", [])} - {"help"}:
            yield from _command(inner, f"{path} {name}")


def _code(file: Path, comment: str) -> str:
    return re.sub(rf"(?m)^\s*{comment}.*$", "", file.read_text())


def _scripts(build: Build) -> Iterator[str]:
    """Scripts cannot be asked without running them, so they are read."""
    for folder in "scripts", "compose":
        for file in (build.root / folder).rglob("*"):
            is_script = file.is_file() and os.access(file, os.X_OK)
            if is_script or file.suffix in (".sh", ".yaml"):
                for name in re.findall(rf"(?:\$\{{?|setting )({VARIABLE})", _code(file, "#")):
                    yield f"variable {folder} {name}"
            if is_script:
                yield from _script(file, str(file.relative_to(build.root)))


def _script(file: Path, name: str) -> Iterator[str]:
    """A flag counts if the script's head documents it, and its code names it or passes it on."""
    yield f"script {name}"
    flag = r"(?<![\w-])--[a-z][a-z-]*"
    head = re.split(r"(?m)^[^#]", file.read_text(), maxsplit=1)[0]
    code = re.sub(r'die ".*', "", _code(file, "#"))
    passes_on = re.search(r'(?m)^(.*\bexec |[^\s#].*larder).*"\$@"( ;;)?$', code)
    for documented in re.findall(flag, head):
        if passes_on or documented in re.findall(flag, code):
            yield f"flag {name} {documented}"


def _constants(build: Build) -> Iterator[str]:
    """Names that healthy programs may never show: counters and streams that begin with a fault,
    and variables that no help mentions."""
    for folder in "Services", "Shared":
        for file in (build.root / folder).rglob("*.swift"):
            names = re.findall(
                rf'"(larder_\w+_total|larder:[a-z-]+|{VARIABLE})"', _code(file, "//")
            )
            yield from (f"constant {name}" for name in names)
