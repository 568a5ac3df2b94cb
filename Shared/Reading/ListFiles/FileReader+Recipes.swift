internal import ItemRules
internal import ListCRDT
internal import PlainText
internal import TextReading

/// Reads a recipe's text or page, and the collections of Mealie and Paprika.
extension FileReader {
    private static let recipeBytesMax = 1 << 20

    mutating func read(_ recipe: Recipe, picture: Text? = nil) throws(Unreadable) {
        var list = FileList(name: recipe.name?.string)
        list.settings = recipe.settings
        list.picture = picture
        for part in recipe.missingParts { notice(.partLeftOut, part) }
        source = recipe.source
        for (index, draft) in recipe.ingredients.enumerated() {
            let number = recipe.lineNumbers.dropFirst(index).first
            list.add(try wish(draft, row: number), lineNumber: number ?? 0)
        }
        _ = try wish(ItemDraft(name: list.name ?? "", note: list.settings.note), row: nil)
        lists.append(list)
    }

    /// Returns false unless the text is a whole recipe, or the person has said that it is one.
    mutating func read(recipeText text: Text) throws(Unreadable) -> Bool {
        let isSure = options.kind == .recipe
        guard text.count <= Self.recipeBytesMax else {
            if isSure { throw Remark(.tooComplex) }
            return false
        }
        guard isSure || options.kind?.has(.sections) != true else { return false }
        guard isSure || RecipeText.isShortEnoughToGuess(text) else { return false }
        let isChecklist = Self.isChecklist(text)
        // A recipe would lose the ticks.
        guard !isChecklist || !text.contains("[x] ") else { return false }
        let read = RecipeText(text)
        guard !isChecklist || read.hasBothHeadings else { return false }
        // Who has chosen another kind gets a recipe only if its headings say so.
        guard isSure || read.isWholeRecipe && (options.kind == nil || read.hasHeadings) else {
            return false
        }
        for column in read.leftOutColumns { notice(.columnLeftOut, column) }
        try self.read(read.recipe(correctedBy: options.corrections))
        return true
    }

    /// Whether it has only headings, and checkboxes with their notes, as our own exports do.
    private static func isChecklist(_ text: Text) -> Bool {
        let boxes: [Text] = ["- [ ] ", "- [x] ", "[ ] ", "[x] "]
        let lines = text.split("\n").filter { !$0.trimmed.isEmpty }
        return lines.contains { $0.after(any: boxes) != nil }
            && lines.dropFirst().allSatisfy { $0.after(any: boxes + ["#", "  "]) != nil }
    }

    /// Returns false unless the page or the JSON-LD has a recipe. Its language is that of its ingredients.
    mutating func read(linkedData text: Text) throws(Unreadable) -> Bool {
        guard !text.contains("\"slug\"") || text.contains("schema.org"),
            let first = Recipe(linkedData: text)
        else { return false }
        try withLanguage(of: first.sample) { reader throws(Unreadable) in
            try reader.read(
                Recipe(linkedData: text, corrections: reader.options.corrections) ?? first)
        }
        return true
    }

    /// Returns false unless the value is one of their recipes, or an array of them.
    mutating func read(recipesOfApps root: JSON) throws(Unreadable) -> Bool {
        guard root["alembic_version"].isNull else { throw Remark(.mealieBackup) }
        let values = root.elements ?? root["items"].elements ?? [root]
        guard values.first.flatMap({ AppRecipe($0) }) != nil else { return false }
        for value in values { read(appRecipe: value, named: "?", picture: nil) }
        return true
    }

    /// One that cannot be read is named, and does not stop the others.
    private mutating func read(appRecipe value: JSON, named file: Text, picture: Text?) {
        guard let first = AppRecipe(value) else { return notice(.recipeLeftOut, file) }
        do throws(Unreadable) {
            try withLanguage(of: first.recipe.sample) { reader throws(Unreadable) in
                var recipe = (AppRecipe(value) ?? first).recipe
                recipe.name = recipe.name ?? file
                try reader.read(recipe, picture: picture ?? first.picture)
            }
            for part in first.unread { notice(.columnLeftOut, part) }
        } catch {
            notice(.recipeLeftOut, first.recipe.name ?? file)
        }
    }

    // MARK: Archives

    static func isCollection(_ files: [Archive.File]) -> Bool {
        files.contains { $0.isOfPaprika || $0.isOfMealie }
    }

    /// Nothing else in it becomes a list.
    mutating func read(collection files: [Archive.File], others: [Text]) {
        var pictures: [Text: Int] = [:]
        for index in files.indices where files[index].isPicture {
            pictures[files[index].folder.before("images/") ?? files[index].folder] = index
        }
        for file in files where !file.isPicture {
            let title = file.name.dropFirst(file.folder.count).cut(atLast: ".")?.head ?? file.name
            guard
                file.isOfPaprika || file.isOfMealie
                    || file.folder.hasSuffix("recipes/" + title + "/")
            else {
                notice(.partLeftOut, file.name)
                continue
            }
            let value = (try? JSON(parsing: Text(bytes: file.bytes))) ?? .null
            read(
                appRecipe: value, named: title,
                picture: pictures[file.folder].map { files[$0].bytes.base64 })
        }
        let copies: [Text] = ["min-original.webp", "tiny-original.webp", ".DS_Store"]
        for other in others where !copies.contains(where: other.hasSuffix) {
            notice(.partLeftOut, other)
        }
    }
}

extension Archive.File {
    fileprivate var folder: Text { name.cut(atLast: "/").map { $0.head + "/" } ?? "" }

    fileprivate var isOfMealie: Bool {
        let text = Text(bytes: bytes)
        return name.hasSuffix(".json") && text.contains("\"slug\"")
            && (text.contains("\"recipe_ingredient\"") || text.contains("\"recipeIngredient\""))
    }
}

extension Recipe {
    /// Words by which its language is told.
    fileprivate var sample: Text {
        let lines = ingredients.map { [Text($0.unit ?? ""), Text($0.name)].phrase }
        return "\n" + (lines + method).joined("\n")
    }
}

extension Bytes {
    fileprivate var base64: Text {
        let letters = Text("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/").bytes
        var encoded: [UInt8] = []
        for start in stride(from: startIndex, to: endIndex, by: 3) {
            let count = Swift.min(3, endIndex - start)
            let bits = (0..<3).reduce(0) { $0 << 8 | ($1 < count ? Int(self[start + $1]) : 0) }
            for place in 0..<4 {
                let letter = letters[letters.startIndex + ((bits >> (18 - 6 * place)) & 63)]
                encoded.append(place <= count ? letter : 0x3D)
            }
        }
        return Text(bytes: Bytes(encoded))
    }
}
