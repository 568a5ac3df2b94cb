"""settings.md: the options and variables of the services, of `larder`, and of Compose."""

import re
from typing import Any

from . import markdown, sources
from .markdown import code
from .programs import Argument, Command

INTRODUCTION = """
This page lists the settings of [the services](#services), [the command line](#the-command-line) and
[Compose](#compose). [Configuration](../host/configuration.md) says where to put them, and has the
[ranges and side effects](../host/configuration.md#services) of some.
"""
SERVICES = """
`larderd SERVICE` runs one service, and has no settings of its own. `larderd gateway` takes the same
options as the executable `gateway`, and so on. An option takes precedence over its variable.
An empty variable counts as unset, and a malformed one is an error even if the option is given.
"""
COMMAND_LINE = """
These options of `larder` have a variable. `larder register` and `larder login` also read
`LARDER_SERVER`. [Commands](commands.md) lists all options.
"""
COMPOSE = """
These go in `compose/.env`. The defaults are those of `compose/compose.yaml`, or of the scripts that
read the variable.
"""
PASSED_ON = """
Compose passes these variables on to [the services](#services). Other variables of the services
are not read from `.env`.
"""


def option_table(arguments: list[Argument]) -> str:
    rows = [
        [code(each.variable), code(each.name), code(each.default) or "none", each.meaning]
        for each in arguments
    ]
    return markdown.table(["Variable", "Option", "Default", "Meaning"], rows)


def service_sections(larderd: Command) -> list[str]:
    services = larderd.subcommands
    common = [
        argument
        for argument in services[0].arguments
        if all(argument in service.arguments for service in services)
    ]
    blocks = ["## Services", markdown.paragraph(SERVICES), "### All services", option_table(common)]
    for service in services:
        own = [argument for argument in service.arguments if argument not in common]
        blocks.append(f"### {service.name.removeprefix('larderd ')}")
        blocks.append(markdown.paragraph(markdown.escaped(service.summary)))
        blocks.append(option_table(own))
    return blocks


def command_line_table(larder: Command) -> str:
    """A row for each option with a variable, which names the commands that take it."""
    takers: dict[Argument, set[str]] = {}
    for command in larder.descendants():
        for argument in command.arguments:
            if argument.variable:
                takers.setdefault(argument, set()).add(command.name.split()[1])
    rows = [
        [
            code(each.variable),
            code(each.name),
            code(*sorted(takers[each])),
            code(each.default) or "none",
            each.meaning,
        ]
        for each in sorted(takers, key=lambda argument: argument.variable)
    ]
    return markdown.table(["Variable", "Option", "Commands", "Default", "Meaning"], rows)


def variables_of(program: Command) -> set[str]:
    arguments = [each for command in program.descendants() for each in command.arguments]
    return {argument.variable for argument in arguments if argument.variable}


def variables_in(swift: str) -> set[str]:
    """Every string that is the name of a variable of Larder, and every other name that is read."""
    own = re.findall(r'"(LARDER_[A-Z0-9_]+)"', swift)
    others = re.findall(r'(?:environment\[|getenv\()"(\w+)"[\])](?! = )', swift)
    return {*own, *others}


def environment_table(names: set[str], described: dict[str, dict[str, str]]) -> str:
    sources.require_same_names("environment", names, described)
    rows = [
        [code(name), entry["programs"], entry.get("default", "none"), entry["meaning"]]
        for name, entry in described.items()
    ]
    return markdown.table(["Variable", "Read by", "Default", "Meaning"], rows)


def substitutions(yaml: str) -> dict[str, str]:
    """The variables that Compose substitutes in a file, with their defaults."""
    defaults: dict[str, str] = {}
    # Neither `${NAME:+text}` nor a variable that only the scripts set tells of a default.
    content = re.sub(r"(?m)^ *#.*|\$\{(\w+:\+|SCRIPT_)", "", yaml).replace("$$", "")
    for name, operator, value in re.findall(r"\$\{?(\w+)(?:(:?-)([^}]*)\})?", content):
        # The default after a bare dash only tells an unset variable from an empty one.
        default = value if operator == ":-" else ""
        if defaults.setdefault(name, default) != default:
            raise sources.ManualError(f"compose.yaml has two defaults for {name}")
    return defaults


def script_settings(shell: str) -> dict[str, str]:
    """The variables that scripts read from .env, with their defaults where those are constant."""
    reads = re.findall(r"\bsetting ((?:LARDER|COMPOSE)_\w+)(?: ([\w.:/-]+)\))?", shell)
    ports = re.findall(r"\b(LARDER_PORT_\w+)=(\d+)", shell)
    defaults: dict[str, str] = {}
    for name, default in reads + ports:
        defaults[name] = defaults.get(name) or default
    return defaults


def compose_row(names: list[str], meaning: str, defaults: dict[str, str]) -> list[str]:
    values = [code(defaults[name]) or "none" for name in names]
    return [code(*names), values[0] if len(set(values)) == 1 else ", ".join(values), meaning]


def compose_sections(of_services: set[str], groups: dict[str, dict[str, str]]) -> list[str]:
    folder = sources.ROOT / "compose"
    scripts = [*sorted(folder.glob("lib/*.sh")), *sources.compose_programs()]
    shell = "".join(sources.text(path) for path in scripts if not path.name.startswith("test"))
    files = [path for path in sorted(folder.glob("*.yaml")) if path.name != "machine.yaml"]
    shipped = "".join(sources.text(path) for path in files if ".override." not in path.name)
    substituted = substitutions(shipped)
    # Its default in bridge-port.yaml is only for a Compose that cannot leave the port out.
    defaults = script_settings(shell) | substituted | {"LARDER_BRIDGE_PUBLISH": ""}
    described = {name for group in groups.values() for names in group for name in names.split()}
    passed_on = (of_services & substituted.keys()) - described
    sources.require_same_names("compose", defaults.keys() - passed_on, described)

    blocks = ["## Compose", markdown.paragraph(COMPOSE)]
    for title, group in groups.items():
        rows = [compose_row(names.split(), meaning, defaults) for names, meaning in group.items()]
        blocks += [f"### {title}", markdown.table(["Variable", "Default", "Meaning"], rows)]
    rows = [[code(name), code(defaults[name]) or "none"] for name in sorted(passed_on)]
    blocks += ["### Passed on to the services", markdown.paragraph(PASSED_ON)]
    return [*blocks, markdown.table(["Variable", "Default in Compose"], rows)]


def page(
    larderd: Command, larder: Command, swift: dict[str, str], descriptions: dict[str, Any]
) -> str:
    in_code = variables_in("\n".join(swift.values()))
    with_option = variables_of(larderd) | variables_of(larder)
    corrected = descriptions["defaults"].keys()
    sources.require_same_names("defaults", corrected & with_option, corrected)
    blocks = [
        markdown.paragraph(INTRODUCTION),
        *service_sections(larderd),
        "## The command line",
        markdown.paragraph(COMMAND_LINE),
        command_line_table(larder),
        "## Other variables",
        "The programs read these directly from the environment.",
        environment_table(in_code - with_option, descriptions["environment"]),
        *compose_sections(variables_of(larderd), descriptions["compose"]),
    ]
    origin = f"the programs' help, their source, `compose/` and `{sources.DESCRIPTIONS}`"
    return markdown.page("Settings", origin, blocks)
