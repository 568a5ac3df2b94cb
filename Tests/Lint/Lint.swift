import Foundation

/// One line of the source that breaks a rule.
struct Finding: CustomStringConvertible, Equatable {
    let file: String
    let line: Int
    let rule: String

    var description: String { "\(file):\(line): \(rule)" }
}

/// A source file with what the rules look at.
struct SourceFile {
    /// The path within the project, for example `Shared/Cluster/Ring/Quorum/ReadQuorum.swift`.
    let path: String
    let lines: [String]

    init(path: String, text: String) {
        self.path = path
        lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    }

    /// The name of the module's folder: `Ring` for `Shared/Cluster/Ring/…`, and `Bridge` for
    /// `Services/Bridge/…`.
    var module: String {
        let folders = path.split(separator: "/").dropLast()
        let depth = folders.first == "Shared" ? 2 : 1
        return folders.count > depth ? String(folders[depth]) : ""
    }

    var imports: [(line: Int, module: String)] {
        lines.enumerated().compactMap { index, line in
            let words = line.split(separator: " ")
            guard let place = words.firstIndex(of: "import"), place <= 1, place + 1 < words.count,
                !line.hasPrefix(" ")
            else { return nil }
            return (index + 1, String(words[place + 1]))
        }
    }

    /// The indices of the lines that contain one of the words, in code or not. It is much faster than
    /// `code` and regular expressions, which then need to look at these lines only.
    func indices(mentioning words: [String]) -> [Int] {
        lines.indices.filter { index in words.contains { strstr(lines[index], $0) != nil } }
    }

    /// The line without its comment and without the contents of string literals.
    func code(_ index: Int) -> String {
        let line = lines[index]
        let bare = line.replacing(/"([^"\\]|\\.)*"/, with: "\"\"")
        return bare.firstRange(of: "//").map { String(bare[..<$0.lowerBound]) } ?? bare
    }
}

/// The rules that hold for every source file, as far as a program can check them.
enum Lint {
    static let fileLinesMax = 350
    static let functionLinesMax = 60

    /// Folders and files whose code is pure: it knows no clock, no randomness and no network. Each
    /// may import only the modules listed, besides the standard library.
    static let pure: [(path: String, imports: Set<String>)] = [
        ("Shared/Lists/ListCRDT/", []),
        ("Shared/Devices/SyncProtocol/", ["ListCRDT"]),
        ("Shared/Devices/ReplicaCore/", ["ListCRDT", "SyncProtocol"]),
        ("Shared/Cluster/Ring/", ["ListCRDT"]),
        ("Shared/Reading/PlainText/", []),
        ("Shared/Lists/ItemRules/", ["ListCRDT", "PlainText", "Synchronization"]),
        (
            "Shared/Lists/ListCommands/",
            ["ItemRules", "ListCRDT", "PlainText", "ReplicaCore", "TextReading"]
        ),
        ("Shared/Reading/TextReading/", ["ItemRules", "ListCRDT", "PlainText"]),
        ("Shared/Reading/ListFiles/", ["ItemRules", "ListCRDT", "PlainText", "TextReading"]),
        // Foundation for JSON and base64.
        ("Shared/Adapters/SocketIO/", ["Foundation"]),
        ("Services/RingRouter/RouterCore", ["HeapModule", "ListCRDT", "Ring"]),
        ("Services/RingRouter/Coordinator", ["Ring"]),
        ("Services/RingRouter/Decision", ["Ring"]),
        ("Services/RingRouter/StageRules", ["Ring"]),
        ("Services/Bridge/Presence/PresenceBoard", ["ListCRDT"]),
    ]
    /// The libraries of the services and of the command line. Only `larderd`, which runs the
    /// services, may import them; what two of them need belongs under `Shared`.
    static let programs: Set<String> = [
        "Gateway", "RingRouter", "StorageReplica", "SyncBatcher", "Bridge", "Larder",
    ]
    /// C libraries, each with the only module that may import it.
    static let owners = [
        "CHiredis": "Redis", "CLibPQ": "Postgres", "CLibZMQ": "ZeroMQ", "CMimalloc": "Launch",
        "CZlib": "Larder", "CExpat": "Gateway",
    ]

