import ListFiles
import Testing

@Suite("Author-made files")
struct HandMadeTests {
    @Test(
        "Titles and headings are told from items",
        arguments: [
            ("Shopping list\nmilk\ntea", "Shopping list: milk; tea"),
            ("make a list\ncall Ana", "make a list; call Ana"),
            ("Grocery list:\n\n-milk", "Grocery list: milk"),
            ("Oslo\n☐ hat\n☑ map", "Oslo: hat; ✓map"),
            ("Food\nrice\n\nDrinks\ntea", "rice #Food; tea #Drinks"),
            ("PRODUCE\nLeeks\nDAIRY\nMilk", "Leeks #PRODUCE; Milk #DAIRY"),
            ("== Cold ==\nmilk\n#Dry\nrice", "milk #Cold; rice #Dry"),
            ("milk\neggs\n---\nsoap", "milk; eggs; soap"),
            ("- Clothes\n  - hat\n- map", "hat #Clothes; map"),
            ("Kit\n hat\n map\nFood\n tea", "hat #Kit; map #Kit; tea #Food"),
            ("## Bag\n## Kit\n- hat", "hat #Kit !row_left_out"),
            ("Oslo\n\nhat\nmap\nrope", "Oslo: hat; map; rope"),
            ("## Soup\n### https://a.example\n- leek", "leek #Soup !row_left_out"),
            ("Dairy: milk, 6 eggs", "milk #Dairy; eggs (0 of 6) #Dairy"),
            ("- tea\n\n**jam**", "tea !row_left_out"),
            ("Kit\n¯¯¯\nhat\n\nFood\n––––\ntea", "hat #Kit; tea #Food"),
            ("## Kit\n- N/A\n## Food\n- tea", "tea #Food !row_left_out"),
            ("# Oslo\n## ---Kit\n<li>hat</li>\n* = if cold", "Oslo: hat #Kit !row_left_out"),
            ("## Oslo\nBed: mat; bag; tent", "mat #Bed; bag #Bed; tent #Bed !row_left_out"),
            (
                "rice\ntea\nthings for cleaning\nsoap",
                "rice; tea; things for cleaning; soap"
            ),
            (
                "milk\neggs\n\nHome\nsoap\n\nDrinks\ntea",
                "milk; eggs; soap #Home; tea #Drinks"
            ),
            ("Do kupienia:\n- hat\n- map", "Do kupienia: hat; map"),
            ("1.Meat:\n+ ham\n2.Veg\n+ leek", "ham #Meat; leek #Veg"),
            ("1. hat\n- wool\n2. map\n3. rope", "hat; wool; map; rope"),
            ("# Write one item on each line.\ntea\njam", "tea; jam !row_left_out"),
            (
                "# Food\n## Cold\n- ice\n# Decor\n- cups",
                "Food: ice #Cold / Decor: cups"
            ),
            ("Dairy:\n- milk\n- kefir", "milk #Dairy; kefir #Dairy"),
            ("#Kit:\n- hat\n\n##Food:\n- tea", "hat #Kit; tea #Food"),
            ("## Kit\nhat; 2 maps; rope", "hat #Kit; maps (0 of 2) #Kit; rope #Kit"),
        ])
    func headings(text: String, wanted: String) { #expect(told(text, "a.txt") == wanted) }

    @Test(
        "Marks, Markdown, sums and remarks are no part of a name",
        arguments: [
            ("(X) tent\n( ) map\n[ x ] hat\n-> rope", "✓tent; map; ✓hat; rope"),
            (
                "tea ✓\njam (done)\nget taxes done\nX ray\npacked lunch",
                "✓tea; ✓jam; get taxes done; X ray; packed lunch"
            ),
            ("1 tent\n2 map\n3 hat\n4 rope", "tent; map; hat; rope"),
            ("socks: 5\n2 - hats\ncall at 10:30", "socks (0 of 5); hats (0 of 2); call at 10:30"),
            ("rice 2 kg (brown)\ntea - $2", "rice (0 of 2 kg) – brown; tea – $2"),
            ("Camping\ntent\nmap", "Camping; tent; map"),
            ("|Day|Sky|\n|-|-|\n|first|grey|\n\n- hat\n- map", "hat; map !row_left_out"),
            ("tea: 2.99\npay Tom 20", "tea – 2.99; pay Tom 20"),
            ("- <a href=\"b\">lamp</a>\n- <s>map</s>", "lamp – b; ✓map"),
            (
                "- hat\n  - It will rain.\n- map\n## Tips\n- Leave at dawn.",
                "hat – It will rain.; map !row_left_out"
            ),
            ("Pi 2    X\ncase", "✓Pi 2; case"),
            ("- soda\n  coffee", "soda – coffee"),
            ("lamp\n39", "lamp – 39"),
            ("box 1\nbox 2\nbox 3", "box 1; box 2; box 3"),
            (
                "- **ID:** for the desk\n- _2 maps_\n- a_b_c 2*3*4",
                "ID – for the desk; maps (0 of 2); a_b_c 2*3*4"
            ),
            ("# A\n- [ ] lamp https://a.example", "A: lamp – https://a.example"),
            ("tea___2___kg\njam", "tea___2___kg; jam"),
            (
                "more fuses? those left in the box = 2\njam",
                "more fuses? those left in the box (0 of 2); jam"
            ),
            ("- pump:https://a.example", "pump – https://a.example"),
            ("- miso - 30g (2 tbsp)", "miso (0 of 30 g) – 2 tbsp"),
            ("- feta (2 bags) — for the salad", "feta (0 of 2 bags) – for the salad"),
            ("# A\n- [ ] feta (2 bags) — salad", "A: feta (0 of 2 bags) – salad"),
            ("- ham\t|\n- jam |", "ham; jam"),
            (
                "- phone - For the maps and photos.\n- hat - red",
                "phone – For the maps and photos.; hat - red"
            ),
            ("#tea\n#jam", "tea; jam"),
            (
                "milk\njam\nDone\ntea",
                "milk; jam; ✓tea #Done"
            ),
            ("# A\n- [ ] lamp <https://a.example>", "A: lamp – <https://a.example>"),
            ("tea^2\njam", "tea^2; jam"),
            ("- lamp: https://a.example/b_(c)", "lamp – https://a.example/b_(c)"),
            ("# A\n\n- [ ] [lamp](b)", "A: lamp – b"),
            ("# A\n\nWe leave at dawn.\n\n- tea\n- jam\n\nTotal: $5", "A: tea; jam !row_left_out"),
            (
                "|Item|Qty|\n|-|-|\n|~~tea~~|2|\n|[jam](https://a.example)||",
                "✓tea (0 of 2); jam – https://a.example"
            ),
        ])
    func marks(text: String, wanted: String) { #expect(told(text, "a.md") == wanted) }

    @Test(
        "Shops, prices, sums and the numbers of rows are neither names nor amounts",
        arguments: [
            ("Aldi,leeks\nLidl,soap", "leeks; soap !columns_guessed !column_left_out"),
            (
                "Dairy,milk,2\nFruit,figs,3",
                "milk (0 of 2) #Dairy; figs (0 of 3) #Fruit !columns_guessed"
            ),
            (
                "Aldi,dill,some\nAldi,figs,2",
                "dill – some; figs (0 of 2) !columns_guessed !kept_in_note !column_left_out"
            ),
            (
                "Gear,No.\ntent,1.0\nmap,2.0",
                "tent; map !columns_guessed !column_left_out !row_left_out"
            ),
            ("figs,kg\nmilk,l", "figs (kg); milk (l) !columns_guessed"),
            ("Type,Item\nCold,milk\nCold,eggs", "milk #Cold; eggs #Cold !columns_guessed"),
            (
                "tea,2,no\njam,some,no\nrye,some,no",
                "tea (0 of 2); jam – some; rye – some !columns_guessed !kept_in_note"
            ),
            ("Item\n1 10k resistor", "1 10k resistor"),
            (
                "101,tea,6\n205,jam,2",
                "tea (0 of 6); jam (0 of 2) !columns_guessed !column_left_out"
            ),
            (
                "Band,Album,Notes\nToto,,\nAbba,Arrival,used",
                "Toto; Abba – used !columns_guessed !column_left_out"
            ),
            (
                "hat\nmap\nrope, if dry\ntent\npegs",
                "hat; map; rope, if dry; tent; pegs"
            ),
            (
                "tea, Aisle 2\njam, Aisle 4\nrye, Aisle 1\nham, Aisle 2",
                "tea #Aisle 2; jam #Aisle 4; rye #Aisle 1; ham #Aisle 2 !columns_guessed"
            ),
            ("Chore Name,Description\nDishes,wash and dry", "Dishes – wash and dry"),
            (
                "Packed,Item,Qty\n,CLOTHES,\nTRUE,Socks,5\n,Dairy,\nFALSE,Milk,1",
                "✓Socks (0 of 5) #CLOTHES; Milk (0 of 1) #Dairy"
            ),
            ("Item,Units\ntea,20\njam,3", "tea (0 of 20); jam (0 of 3) !columns_guessed"),
            ("Item,Units,Amount\nrice,kg,2", "rice (0 of 2 kg)"),
            ("Type,Count\ntea,2", "tea (0 of 2) !columns_guessed"),
            ("Item,Qty\negg,1 beaten", "egg (0 of 1 beaten)"),
            ("tea,1.99\njam,2.50", "tea; jam !columns_guessed !column_left_out"),
            ("Item,Description\n1,tent\n2,map", "tent; map !columns_guessed !column_left_out"),
            ("\"Item\nwanted\",Qty\ntea,2", "tea (0 of 2) !columns_guessed"),
            ("Item\twanted,Qty\ntea,2\njam,3", "tea (0 of 2); jam (0 of 3) !columns_guessed"),
            ("Item,Qty in stock\ntea,2", "tea !column_left_out"),
            ("Item,Qty\ntea,\nSubtotal,1\nTotal yoghurt,", "tea; Total yoghurt !row_left_out"),
            ("Item,Qty\nDairy,\nmilk,2", "milk (0 of 2) #Dairy"),
            (
                "Category,Item\nCold,milk\n,eggs\nDry,rice",
                "milk #Cold; eggs #Cold; rice #Dry"
            ),
            ("Ana;Ben\nhat;map\n;rope", "hat #Ana; map #Ben; rope #Ben !columns_guessed"),
        ])
    func tables(text: String, wanted: String) { #expect(told(text, "a.csv") == wanted) }

    @Test(
        "A factor behind the name is the amount, and any second amount has a notice",
        arguments: [
            ("3 port hub (x2)", "3 port hub (0 of 2)"),
            ("- [ ] 500 g rice 3x", "500 g rice (0 of 3)"),
            ("Item\n3 port hub ×2", "3 port hub (0 of 2)"),
            ("3 port hub (2)", "port hub (2) (0 of 3)"),
            ("2 Poco X3", "Poco X3 (0 of 2)"),
            ("- 2 figs and 3 limes", "figs and 3 limes (0 of 2)"),
            ("# A\n\n- [ ] 3 port hub x2", "A: port hub x2 (0 of 3)"),
            ("4 CH relay", "CH relay (0 of 4)"),
            ("socks x3 for hiking", "socks x3 for hiking"),
            ("milk 2 l if cheap", "milk 2 l if cheap"),
            ("smør 2 pakker", "smør 2 pakker"),
            ("2pk honey", "2pk honey"),
            ("gloves 2", "gloves 2"),
            ("bin bags 30 l", "bin bags 30 l"),
            ("- **Leeks:** 2 large", "Leeks (0 of 2) – 2 large"),
            ("- **Train:** 3 pm", "Train – 3 pm"),
            ("Item,Qty\n6 eggs,\ntea,2", "6 eggs; tea (0 of 2)"),
            ("4 AA cells\n2 tins beans (400 g)", "AA cells (0 of 4); beans (400 g) (0 of 2 tins)"),
        ])
    func amounts(text: String, wanted: String) { #expect(told(text, "a.txt") == wanted) }

    @Test(
        "A box behind a name is no part of it, and one that stays has a notice",
        arguments: [
            (
                "tea [ ]\njam ☐\n2 figs ( )\nrye [_]\nfix f()",
                "tea; jam; figs (0 of 2); rye; fix f()"
            ),
            ("tea []", "tea"),
            ("- [x] tea\n- X box pad", "✓tea; X box pad"),
            (
                "To buy:\n- tea\n\nDone:\n- jam\n- [ ] rye",
                "tea #To buy; ✓jam #Done; rye #Done"
            ),
            ("tea[]", "tea"),
            ("tea [ x ]\njam ☒\nrye {x}", "✓tea; ✓jam; ✓rye"),
            ("Item,Qty\ntea [],2\njam [x],", "tea (0 of 2); ✓jam"),
            ("2 figs [] ripe", "figs [] ripe (0 of 2)"),
            ("# A\n\n- [ ] jam ✓", "A: jam ✓"),
        ])
    func boxes(text: String, wanted: String) { #expect(told(text, "a.txt") == wanted) }

    @Test(
        "A category that is guessed, or may be missed, has a notice",
        arguments: [
            ("2 figs\n**jam**\nrye", "figs (0 of 2); rye #jam"),
            ("- [ ] post it #urgent", "post it #urgent"),
            ("- tea\n\njam\n=======\n- rye", "tea / jam: rye"),
            ("# Fruit\nfigs\n# Dairy\nmilk", "figs #Fruit; milk #Dairy"),
            ("# Oslo\nhat\n# Rome\nmap", "Oslo: hat / Rome: map"),
            ("Title: Oslo\nhat", "Title: Oslo: hat"),
            ("- **Hint:** Leave at dawn.", "Hint – Leave at dawn."),
            ("- [ ] Bag\n  - [ ] hat", "Bag; hat"),
        ])
    func categories(text: String, wanted: String) { #expect(told(text, "a.md") == wanted) }

    @Test(
        "Code, advice and prices that stay items have a notice",
        arguments: [
            ("tea\nend = start + 1", "tea; end = start + 1"),
            ("- tea\n\n    # Sum up\n- jam", "tea / Sum up: jam"),
            ("- [x] rope, 96", "✓rope, 96"),
            (
                "- tea\n- jam\n- Go early, if you can.",
                "tea; jam; Go early, if you can."
            ),
            (
                "- tea\n- jam\n- It is all cheaper on Mondays.",
                "tea; jam; It is all cheaper on Mondays."
            ),
        ])
    func strays(text: String, wanted: String) { #expect(told(text, "a.txt") == wanted) }

    @Test("A wrapped line belongs to its item, and a column of codes is no amount")
    func wrapped() {
        let long = "ask the shop at the corner whether they still sell that good"
        #expect(told("- \(long)\nrye bread", "a.txt") == "\(long) – rye bread")
        #expect(
            told("tea,2,11783336\njam,3,7363512", "a.csv")
                == "tea (0 of 2); jam (0 of 3) !columns_guessed !column_left_out")
    }

    @Test(
        "Semicolons in cells, prices in words and lone names after a gap do not mislead a table",
        arguments: [
            (
                "tea,2,a;b,0.50\njam,3,c;d;e,0.70\nrye,1,f,0.90",
                "tea (0 of 2); jam (0 of 3); rye (0 of 1) !columns_guessed !column_left_out !column_left_out"
            ),
            (
                "Type,Count\nFruit,30 dollars\nSnacks,20 dollars",
                "Fruit (0 of 30 dollars); Snacks (0 of 20 dollars) !columns_guessed"
            ),
            (
                "tea,2,0.50\n,,\nKiosk,,\njam,3,0.70",
                "tea (0 of 2); jam (0 of 3) #Kiosk !columns_guessed !column_left_out"
            ),
        ])
    func misleading(text: String, wanted: String) { #expect(told(text, "a.csv") == wanted) }

    @Test(
        "Lists side by side, each with a column of amounts, are categories",
        arguments: ["Mon;;Tue;\n2;tea;1;rye\n3;jam;;", "Mon,,Tue,\ntea,2,rye,1\njam,3,,"])
    func sideBySide(text: String) {
        #expect(
            told(text, "a.csv")
                == "tea (0 of 2) #Mon; jam (0 of 3) #Mon; rye (0 of 1) #Tue !columns_guessed")
    }

    @Test("A guess that would drop most rows makes nothing, and an option decides")
    func mostRows() {
        let (table, text) = ("Item,Foo\ntea,\n,jam\n,rye", "Call the vet.\nPay the rent.\n- tea")
        #expect(told(table, "a.csv") == "no_name_column 0")
        #expect(told(table, "a.csv") { $0.columns = [nil, .name] } == "jam; rye !row_left_out")
        #expect(told("- tea\n<td>jam</td>\n<td>rye</td>", "a.md") == "mostly_text 0")
        #expect(told(text, "a.txt") == "mostly_text 0")
        #expect(told(text, "a.txt") { $0.layout = .lines } == "Call the vet.; Pay the rent.; tea")
    }

    @Test(
        "What earlier releases did not escape in their exports keeps its meaning",
        arguments: [
            (
                "[ ] 30 l bin bags\n    (x) black\n[ ] كيلو بصل",
                "bin bags (0 of 30 l) – (x) black; كيلو بصل"
            ),
            ("A\n[ ] **tea**;\n[ ] jam ✓", "A: **tea**;; jam ✓"),
            ("# A\n\n- [ ] *tea* (0 of 2)", "A: *tea* (0 of 2)"),
            ("name,checked,target,acquired\n*tea*,false,,\ntotal,false,,", "*tea*; total"),
        ])
    func exports(text: String, wanted: String) { #expect(told(text, "") == wanted) }
}
