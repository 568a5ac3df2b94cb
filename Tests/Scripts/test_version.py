"""What the executables say about their build."""

import re
import shutil

import pytest
from programs import TODAY, output, run

SERVICES = ["gateway", "ring-router", "storage-replica", "sync-batcher", "bridge"]
STAMP = "Shared/Cluster/Launch/stamp-commit"


@pytest.mark.parametrize("command", [*SERVICES, "larder", "larderd", "larderd gateway"])
def test_each_program_tells_version_and_commit(command):
    program, *arguments = command.split()
    commit = output(run("git", "-C", TODAY.root, "rev-parse", "HEAD"))[:7]
    told = output(run(TODAY.bin / program, *arguments, "--version"))
    assert re.fullmatch(rf"\d+\.\d+\.\d+(-dev)? \({commit}\)\n", told)


def test_an_archive_knows_its_commit_and_a_plain_copy_claims_none(tmp_path):
    def stamped(script):
        output(run("sh", script, tmp_path, tmp_path / "stamp"))
        return (tmp_path / "stamp").read_text().split("=")[1].strip()

    output(run("git", "-C", TODAY.root, "archive", "-o", tmp_path / "source.tar", "HEAD", STAMP))
    shutil.unpack_archive(tmp_path / "source.tar", tmp_path)
    commit = output(run("git", "-C", TODAY.root, "rev-parse", "HEAD"))[:7]
    assert stamped(tmp_path / STAMP) == f'"{commit}"'
    assert stamped(TODAY.root / STAMP) == "nil"
