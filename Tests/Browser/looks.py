"""What is examined in every state of the app, in each look that it can have, and the sheet of pictures
of all of them."""
import shutil
from dataclasses import dataclass, field
from html import escape
from pathlib import Path
from urllib.parse import quote

from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import Page

from rounds import IS_FULL
from stack import ROOT

PICTURES = ROOT / ".build" / "tests" / "browser" / "looks"
PHONE = {"viewport": {"width": 360, "height": 640}, "has_touch": True, "is_mobile": True}
DESKTOP = {"viewport": {"width": 1280, "height": 800}}


@dataclass(frozen=True)
class Look:
    """A language, a screen, and the themes in which each state is examined."""
    language: str
    screen: dict
    themes: tuple[str, ...]
    is_audited: bool = False  # by axe; the other looks differ from these in their words alone
    has_large_text: bool = False
    direction: str = field(init=False)

    def __post_init__(self) -> None:
        object.__setattr__(self, "direction", "rtl" if self.language == "ar" else "ltr")


LOOKS = {
    "phone": Look("de", PHONE, ("light", "dark"), is_audited=True),
    "desktop": Look("en", DESKTOP, ("light", "dark"), is_audited=True),
    "Arabic": Look("ar", PHONE, ("dark",)),
    "large text": Look("pt", PHONE, ("light",), has_large_text=True),
}

# Elements that are wider than the screen, if the page can be scrolled sideways.
OVERFLOW = """() => {
    const { scrollWidth, clientWidth } = document.documentElement;
    if (scrollWidth <= clientWidth) return [];
    return [`${scrollWidth} of ${clientWidth}`, ...[...document.querySelectorAll("body *")].filter((element) => {
        const { left, right } = element.getBoundingClientRect();
        return element.checkVisibility() && !element.closest(".sr-only, .skip") && (left < -1 || right > clientWidth + 1);
    }).map((element) => element.outerHTML.slice(0, 120))];
}"""

# Words that are cut off at an edge, with no ellipsis and no way to scroll to them.
CUT = """() => {
    const cut = [];
    for (const element of document.querySelectorAll("body *")) {
        const words = [...element.childNodes].filter((node) => node.nodeType === 3 && node.data.trim());
        if (!words.length || !element.checkVisibility() || element.closest(".sr-only, .skip, .looks, [inert], option, textarea, .toast, .avatar")) continue;
        const range = document.createRange();
        range.selectNodeContents(words[0]);
        const { left, right } = range.getBoundingClientRect();
        for (let box = element; !box.matches("body, dialog"); box = box.parentElement) {
            const { overflowX, textOverflow } = getComputedStyle(box);
            if (/auto|scroll/.test(overflowX) && box.scrollWidth > box.clientWidth || textOverflow === "ellipsis") break;
            const edge = box.getBoundingClientRect();
            const isEdge = overflowX !== "visible" || box.matches("button, a, .card, .notice, .segment");
            if (isEdge && (left < edge.left - 1 || right > edge.right + 1)) {
                cut.push(`${words[0].data.trim()} in ${box.outerHTML.slice(0, 100)}`);
                break;
            }
        }
    }
    return cut;
}"""

# Measures from the middle of each control how far it, or its label, can be hit. It has to be at
# least as wide and high as a fingertip. Links within sentences are excepted.
TARGETS = """() => {
    for (const list of document.querySelectorAll("[data-changing]")) delete list.dataset.changing; // it covers the rows for a moment
    const offers = document.querySelector(".combobox-options:not([hidden]), .again")?.closest("form");
    const top = document.querySelector(".menu") ?? [...document.querySelectorAll("dialog[open]")].at(-1) ?? offers ?? document;
    const scrolled = [...document.querySelectorAll("*")].filter(({ scrollTop, scrollLeft }) => scrollTop || scrollLeft)
        .map((element) => [element, element.scrollTop, element.scrollLeft]);
    const moved = new Set();
    const hard = [];
    for (const element of top.querySelectorAll("button, a[href], input, select, textarea")) {
        if (!element.checkVisibility() || element.closest("[inert], .skip") || element.matches(".text-button")) continue;
        const labels = [...element.labels ?? []];
        const shown = labels.find((label) => label.contains(element)) ?? element;
        shown.scrollIntoView({ block: "center", inline: "center", behavior: "instant" });
        const box = shown.getBoundingClientRect();
        const isMine = (dx, dy) => {
            const hit = document.elementFromPoint(box.left + box.width / 2 + dx, box.top + box.height / 2 + dy);
            return hit !== null && (element.contains(hit) || labels.some((label) => label.contains(hit)));
        };
        const reach = (dx, dy) => {
            let far = 0;
            while (far < 44 && isMine(dx * far, dy * far)) far++;
            return far;
        };
        if (!isMine(0, 0) || [[-21, 0], [21, 0], [0, -21], [0, 21]].every(([dx, dy]) => isMine(dx, dy))) continue;
        const wide = reach(-1, 0) + reach(1, 0), high = reach(0, -1) + reach(0, 1);
        if (wide < 43 || high < 43) hard.push(`${wide} × ${high} ${element.outerHTML.slice(0, 140)}`);
    }
    for (const element of document.querySelectorAll("*")) if (element.scrollTop || element.scrollLeft) element.scrollTo(0, 0);
    for (const [element, y, x] of scrolled) element.scrollTo(x, y);
    return hard;
}"""

