import ShardStore
import Testing

@Suite("The rows that an owner knows")
struct RecentRowsTests {
    private let rows = RecentRows<Int, [UInt8]>(bytesMax: 800) { $0.count }

    private func keep(_ keys: Range<Int>, bytes: Int) {
        for key in keys { rows.keep([key: [UInt8](repeating: 7, count: bytes)]) }
    }

    @Test("They are kept up to so many bytes; those that were not written for longest make room")
    func bound() {
        keep(0..<8, bytes: 100)
        #expect(rows.rows(of: 0..<8).count == 8)
        keep(8..<9, bytes: 100)
        #expect(Set(rows.rows(of: 0..<9).keys) == [4, 5, 6, 7, 8])
    }

    @Test("Rows that nobody writes any more are dropped although there is room")
    func aging() {
        keep(0..<2, bytes: 10)
        rows.age()
        keep(1..<2, bytes: 10)
        rows.age()
        #expect(Array(rows.rows(of: 0..<2).keys) == [1])
    }

    @Test("A row that is written again and again stays, however many others come and go")
    func busyRow() {
        keep(0..<1, bytes: 100)
        for key in 1..<30 {
            keep(key..<key + 1, bytes: 100)
            #expect(rows[0] != nil, "after row \(key)")
            keep(0..<1, bytes: 100)
        }
        #expect(rows[1] == nil)
    }

    @Test("A row that is written again counts once, and its last version is known")
    func again() {
        keep(0..<4, bytes: 100)
        for bytes in 50..<100 { keep(0..<1, bytes: bytes) }
        #expect(rows.rows(of: 0..<4).mapValues(\.count) == [0: 99, 1: 100, 2: 100, 3: 100])
    }

    @Test("A row that would take more than half the room is not kept, nor is what it was before")
    func largeRow() {
        keep(0..<4, bytes: 100)
        keep(0..<1, bytes: 401)
        #expect(Set(rows.rows(of: 0..<4).keys) == [1, 2, 3])
    }

    @Test("What is forgotten is not known, and makes room")
    func forgetting() {
        keep(0..<8, bytes: 100)
        rows.forget([1, 5, 7, 99])
        #expect(Set(rows.rows(of: 0..<8).keys) == [0, 2, 3, 4, 6])
        keep(8..<10, bytes: 100)
        #expect(rows.rows(of: 0..<10).count == 7)
    }
}
