"""A ring that has grown onto a second server in each zone, from 0.3.0 on."""

import json
from typing import Any

from deployment import ADDED_SERVERS, Deployment, role
from programs import PATIENCE_SECONDS, output


def _change(servers: Deployment, *command: str) -> None:
    output(servers.operate("ring", *command, "--wait", str(2 * PATIENCE_SECONDS)))
    servers.wait_serving()


def _layout(servers: Deployment) -> dict[str, Any]:
    report = json.loads(output(servers.operate("ring", "servers", "--json")))["servers"]
    return {each["server"]: [sorted(each["shards"]), each["partitions"]] for each in report}


def grow(servers: Deployment) -> dict[str, Any]:
    servers.stop(*(each for each in servers.services() if role(each) == "storage-replica"))
    servers.add_servers()
    servers.up()
    servers.wait_serving()
    _change(servers, "grow", "--shards", str(len(ADDED_SERVERS)))
    layout = _layout(servers)
    assert all(layout[name][1] > 0 for name in ADDED_SERVERS), layout
    return layout


def is_as_grown(servers: Deployment, layout: dict[str, Any]) -> None:
    assert (found := _layout(servers)) == layout, found
