import Foundation
import ItemRules
import ListCRDT
import ListFiles
import PlainText
import TestSupport
import Testing

@Suite("What copying and exporting do with each field")
struct FieldPolicyTests {
    /// The fields that no item has. A new field belongs here, or in `FieldPolicy`.
    private static let ofOtherEntries: Set<Substring> = Set(
        """
        aisles trashed createdMilliseconds pinned archived template closed movedTo role memberName
        invitationRole expiresMilliseconds invitedBy departed link linkRole timeZone kind servings original usual
        uses lastUsed hidden mergedInto overruled username passwordVerifier userID administrator locked
        suspended registration identity allowsLinks tokenGeneration usedToken issuedTokens seenMilliseconds device
        address endedMilliseconds sessionsDocument receipt readOnly lists subscription storedBytes jobData
        content household closedLink formerGuests
        """.split(whereSeparator: \.isWhitespace))

    private static func declared() throws -> [(name: Substring, field: Field)] {
        let source = try String(
            contentsOf: Checkout.file("Shared/Lists/ListCRDT/Field.swift"), encoding: .utf8)
        return try source.matches(of: /static let (\w+) = Field\(rawValue: (\d+)\)/).map {
            ($0.1, Field(rawValue: try #require(UInt16($0.2))))
        }
    }

    /// An item that has every field of items, with a value that its reader accepts.
    private static func fullItem() throws -> Wish {
        let members = [UserID(high: 1, low: 1), UserID(high: 2, low: 2)]
        let id = EntryID(high: 3, low: 3)
        let values: [Field: Value] = [
            .checked: .bool(true), .assignee: .bytes(members[0].bytes), .due: .string("2027-01-04"),
            .repetition: .string("P1W"), .weekdays: .string("MO,TH"), .time: .string("16:30"),
            .turns: .string(try #require(Turns(members)).text(on: CivilDate("2027-01-04"))),
            .shops: .string(id.hex), .photo: .string(id.hex), .origin: .string(id.hex),
            .within: .string(id.hex), .author: .string("0000000000000003"),
            .recipeID: .string(id.hex),
            .language: .string("fr"), .rule: .string("FREQ=WEEKLY;INTERVAL=2;BYDAY=MO,TH"),
            .series: .string("P1W 2026-12-21 2027-01-04 2027-01-04"),
            .list: .null, .visited: .bytes(id.bytes), .carried: .int(1), .removed: .null,
            .withdrawn: .bool(false), .kept: .bool(true),
        ]
        let changes = try declared().filter { FieldPolicy($0.field) != nil }.map { name, field in
            field == .quantity
                ? FieldChange.setTarget(field, 6)
                : .set(field, values[field] ?? .string(String(name)))
        }
        var document = Document(kind: .list)
        let dot = Dot(ReplicaID(rawValue: 3), 3)
        _ = document.edit(
            EntryKey(.items, id), changes, dot: dot, stamp: Stamp(time: 1, replica: dot.replica))
        return Wish(try #require(document.item(id)))
    }

    private static func fields(of draft: ItemDraft) -> Set<Field> {
        Set(
            draft.changes.compactMap { change in
                switch change {
                case .set(let field, _), .setTarget(let field, _): field
                default: nil
                }
            })
    }

    @Test("Every field has a policy, or is known to belong to no item")
    func complete() throws {
        let declared = try Self.declared()
        #expect(declared.count > 80)
        for (name, field) in declared {
            #expect((FieldPolicy(field) == nil) == Self.ofOtherEntries.contains(name), "\(name)")
        }
    }

    @Test("A copy and an imported export have the fields that the policy says")
    func followed() throws {
        let item = try Self.fullItem()
        let copy = Transfer.duplicates(
            of: [item], keepingProgress: true, today: today, kind: .shopping)[0]
        let imported = try Self.exportAndImport([item])[0]
        for (name, field) in try Self.declared() {
            guard let policy = FieldPolicy(field) else { continue }
            #expect(Self.fields(of: copy).contains(field) == policy.isCopied, "\(name)")
            #expect(Self.fields(of: imported).contains(field) == policy.isExported, "\(name)")
        }
        #expect(imported == copy)
    }

    @Test("A duplicate and an imported export keep each recipe's share of a row")
    func shares() throws {
        var forCake = ItemDraft(name: "eggs", target: 3)
        forCake.recipe = "Cake"
        forCake.isPasted = true
        forCake.acquired = 1
        let drafts = [
            ItemDraft(name: "eggs", target: 4), forCake, ItemDraft(name: "eggs", target: 2),
        ]
        let wishes = drafts.enumerated().map { Wish(id: EntryID(high: 1, low: UInt64($0)), $1) }
        let wanted = [ItemDraft(name: "eggs", target: 6), forCake]
        #expect(
            Transfer.duplicates(of: wishes, keepingProgress: true, today: today, kind: .shopping)
                == wanted)
        #expect(try Self.exportAndImport(wishes) == wanted)

        let edited = try Self.exportAndImport(wishes) {
            $0.replacing("\"target\": 9", with: "\"target\": 12")
        }
        #expect(edited.map(\.target) == [12], "parts that do not add up are ignored")
    }

    @Test("A duplicate and an imported export ask for what is left of a recipe that was taken off")
    func withdrawn() throws {
        let (id, replica) = (EntryID(high: 3, low: 3), ReplicaID(rawValue: 3))
        var document = Document(kind: .list)
        func write(_ changes: [FieldChange]?) throws -> Wish {
            let dot = Dot(replica, document.context.highest(of: replica) + 1)
            _ = document.editCounting(
                EntryKey(.items, id), changes ?? [], dot: dot,
                stamp: Stamp(time: dot.counter, replica: replica))
            return Wish(try #require(document.item(id)))
        }
        var forCake = ItemDraft(name: "eggs", target: 3)
        forCake.recipe = "Cake"
        let row = try #require(ItemRow(seen: [write(forCake.changes)]))
        let raise = row.edits(
            .change(amount: .typed(Amount(10, nil))), by: Author(replica, on: today))
        let left = try write(write(raise[0].changes).withdrawing(beside: nil).changes)
        let wanted = [ItemDraft(name: "eggs", target: 7)]
        #expect(
            Transfer.duplicates(of: [left], keepingProgress: true, today: today, kind: .shopping)
                == wanted)
        #expect(try Self.exportAndImport([left]) == wanted)
    }

    @Test("A packing list that is imported as a shopping list gets aisles")
    func otherKind() throws {
        let wishes = [Wish(ItemDraft(name: "sun cream", category: "Mia"))]
        let imported = try Self.exportAndImport(wishes, from: .packing, as: .shopping)
        #expect(imported.map(\.category) == ["Health & beauty"] && imported[0].isCategoryGuessed)
    }

    @Test("The shares of former sections survive an export")
    func sections() throws {
        let wishes = ["Mia", "Tom"].enumerated().map { index, section in
            var draft = ItemDraft(name: "shirts", target: 3)
            draft.section = section
            draft.isCategoryGuessed = true
            return Wish(id: EntryID(high: 1, low: UInt64(index)), draft)
        }
        #expect(try Self.exportAndImport(wishes, as: .packing).map(\.category) == ["Mia", "Tom"])
    }

    @Test(
        "Usual aisles become no sections, whatever the format",
        arguments: [FileFormat.markdown, .csv])
    func aisles(format: FileFormat) throws {
        let wishes = [("milk", "Dairy & eggs"), ("apples", "Market")].map {
            Wish(ItemDraft(name: $0, category: $1))
        }
        let imported = try Self.exportAndImport(wishes, as: .packing, in: format)
        #expect(imported.compactMap(\.category) == ["Market"] && imported.count == 2)

        // The app adds these to a list that exists, and an imported list may change its kind later.
        let conversion = KindConversion(from: .shopping, named: "Home", to: .packing, named: "Bag")
        let copies = try Self.exportAndImport(wishes, in: format).map(conversion.copy)
        #expect(copies.compactMap(\.category) == ["Market"])
    }

    @Test("The ingredients of a recipe's CSV are for the name of its file")
    func recipeName() throws {
        let imported = try Self.exportAndImport(
            [Wish(ItemDraft(name: "leeks", target: 2))], from: .recipe, as: .shopping, in: .csv,
            named: "Leek soup.csv")
        #expect(imported.map(\.recipe) == ["Leek soup"])
    }

    @Test("A checklist without a kind keeps its amounts and ticks as a recipe")
    func checklistAsRecipe() throws {
        var milk = ItemDraft(name: "milk")
        milk.checked = true
        let imported = try Self.exportAndImport(
            [Wish(ItemDraft(name: "eggs", target: 6)), Wish(milk)], from: .unspecified, as: .recipe,
            in: .markdown)
        #expect(imported.map(\.name) == ["eggs", "milk"])
        #expect(imported.map(\.target) == [6, nil] && imported.map(\.checked) == [false, true])
    }

    private static func exportAndImport(
        _ wishes: [Wish], from kind: ListKind = .shopping, as new: ListKind? = nil,
        in format: FileFormat = .json, named fileName: String = "home",
        editing edit: (String) -> String = { $0 }
    ) throws -> [ItemDraft] {
        var list = FileList(name: "Home", wishes: wishes)
        list.settings = ListSettings(kind: kind)
        let text = edit(FileWriter(.app, today: today).write([list], as: format).string)
        var options = FileOptions(today: today)
        options.kind = new
        return try #require(
            FileReader(Array(text.utf8), named: fileName, options: options).lists.first
        ).drafts
    }
}
