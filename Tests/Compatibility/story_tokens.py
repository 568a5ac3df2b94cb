"""Personal tokens, from 0.3.0 on: what each may do, and a command line that logs in with one."""

from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

from api import Person, ask
from command_line import CommandLine
from comparison import differences
from programs import output, run

TEN_YEARS = 3650 * 86_400


def fill(person: Person) -> dict[str, Any]:
    inside, outside = (person.create_list(name) for name in ("Fridge", "Diary"))
    # Each token's scope, and the statuses of reading and adding, to one list and then the other.
    kinds = {
        "script": ({}, [200, 201, 200, 201]),
        "display": ({"readOnly": True}, [200, 403, 200, 403]),
        "fridge": ({"lists": [inside]}, [200, 201, 403, 403]),
        "decade": ({"expiresInSeconds": TEN_YEARS}, [200, 201, 200, 201]),
        "expired": ({"expiresInSeconds": 1}, [401] * 4),
        "revoked": ({}, [401] * 4),
    }
    made = {
        name: {**person.call("POST", "/tokens", {"name": name, **scope}), "statuses": statuses}
        for name, (scope, statuses) in kinds.items()
    }
    # Its last use is stored beside a token.
    replace(person, token=made["revoked"]["token"]).read(inside)
    person.call("DELETE", f"/tokens/{made['revoked']['id']}")
    return {"lists": [inside, outside], "made": made, "listed": _listed(person)}


def _listed(person: Person) -> dict[str, Any]:
    return {
        token["name"]: {key: value for key, value in token.items() if key != "usedAt"}
        for token in person.call("GET", "/tokens")["tokens"]
    }


def log_in(larder: CommandLine, url: str, tokens: dict[str, Any]) -> None:
    token = tokens["made"]["script"]["token"]
    variables = {"LARDER_DATA": str(larder.folder), "LARDER_TOKEN": token}
    program = larder.build.bin / "larder"
    output(run(program, "login", "--token", "--server", url, variables=variables))


def keep_their_scopes(person: Person, tokens: dict[str, Any]) -> None:
    listed = _listed(person)
    assert listed.keys() == tokens["listed"].keys(), listed
    assert not (changed := differences(tokens["listed"], listed, "tokens")), changed
    for name, token in tokens["made"].items():
        headers = {"Authorization": f"Bearer {token['token']}"}
        statuses = [
            ask(person.url, method, f"/v1/lists/{list_id}{path}", body, headers)[0]
            for list_id in tokens["lists"]
            for method, path, body in (("GET", "", None), ("POST", "/items", {"name": name}))
        ]
        end = token["expiresAt"]
        has_expired = end and datetime.fromisoformat(end) <= datetime.now(UTC)
        assert statuses == ([401] * 4 if has_expired else token["statuses"]), (name, statuses)
