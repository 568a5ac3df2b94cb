"""Writes a program's man page from what its --experimental-dump-help prints.

manual.py SECTION VERSION SEE-ALSO <help.json >page
"""

import json
import sys
from collections.abc import Iterator
from typing import Any

Node = dict[str, Any]


def escaped(text: str) -> str:
    text = text.replace("\\", r"\e").replace("-", r"\-").replace("'", r"\(aq")
    text = "".join(c if c.isascii() else rf"\[u{ord(c):04X}]" for c in text)
    return "\n".join(rf"\&{line}" if line else ".sp" for line in text.splitlines())


def spelled(argument: Node) -> str:
    value = f"<{argument['valueName']}>" + ("..." if argument["isRepeating"] else "")
    if argument["kind"] == "positional":
        return value
    names = [("--" if name["kind"] == "long" else "-") + name["name"] for name in argument["names"]]
    return ", ".join(names) + (f" {value}" if argument["kind"] == "option" else "")


def shown(command: Node, key: str) -> list[Node]:
    """The arguments or subcommands, without hidden ones and those that every command has."""
    return [
        node
        for node in command.get(key, [])
        if node["shouldDisplay"]
        and node.get("commandName", node.get("valueName")) not in ("help", "version")
    ]


def described(command: Node) -> Iterator[str]:
    yield escaped("\n\n".join(command[k] for k in ("abstract", "discussion") if command.get(k)))
    for argument in shown(command, "arguments"):
        words = [argument.get("abstract", "")]
        if values := argument.get("allValues"):
            words.append(f"Values: {', '.join(values)}.")
        if default := argument.get("defaultValue"):
            words.append(f"Default: {default}.")
        yield f".TP\n\\fB{escaped(spelled(argument))}\\fR\n{escaped(' '.join(words))}"


def subcommands(command: Node, path: str) -> Iterator[str]:
    for subcommand in shown(command, "subcommands"):
        name = f"{path} {subcommand['commandName']}"
        positionals = [
            f"[{spelled(argument)}]" if argument["isOptional"] else spelled(argument)
            for argument in shown(subcommand, "arguments")
            if argument["kind"] == "positional"
        ]
        yield f".SS {escaped(' '.join([name, *positionals]))}"
        yield from described(subcommand)
        yield from subcommands(subcommand, name)


def page(command: Node, section: str, version: str, see_also: str) -> Iterator[str]:
    name = command["commandName"]
    yield f'.TH {name.upper()} {section} "" "Larder {version}"\n.nh\n.ad l'
    yield f".SH NAME\n{name} \\- {command['abstract'].rstrip('.')}"
    yield f".SH SYNOPSIS\n.B {name}\n.I command\n.RI [ argument ...]"
    yield ".SH DESCRIPTION"
    yield from described(command)
    yield ".PP\n" + escaped("Every command takes --help and --version.")
    yield ".SH COMMANDS"
    yield from subcommands(command, name)
    yield f".SH SEE ALSO\n{escaped(see_also)}"


if __name__ == "__main__":
    print("\n".join(page(json.load(sys.stdin)["command"], *sys.argv[1:])))
