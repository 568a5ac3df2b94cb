"""What Home Assistant knows of a person's lists."""

import asyncio
from datetime import datetime, timedelta
import logging
from typing import Any

from homeassistant.config_entries import ConfigEntry
from homeassistant.core import HomeAssistant
from homeassistant.exceptions import ConfigEntryAuthFailed
from homeassistant.helpers.update_coordinator import DataUpdateCoordinator, UpdateFailed
from homeassistant.util import dt as dt_util

from .api import LarderClient, LarderError, SessionEnded
from .const import DOMAIN

_LOGGER = logging.getLogger(__name__)
# How often to ask for everything while there are no live updates.
POLL_INTERVAL = timedelta(minutes=1)
# Errors that mean that the person has no part in a list, or that it is gone.
GONE = ("forbidden", "list_not_found")


def today() -> str:
    """Return the date in the home. It decides which repeating items rest."""
    return dt_util.now().date().isoformat()


class LarderCoordinator(DataUpdateCoordinator[dict[str, dict[str, Any]]]):
    """Keeps a person's lists as the API describes them, by their ids.

    Those in the trash are among them, because they may come back. Templates and archived lists are
    not.
    """

    config_entry: ConfigEntry

    def __init__(self, hass: HomeAssistant, entry: ConfigEntry, client: LarderClient) -> None:
        """Prepare to read the lists."""
        super().__init__(hass, _LOGGER, name=DOMAIN, update_interval=POLL_INTERVAL)
        self.config_entry = entry
        self.client = client
        # One reading at a time, so that an older answer never replaces a newer one.
        self._reading = asyncio.Lock()
        self._day = today()

    async def _async_update_data(self) -> dict[str, dict[str, Any]]:
        async with self._reading:
            try:
                shelf = (await self.client.request("GET", "/v1/lists"))["lists"]
                lists = [
                    await self._read(place["id"])
                    for place in shelf
                    if not place["archived"] and not place["template"]
                ]
            except SessionEnded as error:
                raise ConfigEntryAuthFailed(str(error)) from error
            except LarderError as error:
                raise UpdateFailed(str(error)) from error
        return {found["id"]: found for found in lists if found}

    async def async_follow_day(self, _: datetime) -> None:
        """Read the lists anew on a new day. Chores come due without any change to tell of."""
        if self._day != today():
            self._day = today()
            await self.async_refresh()

    async def async_read(self, list_id: str) -> None:
        """Read one list anew, if it is still among those that are kept."""
        try:
            async with self._reading:
                if list_id not in self.data:
                    return
                found = await self._read(list_id)
                others = {key: value for key, value in self.data.items() if key != list_id}
                self.async_set_updated_data(others | ({list_id: found} if found else {}))
        except LarderError:
            await self.async_refresh()  # tells what is wrong

    async def _read(self, list_id: str) -> dict[str, Any] | None:
        try:
            return await self.client.request("GET", f"/v1/lists/{list_id}?today={today()}")
        except LarderError as error:
            if error.code in GONE:
                return None
            raise
