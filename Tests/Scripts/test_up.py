"""What scripts/up says when it cannot start."""

import pytest
from deployment import deployed
from programs import TODAY


def test_an_address_with_a_port_is_refused_before_anything_starts():
    with deployed(TODAY) as servers:
        with pytest.raises(AssertionError, match="address without a port"):
            servers.up("--listen=127.0.0.1:9000")
        assert not (servers.home / "run").exists()


def test_a_service_that_ends_at_its_start_is_named_with_its_reason():
    with (
        deployed(TODAY, LARDER_REGISTRATION="sometimes") as servers,
        pytest.raises(AssertionError, match=r"gateway has ended[^\n]*\n.*LARDER_REGISTRATION"),
    ):
        servers.up()
