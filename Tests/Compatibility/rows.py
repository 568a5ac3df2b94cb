"""The rows of a list as people see them: by the API, in the command line and in the app. Each is a
line such as `[x] eggs, 18 @Market`, which says nothing of the wishes that are stored for it."""

import re
from typing import Any

from api import Person
from command_line import CommandLine
from device import ISOLATES, Device

SHOWN = """rows => rows.map((row) => {
    const { ariaChecked, ariaLabel } = row.querySelector("[role=checkbox]");
    return [ariaChecked === "true", ariaLabel, row.querySelector(".item-shops")?.textContent ?? ""];
})"""


def _line(is_done: bool, label: str, shops: str) -> str:
    return f"[{'x' if is_done else ' '}] {label}" + (f" @{shops}" if shops else "")


def _of_json(row: dict[str, Any], amounts: list[tuple[Any, Any]], whole: dict[str, Any]) -> str:
    total = " + ".join(f"{number} {unit or ''}".strip() for number, unit in amounts if number)
    shops = [shop["name"] for shop in whole.get("shops", []) if shop["id"] in row.get("shops", [])]
    return _line(row["checked"], row["name"] + (f", {total}" if total else ""), " · ".join(shops))


def by_api(person: Person, list_id: str) -> list[str]:
    whole = person.read(list_id)
    return sorted(
        _of_json(row, [(each["number"], each["unit"]) for each in row["amounts"]], whole)
        for row in whole["rows"]
    )


def in_command_line(larder: CommandLine, list_id: str) -> list[str]:
    whole = larder("show", list_id)
    return sorted(
        _of_json(row, [(row.get("quantity", {}).get("target"), row.get("unit"))], whole)
        for row in whole["items"]
    )


def in_app(device: Device) -> list[str]:
    """Of the open list."""
    device.expand_completed()
    shown = device.rows().evaluate_all(SHOWN)
    return sorted(re.sub(ISOLATES, "", _line(*row)) for row in shown)
