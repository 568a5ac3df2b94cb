"""Draws faults for three machines, and knows which of them are still healthy and connected."""

import itertools
import signal
from collections.abc import Callable
from dataclasses import dataclass

WORKERS = ["ring-router", "storage-replica", "sync-batcher", "bridge"]
SERVICES = ["postgres", "redis", "sentinel", "gateway", *WORKERS]
# How often each kind is drawn.
KINDS = {
    "power": 5,
    "unplug": 3,
    "partition": 2,
    "one-way": 2,
    "pause": 2,
    "kill": 2,
    "disk": 1,
    "scale": 2,
}


@dataclass(frozen=True)
class Fault:
    kind: str
    # One machine, or the two ends of a link.
    hosts: tuple[int, ...]
    detail: str = ""

    def __str__(self):
        return f"{self.kind} {'>'.join(map(str, self.hosts))} {self.detail}".strip()


class Faults:
    def __init__(self, hosts, network, dice, kinds, tell):
        self.hosts = {host.number: host for host in hosts}
        self.network = network
        self.dice = dice
        self.kinds = kinds
        self.tell = tell
        # Each with what ends it.
        self.active: dict[Fault, Callable[[], None]] = {}

    def has_majority(self):
        """Whether there are two machines that no fault concerns, nor the link between them."""
        return any(
            not any(set(fault.hosts) <= set(pair) for fault in self.active)
            for pair in itertools.combinations(self.hosts, 2)
        )

    def begin_any(self):
        kind = self.dice.choices(self.kinds, [KINDS[each] for each in self.kinds])[0]
        numbers = self.dice.sample(list(self.hosts), 3)
        some = numbers[: self.dice.choice([1, 1, 2, 3, 3])]
        if kind == "power":
            self.cut_power(some)
        elif kind == "unplug":
            for number in some:
                self.begin(Fault("unplugged", (number,)))
        elif kind == "partition":
            self.begin(Fault("partition", tuple(sorted(numbers[:2]))))
        elif kind == "one-way":
            self.begin(Fault(self.dice.choice(["no-packets", "no-connects"]), tuple(numbers[:2])))
        elif kind == "disk":
            self.fill_disk(numbers[0])
        elif kind == "scale":
            self.scale(numbers[0])
        elif not self.has("off", numbers[0]):
            self.break_container(kind, numbers[0], self.dice.choice(SERVICES))

    def end_any(self):
        fault = self.dice.choice(list(self.active))
        if fault.kind == "off":
            late = self.dice.choice([None, None, "address", "link"])
            if late == "address":
                self.take_address(fault.hosts[0])
            elif late == "link":
                self.begin(Fault("unplugged", fault.hosts))
        self.end(fault)

    def has(self, kind, number):
        return Fault(kind, (number,)) in self.active

    def begin(self, fault, ending=lambda: None):
        """Returns False if it has begun already."""
        if fault in self.active:
            return False
        self.tell(f"begins: {fault}")
        self.active[fault] = ending
        self._wire()
        return True

    def end(self, fault):
        ending = self.active.pop(fault)
        self._wire()
        ending()
        self.tell(f"ends: {fault}")

    def cut_power(self, numbers):
        running = [self.hosts[number] for number in numbers if not self.has("off", number)]
        for host in running:
            self.begin(Fault("off", (host.number,)), lambda host=host: self._boot(host))
        for host in running:
            host.signal(signal.SIGSTOP, *host.checkout.containers())
        for host in running:
            host.stop(*host.checkout.containers())
        for fault in list(self.active):
            if fault.kind in ("paused", "stopped") and fault.hosts[0] in numbers:
                del self.active[fault]

    def take_address(self, number):
        host = self.hosts[number]
        if self.begin(Fault("no-address", (number,)), lambda: host.set_address(True)):
            host.set_address(False)

    def fill_disk(self, number):
        if self.begin(Fault("full-disk", (number,)), self.hosts[number].free_disk):
            self.hosts[number].fill_disk()

    def break_container(self, kind, number, service):
        host = self.hosts[number]
        if any(fault.hosts == (number,) and fault.detail == service for fault in self.active):
            return
        name = host.container(service)
        if kind == "pause":
            fault = Fault("paused", (number,), service)
            self.begin(fault, lambda: host.signal(signal.SIGCONT, name))
            host.signal(signal.SIGSTOP, name)
        elif self.dice.random() < 0.5:
            self.begin(Fault("stopped", (number,), service), lambda: host.start(name))
            host.stop(name)
        else:
            self.tell(f"crashes: {number} {service}")
            host.signal(signal.SIGKILL, name)

    def scale(self, number):
        """Only a machine without faults: compose/up would repair some."""
        if any(fault.hosts == (number,) for fault in self.active):
            return
        service = self.dice.choice(WORKERS)
        count = self.dice.choice([1, 1, 2, 3])
        checkout = self.hosts[number].checkout
        self.tell(f"scales: {number} {service}={count}")
        command = f"compose/up {service}={count}"
        # It then reports the other machines' faults.
        checkout.run(f"LARDER_START_WAIT_SECONDS=5 {command} || true" if self.active else command)
        assert sum(f"_{service}_" in name for name in checkout.containers()) == count

    def _boot(self, host):
        order = self.dice.sample(SERVICES, len(SERVICES))
        names = sorted(host.checkout.containers())
        host.start(*(name for service in order for name in names if f"_{service}" in name))

    def _wire(self):
        def of(*kinds):
            return {fault.hosts for fault in self.active if fault.kind in kinds}

        backwards = {pair[::-1] for pair in of("partition")}
        self.network.cut = {hosts[0] for hosts in of("off", "unplugged")}
        self.network.dropped = of("partition", "no-packets") | backwards
        self.network.unconnectable = of("no-connects")
