#!/usr/bin/env python3
"""Writes the manual's references of settings, commands and metrics. Needs what scripts/build built.

scripts/generate-manual.py            writes the pages in Shared/Manual/reference
scripts/generate-manual.py --check    fails if a page is outdated; the suite Manual does this

What the code does not describe is described in scripts/references/descriptions.toml.
"""

import argparse
import sys

from references import references
from references.sources import ManualError


def main() -> None:
    parser = argparse.ArgumentParser(
        description="Writes the manual's references of settings, commands and metrics."
    )
    parser.add_argument(
        "--check", action="store_true", help="fail if a page is outdated, and write nothing"
    )
    action = references.check if parser.parse_args().check else references.write
    try:
        action(references.generate(), references.FOLDER)
    except ManualError as error:
        sys.exit(f"generate-manual: {error}")


if __name__ == "__main__":
    main()
