"""A part of the tour of all screens: photos, products, and the end of a trip."""

from collections.abc import Iterator

import photos
from playwright.sync_api import expect


def products(tour) -> Iterator[str]:
    page, person, list_id = tour.page, tour.person, tour.home.shopping
    first, second = [
        item for item in person.items(list_id) if not item["checked"] and not item["shops"]
    ][:2]
    photos.request(person, "PUT", list_id, first["id"], photos.taken())
    for item in first, second:
        person.remove(list_id, person.add(list_id, item["name"], checked=True, target=2)["id"])
    tour.open(f"/list/{list_id}", ".photo img")
    yield "list with a photo"
    page.locator(".photo-button").click()
    expect(page.locator(".photo-large")).to_be_visible()
    yield "photo"
    tour.close()
    tour.button("again.title").click()
    expect(page.locator(".again-all")).to_be_visible()
    yield "last time"
    page.keyboard.press("Escape")
    tour.button("list.shop").click()
    expect(page.locator(".shop-item .photo img")).to_be_visible()
    yield "shopping with a photo"
    tour.close()
    tour.choose(tour.list_menu, "products.title")
    expect(page.locator(".product .photo img")).to_be_visible()
    yield "products"
    page.locator(".product:has(.photo)").click()
    expect(page.locator(".photo-field img")).to_be_visible()
    yield "product"
    tour.close()
