"""Cooking from recipes, shopping for them and sharing them. Tests/ItemRules has their rules."""

from device import words
from looks import PHONE
from playwright.sync_api import expect
from test_import import button, choose, open_import
from test_kinds import SOUP, press, rows
from test_wishes import PASTE
from waiting import equals

CAKE = """Lemon cake
Serves 8
200 g butter, softened
9 eggs
juice of 1 lemon
20 g butter, melted
Method
Beat the eggs.
Bake until golden."""
LINK = "https://bakes.example/cake"


def keep(person, name, text):
    recipe = person.create_list(name, kind="recipe")
    person.call("POST", f"/lists/{recipe}/items", {"text": text})
    return recipe


def test_cooking_for_fewer_works_offline_and_changes_nothing_for_others(open_device, person):
    cake = keep(person, "Lemon cake", CAKE)
    device = open_device(person, **PHONE).open(f"/list/{cake}")
    page = device.page
    ingredients = page.get_by_role("region", name="Ingredients").locator(".cook-line")
    expect(ingredients).to_have_count(4)
    before = person.read(cake)
    device.wait_installed()
    device.go_offline()
    page.get_by_label("Servings", exact=True).fill("4")
    page.get_by_role("checkbox", name="1. Beat the eggs.").check()
    page.reload()
    scaled = ["100 g butter, softened", "4½ eggs", "juice of ½ lemon", "10 g butter, melted"]
    expect(ingredients).to_have_text(scaled)
    expect(page.get_by_role("checkbox", name="1. Beat the eggs.")).to_be_checked()
    device.go_online()
    device.wait_saved()
    assert person.read(cake) == before

    press(device, "Edit the recipe")
    device.add_box().fill(LINK)
    device.add_box().press("Enter")
    press(device, "Done")
    expect(page.locator(".cook-method a")).to_have_attribute("href", LINK)
    expect(ingredients).to_have_count(4)


def test_several_recipes_are_found_and_shopped_for_with_one_undo(open_device, person):
    keep(person, "Lemon cake", CAKE)
    keep(person, "Leek soup", SOUP)
    week = person.create_list("Week", kind="shopping")
    person.add(week, "tea")
    device = open_device(person, **PHONE).open("/?show=recipes")
    page = device.page
    names = page.locator(".recipe-card h2")
    expect(names).to_have_text(["Leek soup", "Lemon cake"])
    for text, name in ("golden", "Lemon cake"), ("cream", "Leek soup"):
        page.get_by_label("Search recipes").fill(text)
        expect(names).to_have_text([name])
        page.get_by_role("checkbox", name=name).check()
    press(device, "Add to a shopping list (2)")
    page.get_by_label("Lemon cake · Servings").fill("6")
    page.get_by_role("dialog").get_by_role("checkbox", name="cream").uncheck()
    press(device, "Add")
    wanted = [("165 g butter",), ("1 lemon",), ("2 leeks",), ("7 eggs",), ("tea",)]
    equals(lambda: sorted(rows(person, week, "text")), sorted(wanted), "it is added up")
    page.keyboard.press("Control+z")
    equals(lambda: rows(person, week, "text"), [("tea",)], "one undo takes all off")


def test_a_raise_stays_when_its_recipe_is_taken_off_and_undo_brings_all_back(device, person):
    cake = keep(person, "Lemon cake", CAKE)
    week = person.create_list("Week", kind="shopping")
    person.call("POST", f"/lists/{week}/ingredients", {"recipe": cake})
    device.open_list(week)
    with device.editor("eggs") as sheet:
        sheet.get_by_label("Amount", exact=True).fill("12")
        sheet.get_by_label("Amount", exact=True).press("Enter")
    with device.editor("eggs") as sheet:
        sheet.get_by_role("button", name="Take off all for Lemon cake").click()
    equals(lambda: rows(person, week, "text", "recipes"), [("3 eggs", [])], "the raise stays")
    device.page.keyboard.press("Control+z")
    wanted = [(text, ["Lemon cake"]) for text in ("1 lemon", "12 eggs", "220 g butter")]
    equals(lambda: sorted(rows(person, week, "text", "recipes")), wanted, "the recipe is back")


