internal import PlainText

/// The words by which `TypedItem` tells an amount from a number that belongs to a name.
enum ItemWords {
    static let roughly: [Text] = [
        "about ", "About ", "approx. ", "ca. ", "Ca. ", "ca ", "etwa ", "cerca de ", "Cerca de ",
        "حوالي ", "~",
    ]
    static let linking: [Text] = ["of ", "Of ", "de ", "De ", "do ", "da ", "von ", "من "]

    /// They may stand between a number and its unit.
    static let sizes: Vocabulary = """
        large lg small sm medium med big heaped heaping level rounded scant generous packed thick thin fat
        gehäufte gehäufter gestrichene gestrichener geh. gestr. große großer großes kleine kleiner
        kleines kl.
        """

    private static let compounds: Vocabulary = """
        opener openers holder holders cutter cutters cake cakes clip clips brush brushes stool
        stools shirt shirts bone lid lids rack warmer warmers torch blender batteries battery
        """

    /// Whether the unit with which the text begins is part of a name: “cup holders”.
    static func isCompound(_ text: Text) -> Bool {
        let words = text.words
        return words.count > 1 && compounds.has(words[1])
    }

    /// A word before one of these is no unit.
    static func endsUnit(_ word: Text) -> Bool { compounds.has(word) || sums.has(word) }

    private static let sums: Vocabulary = "plus minus and or e und ونصف وربع"

    /// Whether a number before this word says which one, when or how large: “60 watt bulb”.
    static func saysWhich(_ word: Text) -> Bool {
        var rest = word
        let letters = rest.pop { $0.isLetter || $0 == "'" || $0 == "’" }
        // A letter may begin a name, as in “3 T-shirts”.
        if letters.count == 1 { return rest.first != "-" }
        return properties.has(letters) || CalendarWords.month(letters) != nil && letters.count > 3
    }

    /// The number before a name that ends so is that of a house.
    static let streets: Vocabulary = "street st st. road rd avenue ave lane drive boulevard"

    private static let properties: Vocabulary = """
        up in to for or of at on by am pm o'clock spice island grain cereal seed bean
        percent watt watts volt volts amp amps mah kw kwh hz ghz gb tb mb inch inches foot feet ft
        yard mm km mile miles meter metre meters metres gauge ply pin tog karat carat speed star
        degree degrees second seconds sec min mins minute minutes hour hours hr hrs day days week
        weeks month months year years euro euros dollar dollars cent cents bucks person people way
        factor times pack eleven ball musketeers
        uhr zoll grad prozent minuten stunde stunden std tag tage woche wochen monat monate jahre
        personen mal korn bis für
        de às horas hora minutos dias semanas meses anos polegadas graus reais por em pessoas vezes
        واط فولت بوصة دقيقة دقائق ساعة ساعات يوم أيام صباحا مساء ريال درهم دينار جنيه في
        """

    /// A number after one of these is no amount.
    static let beforeNoAmount: Vocabulary = """
        at to on by in for of from until than under over about around is with per lose gain run walk
        swim drink lift type size no no. number vitamin omega factor chapter page step
        um auf bis ab am im für von mit unter über typ größe gr gr. nr nr. nummer faktor kapitel seite
        a às ao até de do da em na no para com dia perder tipo tamanho número nº fator
        الساعة في إلى على من عند حتى نوع مقاس رقم حجم فيتامين
        """

    /// Behind a name they say which one, or a price: “cable 2 m”, “ibuprofen 400 mg”.
    static let unitsOfKinds: Vocabulary = "mg m cm pound pounds c t pt"

    /// Whether an amount in this unit says how large the thing is: “bin bags 30 l”. In front, only the
    /// last word tells, since “300 ml pot cream” is cream.
    static func isSize(_ unit: Text, of name: Text, isBehind: Bool) -> Bool {
        let dimension = ItemUnit.named(unit)?.dimension ?? ""
        let isVolume = ["ml", "gallon", "quart"].contains(dimension)
        guard isVolume || dimension == "mg" || dimension == "oz" else { return false }
        let words = name.split(",")[0].folded.words.prefix {
            !beforeNoAmount.has($0) && $0.first != "("
        }
        return words.suffix(isBehind ? words.count : 1).contains { word in
            isVolume
                ? vessels.has(word) || vessels.has(word.before("s") ?? "")
                    || vesselEndings.contains(where: word.hasSuffix)
                : weighted.has(word)
        }
    }

