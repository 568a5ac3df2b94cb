internal import PlainText

/// What a recipe says to do with a thing at home. Words for how it is sold do not belong here:
/// “canned”, “dried”, “ground”, “cooked”.
enum Preparation {
    /// Whether a remark behind a name says nothing else.
    static func isOne(_ remark: Text, of name: Text) -> Bool {
        let words = remark.replacing(",", with: " ").replacing("،", with: " ").words
            .map { $0.before(".") ?? $0 }
        guard words.contains(where: isStep), words.allSatisfy({ isStep($0) || fillers.has($0) })
        else { return false }
        return !(words.contains { has(mincing, $0) } && name.words.contains(where: meats.has))
    }

    private static func isStep(_ word: Text) -> Bool { has(steps, word) || has(mincing, word) }

    /// Portuguese participles are listed in the masculine singular, Arabic ones also without “و”.
    private static func has(_ known: Vocabulary, _ word: Text) -> Bool {
        let word = word.folded
        if let stem = word.before("da") ?? word.before("das") ?? word.before("dos") {
            return known.has(stem + "do")
        }
        let plain = word.after("و") ?? word
        return known.has(plain.before("ه") ?? plain)
    }

    private static let steps: Vocabulary = """
        chopped sliced diced cubed grated shredded peeled crushed halved quartered trimmed rinsed
        drained washed beaten whisked melted softened sifted mashed crumbled torn cored seeded
        deseeded juiced zested divided separated julienned cut taste temperature garnish serving
        geschnitten gewürfelt gerieben geraspelt geschält halbiert geviertelt gewaschen geputzt
        entkernt zerdrückt gepresst geschmolzen zerlassen verquirlt gesiebt abgetropft zimmerwarm
        kleingeschnitten feingehackt Geschmack Belieben
        cortado fatiado ralado descascado esmagado amassado derretido amolecido batido peneirado
        lavado escorrido espremido rodelas cubos gosto q.b
        مقطع مبشور مقشر مهروس مخفوق مذاب مغسول منخول الرغب
        """

    /// Minced meat is bought as such.
    private static let mincing: Vocabulary = "minced gehackt picado مفروم"
    private static let meats: Vocabulary = """
        meat beef pork lamb veal chicken turkey Fleisch Rindfleisch Schweinefleisch Lammfleisch
        carne frango peru لحم لحمة دجاج
        """

    private static let fillers: Vocabulary = """
        and & or then finely thinly thickly roughly coarsely lightly freshly very well in into to at
        for room thin half pieces cubes chunks strips slices rings wedges
        und oder fein feine grob klein dünn dünne frisch nach Würfel Scheiben Ringe Streifen Stücke
        e ou em a às aos ao meio bem finamente grosseiramente finas pedaços tiras fatias
        و ناعم ناعما ناعمة إلى شرائح مكعبات حسب
        """
}
