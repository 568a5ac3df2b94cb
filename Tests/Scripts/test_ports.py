"""The ports of the private servers."""

import shutil
from concurrent.futures import ThreadPoolExecutor

from programs import TODAY, output, run


def ports(home, count, *, claims=True):
    script = '. "$0"; for name in $(seq "$1"); do port "$name"; done'
    settings = {
        "LARDER_HOME": str(home),
        "LARDER_PORTS": "30000-30015",
        "LARDER_PORT_CLAIMS": str(home.parent / "claims") if claims else "",
    }
    library = TODAY.root / "scripts" / "lib.sh"
    return output(run("bash", "-c", script, library, str(count), variables=settings)).split()


def test_no_two_names_get_the_same_port_before_anybody_listens(tmp_path):
    assert len(set(ports(tmp_path / "home", 12, claims=False))) == 12


def test_homes_that_start_at_once_get_no_port_of_one_another(tmp_path):
    with ThreadPoolExecutor() as pool:
        chosen = pool.map(lambda name: ports(tmp_path / name, 4), "abc")
    assert len({port for some in chosen for port in some}) == 12


def test_the_ports_of_a_removed_home_are_free_again(tmp_path):
    ports(tmp_path / "first", 12)
    shutil.rmtree(tmp_path / "first")
    assert len(set(ports(tmp_path / "second", 12))) == 12
