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
    case "categories": return categories(for: names, request)
    default: return nil
    }
}

/// What adding these names would give them. `products` and `elsewhere` have a category or null for each.
private func categories(for names: [Text], _ request: JSON) -> JSON {
    let drafts = names.map { ItemDraft(name: $0.string) }
    let products = zip(names, request["products"].all).map { name, category in
        var product = Product(name: name.string)
        product.details.category = category.text?.string
        return product
    }
    let elsewhere = Array(zip(drafts.map { $0.thing }, request["elsewhere"].all))
    let sorted = Aisles.sorting(
        drafts, beside: request["wishes"].wishes, knowing: Products(products), kind: request.kind
    ) { thing in elsewhere.first { $0.0 == thing }?.1.text }
    return .array(sorted.map { JSON($0.category) })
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
