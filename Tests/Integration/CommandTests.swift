import Foundation
import TestStack
import TestSupport
import Testing

extension Integration.OnSharedStack {
    @Suite("What commands find, and what they print")
    struct CommandTests {
        @Test(
            "What was made elsewhere a moment ago a command finds at the server; offline it says that it could not ask"
        )
        func lookup() async throws {
            try await SharedStack.run { stack, names in
                try await stack.sharedList("Groceries", of: names)
                let login = try await stack.larder(
                    "login", names.ana, as: "\(names.ana)'s other device",
                    environment: ["LARDER_PASSWORD": "a password of \(names.ana)"])
                #expect(login.status == 0, "\(login.errors)")
                try await stack.larder("add", "Groceries", "apples", "--target", "6", as: names.ana)
                let taken = try await stack.larder(
                    "take", "Groceries", "apples", "2", as: names.bob)
                #expect(taken.status == 0 && taken.output.contains("4 left"), "\(taken)")

                try await stack.larder("new", "Party", as: names.ana)
                let added = try await stack.larder(
                    "add", "Party", "cake", as: "\(names.ana)'s other device")
                #expect(added.status == 0, "\(added.errors)")
                try await stack.larder("new", "Moving house", as: names.ana)
                let shown = try await stack.larder(
                    "show", "Moving house", as: "\(names.ana)'s other device")
                #expect(shown.status == 0, "\(shown.errors)")

                let unknown = try await stack.larder("check", "Groceries", "plums", as: names.bob)
                #expect(unknown.status == 1 && !unknown.errors.contains("asked"), "\(unknown)")
                try await stack.end("gateway", SIGTERM)
                let unasked = try await stack.larder("check", "Groceries", "plums", as: names.bob)
                #expect(
                    unasked.status == 75
                        && unasked.errors.contains("The server could not be asked"),
                    "\(unasked)")
                let offline = try await stack.larder(
                    "check", "Groceries", "plums", "--offline", as: names.bob)
                #expect(
                    offline.status == 1 && offline.errors.contains("The server was not asked"),
                    "\(offline)")
            }
        }

        @Test("Items are moved and copied to another list, and stay if it is put into the trash")
        func transfer() async throws {
            try await SharedStack.run { stack, names in
                try await stack.sharedList("Groceries", of: names)
                try await stack.larder("new", "Party", as: names.ana)
                try await stack.larder(
                    "add", "Groceries", "2 kg apples", "jam", "tea", as: names.bob)
                func transfer(_ item: String, _ flag: String) async throws -> String {
                    let done = try await stack.larder(
                        "transfer", "Groceries", item, "--to", "Party", flag, as: names.ana)
                    #expect(done.status == 0, "\(done)")
                    return done.output
                }
                #expect(try await transfer("apples", "--json").contains("shards"))
                #expect(try await transfer("jam", "--copy").contains("copied jam to Party"))
                #expect(try await transfer("tea", "--offline").contains("waiting"))
                let party = try await stack.larder("show", "Party", as: names.ana).output
                #expect(["apples", "jam", "tea"].allSatisfy(party.contains), "\(party)")
                let trashed = try await stack.larder("trash", "Party", as: names.ana)
                #expect(trashed.errors.contains("Not moved") && trashed.errors.contains("tea"))
                try await stack.larder("sync", as: names.bob)
                let left = try await stack.larder("show", "Groceries", as: names.bob).output
                #expect(left.contains("jam") && left.contains("tea") && !left.contains("apples"))
                for (target, status) in [("Party", 1), ("Groceries", 2), ("Nowhere", 1)] {
                    let refused = try await stack.larder(
                        "transfer", "Groceries", "jam", "--to", target, as: names.ana)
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
            try await SharedStack.run { stack, names in
                try await stack.sharedList("Groceries", of: names)
                try await stack.larder("add", "Groceries", "milk", "--offline", as: names.bob)
                try await stack.larder(
                    "members", "Groceries", "--member", names.bob, "--role", "viewer", as: names.ana
                )
                // A gateway remembers roles for two seconds. A new one has nothing to remember, so
                // it knows at once that Bob may only look.
                try await stack.end("gateway", SIGTERM)
                try stack.start("gateway")
                try await stack.awaitReady("gateway")
                try await stack.settle(names.bob)
                let status = try await stack.larder("status", as: names.bob).output
                #expect(status.contains("milk"), "\(status)")

                try await stack.larder(
                    "members", "Groceries", "--member", names.bob, "--role", "editor", as: names.ana
                )
                try await stack.settle(names.bob)
                try await eventually(within: .seconds(20), "an edit is said to be saved") {
                    let added = try await stack.larder("add", "Groceries", "tea", as: names.bob)
                    return added.output.contains("on 2 of 3 shards")
                }
            }
        }

        @Test(
            "Chores: who does them and when; what repeats comes back; today's are shown of all lists"
        )
        func chores() async throws {
            try await SharedStack.run { stack, names in
                try await stack.sharedList("Chores", of: names)
                let added = try await stack.larder(
                    "add", "Chores", "bins", "--due", "today", "--every", "2 weeks", "--assign",
                    names.bob, as: names.ana)
                #expect(added.status == 0, "\(added.errors)")
                try await stack.larder(
                    "add", "Chores", "taxes", "--due", "2001-02-03", as: names.ana)
                try await stack.settle(names.bob)
                let due = try await stack.larder("today", as: names.bob).output.split(
                    separator: "\n")
                #expect(due.count == 2 && due.first == "2001-02-03  taxes  Chores", "\(due)")
                #expect(due.last?.hasSuffix("  bins  Chores · @\(names.bob)") == true, "\(due)")

                let checked = try await stack.larder("check", "Chores", "bins", as: names.bob)
                    .output
                #expect(checked.hasPrefix("checked bins (due again on "), "\(checked)")
                try await stack.larder(
                    "edit", "Chores", "taxes", "--target", "2", "--unit", "forms", as: names.bob)
                let taken = try await stack.larder("take", "Chores", "taxes", as: names.bob).output
                #expect(taken.contains("1 left (counted in forms)"), "\(taken)")
                try await stack.larder(
                    "edit", "Chores", "taxes", "--due", "", "--target", "0", as: names.bob)
                #expect(
                    try await stack.larder("today", as: names.bob).output == "Nothing is due.\n")
                let shown = try await stack.larder("show", "Chores", as: names.bob).output
                #expect(
                    shown.contains("✓ bins @\(names.bob), due 2")
                        && shown.contains(", every 2 weeks"))
                #expect(shown.contains("○ taxes\n"), "\(shown)")

                let unknown = try await stack.larder(
                    "add", "Chores", "windows", "--assign", "eve", as: names.ana)
                #expect(unknown.status == 1 && unknown.errors.contains("no member “eve”"))
                let never = try await stack.larder(
                    "add", "Chores", "windows", "--due", "never", as: names.ana)
                #expect(never.status == 2 && never.errors.contains("--due is a date"))
            }
        }

        @Test("What two people ask for again at once is shown as one amount, not as a sum")
        func twins() async throws {
            try await SharedStack.run { stack, names in
                try await stack.sharedList("Shop", of: names)
                try await stack.larder("add", "Shop", "4 pears", as: names.ana)
                try await stack.larder("check", "Shop", "pears", as: names.ana)
                try await stack.settle(names.bob)
                for person in [names.ana, names.bob] {
                    try await stack.larder("add", "Shop", "pears", "--offline", as: person)
                }
                for person in [names.ana, names.bob, names.ana] { try await stack.settle(person) }
                try await stack.larder("add", "Shop", "2 pears", as: names.ana)
                let shown = try await stack.larder("show", "Shop", as: names.ana).output
                #expect(shown.contains("○ pears (0 of 6)"), "\(shown)")
                let sums = [
                    "4 (\(names.ana)) or 4 (\(names.bob)) + 2 (\(names.ana))",
                    "4 (\(names.bob)) or 4 (\(names.ana)) + 2 (\(names.ana))",
                ]
                #expect(sums.contains { shown.contains($0) }, "\(shown)")
            }
        }

        @Test("A template and an archived list are marked among lists of the same name")
        func places() async throws {
            try await SharedStack.run { stack, names in
                try await stack.register(names.ana)
                let file = stack.directory.file("week.json")
                for place in ["template", "archived", "pinned"] {
                    let list =
                        #"{"name": "Week", "\#(place)": true, "items": [{"name": "\#(place)"}]}"#
                    try #"{"lists": [\#(list)]}"#.write(to: file, atomically: true, encoding: .utf8)
                    let made = try await stack.larder("import", file.path, as: names.ana)
                    #expect(made.output.hasPrefix("1 list with 1 item in "), "\(made)")
                }
                let lines = try await stack.larder("lists", as: names.ana).output.split(
                    separator: "\n")
                #expect(
                    lines.sorted()
                        == ["", " · archived", " · template"].map { "Week  1 of 1 open\($0)" })
                #expect(
                    try await stack.patiently("rm", "Week", "pinned", as: names.ana).errors == "")
                try await stack.larder("rename", "Week", "Now", as: names.ana)
                let asked = try await stack.larder("add", "Week", "tea", as: names.ana).errors
                let line = try #require(
                    asked.split(separator: "\n").first { $0.contains("template") })
                let id = String(line.split(separator: " ")[0])
                let added = try await stack.patiently("add", id, "tea", as: names.ana)
                #expect(added.errors == "larder: this list is a template.\n")
            }
        }

        @Test("A token that begins with a dash is not taken for an option")
        func dashedToken() async throws {
            try await SharedStack.run { stack, names in
                try await stack.register(names.bob)
                for letter in ["h", "A", "-"] {
                    let refused = try await stack.larder(
                        "join", "-\(letter)" + String(repeating: "A", count: 41), as: names.bob)
                    #expect(
                        refused.status == 1 && !refused.output.contains("USAGE"),
                        "a token may begin with a dash: \(refused)")
                }
            }
        }

        @Test("The help names a role by its word")
        func roleHelp() async throws {
            let help = try await CommandResult.of(
                Programs.path("larder"), ["share", "--help"], environment: [:])
            let words = help.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            #expect(words.contains("default: editor"), "\(words)")
        }
    }
}
