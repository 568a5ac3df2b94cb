"""Damages each table and index of a running shard in turn. scripts/test-damage runs it."""

import time

from existing import sql
from programs import output
from test_damage import filled as filled
from test_damage import is_repaired, overwrite, reported

RELATIONS = "select oid::regclass from pg_class where relnamespace = 'shard_s1'::regnamespace"
TOAST = "select reltoastrelid::regclass from pg_class where oid = 'shard_s1.entry'::regclass"


def test_each_relation(filled):
    servers, anna, _ = filled
    # The run outlasts an access token.
    anna.token = anna.call("POST", "/tokens", {"name": "test"})["token"]
    # This also gives the table of votes a row.
    output(servers.operate("shards", "rebuild", "s1"))
    for relation in [*sql(servers, RELATIONS).split(), "toast"]:
        overwrite(servers, sql(servers, TOAST) if relation == "toast" else relation)
        began = time.monotonic()
        reported(servers, "s1")
        found = time.monotonic()
        output(servers.operate("shards", "rebuild", "s1"))
        is_repaired(*filled)
        print(
            f"{relation}: found in {found - began:.0f} s, well in {time.monotonic() - found:.0f} s"
        )
