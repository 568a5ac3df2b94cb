import ItemRules
import PlainText

/// The calls of `src/groceries/catalogue.ts` and `src/core/fold.ts`.
func catalogueAnswer(to request: JSON) -> JSON? {
    let (call, text) = (request["call"].text ?? "", request["text"].text ?? "")
    if call == "fold" { return .string(Folding.folded(text)) }
    if call == "languages" { return loadLanguages(request) }
    guard let language = Language.named(request["language"].text) else { return nil }
    let names = request["names"].all.map { $0.text ?? "" }
    var catalogue: Catalogue { language.catalogue }
    var preferred: [Language] = [language, .english]
    if let tag = request["tag"].text {
        // A listed item without a language is in a built-in one.
        preferred = [.named(tag) ?? (language.isBuiltIn ? language : .english)] + preferred
    }
    let others = request["others"].all.compactMap { Language.named($0.text) }
    let find = { (name: Text) in Catalogue.find(name, in: preferred, others: others) }
    switch call {
    case "goods":
        return .array(names.map { name in find(name).map { JSON(good: $0, for: name) } ?? .null })
    case "keys": return JSON(texts: names.map(catalogue.key))
    case "common": return JSON(texts: catalogue.goods.compactMap { $0.isCommon ? $0.name : nil })
    case "suggestions": return JSON(texts: catalogue.suggestions(for: text))
    case "aisles":
        return JSON(members: [
            ("headings", JSON(texts: Aisles.headings(language))),
            ("latestMax", JSON(number: Int64(Aisles.latestMax))),
        ])
    case "named":
        return .array(
            names.map { name in
                JSON(members: [
                    ("aisle", JSON(number: Aisles.named(name).map { Int64($0) })),
                    ("headingIn", JSON(words: Aisles.language(ofHeading: name)?.code ?? "")),
                ])
            })
    case "shopping":
        let items: [Aisles.Listed] = request["items"].all.map {
            ($0["name"].text ?? "", $0["category"].text)
        }
        return .bool(Aisles.isShopping(items) { find($0) != nil })
    case "categories":
        let all = Aisles.categories(
            used: names, isShopping: request["isShopping"].isTrue, language, kind: request.kind)
        return .array(all.map { JSON(words: $0 ?? "") })
    case "choice":
        switch Aisles.choice(for: text, own: request["own"].text, find: find) {
        case .aisle(let aisle): return JSON(number: Int64(aisle))
        case .own(let category): return .string(category)
        case nil: return .null
        }
    default: return nil
    }
}

extension JSON {
    fileprivate init(texts: [Text]) { self = .array(texts.map { .string($0) }) }

    fileprivate init(good: Catalogue.Good, for name: Text) {
        self.init(members: [
            ("name", .string(good.name)), ("picture", .string(good.picture)),
            ("aisle", JSON(number: Int64(good.aisle))), ("language", .string(good.language.code)),
            ("key", JSON(words: good.language.catalogue.find(whole: name)?.key ?? "")),
        ])
    }
}
