"""A member of a Redis under Sentinel starts in the role that its file has."""

import os
import subprocess

import pytest
from stack import ROOT, free_port
from waiting import eventually

# The lines about replication, as CONFIG REWRITE leaves them in Redis 7.0 and in Valkey 9.1.
REWRITTEN = {
    "redis": 'masteruser "peer"\nmasterauth "peer"\n',
    "valkey": 'primaryuser "peer"\nprimaryauth "peer"\n',
}
USERS = "GATEWAY", "RING_ROUTER", "STORAGE_REPLICA", "SYNC_BATCHER", "BRIDGE", "OPERATOR"


def role_at_start(folder, own, members):
    """No sentinel or other member runs, as after a power cut."""
    variables = {
        "PATH": os.environ["PATH"],
        "LARDER_REDIS_SELF": f"127.0.0.1:{own}",
        "LARDER_REDIS_NODES": " ".join(f"127.0.0.1:{port}" for port in members),
        "LARDER_REDIS_SENTINELS": f"127.0.0.1:{free_port()}",
        "LARDER_REDIS_FOLDER": str(folder),
        "LARDER_REDIS_BIND": "127.0.0.1",
        "LARDER_REDIS_PEER_PASSWORD": "peer",
        **{f"LARDER_REDIS_{user}_PASSWORD": "unused" for user in USERS},
    }

    def role():
        command = ["redis-cli", "-e", "-p", str(own), "--user", "peer", "-a", "peer", "role"]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        return done.stdout.split() if done.returncode == 0 else []

    script = ROOT / "compose" / "servers" / "larder-redis-group"
    with subprocess.Popen([script, "member"], env=variables) as server:
        try:
            eventually(role, "the member answers", 30)
            return role()
        finally:
            server.kill()


@pytest.mark.parametrize("writer", REWRITTEN)
def test_a_promoted_member_stays_the_primary(tmp_path, writer):
    first, promoted = free_port(), free_port()
    (tmp_path / "member.conf").write_text(REWRITTEN[writer])
    assert role_at_start(tmp_path, promoted, [first, promoted])[0] == "master"


@pytest.mark.parametrize("writer", REWRITTEN)
def test_the_former_primary_stays_a_replica(tmp_path, writer):
    first, promoted = free_port(), free_port()
    (tmp_path / "member.conf").write_text(f"{REWRITTEN[writer]}replicaof 127.0.0.1 {promoted}\n")
    role = role_at_start(tmp_path, first, [first, promoted])
    assert role[:3] == ["slave", "127.0.0.1", str(promoted)]
