/// The results of a run: figures with units, peers and goals, by section and in the order in which
/// they were added; and plots.
struct Report: Sendable, Encodable {
    struct Section: Sendable, Encodable {
        let name: String
        var figures: [Figure] = []
        /// Sentences that say what exactly was measured, and how.
        var notes: [String] = []
        var plots: [Plot] = []
    }

    /// The version of the JSON format. To be raised when its keys change.
    let form = 1
    let machine: Machine
    private(set) var sections: [Section] = []

    init(machine: Machine = Machine()) {
        self.machine = machine
    }

    /// Adds a figure, unless its value is not finite.
    mutating func add(
        section: String, label: String, value: Double, unit: String, peer peers: Peer...,
        goal goals: Goal...
    ) {
        add(
            section: section,
            Figure(label: label, value: value, unit: unit, peers: peers, goals: goals))
    }

    mutating func add(section: String, _ figure: Figure) {
        guard figure.value.isFinite else { return }
        sections[index(of: section)].figures.append(figure)
    }

    /// Adds the rate of a load and its usual quantiles, each in a row of its own.
    mutating func add(
        section: String, label: String, rate: Double, of what: String, times: Distribution
    ) {
        add(section: section, label: label, value: rate, unit: "\(what)/s")
        for (name, share) in [("p50", 0.5), ("p99", 0.99), ("p99.9", 0.999)] {
            add(
                section: section, label: "\(label), \(name)", value: times.quantile(share),
                unit: "ms")
        }
    }

    mutating func note(section: String, _ text: String) {
        sections[index(of: section)].notes.append(text)
    }

    mutating func plot(section: String, _ plot: Plot) {
        sections[index(of: section)].plots.append(plot)
    }

    /// The value of a figure that was added before, for comparison with a later one.
    func value(section: String, label: String) -> Double? {
        figure(section: section, label: label)?.value
    }

    func figure(section: String, label: String) -> Figure? {
        sections.first { $0.name == section }?.figures.first { $0.label == label }
    }

    private mutating func index(of section: String) -> Int {
        if let index = sections.firstIndex(where: { $0.name == section }) { return index }
        sections.append(Section(name: section))
        return sections.count - 1
    }

    private enum CodingKeys: CodingKey { case form, machine, sections }
}

/// One measured number.
struct Figure: Sendable {
    let label: String
    let value: Double
    let unit: String
    let peers: [Peer]
    let goals: [Goal]

    /// Whether the figure reaches all its goals. Nil if it has none.
    var isReached: Bool? { goals.isEmpty ? nil : goals.allSatisfy { $0.isReached(by: self) } }

    func ratio(to peer: Peer) -> Double { value / peer.value }
}

/// The same quantity, measured for another system in the same run and in the same unit.
struct Peer: Sendable {
    let name: String
    let value: Double

    init(_ name: String, _ value: Double) {
        self.name = name
        self.value = value
    }
}

/// A bound that a figure should keep. Times and rates have goals relative to peers only, since
/// absolute ones would say more about the machine than about Larder. Such a goal must hold for
/// every peer of the figure, unless it names an exception.
enum Goal: Sendable, CustomStringConvertible {
    case atMost(Double), atLeastOfPeer(Double), atMostOfPeer(Double)
    /// The name is that of a peer that need not be beaten.
    case lessThanPeers(but: String?)

    func isReached(by figure: Figure) -> Bool {
        let ratios = figure.peers.map(figure.ratio)
        return switch self {
        case .atMost(let bound): figure.value <= bound
        case .atLeastOfPeer(let share): !ratios.isEmpty && ratios.allSatisfy { $0 >= share }
        case .atMostOfPeer(let share): !ratios.isEmpty && ratios.allSatisfy { $0 <= share }
        case .lessThanPeers(let exception):
            figure.peers.contains { $0.name != exception }
                && figure.peers.allSatisfy { $0.name == exception || figure.ratio(to: $0) < 1 }
        }
    }

    var description: String {
        switch self {
        case .atMost(let bound): "≤ \(bound.readable)"
        case .atLeastOfPeer(let share): "≥ \(share.readable) × peer"
        case .atMostOfPeer(let share): "≤ \(share.readable) × peer"
        case .lessThanPeers(let exception): exception.map { "< peers but \($0)" } ?? "< peers"
        }
    }
}
