internal import PlainText

/// Any word without its plural ending, to look it up among units and counted goods. It also joins
/// words that only look alike, so rows go by `Sameness`.
enum Stem {
    /// The language is not known, so only endings count that are rarely anything but a plural.
    static func of(_ name: Text) -> Text {
        name.caseless.words.map(singular).joined(" ")
    }

    private static func singular(_ word: Text) -> Text {
        if let known = irregular[word] { return known }
        guard word.count > 3, !word.contains(where: { $0.digit != nil }) else { return word }
        var stem = word
        for (plural, one) in endings {
            guard let before = stem.before(plural), before.count + one.count >= 3 else { continue }
            stem = before + one
            break
        }
        // “Tomaten”, and so “chickens” as “chicken”.
        let isGerman = stem.count >= 6 && (stem.hasSuffix("en") || stem.hasSuffix("eln"))
        if isGerman { stem = stem.dropLast() }
        // “cookie” and “quiche”, whose plurals have lost more than their s.
        if stem.count >= 5, let before = stem.before("ie") { return before + "y" }
        return stem.hasSuffix("che") && stem.count >= 6 ? stem.dropLast() : stem
    }

    /// The first that fits applies.
    private static let endings: [(Text, Text)] = pairs(
        """
        ss/ss us/us ões/ão ães/ão éis/el óis/ol is/is gens/gem ies/y oes/o ches/ch shes/sh sses/ss
        xes/x ores/or zes/z s/ ات/ة äpfel/apfel würste/wurst nüsse/nuss säfte/saft tücher/tuch brote/brot
        """)

    /// Also words that are another thing without their ending.
    private static let irregular: [Text: Text] = pairs(
        """
        loaves/loaf leaves/leaf knives/knife halves/half shelves/shelf scarves/scarf kiwis/kiwi
        chillies/chili chilies/chili chilis/chili chilli/chili shoes/shoe sloes/sloe pies/pie
        ties/tie glasses/glasses shorts/shorts greens/greens news/news
        äpfel/apfel eier/ei brote/brot würste/wurst nüsse/nuss säfte/saft biere/bier weine/wein
        pilze/pilz salate/salat pfirsiche/pfirsich bücher/buch tücher/tuch tüten/tüte dosen/dose
        rosen/rose pizzen/pizza batterien/battery batterie/battery kuchen/kuchen
        pudins/pudim atuns/atum abacaxis/abacaxi colheres/colher ananases/ananá
        بيض/بيضة تفاح/تفاحة موز/موزة ليمون/ليمونة برتقال/برتقالة بصل/بصلة خيار/خيارة
        """
    ).reduce(into: [:]) { $0[$1.0] = $1.1 }

    private static func pairs(_ table: Text) -> [(Text, Text)] {
        table.caseless.words.compactMap { $0.cut(at: "/").map { ($0.head, $0.tail) } }
    }
}
