"""The corpus of recipes is read as well as the manual says."""

import subprocess

from references import sources


def test_only_the_files_that_show_wrong_guesses_are_misread():
    larder = sources.ROOT / ".build/release/larder"
    command = [sources.ROOT / "scripts/score-recipes.py", "--larder", larder]
    lines = subprocess.run(command, capture_output=True, text=True, check=True).stdout.splitlines()
    wrong = [line.split()[1] for line in lines if line.startswith("wrong")]
    assert wrong == ["flapjack.md", "pie.md", "roast.md", "shed.md"]
    assert lines[-1] == "13 of 17 are right"
