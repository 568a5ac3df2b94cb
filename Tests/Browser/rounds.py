"""Which rounds the tests make: see "Short and full rounds" in Tests/README.md."""

import os
import random

import pytest

IS_FULL = os.environ.get("LARDER_TEST_FULL") == "yes"


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """In the short round, the seed chooses one case of each test that has several, and which
    tests run if only a share of them is asked for."""
    seed = os.environ.get("LARDER_TEST_SEED")
    if IS_FULL or not seed:
        return
    tests: dict[str, list[pytest.Item]] = {}
    for item in items:
        tests.setdefault(item.nodeid.partition("[")[0], []).append(item)
    count = len(tests) * int(os.environ.get("LARDER_TEST_PERCENT", "100")) // 100
    drawn = random.Random(seed).sample(list(tests.values()), count)
    chosen = {cases[int(seed) % len(cases)] for cases in drawn}
    config.hook.pytest_deselected(items=[item for item in items if item not in chosen])
    items[:] = [item for item in items if item in chosen]