def test_what_a_recipe_leaves_in_the_trolley_is_nobodys_wish(device, person):
    cake = keep(person, "Lemon cake", CAKE)
    week = person.create_list("Week", kind="shopping")
    added = person.call("POST", f"/lists/{week}/ingredients", {"recipe": cake})
    eggs = next(item for item in added["items"] if item["name"] == "eggs")
    person.edit(week, eggs["id"], acquire=2)
    for text in "4 eggs", "6 eggs":
        person.call("POST", f"/lists/{week}/items", {"text": text})
    person.call("DELETE", f"/lists/{week}/ingredients/{cake}")
    device.open_list(week)
    with device.editor("eggs") as sheet:
        expect(sheet.locator(".wish-amount")).to_have_text(["4", "6"])
        sheet.get_by_role("button", name="Cancel").click()


def test_a_household_shares_once_also_offline_and_one_tap_keeps_a_list_private(
    device, person, other
):
    week = person.create_list("Week", kind="shopping")
    other.join(person.invite(week))
    page = device.open_list(week).page
    device.add_box().evaluate(PASTE, SOUP)
    page.get_by_label("Keep it with my recipes").check()
    page.get_by_label("Share with").select_option(index=1)
    page.get_by_label("Also share my new lists").check()
    press(device, "Add")
    equals(lambda: sorted(other.lists()), ["Leek soup", "Week"], "the partner has the recipe")

    device.wait_saved()
    device.go_offline()
    for name in "Presents", "Party":
        press(device, "New list")
        dialog = page.get_by_role("dialog")
        expect(dialog.get_by_label("Share with").locator(":checked")).to_contain_text(
            words(other.username)
        )
        dialog.get_by_label("Name of the list").fill(name)
        if name == "Presents":
            press(device, "Keep this one private")
        press(device, "Create")
        expect(page.get_by_role("heading", level=1, name=name)).to_be_visible()
    device.go_online()
    equals(lambda: sorted(other.lists()), ["Leek soup", "Party", "Week"], "it is shared late")
    assert list(person.members(person.lists()["Presents"]).values()) == ["owner"]


def test_collections_move_in_with_their_photos_and_not_twice(device, person):
    page = device.page
    dialog = open_import(device)
    choose(dialog, "recipes/three.paprikarecipes")
    expect(dialog).to_contain_text(words("“Cut off” is damaged"))
    button(dialog).click()
    expect(page.locator(".recipe-card h2")).to_have_text(["Pfannkuchen", "Shortbread"])
    choose(open_import(device), "recipes/mealie.zip")
    button(dialog).click()
    expect(page.get_by_role("heading", level=1, name="Onion soup")).to_be_visible()
    device.wait_saved()
    device.open("/?show=recipes")
    expect(page.locator(".recipe-card img")).to_have_count(2)
    choose(open_import(device), "recipes/three.paprikarecipes")
    expect(dialog.get_by_label("Leave out the recipes whose names I have")).to_be_checked()
    expect(button(dialog)).to_be_disabled()
    assert sorted(person.lists()) == ["Onion soup", "Pfannkuchen", "Shortbread"]


def test_a_method_that_another_has_changed_meanwhile_is_shown_before_it_is_replaced(device, person):
    soup = keep(person, "Leek soup", SOUP)
    page = device.open_list(soup + "?edit").page
    device.wait_live()
    press(device, "Servings, method and photo")
    dialog = page.get_by_role("dialog")
    dialog.get_by_role("textbox", name="Method").fill("Simmer. Blend.")
    person.call("PATCH", f"/lists/{soup}", {"note": "Simmer. Season."})
    expect(page.locator(".recipe-method")).to_contain_text("Season.")
    press(device, "Save")
    expect(dialog).to_contain_text("Simmer. Season.")
    press(device, "Save")
    equals(lambda: person.read(soup)["note"], "Simmer. Blend.", "the second press replaces it")
    press(device, "Done")
    device.choose("History")
    dialog.locator("summary").nth(1).click()
    expect(dialog.get_by_text("Simmer. Season.")).to_be_visible()


def test_a_method_that_lost_against_an_offline_edit_is_offered(device, person):
    soup = keep(person, "Leek soup", SOUP)
    page = device.open_list(soup + "?edit").page
    device.wait_installed()
    device.go_offline()
    press(device, "Servings, method and photo")
    page.get_by_role("dialog").get_by_role("textbox", name="Method").fill("Simmer. Blend.")
    press(device, "Save")
    press(device, "Done")
    expect(page.get_by_role("checkbox", name="1. Simmer. Blend.")).to_be_visible()
    person.call("PATCH", f"/lists/{soup}", {"note": "Simmer. Season."})
    device.go_online()
    expect(page.get_by_role("checkbox", name="1. Simmer. Season.")).to_be_visible()
    page.reload()
    expect(page.locator(".other-method")).to_contain_text("Simmer. Blend.")
    press(device, "Use this version")
    equals(lambda: person.read(soup)["note"], "Simmer. Blend.", "the chosen method stands")
    expect(page.locator(".other-method")).to_have_count(0)


