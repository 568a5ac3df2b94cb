import ItemRules
import Larder
import ListCRDT
import ListFiles
import PlainText
import ReplicaStore
import Testing
import TextReading

@Suite("Baskets, exports and names")
struct WordsTests {
    @Test("A basket a line, commas between items, quotes around what holds a comma")
    func baskets() throws {
        let lists = try FileList.all(
            in:
                "citrus fruit,semi-finished bread\r\n\n whole milk \n\"jam, red\",\"a \"\"b\"\"\",,\n,\n"
        )
        #expect(
            lists.map(\.line?.texts) == [
                ["citrus fruit", "semi-finished bread"], ["whole milk"], ["jam, red", "a \"b\""],
            ])
        #expect(lists.map(\.line?.number) == [1, 3, 4])
    }

    private func export(_ view: ListView, _ format: FileFormat) -> String {
        FileWriter(.commandLine, today: .today).write([FileList(.zero, view)], as: format).string
    }

    private static let bob = UserID(high: 0xB, low: 2)

    static func view() -> ListView {
        let replica = ReplicaID(rawValue: 5)
        var document = Document(kind: .list)
        var counter: UInt64 = 0
        func edit(_ key: EntryKey, _ changes: [FieldChange]) {
            counter += 1
            _ = document.edit(
                key, changes, dot: Dot(replica, counter),
                stamp: Stamp(time: counter << 16, replica: replica))
        }
        edit(.head, [.set(.name, .string("Party"))])
        edit(
            EntryKey(.items, EntryID(high: 1, low: 1)),
            [
                .set(.name, .string("jam, \"red\"")), .set(.position, .bytes([1])),
                .setTarget(.quantity, 3),
                .add(.quantity, 1), .set(.unit, .string("jars")),
            ])
        edit(
            EntryKey(.items, EntryID(high: 1, low: 2)),
            [
                .set(.name, .string("bread")), .set(.position, .bytes([2])),
                .set(.checked, .bool(true)),
                .set(.note, .string("dark")), .set(.category, .string("bakery")),
                .set(.assignee, .bytes(bob.bytes)), .set(.due, .string("2025-05-05")),
                .set(.repetition, .string("P2W")),
            ])
        edit(
            EntryKey(.members, bob),
            [.set(.role, .int(Role.editor.rawValue)), .set(.memberName, .string("bob"))])
        return document.list
    }

    @Test("An export as CSV, text and Markdown")
    func exports() throws {
        let view = Self.view()
        #expect(
            export(view, .csv) == """
                name,checked,target,acquired,unit,category,note,assignee,due,repeat
                "jam, ""red""\",false,3,1,jars,,,,,
                bread,true,,,,bakery,dark,000000000000000b0000000000000002,2025-05-05,P2W

                """)
        #expect(
            export(view, .text) == """
                Party
                [ ] jam, "red" (1 of 3 jars)
                [x] bread #bakery @bob, due 2025-05-05, every 2 weeks – dark

                """)
        #expect(
            export(view, .markdown) == """
                # Party

                - [ ] jam, "red" (1 of 3 jars)
                - [x] bread #bakery @bob, due 2025-05-05, every 2 weeks – dark

                """)
        let json = try JSONText.write(FileList(.zero, view).json)
        #expect(json.contains("\"remaining\" : 2") && json.contains("\"unit\" : \"jars\""))
        #expect(json.contains("\"name\" : \"Party\""))
        let fields = [
            Field.name, .note, .category, .checked, .quantity, .unit, .assignee, .due, .repetition,
        ].map(\.word)
        for name in fields + [Field.targetWord, Field.acquiredWord] {
            #expect(json.contains("\"\(name)\" : "), "\(name)")
        }
    }

    @Test(
        "A field that a spreadsheet would take for a formula is written as text, and read again as it was",
        arguments: ["=1+1", "+49 30 1234", "-2", "@all", "'=x", "''", "'s-Hertogenbosch", "bread"])
    func formulas(name: String) throws {
        var document = Document(kind: .list)
        let fields: [FieldChange] = [
            .set(.name, .string(name)), .set(.note, .string("=HYPERLINK(1)")),
        ]
        _ = document.edit(
            EntryKey(.items, EntryID(high: 1, low: 1)), fields, dot: Dot(ReplicaID(rawValue: 5), 1),
            stamp: Stamp(time: 1, replica: ReplicaID(rawValue: 5)))
        let row = try #require(
            export(document.list, .csv).split(separator: "\n").last)
        let isFormula = name.wholeMatch(of: /'*[=+\-@].*/) != nil
        #expect(row == "\(isFormula ? "'" : "")\(name),false,,,,,'=HYPERLINK(1),,,")
        let again = try FileList.all(in: export(document.list, .csv)).flatMap(\.drafts)
        #expect(again == [ItemDraft(name: name, note: "=HYPERLINK(1)")])
    }

    @Test("The whole name is preferred, then its beginning; what could be several is said")
    func names() throws {
        let ids = (1...4).map { Identifier(high: UInt64($0) << 56, low: 0) }
        let candidates = zip(ids, ["Basket 1", "Basket 10", "basket 11", "Party"]).map(
            NameChoice.Candidate.init)
        #expect(try NameChoice.choose("Basket 1", "list", from: candidates) == ids[0])
        #expect(try NameChoice.choose("basket 10", "list", from: candidates) == ids[1])
        #expect(try NameChoice.choose("par", "list", from: candidates) == ids[3])
        #expect(try NameChoice.choose("0400", "list", from: candidates) == ids[3])
        #expect(try NameChoice.choose(ids[2].hex, "list", from: candidates) == ids[2])
        let ambiguous = #expect(throws: DeviceError.self) {
            try NameChoice.choose("bask", "list", from: candidates)
        }
        #expect(ambiguous?.code == "ambiguous")
        #expect(ambiguous?.description.contains("Basket 10") == true)
        let unknown = #expect(throws: DeviceError.self) {
            try NameChoice.choose("x", "list", from: candidates)
        }
        #expect(unknown?.code == "unknown_list")
    }

    @Test("What differs between two looks at a list is said in words")
    func changes() {
        let empty = Document(kind: .list).list
        #expect(
            ListChange.between(empty, Self.view()).map { "\($0.item ?? "-"): \($0.what)" }
                == [
                    "-: renamed to “Party”", "-: joined as editor", "jam, \"red\": added",
                    "bread: added",
                ])
        #expect(
            ListChange.between(Self.view(), empty).map(\.what) == [
                "renamed to “”", "bob is no longer a member", "removed", "removed",
            ])
        #expect(ListChange.between(Self.view(), Self.view()).isEmpty)
    }

    @Test("A ticked item that is added again is not told as removed", arguments: [true, false])
    func addedAgain(wasTicked: Bool) {
        func list(_ number: UInt64, ticked: Bool) -> ListView {
            let dot = Dot(ReplicaID(rawValue: 5), number)
            var document = Document(kind: .list)
            _ = document.edit(
                EntryKey(.items, EntryID(dot: dot)),
                [.set(.name, .string("jam")), .set(.checked, .bool(ticked))],
                dot: dot, stamp: Stamp(time: number << 16, replica: dot.replica))
            return document.list
        }
        let (old, new) = (list(1, ticked: wasTicked), list(2, ticked: false))
        #expect(
            ListChange.between(old, new).map(\.what)
                == (wasTicked ? ["added"] : ["added", "removed"]))
    }

    @Test("A new target is told under its name")
    func target() {
        let replica = ReplicaID(rawValue: 5)
        var document = Document(kind: .list)
        let views = [1, 3].map { (target: Int64) in
            let dot = Dot(replica, UInt64(target))
            _ = document.edit(
                EntryKey(.items, EntryID(high: 1, low: 1)),
                [.set(.name, .string("jam")), .setTarget(.quantity, target)],
                dot: dot, stamp: Stamp(time: dot.counter << 16, replica: replica))
            return document.list
        }
        #expect(ListChange.between(views[0], views[1]).map(\.what) == ["target: 3"])
    }

    @Test("Who does it, when, and how often is told by name and in words")
    func plan() {
        var document = Document(kind: .list)
        let replica = ReplicaID(rawValue: 5)
        let plans: [(EntryKey, [FieldChange])] = [
            (
                EntryKey(.members, Self.bob),
                [.set(.role, .int(Role.owner.rawValue)), .set(.memberName, .string("bob"))]
            ),
            (EntryKey(.items, .zero), [.set(.name, .string("bins"))]),
            (
                EntryKey(.items, .zero),
                [
                    .set(.assignee, .bytes(Self.bob.bytes)), .set(.due, .string("2025-05-05")),
                    .set(.repetition, .string("P1W")),
                ]
            ),
            (
                EntryKey(.items, .zero),
                [.set(.assignee, .null), .set(.due, .null), .set(.repetition, .null)]
            ),
        ]
        let views = zip(UInt64(1)..., plans).map { counter, edit in
            _ = document.edit(
                edit.0, edit.1, dot: Dot(replica, counter),
                stamp: Stamp(time: counter << 16, replica: replica))
            return document.list
        }
        #expect(
            ListChange.between(views[1], views[2]).map(\.what)
                == ["assignee: bob", "due: 2025-05-05", "repeat: every week"])
        #expect(
            ListChange.between(views[2], views[3]).map(\.what)
                == ["no assignee any more", "no date any more", "no repeat any more"])
    }

    @Test("Dates and repetitions are understood as people type them")
    func typedDates() throws {
        let friday = try #require(CivilDate("2025-05-09"))
        let dates = [
            ("today", "2025-05-09"), ("Tomorrow", "2025-05-10"), ("saturday", "2025-05-10"),
            ("thursday", "2025-05-15"), ("friday", "2025-05-16"), ("2024-02-29", "2024-02-29"),
            ("2025-02-29", nil), ("soon", nil),
        ]
        for (text, date) in dates {
            #expect(CivilDate(typed: text, today: friday)?.text == date, "\(text)")
        }
        let repetitions = [
            ("week", "P1W"), ("2 weeks", "P2W"), ("1 day", "P1D"), ("P3M", "P3M"), ("0 days", nil),
            ("1000 years", nil), ("2 3 days", nil), ("now", nil), ("", nil),
        ]
        for (text, repetition) in repetitions {
            #expect(Repetition(typed: text)?.text == repetition, "\(text)")
        }
    }

    @Test(
        "Whoever accepts an invitation joins; whose role changes later has another, and who changed it is not in the list"
    )
    func members() {
        var document = Document(kind: .list)
        var views = [document.list]
        let bob = EntryKey(.members, UserID(high: 0xB, low: 2))
        let roles: [[FieldChange]] = [
            [.set(.role, .int(Role.editor.rawValue)), .set(.memberName, .string("bob"))],
            [.set(.role, .int(Role.viewer.rawValue))],
        ]
        for (counter, changes) in zip(UInt64(1)..., roles) {
            _ = document.edit(
                bob, changes, dot: Dot(ReplicaID(rawValue: 5), counter),
                stamp: Stamp(time: counter << 16, replica: ReplicaID(rawValue: 5)))
            views.append(document.list)
        }
        let joined = ListChange.between(views[0], views[1])
        #expect(joined.map(\.by) == ["bob"] && joined.map(\.what) == ["joined as editor"])
        let demoted = ListChange.between(views[1], views[2])
        #expect(demoted.map(\.by) == [nil] && demoted.map(\.what) == ["bob is now viewer"])
    }

    @Test("Numbers that are as large as numbers get are told, and waited for, like others")
    func ends() {
        var document = Document(kind: .list)
        let replica = ReplicaID(rawValue: 5)
        let views = [-Int64.max, .max].enumerated().map { number, amount in
            let counter = UInt64(number) + 1
            _ = document.edit(
                EntryKey(.items, EntryID(high: 1, low: 1)),
                [.set(.name, .string("tea")), .setTarget(.quantity, 1), .add(.quantity, amount)],
                dot: Dot(replica, counter), stamp: Stamp(time: counter << 16, replica: replica))
            return document.list
        }
        #expect(
            ListChange.between(views[0], views[1]).map(\.what) == ["took \(Int64.max), 0 left"])
        #expect(Duration.seconds(Int64.max).milliseconds > Duration.seconds(1 << 50).milliseconds)
    }

    @Test("Who changes the unit has not taken what is counted in the new one")
    func convertedCount() {
        var document = Document(kind: .list)
        let replica = ReplicaID(rawValue: 5)
        let edits: [[FieldChange]] = [
            [
                .set(.name, .string("flour")), .set(.unit, .string("kg")), .setTarget(.quantity, 2),
                .add(.quantity, 1),
            ],
            [
                .set(.unit, .string("g")), .set(.formerUnit, .string("kg")),
                .set(.scale, .int(1000)), .moveTarget(2500),
            ],
            [.add(.quantity, 200)],
        ]
        let views = zip(UInt64(1)..., edits).map { counter, changes in
            _ = document.edit(
                EntryKey(.items, EntryID(high: 1, low: 1)), changes, dot: Dot(replica, counter),
                stamp: Stamp(time: counter << 16, replica: replica))
            return document.list
        }
        #expect(ListChange.between(views[0], views[1]).map(\.what) == ["target: 2500", "unit: g"])
        #expect(ListChange.between(views[0], views[2]).map(\.what).contains("took 200, 1300 left"))
    }

    @Test("Live frames are read, those of a later version passed over")
    func live() throws {
        var document = Document(kind: .list)
        let delta = document.edit(
            .head, [.set(.name, .string("x"))], dot: Dot(ReplicaID(rawValue: 1), 1),
            stamp: Stamp(time: 1, replica: ReplicaID(rawValue: 1)))
        let base64 = base64(delta.encoded())
        let list = Identifier(high: 0, low: 9)
        let frame =
            #"{"change":{"list":"\#(list.hex)","by":"bob","at":12,"what":[],"delta":"\#(base64)"}}"#
        guard case .change(let change) = try LiveMessage(json: frame) else {
            Issue.record("not a change")
            return
        }
        #expect(
            change.by == "bob" && change.atMilliseconds == 12 && change.delta == delta
                && change.list == list)
        guard case .other = try LiveMessage(json: #"{"weather":{}}"#) else {
            Issue.record("not passed over")
            return
        }
        #expect(throws: (any Error).self) { try LiveMessage(json: "[") }
    }
}
