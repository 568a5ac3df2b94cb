"""What can happen to one machine: to its power, its address, its containers and its disk."""

import os
import signal
import subprocess
from contextlib import suppress
from pathlib import Path

from checkout import podman
from network import address, inside

DISK_SIZE = "700m"


class Host:
    def __init__(self, checkout):
        self.checkout = checkout
        self.number = checkout.host
        self.disk = checkout.folder / "disk"
        self.mounts = []

    def container(self, service):
        """The first container whose service begins so."""
        prefix = f"{self.checkout.project}_{service}"
        return min(name for name in self.checkout.containers() if name.startswith(prefix))

    def command(self, *words):
        """A container gets the network of the process that starts it."""
        subprocess.run([*inside(self.number), *words], check=True, stdout=subprocess.DEVNULL)

    def signal(self, number, *containers):
        """Sends it to all their processes, which needs no cgroups."""
        first = podman("inspect", "-f", "{{.State.Pid}}", *containers).split()
        namespaces = {namespace_of(pid) for pid in first} - {None, namespace_of("self")}
        for pid in filter(str.isdigit, os.listdir("/proc")):
            if namespace_of(pid) in namespaces:
                with suppress(ProcessLookupError):
                    os.kill(int(pid), number)

    def stop(self, *containers):
        """Kills them, with no time to save anything, and keeps them from being restarted."""
        self.signal(signal.SIGSTOP, *containers)
        # A container that keeps crashing may be between two starts.
        for _ in range(10):
            subprocess.run(
                [*inside(self.number), "podman", "stop", "--time", "0", *containers],
                capture_output=True,
            )
            states = podman("inspect", "-f", "{{.State.Status}}", *containers).split()
            if set(states) == {"exited"}:
                return
        raise AssertionError(f"{containers} do not stop: {states}")

    def start(self, *containers):
        self.command("podman", "start", *containers)

    def set_address(self, has_it):
        verb = "add" if has_it else "delete"
        self.command(
            "ip", "address", verb, f"{address(self.number)}/24", "dev", f"cable{self.number}"
        )

    def mount_disk(self):
        """Moves the volumes of its stopped containers to a small disk of its own."""
        self.disk.mkdir()
        self._mount("-t", "tmpfs", "-o", f"size={DISK_SIZE}", "none", self.disk)
        for line in podman("volume", "ls", "--format", "{{.Name}} {{.Mountpoint}}").splitlines():
            name, folder = line.split()
            if name.startswith(f"{self.checkout.project}_"):
                subprocess.check_call(["cp", "-a", folder, self.disk / name])
                self._mount("--bind", self.disk / name, folder)

    def unmount_disk(self):
        while self.mounts:
            subprocess.check_call(["umount", "--lazy", self.mounts.pop()])

    def fill_disk(self):
        fill = ["dd", "if=/dev/zero", f"of={self.disk}/filler", "bs=1M"]
        assert "No space left" in subprocess.run(fill, capture_output=True, text=True).stderr

    def free_disk(self):
        (self.disk / "filler").unlink()

    def _mount(self, *arguments):
        subprocess.check_call(["mount", *arguments])
        self.mounts.append(arguments[-1])


def namespace_of(pid):
    """None if the process has ended."""
    with suppress(OSError):
        return Path(f"/proc/{pid}/ns/pid").readlink()
    return None
