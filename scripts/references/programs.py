"""Asks the built programs for their commands and arguments."""

import json
import os
import re
import subprocess
from dataclasses import dataclass
from typing import Any

from . import markdown, sources

# Option(variable:help:) in EnvironmentOption.swift ends an option's help with this.
VARIABLE = re.compile(r" \[(LARDER_\w+)\]$")


@dataclass(frozen=True)
class Argument:
    name: str  # with its dashes, unless it is positional
    kind: str  # positional, option or flag
    value_name: str
    is_optional: bool
    is_repeating: bool
    is_hidden: bool
    summary: str
    variable: str
    default: str
    choices: tuple[str, ...]

    @property
    def meaning(self) -> str:
        choices = f" Values: {markdown.code(*self.choices)}." if self.choices else ""
        return markdown.escaped(self.summary) + choices


@dataclass(frozen=True)
class Command:
    name: str  # all words, such as "larder ring status"
    aliases: tuple[str, ...]
    summary: str
    discussion: str
    default_subcommand: str
    arguments: tuple[Argument, ...]
    subcommands: tuple["Command", ...]

    def descendants(self) -> list["Command"]:
        return [each for child in self.subcommands for each in [child, *child.descendants()]]


def parse_argument(dump: dict[str, Any], defaults: dict[str, str]) -> Argument:
    name = dump["valueName"]
    if dump["kind"] != "positional":
        preferred = dump["preferredName"]
        name = ("--" if preferred["kind"] == "long" else "-") + preferred["name"]
    summary = dump.get("abstract", "")
    suffix = VARIABLE.search(summary)
    variable = suffix[1] if suffix else ""
    return Argument(
        name=name,
        kind=dump["kind"],
        value_name=dump["valueName"],
        is_optional=dump["isOptional"],
        is_repeating=dump["isRepeating"],
        is_hidden=not dump["shouldDisplay"],
        summary=VARIABLE.sub("", summary),
        variable=variable,
        default=defaults.get(variable, dump.get("defaultValue", "")),
        choices=tuple(dump.get("allValues", [])),
    )


def parse_command(dump: dict[str, Any], defaults: dict[str, str], parent: str = "") -> Command:
    """Leaves out what ArgumentParser adds to every program, and hidden commands."""
    name = f"{parent} {dump['commandName']}".strip()
    arguments = [parse_argument(each, defaults) for each in dump.get("arguments", [])]
    subcommands = [
        parse_command(each, defaults, name)
        for each in dump.get("subcommands", [])
        if each["commandName"] != "help" and each.get("shouldDisplay", True)
    ]
    return Command(
        name=name,
        aliases=tuple(dump.get("aliases", [])),
        summary=dump.get("abstract", ""),
        discussion=dump.get("discussion", ""),
        default_subcommand=dump.get("defaultSubcommand", ""),
        arguments=tuple(each for each in arguments if each.name not in ("--help", "--version")),
        subcommands=tuple(subcommands),
    )


def read(program: str) -> Command:
    path = sources.ROOT / ".build/release" / program
    # An option shows the value of its variable as its default, so none may be set.
    environment = {name: value for name, value in os.environ.items() if name == "LD_LIBRARY_PATH"}
    try:
        dump = subprocess.check_output([path, "--experimental-dump-help"], env=environment)
    except (OSError, subprocess.CalledProcessError) as error:
        raise sources.ManualError(f"{error}: run scripts/build") from error
    return parse_command(json.loads(dump)["command"], sources.descriptions()["defaults"])
