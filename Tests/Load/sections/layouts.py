"""Compares a shard's tables with two denser layouts, in Postgres alone. The rows are those that
Larder stores for the baskets, and for copies of a list with the products of 13 weeks."""

import subprocess
import time
from pathlib import Path

from harness import FOLDER, ORDERS, ROUNDS, Account, cpu_milliseconds, report

STACK = ORDERS.stacks[0]
LISTS, BATCH, BATCHES = 512, 32, 2_000
# A page of 16 operations stays below the size at which Postgres moves a value out of its row.
PAGES = """
    CREATE TABLE page (document bytea, number bigint, at bigint, body bytea,
        PRIMARY KEY (document, number));
    CREATE INDEX ON page ((at / 86400000));
    INSERT INTO page SELECT document, -1 - place / 16, max(at),
        string_agg(author || int8send(at) || delta, '')
    FROM (SELECT *, row_number() OVER (PARTITION BY document ORDER BY at) - 1 AS place
        FROM operation) o
    GROUP BY 1, 2 ORDER BY 3;
    DROP TABLE operation;"""
SNAPSHOTS = """
    ALTER TABLE document ADD state bytea, ADD tail bytea DEFAULT '';
    UPDATE document d SET state = (SELECT string_agg(int2send(collection) || id || state, '')
        FROM entry WHERE document = d.id);
    DROP TABLE entry;
    VACUUM FULL document;"""
# The table `edit` has the edits of each batch, and :turn counts those of one list.
EDITS = "FROM edit x WHERE x.batch = :batch"
LOGGED = "x.author || int8send(x.at) || x.delta"
DOCUMENTS = f"UPDATE document d SET weight = :turn {EDITS} AND d.id = x.document;"
ENTRIES = f"""UPDATE entry e SET state = x.delta || int8send(:turn) {EDITS}
    AND (e.document, e.collection, e.id) = (x.document, x.collection, x.entry);"""
LAYOUTS = {
    "today's rows": (
        "",
        f"""{DOCUMENTS}
        {ENTRIES}
        INSERT INTO operation
            SELECT document, 1, :turn, collection, entry, at, author, at, delta {EDITS};""",
    ),
    "the log in pages": (
        PAGES,
        f"""{DOCUMENTS}
        {ENTRIES}
        \\if :turn % 16 = 0
        INSERT INTO page SELECT document, :turn / 16, at, {LOGGED} {EDITS};
        \\else
        UPDATE page p SET body = body || {LOGGED} {EDITS}
            AND (p.document, number) = (x.document, :turn / 16);
        \\endif""",
    ),
    "pages, and a list in one row": (
        PAGES + SNAPSHOTS,
        f"""
        UPDATE document d SET weight = :turn, tail = tail || {LOGGED} {EDITS} AND d.id = x.document;
        \\if :turn % 16 = 15
        INSERT INTO page SELECT document, :turn, at,
            (SELECT tail FROM document WHERE id = x.document) {EDITS};
        UPDATE document d SET state = set_byte(state, 0, 1), tail = ''
            {EDITS} AND d.id = x.document;
        \\endif""",
    ),
}
VARIABLES = {
    "PGOPTIONS": "-c search_path=trial -c client_min_messages=error -c enable_seqscan=off "
    "-c enable_hashjoin=off -c enable_mergejoin=off -c jit=off"
}


def sql(text):
    command = ["/usr/bin/psql", STACK.postgres, "-qtAv", "ON_ERROR_STOP=1"]
    return subprocess.check_output(command, input=text, text=True, env=VARIABLES).strip()


def shop():
    account = Account(STACK)
    groceries = account.person.create_list("Groceries", kind="shopping")
    baskets = Path(ORDERS.baskets).read_text().splitlines()
    for week in range(13):
        for item in account.person.items(groceries):
            account.person.edit(groceries, item["id"], checked=True)
            account.person.remove(groceries, item["id"])
        text = ",".join(baskets[week * 8 :][:8]).replace(",", "\n")
        account.call("POST", f"/lists/{groceries}/items", {"text": text})
    return groceries


def build(conversion, copied=None):
    """Fills `trial` with the shard, or with copies of one list. Returns its megabytes."""
    shard = sql("SELECT min(nspname) FROM pg_namespace WHERE nspname LIKE 'shard%'")
    steps = "DROP SCHEMA IF EXISTS trial CASCADE; CREATE SCHEMA trial;"
    for table, fill in ("document", 70), ("entry", 70), ("operation", 100):
        rows = f"* FROM {shard}.{table}"
        if copied:
            first, rest = sql(f"""SELECT string_agg(attname, ',' ORDER BY attnum) FROM pg_attribute
                WHERE attrelid = '{shard}.{table}'::regclass AND attnum > 0""").split(",", 1)
            rows = f"""decode(md5(copy::text), 'hex'), {rest}
                FROM {shard}.{table}, generate_series(1, {LISTS}) copy
                WHERE {first} = '\\x{copied}'"""
        steps += f"""CREATE TABLE {table} (LIKE {shard}.{table} INCLUDING ALL)
                WITH (fillfactor = {fill});
            INSERT INTO {table} SELECT {rows};"""
    steps += f"""CREATE TABLE edit AS SELECT (row_number() OVER () - 1) / {BATCH} AS batch, * FROM (
        SELECT DISTINCT ON (document) * FROM operation WHERE collection = 1 AND delta <> ''
        ORDER BY document, at DESC) o;
        CREATE INDEX ON edit (batch);"""
    size = """SELECT sum(pg_total_relation_size(relid)) / 1e6 FROM pg_stat_user_tables
        WHERE schemaname = 'trial' AND relname <> 'edit'"""
    return float(sql(f"{steps} {conversion} VACUUM ANALYZE; {size}"))


def edit(statements):
    """The microseconds of CPU and the bytes of WAL for an edit."""
    script, groups = FOLDER / "batch.sql", LISTS // BATCH
    script.write_text(f"""\\set batch :count % {groups}
        \\set turn :count / {groups}
        \\set count :count + 1
        BEGIN;
        {statements}
        COMMIT;""")
    wal = sql("SELECT pg_current_wal_lsn()")
    time.sleep(0.5)  # A backend's CPU time counts once it has ended.
    before = cpu_milliseconds(STACK.postgres_pid)
    command = ["/usr/bin/pgbench", "-n", "-Mprepared", "-Dcount=0", f"-t{BATCHES}", "-f", script]
    subprocess.check_output([*command, STACK.postgres], env=VARIABLES)
    time.sleep(0.5)
    cpu = (cpu_milliseconds(STACK.postgres_pid) - before) * 1e3
    return [
        total / BATCH / BATCHES
        for total in (cpu, int(sql(f"SELECT pg_current_wal_lsn() - '{wal}'")))
    ]


def main():
    Account(STACK).larder("import", ORDERS.baskets)
    baskets = {name: build(conversion) for name, (conversion, _) in LAYOUTS.items()}
    groceries, found = shop(), {name: [] for name in LAYOUTS}
    for _ in ROUNDS:
        for name, (conversion, statements) in LAYOUTS.items():
            found[name].append([baskets[name], build(conversion, groceries), *edit(statements)])
    today, *others = LAYOUTS
    figures = {
        "disk of the baskets": "MB",
        f"disk of {LISTS} households": "MB",
        "CPU of an edit": "µs",
        "WAL of an edit": "bytes",
    }
    for name in others:
        for index, (label, unit) in enumerate(figures.items()):
            ours, theirs = ([each[index] for each in found[which]] for which in (name, today))
            report(f"{name}: {label}", ours, unit, today, theirs)


main()
