import ItemRules
import ListCRDT
import Testing

@Suite("Items that are for some shops only")
struct ShopTests {
    private var anna = Phone(1, now: 9_000)
    private var ben = Phone(2)
    private let bakery = EntryID(high: 1, low: 7)
    private let market = EntryID(high: 2, low: 3)

    private func at(_ shops: EntryID...) -> [FieldChange] {
        [.set(.shops, .string(ShopSet(shops)?.text ?? ""))]
    }

    @Test("Equal sets have one text, and any other text means every shop")
    func text() {
        let text = "\(bakery.hex) \(market.hex)"
        #expect(ShopSet([market, bakery, market])?.text == text)
        #expect(ShopSet(text)?.ids == [bakery, market])
        for wrong in [
            "", "Bakery", text + " ", "\(bakery.hex),\(market.hex)", "g" + text.dropFirst(),
        ] {
            #expect(ShopSet(wrong) == nil, "\(wrong)")
        }
    }

    @Test("They outlast a tick at the same time, adding again, and a new amount for the row")
    mutating func kept() {
        anna.add("rolls")
        ben.hear(anna)
        ben.edit(ben.rows[0].id, at(bakery))
        anna.tick()
        meet(&anna, &ben)
        anna.add("2 rolls")
        #expect(anna.wishes.map(\.draft.shops?.ids) == [[bakery]] && anna.shown == ["2 rolls"])

        ben.add("1 pear\n2 pears")
        ben.edit(ben.wishes[2].id, at(market))
        ben.act(.change(amount: .typed(Amount(5, nil))), on: 1)
        #expect(ben.rows.map(\.details.shops?.ids) == [[bakery], [market]])
    }

    @Test("One thing for different shops makes two rows")
    mutating func apart() {
        anna.add("2 rolls\n4 rolls")
        anna.edit(anna.wishes[0].id, at(bakery))
        #expect(anna.shown == ["6 rolls"])
        anna.edit(anna.wishes[1].id, at(market))
        #expect(anna.shown == ["2 rolls", "4 rolls"])
    }

    @Test("On another list they are the shops of the same names")
    func carried() {
        func list(_ shops: (EntryID, String)...) -> ListView {
            var document = Document(kind: .list)
            let replica = ReplicaID(rawValue: 5)
            for (index, (id, name)) in shops.enumerated() {
                _ = document.edit(
                    EntryKey(.shops, id), [.set(.name, .string(name))],
                    dot: Dot(replica, UInt64(index) + 1), stamp: Stamp(time: 1, replica: replica))
            }
            return document.list
        }
        let (source, target) = (
            list((bakery, "Trader Joe’s"), (market, "Market")), list((market, "TRADER JOE'S"))
        )
        let transfer = Transfer(
            from: .init(bakery, shops: source.allShops, members: []),
            to: .init(market, shops: target.allShops, members: []))
        for (shops, wanted) in [([bakery, market], [market]), ([market, .zero], nil)] {
            var draft = ItemDraft(name: "rolls")
            draft.shops = ShopSet(shops)
            #expect(
                ItemRow(seen: [Wish(draft)]).map(transfer.copies)?.map(\.shops?.ids) == [wanted])
        }
    }
}
