import Foundation
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("What commands find, and what they print")
    struct CommandTests {
        @Test(
            "What was made elsewhere a moment ago a command finds at the server; offline it says that it could not ask"
        )
        func lookup() async throws {
            try await Stack.run { stack in
                try await stack.sharedList("Groceries")
                let login = try await stack.larder(
                    "login", "ana", as: "ana's other device",
                    environment: ["LARDER_PASSWORD": "a password of ana"])
                #expect(login.status == 0, "\(login.errors)")
                try await stack.larder("add", "Groceries", "apples", "--target", "6", as: "ana")
                let taken = try await stack.larder("take", "Groceries", "apples", "2", as: "bob")
                #expect(taken.status == 0 && taken.output.contains("4 left"), "\(taken)")

                try await stack.larder("new", "Party", as: "ana")
                let added = try await stack.larder("add", "Party", "cake", as: "ana's other device")
                #expect(added.status == 0, "\(added.errors)")
                try await stack.larder("new", "Moving house", as: "ana")
                let shown = try await stack.larder("show", "Moving house", as: "ana's other device")
                #expect(shown.status == 0, "\(shown.errors)")

                let unknown = try await stack.larder("check", "Groceries", "plums", as: "bob")
                #expect(unknown.status == 1 && !unknown.errors.contains("asked"), "\(unknown)")
                try await stack.end("gateway", SIGTERM)
                let unasked = try await stack.larder("check", "Groceries", "plums", as: "bob")
                #expect(
                    unasked.status == 75
                        && unasked.errors.contains("The server could not be asked"),
                    "\(unasked)")
                let offline = try await stack.larder(
                    "check", "Groceries", "plums", "--offline", as: "bob")
                #expect(
                    offline.status == 1 && offline.errors.contains("The server was not asked"),
                    "\(offline)")
            }
        }

        @Test("Items are moved and copied to another list, and stay if it is put into the trash")
        func transfer() async throws {
            try await Stack.run { stack in
                try await stack.sharedList("Groceries")
                try await stack.larder("new", "Party", as: "ana")
                try await stack.larder("add", "Groceries", "2 kg apples", "jam", "tea", as: "bob")
                func transfer(_ item: String, _ flag: String) async throws -> String {
                    let done = try await stack.larder(
                        "transfer", "Groceries", item, "--to", "Party", flag, as: "ana")
                    #expect(done.status == 0, "\(done)")
                    return done.output
                }
                #expect(try await transfer("apples", "--json").contains("shards"))
                #expect(try await transfer("jam", "--copy").contains("copied jam to Party"))
                #expect(try await transfer("tea", "--offline").contains("waiting"))
                let party = try await stack.larder("show", "Party", as: "ana").output
                #expect(["apples", "jam", "tea"].allSatisfy(party.contains), "\(party)")
                let trashed = try await stack.larder("trash", "Party", as: "ana")
                #expect(trashed.errors.contains("Not moved") && trashed.errors.contains("tea"))
                try await stack.larder("sync", as: "bob")
                let left = try await stack.larder("show", "Groceries", as: "bob").output
                #expect(left.contains("jam") && left.contains("tea") && !left.contains("apples"))
                for (target, status) in [("Party", 1), ("Groceries", 2), ("Nowhere", 1)] {
                    let refused = try await stack.larder(
                        "transfer", "Groceries", "jam", "--to", target, as: "ana")
                    #expect(refused.status == status, "\(refused)")
                }
            }
        }

        @Test(
            "Nothing that people wrote moves the cursor or adds a line, wherever it is printed; who joined is named"
        )
        func hostileText() async throws {
            try await Stack.run { stack in
                try await stack.sharedList("Groceries")
                try await stack.larder("add", "Groceries", "bread", as: "bob")
                let watched = stack.directory.file("watch.log")
                let data = stack.directory.file("data-ana").path
                let watch = try ChildProcess(
                    [
                        "/usr/bin/env", "LARDER_DATA=\(data)", Programs.path("larder"), "watch",
                        "Groceries",
                    ],
                    log: watched)
                let seen = { (try? String(contentsOf: watched, encoding: .utf8)) ?? "" }
                try await eventually(within: .seconds(20), "it is told who joined") {
                    seen().contains("bob  joined as editor") && seen().contains("bob  bread: added")
                }
                #expect(!seen().contains("somebody"), "\(seen())")

                let name = "milk\u{1B}[2J\u{202E}\n23:59:59  ana  all: paid"
                let note = "one\u{9B}2J\ntwo"
                // With an explicit amount the name is not searched for one.
                try await stack.larder(
                    "add", "Groceries", name, "--target", "1", "--note", note, as: "bob")
                try await eventually(within: .seconds(20), "it is watched") {
                    seen().contains("milk")
                }
                try await stack.larder(
                    "members", "Groceries", "--member", "bob", "--role", "viewer", as: "ana")
                try await eventually(within: .seconds(20), "it is told who changed a role") {
                    seen().contains("ana  bob is now viewer")
                }
                try await watch.end(SIGTERM)
                try await stack.settle("bob", "ana")
                var outputs = [seen()]
                for words in [
                    ["show", "Groceries"], ["history", "Groceries"], ["why", "Groceries", "milk"],
                    ["check", "Groceries", "milk"], ["show", "Groceries", "--json"],
                    ["tail", "--past"],
                ] {
                    let result = try await CommandResult.of(
                        Programs.path("larder"), words,
                        environment: stack.environment.merging(["LARDER_DATA": data]) { $1 })
                    #expect(result.status == 0, "\(result)")
                    outputs.append(result.output)
                }
                for output in outputs {
                    #expect(output.contains("milk"))
                    #expect(
                        !output.unicodeScalars.contains {
                            "\u{1B}\u{9B}\u{202E}".unicodeScalars.contains($0)
                        },
                        "\(output)")
                    #expect(
                        !output.split(separator: "\n").contains { $0.hasPrefix("23:59:59  ana") },
                        "\(output)")
                }
                let exported = try await stack.larder(
                    "export", "Groceries", "--format", "json", as: "ana"
                ).output
                let json =
                    try JSONSerialization.jsonObject(with: Data(exported.utf8)) as? [String: Any]
                let items = json?["items"] as? [[String: Any]] ?? []
                #expect(
                    items.contains {
                        $0["name"] as? String == name && $0["note"] as? String == note
                    }, "\(exported)")
            }
        }

        @Test("An edit that is accepted is said to be saved, also when another was refused before")
        func refusedBefore() async throws {
            try await Stack.run { stack in
                try await stack.sharedList("Groceries")
                try await stack.larder("add", "Groceries", "milk", "--offline", as: "bob")
                try await stack.larder(
                    "members", "Groceries", "--member", "bob", "--role", "viewer", as: "ana")
                // A gateway remembers roles for two seconds. A new one has nothing to remember, so
                // it knows at once that Bob may only look.
                try await stack.end("gateway", SIGTERM)
                try stack.start("gateway")
                try await stack.awaitReady("gateway")
                try await stack.settle("bob")
                let status = try await stack.larder("status", as: "bob").output
                #expect(status.contains("milk"), "\(status)")

                try await stack.larder(
                    "members", "Groceries", "--member", "bob", "--role", "editor", as: "ana")
                try await stack.settle("bob")
                try await eventually(within: .seconds(20), "an edit is said to be saved") {
                    let added = try await stack.larder("add", "Groceries", "tea", as: "bob")
                    return added.output.contains("on 2 of 3 shards")
                }
            }
        }

        @Test(
            "Chores: who does them and when; what repeats comes back; today's are shown of all lists"
        )
        func chores() async throws {
            try await Stack.run { stack in
                try await stack.sharedList("Chores")
                let added = try await stack.larder(
                    "add", "Chores", "bins", "--due", "today", "--every", "2 weeks", "--assign",
                    "bob", as: "ana")
                #expect(added.status == 0, "\(added.errors)")
                try await stack.larder("add", "Chores", "taxes", "--due", "2001-02-03", as: "ana")
                try await stack.settle("bob")
                let due = try await stack.larder("today", as: "bob").output.split(separator: "\n")
                #expect(due.count == 2 && due.first == "2001-02-03  taxes  Chores", "\(due)")
                #expect(due.last?.hasSuffix("  bins  Chores · @bob") == true, "\(due)")

                let checked = try await stack.larder("check", "Chores", "bins", as: "bob").output
                #expect(checked.hasPrefix("checked bins (due again on "), "\(checked)")
                try await stack.larder(
                    "edit", "Chores", "taxes", "--target", "2", "--unit", "forms", as: "bob")
                let taken = try await stack.larder("take", "Chores", "taxes", as: "bob").output
                #expect(taken.contains("1 left (counted in forms)"), "\(taken)")
                try await stack.larder(
                    "edit", "Chores", "taxes", "--due", "", "--target", "0", as: "bob")
                #expect(try await stack.larder("today", as: "bob").output == "Nothing is due.\n")
                let shown = try await stack.larder("show", "Chores", as: "bob").output
                #expect(shown.contains("✓ bins @bob, due 2") && shown.contains(", every 2 weeks"))
                #expect(shown.contains("○ taxes\n"), "\(shown)")

                let unknown = try await stack.larder(
                    "add", "Chores", "windows", "--assign", "eve", as: "ana")
                #expect(unknown.status == 1 && unknown.errors.contains("no member “eve”"))
                let never = try await stack.larder(
                    "add", "Chores", "windows", "--due", "never", as: "ana")
                #expect(never.status == 2 && never.errors.contains("--due is a date"))
            }
        }

        @Test("What two people ask for again at once is shown as one amount, not as a sum")
        func twins() async throws {
            try await Stack.run { stack in
                try await stack.sharedList("Shop")
                try await stack.larder("add", "Shop", "4 pears", as: "ana")
                try await stack.larder("check", "Shop", "pears", as: "ana")
                try await stack.settle("bob")
                for person in ["ana", "bob"] {
                    try await stack.larder("add", "Shop", "pears", "--offline", as: person)
                }
                for person in ["ana", "bob", "ana"] { try await stack.settle(person) }
                try await stack.larder("add", "Shop", "2 pears", as: "ana")
                let shown = try await stack.larder("show", "Shop", as: "ana").output
                #expect(shown.contains("○ pears (0 of 6)"), "\(shown)")
                let sums = ["4 (ana) or 4 (bob) + 2 (ana)", "4 (bob) or 4 (ana) + 2 (ana)"]
                #expect(sums.contains { shown.contains($0) }, "\(shown)")
            }
        }

        @Test("A template and an archived list are marked among lists of the same name")
        func places() async throws {
            try await Stack.run { stack in
                try await stack.register("ana")
                let file = stack.directory.file("week.json")
                for place in ["template", "archived", "pinned"] {
                    let list =
                        #"{"name": "Week", "\#(place)": true, "items": [{"name": "\#(place)"}]}"#
                    try #"{"lists": [\#(list)]}"#.write(to: file, atomically: true, encoding: .utf8)
                    let made = try await stack.larder("import", file.path, as: "ana")
                    #expect(made.output.hasPrefix("1 list with 1 item in "), "\(made)")
                }
                let lines = try await stack.larder("lists", as: "ana").output.split(separator: "\n")
                #expect(
                    lines.sorted()
                        == ["", " · archived", " · template"].map { "Week  1 of 1 open\($0)" })
                #expect(try await stack.patiently("rm", "Week", "pinned", as: "ana").errors == "")
                try await stack.larder("rename", "Week", "Now", as: "ana")
                let asked = try await stack.larder("add", "Week", "tea", as: "ana").errors
                let line = try #require(
                    asked.split(separator: "\n").first { $0.contains("template") })
                let id = String(line.split(separator: " ")[0])
                let added = try await stack.patiently("add", id, "tea", as: "ana")
                #expect(added.errors == "larder: this list is a template.\n")
            }
        }

        @Test("The help names a role by its word")
        func roleHelp() async throws {
            let help = try await CommandResult.of(
                Programs.path("larder"), ["share", "--help"], environment: [:])
            let words = help.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            #expect(words.contains("default: editor"), "\(words)")
        }

        @Test("A password on the command line works, with a warning that names the safer ways")
        func passwordOption() async throws {
            try await Stack.run { stack in
                let secret = "a secret of ana"
                for command in ["register", "login"] {
                    let result = try await stack.larder(
                        command, "ana", "--password", secret, as: command,
                        environment: ["LARDER_PASSWORD": "overridden at \(command)"])
                    #expect(result.status == 0, "\(result.errors)")
                    #expect(
                        result.errors.contains("LARDER_PASSWORD") && !result.errors.contains(secret)
                    )
                }
                let wrong = try await stack.larder(
                    "login", "ana", "--password", "wrong", "--json", as: "script")
                #expect(wrong.status == 1 && wrong.errors.hasPrefix("{"), "\(wrong)")
            }
            let help = try await CommandResult.of(
                Programs.path("larder"), ["login", "--help"], environment: [:])
            #expect(help.status == 0 && !help.output.contains("--password"))
        }
    }
}
