"""A week's shopping of 40 things, with amounts, notes, long names, aisles and two shops."""

import json

from api import Person
from device import Device
from playwright.sync_api import expect

# By aisle: the name in English and in Arabic, the amount, and the unit.
THINGS = {
    ("Fruit and vegetables", "خضار وفواكه"): [
        ("Apples", "تفاح", 2, "kg"),
        ("Cherry tomatoes on the vine", "طماطم كرزية على العنقود", 500, "g"),
        ("Bananas", "موز", 6, None),
        ("Basil", "ريحان", None, None),
        ("Sweet potatoes", "بطاطا حلوة", 1, "kg"),
        ("Spring onions", "بصل أخضر", 2, None),
        ("Lemons", "ليمون", 3, None),
        ("Cucumber", "خيار", None, None),
        ("Carrots", "جزر", 1, "kg"),
        ("Garlic", "ثوم", None, None),
    ],
    ("Bakery", "مخبوزات"): [
        ("Wholemeal sourdough bread", "خبز القمح الكامل بالخميرة الطبيعية", None, None),
        ("Croissants", "كرواسون", 4, None),
        ("Bagels", "كعك", 6, None),
    ],
    ("Dairy", "ألبان"): [
        ("Lactose-free semi-skimmed milk", "حليب قليل الدسم خالٍ من اللاكتوز", 3, "l"),
        ("Feta", "جبن فيتا", 200, "g"),
        ("Greek yoghurt", "زبادي يوناني", 4, None),
        ("Butter", "زبدة", None, None),
        ("Eggs", "بيض", 12, None),
        ("Mozzarella", "موزاريلا", 2, None),
    ],
    ("Meat and fish", "لحوم وأسماك"): [
        ("Chicken", "دجاج", 600, "g"),
        ("Smoked salmon", "سلمون مدخن", None, None),
        ("Prawns", "جمبري", 300, "g"),
    ],
    ("Pantry", "مؤن"): [
        ("Coffee", "قهوة", None, None),
        ("Extra virgin olive oil", "زيت زيتون بكر ممتاز", 750, "ml"),
        ("Spaghetti", "معكرونة", 1, "kg"),
        ("Basmati rice", "أرز بسمتي", None, None),
        ("Chickpeas", "حمص", 3, None),
        ("Honey", "عسل", None, None),
        ("Flour", "دقيق", 2, "kg"),
        ("Dark chocolate", "شوكولاتة داكنة", 2, None),
        ("Salt", "ملح", None, None),
    ],
    ("Drinks", "مشروبات"): [
        ("Orange juice", "عصير برتقال", 2, "l"),
        ("Sparkling water", "مياه غازية", 6, None),
        ("Green tea", "شاي أخضر", None, None),
    ],
    ("Household", "منزل"): [
        ("Dishwasher tablets", "أقراص غسالة الصحون", None, None),
        ("Toilet paper", "ورق حمام", 8, None),
        ("Toothpaste", "معجون أسنان", 2, None),
        ("Bin bags", "أكياس قمامة", None, None),
        ("Soap", "صابون", None, None),
        ("Batteries", "بطاريات", 4, None),
    ],
}
NOTES = {
    "Basil": ("a big bunch", "باقة كبيرة"),
    "Sweet potatoes": ("small ones, for the oven", "صغيرة، للفرن"),
    "Feta": ("the soft one, from the counter", "الطري من القسم الطازج"),
    "Coffee": ("whole beans", "حبوب كاملة"),
}
AT_MARKET = {"Basil", "Spring onions", "Prawns", "Honey"}
AT_USUAL_SHOP = {"Bananas", "Dishwasher tablets", "Toilet paper"}
TICKED = {"Cucumber", "Garlic", "Bagels", "Butter", "Salt", "Soap"}


def shop_for_a_week(person: Person, laptop: Device, is_arabic: bool = False) -> str:
    """Makes the list and returns its id. `laptop` is the person's, and shows the app in English."""
    name, market = ("تسوق الأسبوع", "السوق") if is_arabic else ("Groceries", "Market")
    file = {"name": name, "items": [{"name": "x"}], "shops": [{"id": "a" * 32, "name": market}]}
    page = laptop.page
    page.get_by_role("button", name="account and more").click()
    page.get_by_role("menuitem", name="Import").click()
    page.get_by_role("dialog").get_by_role("textbox").first.fill(json.dumps(file))
    expect(page.locator(".import-preview")).to_be_visible()
    page.locator(".dialog-foot .button-primary").click()
    expect(laptop.name_button("x")).to_be_visible()
    laptop.wait_saved()
    week = person.lists()[name]
    person.remove(week, person.item(week, "x")["id"])
    for aisle, things in THINGS.items():
        for *names, target, unit in things:
            key = names[0]
            details = {
                "target": target,
                "unit": unit,
                "note": NOTES.get(key, (None, None))[is_arabic],
                "shops": [market] * (key in AT_MARKET) + ["0" * 32] * (key in AT_USUAL_SHOP),
            }
            given = {field: value for field, value in details.items() if value}
            item = person.add(week, names[is_arabic], category=aisle[is_arabic], **given)
            if key in TICKED:
                person.edit(week, item["id"], checked=True)
    return week
