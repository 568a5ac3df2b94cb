"""Each list is an entity with to-do items."""

from datetime import date, datetime
from typing import Any

from homeassistant.components.todo import (
    TodoItem,
    TodoItemStatus,
    TodoListEntity,
    TodoListEntityFeature,
)
from homeassistant.config_entries import ConfigEntry
from homeassistant.core import HomeAssistant, callback
from homeassistant.exceptions import HomeAssistantError
from homeassistant.helpers import entity_registry as er
from homeassistant.helpers.entity_platform import AddEntitiesCallback
from homeassistant.helpers.update_coordinator import CoordinatorEntity
from homeassistant.util import dt as dt_util

from .api import LarderError
from .const import DOMAIN
from .coordinator import LarderCoordinator, today
from .rows import Row, by_uid, is_completed, todo_item

# Edits of a list are made one after the other, in the order in which they were asked for.
PARALLEL_UPDATES = 1

EDITING = (
    TodoListEntityFeature.CREATE_TODO_ITEM
    | TodoListEntityFeature.UPDATE_TODO_ITEM
    | TodoListEntityFeature.DELETE_TODO_ITEM
    | TodoListEntityFeature.MOVE_TODO_ITEM
    | TodoListEntityFeature.SET_DESCRIPTION_ON_ITEM
)
DATES = TodoListEntityFeature.SET_DUE_DATE_ON_ITEM
TIMES = TodoListEntityFeature.SET_DUE_DATETIME_ON_ITEM
# How many wishes an address names, so that proxies take it.
WISHES_MAX = 100
# The kinds of lists that have no dates, and keep what is ticked.
REUSED = ("packing", "recipe")

# A method, a path and a body.
Request = tuple[str, str, dict[str, Any] | None]


async def async_setup_entry(
    hass: HomeAssistant, entry: ConfigEntry, async_add_entities: AddEntitiesCallback
) -> None:
    """Keep an entity for each list that is not in the trash."""
    coordinator: LarderCoordinator = entry.runtime_data
    registry = er.async_get(hass)
    shown: set[str] = set()

    @callback
    def show_lists() -> None:
        lists = {key for key, found in coordinator.data.items() if not found["trashed"]}
        new = lists - shown
        shown.clear()
        shown.update(lists)
        wanted = {_unique_id(entry, list_id) for list_id in lists}
        for entity in er.async_entries_for_config_entry(registry, entry.entry_id):
            if entity.unique_id not in wanted:
                registry.async_remove(entity.entity_id)
        async_add_entities(LarderTodoList(coordinator, list_id) for list_id in new)

    show_lists()
    entry.async_on_unload(coordinator.async_add_listener(show_lists))


def _unique_id(entry: ConfigEntry, list_id: str) -> str:
    """Name a person's view of a list. Others in the household may have the same list."""
    return f"{entry.unique_id}_{list_id}"


