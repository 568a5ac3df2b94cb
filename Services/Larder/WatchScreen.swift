import Foundation
import ListCRDT
import ReplicaStore

/// The output of `larder watch`. A terminal shows the list itself with the latest changes below;
/// otherwise each change is one line.
actor WatchScreen {
    private static let changesShown = 10
    /// How many changes of the server's history are read to find out who made a change.
    private static let historyMax = 100

    private let watch: ListWatch
    private let json: Bool
    private var lines: [ListWatch.Line] = []
    private var trouble: String?

    init(_ store: ReplicaStore, _ list: DocumentID, json: Bool) async throws {
        self.json = json
        watch = try await ListWatch(store, list) {
            // If the server cannot be asked, “somebody” made the change.
            (try? await store.history(of: list, limit: WatchScreen.historyMax))?.changes ?? []
        }
        draw()
    }

    /// Shows what has changed since the last call.
    func look(after live: LiveMessage.Change? = nil) async throws {
        let before = watch.view
        let news = try await watch.look(after: live)
        for line in news { show(line) }
        if !news.isEmpty || watch.view != before { draw() }
    }

    /// Shows why the list is not live, or that it is live if `trouble` is nil.
    func note(_ trouble: String?) {
        guard trouble != self.trouble else { return }
        self.trouble = trouble
        if !Terminal.isInteractive || json {
            Terminal.err("larder: \(trouble ?? "live")")
        }
        draw()
    }

    private func show(_ line: ListWatch.Line) {
        lines = (lines + [line]).suffix(Self.changesShown)
        if json {
            Terminal.data((try? JSONText.write(line, pretty: false)) ?? "")
        } else if !Terminal.isInteractive {
            Terminal.out("\(Self.words(line))")
        }
    }

    private static func words(_ line: ListWatch.Line) -> String {
        "\(Terminal.time(line.at))  \(line.by ?? "somebody")  \(line.item.map { "\($0): " } ?? "")\(line.what)"
    }

    private func draw() {
        guard Terminal.isInteractive, !json else { return }
        let state = trouble.map { Terminal.yellow("not live: \($0)") } ?? Terminal.green("live")
        let below = lines.map { Terminal.dim(Self.words($0)) }
        let picture = ([ListPicture.draw(watch.view), ""] + below + [state]).joined(separator: "\n")
        Terminal.draw("\u{1B}[H\u{1B}[2J\(picture)\n")
    }
}
