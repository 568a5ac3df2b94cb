import ListCRDT
import ReplicaStore
import Testing

@Suite("Which list or item a name means, by what is to be done with it")
struct NameTests {
    @Test(
        "What overwrites takes whole words only, and what removes the whole name",
        arguments: [
            ("butter", "buttermilk", false), ("Basket 1", "Basket 10", false),
            ("men", "men's socks", false), ("t", "T-shirt", false), ("牛", "牛乳", false),
            ("BUTTER", "butter", true), ("oat", "oat milk", true), ("0100", "buttermilk", true),
        ])
    func words(text: String, name: String, hasWholeWords: Bool) throws {
        let id = Identifier(high: 1 << 56, low: 0)
        let candidates = [NameChoice.Candidate(id: id, name: name)]
        #expect(try NameChoice.choose(text, "item", from: candidates) == id)
        let exact = try? NameChoice.choose(text, "item", from: candidates, exactly: true)
        let isWhole = ["BUTTER", "0100"].contains(text)
        #expect((exact == id) == isWhole)
        for purpose in [NameChoice.Purpose.destroy, .remove, .trash, .deleteForGood] {
            let isTaken = purpose == .destroy ? hasWholeWords : isWhole
            let chosen = Result {
                try NameChoice.choose(text, "item", from: candidates, to: purpose)
            }
            switch chosen {
            case .success(let found): #expect(isTaken && found == id)
            case .failure(let error): #expect(!isTaken && "\(error)".contains("“\(name)”"))
            }
        }
    }

    @Test(
        "An exact name is unknown however many begin with it, and ambiguous only if several have it",
        arguments: [("tea", "There is no item"), ("tea bags", "could be any of 2")])
    func exact(text: String, message: String) {
        let candidates = ["tea bags", "tea bags", "teapot"].enumerated().map {
            NameChoice.Candidate(id: Identifier(high: 0, low: UInt64($0)), name: $1)
        }
        let error = #expect(throws: (any Error).self) {
            try NameChoice.choose(text, "item", from: candidates, exactly: true)
        }
        #expect(error.map { "\($0)".contains(message) } == true)
    }

    @Test("A list in use comes before its template, and that before one in the trash")
    func namesakes() async throws {
        let device = try await Device(ModelServer())
        let store = device.store
        let (old, template) = (try await device.newList("Week"), try await device.newList("Week"))
        try await store.edit { writer in
            try writer.setTrashed(old, true)
            try writer.edit(
                Shelf.document(of: Device.alice), EntryKey(.items, template),
                [.set(.template, .bool(true))])
        }
        #expect(try await store.list(named: "Week") == template)
        let current = try await device.newList("Week")
        #expect(try await store.list(named: "we") == current)
        #expect(try await store.list(named: "Week", to: .destroy) == current)
        #expect(try await store.list(named: "Week", to: .restore) == old)
        let trashing = await #expect(throws: DeviceError.self) {
            try await store.list(named: "Week", to: .trash)
        }
        #expect(trashing?.description.hasPrefix("“Week” could be any of 2 lists") == true)
        #expect(trashing?.description.contains("Week  (a template)") == true)
    }
}
