import Foundation
import LarderKit
import ReplicaStore

/// The output of `larder watch`. A terminal shows the list itself with the latest changes below;
/// otherwise each change is one line.
actor WatchScreen {
    private static let changesShown = 10

    private let follower: ListFollower
    private let json: Bool
    private var lines: [ListWatch.Line] = []
    private var trouble: String?

    init(_ follower: ListFollower, json: Bool) { (self.follower, self.json) = (follower, json) }

    func show(_ event: ListFollower.Event) {
        switch event {
        case .changed(let news):
            for line in news { show(line) }
            draw()
        case .synced(let report): report.tell()
        case .live: note(nil)
        case .trouble(let error): note(error.description)
        }
    }

    /// Shows why the list is not live, or that it is live if `trouble` is nil.
    private func note(_ trouble: String?) {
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

    func draw() {
        guard Terminal.isInteractive, !json else { return }
        let state = trouble.map { Terminal.yellow("not live: \($0)") } ?? Terminal.green("live")
        let below = lines.map { Terminal.dim(Self.words($0)) }
        let picture = ([ListPicture.draw(follower.view), ""] + below + [state]).joined(
            separator: "\n")
        Terminal.draw("\u{1B}[H\u{1B}[2J\(picture)\n")
    }
}