AXE_RULES = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"]
AXE = """async (runOnly) => {
    // It does not know that dialogs cover what is behind them, and targets are measured more strictly.
    const rules = { "target-size": { enabled: false } };
    const { violations } = await axe.run({ runOnly, rules, resultTypes: ["violations"], preload: false, selectors: false });
    return violations.flatMap(({ id, nodes }) => nodes.map(({ html, failureSummary }) => [id, html, failureSummary]));
}"""
# Whether the page is dark or light, once it has taken the colours of the theme.
LIGHTNESS = """async (theme) => {
    while (!matchMedia(`(prefers-color-scheme: ${theme})`).matches) await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    const [red, green, blue] = getComputedStyle(document.documentElement).backgroundColor.match(/\\d+/g).map(Number);
    return Math.max(red, green, blue) < 60 ? "dark" : "light";
}"""
# Controls that a screen reader has to name.
NAMED = {"button", "link", "textbox", "searchbox", "combobox", "checkbox", "radio", "menuitem", "progressbar", "dialog", "image"}


class Examiner:
    """Examines one state after another of a page in one look. The full round takes pictures of them."""

    def __init__(self, page: Page, name: str):
        self.page, self.name, self.look = page, name, LOOKS[name]
        self.problems: list[str] = []
        self.count = 0
        self.reader = page.context.new_cdp_session(page)
        shutil.rmtree(PICTURES / name, ignore_errors=True)

    def examine(self, state: str) -> None:
        page, look = self.page, self.look
        self.count += 1
        if state != "offline":  # toasts of earlier states are hidden, so that they cover nothing
            page.evaluate("document.querySelectorAll('.toast').forEach((toast) => toast.style.visibility = 'hidden')")
        found = [f"too wide: {wide}" for wide in page.evaluate(OVERFLOW)]
        found += [f"cut off: {cut}" for cut in page.evaluate(CUT)]
        if "has_touch" in look.screen:
            found += [f"hard to hit: {hard}" for hard in page.evaluate(TARGETS)]
        if page.evaluate("document.dir") != look.direction:
            found.append("wrong direction")
        found += [f"a {role} has no name" for role in self.nameless()]
        for theme in look.themes:
            if len(look.themes) > 1:
                page.emulate_media(color_scheme=theme)
            if page.evaluate(LIGHTNESS, theme) != theme:
                found.append(f"wrong colours for {theme}")
            if look.is_audited:
                found += self.violations(AXE_RULES if theme == look.themes[0] else ["color-contrast"])
            if IS_FULL:
                self.take_picture(state, theme)
        self.problems += [f"{state}: {problem}" for problem in found]

    def nameless(self) -> list[str]:
        """Reads Chromium's own accessibility tree, which is what a screen reader gets."""
        nodes = [node for node in self.reader.send("Accessibility.getFullAXTree")["nodes"] if not node["ignored"]]
        return [node["role"]["value"] for node in nodes
                if node["role"]["value"] in NAMED and not node.get("name", {}).get("value", "").strip()]

    def violations(self, rules: list[str]) -> list[str]:
        if not self.page.evaluate("'axe' in globalThis"):
            self.page.evaluate(AXE_SCRIPT)
        # An open menu is outside of all landmarks on purpose.
        return [f"{rule}: {html[:160]} {summary[:200]}" for rule, html, summary in self.page.evaluate(AXE, rules)
                if not (rule == "region" and 'role="menu"' in html)]

    def take_picture(self, state: str, theme: str) -> None:
        folder = PICTURES / self.name / theme
        folder.mkdir(parents=True, exist_ok=True)
        self.page.screenshot(path=folder / f"{self.count:02} {state}.png")


SHEET = """<!doctype html><meta charset="utf-8"><title>All screens of Larder</title>
<style>
    body { margin: 0; font: 14px/1.4 system-ui, sans-serif; background: #777; color: #fff; }
    table { border-spacing: 12px; }
    th { position: sticky; top: 0; left: 0; padding: 8px; background: #444; text-align: start; vertical-align: top; }
    thead th { z-index: 1; }
    td { vertical-align: top; }
    img { display: block; max-width: 640px; }
</style>
"""


def write_sheet() -> Path:
    """Writes a page with all pictures that there are: a row for each state, a column for each look and
    theme."""
    columns = [(name, theme) for name, look in LOOKS.items() for theme in look.themes if (PICTURES / name / theme).exists()]
    states = sorted({picture.stem for name, theme in columns for picture in (PICTURES / name / theme).glob("*.png")})
    rows = ["<th>".join(["<thead><tr><th>", *(escape(f"{name}, {theme}") for name, theme in columns)])]
    for state in states:
        sources = (f"{name}/{theme}/{state}.png" for name, theme in columns)
        rows.append(f"<tr><th>{escape(state)}" + "".join(
            f'<td><a href="{quote(source)}"><img loading="lazy" alt="" src="{quote(source)}"></a>' for source in sources))
    sheet = PICTURES / "index.html"
    sheet.write_text(SHEET + "<table>" + "\n".join(rows) + "\n</table>\n")
    return sheet
