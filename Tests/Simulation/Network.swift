internal import Ring
internal import TestSupport

struct Message {
    var from: Node
    var to: Node
    var kind: MessageKind
    var part: MessagePart
    /// Of the router that sends it.
    var epoch: UInt64 = 0
    var sentAt: UInt64 = 0

    /// A hash of all but the message's own id, which would change with every step left out.
    var mark: UInt64 {
        var digest = Digest()
        digest.add(from.code << 8 | to.code)
        digest.add(part.trace)
        digest.add(kind.rawValue.utf8)
        digest.add(part.payload)
        return digest.value
    }
}

extension Node {
    fileprivate var code: UInt64 {
        switch self {
        case .device(let number): UInt64(number)
        case .router(let number): 32 + UInt64(number)
        case .shard(let number): 64 + UInt64(number)
        }
    }
}

/// Decides when a message arrives, how often, and whether at all.
struct Network {
    private let seed: UInt64
    private var faults: [(fault: Step.Fault, until: UInt64)] = []

    init(seed: UInt64) { self.seed = seed }

    mutating func suffer(_ fault: Step.Fault, until: UInt64) { faults.append((fault, until)) }

    mutating func heal() { faults = [] }

    /// After how many milliseconds the message arrives, once for each time that it does.
    func delays(of message: Message, mark: UInt64, now: UInt64) -> [UInt64] {
        var dice = SeededRandom(seed: seed ^ mark)
        var delays = [1 + UInt64(dice.below(4))]
        for (fault, until) in faults where until > now {
            switch fault {
            case .loss(let percent): if dice.below(100) < percent { return [] }
            case .cut(let node): if node == message.from || node == message.to { return [] }
            case .slowness(let milliseconds):
                if dice.below(4) == 0 { delays[0] += UInt64(dice.below(milliseconds)) }
            case .repetition(let percent):
                if dice.below(100) < percent { delays.append(delays[0] + UInt64(dice.below(900))) }
            case .slowOrders
            where message.kind == .change || message.kind == .apply && dice.below(3) == 0:
                delays[0] += 40 + UInt64(dice.below(30))
            default: break
            }
        }
        return delays
    }
}
