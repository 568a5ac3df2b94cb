internal import PlainText

extension Groceries {
    /// From fruit to the chilled shelf.
    static let fresh: [Text] = [
        """
        Fruit & vegetables, fruit and vegetables, fruits & vegetables, fruit & veg, vegetables & fruit, produce, greengrocer | Fruta e legumes, fruta e vegetais, frutas e legumes, frutas e vegetais, frutaria, hortifruti | Obst & Gemüse, Obst und Gemüse, Gemüse & Obst, Früchte & Gemüse | فواكه وخضروات, خضروات وفواكه, خضار وفواكه, فواكه وخضار
        *🍎 apples | maçãs | -Äpfel | تفاح, تفاحة
        *🍌 bananas | bananas | Bananen | موز, موزة
        🍐 pears | peras | -Birnen | كمثرى, إجاص
        *🍊 oranges | laranjas | Orangen, Apfelsinen, Blutorangen | برتقال
        🍊 mandarins, tangerines, clementines, satsumas | tangerinas, clementinas | Mandarinen, Clementinen | يوسفي, كلمنتينا
        *🍋 lemons | limões | Zitronen | ليمون, حامض
        🍋 limes | limas | Limetten, Limonen | ليمون أخضر, لايم
        🍊 grapefruits | toranjas | Grapefruits, Pampelmusen | جريب فروت
        🍇 grapes | uvas | Trauben, Weintrauben | عنب
        🍓 strawberries | morangos | Erdbeeren | فراولة
        🫐 blueberries | mirtilos | Heidelbeeren, Blaubeeren | توت أزرق
        raspberries | framboesas | Himbeeren | توت العليق, توت أحمر
        berries | frutos vermelhos | -Beeren | توت
        🍒 cherries | cerejas | -Kirschen | كرز
        🍑 peaches | pêssegos | Pfirsiche | خوخ, دراق
        🍑 nectarines | nectarinas | Nektarinen | نكتارين
        🍑 apricots | alperces, damascos | Aprikosen, Marillen | مشمش
        plums | ameixas | Pflaumen, Zwetschgen, Zwetschken | برقوق
        🍉 watermelon | melancia | Wassermelone | بطيخ
        🍈 melon, cantaloupe, honeydew | melão, meloa | -Melone | شمام
        🍍 pineapple | ananás, abacaxi | Ananas | أناناس
        🥭 mangoes | mangas | Mangos | مانجو, مانجا
        🥝 kiwis, kiwi fruit | kiwis | Kiwis | كيوي
        papaya | papaia | Papaya | بابايا
        pomegranates | romãs | Granatäpfel | رمان
        figs | figos | Feigen | تين
        persimmons, kaki | dióspiros | Kakis, Sharon | كاكا
        passion fruit | maracujás | Maracujas, Passionsfrüchte | باشن فروت
        rhubarb | ruibarbo | Rhabarber | راوند
        🍎 fruit, fruits | fruta, frutas | -Obst, Früchte | فواكه, فاكهة
        🥥 coconut | =coco | Kokosnuss | جوز الهند
        *🍅 tomatoes | tomates | -Tomaten, Paradeiser | طماطم, بندورة
        *🥒 cucumbers | pepinos | -Gurken | خيار
        *🥕 carrots | cenouras | -Karotten, -Möhren, Mohrrüben, Rüebli | جزر
        *🥔 potatoes | batatas | -Kartoffeln, Erdäpfel | بطاطس, بطاطا
        🍠 sweet potatoes, yams | batata-doce | Süßkartoffeln | بطاطا حلوة
        *🧅 onions | cebolas | -Zwiebeln | بصل
        🧅 spring onions, scallions, green onions | cebolinhas, cebolo | Frühlingszwiebeln, Lauchzwiebeln | بصل أخضر
        *🧄 garlic | alho | Knoblauch | ثوم
        ginger | gengibre | Ingwer | زنجبيل
        🫑 peppers, bell peppers, red pepper, green pepper, yellow pepper, capsicum | pimentos | Paprika, -Paprikas, Spitzpaprika, Paprikaschoten | فلفل, فلفل رومي, فليفلة
        🌶️ chillies, chilies, chilli, chili, chili peppers, jalapeños | malaguetas, piripíri fresco | Chilis, Chilischoten, Peperoni | فلفل حار
        *🥬 lettuce, salad, iceberg, romaine, salad leaves, mixed leaves | alface | -Salat | خس, سلطة
        🥬 rocket, arugula | rúcula | Rucola, Rauke | جرجير
        🥬 spinach | espinafres | -Spinat | سبانخ
        🥬 kale | couve-galega, couve kale | Grünkohl | كيل
        🥬 cabbage, savoy | couves, repolho | -Kohl, Wirsing, Weißkraut | ملفوف, كرنب
        🥦 broccoli | brócolos, brócolis | Brokkoli, Broccoli | بروكلي
        cauliflower | couve-flor | Blumenkohl, Karfiol | قرنبيط, زهرة
        Brussels sprouts | couves de Bruxelas | Rosenkohl | كرنب بروكسل
        🥒 courgettes, zucchini | curgetes, courgettes, abobrinha | Zucchini, Zucchetti | كوسا, كوسة
        🍆 aubergines, eggplant | beringelas, berinjelas | Auberginen, Melanzani | باذنجان
        🥑 avocados | abacates | Avocados | أفوكادو
        🍄 mushrooms, champignons | cogumelos | -Pilze, Champignons, Pfifferlinge, Schwammerl | فطر, مشروم
        🎃 pumpkin, butternut, squash | abóbora | -Kürbis | قرع, يقطين
        🌽 corn on the cob, corn, sweetcorn, maize | maçaroca, milho doce | Maiskolben, =Mais | ذرة
        leeks | alho-francês, alho-poró | Lauch, Porree | كراث
        celery | aipo | Sellerie, Stangensellerie | كرفس
        fennel | funcho | Fenchel | شمر
        🥬 asparagus | espargos | -Spargel | هليون
        beetroot, beets | beterraba | Rote Bete, Rote Beete, Rote Rüben | شمندر, بنجر
        radishes | rabanetes | Radieschen, -Rettich | فجل
        turnips, swede, root vegetables | nabos | Steckrüben | لفت
        kohlrabi | couve-rábano | Kohlrabi | كرنب ساقي
        artichokes | alcachofras | Artischocken | خرشوف, أرضي شوكي
        green beans, french beans, runner beans | feijão-verde, vagens | grüne Bohnen, Buschbohnen, Prinzessbohnen | فاصوليا خضراء, لوبيا
        peas | ervilhas | Erbsen | بازلاء
        okra | quiabos | Okra | بامية
        🥕 vegetables, veggies, veg, soup vegetables | legumes, vegetais, hortaliças | -Gemüse, Suppengrün | خضار, خضروات
        🌿 basil | manjericão | Basilikum | ريحان, حبق
        🌿 parsley | salsa | Petersilie | بقدونس
        🌿 coriander, cilantro | coentros | Koriander | كزبرة
        🌿 mint | hortelã | Minze | نعناع
        🌿 chives | cebolinho | Schnittlauch | ثوم معمر
        🌿 dill | endro, aneto | Dill | شبت
        🌿 rosemary | alecrim | Rosmarin | إكليل الجبل, روزماري
        🌿 thyme | tomilho | Thymian | زعتر أخضر
        🌿 herbs | ervas aromáticas, ervas | Kräuter | أعشاب
        sprouts, bean sprouts | rebentos de soja | Sprossen | براعم
        blackberries | amoras | Brombeeren | توت أسود
        cranberries | arandos | Cranberrys, Preiselbeeren | توت بري
        redcurrants, blackcurrants, gooseberries | groselhas | Johannisbeeren, Stachelbeeren | ريباس
        🍋 lemongrass | erva-príncipe | Zitronengras | عشبة الليمون
        🥬 iceberg lettuce | alface iceberg | Eisbergsalat | خس آيسبرغ
        🥬 lamb's lettuce | canónigos | Feldsalat, Nüsslisalat | سلطة الحقل
        🥬 chard, Swiss chard | acelgas | Mangold | سلق
        🥬 pak choi, bok choy, Chinese cabbage | couve-chinesa, pak choi | Pak Choi, Chinakohl | ملفوف صيني
        🥬 red cabbage | couve-roxa | Rotkohl, Blaukraut, Rotkraut | ملفوف أحمر
        celeriac | aipo-rábano | Knollensellerie | جذور الكرفس
        parsnips | pastinacas | Pastinaken, Petersilienwurzel | جزر أبيض
        shallots | chalotas | Schalotten | كراث أندلسي
        🍅 cherry tomatoes | tomate cherry, tomates cherry | Kirschtomaten, Cocktailtomaten | طماطم كرزية
        🌿 sage | salva | Salbei | ميرمية
        cress, watercress | agrião | Kresse | جرجير الماء, رشاد
        mangetout, sugar snaps | ervilhas-tortas | Zuckerschoten | بازلاء سكرية
        quinces | marmelos | Quitten | سفرجل
        lychees | líchias | Litschis | ليتشي
        chestnuts | castanhas | Maronen, Esskastanien | كستناء
        broad beans | favas | dicke Bohnen | فول أخضر
        """,
        """
        Bread & pastries, bread and pastries, bread, bakery, baker, baked goods | Pão e pastelaria, padaria, pão | Brot & Gebäck, Brot und Gebäck, Bäckerei, Bäcker, Backwaren, Brot & Backwaren | خبز ومعجنات, مخبز, المخبز
        *🍞 bread, sourdough, =loaf | pão | -Brot | خبز
        🍞 toast, sliced bread, sandwich bread | pão de forma, pão de sanduíche, tostas mistas | -Toast, Toastbrot, Sandwichbrot | خبز توست, توست
        🥖 baguette, french bread, ciabatta | baguete, cacete, ciabatta | -Baguettes, Ciabatta | خبز فرنسي, باغيت
        *🥖 =rolls, bread rolls, buns | pãezinhos, papo-secos, carcaças, bolinhas | -Brötchen, -Semmeln, Weckle, Schrippen | صمون, خبز صغير
        🥐 croissants | croissants | -Croissants, Hörnchen | كرواسون
        🥨 pretzels | =pretzels | Brezeln, Brezen, Laugengebäck, Laugenstangen | بريتزل
        🥯 bagels | bagels | Bagels | بيغل
        🫓 flatbread, pita, naan | pão pita, pão árabe | Fladenbrot, Pitabrot, Naan | خبز عربي, خبز بيتا, خبز تنور
        🌯 wraps, tortillas, tortilla wraps | wraps, tortilhas | -Wraps, Tortillas | تورتيلا, خبز تورتيلا
        🍰 cake, cheesecake | bolos | -Kuchen, -Torte | كيك, كعكة
        🍩 doughnuts, donuts | donuts, bolas de Berlim | Donuts, Krapfen, Berliner | دونات
        🥐 pastries, pastry, danish | pastéis de nata, pastéis, folhados | Gebäck, Plunder, Teilchen, Franzbrötchen | معجنات, فطائر
        zwieback, rusks | tostas | Zwieback | بقسماط, قرشلة
        🍞 wholemeal bread, brown bread, rye bread | pão integral, pão de centeio | Vollkornbrot, Roggenbrot, Schwarzbrot | خبز أسمر, خبز القمح الكامل
        🍔 burger buns, hamburger buns | pães de hambúrguer, pão de hambúrguer | Burgerbrötchen, Burgerbuns | خبز برجر
        🌭 hot dog buns | pão de cachorro | Hotdog-Brötchen | خبز هوت دوغ
        🧁 muffins, cupcakes | queques, muffins | -Muffins, Cupcakes | مافن, كب كيك
        🥧 pie, tart, quiche | tarte, quiche, empadas | Quiche, Tarte | تارت, كيش
        🥞 pancakes, crêpes | panquecas, crepes | Pfannkuchen, Crêpes, Pancakes | بان كيك, كريب
        crispbread | pão estaladiço | Knäckebrot | خبز مقرمش
        """,
        """
        Meat & sausages, meat and sausages, meat, butcher, meat & poultry | Carne e charcutaria, carnes, carne, talho, charcutaria | Fleisch & Wurst, Fleisch und Wurst, Metzger, Metzgerei, Fleischerei | لحوم, لحوم ودواجن, الملحمة
        🥩 meat | =carne | -Fleisch | لحم, لحوم طازجة
        *🍗 chicken, poultry | frango, galinha | -Hähnchen, Huhn, Geflügel, Hendl, Poulet | دجاج
        🦃 turkey, turkey breast | peru, peito de peru | Pute, Putenbrust, Truthahn, Putenschnitzel | ديك رومي, حبش
        🦆 =duck, goose, duck breast | =pato | =Ente, Entenbrust, Gans | بط
        🥩 beef, roast beef | carne de vaca, bife | Rindfleisch, Rouladen | لحم بقري
        *🥩 minced meat, mince, minced beef, ground beef, ground meat, hamburger meat | carne picada | Hackfleisch, Hack, Faschiertes, Rinderhack | لحم مفروم
        🥩 pork, pork chops | carne de porco, porco, costeletas, febras | Schweinefleisch, -Schwein, Koteletts | لحم خنزير
        🥩 lamb, lamb chops, mutton | borrego, cordeiro | Lammfleisch, Lamm | لحم غنم, لحم ضأن, خروف
        🍔 burgers, hamburgers, burger patties | hambúrgueres | Burger, Hamburger, Burgerpatties | برجر, همبرغر
        🌭 sausages, bratwurst, frankfurters, hot dogs, wieners | salsichas, alheira, morcela | -Würstchen, -Wurst, -Würste, Wiener | نقانق, سجق
        🥓 bacon, pancetta | bacon, toucinho | -Speck, Bacon, Speckwürfel | بيكون
        *🍖 ham, prosciutto | fiambre, presunto | -Schinken | جامبون, لحم مدخن
        salami, cold cuts, pepperoni, lunch meat | salame, carnes frias | -Salami, Aufschnitt, Fleischkäse, Leberkäse | سلامي
        liver sausage, pâté, liver, meat spread | patê, fígado, iscas | Leberwurst, Pastete, Leber | كبدة, باتيه
        🍗 chicken breast, chicken breasts, chicken fillets | peito de frango, bifes de frango | Hähnchenbrust, Hähnchenbrustfilet, Hühnerbrust | صدور دجاج
        🍗 chicken legs, chicken wings, drumsticks, chicken thighs | pernas de frango, asas de frango, coxas de frango | Hähnchenschenkel, Chicken Wings, Hähnchenkeulen | أفخاذ دجاج, أجنحة دجاج
        🥩 steaks | bifes | -Steaks | ستيك
        🥩 veal, escalopes | vitela, escalopes | Kalbfleisch, -Schnitzel | لحم عجل, إسكالوب
        🥩 ribs, spare ribs | entrecosto | Rippchen, Spareribs | أضلاع
        🥩 stew meat, goulash | carne para estufar | Gulasch | لحم يخنة
        🥓 chorizo, cured sausage | chouriço, linguiça | Chorizo | تشوريزو
        mortadella, bologna | mortadela | Mortadella, Lyoner, Fleischwurst | مرتديلا
        meatballs | almôndegas | Fleischbällchen, Frikadellen, Buletten, Hackbällchen | كرات لحم, كفتة
        """,
        """
        Fish, fish & seafood, fish and seafood, seafood, fishmonger | Peixe, peixaria, peixe e marisco | Fisch, Fisch & Meeresfrüchte, Fischtheke | أسماك, أسماك ومأكولات بحرية
        *🐟 fish, fish fillets, haddock | peixe, sardinhas frescas | -Fisch, -Fischfilet, Seelachs, Zander | سمك, سمك طازج
        🐟 salmon | salmão | -Lachs, Lachsfilet | سلمون
        🐟 cod, halibut | bacalhau | Kabeljau, Dorsch | سمك القد
        🐟 herring, rollmops | arenque | -Hering, Matjes | رنجة
        🦐 prawns, shrimp, shrimps | camarões, camarão, gambas | Garnelen, Krabben, Shrimps | روبيان, جمبري
        🦑 squid, calamari | lulas, chocos | Tintenfisch, Calamari | حبار, كاليماري
        mussels, clams, seafood, oysters | mexilhões, amêijoas, marisco | Muscheln, Meeresfrüchte, Austern | محار, مأكولات بحرية
        🐟 trout | truta | Forelle | سلمون مرقط
        🐟 sea bass, sea bream | robalo, dourada | Dorade, Wolfsbarsch | قاروص, دنيس
        🐟 mackerel | cavala, carapaus | Makrele | ماكريل
        🐟 smoked salmon | salmão fumado | Räucherlachs | سلمون مدخن
        🦀 crab, surimi, crab sticks | caranguejo, delícias do mar, sapateira | Krebsfleisch, Surimi | سلطعون, سوريمي
        🐙 octopus | polvo | Oktopus, Krake | أخطبوط
        """,
        """
        Dairy & eggs, dairy and eggs, dairy, milk & cheese | Laticínios e ovos, laticínios, lacticínios | Milchprodukte & Eier, Milchprodukte, Molkereiprodukte, Molkerei, Milch & Käse, Milch & Eier | ألبان وبيض, ألبان, منتجات الألبان, ألبان وأجبان
        *🥛 milk, whole milk | leite | -Milch | حليب, لبن حليب
        🥛 oat milk, oat drink, plant milk | bebida de aveia, leite de aveia, bebida vegetal | Hafermilch, Haferdrink | حليب الشوفان
        *🧈 butter | manteiga | -Butter | زبدة
        🧈 margarine | margarina | Margarine | مارغرين, سمن نباتي
        *🥚 eggs | ovos | Eier, Ei, Bioeier, Freilandeier | بيض, بيضة
        *🥛 yoghurt, yogurt, skyr | iogurtes, skyr | -Joghurt, -Jogurt, Skyr | زبادي, لبن زبادي, روب
        🥛 =cream, heavy cream, double cream, single cream, whipping cream, whipped cream, coffee cream, cooking cream | natas, creme de leite, natas para bater | -Sahne, Rahm, Schlagobers, Obers | قشطة, كريمة, كريمة الطبخ
        🥛 sour cream, crème fraîche, creme fraiche, schmand | natas azedas, crème fraîche | Schmand, Crème fraîche, saure Sahne, Sauerrahm | كريمة حامضة
        🥛 quark, curd | requeijão, quark | -Quark, Topfen | لبنة, كوارك
        *🧀 cheese, gouda, cheddar, emmental, camembert, brie | queijo | -Käse, Gouda, Emmentaler, Camembert, Edamer | جبن, جبنة
        🧀 cream cheese, spreadable cheese, philadelphia | queijo creme, queijo-creme, queijo fresco, queijo de barrar | Frischkäse, Schmelzkäse, Streichkäse | جبن كريمي, جبنة كريمية, جبن للدهن
        🧀 mozzarella, burrata | mozarela, mozzarella | -Mozzarella, Burrata | موزاريلا
        🧀 feta, halloumi | feta, halloumi | Feta, Fetakäse, Hirtenkäse, Schafskäse, Halloumi | فيتا, حلوم, جبن فيتا
        🧀 parmesan | parmesão | Parmesan, Grana Padano | بارميزان
        ricotta | ricota | Ricotta | ريكوتا
        🥛 buttermilk | leitelho | Buttermilch, Molke | لبن
        🍮 pudding, custard, chocolate mousse | =pudim, mousse | -Pudding, Grießbrei | مهلبية, بودينغ
        🥛 skimmed milk, semi-skimmed milk, low-fat milk | leite magro, leite meio-gordo | fettarme Milch, Magermilch | حليب قليل الدسم
        🥛 lactose-free milk | leite sem lactose | laktosefreie Milch | حليب خال من اللاكتوز
        🥛 soy milk, soya milk, soy drink | bebida de soja, leite de soja | Sojamilch, Sojadrink | حليب الصويا
        🥛 almond milk, rice milk | bebida de amêndoa, leite de amêndoa | Mandelmilch, Mandeldrink, Reismilch | حليب اللوز
        🥛 Greek yoghurt | iogurte grego | griechischer Joghurt | زبادي يوناني
        🧀 sliced cheese | queijo fatiado, queijo às fatias | Scheibenkäse, Käsescheiben, Käseaufschnitt | شرائح جبن
        🧀 grated cheese | queijo ralado | geriebener Käse, Reibekäse, Käse gerieben | جبن مبشور
        🧀 cottage cheese | queijo cottage | Hüttenkäse, körniger Frischkäse | جبن قريش
        🧀 blue cheese, gorgonzola, roquefort | queijo azul, gorgonzola | Blauschimmelkäse, Gorgonzola | جبنة زرقاء
        🧀 goat's cheese, goat cheese | queijo de cabra | Ziegenkäse | جبن الماعز
        mascarpone | mascarpone | Mascarpone | ماسكاربوني
        🥛 kefir, ayran | kefir, quefir | Kefir, Ayran | كفير, عيران
        🍮 rice pudding | arroz doce | Milchreis | أرز بالحليب
        """,
        """
        Chilled & deli, chilled, deli, chilled food | Refrigerados, frescos | Kühlregal, Feinkost, Kühltheke | مبردات
        tofu | tofu | -Tofu, Räuchertofu | توفو
        hummus, houmous | húmus, hummus | Hummus | حمص, متبل
        🥟 fresh pasta, ravioli, tortellini | massa fresca, ravioli, tortellini | frische Pasta, Ravioli, Tortellini, Maultaschen | معكرونة طازجة, رافيولي
        🥗 potato salad, pasta salad, coleslaw | salada russa, salada de batata | Kartoffelsalat, Nudelsalat, Krautsalat, Fleischsalat | سلطة بطاطس, سلطة كول سلو
        tzatziki, =dips | tzatziki | Tsatsiki, Zaziki, =Dips | تزاتزيكي
        dough, puff pastry, pie crust, filo pastry, shortcrust pastry, cookie dough | massa folhada, massa quebrada, massa filo | Blätterteig, Flammkuchenteig, Filoteig, Mürbeteig | عجينة, عجينة هشة
        🥪 sandwiches | sandes, sanduíches | Sandwiches | ساندويتش, شطائر
        guacamole | guacamole | Guacamole | غواكامولي
        seitan, tempeh | seitan, tempeh | Seitan, Tempeh | سيتان
        gnocchi | nhoques, gnocchi | Gnocchi | نيوكي
        🍕 pizza dough | massa de pizza | Pizzateig | عجين البيتزا, عجينة بيتزا
        falafel | falafel | Falafel | فلافل
        🍣 sushi | sushi | Sushi | سوشي
        """,
    ]
}
