"""Raw CalDAV requests, and vdirsyncer with todoman."""

import base64
import json
import os
import re
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree

from api import Person, ask

HOME = "/v1/caldav/lists/"
SPACES = 'xmlns="DAV:" xmlns:c="urn:ietf:params:xml:ns:caldav"'


def make_token(person: Person, **scope) -> str:
    return person.call("POST", "/tokens", {"name": "tasks", **scope})["token"]


def todo(uid: str, *lines: str) -> str:
    start = ["BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:test", "BEGIN:VTODO", f"UID:{uid}"]
    return "\r\n".join([*start, *lines, "END:VTODO", "END:VCALENDAR", ""])


def ticked(text: str) -> str:
    return text.replace("NEEDS-ACTION", "COMPLETED")


def _file(response: ElementTree.Element) -> str:
    return response.findtext("{*}href").split("/")[-1]


class Collection:
    def __init__(self, url: str, path: str, password: str):
        self.url, self.path, self.password = url, path, password
        self.authorization = "Basic " + base64.b64encode(f"anna:{password}".encode()).decode()

    @classmethod
    def of(cls, person: Person, list_id: str, **scope) -> "Collection":
        return cls(person.url, f"{HOME}{list_id}/", make_token(person, **scope))

    def ask(self, method: str, file: str = "", body: str = "", **headers: str):
        sent = {name.replace("_", "-"): value for name, value in headers.items()}
        sent["Authorization"] = self.authorization
        sent["Content-Type"] = "text/calendar" if method == "PUT" else "application/xml"
        return ask(self.url, method, self.path + file, body.encode(), sent)

    def put(self, file: str, body: str, **headers: str) -> int:
        return self.ask("PUT", file, body, **headers)[0]

    def xml(self, method: str, body: str = "", **headers: str) -> ElementTree.Element:
        status, _, answer = self.ask(method, "", body, **headers)
        assert status == 207, answer
        return ElementTree.fromstring(answer)

    def ctag(self) -> str:
        body = '<propfind xmlns="DAV:"><prop><getctag xmlns="http://calendarserver.org/ns/"/></prop></propfind>'
        return self.xml("PROPFIND", body, Depth="0").findtext(".//{*}getctag")

    def sync_token(self) -> str:
        body = f"<propfind {SPACES}><prop><sync-token/></prop></propfind>"
        return self.xml("PROPFIND", body, Depth="0").findtext(".//{*}sync-token")

    def changes(self, token: str) -> tuple[dict[str, str | None], str]:
        """The ETag of each file that has changed, or None if it is gone; and the next token."""
        body = f"""<sync-collection {SPACES}><sync-token>{token}</sync-token>
            <sync-level>1</sync-level><prop><getetag/></prop></sync-collection>"""
        answer = self.xml("REPORT", body)
        etags = {
            _file(each): each.findtext(".//{*}getetag") for each in answer.findall("{*}response")
        }
        return etags, answer.findtext("{*}sync-token")

    def etags(self) -> dict[str, str]:
        query = f"""<c:calendar-query {SPACES}><prop><getetag/></prop><c:filter>
            <c:comp-filter name="VCALENDAR"><c:comp-filter name="VTODO"/></c:comp-filter>
            </c:filter></c:calendar-query>"""
        listed = self.xml("REPORT", query, Depth="1")
        return {_file(each): each.findtext(".//{*}getetag") for each in listed}

    def multiget(self, files: list[str]) -> dict[str, tuple[str, str]]:
        """The ETag and the text of each."""
        hrefs = "".join(f"<href>{self.path}{file}</href>" for file in files)
        body = f"""<c:calendar-multiget {SPACES}>
            <prop><getetag/><c:calendar-data/></prop>{hrefs}</c:calendar-multiget>"""
        return {
            _file(each): (each.findtext(".//{*}getetag"), each.findtext(".//{*}calendar-data"))
            for each in self.xml("REPORT", body)
        }

    def tasks(self, conditions: str = "") -> dict[str, str]:
        """Unfolded, by file name."""
        query = f"""<c:calendar-query {SPACES}><prop><c:calendar-data/></prop><c:filter>
            <c:comp-filter name="VCALENDAR"><c:comp-filter name="VTODO">{conditions}</c:comp-filter>
            </c:comp-filter></c:filter></c:calendar-query>"""
        return {
            _file(found): found.findtext(".//{*}calendar-data").replace("\n ", "")
            for found in self.xml("REPORT", query, Depth="1")
        }


class Vdir:
    """A computer that is set up with the two files of the guide."""

    GUIDE = Path(__file__).resolve().parents[2] / "Shared/Manual/use/task-apps.md"

    def __init__(self, home: Path, address: str, token: str):
        self.home = home
        for path, text in re.findall(r"```\n# ~/(\S+)\n(.*?)```", self.GUIDE.read_text(), re.S):
            (home / path).parent.mkdir(parents=True)
            (home / path).write_text(text.replace("ADDRESS", address).replace("TOKEN", token))
        self.run("vdirsyncer", "discover")
        self.run("vdirsyncer", "metasync")

    def run(self, program: str, *arguments: str) -> str:
        environment = {"HOME": str(self.home), "PATH": os.environ["PATH"], "LANG": "C.UTF-8"}
        command = [sys.executable, "-m", program, *arguments]
        done = subprocess.run(
            command,
            env=environment,
            input="y\n" * 9,
            text=True,
            capture_output=True,
            timeout=120,
            check=False,
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def sync(self) -> dict[str, dict]:
        """Returns the tasks by their summaries."""
        self.run("vdirsyncer", "sync")
        listed = self.run("todoman", "--porcelain", "list", "--status", "ANY")
        return {task["summary"]: task for task in json.loads(listed)}
