"""How the gateway serves the app: content types, caching, compression, security policy, and the
size of a first visit."""
import base64
import gzip
import hashlib
import re
import urllib.parse

import pytest
from api import ask
from device import Device
from playwright.sync_api import expect

pytestmark = pytest.mark.first_visit

TYPES = {
    ".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8", ".wasm": "application/wasm", ".json": "application/json",
    ".webmanifest": "application/manifest+json", ".svg": "image/svg+xml", ".png": "image/png",
}
POLICY = {
    "default-src": "'none'", "img-src": "'self' data: blob:",
    "connect-src": "'self' ws: wss:", "manifest-src": "'self'", "worker-src": "'self'",
}
FIRST_VISIT_BYTES_MAX = 900 * 1024


@pytest.fixture
def fetched(stack):
    """Fetches a path. Returns the status, the headers and the body."""
    def fetch(path: str, coding: str = "identity", **headers):
        return ask(stack.url, "GET", path, headers={"Accept-Encoding": coding, **headers})
    return fetch


@pytest.fixture(scope="module")
def assets(browser, shared_stack) -> set[str]:
    """The paths that a first visit in English requests."""
    device = Device(browser.new_context(locale="en-GB"), shared_stack.url, None, "visitor")
    page = device.open().page
    expect(page.get_by_label("User name")).to_be_visible()
    page.evaluate("navigator.serviceWorker.ready.then(() => 0)")
    loaded = page.evaluate("performance.getEntriesByType('resource').map(({ name }) => new URL(name).pathname)")
    kept = page.evaluate("""async () => {
        const names = (await caches.keys()).filter((name) => name !== "larder.languages");
        const all = await Promise.all(names.map(async (name) => (await (await caches.open(name)).keys()).map(({ url }) => new URL(url).pathname)));
        return all.flat();
    }""")
    device.context.close()
    assert not device.unexpected
    return {path for path in [*loaded, *kept] if not path.startswith("/v1/")} | {"/", "/sw.js"}


def test_every_asset_has_its_content_type_and_a_name_that_may_be_kept_for_ever(assets, fetched):
    """Files with a hash in their name may be cached for a year. For all others the browser asks
    each time whether their ETag has changed."""
    assert {"/", "/sw.js", "/manifest.webmanifest"} <= assets
    for path in assets:
        status, headers, body = fetched(path)
        assert status == 200 and body, path
        kind = re.search(r"\.\w+$", path)
        assert headers["content-type"] == (TYPES[kind[0]] if kind else "text/html; charset=utf-8"), path
        if path.startswith("/assets/"):
            assert headers["cache-control"] == "public, max-age=31536000, immutable", path
            assert re.search(r"-[A-Za-z0-9]{8,}\.\w+$", path), path
        else:
            assert headers["cache-control"] == "no-cache", path
        tag = headers["etag"]
        status, _, body = fetched(path, **{"If-None-Match": tag})
        assert (status, body) == (304, b""), path


def test_every_asset_comes_compressed_and_unpacks_to_the_same_bytes(assets, fetched):
    """Files are served with gzip or brotli, and uncompressed to clients that accept neither."""
    for path in assets:
        _, plain, body = fetched(path)
        assert "content-encoding" not in plain
        assert plain["vary"] == "Accept-Encoding", path
        _, headers, packed = fetched(path, "gzip")
        if headers.get("content-encoding") == "gzip":
            assert gzip.decompress(packed) == body, path
            _, headers, smaller = fetched(path, "gzip, br")
            assert headers["content-encoding"] == "br" and len(smaller) <= len(packed), path
        else:
            assert path.endswith((".svg", ".png", ".webmanifest")) or len(body) < 1_500, f"{path} is not compressed"


def test_a_first_visit_is_within_its_budget(assets, fetched, measured):
    """Counts the gzipped answers for the page, the styles, all scripts, the WebAssembly modules, one
    language, the service worker and everything that it keeps."""
    sizes = {path: len(fetched(path, "gzip")[2]) for path in assets}
    languages = [path for path in assets if path.endswith(".json")]
    assert len(languages) == 1 and languages[0].startswith("/assets/en-"), languages
    assert any(path.endswith(".wasm") for path in assets)
    total = sum(sizes.values())
    measured(f"first visit: {total} bytes gzipped in {len(sizes)} answers")
    assert total <= FIRST_VISIT_BYTES_MAX


def test_the_content_security_policy_allows_only_what_the_build_made(assets, fetched):
    """Every answer has the policy. It names the hashes of the script and the styles within the page,
    which has no others, and no handlers."""
    page = fetched("/")[2].decode()

    def inline(element: str) -> str:
        texts = re.findall(rf"<{element}>(.*?)</{element}>", page, re.S)
        assert len(texts) == 1
        return f"'sha256-{base64.b64encode(hashlib.sha256(texts[0].encode()).digest()).decode()}'"
    wanted = {**POLICY, "script-src": f"'self' 'wasm-unsafe-eval' {inline('script')}", "style-src": f"'self' {inline('style')}"}
    for path in [*assets, "/list/0123456789abcdef0123456789abcdef", "/join/token", "/settings", "/login"]:
        _, headers, _ = fetched(path)
        policy = dict(part.strip().split(" ", 1) for part in headers["content-security-policy"].split(";"))
        assert {name: policy.get(name) for name in wanted} == wanted, path
        assert "unsafe-inline" not in headers["content-security-policy"] and "'unsafe-eval'" not in headers["content-security-policy"]
        assert (policy["frame-ancestors"], policy["base-uri"]) == ("'none'", "'self'")
        assert headers["x-content-type-options"] == "nosniff"
        assert headers["referrer-policy"] == "no-referrer"
    assert not re.search(r"<script (?![^>]*(\bsrc=|\btype=\"text/html\"))|<style |<[^>]*\s(style|on\w+)=", page)


def test_an_inline_script_that_got_into_the_page_does_not_run(open_device):
    """This checks that the browser enforces the policy."""
    device = open_device(None)
    device.expects("content security policy", "Content Security Policy")
    device.page.evaluate("""() => {
        const script = document.createElement("script");
        script.textContent = "globalThis.hasRun = true";
        document.body.append(script);
        document.body.insertAdjacentHTML("beforeend", "<img src=x onerror='globalThis.hasRun = true'>");
    }""")
    device.expects("status of 404")
    assert device.page.evaluate("new Promise((done) => setTimeout(() => done(globalThis.hasRun ?? false), 200))") is False
    assert device.problems, "the browser says so"


@pytest.mark.parametrize("path", ["/", "/login", "/settings", "/list/0123456789abcdef0123456789abcdef", "/join/abc"])
def test_the_apps_addresses_are_the_page_and_others_are_not(fetched, path):
    """Addresses within the app load its page. Any other address is answered with 404."""
    assert fetched(path)[2] == fetched("/")[2]
    for other in "/nothing", "/assets/nothing.js", "/v1/nothing", urllib.parse.quote("/list/../../etc/passwd", safe="/."):
        assert fetched(other)[0] == 404, other