    static func findings(in file: SourceFile) -> [Finding] {
        imports(file) + traps(file) + unguarded(file) + metrics(file) + sizes(file)
    }

    private static func imports(_ file: SourceFile) -> [Finding] {
        file.imports.compactMap { line, module in
            if let pure = pure.first(where: { file.path.hasPrefix($0.path) }),
                !pure.imports.contains(module)
            {
                return Finding(
                    file: file.path, line: line, rule: "\(pure.path) must not import \(module)")
            }
            let program = module.hasPrefix("Gateway") ? "Gateway" : module
            if programs.contains(program), ![program, "Larderd"].contains(file.module) {
                return Finding(
                    file: file.path, line: line, rule: "only its own program may import \(module)")
            }
            if let owner = owners[module], owner != file.module {
                return Finding(
                    file: file.path, line: line, rule: "only \(owner) may import \(module)")
            }
            return nil
        }
    }

    /// Finds calls that end the program, which no input must be able to reach, and detached tasks.
    private static func traps(_ file: SourceFile) -> [Finding] {
        let banned = ["try!", "fatalError(", "preconditionFailure(", " as! ", "Task.detached"]
        return file.indices(mentioning: banned).flatMap { index in
            banned.filter(file.code(index).contains).map { word in
                Finding(
                    file: file.path, line: index + 1,
                    rule: "no \(word.trimmingCharacters(in: .whitespaces))")
            }
        }
    }

    /// The compiler does not check such declarations. Each must name, in a comment on its line,
    /// what guards the data.
    private static func unguarded(_ file: SourceFile) -> [Finding] {
        let unchecked = ["@unchecked Sendable", "nonisolated(unsafe)"]
        return file.indices(mentioning: unchecked).compactMap { index in
            guard unchecked.contains(where: file.code(index).contains) else { return nil }
            return file.lines[index].contains("  // guard: ")
                ? nil
                : Finding(file: file.path, line: index + 1, rule: "name the guard on the line")
        }
    }

    /// Finds metrics whose names lack the one form. It is `larder_<thing>_<unit>_total` for counters
    /// and `larder_<thing>_<unit>` for all others, in seconds and bytes. Things that are counted
    /// need no unit.
    private static func metrics(_ file: SourceFile) -> [Finding] {
        guard file.imports.contains(where: { $0.module == "Metrics" }) else { return [] }
        let text = file.lines.joined(separator: "\n")
        let metric = /(Counter|Gauge|Meter|Recorder|Timer)\(\s*label:\s*"([^"]*)"/
        return text.matches(of: metric).compactMap { match in
            let (kind, name) = (match.1, match.2)
            let hasItsEnding =
                switch kind {
                case "Counter": name.hasSuffix("_total")
                case "Timer": name.hasSuffix("_seconds")
                default: !name.hasSuffix("_total")
                }
            // A part of a name may be interpolated.
            guard !hasItsEnding || name.wholeMatch(of: /larder(_([a-z]+|\\\([a-z]+\)))+/) == nil
            else { return nil }
            let line = text[..<match.range.lowerBound].count { $0 == "\n" } + 1
            return Finding(
                file: file.path, line: line, rule: "\(name) is no name for a \(kind)")
        }
    }

    private static func sizes(_ file: SourceFile) -> [Finding] {
        var findings: [Finding] = []
        if file.lines.count > fileLinesMax {
            findings.append(
                Finding(
                    file: file.path, line: 1,
                    rule: "\(file.lines.count) lines; at most \(fileLinesMax)"))
        }
        let heads = Set(file.indices(mentioning: ["func", "init"]))
        var start: (line: Int, indent: Int)?
        for (index, line) in file.lines.enumerated() {
            let indent = line.prefix { $0 == " " }.count
            if let open = start, indent == open.indent, line.dropFirst(indent) == "}" {
                if index - open.line > functionLinesMax {
                    let rule =
                        "a function of \(index - open.line) lines; at most \(functionLinesMax)"
                    findings.append(Finding(file: file.path, line: open.line + 1, rule: rule))
                }
                start = nil
            } else if start == nil, heads.contains(index), line.contains(/\b(func|init)\b.*[({]/),
                !line.contains(/^\s*\/\//)
            {
                start = (index, indent)
            }
        }
        return findings
    }
}
