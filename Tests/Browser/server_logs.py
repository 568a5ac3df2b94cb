"""Finds faults in servers' logs that their clients may never notice."""

from pathlib import Path

TEXTS = (Path(__file__).parents[1] / "Stack" / "alarming-lines.txt").read_text().splitlines()


def alarming_lines(folder: Path) -> list[str]:
    """The alarming lines of all logs in a folder, each after the name of its log."""
    return [
        f"{log.stem}: {line}"
        for log in sorted(folder.glob("*.log"))
        for line in log.read_text(errors="replace").splitlines()
        if any(text in line for text in TEXTS)
    ]
