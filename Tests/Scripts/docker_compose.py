"""Docker Compose itself agrees with the cases of test_compose_env.py. compose/test-env runs it."""

import json

from test_compose_env import BROKEN, FILES, WRITTEN, call, execute, write
from test_compose_env import folder as folder


def test_docker_compose_agrees(folder):
    (folder / "compose.yaml").write_text('services: {a: {image: a, environment: {V: "${V-}"}}}')

    def config():
        return execute(folder, "docker-compose", "-p", "a", "config", "--format", "json")

    def shown():
        return json.loads(config().stdout)["services"]["a"]["environment"]["V"].replace("$$", "$")

    for text, value in FILES:
        write(folder, text)
        assert shown() == value, text
    for text, _ in BROKEN:
        write(folder, text)
        assert config().returncode != 0, text
    for value in WRITTEN:
        write(folder, "W=b")
        call(folder, "change_env", f"V={value}")
        assert shown() == value
