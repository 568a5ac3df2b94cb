#!/usr/bin/env python3
"""Scores how a folder of recipes or lists is read, by a dry run of each file's import.

scripts/score-recipes.py [FOLDER] [--larder PROGRAM]

The folder has an expected.json, as the default, Tests/Imports/corpus, does. A file is right if its
name, servings and items are, with their amounts, sections and ticks. For each other file this
prints the differences, and the lines that need another label to make the right items.
"""

import argparse
import json
import re
import subprocess
import sys
import unicodedata
from fractions import Fraction
from pathlib import Path
from typing import Any

Record = dict[str, Any]

ROOT = Path(__file__).resolve().parent.parent
# Larder stores 1.5 kg as 1500 g, 1.5 lb as 24 oz, and 20 dag as 200 g.
CONVERSIONS = (1, 10, 16, 100, 1000)
# A fraction or a range is stored at the beginning of the name.
LEADING_NUMBER = re.compile(
    r"(\d+[.,]\d+|\d+(?![\d/a-zA-Z]))?[ -]?(?:([½⅓⅔¼¾⅛⅜⅝⅞])|(\d+/[1-9]\d*))?"
)


def plain(text: str | None) -> str:
    return " ".join(re.findall(r"\w+", unicodedata.normalize("NFC", text or "").casefold()))


def number_of(item: Record) -> float | None:
    if "quantity" in item:
        return float(item["quantity"]["target"])
    match = LEADING_NUMBER.match(item["name"].replace("⁄", "/"))
    if not match or not any(match.groups()):
        return None
    whole, sign, fraction = match.groups()
    part = unicodedata.numeric(sign) if sign else float(Fraction(fraction or 0))
    return float((whole or "0").replace(",", ".")) + part


def has_amount(item: Record, wanted: Record) -> bool:
    number = number_of(item)
    if number is None or wanted["amount"] is None:
        return number is None and wanted["amount"] is None
    if "quantity" in item and bool(item.get("unit")) != bool(wanted["unit"]):
        return False
    factors = CONVERSIONS if wanted["unit"] else (1,)
    return any(abs(number / factor - wanted["amount"]) < 0.02 for factor in factors)


def item_faults(item: Record, wanted: Record) -> list[str]:
    faults = []
    if "amount" in wanted and not has_amount(item, wanted):
        faults.append(f"amount {number_of(item)} {item.get('unit') or ''}".strip())
    if "section" in wanted and plain(item.get("category")) != plain(wanted["section"]):
        faults.append(f"section {item.get('category')!r}")
    if bool(item.get("checked")) != wanted.get("checked", False):
        faults.append("tick")
    return [f"line {wanted['line']}: {fault} of {item['name']!r}" for fault in faults]


def differences(lists: list[Record], wanted: Record, file_stem: str) -> list[str]:
    """A key that `wanted` lacks is not judged."""
    if len(lists) != 1:
        return [f"{len(lists)} lists"]
    (found,) = lists
    faults = []
    if "name" in wanted and plain(found["name"]) != plain(wanted["name"] or file_stem):
        faults.append(f"name {found['name']!r}")
    if "servings" in wanted and found.get("servings") != wanted["servings"]:
        faults.append(f"servings {found.get('servings')}")
    unmatched = list(found["items"])
    for each in wanted["items"]:
        item = next(
            (item for item in unmatched if plain(each["words"]) in plain(item["name"])), None
        )
        if item is None:
            faults.append(f"line {each['line']}: {each['words']!r} is missing")
        else:
            unmatched.remove(item)
            faults += item_faults(item, each)
    return faults + [f"{item['name']!r} is no item" for item in unmatched]


def score(larder: str, path: Path, wanted: Record) -> list[str]:
    command = [larder, "import", "--dry-run", "--json", str(path)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        return [f"refused: {(done.stderr or done.stdout).strip()}"]
    preview = json.loads(done.stdout)
    faults = differences(preview["lists"], wanted, path.stem)
    item_lines = {line["number"] for line in preview.get("lines", []) if line["label"] == "item"}
    mislabelled = sorted(item_lines ^ {item["line"] for item in wanted["items"]})
    if faults and mislabelled and "lines" in preview:
        faults.append(f"lines to relabel: {mislabelled}")
    return faults


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument("folder", nargs="?", type=Path, default=ROOT / "Tests/Imports/corpus")
    parser.add_argument(
        "--larder", default="larder", help="the command line (default: on the PATH)"
    )
    arguments = parser.parse_args()
    labels = arguments.folder / "expected.json"
    if not labels.is_file():
        sys.exit(f"score-recipes: there is no {labels}")
    expected: dict[str, Record] = json.loads(labels.read_text("utf-8"))
    right = 0
    for name, wanted in expected.items():
        faults = score(arguments.larder, arguments.folder / name, wanted)
        right += not faults
        print(f"{'wrong' if faults else 'right'}  {name}")
        for fault in faults:
            print(f"       {fault}")
    print(f"{right} of {len(expected)} are right")


if __name__ == "__main__":
    main()
