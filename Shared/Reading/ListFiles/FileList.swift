package import ItemRules
package import ListCRDT
package import PlainText

/// A list as a file has it.
package struct FileList: Sendable {
    package struct Member: Sendable {
        package let user: UserID?
        package let name, role: String

        package init(user: UserID?, name: String, role: String) {
            (self.user, self.name, self.role) = (user, name, role)
        }
    }

    /// Nil if the file does not say.
    package var name: String?
    /// The ids of those that were read are zero.
    package var wishes: [Wish]
    /// For each wish that was read from a line or a row, its number.
    package private(set) var lineNumbers: [Int] = []
    package var settings = ListSettings()
    /// Whether it is from our own JSON, where a list without a kind has none.
    package var isExport = false
    package var shops: [ShopView] = []
    /// Only JSON has these two. A photo is a JPEG in base64.
    package var products: [(product: Product, aliases: [String])] = []
    package var photos: [(id: Identifier, base64: Text)] = []
    /// The picture of another app's recipe, in base64. It may have any format and size, so it is no photo yet.
    package var picture: Text?
    /// Where the person keeps it.
    package var (template, archived, pinned, trashed) = (false, false, false, false)
    /// In a file with a list on each line: the number of the line, and its items as they stand there.
    package var line: (number: Int, texts: [String])?
    /// These two are written, but not read: an import makes new lists that nobody else has.
    package var id: DocumentID?
    package var members: [Member] = []

    package init(name: String?, wishes: [Wish] = []) { (self.name, self.wishes) = (name, wishes) }

    package var drafts: [ItemDraft] { wishes.map({ $0.draft }) }

    mutating func add(_ wish: Wish, lineNumber: Int) {
        wishes.append(wish)
        lineNumbers.append(lineNumber)
    }

    /// Only our JSON says which aisles were guessed.
    mutating func markGuessedAisles() {
        guard settings.kind == .shopping, !isExport else { return }
        for index in wishes.indices { wishes[index].draft.markUsualAisleAsGuess() }
    }

    /// The categories of a file that names no kind are meant for the kind that the person chooses.
    /// A list without a name will be named after its file.
    mutating func changeKind(to kind: ListKind, fileName: Text) {
        let old = settings.kind
        settings.kind = kind
        if kind != .recipe, !isExport { settings.original = nil }
        guard old != .unspecified || isExport, old != kind else { return }
        // A list without a kind shows every category as it is, but has to know what is for a recipe.
        guard kind != .unspecified || old == .recipe else { return }
        let name = name.map { Text($0) } ?? fileName.cut(atLast: ".")?.head ?? fileName
        let conversion = KindConversion(from: old, named: name, to: kind, named: name)
        let copies = KindConversion.completingAisles(of: drafts.map(conversion.copy)) {
            Aisles.sorting($0, beside: [], kind: kind)
        }
        for index in wishes.indices { wishes[index].draft = copies[index] }
    }

    func rows(on today: CivilDate) -> [ItemRow] {
        ItemRow.all(wishes, today: today, kind: settings.kind)
    }
}
