"""Network namespaces joined by a router in this process, which can cut, delay and inspect."""

import fcntl
import os
import select
import struct
import subprocess
import threading
import time
from collections import deque

TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x1, 0x1000
TCP = 6
SYN = 0x02
ACK = 0x10
# The last byte of this process' own address, where the proxy and the devices are.
OUTSIDE = 254


def address(host):
    return f"10.0.0.{host}"


def inside(host):
    """The beginning of a command that runs on a host."""
    return [] if host == OUTSIDE else ["nsenter", f"--net=/run/netns/host{host}"]


class Network:
    def __init__(self, hosts, secret):
        self.cut = set()
        # Pairs of host and TCP port.
        self.closed = set()
        # Pairs of source and target: no packet passes, or only those of existing connections.
        self.dropped = set()
        self.unconnectable = set()
        # Seconds in each direction between two hosts.
        self.delay = 0
        self.secret = secret.encode()
        self.bytes_between = self.secrets_between = self.secrets_outside = 0
        self.devices = {host: self._plug(host) for host in [*hosts, OUTSIDE]}
        threading.Thread(target=self._route, daemon=True).start()

    @staticmethod
    def _plug(host):
        name = f"cable{host}"
        device = os.open("/dev/net/tun", os.O_RDWR)
        fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", name.encode(), IFF_TUN | IFF_NO_PI))
        if host != OUTSIDE:
            subprocess.check_call(["ip", "netns", "add", f"host{host}"])
            subprocess.check_call(["ip", "link", "set", name, "netns", f"host{host}"])
        steps = f"address add {address(host)}/24 dev {name}\nlink set {name} up\nlink set lo up\n"
        subprocess.run([*inside(host), "ip", "-batch", "-"], input=steps.encode(), check=True)
        return device

    def _route(self):
        delayed = deque()
        while True:
            wait = max(0, delayed[0][0] - time.monotonic()) if delayed else None
            for device in select.select(self.devices.values(), [], [], wait)[0]:
                packet = os.read(device, 65536)
                if not self._passes(packet):
                    continue
                if OUTSIDE in (packet[15], packet[19]):
                    self.secrets_outside += self.secret in packet
                    os.write(self.devices[packet[19]], packet)
                else:
                    self.bytes_between += len(packet)
                    self.secrets_between += self.secret in packet
                    delayed.append((time.monotonic() + self.delay, packet))
            while delayed and delayed[0][0] <= time.monotonic():
                packet = delayed.popleft()[1]
                os.write(self.devices[packet[19]], packet)

    def _passes(self, packet):
        source, target = packet[15], packet[19]
        if packet[0] >> 4 != 4 or target not in self.devices or self.cut & {source, target}:
            return False
        if (source, target) in self.dropped:
            return False
        if packet[9] != TCP:
            return True
        if packet[33] & (SYN | ACK) == SYN and (source, target) in self.unconnectable:
            return False
        return (target, int.from_bytes(packet[22:24])) not in self.closed
