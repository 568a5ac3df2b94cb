import Foundation
import TestSupport
import Testing

@Suite("The house rules")
struct LintTests {
    @Test("No file under Services and Shared breaks a rule")
    func wholeProject() throws {
        let files = try Self.sources()
        #expect(files.count > 100, "the sources were not found")
        let findings = files.flatMap(Lint.findings)
        #expect(findings.isEmpty, "\(findings.map(\.description).joined(separator: "\n"))")
    }

    @Test("Every program, group of modules and module says in a README what it is")
    func readmes() throws {
        let groups = ["Lists", "Reading", "Devices", "Cluster", "Adapters"].map { "Shared/\($0)" }
        for parent in ["Services", "Shared"] + groups {
            for folder in try FileManager.default.contentsOfDirectory(
                atPath: Self.root.appending(path: parent).path) where folder != "README.md"
            {
                let readme = Self.root.appending(path: "\(parent)/\(folder)/README.md").path
                #expect(
                    FileManager.default.fileExists(atPath: readme),
                    "\(parent)/\(folder) has no README.md")
            }
        }
    }

    @Test(
        "The tests by which a page shows that its points are met exist",
        arguments: [
            ("Shared/Manual/reference/security.md", 50), ("Shared/Cluster/JobQueue/README.md", 20),
        ])
    func shownPoints(path: String, least: Int) throws {
        let page = try String(contentsOf: Self.root.appending(path: path), encoding: .utf8)
        let tests = try Self.files(in: "Tests") { $0.hasSuffix(".swift") || $0.hasSuffix(".py") }
        let named = page.matches(of: /`(\w+Tests)\.(\w+)`|`(test_\w+)`/)
        #expect(named.count > least)
        for name in named {
            let (whole, suite, function, python) = name.output
            let file = suite.map { "/\($0).swift" } ?? ".py"
            let declaration = python.map { "def \($0)(" } ?? "func \(function ?? "")("
            let isThere = tests.contains { test in
                test.path.hasSuffix(file) && test.lines.contains { $0.contains(declaration) }
            }
            #expect(isThere, "\(whole)")
        }
    }

    @Test(
        "Each rule can be broken",
        arguments: [
            (
                "Shared/Cluster/Ring/Quorum/A.swift", "import Foundation\n",
                "Shared/Cluster/Ring/ must not import Foundation"
            ),
            (
                "Shared/Lists/ListCRDT/A.swift", "package import Ring\n",
                "Shared/Lists/ListCRDT/ must not import Ring"
            ),
            (
                "Shared/Cluster/Bus/A.swift", "import Gateway\n",
                "only its own program may import Gateway"
            ),
            (
                "Services/Bridge/A.swift", "import GatewaySync\n",
                "only its own program may import GatewaySync"
            ),
            (
                "Shared/Cluster/Bus/A.swift", "internal import CHiredis\n",
                "only Redis may import CHiredis"
            ),
            ("Shared/Cluster/Bus/A.swift", "let a = try! b()\n", "no try!"),
            ("Shared/Cluster/Bus/A.swift", "    fatalError(\"x\")\n", "no fatalError("),
            ("Shared/Cluster/Bus/A.swift", "let a = b as! C\n", "no as!"),
            ("Shared/Cluster/Bus/A.swift", "Task.detached { }\n", "no Task.detached"),
            (
                "Shared/Cluster/Bus/A.swift",
                "// by a lock\nfinal class A: @unchecked Sendable {}\n",
                "name the guard on the line"
            ),
            (
                "Shared/Cluster/Bus/A.swift",
                "import Metrics\nlet a = Counter(label: \"larder_jobs\")\n",
                "larder_jobs is no name for a Counter"
            ),
            (
                "Shared/Cluster/Bus/A.swift",
                "import Metrics\nlet a = Gauge(label: \"larder.jobs\")\n",
                "larder.jobs is no name for a Gauge"
            ),
            (
                "Shared/Cluster/Bus/A.swift", String(repeating: "\n", count: 400),
                "401 lines; at most 350"
            ),
            (
                "Shared/Cluster/Bus/A.swift",
                "func a() {\n" + String(repeating: "    b()\n", count: 70) + "}\n",
                "a function of 71 lines; at most 60"
            ),
        ])
    func trips(path: String, text: String, rule: String) {
        #expect(Lint.findings(in: SourceFile(path: path, text: text)).map(\.rule) == [rule])
    }

    @Test("What is said in a comment or a text breaks no rule")
    func comments() {
        let text =
            "// never try! this\nlet a = \"fatalError(\"\nclass A: @unchecked Sendable {}  // guard: a lock\n"
        #expect(
            Lint.findings(in: SourceFile(path: "Shared/Cluster/Bus/A.swift", text: text)).isEmpty)
    }

    // MARK: - The sources

    private static let root = Checkout.root

    private static func sources() throws -> [SourceFile] {
        try ["Services", "Shared"].flatMap { try files(in: $0) { $0.hasSuffix(".swift") } }
    }

    private static func files(in parent: String, where isWanted: (String) -> Bool) throws
        -> [SourceFile]
    {
        let folder = root.appending(path: parent)
        let paths =
            FileManager.default.enumerator(atPath: folder.path)?.compactMap { $0 as? String } ?? []
        return try paths.filter(isWanted).sorted().map { path in
            let text = try String(contentsOf: folder.appending(path: path), encoding: .utf8)
            return SourceFile(path: "\(parent)/\(path)", text: text)
        }
    }
}
