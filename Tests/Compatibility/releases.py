"""Checks a commit out and builds it with its own scripts."""

import json
import os
import shlex
import shutil
import subprocess
from itertools import pairwise
from pathlib import Path

from fixture import FIXTURES
from programs import KIT_PROGRAM, TODAY, Build, environment, output, run

# 0.1.0 has no PROGRAMS; without arguments its `build` makes every product.
BUILD = """
. scripts/lib.sh
need_swift
install_packages "${BUILD_PACKAGES[@]}" "${RUN_PACKAGES[@]}" "${WEB_PACKAGES[@]}"
build "${PROGRAMS[@]}"
scripts/build-webapp
"""


def short_name(commit: str) -> str:
    """The name of its fixture. The first three releases have seven digits, later ones eight."""
    found = run("git", "-C", TODAY.root, "rev-parse", "--verify", f"{commit}^{{commit}}")
    if found.returncode != 0:
        raise SystemExit(f"error: {commit} is no commit of this repository")
    names = (each.release for each in FIXTURES if found.stdout.startswith(each.release))
    return next(names, found.stdout[:8])


def contains(commit: str, ancestor: str) -> bool:
    return not output(run("git", "-C", TODAY.root, "rev-list", "-1", f"{commit}..{ancestor}"))


def _checked_out(commit: str) -> Build:
    releases = Path(os.environ.get("LARDER_RELEASES") or TODAY.root / ".build" / "releases")
    build = Build(releases.absolute() / commit)
    if not build.root.exists():
        _check_out(commit, build.root)
    return build


def built_app(commit: str) -> Path:
    """Builds only the web app, and returns its folder."""
    build = _checked_out(commit)
    if not (build.webapp / "index.html").exists():
        subprocess.run(["scripts/build-webapp"], cwd=build.root, env=environment(), check=True)
    return build.webapp


def built(commit: str) -> Build:
    build = _checked_out(commit)
    if not build.is_built():
        subprocess.run(["bash", "-c", BUILD], cwd=build.root, env=environment(), check=True)
    if (build.root / "Shared" / "LarderKit").exists() and not (build.bin / KIT_PROGRAM).exists():
        _build_kit_program(build)
    return build


def _build_kit_program(build: Build) -> None:
    """0.4.0 has no target for it. There it is linked with the objects of the command line, which
    include LarderKit's, so that nothing else is compiled."""
    if f'"{KIT_PROGRAM}"' in (build.root / "Package.swift").read_text():
        command = ["bash", "-c", f'. scripts/lib.sh; build "${{PROGRAMS[@]}}" {KIT_PROGRAM}']
    else:
        source = Path(__file__).resolve().parent / "KitProgram" / "main.swift"
        linked = shlex.split((build.bin / "larder.product" / "Objects.LinkFileList").read_text())
        command = [
            *("swiftc", "-O", "-gnone", "-swift-version", "6", "-module-name", "KitProgram"),
            *("-I", build.bin / "Modules", *_clang_options(build), source),
            *(each for each in linked if "/LarderMain.build/" not in each),
            *("-lstdc++", "-Xlinker", "--gc-sections", "-o", build.bin / KIT_PROGRAM),
        ]
    subprocess.run(command, cwd=build.root, env=environment(), check=True)


def _clang_options(build: Build) -> list[str]:
    """Those with which LarderKit was compiled. They say where its C modules are."""
    commands = json.loads((build.bin / "description.json").read_text())["swiftCommands"].values()
    options = next(each for each in commands if each["moduleName"] == "LarderKit")["otherArguments"]
    return [word for pair in pairwise(options) if pair[0] == "-Xcc" for word in pair]


def _check_out(commit: str, folder: Path) -> None:
    """The folder gets its name last, so that an interrupted checkout is not taken as whole."""
    partial = folder.with_suffix(".partial")
    if partial.exists():
        shutil.rmtree(partial)
    output(run("git", "clone", "--shared", "--no-checkout", TODAY.root, partial))
    output(run("git", "-C", partial, "checkout", "--detach", commit))
    partial.rename(folder)