def test_a_french_recipe_is_scaled_in_the_english_app(device, person):
    tart = person.create_list("Tarte", kind="recipe")
    text = "Pour 4 personnes\n200 g de farine\nle jus d'un citron"
    person.call("POST", f"/lists/{tart}/items", {"text": text, "language": "fr"})
    page = device.open(f"/list/{tart}").page
    page.get_by_label("Servings", exact=True).fill("8")
    ingredients = page.get_by_role("region", name="Ingredients").locator(".cook-line")
    expect(ingredients.last).to_contain_text("le jus de 2 citron")


def shop_for(person, week, recipe, servings):
    person.call("POST", f"/lists/{week}/ingredients", {"recipe": recipe, "servings": servings})


def test_a_rounded_amount_keeps_its_unit_and_is_not_moved_into_a_recipe(device, person):
    chili = keep(person, "Chili", "Serves 4\n3 cloves garlic\n1 tbsp oil")
    week = person.create_list("Week", kind="shopping")
    person.create_list("Weekend", kind="shopping")
    shop_for(person, week, chili, 6)
    page = device.open(f"/list/{week}").page
    expect(page.get_by_text("5 cloves")).to_be_visible()
    page.get_by_text("garlic", exact=True).click()
    press(device, "To another list")
    expect(page.get_by_role("radio", name="Weekend")).to_be_checked()


def test_an_export_as_csv_says_that_it_leaves_the_method_out(device, person):
    cake = keep(person, "Lemon cake", CAKE)
    dialog = device.open(f"/list/{cake}").page.get_by_role("dialog")
    device.choose("Export")
    warning = dialog.get_by_text("CSV has no place for a recipe")
    expect(dialog.get_by_label("Markdown")).to_be_visible()
    expect(warning).to_have_count(0)
    dialog.get_by_label("CSV").check()
    expect(warning).to_be_visible()


def test_an_archived_recipe_is_found_and_shopped_for_on_a_new_list(device, person):
    keep(person, "Lemon cake", CAKE)
    soup = keep(person, "Leek soup", SOUP)
    page = device.open(f"/list/{soup}").page
    device.choose("Archive")
    device.wait_saved()
    device.open("/?show=recipes")
    cards = page.locator(".recipe-card")
    expect(cards).to_contain_text(["Lemon cake"])
    page.get_by_label("Search recipes").fill("leek")
    expect(cards).to_contain_text(["Archive"])
    cards.get_by_role("checkbox").check()
    page.get_by_label("Search recipes").fill("")
    press(device, "Add to a shopping list (1)")
    page.get_by_label("Name of the list").fill("Saturday")
    press(device, "Add")
    equals(lambda: "Saturday" in person.lists(), True, "the list has the chosen name")


def test_a_recipe_that_is_pasted_as_the_name_of_a_new_one_is_read(device, person):
    page = device.open("/?show=recipes").page
    press(device, "New recipe")
    page.get_by_label("Name of the recipe").evaluate(PASTE, CAKE)
    button(page.get_by_role("dialog")).click()
    equals(lambda: list(person.lists()), ["Lemon cake"], "it has its own name")
    cake = person.lists()["Lemon cake"]
    equals(lambda: len(rows(person, cake, "text")), 4, "it has its ingredients")
    assert person.read(cake)["servings"] == 8


def test_the_servings_of_a_pasted_recipe_can_be_read_on_a_narrow_phone(open_device, person):
    week = person.create_list("Week", kind="shopping")
    narrow = {**PHONE, "viewport": {"width": 320, "height": 640}}
    device = open_device(person, **narrow).open_list(week)
    device.add_box().evaluate(PASTE, CAKE.replace("Serves 8", "Serves 24"))
    servings = device.page.get_by_role("dialog").get_by_label("Servings", exact=True).first
    expect(servings).to_have_value("24")
    assert servings.evaluate("(field) => field.scrollWidth - field.clientWidth") == 0
