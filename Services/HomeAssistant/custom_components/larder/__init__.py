"""Larder's shared lists as to-do lists in Home Assistant."""

from contextlib import suppress
from typing import Any

from homeassistant.config_entries import ConfigEntry
from homeassistant.const import CONF_TOKEN, CONF_URL, CONF_VERIFY_SSL, Platform
from homeassistant.core import HomeAssistant
from homeassistant.helpers.event import async_track_time_change

from .api import LarderClient, LarderError
from .const import CONF_REFRESH_TOKEN
from .coordinator import LarderCoordinator
from .live import LiveUpdates

PLATFORMS = [Platform.TODO]


async def async_setup_entry(hass: HomeAssistant, entry: ConfigEntry) -> bool:
    """Show the lists of the person who has logged in."""

    def keep(used: str | None, token: str) -> None:
        # The person may have logged in anew meanwhile. That session's token stays.
        if entry.data[CONF_REFRESH_TOKEN] == used:
            data = {**entry.data, CONF_REFRESH_TOKEN: token}
            hass.config_entries.async_update_entry(entry, data=data)

    coordinator = LarderCoordinator(hass, entry, _client(hass, entry, keep=keep))
    await coordinator.async_config_entry_first_refresh()
    entry.runtime_data = coordinator
    await hass.config_entries.async_forward_entry_setups(entry, PLATFORMS)
    # Every hour, because some time zones skip midnight when summer time begins.
    entry.async_on_unload(
        async_track_time_change(hass, coordinator.async_follow_day, minute=0, second=0)
    )
    live = LiveUpdates(coordinator, entry.unique_id)
    entry.async_create_background_task(hass, live.run(), "larder live updates")
    return True


async def async_unload_entry(hass: HomeAssistant, entry: ConfigEntry) -> bool:
    """Take the lists away. Setting up again may begin at once, with the latest refresh token."""
    is_unloaded = await hass.config_entries.async_unload_platforms(entry, PLATFORMS)
    if is_unloaded:
        await entry.runtime_data.client.close()
    return is_unloaded


async def async_remove_entry(hass: HomeAssistant, entry: ConfigEntry) -> None:
    """Log out. If the server is away, the session ends by itself after 30 days."""
    with suppress(LarderError):
        await _client(hass, entry).log_out()


def _client(hass: HomeAssistant, entry: ConfigEntry, **more: Any) -> LarderClient:
    return LarderClient(
        hass,
        entry.data[CONF_URL],
        verify_ssl=entry.data[CONF_VERIFY_SSL],
        refresh_token=entry.data[CONF_REFRESH_TOKEN],
        personal_token=entry.data.get(CONF_TOKEN),
        **more,
    )
