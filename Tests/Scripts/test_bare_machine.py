"""Until scripts/up has installed its packages, it has only what every Debian has."""

from pathlib import Path

from programs import TODAY, output, run


def test_with_only_essential_packages_swift_is_the_first_thing_that_is_missed(tmp_path):
    listed = output(run("dpkg-query", "-Wf", "${Package} ${Essential}\n")).splitlines()
    essential = [line.split()[0] for line in listed if line.endswith(" yes")]
    folder = tmp_path / "bin"
    folder.mkdir()
    files = map(Path, output(run("dpkg-query", "-L", *essential)).splitlines())
    for name, file in {file.name: file for file in files if file.parent.name == "bin"}.items():
        (folder / name).symlink_to(file)
    settings = {"PATH": str(folder), "LARDER_HOME": str(tmp_path / "home")}
    done = run(TODAY.root / "scripts" / "up", variables=settings)
    assert done.stderr.startswith("error: Swift 6.3 is needed"), done.stderr
