internal import PlainText

extension Groceries {
    /// What people do not eat, and what babies and pets need.
    static let home: [Text] = [
        """
        Beer & wine, wine & beer, alcohol, liquor | Cerveja e vinho, vinhos, garrafeira, bebidas alcoólicas | Bier & Wein, Alkohol, Wein & Sekt, Spirituosen | مشروبات كحولية
        *🍺 beer, canned beer, lager, =ale, =stout | cerveja, cervejas | -Bier, Pils, Radler, -Weizen | بيرة, شعير
        *🍷 wine | vinho | -Wein | نبيذ
        🥂 white wine | vinho branco, vinho verde | Weißwein | نبيذ أبيض
        🍾 sparkling wine, prosecco, champagne, cava, sekt | espumante, champanhe, prosecco | -Sekt, Prosecco, Champagner, Crémant | شمبانيا
        🥃 brandy, tequila, spirits, liquor, cognac, schnapps | aguardente, tequila, brandy, conhaque | -Schnaps, Weinbrand, Tequila, Korn, Cognac | براندي, تكيلا
        🍹 liqueur, aperol, baileys, vermouth, port wine, =port | licor, aperol, vinho do Porto, martini, ginjinha | -Likör, Aperol, Campari, Wermut, Portwein | ليكور
        🍺 non-alcoholic beer, alcohol-free beer | cerveja sem álcool | alkoholfreies Bier | بيرة بدون كحول
        🍷 red wine | vinho tinto | Rotwein | نبيذ أحمر
        🍷 rosé | vinho rosé, rosé | Rosé, Roséwein | نبيذ وردي
        🍏 cider | sidra | Cider, Apfelwein | سيدر
        🥃 gin | gin | Gin | جن
        🥃 rum | rum | Rum | روم
        🥃 vodka | vodka | Wodka, Vodka | فودكا
        🥃 whisky, whiskey | uísque, whisky | Whisky | ويسكي
        """,
        """
        Health & beauty, drugstore, toiletries, personal care, pharmacy, health & personal care | Higiene e saúde, higiene, farmácia, higiene pessoal, drogaria | Drogerie, Drogerieartikel, Körperpflege, Apotheke, Hygiene | العناية والصحة, صيدلية, العناية الشخصية
        *🪥 toothpaste | pasta de dentes, dentífrico | Zahnpasta, Zahncreme | معجون أسنان, معجون الأسنان
        🪥 toothbrushes, toothbrush heads, interdental brushes, electric toothbrush | escovas de dentes, escovilhões | -Zahnbürsten, Interdentalbürsten | فرشاة أسنان, فرشاة الأسنان
        🦷 dental floss, floss, mouth wash, dental care | fio dentário | Zahnseide | خيط أسنان
        *🧴 shampoo | champô, champôs, shampoo | -Shampoo | شامبو
        🧴 conditioner, hair conditioner, hair mask | amaciador de cabelo, condicionador, máscara capilar | Haarspülung, Conditioner, Haarkur | بلسم الشعر, بلسم
        🧴 shower gel, body wash, bubble bath, bath salts | gel de banho, gel de duche, sais de banho | Duschgel, Schaumbad, Badeschaum, Badesalz | جل استحمام, سائل استحمام
        *🧼 soap, hand soap, liquid soap, hand wash | sabonete, sabonete líquido | -Seife, Handseife | صابون
        deodorant, =deo, antiperspirant | desodorizante, desodorante | Deo, Deodorant | مزيل العرق, مزيل عرق
        🧴 hand cream, moisturiser, moisturizer, lotion, nivea, skin care | creme de mãos, creme hidratante, =creme, loção | Handcreme, =Creme, Hautcreme, Feuchtigkeitscreme | كريم اليدين, كريم مرطب, لوشن
        🧴 sunscreen, sun cream, sun lotion, after sun, suntan lotion | protetor solar, protector solar, bronzeador, after sun | Sonnencreme, Sonnenmilch, Sonnenschutz, After Sun | واقي الشمس, كريم واقي الشمس
        lip balm, chapstick | bálsamo labial, batom de cieiro | Lippenpflege, Labello, Lippenbalsam | مرطب شفاه
        🪒 razors, razor blades, razor, =blades | lâminas de barbear, gilete, máquinas de barbear | Rasierklingen, Rasierer, Klingen | شفرات حلاقة, شفرة حلاقة
        shaving foam, shaving cream, shaving gel, after shave, aftershave | espuma de barbear, gel de barbear, after shave | Rasierschaum, Rasiergel, Aftershave, Rasierwasser | رغوة حلاقة, كريم حلاقة
        🧻 tissues, handkerchiefs, kleenex | lenços de papel, lenços | Taschentücher, Tempos, Kosmetiktücher | مناديل, مناديل ورقية
        tampons | tampões | Tampons | سدادات قطنية
        sanitary towels, sanitary pads, =pads, female sanitary products | pensos higiénicos, pensinhos | Damenbinden, Binden | فوط صحية
        cotton buds, q-tips, cotton swabs | cotonetes | Wattestäbchen | أعواد قطن, أعواد قطنية
        cotton wool, cotton pads, cotton balls | algodão, discos de algodão, discos desmaquilhantes | Watte, Wattepads | قطن, قطن طبي
        make-up remover, makeup remover, face wash, cleansing milk | desmaquilhante, leite de limpeza, gel de limpeza do rosto | Abschminktücher, Make-up-Entferner, Gesichtswasser, Reinigungsmilch, Waschgel | مزيل مكياج
        💄 make-up, makeup, =foundation | maquilhagem | Make-up | مكياج
        💅 nail polish, nail varnish, nail polish remover, nail file | verniz das unhas, verniz, acetona, lima das unhas | Nagellack, Nagellackentferner, Nagelfeile | طلاء أظافر, مزيل طلاء الأظافر
        hair spray, hairspray, hair gel | laca, gel de cabelo | Haarspray, Haargel, Haarwasser | مثبت الشعر, جل الشعر
        perfume, eau de toilette | perfume, água-de-colónia | Parfüm, Parfum | عطر
        🩹 plasters, band-aids, bandages, bandaids | pensos rápidos, pensos, ligaduras | -Pflaster, Verbandszeug | لاصق جروح, ضمادات
        💊 painkillers, medicine, medication | analgésicos, medicamentos | Schmerztabletten, Medikamente, Kopfschmerztabletten | مسكن, أدوية
        💊 vitamins, vitamin c, vitamin d, supplements | vitaminas, vitamina c, vitamina d, suplementos | Vitamine, Vitamin C, Vitamin D, Nahrungsergänzungsmittel | فيتامينات, فيتامين سي
        cough syrup, cough drops, nose spray, throat lozenges | xarope para a tosse, pastilhas para a garganta, soro fisiológico | Hustensaft, Hustenbonbons, Halstabletten | دواء السعال
        disinfectant, hand sanitiser, hand sanitizer, rubbing alcohol | álcool gel, desinfetante, =álcool, água oxigenada, betadine | Desinfektionsmittel, Handdesinfektion | معقم, معقم اليدين, كحول طبي
        condoms | preservativos | Kondome | واقي ذكري
        contact lens solution, contact lenses | líquido das lentes, lentes de contacto | Kontaktlinsen, Kontaktlinsenflüssigkeit, Linsenflüssigkeit | عدسات لاصقة, محلول العدسات
        insect repellent, mosquito spray, mosquito repellent | repelente, repelente de mosquitos | Mückenspray, Mückenschutz, Insektenschutz | طارد الحشرات, طارد البعوض
        mouthwash | elixir bucal, elixir | Mundwasser, Mundspülung | غسول الفم
        🧴 body lotion, body milk, body butter | leite corporal, loção corporal | Bodylotion, Körperlotion | لوشن الجسم, كريم الجسم
        🧴 face cream, eye cream, night cream, day cream | creme de rosto | Gesichtscreme, Tagescreme, Nachtcreme, Augencreme | كريم الوجه
        micellar water | água micelar | Mizellenwasser | ماء ميسيلار
        💄 lipstick | batom | Lippenstift | أحمر شفاه
        💄 mascara | rímel | Wimperntusche, Mascara | ماسكارا
        hair ties, hairbands | elásticos do cabelo | Haargummis | ربطات شعر
        hair dye, hair colour, hair color | tinta para o cabelo | Haarfarbe | صبغة شعر
        panty liners | pensos diários | Slipeinlagen | فوط يومية
        💊 paracetamol, tylenol | paracetamol, ben-u-ron | Paracetamol | باراسيتامول, بنادول
        💊 ibuprofen | ibuprofeno, brufen | Ibuprofen | إيبوبروفين
        💊 aspirin | aspirina | Aspirin | أسبرين
        💊 magnesium | magnésio | Magnesium | مغنيسيوم
        💧 eye drops | gotas para os olhos | Augentropfen | قطرة عين
        🌡️ thermometer | termómetro | Fieberthermometer | ميزان حرارة
        nail scissors, tweezers, nail clippers | corta-unhas, pinça | Nagelschere, Pinzette, Nagelknipser | مقص أظافر, ملقط
        nasal spray | spray nasal | Nasenspray | بخاخ الأنف
        """,
        """
        Baby, baby & child, babies | Bebé, bebés, puericultura | Baby, Baby & Kind | الرضع, أطفال, مستلزمات الأطفال
        *👶 nappies, diapers, pampers | fraldas, dodot | Windeln, Pampers | حفاضات, حفاظات
        👶 baby wipes, wipes, wet wipes | toalhitas | Feuchttücher, feuchte Tücher | مناديل مبللة
        🍼 baby formula, formula milk, infant formula, =formula, baby milk | leite em pó, leite de bebé, leite para bebé, leite adaptado, leite de transição | Babymilch, Säuglingsnahrung, Milchpulver, Pre-Milch, Folgemilch | حليب أطفال, حليب الأطفال
        🍼 baby food, baby porridge, fruit pouches, baby jars | papa, papas, boiões, cerelac, boiões de fruta | Babybrei, Gläschen, Babynahrung, Quetschies | طعام أطفال, سيريلاك
        🧴 baby oil, baby lotion, baby powder | óleo de bebé, creme para o rabinho | Babyöl, Babypuder | زيت أطفال
        🍼 baby bottles | biberões, tetinas | Babyflaschen, Fläschchen | رضاعات
        🍼 dummies, dummy, pacifiers | chupetas | Schnuller, Nuckel | لهاية
        🧴 nappy cream, diaper cream | creme para fraldas | Wundschutzcreme, Wundcreme | كريم حفاض
        baby shampoo | champô de bebé | Babyshampoo | شامبو أطفال
        bibs | babetes | Lätzchen | مريلة
        """,
        """
        Household, household & cleaning, cleaning, cleaning supplies, home, home & garden | Casa e limpeza, casa, limpeza, limpeza da casa | Haushalt, Haushaltswaren, Putzmittel, Haushalt & Reinigung | المنزل والتنظيف, منظفات, تنظيف
        *🧻 toilet paper, loo roll, toilet roll, toilet tissue | papel higiénico | Toilettenpapier, Klopapier, WC-Papier | ورق تواليت, ورق حمام
        *🧻 kitchen roll, kitchen towels, paper towels, kitchen paper | rolo de cozinha, papel de cozinha | Küchenrolle, Küchenpapier, Küchentücher, Zewa | مناديل مطبخ, ورق مطبخ
        napkins, serviettes | guardanapos | Servietten | مناديل سفرة
        *🧺 laundry detergent, washing powder, detergent, laundry liquid, laundry pods, washing liquid | detergente da roupa, detergente para a roupa, detergente da máquina da roupa | -Waschmittel, Waschpulver, Persil | مسحوق غسيل, منظف غسيل
        🧺 fabric softener, softener | amaciador, amaciador da roupa | Weichspüler | منعم ملابس, منعم الأقمشة
        stain remover | tira-nódoas | Fleckenentferner, Gallseife | مزيل البقع
        *🧽 washing-up liquid, dish soap, dishwashing liquid, dish liquid, dish cleaner, washing up liquid | detergente da loiça, detergente da louça | -Spülmittel, Spüli, Geschirrspülmittel | سائل جلي, صابون الصحون, سائل غسيل الصحون
        dishwasher tablets, dishwasher tabs, dishwasher pods | pastilhas para a máquina, pastilhas da máquina da loiça, pastilhas da loiça | Spülmaschinentabs, Spültabs, Geschirrspültabs | أقراص غسالة الصحون
        🧽 sponges, scourers, sponge, scouring pads | esponjas, esfregões de aço | Schwämme, Spülschwämme, Topfschwamm, Putzschwämme | إسفنج, ليفة صحون
        🧴 cleaner, all-purpose cleaner, cleaning spray, bathroom cleaner, oven cleaner, floor cleaner | limpa tudo, detergente, multiusos, detergente do chão, lava-tudo | -Reiniger, Putzmittel, Scheuermilch, Allzweckreiniger | منظف, منظف أرضيات
        descaler, limescale remover, decalcifier | anticalcário, descalcificador | Entkalker | مزيل الكلس
        cloths, cleaning cloths, dishcloths, microfibre cloths, dusters | panos, panos de limpeza, panos microfibra | Putzlappen, Spüllappen, Putztücher, Spültücher, Lappen | فوط تنظيف
        🧹 broom, mop, dustpan, =brush | vassoura, esfregona, apanhador, balde | Besen, Wischmopp, Kehrblech, Putzeimer, =Eimer | مكنسة, ممسحة
        🧤 rubber gloves, cleaning gloves, washing-up gloves | luvas de borracha, luvas de limpeza | Gummihandschuhe, Putzhandschuhe, Spülhandschuhe | قفازات مطاطية
        *🗑️ bin bags, bin liners, trash bags, garbage bags, rubbish bags | sacos do lixo, sacos de lixo | Müllbeutel, Müllsäcke, Mülltüten, Müllsack | أكياس قمامة, أكياس زبالة
        aluminium foil, tin foil, foil, aluminum foil, kitchen foil | papel de alumínio, folha de alumínio, alumínio | Alufolie, Aluminiumfolie | ورق ألمنيوم, قصدير
        cling film, plastic wrap, clingfilm, saran wrap | película aderente | Frischhaltefolie, Klarsichtfolie | نايلون تغليف, غلاف بلاستيكي
        baking paper, parchment paper, greaseproof paper | papel vegetal, papel de forno | Backpapier, Butterbrotpapier | ورق زبدة, ورق خبز
        freezer bags, sandwich bags, ziploc bags, zip bags | sacos de congelação, sacos para congelar, sacos herméticos | Gefrierbeutel, Zipbeutel, Frühstücksbeutel | أكياس تجميد, أكياس حفظ الطعام
        🛍️ shopping bags, carrier bags, =bags | sacos de compras, =sacos | Einkaufstüten, Einkaufstaschen, =Tüten | أكياس تسوق, =أكياس
        🥤 paper cups, paper plates, plastic cups, disposable plates | copos de plástico, copos de papel, pratos de papel | Pappbecher, Pappteller | أكواب ورقية, صحون ورقية
        🔋 batteries, aa batteries, aaa batteries | pilhas | -Batterien | بطاريات
        💡 light bulbs, lightbulbs, =bulbs | lâmpadas | Glühbirnen, Leuchtmittel, Glühlampen | لمبات, مصابيح
        🕯️ candles, tea lights, tealights | velas | -Kerzen, Teelichter | شموع
        🔥 =matches, lighter | fósforos, isqueiro | Streichhölzer, Feuerzeug | كبريت, ولاعة
        🔥 charcoal, barbecue charcoal, briquettes | carvão | Holzkohle, Grillkohle, Kohle, Briketts | فحم
        adhesive tape, sellotape, scotch tape, duct tape | fita-cola | Klebeband, Tesafilm | شريط لاصق
        ✏️ =pens, =pencils, notebook, notepad | canetas, lápis, cadernos | Kugelschreiber, Bleistifte, =Stifte, Schreibblock | أقلام, دفتر
        📰 newspaper, magazines, newspapers | jornal, revistas | -Zeitung, Zeitschriften | جريدة, مجلة
        🎁 wrapping paper, gift wrap, gift bags, greeting cards, birthday card | papel de embrulho, postais, cartão de aniversário | Geschenkpapier, Grußkarten, Geburtstagskarte | ورق هدايا, بطاقة تهنئة
        💐 flowers, bouquet | flores, ramo de flores | =Blumen, Blumenstrauß, Schnittblumen, Tulpen | ورد, زهور
        🪴 potted plants, =plants, pot plants, houseplants | plantas, vasos de plantas | Topfpflanzen, Zimmerpflanzen, =Pflanzen | نباتات منزلية
        🌱 potting soil, compost, plant food, fertiliser, fertilizer, flower seeds, potting compost | terra para vasos, adubo, fertilizante, substrato | Blumenerde, Dünger, Blumensamen, Blumenzwiebeln | تربة زراعية, سماد
        air freshener, room spray | ambientador | Raumduft, Lufterfrischer, Raumspray | معطر جو
        insect spray, fly spray, moth balls, ant traps | inseticida, insecticida, raid | Insektenspray, Mottenfallen, Mottenpapier, Ameisenköder, Fliegenfänger | مبيد حشرات
        bleach | lixívia | Bleichmittel, Chlorreiniger | كلور, مبيض
        dishwasher salt | sal para a máquina | Spülmaschinensalz, Regeneriersalz | ملح غسالة الصحون
        rinse aid | abrilhantador | Klarspüler | سائل لمعان الصحون
        🚽 toilet cleaner | gel de wc, limpa wc | WC-Reiniger, Toilettenreiniger, Kloreiniger | منظف حمام, منظف مرحاض
        🪟 glass cleaner, window cleaner | limpa-vidros | Glasreiniger, Fensterreiniger | منظف زجاج
        tea towels | panos da loiça | Geschirrtücher | مناشف مطبخ
        vacuum cleaner bags, hoover bags, vacuum bags | sacos do aspirador, sacos para aspirador | Staubsaugerbeutel | أكياس مكنسة كهربائية
        toothpicks | palitos | Zahnstocher | أعواد أسنان
        🥤 straws | palhinhas | Strohhalme, Trinkhalme | شفاطات, مصاصات شرب
        glue, superglue | cola tudo, supercola | Kleber, Sekundenkleber, Klebstoff | غراء, صمغ
        envelopes | envelopes | Briefumschläge | ظروف
        🖨️ printer paper | papel de impressora | Druckerpapier | ورق طباعة
        🎈 balloons | balões | Luftballons | بالونات
        🔥 firelighters | acendalhas | Grillanzünder, Anzünder | مشعلات
        clothes pegs, clothespins | molas da roupa | Wäscheklammern | ملاقط غسيل
        🍳 cookware, frying pan, saucepan | frigideira, tacho, panela | Bratpfanne, Kochtopf | مقلاة, طنجرة
        """,
        """
        Pets, pet care, pet food, animals | Animais, animais de estimação | Tierbedarf, Haustiere, Tiernahrung, Tierfutter | الحيوانات الأليفة, حيوانات أليفة
        *🐱 cat food | comida de gato, comida para gato, ração de gato, comida do gato | Katzenfutter | طعام قطط, أكل قطط
        cat litter, =litter | areia do gato, areia para gatos, areia de gato | Katzenstreu, Streu | رمل قطط
        *🐶 dog food, dog bones | comida de cão, comida para cão, ração de cão, comida do cão | Hundefutter, Kauknochen | طعام كلاب, أكل كلاب
        dog bags, poop bags | sacos para cão, sacos dos cocós | Hundekotbeutel, Kotbeutel | أكياس فضلات الكلاب
        🐦 bird food, bird seed, birdseed | comida para pássaros, alpista | Vogelfutter, Meisenknödel | طعام طيور
        🐹 pet food, rabbit food, hamster food | =ração | -Futter, Einstreu | طعام حيوانات
        🐱 cat treats | guloseimas para gato | Katzenleckerli | مكافآت قطط
        🐶 dog treats, dog biscuits | biscoitos para cão | Hundeleckerli, Hundekuchen | مكافآت كلاب
        🐟 fish food | comida para peixes | Fischfutter | طعام سمك
        🐹 hay | feno | Heu | تبن
        """,
    ]
}
