"""What is recorded of a release's command line: JSON, CSV and exit statuses."""

from programs import PATIENCE_SECONDS
from recorder import Recorder

SYNC = f"sync --patience {PATIENCE_SECONDS} --json"
# They are made offline, because how far an edit gets in its two seconds depends on the machine.
EDITS = (
    "new Kitchen",
    "add Kitchen salt pepper oil",
    "add Kitchen rice --target 4 --unit kg --note brown --category Staples",
    "take Kitchen rice 1",
    "edit Kitchen rice --target 5",
    "check Kitchen salt pepper",
    "uncheck Kitchen pepper",
    "rename Kitchen pepper paprika",
    "mv Kitchen salt --after rice",
    "rm Kitchen oil",
    "trash Kitchen",
    "restore Kitchen",
)
# Commands for operators that can be repeated, with their arguments.
REPORTS = {
    "shards list": "",
    "shards migrate": "--shard s1",
    "shards repair": "",
    "shards verify": "--wait 5",
    "ring status": "",
    "ring servers": "",
    "jobs list": "",
    "jobs failed": "sync --limit 5",
    "jobs find": "trash --state delayed",
    "jobs clean": "membership",
    "jobs pause": "trash",
    "jobs resume": "trash",
    "users list": "--as-operator",
    "users registration": "--as-operator",
}


def commands(tour: Recorder) -> None:
    tour.larder("hana", "register hana --json")
    for edit in EDITS:
        tour.larder("hana", f"{edit} --offline --json")
    tour.larder("hana", "add Kitchen mop --due 2026-01-06 --every week --assign hana --offline")
    tour.larder("hana", "today --until 2026-01-07 --json")
    tour.larder("hana", "status --json", types_only=True)
    tour.larder("hana", SYNC, types_only=True)
    for line in "lists --all", "show Kitchen", "why Kitchen rice", "history Kitchen --limit 100":
        tour.larder("hana", f"{line} --json", reads=True)
    for form in "json", "csv", "markdown", "text":
        tour.larder("hana", f"export Kitchen --format={form}")
    _sharing(tour)
    baskets = {"baskets.csv": "tea,jam\nsoap,tea,rye\n"}
    tour.larder("hana", "import $folder/baskets.csv --prefix Bag --offline --json", files=baskets)
    tour.larder("hana", "show 'Bag 2' --json")
    tour.larder("hana", "sessions --json", types_only=True)
    tour.larder("hana", "export --format=json")
    tour.larder("hana", "add Kitchen '2 kg rice' --category Staples --offline --json")
    tour.larder("hana", "transfer Kitchen rice --to 'Bag 1' --copy --offline --json")
    for line in "new cron --read-only --list Kitchen --days 1", "list", "revoke cron":
        tour.larder("hana", f"tokens {line} --json")
    tour.larder("hana", SYNC, types_only=True)
    tour.record({"watch": "Kitchen", "by": "hana", "types_only": True})
    _products_and_links(tour)
    _kinds(tour)
    _occurrences(tour)
    _failures(tour)
    tour.larder("ivo", "logout --json")
    _operators(tour)


def _sharing(tour: Recorder) -> None:
    tour.larder("ivo", "register ivo --json")
    tour.larder("hana", "share Kitchen --role viewer --json", keep={"token": "token"})
    tour.larder("ivo", "join --json -- $token")
    tour.larder("hana", SYNC, types_only=True)
    tour.larder("hana", "members Kitchen --member ivo --role editor --json")
    tour.larder("ivo", "login ivo --json")


def _products_and_links(tour: Recorder) -> None:
    for line in (
        "new Deli",
        "shops Deli --add Stall",
        "shops Deli --rename Stall --to Corner",
        "add Deli '200 g olivs' --category Jars --shop Corner",
        "check Deli olivs",
        "rm Deli olivs --exact",
        "products Deli --rename olivs --to olives",
        "products Deli",
        "add Deli olives",
        "shops Deli",
        "show Deli",
        "products Deli --forget olives",
        "shops Deli --remove Corner",
    ):
        tour.larder("hana", f"{line} --offline --json")
    tour.larder("hana", SYNC, types_only=True)
    tour.larder("hana", "share Deli --link --days 1 --json", keep={"url": "url", "url_id": "id"})
    tour.larder("guest", "join $url --name Gil --json")
    tour.larder("hana", "links Deli --json", reads=True)
    tour.larder("hana", "links Deli --revoke $url_id --json")


def _kinds(tour: Recorder) -> None:
    for line in (
        "new Stew --kind recipe",
        "edit Stew --servings 2 --note Simmer",
        "add Stew '300 g beans'",
        "new Week --kind shopping",
        "add Week --recipe Stew --servings 3",
        "add Week '2 kg de pommes' --language fr",
        "show Week",
        "rm Week --recipe Stew",
        "edit Kitchen --kind tasks",
        "add Kitchen bins --due 2099-06-09 --time 7pm --every week --turns hana,ivo",
        "new Suitcase --kind packing",
        "add Suitcase socks --category Child",
        "check Suitcase 'socks #Child'",
        "uncheck Suitcase --all",
        "show Suitcase",
    ):
        tour.larder("hana", f"{line} --offline --json")


def _occurrences(tour: Recorder) -> None:
    for line in (
        "new Rota --kind tasks",
        "add Rota club --due 2099-06-19 --every 'third Friday'",
        "postpone Rota club --to 2099-06-20 --time 4pm",
        "today --until 2099-06-20",
        "skip Rota club",
        "show Stew --servings 4",
    ):
        tour.larder("hana", f"{line} --offline --json")


def _failures(tour: Recorder) -> None:
    tour.larder("hana", "check Kitchen nothing --offline --json", 1)
    tour.larder("hana", "take Kitchen", 2)
    tour.larder("nobody", "lists --json", 1)
    tour.larder("nobody", "login hana --json", 1, variables={"LARDER_PASSWORD": "not her password"})
    tour.larder("nobody", "login hana --server http://$absent --json", 75)
    tour.larder("operator", "jobs retry sync nothing", 1)
    tour.larder("operator", "ring status --redis-url redis://$absent", 75)


def _operators(tour: Recorder) -> None:
    for command, arguments in REPORTS.items():
        line = " ".join(filter(None, (command, arguments, "--json")))
        tour.larder("operator", line, reads=True, types_only=True)
