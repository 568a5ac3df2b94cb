"""A row of a list as a to-do item. The server makes the rows and words them."""

from datetime import date, datetime, time
from typing import Any

from homeassistant.components.todo import TodoItem, TodoItemStatus
from homeassistant.util import dt as dt_util

Row = dict[str, Any]

# The languages of Home Assistant that write 1.5 and not 1,5.
POINT_LANGUAGES = {"ar", "cy", "en", "fa", "he", "hi", "ja", "ko", "th", "ur", "zh"}


def by_uid(rows: list[Row], before: dict[str, Row]) -> dict[str, Row]:
    """Name each row by one of its wishes, if possible by the one that named it before.

    Automations store uids, and a row's own id changes when another wish becomes its first.
    """
    return {
        next((wish for wish in row["wishes"] if wish in before), row["id"]): row for row in rows
    }


def is_completed(row: Row) -> bool:
    """Tell whether a row is ticked. One that repeats is completed while it rests."""
    return bool(row["checked"] or row["resting"])


def todo_item(uid: str, row: Row, language: str) -> TodoItem:
    """Show a row."""
    return TodoItem(
        uid=uid,
        summary=_summary(row, language),
        status=TodoItemStatus.COMPLETED if is_completed(row) else TodoItemStatus.NEEDS_ACTION,
        description=row["note"],
        due=_due(row),
    )


def _due(row: Row) -> date | None:
    day: date | None = dt_util.parse_date(row["due"] or "")
    if day and row["time"]:
        return datetime.combine(day, time.fromisoformat(row["time"]), dt_util.now().tzinfo)
    return day


def _summary(row: Row, language: str) -> str:
    text: str = row["text"]
    if language.split("-")[0] not in POINT_LANGUAGES:
        # The amounts come first, so a number in the name stays as it is.
        for amount in row["amounts"]:
            text = text.replace(amount["number"], amount["number"].replace(".", ","), 1)
    return text