    private static let vessels: Vocabulary = """
        bag liner bin bucket box boxes pot pan saucepan backpack daypack duffel flask thermos kettle
        cooler container tank topf kochtopf saco balde panela mochila vaso كيس أكياس دلو حقيبة
        """
    private static let vesselEndings = Text("sack sacks sacke beutel tuten eimer kanister").words
    private static let weighted: Vocabulary =
        "dumbbell dumbbells kettlebell nappies diapers hantel hanteln windeln halteres fraldas حفاضات"

    /// What is left of “juice 4 x 1 l” without its last amount.
    static func endsInFactor(_ name: Text) -> Bool {
        ["x", "X", "×"].firstResult(name.before)?.trimmed.last?.digit != nil
    }

    /// Whether the words after the number may be a unit or a name: “1 box grater”, “3 St. Paprika”.
    static func mayBeName(_ line: Text) -> Bool {
        let words = TypedNumber(line)?.rest.words ?? []
        return (1...3).contains { unitsOrNames.has(Array(words.prefix($0)).phrase) }
    }

    private static let unitsOrNames: Vocabulary = """
        st st. und und. box_grater box_fan sheet_pan head_lamp molho_de_soja
        molho_de_tomate molhos_de_tomate molho_inglês saco_de_lixo sacos_de_lixo saco_do_lixo sacos_do_lixo
        saco_de_dormir saco_cama caixa_de_som كيلو_و كيلو_ونص كيلو_إلا
        """

    /// Whether a plain number beside this name can only say how many.
    static func isCounted(_ name: Text) -> Bool {
        let words = name.replacing("-", with: " ").words
        guard let first = words.first, let last = words.last, words.count <= 3,
            !name.contains(where: { $0.digit != nil })
        else { return false }
        let isLinked = words.count == 3 && words[1] == "de"
        return lastCounted.contains(Stem.of(last))
            && !words.contains(where: beforeNoAmount.has)
            || firstCounted.contains(Stem.of(first))
                && (isLinked || !words.contains(where: beforeNoAmount.has))
    }

    /// English and German say last what a thing is, Portuguese and Arabic first.
    private static let lastCounted = things(
        """
        egg apple banana orange lemon lime pear peach plum apricot nectarine mango kiwi avocado
        melon watermelon pineapple grapefruit mandarin clementine tangerine fig pomegranate tomato
        potato onion shallot carrot leek cucumber courgette zucchini aubergine eggplant pepper
        chilli lettuce cabbage cauliflower broccoli beetroot parsnip radish mushroom pumpkin garlic
        bread roll bun bagel baguette croissant muffin donut doughnut pretzel tortilla wrap pita
        pizza cake cookie biscuit milk yoghurt yogurt butter cream cheese mozzarella feta sausage
        steak burger chop fillet breast thigh drumstick chicken fish tuna beer wine water juice cola
        coke soda lemonade coffee tea chocolate crisps chips pasta soap shampoo toothpaste toothbrush
        sponge towel napkin tissue candle bulb batteries screw nail bolt hinge plank stamp envelope
        pencil sock shirt plate bottle balloon yolk
        Ei Apfel Banane Zitrone Limette Birne Pfirsich Pflaume Aprikose Melone Ananas Mandarine
        Tomate Kartoffel Zwiebel Schalotte Karotte Möhre Gurke Paprika Salat Kohlrabi Lauch Brot
        Brötchen Semmel Brezel Brezen Milch Joghurt Quark Sahne Schmand Käse Wurst Würstchen
        Bratwurst Schnitzel Bier Wein Wasser Saft Kaffee Schokolade Nudeln Seife Kerze Batterie
        Glühbirne Schraube Dübel Briefmarke Socke
        """)
    private static let firstCounted = things(
        """
        ovo maçã banana laranja limão lima pera pêra pêssego ameixa manga abacate melão melancia
        ananás abacaxi tangerina tomate batata cebola cenoura pepino curgete abobrinha beringela
        berinjela pimento pimentão alface couve alho pão pãezinhos carcaça baguete bolo leite iogurte
        manteiga natas queijo salsicha bife frango atum cerveja vinho água sumo suco refrigerante
        café sabonete vela pilha lâmpada parafuso gema
        بيض بيضة تفاح تفاحة موز موزة برتقال برتقالة ليمون ليمونة طماطم بندورة بطاطس بطاطا بصل بصلة
        جزر جزرة خيار خيارة كوسا باذنجان فلفل خس رمان مانجو أفوكادو بطيخ خبز رغيف حليب لبن زبادي
        زبدة جبن جبنة دجاج دجاجة تونة ماء عصير صابون بطارية شمع
        """)

    private static func things(_ words: Text) -> Set<Text> { Set(words.words.map(Stem.of)) }
}
