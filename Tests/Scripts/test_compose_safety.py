"""The scripts in compose/ lose no data and open no port by surprise. The engine is fake-docker."""

import os
import shutil
import subprocess

import pytest
from programs import TODAY, output, run

BACKUP = "2026-12-18T03-00-00Z"


class Clone:
    def __init__(self, host, name):
        self.host, self.folder = host, host / name / "compose"
        private = shutil.ignore_patterns(".env*", "backups", "helm", "*.override.*")
        shutil.copytree(TODAY.root / "compose", self.folder, ignore=private)
        # With one Postgres, the scripts have less to do.
        self.set("LARDER_POSTGRES_Z2=postgres-z1", "LARDER_POSTGRES_Z3=postgres-z1")

    def set(self, *lines):
        with (self.folder / ".env").open("a") as file:
            file.writelines(f"{line}\n" for line in lines)

    def run(self, command, status=0, typed=None):
        """Returns all that it prints. With `typed`, it runs on a terminal and prints there."""
        variables = {
            "PATH": f"{self.host}/bin:{os.environ['PATH']}",
            "CONTAINER_ENGINE": "docker",
            "ENGINE_STATE": str(self.host),
        }
        options = {"cwd": self.folder, "env": variables, "text": True, "timeout": 120}
        words = f"./{command}".split()
        if typed is None:
            streams = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
            done = subprocess.run(words, stdin=subprocess.DEVNULL, **streams, **options)
        else:
            keyboard, terminal = os.openpty()
            os.write(keyboard, typed.encode())
            streams = dict.fromkeys(["stdin", "stdout", "stderr"], terminal)
            done = subprocess.run(words, **streams, **options)
            os.close(keyboard)
            os.close(terminal)
        assert done.returncode == status, done.stdout
        return done.stdout

    def as_left_by_the_last_release(self, running):
        self.set("LARDER_POSTGRES_PASSWORD=a")
        (self.folder / ".env.applied").write_text("id checksum\n")
        for name in "keys", "redis", "postgres-z1":
            (self.host / f"volumes/larder_{name}").touch()
        ports = {"storage-replica": "", "gateway": "8080:8080", "bridge": "8081:8081"}
        for name, port in ports.items() if running else []:
            (self.host / "containers" / name).write_text(f"{self.folder}\nold\n{port}\n")

    def add_backup(self, settings=""):
        backup = self.folder / "backups" / BACKUP
        backup.mkdir(parents=True)
        (backup / "settings.env").write_text(settings)
        return backup


@pytest.fixture
def host(tmp_path):
    for name in "bin", "volumes", "containers":
        (tmp_path / name).mkdir()
    (tmp_path / "bin/docker").symlink_to(TODAY.root / "Tests/Scripts/fake-docker")
    (tmp_path / "image").write_text("new\n")
    (tmp_path / "backup").write_text(f'{{\n  "made" : "{BACKUP}"\n}}\n')
    return tmp_path


@pytest.fixture
def first(host):
    return Clone(host, "first")


def state(host):
    return {file: file.read_text() for file in [*host.glob("volumes/*"), *host.glob("cont*/*")]}


def ports(host):
    found = {file.name: file.read_text().split("\n")[2] for file in host.glob("containers/*")}
    return {name: port for name, port in found.items() if port}


def calls(host):
    return (host / "calls").read_text()


def test_a_first_start_has_backups_one_port_and_the_link_until_there_is_a_domain(host, first):
    assert "http://192.0.2.1:8080/setup/token" in first.run("up bridge=2")
    assert (host / "containers/backup").exists() and "backup /backups" not in calls(host)
    assert ports(host) == {"gateway": "8080:8080"}
    first.run("up gateway=2")
    assert ports(host) == {"balancer": "8080:8080"}
    first.set("LARDER_DOMAIN=nas.test")
    assert "compose/up --close-ports" in first.run("up gateway=1")
    assert ports(host) == {"gateway": "8080:8080"}
    first.run("up", typed="y\n")
    assert ports(host) == {}


def test_a_new_server_with_a_domain_publishes_only_what_is_set(host, first):
    first.set("LARDER_DOMAIN=nas.test", "LARDER_BRIDGE_PUBLISH=9001:8081")
    assert "https://nas.test/setup/token" in first.run("up")
    assert ports(host) == {"bridge": "9001:8081"}
    assert "the port 9001:8081" in first.run("up bridge=2", 1)


def test_an_upgrade_is_backed_up_first_and_keeps_its_ports(host, first):
    first.as_left_by_the_last_release(running=True)
    first.set("LARDER_DOMAIN=nas.test")
    assert "TCP 8080 and 8081" in first.run("up")
    assert calls(host).index("backup /backups") < calls(host).index("--no-build\n")
    assert ports(host) == {"gateway": "8080:8080", "bridge": "8081:8081"}
    first.run("up --close-ports bridge=2")
    assert ports(host) == {} and calls(host).count("backup /backups") == 1


@pytest.mark.parametrize(
    ("setting", "command", "typed"),
    [("", "up --no-backup", None), ("", "up", "n\ny\n"), ("LARDER_BACKUPS=0", "up", None)],
)
def test_without_a_backup_an_upgrade_needs_the_operators_word(host, first, setting, command, typed):
    first.as_left_by_the_last_release(running=False)
    (host / "backup").write_text('{"error": {"code": "no_room", "message": "The disk is full."}}')
    said = first.run("up", 1)
    assert "The disk is full." in said and "compose/up --no-backup" in said
    assert not (host / "containers/storage-replica").exists()
    first.set(setting)
    first.run(command, typed=typed)
    assert (host / "containers/storage-replica").exists()


