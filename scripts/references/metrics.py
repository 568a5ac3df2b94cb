"""metrics.md: what the services export, found where the source creates each metric."""

import re
from dataclasses import dataclass

from . import markdown, sources
from .markdown import code

# What MetricsRegistry makes of each type of swift-metrics, and the suffix that it adds to the name.
TYPES = {
    "Counter": ("counter", "_total"),
    "FloatingPointCounter": ("counter", "_total"),
    "Gauge": ("gauge", ""),
    "Meter": ("gauge", ""),
    "Recorder": ("histogram", ""),
    "Timer": ("histogram", "_seconds"),
}
CREATION = re.compile(
    rf"\b({'|'.join(TYPES)})\(\s*label: ([^,\n]*?\"(?=\s*[,)])|\w+)"
    r"(?:,\s*dimensions: (\[.*?\)\s*,?\s*\]|\w+))?",
    re.DOTALL,
)
SERVICES = {
    "Gateway": "gateway",
    "RingRouter": "ring-router",
    "StorageReplica": "storage-replica",
    "SyncBatcher": "sync-batcher",
    "Bridge": "bridge",
}

INTRODUCTION = """
Each service serves its metrics at `/metrics` on `LARDER_HEALTH_LISTEN`, in Prometheus' text format.
[Monitoring](../host/monitoring.md) sets up alerts and a dashboard on them. A series may be absent
until it has its first value. A histogram has the series `_bucket`, `_sum` and `_count`.
"""


@dataclass(frozen=True)
class Metric:
    name: str
    kind: str
    labels: tuple[str, ...]
    path: str


def names_of(label: str, swift: str, path: str) -> list[str]:
    """The names that a label stands for: its text, or one for each call of a helper function."""
    if re.fullmatch(r'"\w+"', label):
        return [label.strip('"')]
    template = re.fullmatch(r'"(\w*)\\\((\w+)\)(\w*)"', label)
    helper = template and re.search(rf"func (\w+)\(_ {template[2]}: String\)", swift)
    if not template or not helper:
        raise sources.ManualError(f"{path}: cannot tell the name of the metric {label}")
    words = re.findall(rf'\b{helper[1]}\("(\w+)"\)', swift)
    return [template[1] + word + template[3] for word in words]


def labels_of(dimensions: str, swift: str, path: str) -> tuple[str, ...]:
    if dimensions.isidentifier():
        constant = re.search(rf"let {dimensions} = (\[.*)", swift)
        if constant is None:
            raise sources.ManualError(f"{path}: cannot tell which labels {dimensions} has")
        dimensions = constant[1]
    return tuple(re.findall(r'\("(\w+)",', dimensions))


def metrics_in(swift: str, path: str) -> list[Metric]:
    # The registry and ProcessMetrics make some without swift-metrics.
    direct = re.findall(r'\["(\w+)"\] = Family\(kind: \.(\w+)', swift)
    direct += re.findall(r"# TYPE (\w+) (\w+)", swift)
    found = [Metric(name, kind, (), path) for name, kind in direct]
    for type_name, label, dimensions in CREATION.findall(swift):
        kind, suffix = TYPES[type_name]
        labels = labels_of(dimensions, swift, path)
        for name in names_of(label, swift, path):
            found.append(Metric(name.removesuffix(suffix) + suffix, kind, labels, path))
    return found


def programs_of(metric: Metric, entry: dict[str, str]) -> str:
    folder, module = metric.path.split("/")[:2]
    if "programs" in entry:
        return entry["programs"]
    if folder == "Services" and module in SERVICES:
        return SERVICES[module]
    raise sources.ManualError(f"in {sources.DESCRIPTIONS}: give {metric.name} its programs")


def page(swift: dict[str, str], described: dict[str, dict[str, str]]) -> str:
    found = {each.name: each for path, text in swift.items() for each in metrics_in(text, path)}
    sources.require_same_names("metrics", found, described)
    groups: dict[str, list[list[str]]] = {}
    for name, entry in described.items():
        metric = found[name]
        row = [code(name), metric.kind, code(*metric.labels), entry["meaning"]]
        groups.setdefault(programs_of(metric, entry), []).append(row)

    blocks = [markdown.paragraph(INTRODUCTION)]
    for programs, rows in groups.items():
        blocks += [f"## {programs}", markdown.table(["Metric", "Type", "Labels", "Meaning"], rows)]
    return markdown.page("Metrics", f"the services' source and `{sources.DESCRIPTIONS}`", blocks)
