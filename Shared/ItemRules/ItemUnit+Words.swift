internal import PlainText

/// An entry is `stored[|plural][=[size*]dimension]` and other spellings. Semicolons and line ends
/// separate entries, and an underscore is a space.
extension ItemUnit {
    static let symbols: Text = """
        kg=1000000*mg kgs kilo kilos kilogram kilograms kilogramm quilo quilos quilograma quilogramas
        g=1000*mg gr grs gm gms gram grams gramm gramme grammes grama gramas
        mg milligram milligrams milligramm
        l=1000*ml lt ltr liter liters litre litres litro litros
        dl=100*ml; cl=10*ml
        ml mls milliliter milliliters millilitre millilitres mililitro mililitros
        lb=16*oz lbs pound pounds; oz ozs ounce ounces; fl_oz floz fluid_ounce fluid_ounces
        m=100*cm; cm
        pcs pc piece pieces; Stk=pcs stck stück stücke stueck; un=pcs unid unidade unidades
        كغ=1000000*mg كغم كجم كج كيلو كيلوغرام كيلوجرام كيلو_غرام كيلو_جرام
        غ=1000*mg غم جم غرام جرام غراما جراما غرامات جرامات
        لتر=1000*ml ليتر لترات; مل=ml مليلتر ملليلتر مللي ملل
        tbsp=3*tsp tbsps tbs tbl tbls tblsp tablespoon tablespoons tablespoonful tablespoonfuls
        tsp tsps teaspoon teaspoons teaspoonful teaspoonfuls
        EL=3*tsp esslöffel essl; TL=tsp teelöffel teel
        """

    static let measures: Text = """
        cup|cups c; pint|pints pt; quart|quarts qt qts; gallon|gallons gal
        pinch|pinches; dash|dashes; handful|handfuls; clove|cloves; sprig|sprigs
        dozen=12*pcs doz; dozens=12*pcs; Dutzend=12*pcs; dúzia|dúzias=12*pcs; درزن=12*pcs
        Tasse|Tassen=cup; Prise|Prisen=pinch; Zehe|Zehen=clove; Zweig|Zweige=sprig
        Msp messerspitze messerspitzen; Handvoll=handful; Schuss; Spritzer; Tropfen; Pfund pfd
        xícara|xícaras=cup xíc xícara_de_chá xícaras_de_chá xícara_chá xícaras_chá
        chávena|chávenas=cup cháv chávena_de_chá chávenas_de_chá; copo|copos
        colher_de_sopa|colheres_de_sopa=3*tsp colher_sopa colheres_sopa c_sopa c_de_sopa
        colher_de_chá|colheres_de_chá=tsp colher_chá colheres_chá c_chá c_de_chá
        colher_de_café|colheres_de_café colher_café colheres_café c_café c_de_café
        colher_de_sobremesa|colheres_de_sobremesa colher_sobremesa colheres_sobremesa c_sobremesa
        colher|colheres; pitada|pitadas=pinch; dente|dentes=clove; punhado|punhados=handful
        ramo|ramos=sprig
        كوب=cup; أكواب=cup; كأس; كؤوس=كأس; فنجان; فناجين=فنجان; رشة=pinch; فص=clove; فصوص=clove
        ملعقة_كبيرة=3*tsp ملعقة_طعام; ملاعق_كبيرة=3*tsp ملاعق_طعام
        ملعقة_صغيرة=tsp ملعقة_شاي; ملاعق_صغيرة=tsp; ملعقة; ملاعق=ملعقة
        """

    /// The dimensions of those measures by which shops sell.
    static let sold: Vocabulary = "pcs pint quart gallon Pfund"

    static let packages: Text = """
        pack|packs pk; package|packages=pack pkg pkgs; packet|packets=pack pkt; sachet|sachets
        bottle|bottles; can|cans; tin|tins=can; box|boxes; bag|bags; jar|jars; bunch|bunches
        slice|slices; loaf|loaves; roll|rolls; carton|cartons; tub|tubs; bar|bars; stick|sticks
        head|heads; stalk|stalks; sheet|sheets; strip|strips; container|containers
        envelope|envelopes; rasher|rashers; punnet|punnets; drop|drops
        pacote|pacotes=pack pct; garrafa|garrafas=bottle; lata|latas=can; caixa|caixas=box cx
        saco|sacos=bag; frasco|frascos=jar; molho|molhos=bunch; maço|maços=bunch
        fatia|fatias=slice; rolo|rolos=roll; embalagem|embalagens=pack emb; pote|potes=tub
        saqueta|saquetas=sachet; sachê|sachês=sachet; tablete|tabletes=bar; folha|folhas=sheet
        Flasche|Flaschen=bottle fl; Dose|Dosen=can; Kiste|Kisten; Tüte|Tüten=bag
        Scheibe|Scheiben=slice; Rolle|Rollen=roll; Tafel|Tafeln=bar; Stange|Stangen=stalk
        Packung=pack; Packungen=pack; Pck=pack; Päckchen=pack; Paket=pack; Pakete=pack; Beutel=bag
        Glas=jar; Gläser=jar; Bund=bunch bd; Becher=tub; Kasten|Kästen=Kiste; Würfel
        Blatt=sheet; Stiel|Stiele=stalk; Kopf=head; Knolle|Knollen
        علبة=can; علب=can; زجاجة=bottle; زجاجات=bottle; كيس=bag; أكياس=bag; حبة=pcs; حبات=pcs
        باقة=bunch; باقات=bunch; ربطة=bunch; ربطات=bunch; حزمة=bunch; قطعة=pcs; قطع=pcs
        صندوق=box; صناديق=box; عبوة=pack; عبوات=pack; شريحة=slice; شرائح=slice; مكعب=cube
        """
}
