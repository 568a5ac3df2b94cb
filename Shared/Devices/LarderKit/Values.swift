internal import ItemRules
internal import ListCRDT
internal import PlainText
internal import ReplicaStore

extension LarderStore {
    /// A list as it was when it was read.
    public struct List: Hashable, Sendable, Identifiable {
        /// The same on every device. As text it has 32 hexadecimal digits, as in the HTTP API.
        public struct ID: Hashable, Sendable, LosslessStringConvertible {
            let document: DocumentID

            /// The id as text.
            public var description: String { document.hex }

            /// Nil if the text is no id.
            public init?(_ description: String) {
                guard let document = DocumentID(hex: description) else { return nil }
                self.document = document
            }

            init(_ document: DocumentID) { self.document = document }
        }

        /// What a list is for. It decides how lines are read, and which make one row.
        public enum Kind: String, Sendable { case shopping, tasks, packing, recipe }

        /// What the store's methods take.
        public let id: ID
        /// Several lists may have the same name.
        public let name: String
        /// A list in the trash can be edited, until the server purges it.
        public let isTrashed: Bool
        /// Nil if nobody has chosen one.
        public let kind: Kind?

        init(_ list: ListSummary) {
            (id, name, isTrashed) = (ID(list.id), list.name, list.trashed)
            kind = list.kind.name.flatMap(Kind.init)
        }
    }

    /// What people see as one line of a list, as it was when it was read. If two people each add
    /// six eggs, there is one row of twelve.
    public struct Row: Hashable, Sendable, Identifiable {
        /// That of the row's first item in the HTTP API.
        public let id: String
        /// The list that it is on.
        public let list: List.ID
        /// Without the amount.
        public let name: String
        /// In words, such as “12” or “1 kg + 2 tbsp”.
        public let amount: String?
        /// What is still to be got of the amount, in words, or nil if nothing is.
        public let remaining: String?
        /// Free text.
        public let note: String?
        /// The aisle.
        public let category: String?
        /// A day, as `2027-02-28`.
        public let due: String?
        /// A time on that day, as `16:30`, in whichever zone the device is.
        public let time: String?
        /// How it repeats, as a rule of RFC 5545: `FREQ=MONTHLY;BYDAY=3FR`.
        public let rule: String?
        /// The names of the recipes that it is for.
        public let recipes: [String]
        /// Whether it is checked off. A row that repeats is done until it is due again, and a chore for the rest of the day.
        public let isDone: Bool
        let seen: Seen

        init(_ row: ItemRow, in list: List.ID) {
            (id, self.list, name) = (row.id.hex, list, row.name.string)
            amount = Self.words(row.amounts)
            let left = row.summed.compactMap { wish in
                wish.draft.acquired == 0
                    ? wish.draft.said.amount
                    : wish.draft.remaining.flatMap { $0 > 0 ? Amount($0, wish.draft.unit) : nil }
            }
            remaining = row.state == .open ? Self.words(left) : nil
            (note, category, due) = (row.details.note, row.details.category, row.details.due?.text)
            (time, recipes) = (row.details.time?.text, row.recipes)
            rule = row.details.repetition?.recurrence.text
            (isDone, seen) = (row.state != .open, Seen(row: row))
        }

        private static func words(_ amounts: [Amount]) -> String? {
            amounts.isEmpty ? nil : amounts.map(\.words.string).joined(separator: " + ")
        }
    }

    /// The wishes behind a row.
    struct Seen: Hashable, Sendable {
        let row: ItemRow

        private var ids: [EntryID] { row.wishes.map(\.id) }

        static func == (one: Seen, other: Seen) -> Bool { one.ids == other.ids }

        func hash(into hasher: inout Hasher) { hasher.combine(ids) }
    }
}
