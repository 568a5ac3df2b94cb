"""Compares JSON of a release with today's: anything may be added, nothing removed or changed."""

import json
import re
from typing import Any

# Fields that hold secrets, encoded state, measurements, sentences or the day of the run. Only their
# type counts.
VARYING = re.compile(
    "accessToken|refreshToken|token|url|live|server|version|context|delta|dot"
    "|seconds|pending|message|done|renewal|lastUsed"
)
# Changes to these fields have encoded values: an item's position, and the id of an inviter.
ENCODED = re.compile("position|place|field.36")
FORMATS = {
    "<time>": r"\d{4}-\d\d-\d\dT[\d:.]+Z",
    "<id>": r"[0-9a-f]{32}",
    "<short id>": r"[0-9a-f]{16}",
}
MILLISECONDS = range(10**12, 10**13)


def _varies(key: str, fields: dict[str, Any]) -> bool:
    is_encoded = key in ("value", "from", "to") and ENCODED.fullmatch(fields.get("field", ""))
    return bool(is_encoded or VARYING.fullmatch(key))


def masked(value: Any, types_only: bool = False) -> Any:
    """Replaces what differs from run to run by the name of its format."""
    match value:
        case dict():
            return {
                key: masked(value[key], types_only or _varies(key, value)) for key in sorted(value)
            }
        case list():
            elements = [masked(each, types_only) for each in value]
            distinct = {json.dumps(each): each for each in elements}
            return list(distinct.values()) if types_only else elements
        case str():
            fitting = (name for name, form in FORMATS.items() if re.fullmatch(form, value))
            return "<string>" if types_only else next(fitting, value)
        case bool():
            return "<boolean>" if types_only else value
        case int() | float() if types_only:
            return "<number>"
        case int() if value in MILLISECONDS:
            return "<milliseconds>"
        case _:
            return value


def differences(released: Any, today: Any, path: str) -> list[str]:
    if isinstance(released, dict) and isinstance(today, dict):
        found = [f"{path}.{key} is gone" for key in released if key not in today]
        for key in released:
            if key in today:
                found += differences(released[key], today[key], f"{path}.{key}")
        return found
    if isinstance(released, list) and isinstance(today, list):
        return _array_differences(released, today, path)
    is_same = type(released) is type(today) and released == today
    return [] if is_same else [f"{path} was {json.dumps(released)}, is {json.dumps(today)}"]


def _array_differences(released: list[Any], today: list[Any], path: str) -> list[str]:
    """The items of a list keep their number and order. Other arrays may gain elements."""
    is_exact = path.endswith(".items")
    if len(today) < len(released) or (is_exact and len(today) > len(released)):
        return [f"{path} had {len(released)} elements, has {len(today)}"]
    found = []
    for index, element in enumerate(released):
        candidates = [today[index]] if is_exact else today
        closest = min((differences(element, each, f"{path}[]") for each in candidates), key=len)
        found += closest
    return found
