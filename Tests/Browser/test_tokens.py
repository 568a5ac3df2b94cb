"""Personal tokens: made in the settings, and used by curl, the command line and the bridge."""

import json
import os
import re
import subprocess
from contextlib import closing

import websocket
from api import ask
from playwright.sync_api import expect
from stack import ROOT
from waiting import eventually


def make(person, **scope) -> dict:
    return person.call("POST", "/tokens", {"name": "script", **scope})


def test_a_token_from_the_settings_adds_apples_by_the_line_in_the_manual_until_it_is_revoked(
    device, person, groceries
):
    party = person.create_list("Party")
    page = device.open("/settings").page
    page.get_by_role("button", name="Personal tokens").click()
    dialog = page.get_by_role("dialog", name="Personal tokens")
    dialog.get_by_label("What it is for").fill("<b>Shortcut</b>")
    dialog.get_by_label("All lists").uncheck()
    dialog.get_by_label("Party").check()
    dialog.get_by_role("button", name="Make a token").click()
    token = dialog.get_by_label("Your new token").input_value()
    expect(dialog.get_by_role("listitem")).to_contain_text(
        "<b>Shortcut</b>Never used · Can edit · Party · without an end"
    )

    (line,) = re.findall(
        r"^curl .*2 kg apples.*$", (ROOT / "Shared/Manual/reference/tokens.md").read_text(), re.M
    )

    def curl(list_id: str) -> dict:
        given = {"PATH": os.environ["PATH"], "server": person.url, "list": list_id, "token": token}
        return json.loads(
            subprocess.run(
                ["sh", "-c", line], env=given, capture_output=True, check=True, timeout=30
            ).stdout
        )

    curl(party)
    apples = person.item(party, "apples")
    assert (apples["quantity"]["target"], apples["unit"]) == (2, "kg")
    assert curl(groceries)["error"]["message"] == "This token is for other lists."

    page.keyboard.press("Escape")
    page.get_by_role("button", name="Personal tokens").click()
    expect(dialog.get_by_role("listitem")).to_contain_text("Last used")
    assert token not in page.content()
    dialog.get_by_role("button", name="Revoke: <b>Shortcut</b>").click()
    page.get_by_role("button", name="Revoke", exact=True).click()
    expect(dialog.get_by_role("listitem")).to_have_count(0)
    eventually(lambda: curl(groceries)["error"]["code"] == "unauthorized", "the token is refused")


def test_the_bridge_follows_what_a_token_is_for_notes_its_use_and_closes_when_it_is_revoked(
    person, groceries
):
    party = person.create_list("Party")
    wide, narrow = make(person), make(person, lists=[groceries], readOnly=True)
    with closing(
        websocket.create_connection(person.call("GET", "/endpoints")["live"], timeout=20)
    ) as socket:

        def answer(kind: str, **request):
            if request:
                socket.send(json.dumps(request))
            while kind not in (frame := json.loads(socket.recv())):
                pass
            return frame[kind]

        assert answer("ready", token=wide["token"])["username"] == person.username
        assert answer("following", follow=[{"list": party}])[0]["list"] == party
        assert answer("unfollowed", token=narrow["token"]) == [{"list": party, "reason": "revoked"}]
        assert answer("error", follow=[{"list": party}])["code"] == "forbidden"
        answer("following", follow=[{"list": groceries}])
        person.add(party, "chips")
        person.add(groceries, "tea")
        while "tea" not in json.dumps(change := answer("change")):
            assert change["list"] == groceries
        eventually(
            lambda: all(token["usedAt"] for token in person.call("GET", "/tokens")["tokens"]),
            "their use is noted",
        )
        person.call("DELETE", f"/tokens/{narrow['id']}")
        while (frame := socket.recv_data())[0] != websocket.ABNF.OPCODE_CLOSE:
            pass
        assert b"revoked" in frame[1]


def test_the_command_line_makes_lists_and_revokes_tokens_and_logs_in_with_one(
    person, groceries, tmp_path
):
    def larder(
        folder: str, *arguments: str, status: int = 0, **given: str
    ) -> subprocess.CompletedProcess:
        given |= {"LARDER_SERVER": person.url, "LARDER_DATA": str(tmp_path / folder)}
        done = subprocess.run(
            [ROOT / ".build/release/larder", *arguments],
            env=given,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=60,
        )
        assert done.returncode == status, done.stdout + done.stderr
        return done

    person.create_list("Party")
    larder("own", "login", person.username, LARDER_PASSWORD=person.password)
    editing = larder("own", "tokens", "new", "cron", "--list", "Groc", "--days", "30").stdout
    reading = larder("own", "tokens", "new", "display", "--read-only").stdout
    assert "LARDER_TOKEN" in larder("cron", "login", "--token", editing.strip(), status=2).stderr

    larder("cron", "login", "--token", LARDER_TOKEN=editing)
    shown = larder("cron", "lists").stdout
    assert "Groceries" in shown and "Party" not in shown
    larder("cron", "add", "Groceries", "tea", "--offline")
    assert "not sent" in larder("cron", "login", "--token", LARDER_TOKEN=reading, status=1).stderr
    larder("cron", "sync")
    assert "tea" in person.names(groceries)
    assert "good for lists only" in larder("cron", "tokens", "new", "more", status=1).stderr

    larder("display", "login", "--token", LARDER_TOKEN=reading)
    larder("display", "add", "Groceries", "coffee", "--offline")
    assert "not accepted" in larder("display", "sync", status=1).stdout
    shown = larder("display", "show", "Groceries").stdout
    assert "tea" in shown and "coffee" not in shown and "coffee" not in person.names(groceries)
    larder("display", "logout")

    assert re.fullmatch(
        r"\w{8}  display  all lists · read-only · used .*\n"
        r"\w{8}  cron  1 list · until .* · used .*\n",
        larder("own", "tokens").stdout,
    )
    larder("own", "tokens", "revoke", "cron")
    shown = {"Authorization": f"Bearer {editing.strip()}"}
    eventually(lambda: ask(person.url, "GET", "/v1/lists", headers=shown)[0] == 401, "refused")
    assert "revoked" in larder("new", "login", "--token", LARDER_TOKEN=editing, status=1).stderr
