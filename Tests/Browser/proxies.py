"""Real reverse proxies in front of a gateway, set up by the examples in compose/proxy."""

import shutil
import socket
import ssl
import subprocess
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

from stack import ROOT, free_port
from waiting import eventually

# A name that Chromium takes for another machine, so that its pages are no secure context without
# TLS. The tests map it to loopback.
HOME_SERVER = "nas.test"
SUBPATH = "/larder"
CADDY = """{{
    admin off
    local_certs
    skip_install_trust
    auto_https disable_redirects
    default_bind 127.0.0.1
    storage file_system {folder}
}}
"""
NGINX = """daemon off;
pid {folder}/pid;
error_log stderr;
events {{}}
http {{
    access_log off;
    {site}
}}
"""


@dataclass(frozen=True)
class Front:
    """Where people come to Larder, and the certificate by which they can trust it."""

    url: str
    authority: Path | None = None


# Takes the gateway's address and an empty folder.
OpenFront = Callable[[str, Path], AbstractContextManager[Front]]


def example(name: str) -> str:
    return (ROOT / "compose" / "proxy" / name).read_text()


@contextmanager
def plain(gateway: str, _folder: Path) -> Iterator[Front]:
    yield Front(gateway.replace("127.0.0.1", HOME_SERVER))


@contextmanager
def caddy(gateway: str, folder: Path, site: str, path: str = "") -> Iterator[Front]:
    address = f"{HOME_SERVER}:{free_port()}"
    site = site.replace("127.0.0.1:8080", urlsplit(gateway).netloc)
    config = folder / "Caddyfile"
    config.write_text(CADDY.format(folder=folder) + site.replace("lists.example.org", address))
    front = Front(f"https://{address}{path}", folder / "pki/authorities/local/root.crt")
    with _serving(front, shutil.which("caddy"), "run", "--config", config):
        yield front


@contextmanager
def nginx(gateway: str, folder: Path, site: str, path: str = "") -> Iterator[Front]:
    certificate, port = folder / "fullchain.pem", free_port()
    request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
    names = f"-subj /CN={HOME_SERVER} -addext subjectAltName=DNS:{HOME_SERVER}"
    files = "-keyout", folder / "key.pem", "-out", certificate
    subprocess.run(["openssl", *request.split(), *names.split(), *files], check=True)
    site = site.replace("127.0.0.1:8080", urlsplit(gateway).netloc)
    site = site.replace("listen 443", f"listen 127.0.0.1:{port}")
    site = site.replace("lists.example.org", HOME_SERVER).replace("/etc/ssl/larder", str(folder))
    for kind in "client_body", "proxy", "fastcgi", "uwsgi", "scgi":
        site += f"{kind}_temp_path {folder}/{kind};\n"
    (folder / "nginx.conf").write_text(NGINX.format(folder=folder, site=site))
    front = Front(f"https://{HOME_SERVER}:{port}{path}", certificate)
    with _serving(front, "/usr/sbin/nginx", "-e", "stderr", "-c", folder / "nginx.conf"):
        yield front


# Under the sub-path, Caddy strips the prefix and nginx passes it on.
FRONTS: dict[str, OpenFront] = {
    "plain": plain,
    "caddy": partial(caddy, site=example("Caddyfile")),
    "nginx": partial(nginx, site=example("nginx.conf")),
    "caddy-subpath": partial(caddy, site=example("Caddyfile-subpath"), path=SUBPATH),
    "nginx-subpath": partial(nginx, site=example("nginx-subpath.conf"), path=SUBPATH),
}


@contextmanager
def _serving(front: Front, *command: str | Path) -> Iterator[None]:
    """Runs a proxy. The last word of the command is its configuration."""
    process = subprocess.Popen(command, env={"HOME": str(Path(command[-1]).parent)})
    try:
        eventually(lambda: _shakes_hands(front), "the proxy serves", 30)
        yield
    finally:
        process.terminate()
        process.wait()


def _shakes_hands(front: Front) -> bool:
    try:
        trust = ssl.create_default_context(cafile=front.authority)
        with socket.create_connection(("127.0.0.1", urlsplit(front.url).port), 5) as connection:
            trust.wrap_socket(connection, server_hostname=HOME_SERVER).close()
    except OSError as error:
        raise AssertionError(error) from error
    return True
