"""Checks a commit out and builds it with its own scripts."""

import os
import shutil
import subprocess
from pathlib import Path

from programs import TODAY, Build, environment, output, run

# 0.1.0 has no PROGRAMS; without arguments its `build` makes every product.
BUILD = """
. scripts/lib.sh
need_swift
install_packages "${BUILD_PACKAGES[@]}" "${RUN_PACKAGES[@]}" "${WEB_PACKAGES[@]}"
build "${PROGRAMS[@]}"
scripts/build-webapp
"""


def short_name(commit: str) -> str:
    found = run("git", "-C", TODAY.root, "rev-parse", "--verify", f"{commit}^{{commit}}")
    if found.returncode != 0:
        raise SystemExit(f"error: {commit} is no commit of this repository")
    return found.stdout[:7]


def contains(commit: str, ancestor: str) -> bool:
    return not output(run("git", "-C", TODAY.root, "rev-list", "-1", f"{commit}..{ancestor}"))


def built(commit: str) -> Build:
    releases = Path(os.environ.get("LARDER_RELEASES") or TODAY.root / ".build" / "releases")
    build = Build(releases.absolute() / commit)
    if not build.root.exists():
        _check_out(commit, build.root)
    if not build.is_built():
        subprocess.run(["bash", "-c", BUILD], cwd=build.root, env=environment(), check=True)
    return build


def _check_out(commit: str, folder: Path) -> None:
    """The folder gets its name last, so that an interrupted checkout is not taken as whole."""
    partial = folder.with_suffix(".partial")
    if partial.exists():
        shutil.rmtree(partial)
    output(run("git", "clone", "--shared", "--no-checkout", TODAY.root, partial))
    output(run("git", "-C", partial, "checkout", "--detach", commit))
    partial.rename(folder)
