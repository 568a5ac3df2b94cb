"""Takes the README's pictures: one list on Anna's desktop and on Ben's phone while both use it,
and the studio.

`scripts/pictures` runs this file. It is no test of the app: pytest reads it only where it is named.
"""
import os
import subprocess
from pathlib import Path

from playwright.sync_api import expect

from api import Person
from device import Device
from studio import Operator, Studio

FOLDER = Path(os.environ["LARDER_PICTURES"])
DESKTOP = {"viewport": {"width": 1200, "height": 800}, "device_scale_factor": 2}
PHONE = {"viewport": {"width": 390, "height": 844}, "device_scale_factor": 2,
         "has_touch": True, "is_mobile": True}

# Name, aisle, and what else the item has.
GROCERIES = [
    ("Sourdough bread", "Bakery", {}),
    ("Croissants", "Bakery", {"target": 4}),
    ("Oat milk", "Dairy", {"target": 3, "unit": "cartons"}),
    ("Feta", "Dairy", {"note": "the soft one, from the counter"}),
    ("Apples", "Fruit and vegetables", {"target": 2, "unit": "kg"}),
    ("Eggs", "Dairy", {}),
    ("Lemons", "Fruit and vegetables", {}),
    ("Coffee", "Pantry", {"note": "whole beans"}),
]
PACKING = ["Passports", "Sun cream", "Swimwear", "Phone charger", "Rain jacket", "Guidebook",
           "Sandals", "First-aid kit"]
TO_DO = ["Water the plants", "Book the dentist", "Return the library books", "Fix the bicycle lamp"]


def test_pictures(stack, open_device):
    anna, ben = (Person.register(stack.url, name, is_unique=True) for name in ("anna", "ben"))
    groceries = anna.create_list("Groceries", kind="shopping")
    for name, aisle, rest in GROCERIES:
        anna.add(groceries, name, category=aisle, **rest)
    fill(anna, "Packing for Lisbon", PACKING, done=5)
    fill(anna, "To do", TO_DO, done=1)
    ben.join(anna.invite(groceries))

    desktop = open_device(anna, name="desktop", **DESKTOP)
    phone = open_device(ben, name="phone", **PHONE)
    for device in desktop, phone:
        device.open_list(groceries)
        device.wait_live()
    # What somebody did in the app bears their name; what came by the API does not.
    for name in "Eggs", "Lemons":
        phone.check(name)
    phone.amount("Oat milk").tap()
    phone.take("Oat milk")
    for device in desktop, phone:
        device.wait_saved()
        expect(device.page.locator(".item-live")).to_have_count(0)
        device.page.evaluate("document.activeElement.blur(), scrollTo(0, 0)")
    desktop.page.mouse.move(0, 0)  # what lies under the mouse looks different

    take_while_ticked(desktop, by=phone, item="Feta", file="desktop.png")
    take_while_ticked(phone, by=desktop, item="Sourdough bread", file="phone.png")


def test_the_studio(stack, browser):
    studio = Studio(stack)
    try:
        studio.wait_well()
        operator = Operator(browser.new_context(viewport={"width": 1200, "height": 810}), studio)
        operator.view("ring")
        expect(operator.page.get_by_role("heading", name="Zone z3")).to_be_visible()
        operator.page.screenshot(path=FOLDER / "studio.png")
        operator.context.close()
    finally:
        studio.stop()
    compress(FOLDER / "studio.png")


def fill(person: Person, name: str, items: list[str], done: int) -> None:
    """Makes a list; its first items are ticked."""
    made = person.create_list(name)
    for place, item in enumerate(items):
        added = person.add(made, item)
        if place < done:
            person.edit(made, added["id"], checked=True)


def take_while_ticked(device: Device, by: Device, item: str, file: str) -> None:
    """Takes the picture in the second in which a ticked item still lies where it was."""
    by.checkbox(item).click()
    expect(device.page.locator(".item-live[data-checked]")).to_have_count(1)
    device.page.screenshot(path=FOLDER / file)
    assert device.row(item).count() == 1, f"{item} had moved already: the machine is busy"
    compress(FOLDER / file)


def compress(picture: Path) -> None:
    """Without loss. More iterations take minutes and gain next to nothing."""
    subprocess.run(["zopflipng", "-y", "--iterations=1", "--filters=0", str(picture), str(picture)],
                   check=True, stdout=subprocess.DEVNULL)
