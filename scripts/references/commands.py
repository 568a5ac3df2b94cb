"""commands.md: the subcommands of `larder`, and the scripts in compose/."""

import itertools
from collections import Counter

from . import markdown, sources
from .programs import Argument, Command

# An option that so many commands take is described once.
SHARED_FROM = 6

INTRODUCTION = """
This page lists [every command of `larder`](#larder) and
[the scripts in `compose/`](#scripts-in-compose).
For examples, see [the command line](../use/command-line.md) and
[operator commands](../host/operator-commands.md).
"""
SHARED = """
Every command takes `--help` and `--version`. Each command below says which of these options it also
takes. The variables are in [settings](settings.md#the-command-line).
"""


def shared_options(commands: list[Command]) -> list[Argument]:
    uses = Counter(argument for command in commands for argument in command.arguments)
    return [each for each, count in uses.items() if count >= SHARED_FROM and is_option(each)]


def is_option(argument: Argument) -> bool:
    return argument.kind != "positional"


def spelling(argument: Argument) -> str:
    if argument.kind == "flag":
        return argument.name
    value = argument.value_name.upper()
    return f"{argument.name} {value}" if is_option(argument) else value


def usage(command: Command, own: list[Argument]) -> str:
    words = [command.name]
    for argument in own:
        word = spelling(argument) + ("..." if argument.is_repeating else "")
        if not argument.is_optional:
            words.append(word)
        elif not is_option(argument):
            words.append(f"[{word}]")
    if any(is_option(argument) and argument.is_optional for argument in own):
        words.append("[OPTIONS]")
    return " ".join(words)


def explanation(argument: Argument) -> str:
    text = f"`{spelling(argument)}`: {argument.meaning}"
    if argument.default:
        text += f" Default: `{argument.default}`."
    if argument.variable:
        text += f" Variable: `{argument.variable}`."
    return text


def section(command: Command, shared: list[Argument]) -> list[str]:
    visible = [argument for argument in command.arguments if not argument.is_hidden]
    own = [argument for argument in visible if argument not in shared]
    common = [argument.name for argument in shared if argument in visible]
    text = markdown.escaped(f"{command.summary} {command.discussion}")
    if command.default_subcommand:
        text += f" Without a subcommand, it runs `{command.default_subcommand}`."
    items = [explanation(argument) for argument in own]
    if command.aliases:
        items.append(f"Other names of the command: {markdown.code(*command.aliases)}")
    if common:
        items.append(f"Shared options: {markdown.code(*common)}")
    heading = "#" * (len(command.name.split()) + 1)
    return [
        f"{heading} {command.name}",
        f"`{usage(command, own)}`" if own else "",
        markdown.paragraph(text),
        markdown.bullets(items),
    ]


def header_comment(script: str) -> str:
    """The comment below the first line: what compose/lib/usage.sh prints for --help."""
    lines = itertools.takewhile(
        lambda line: line.startswith("#") and not line.startswith("# shellcheck "),
        script.splitlines()[1:],
    )
    return "\n".join(line.removeprefix("#").removeprefix(" ") for line in lines).strip()


def script_sections() -> list[str]:
    blocks = []
    for path in sources.compose_programs():
        comment = header_comment(sources.text(path))
        if not comment:
            raise sources.ManualError(f"compose/{path.name} needs a comment below its first line")
        blocks += [f"### compose/{path.name}", markdown.fenced(comment)]
    return blocks


def page(larder: Command) -> str:
    commands = larder.descendants()
    shared = shared_options(commands)
    index = [
        f"[{command.name.removeprefix('larder ')}](#{command.name.replace(' ', '-')})"
        for command in larder.subcommands
    ]
    blocks = [
        markdown.paragraph(INTRODUCTION),
        "## larder",
        markdown.paragraph(markdown.escaped(larder.discussion)),
        markdown.paragraph(f"Commands: {', '.join(index)}."),
        "### Shared options",
        markdown.paragraph(SHARED),
        markdown.bullets(explanation(argument) for argument in shared),
    ]
    for command in commands:
        blocks += section(command, shared)
    blocks += ["## Scripts in compose", *script_sections()]
    return markdown.page("Commands", "the help of `larder` and the scripts' comments", blocks)
