"""Times polls of a short and a long list, and a first sync beside Radicale's, in turns."""

import socket
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from api import Person
from dav import HOME, SPACES, Collection, Vdir, make_token, todo
from stack import Stack, free_port
from waiting import eventually

ITEMS = 2_000


def compare(what, subjects, work, rounds, prepare=lambda subject: subject):
    times = [[], []]
    for _ in range(rounds):
        for subject, taken in zip(subjects, times, strict=True):
            prepared = prepare(subject)
            start = time.perf_counter()
            work(prepared)
            taken.append((time.perf_counter() - start) * 1000)
    first, second = map(statistics.median, times)
    print(f"{what}: {first:.1f} ms ÷ {second:.1f} ms = {first / second:.2f}")


def fetch_all(dav):
    listed = dav.xml(
        "PROPFIND", f"<propfind {SPACES}><prop><getetag/></prop></propfind>", Depth="1"
    )
    hrefs = "".join(f"<href>{href.text}</href>" for href in listed.findall(".//{*}href")[1:])
    body = f"""<c:calendar-multiget {SPACES}>
        <prop><getetag/><c:calendar-data/></prop>{hrefs}</c:calendar-multiget>"""
    assert len(dav.xml("REPORT", body).findall(".//{*}calendar-data")) == ITEMS


def main(stack, folder, radicale):
    person = Person.register(stack.url, "anna")
    lists = [person.create_list(name, kind="shopping") for name in ("Long", "Short")]
    for list_id, count in zip(lists, (ITEMS, 20), strict=True):
        for start in range(0, count, 20):
            lines = "\n".join(f"2 kg thing{number}" for number in range(start, start + 20))
            person.call("POST", f"/lists/{list_id}/items", {"text": lines})
    token = make_token(person, lists=lists[:1])
    long, short = (
        Collection(stack.url, f"{HOME}{lists[0]}/", token),
        Collection.of(person, lists[1]),
    )
    compare(
        "poll, 2,000 ÷ 20 items",
        (long, short),
        Collection.ctag,
        200,
        lambda dav: time.sleep(0.02) or dav,
    )

    peer = Collection(radicale, "/anna/long/", token)
    assert peer.ask("MKCALENDAR")[0] == 201
    for number in range(ITEMS):
        text = todo(str(number), f"SUMMARY:2 kg thing{number}", "DTSTAMP:20270101T000000Z")
        (folder / f"collection-root/anna/long/{number}.ics").write_text(text)
    fetch_all(peer)
    item = person.items(lists[0])[0]["id"]

    def changed(dav):
        """Larder has to render the list anew, while Radicale's cache is warm."""
        person.edit(lists[0], item, note=str(time.time()))
        time.sleep(2)
        return dav

    def computer(dav):
        made = Vdir(Path(tempfile.mkdtemp(dir=folder)), dav.url, token)
        return changed(made)

    compare("first sync, requests alone, ÷ Radicale", (long, peer), fetch_all, 5, changed)
    compare(
        "first sync, vdirsyncer, ÷ Radicale",
        (long, peer),
        lambda vdir: vdir.run("vdirsyncer", "sync"),
        5,
        computer,
    )


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


if __name__ == "__main__":
    running, port = Stack.start(), free_port()
    with tempfile.TemporaryDirectory() as data:
        options = [
            f"--hosts=127.0.0.1:{port}",
            "--auth-type=none",
            "--logging-level=error",
            f"--storage-filesystem-folder={data}",
        ]
        server = subprocess.Popen([sys.argv[1], "-m", "radicale", "--config=", *options])
        try:
            eventually(lambda: listens(port), "Radicale listens")
            main(running, Path(data), f"http://127.0.0.1:{port}")
        finally:
            server.terminate()
            running.stop()