@pytest.mark.parametrize(
    "command",
    [
        *["up", "down", "down -v", "backup", "restore .", "drain z1", "grow 1", "studio"],
        *["larder users", "device ada sync", "redis-cli", "passwords", "machine file"],
        *["replace-zone z1", "build-image larder-caddy"],
    ],
)
def test_no_script_of_a_second_clone_touches_the_first_ones_deployment(host, first, command):
    first.as_left_by_the_last_release(running=True)
    second = Clone(host, "second")
    machines = "LARDER_MACHINE=10.0.0.1\nLARDER_MACHINES=10.0.0.1,10.0.0.2,10.0.0.3\n"
    (second.folder / ".env").write_text(machines if command.startswith("machine") else "")
    (second.folder.parent / "scripts").symlink_to(TODAY.root / "scripts")
    before = state(host)
    assert f"belongs to {first.folder}." in second.run(command, 1)
    assert state(host) == before


def test_a_stopped_deployment_stays_its_folders_until_that_moves_or_another_takes_over(host, first):
    first.as_left_by_the_last_release(running=False)
    second = Clone(host, "second")
    assert "belongs to another folder" in second.run("down -v", 1)
    first.run("down")
    assert f"belongs to {first.folder}." in second.run("down -v", 1)

    first.folder = first.folder.rename(host / "moved")
    assert "which is gone" in second.run("down -v", 1)
    first.run("down")
    second.run("take-over", 1, typed="\n")
    assert f"belongs to {host}/moved." in second.run("down -v", 1)
    second.run("take-over")
    assert f"belongs to {second.folder}." in first.run("down -v", 1)


def test_deleting_says_whose_data_and_how_much_and_asks_on_a_terminal(host, first):
    first.as_left_by_the_last_release(running=True)
    first.run("down -v", 1, typed="\n")
    assert (host / "volumes/larder_postgres-z1").exists() and ports(host)
    backup = first.add_backup()
    said = first.run("down -v")
    assert all(str(fact) in said for fact in [first.folder, "(ada, ben)", "120 MB", backup])
    assert state(host) == {}
    assert f"compose/restore {backup}" in first.run("up")


@pytest.mark.parametrize("lost", ["larder_*", "larder_postgres-*"])
def test_after_a_loss_of_volumes_the_restore_is_offered(host, first, lost):
    first.as_left_by_the_last_release(running=False)
    for volume in (host / "volumes").glob(lost):
        volume.unlink()
    assert "has no backup" in first.run("up", 1)
    backup = first.add_backup()
    assert f"compose/restore {backup}\n" in first.run("up", 1)
    assert not list(host.glob("containers/*"))
    first.run("up", typed="y\nn\n")
    assert f"backup restore /restore/{BACKUP} --backup-to /backups" in calls(host)


def test_a_failed_restore_is_offered_again(host, first):
    backup = first.add_backup()
    (host / "restore-fails").touch()
    first.run(f"restore {backup}", 1)
    assert f"To repeat it: compose/restore {backup}\n" in first.run("up", 1)
    assert not (host / "containers/gateway").exists()


def test_a_volume_that_was_emptied_counts_as_lost(host, first):
    first.as_left_by_the_last_release(running=False)
    (host / "volumes/larder_postgres-z1").write_text("emptied")
    assert f"compose/restore {first.add_backup()}\n" in first.run("up", 1)


def test_data_that_an_override_keeps_in_a_folder_is_not_missed(host, first):
    first.as_left_by_the_last_release(running=False)
    (host / "volumes/larder_postgres-z1").unlink()
    volume = "/mnt/disk:/var/lib/larder/postgres"
    override = f"services: {{postgres-z1: {{volumes: ['{volume}']}}}}"
    (first.folder / "compose.override.yaml").write_text(override)
    assert "a backup is made first" in first.run("up")


def test_a_restore_gives_only_a_new_clone_the_settings_of_the_backup(first):
    machines = "LARDER_MACHINE=10.0.0.1\nLARDER_MACHINES=10.0.0.1,10.0.0.2,10.0.0.3\n"
    saved = f"LARDER_POSTGRES_PASSWORD=a\nLARDER_HISTORY_DAYS=7\nLARDER_LOG_LEVEL=info\n{machines}"
    first.set("LARDER_LOG_LEVEL=debug")
    backup = first.add_backup(saved)
    first.run(f"restore {backup}")
    text = (first.folder / ".env").read_text()
    settings = dict(line.split("=", 1) for line in text.split())
    assert (settings["LARDER_HISTORY_DAYS"], settings["LARDER_LOG_LEVEL"]) == ("7", "debug")
    assert "LARDER_MACHINE" not in settings
    assert "Stop it with compose/down" in first.run(f"restore {backup}", 1)
    first.run("down")
    assert ".env.from-backup" in first.run(f"restore {backup}")
    assert (first.folder / ".env").read_text() == text


@pytest.mark.parametrize("folder", ["compose/backups", "compose/mine", "backups"])
def test_git_ignores_a_backup_in_any_folder(folder):
    output(run("git", "-C", TODAY.root, "check-ignore", f"{folder}/{BACKUP}/signing-key.pem"))
