"""Checks a commit out and builds it with its own scripts."""

import os
import shutil
import subprocess
from pathlib import Path

from fixture import RELEASES
from programs import TODAY, Build, environment, output, run

PREPARE = """
. scripts/lib.sh
need_swift
install_packages "${BUILD_PACKAGES[@]}" "${RUN_PACKAGES[@]}" "${WEB_PACKAGES[@]}"
"""
# 0.1.0 has no PROGRAMS. Its `build` passes the arguments to SwiftPM, and without any makes all.
BUILD_PROGRAMS = 'build "${PROGRAMS[@]}"'
BUILD_COMMAND_LINE = "if [ -v PROGRAMS ]; then build larder; else build --product larder; fi"


def short_name(commit: str) -> str:
    """The name of its fixture. The first three releases have seven digits, later ones eight."""
    found = run("git", "-C", TODAY.root, "rev-parse", "--verify", f"{commit}^{{commit}}")
    if found.returncode != 0:
        raise SystemExit(f"error: {commit} is no commit of this repository")
    names = (release for release in RELEASES if found.stdout.startswith(release))
    return next(names, found.stdout[:8])


def _checked_out(commit: str) -> Build:
    releases = Path(os.environ.get("LARDER_RELEASES") or TODAY.root / ".build" / "releases")
    build = Build(releases.absolute() / commit)
    if not build.root.exists():
        _check_out(commit, build.root)
    return build


def _run_in(build: Build, script: str) -> None:
    subprocess.run(["bash", "-c", PREPARE + script], cwd=build.root, env=environment(), check=True)


def built_app(commit: str) -> Path:
    """Builds only the web app, and returns its folder."""
    build = _checked_out(commit)
    if not (build.webapp / "index.html").exists():
        _run_in(build, "scripts/build-webapp")
    return build.webapp


def built_devices(commit: str) -> Build:
    """Builds only the web app and the command line."""
    build = _checked_out(commit)
    built_app(commit)
    if not (build.bin / "larder").exists():
        _run_in(build, BUILD_COMMAND_LINE)
    return build


def built(commit: str) -> Build:
    build = _checked_out(commit)
    built_app(commit)
    if not build.is_built():
        _run_in(build, BUILD_PROGRAMS)
    return build


def built_with_kit_program(commit: str) -> Build:
    build = _checked_out(commit)
    built_app(commit)
    _run_in(build, f'{BUILD_PROGRAMS} "$KIT_PROGRAM"')
    return build


def _check_out(commit: str, folder: Path) -> None:
    """The folder gets its name last, so that an interrupted checkout is not taken as whole."""
    partial = folder.with_suffix(".partial")
    if partial.exists():
        shutil.rmtree(partial)
    output(run("git", "clone", "--shared", "--no-checkout", TODAY.root, partial))
    output(run("git", "-C", partial, "checkout", "--detach", commit))
    partial.rename(folder)