class LarderTodoList(CoordinatorEntity[LarderCoordinator], TodoListEntity):
    """A list, as one person sees it."""

    _attr_has_entity_name = True

    def __init__(self, coordinator: LarderCoordinator, list_id: str) -> None:
        """Show the list as the coordinator has it."""
        super().__init__(coordinator)
        self._list_id = list_id
        self._path = f"/v1/lists/{list_id}/items"
        self._attr_unique_id = _unique_id(coordinator.config_entry, list_id)
        self._kind: str | None = None
        self._rows: dict[str, Row] = {}
        self._show()

    @callback
    def _handle_coordinator_update(self) -> None:
        self._show()
        super()._handle_coordinator_update()

    def _show(self) -> None:
        found = self.coordinator.data.get(self._list_id)
        if not found:
            return  # this entity is being removed
        self._rows = by_uid(found["rows"], self._rows)
        self._attr_name = found["name"]
        self._kind = found["kind"]
        self._attr_extra_state_attributes = {"kind": self._kind} if self._kind else {}
        features = EDITING
        if self._kind not in REUSED or any(row["due"] for row in found["rows"]):
            features |= DATES
        if self._kind == "tasks" or any(row["time"] for row in found["rows"]):
            features |= TIMES
        self._attr_supported_features = TodoListEntityFeature(0) if found["role"] == "viewer" else features
        self._attr_todo_items = [
            todo_item(uid, row, self._language) for uid, row in self._rows.items()
        ]

    @property
    def _language(self) -> str:
        return self.coordinator.hass.config.language

    async def async_create_todo_item(self, item: TodoItem) -> None:
        """Add what was typed, as the app's add box does."""
        body = {"text": item.summary, "today": today(), "now": f"{dt_util.now():%H:%M}"}
        body["language"] = self.hass.config.language
        if item.description:
            body["note"] = item.description
        if item.due:
            body |= _due(item.due)
        await self._edit(("POST", self._path, body))

    async def async_update_todo_item(self, item: TodoItem) -> None:
        """Change what is different in a row."""
        uid = item.uid or ""
        shown = todo_item(uid, self._row(uid), self._language)
        body: dict[str, Any] = {}
        if item.summary and item.summary != shown.summary:
            body["text"] = item.summary
            body["language"] = self.hass.config.language
        if item.status != shown.status:
            body["checked"] = item.status == TodoItemStatus.COMPLETED
        if (item.description or None) != (shown.description or None):
            body["note"] = item.description or None
        if item.due != shown.due:
            body |= _due(item.due)
            # A chore's later occurrences keep their days. A new time alone holds for all of them.
            body["postpone"] = body["due"] != self._row(uid)["due"]
        if body:
            await self._change(uid, body)

    async def async_delete_todo_items(self, uids: list[str]) -> None:
        """Remove rows, except those that rest.

        "Remove completed items" arrives here like any other removal. It must not end a chore,
        empty a suitcase, or remove what somebody has unticked meanwhile.
        """
        rows = [self._rows[uid] for uid in uids if uid in self._rows]
        ticked = [wish for row in rows if row["checked"] for wish in row["wishes"]]
        if self._kind in REUSED and ticked:
            raise _refusal("This list keeps what is ticked. Untick an item to remove it.")
        requests = self._removals([row for row in rows if not is_completed(row)])
        if ticked:
            body = {"wishes": ticked, "today": today()}
            requests.append(("POST", f"/v1/lists/{self._list_id}/clear", body))
        await self._edit(*requests)

    def _removals(self, rows: list[Row]) -> list[Request]:
        wishes = [wish for row in rows for wish in row["wishes"]]
        requests: list[Request] = []
        for start in range(0, len(wishes), WISHES_MAX):
            batch = wishes[start : start + WISHES_MAX]
            requests.append(("DELETE", f"{self._path}/{batch[0]}?wishes={','.join(batch)}", None))
        return requests

    async def async_move_todo_item(self, uid: str, previous_uid: str | None = None) -> None:
        """Move a row behind another one, or to the top. A row is where its first wish is."""
        await self._change(uid, {"after": self._row(previous_uid)["id"] if previous_uid else None})

    def _row(self, uid: str) -> Row:
        if uid not in self._rows:
            raise _refusal("There is no such item on this list.")
        return self._rows[uid]

    async def _change(self, uid: str, changes: dict[str, Any]) -> None:
        """Change the wishes that the row is shown with, and nothing that was added since."""
        row = self._row(uid)
        seen = {"amounts": row["amounts"], "checked": row["checked"], "due": row["due"]}
        body = changes | {"wishes": row["wishes"], "seen": seen, "today": today()}
        await self._edit(("PATCH", f"{self._path}/{uid}", body))

    async def _edit(self, *requests: Request) -> None:
        """Send requests to the server, and show what the list has become."""
        try:
            for method, path, body in requests:
                try:
                    await self.coordinator.client.edit(method, path, body)
                except LarderError as error:
                    # Somebody else may have removed the item a moment before.
                    if method != "DELETE" or error.code != "item_not_found":
                        raise _refusal(str(error)) from error
        finally:
            await self.coordinator.async_read(self._list_id)


def _due(due: date | None) -> dict[str, str | None]:
    if isinstance(due, datetime):
        local = dt_util.as_local(due)
        return {"due": local.date().isoformat(), "time": f"{local:%H:%M}"}
    return {"due": due.isoformat() if due else None, "time": None}


def _refusal(message: str) -> HomeAssistantError:
    return HomeAssistantError(
        message,
        translation_domain=DOMAIN,
        translation_key="refused",
        translation_placeholders={"message": message},
    )
