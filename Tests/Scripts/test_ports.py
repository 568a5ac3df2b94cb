"""The ports of the private servers."""

from programs import TODAY, run


def test_no_two_names_get_the_same_port_before_anybody_listens(tmp_path):
    script = '. "$0"; for name in $(seq 12); do port "$name"; done'
    settings = {"LARDER_HOME": str(tmp_path), "LARDER_PORTS": "30000-30015"}
    done = run("bash", "-c", script, TODAY.root / "scripts" / "lib.sh", variables=settings)
    assert len(set(done.stdout.split())) == 12
