"""The part of the surface that running services show: routes, fields, metrics and streams."""

import json
import re
from collections.abc import Iterator
from typing import Any

import redis_dump
from api import ask
from deployment import Deployment, role

KINDS = ("route", "field", "metric", "stream")
# These appear only if a copy happened to lag. `surface_built` has the counters as constants.
BY_CHANCE = re.compile(
    r"metric larder_(read_repairs|ring_documents_mended)_total"
    r"|stream larder:events (repair|mended|released|placement)"
)
# Only gateways and bridges may read it.
PRIVATE_STREAM = "larder:sessions-ended"


def of(servers: Deployment, since_milliseconds: int) -> set[str]:
    """Earlier stream entries do not count: a release may have written them."""
    found = {*_openapi(servers), *_health(servers), *_streams(servers, since_milliseconds)}
    return {line for line in found if not BY_CHANCE.match(line)}


def _openapi(servers: Deployment) -> Iterator[str]:
    document = servers.get("/v1/openapi.json")
    for path, methods in _resolved(document["paths"], document).items():
        for method, operation in methods.items():
            if method != "parameters":
                yield from _operation(operation, f"{method.upper()} {path}")


def _resolved(value: Any, document: Any) -> Any:
    if isinstance(value, list):
        return [_resolved(each, document) for each in value]
    if not isinstance(value, dict):
        return value
    if "$ref" not in value:
        return {key: _resolved(each, document) for key, each in value.items()}
    target = document
    for key in value["$ref"].split("/")[1:]:
        target = target[key]
    return _resolved(target, document)


def _operation(operation: dict[str, Any], route: str) -> Iterator[str]:
    yield f"route {route}"
    for parameter in operation.get("parameters", []):
        yield f"route {route} {parameter['in']} {parameter['name']}"
    bodies = {"request": operation.get("requestBody", {}), **operation["responses"]}
    for status, body in bodies.items():
        place = "failure" if status[0] in "45" else f"{route} {status}"
        for media_type, content in body.get("content", {}).items():
            yield f"route {place} {media_type}"
            yield from _fields(content.get("schema", {}), f"field {place}")


def _fields(schema: dict[str, Any], path: str) -> Iterator[str]:
    yield from (f"{path}={value}" for value in schema.get("enum", []))
    for name, inner in schema.get("properties", {}).items():
        yield f"{path}.{name}"
        yield from _fields(inner, f"{path}.{name}")
    if "items" in schema:
        yield from _fields(schema["items"], f"{path}[]")
    for combination in "oneOf", "anyOf", "allOf":
        for inner in schema.get(combination, []):
            yield from _fields(inner, path)


def _health(servers: Deployment) -> Iterator[str]:
    for service in servers.services():
        url = servers.address(f"{service}-health")
        for path in "/healthz", "/readyz", "/metrics":
            status, headers, body = ask(url, "GET", path)
            yield f"route {role(service)} {path} {status}"
            if path == "/metrics":
                yield from _metrics(body.decode())
            elif "json" in headers.get("content-type", ""):
                yield from (f"field {role(service)} {path} {key}" for key in json.loads(body))


def _metrics(text: str) -> Iterator[str]:
    for name, kind in re.findall(r"(?m)^# TYPE (\w+) (\w+)", text):
        yield f"metric {name} is a {kind}"
        for labels in re.findall(rf"(?m)^{name}(?:_count)?\{{(.*)\}}", text):
            yield from (f"metric {name} by {label}" for label in re.findall(r'(\w+)="', labels))


def _streams(servers: Deployment, since_milliseconds: int) -> Iterator[str]:
    with redis_dump.connect(servers.operator_variables()["LARDER_REDIS_URL"]) as redis:
        for key in set(redis.scan_iter(_type="stream")) - {PRIVATE_STREAM}:
            name = re.sub(r"^(larder:(shard|reply)):.*", r"\1:*", key)
            for _, fields in redis.xrange(key, min=since_milliseconds):
                yield from (f"stream {name} {line}" for line in _entry(name, fields))


def _entry(stream: str, fields: dict[str, str]) -> Iterator[str]:
    kind = f"{fields.get('kind')} " if stream == "larder:events" else ""
    yield from (f"{kind}has {field}" for field in fields)
    if stream == "larder:changes":
        # `what` reads "apples: target 5, acquired 2; milk: checked".
        words = re.findall(r"[:,] ([a-z][\w-]*)", fields.get("what", ""))
        yield from (f"says {word}" for word in words)
