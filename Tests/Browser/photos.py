"""Makes photos as cameras do, and gives them to items."""

import io
import random

from api import Person, ask
from device import Device, words
from PIL import ExifTags, Image, ImageOps
from playwright.sync_api import Locator, expect

RED, GREEN, BLUE, YELLOW = (220, 30, 30), (30, 160, 30), (30, 30, 220), (230, 220, 30)
# What a camera has done to the upright picture if it writes this orientation.
TURNS = {
    2: Image.Transpose.FLIP_LEFT_RIGHT,
    3: Image.Transpose.ROTATE_180,
    4: Image.Transpose.FLIP_TOP_BOTTOM,
    5: Image.Transpose.TRANSPOSE,
    6: Image.Transpose.ROTATE_90,
    7: Image.Transpose.TRANSVERSE,
    8: Image.Transpose.ROTATE_270,
}


def encoded(image: Image.Image, kind: str = "JPEG", **options: object) -> bytes:
    file = io.BytesIO()
    image.save(file, kind, **options)
    return file.getvalue()


def taken(orientation: int = 1, size: tuple[int, int] = (400, 300)) -> bytes:
    """Has a colour in each quarter, and says where it was taken."""
    quarters = Image.new("RGB", (2, 2))
    quarters.putdata([RED, GREEN, BLUE, YELLOW])
    image = quarters.resize(size, Image.Resampling.NEAREST)
    # Tells it from the others once it is upright.
    image.paste((255, 255, 255), (0, 0, size[0] * orientation // 20, size[1] // 20))
    exif = Image.Exif()
    exif[ExifTags.Base.Orientation], exif[ExifTags.Base.Make] = orientation, "Camera at home"
    exif.get_ifd(ExifTags.IFD.GPSInfo).update({1: "N", 2: (52.0, 31.0, 12.0)})
    return encoded(image.transpose(TURNS[orientation]) if orientation > 1 else image, exif=exif)


def noise(seed: int, size: tuple[int, int]) -> bytes:
    """Compresses badly."""
    return encoded(
        Image.frombytes("RGB", size, random.Random(seed).randbytes(3 * size[0] * size[1]))
    )


def check_upright(jpeg: bytes, size: tuple[int, int]) -> None:
    stored = Image.open(io.BytesIO(jpeg))
    assert stored.format == "JPEG" and b"Camera at home" not in jpeg
    assert not stored.getexif().get_ifd(ExifTags.IFD.GPSInfo)
    image = ImageOps.exif_transpose(stored)
    assert image.size == size
    for (x, y), colour in zip(
        [(1, 1), (3, 1), (1, 3), (3, 3)], [RED, GREEN, BLUE, YELLOW], strict=True
    ):
        seen = image.getpixel((size[0] * x // 4, size[1] * y // 4))
        assert max(abs(one - other) for one, other in zip(seen, colour, strict=True)) < 12, seen


def request(
    person: Person, method: str, list_id: str, item: str, jpeg: bytes | None = None
) -> tuple[int, bytes]:
    headers = {"Authorization": f"Bearer {person.token}", "Content-Type": "image/jpeg"}
    path = f"/v1/lists/{list_id}/items/{item}/photo"
    status, _, answer = ask(person.url, method, path, jpeg, headers, person.source)
    return status, answer


def stored(person: Person, list_id: str, name: str) -> bytes | None:
    status, answer = request(person, "GET", list_id, person.item(list_id, name)["id"])
    assert status in (200, 404), answer
    return answer if status == 200 else None


def choose(form: Locator, content: bytes, kind: str = "image/jpeg") -> None:
    form.locator("input[type=file]").set_input_files(
        {"name": "photo", "mimeType": kind, "buffer": content}
    )


def give(device: Device, name: str, content: bytes, kind: str = "image/jpeg") -> None:
    with device.editor(name) as form:
        choose(form, content, kind)
        expect(form.locator(".photo img")).to_be_visible()
        form.get_by_role("button", name="Save", exact=True).click()
    expect_shown(thumbnail(device, name))


def thumbnail(device: Device, name: str) -> Locator:
    return device.page.get_by_role("button", name=words(f"Photo of {name}")).last


def expect_shown(place: Locator) -> None:
    expect(place.locator("img")).to_have_js_property("complete", True)
    expect(place.locator("img")).not_to_have_js_property("naturalWidth", 0)
