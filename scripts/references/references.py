"""The generated pages, and their files."""

from pathlib import Path

from . import commands, metrics, programs, settings, sources

FOLDER = sources.ROOT / "Shared/Manual/reference"


def generate() -> dict[str, str]:
    """The text of each page, by the name of its file."""
    descriptions = sources.descriptions()
    swift = sources.swift_files()
    larder = programs.read("larder")
    larderd = programs.read("larderd")
    return {
        "settings.md": settings.page(larderd, larder, swift, descriptions),
        "commands.md": commands.page(larder),
        "metrics.md": metrics.page(swift, descriptions["metrics"]),
    }


def write(pages: dict[str, str], folder: Path) -> None:
    for name, text in pages.items():
        (folder / name).write_text(text, encoding="utf-8")


def check(pages: dict[str, str], folder: Path) -> None:
    outdated = [
        name
        for name, text in pages.items()
        if not (folder / name).is_file() or (folder / name).read_text(encoding="utf-8") != text
    ]
    if outdated:
        raise sources.ManualError(
            f"outdated in {folder}: {', '.join(outdated)}. "
            "Run scripts/generate-manual.py, after scripts/build if Swift has changed"
        )
