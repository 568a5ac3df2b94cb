import ItemRules
import PlainText

/// The call of `src/groceries/packs.ts`, which both modules have.
func loadLanguages(_ request: JSON) -> JSON {
    for (code, pack) in request["packs"].members ?? [] { Language.named(code)?.load(pack) }
    Language.typist = .named(request["typist"].text)
    return .null
}
