import GatewayDocuments
import GatewayHTTP
import ListCRDT
import Ring
import Testing

@Suite("Pushes in line, and the waves in which they leave")
struct PushBatcherTests {
    private func push(_ id: UInt64, bytes: Int = 1) -> MessagePart {
        MessagePart(
            id: id, document: .zero, trace: 3, deadlineMilliseconds: 2,
            payload: [UInt8](repeating: 0, count: bytes))
    }

    /// A batcher that has sent one push and waits for the answer.
    private func onItsWay() throws -> (PushBatcher, PushBatcher.Wave) {
        var batcher = PushBatcher()
        _ = batcher.add([push(7)])
        let wave = batcher.leave()
        return (batcher, try #require(wave))
    }

    @Test(
        "A lone push leaves at once; what comes while it is on its way waits, and leaves together")
    func waves() throws {
        var (batcher, lone) = try onItsWay()
        #expect(lone.submissions == 0..<1 && lone.pushes.map(\.id) == [7])
        let (first, second) = (batcher.add([push(100), push(101)]), batcher.add([push(102)]))
        #expect(first == 1 && second == 2)
        let early = batcher.leave()
        #expect(!batcher.isReady && early == nil)
        batcher.answer(0)
        #expect(batcher.isReady && batcher.lingersAfter == nil, "two of three are most")
        let (wave, rest) = (batcher.leave(), batcher.leave())
        #expect(wave?.submissions == 1..<3)
        #expect(wave?.pushes.map(\.id) == [100, 101, 102])
        #expect(rest == nil, "nothing is left")
    }

    @Test("A wave is on its way until its last answer; answers to nobody do not matter")
    func answers() throws {
        var (batcher, lone) = try onItsWay()
        _ = (batcher.add([push(1)]), batcher.add([push(2)]))
        batcher.answer(9_999)
        #expect(!batcher.isReady)
        batcher.answer(lone.submissions.lowerBound)
        let wave = batcher.leave()
        #expect(wave?.submissions == 1..<3)
        for id in 3..<7 as Range<UInt64> { _ = batcher.add([push(id)]) }
        batcher.answer(1)
        #expect(!batcher.isReady, "one is not answered")
        batcher.answer(2)
        #expect(batcher.isReady)
    }

    /// A batcher whose wave of five submissions was answered while a sixth waits.
    private func answeredFive() -> (PushBatcher, PushBatcher.Wave?) {
        var batcher = PushBatcher()
        for id in 0..<5 as Range<UInt64> { _ = batcher.add([push(id)]) }
        let wave = batcher.leave()
        _ = batcher.add([push(5)])
        for submission in 0..<5 {
            #expect(batcher.lingersAfter == nil)
            batcher.answer(submission)
        }
        return (batcher, wave)
    }

    @Test(
        "After its answers the next wave lingers until four of five who pushed stand in line again")
    func lingering() {
        var (batcher, wave) = answeredFive()
        #expect(batcher.lingersAfter == wave?.submissions)
        for id in 6..<8 as Range<UInt64> {
            _ = batcher.add([push(id)])
            let early = batcher.leave()
            #expect(!batcher.isReady && early == nil)
        }
        _ = batcher.add([push(8)])
        #expect(batcher.isReady && batcher.lingersAfter == nil, "four of six")
        let next = batcher.leave()
        #expect(next?.submissions == 5..<9)
    }

    @Test("A wave lingers for a moment only; the end of an earlier wave's moment does not matter")
    func lingersNoLonger() throws {
        var (batcher, wave) = answeredFive()
        batcher.endLinger(after: 3..<4)
        #expect(!batcher.isReady)
        batcher.endLinger(after: try #require(wave).submissions)
        #expect(batcher.isReady && batcher.lingersAfter == nil)
        let next = batcher.leave()
        #expect(next?.submissions == 5..<6)
        batcher.answer(5)
        _ = batcher.add([push(6)])
        #expect(batcher.isReady, "who pushes alone waits for nobody")
    }

    @Test("A wave that has had its time holds nobody up, and its late answers are nobody's")
    func expiry() throws {
        var (batcher, lone) = try onItsWay()
        _ = batcher.add([push(1)])
        batcher.expire(lone.submissions)
        let second = batcher.leave()
        #expect(second != nil)
        _ = batcher.add([push(2)])
        batcher.answer(0)
        batcher.expire(lone.submissions)
        let third = batcher.leave()
        #expect(third == nil, "the second is on its way")
        batcher.answer(1)
        #expect(batcher.isReady)
    }

    @Test("They wait up to a number and a size; one more is refused")
    func bounds() {
        var many = PushBatcher()
        let numbers = (0...GatewayLimits.pushesWaitingMax).map { _ in many.add([push(1)]) }
        #expect(numbers == (0..<GatewayLimits.pushesWaitingMax).map { $0 } + [nil])
        var large = PushBatcher()
        let quarter = GatewayLimits.pushBytesWaitingMax / 4
        let sizes = [quarter, quarter, quarter, quarter, 1]
        #expect(sizes.map { large.add([push(1, bytes: $0)]) } == [0, 1, 2, 3, nil])
    }
}
