import ArgumentParser
import Foundation
import ListCRDT
import ReplicaStore

extension LinkAnswer {
    var words: String {
        (role == Role.editor.word ? "edit the list" : "view the list")
            + (expiresAt.map { " until \(Terminal.date($0.milliseconds))" } ?? "")
    }
}

struct LinksCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "links",
        abstract: "Show the links with which anyone can use a list, or revoke one.")
    @OptionGroup var device: DeviceOptions
    @Argument(help: "The list.") var list: String
    @Option(help: ArgumentHelp("End this link, also for its guests.", valueName: "id"))
    var revoke: String?

    func run() async throws {
        let copy = try await LocalCopy(device, pulling: .named([list]))
        let store = copy.store
        let id = try await copy.list(named: list, to: revoke == nil ? .use : .remove)
        try await store.deliver()
        var links = try await store.links(of: id)
        if let revoke {
            let named = links.filter { !revoke.isEmpty && $0.id.hasPrefix(revoke) }
            guard named.count == 1, let link = EntryID(hex: named[0].id) else {
                throw DeviceError.refused(
                    "link_not_found", "“\(revoke)” does not name one link. See: larder links LIST")
            }
            try await store.revokeLink(link, of: id)
            try await copy.pullAgain([id])
            links.removeAll { $0.id == link.hex }
        }
        let lines: [TerminalText] = links.map { link in
            let who = link.closed == true ? "admits nobody new; its guests" : "anyone"
            return
                """
                \(link.id.prefix(8))  \(who) can \(link.words), \(counted(link.guests, "guest")), \
                made \(Terminal.date(link.createdAt.milliseconds))
                """
        }
        try device.write(
            ["links": links],
            lines.isEmpty ? "No link leads to this list." : lines.joined(separator: "\n"))
    }
}

struct UsersLinksCommand: AsyncParsableCommand {
    enum Choice: String, CaseIterable, ExpressibleByArgument { case on, off }

    static let configuration = CommandConfiguration(
        commandName: "links",
        abstract: "See or decide whether lists may be shared with anyone who has a link.")
    @OptionGroup var options: AdministratorOptions
    @Argument(help: "While it is off, existing links do not work either.") var choice: Choice?

    func run() async throws {
        let administration = try await options.administration()
        let settings =
            if let choice { try await administration.set(links: choice == .on) } else {
                try await administration.settings()
            }
        let isOn = settings.links
        try options.device.write(
            ["links": isOn],
            isOn ? "Owners may share lists by a link." : "No list can be used by a link.")
    }
}
