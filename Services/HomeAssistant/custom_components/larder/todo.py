"""Each list is an entity with to-do items."""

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

from .amounts import Written, read, rewritten, summary
from .api import LarderError
from .const import DOMAIN
from .coordinator import LarderCoordinator

# Edits of a list are made one after the other, in the order in which they were asked for.
PARALLEL_UPDATES = 1

EDITING = (
    TodoListEntityFeature.CREATE_TODO_ITEM
    | TodoListEntityFeature.UPDATE_TODO_ITEM
    | TodoListEntityFeature.DELETE_TODO_ITEM
    | TodoListEntityFeature.MOVE_TODO_ITEM
    | TodoListEntityFeature.SET_DESCRIPTION_ON_ITEM
    | TodoListEntityFeature.SET_DUE_DATE_ON_ITEM
)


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
        self._items: dict[str, dict[str, Any]] = {}
        self._show()

    @callback
    def _handle_coordinator_update(self) -> None:
        self._show()
        super()._handle_coordinator_update()

    def _show(self) -> None:
        found = self.coordinator.data.get(self._list_id)
        if not found:
            return  # this entity is being removed
        self._items = {item["id"]: item for item in found["items"]}
        self._attr_name = found["name"]
        self._attr_supported_features = (
            TodoListEntityFeature(0) if found["role"] == "viewer" else EDITING
        )
        self._attr_todo_items = [self._todo_item(item) for item in found["items"]]

    def _todo_item(self, item: dict[str, Any]) -> TodoItem:
        return TodoItem(
            uid=item["id"],
            summary=summary(_written(item), self._language),
            status=TodoItemStatus.COMPLETED if item["checked"] else TodoItemStatus.NEEDS_ACTION,
            description=item["note"],
            due=dt_util.parse_date(item.get("due") or ""),
        )

    @property
    def _language(self) -> str:
        return self.coordinator.hass.config.language

    async def async_create_todo_item(self, item: TodoItem) -> None:
        """Add an item. "2 kg apples" are apples with an amount."""
        written = read(item.summary or "", self._names())
        body = {"name": written.name, "note": item.description, "due": _text(item.due)}
        if written.target:
            body |= {"target": written.target, "unit": written.unit}
        await self._edit(("POST", self._path, body))

    async def async_update_todo_item(self, item: TodoItem) -> None:
        """Change what is different in an item."""
        known = self._items.get(item.uid or "")
        if known is None:
            raise _refusal("There is no such item on this list.")
        shown = self._todo_item(known)
        body: dict[str, Any] = {}
        if item.summary and item.summary != shown.summary:
            before = _written(known)
            names = self._names(but=known["id"])
            after = rewritten(before, item.summary, self._language, names)
            fields = after._asdict().items()
            body |= {field: value for field, value in fields if value != getattr(before, field)}
        if item.status != shown.status:
            body["checked"] = item.status == TodoItemStatus.COMPLETED
            if body["checked"] and known.get("repeat"):
                # Counted from the date that is shown here, it is put off once, however often the
                # server hears of it.
                body |= {"due": known["due"], "today": dt_util.now().date().isoformat()}
        if (item.description or None) != (shown.description or None):
            body["note"] = item.description or None
        if item.due != shown.due:
            body["due"] = _text(item.due)
        if body:
            await self._edit(("PATCH", f"{self._path}/{item.uid}", body))

    async def async_delete_todo_items(self, uids: list[str]) -> None:
        """Remove items."""
        await self._edit(*(("DELETE", f"{self._path}/{uid}", None) for uid in uids))

    async def async_move_todo_item(self, uid: str, previous_uid: str | None = None) -> None:
        """Move an item behind another one, or to the top."""
        await self._edit(("PATCH", f"{self._path}/{uid}", {"after": previous_uid}))

    def _names(self, but: str | None = None) -> list[str]:
        return [item["name"] for key, item in self._items.items() if key != but]

    async def _edit(self, *requests: tuple[str, str, dict[str, Any] | None]) -> None:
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


def _written(item: dict[str, Any]) -> Written:
    target = item["quantity"]["target"] if item.get("quantity") else 0
    return Written(item["name"], target, item["unit"])


def _text(due: Any) -> str | None:
    return due.isoformat() if due else None


def _refusal(message: str) -> HomeAssistantError:
    return HomeAssistantError(
        message,
        translation_domain=DOMAIN,
        translation_key="refused",
        translation_placeholders={"message": message},
    )
