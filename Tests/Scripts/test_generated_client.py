"""A client that openapi-python-client generates from what a gateway serves."""

import os
import sys
from importlib import import_module
from pathlib import Path

from api import PASSWORD
from deployment import deployed
from programs import TODAY, run

# As Shared/Manual/reference/http.md has it.
CONFIGURATION = (
    "content_type_overrides: {application/vnd.larder.sync.v2: application/octet-stream,"
    " image/jpeg: application/octet-stream}"
)


def test_it_has_every_operation_and_edits_a_list(tmp_path, monkeypatch):
    with deployed(TODAY) as servers:
        servers.up()
        servers.wait_serving()
        (tmp_path / "client.yaml").write_text(CONFIGURATION)
        done = run(
            *("openapi-python-client", "generate", "--url", f"{servers.url}/v1/openapi.json"),
            *("--config", tmp_path / "client.yaml", "--meta", "none", "--fail-on-warning"),
            *("--output-path", tmp_path / "generated"),
            variables={"PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}"},
        )
        assert done.returncode == 0, done.stdout + done.stderr
        paths = servers.get("/v1/openapi.json")["paths"].values()
        operations = [one for path in paths for one in path.values() if "operationId" in one]
        assert len(list((tmp_path / "generated" / "api").glob("*/[a-z]*.py"))) == len(operations)

        monkeypatch.syspath_prepend(tmp_path)
        package, models = import_module("generated"), import_module("generated.models")

        def call(name, *arguments, **named):
            return import_module(f"generated.api.{name}").sync(*arguments, client=client, **named)

        client = package.Client(servers.url)
        session = call("accounts.register", body=models.Registration("anna", PASSWORD))
        client = package.AuthenticatedClient(servers.url, session.access_token)
        made = call("lists.create_list", body=models.NewList(name="Groceries"))
        call("items.add_item", made.id, body=models.NewItem(text="2 kg apples"))
        (item,) = call("lists.list_", made.id).items
        assert (item.name, item.quantity.target, item.unit) == ("apples", 2, "kg")
        assert call("administration.settings").registration == models.RegistrationPolicy.OPEN
