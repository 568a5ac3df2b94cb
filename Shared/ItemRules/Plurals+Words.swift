internal import PlainText

/// `y/ies` gives the endings of singular and plural for the stems behind it, and `loaf|loaves` is a
/// pair by itself. An underscore is a space. The signs `=` and `-` are those of the catalogue.
extension Plurals {
    static let nouns: Text = """
        /s apple banana pear orange mandarin tangerine clementine satsuma lemon lime grapefruit
        grape nectarine apricot plum watermelon melon cantaloupe pineapple mango kiwi papaya
        pomegranate fig persimmon fruit coconut cucumber carrot yam onion scallion bell_pepper
        red_pepper green_pepper yellow_pepper chili_pepper capsicum chili jalapeño lettuce salad
        cabbage cauliflower sprout courgette zucchini aubergine eggplant avocado mushroom champignon
        pumpkin leek beetroot beet turnip kohlrabi artichoke bean pea vegetable chive =herb parsnip
        shallot quince lychee chestnut bread baguette ciabatta =roll bread_roll spring_roll
        toilet_roll kitchen_roll loo_roll bun croissant pretzel bagel flatbread pita naan wrap
        tortilla cake cheesecake doughnut donut muffin cupcake pie tart quiche pancake crêpe chicken
        turkey =duck breast fillet pork_chop lamb_chop chicken_leg chicken_wing thigh drumstick
        burger hamburger sausage frankfurter hot_dog ham salami steak escalope rib chorizo meatball
        herring prawn shrimp mussel clam oyster crab milk egg yoghurt yogurt cheese mozzarella
        pudding =dip noodle lentil chickpea soup dumpling sardine olive gherkin pickle caper
        peppercorn spice stock_cube ice_cube sauce breadcrumb almond seed cereal jam coffee
        coffee_capsule coffee_pod coffee_filter tea tea_bag teabag chocolate chocolate_bar
        muesli_bar cereal_bar granola_bar protein_bar biscuit cookie =nut pecan peanut raisin
        marshmallow waffle wafer lollipop walnut hazelnut cashew pistachio =date prune cracker pizza
        fish_finger ready_meal nugget juice cola coke lemonade soda drink smoothie beer lager wine
        cider toothpaste shampoo soap deodorant razor razor_blade tissue tampon cotton_bud
        cotton_pad lipstick hair_tie bandage painkiller vitamin condom diaper wipe baby_bottle
        pacifier bib paper_towel kitchen_towel tea_towel napkin dishwasher_tablet dishwasher_tab
        sponge cloth dishcloth broom mop rubber_glove =bag bin_bag bin_liner trash_bag garbage_bag
        rubbish_bag freezer_bag sandwich_bag shopping_bag vacuum_bag paper_cup paper_plate bulb
        lightbulb candle tea_light lighter =pen pencil notebook newspaper magazine birthday_card
        flower =plant toothpick envelope balloon redcurrant blackcurrant rusk cornichon truffle
        breadstick energy_bar medjool_date popsicle hash_brown lasagne_sheet toothbrush_head
        handkerchief band-aid hairband scourer duster carrier_bag gift_bag plastic_cup greeting_card
        tealight houseplant firelighter dog_bone dog_treat cat_treat
        /es tomato potato mango peach radish squash sandwich toothbrush chili
        y/ies berr strawberr blueberr raspberr blackberr cranberr gooseberr cherr anchov pastr
        burger_patt cand loll napp dumm batter
        loaf|loaves leaf|leaves chili|chilli chili|chillies

        /s maçã pera laranja tangerina clementina =lima toranja uva morango mirtilo framboesa cereja
        pêssego nectarina alperce damasco ameixa melancia meloa abacaxi manga papaia romã figo
        dióspiro maracujá fruta tomate pepino cenoura batata cebola alho pimento malagueta alface
        espinafre couve repolho curgete abobrinha beringela berinjela abacate cogumelo abóbora
        espargo beterraba rabanete nabo alcachofra ervilha quiabo legume coentro amora chalota
        marmelo castanha fava baguete carcaça tortilha bolo tosta queque empada panqueca crepe
        frango costeleta febra salsicha chouriço peito coxa almôndega peixe sardinha dourada gamba
        lula amêijoa carapau leite manteiga ovo iogurte queijo sanduíche lentilha sopa azeitona
        alcaparra anchova cápsula bolacha biscoito rebuçado pastilha amêndoa avelã caju tâmara
        gelado croquete água sumo refrigerante cerveja vinho escova champô sabonete lâmina lenço
        cotonete vitamina fralda toalhita chupeta guardanapo esponja pano luva saco pilha lâmpada
        vela fósforo caneta caderno revista planta palito
        /es noz flor hambúrguer
        ão/ões lim mel feij camar mexilh tamp biber bal
        m/ns vage atu pudi bombo amendoi
        pão|pães pãozinho|pãezinhos pastel|pastéis rissol|rissóis ananás|ananases

        /n Banane -birne -orange Apfelsine Mandarine Clementine Zitrone Limette -traube -beere
        -kirsche Nektarine Aprikose Marille Pflaume Zwetschge -melone Feige -tomate -gurke -karotte
        -möhre -kartoffel -zwiebel Paprikaschote Chilischote Vanilleschote Aubergine Steckrübe
        Artischocke -bohne -erbse Pastinake Schalotte Quitte Marone -semmel Brezel Breze
        Laugenstange -torte Roulade Frikadelle Bulette Hähnchenkeule Garnele Muschel Forelle Dorade
        Makrele Maultasche -nudel Linse -suppe Dose Sardine Sardelle Olive Mandel Marmelade
        -schokolade Praline Rosine -waffel Pistazie Dattel Limonade Zahnbürste Seife Rasierklinge
        Windel Küchenrolle Serviette -tüte -batterie -kerze Kaffeekapsel Blume Tulpe -pflanze
        /e Pfirsich -salat -pilz -brot Fisch -keks Bier Wein Rotwein Weißwein Kondom Bleistift
        /s Paprika Maracuja Joghurt Kotelett Lachsfilet Hähnchenbrustfilet Müsli Bonbon Kaugummi Deo
        Luftballon
        /er Ei Bioei Freilandei Teelicht
        /en Zeitung Zeitschrift
        -apfel|äpfel -wurst|würste -nuss|nüsse -saft|säfte -tuch|tücher -schwamm|schwämme
        Pizza|Pizzen Kürbis|Kürbisse Müllsack|Müllsäcke Lorbeerblatt|Lorbeerblätter

        /ة بيض تفاح موز ليمون برتقال بصل خيار
        /ات بيض تفاح موز ليمون برتقال بصل
        ة/ات كعك بطاري
        """

    /// They take the number of the good before them: “cebolas roxas”.
    static let adjectives: Text = """
        /s verde grande doce vermelho vermelha roxo roxa branco branca preto preta amarelo amarela
        pequeno pequena médio média maduro madura fresco fresca seco seca congelado congelada grego
        biológico biológica natural|naturais integral|integrais
        """
}
