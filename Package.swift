// swift-tools-version: 6.1
// Reads as the architecture: shared modules, programs, tests. A module may use only those above it.
import Foundation
import PackageDescription

let environment = Context.environment

// MARK: - Other packages

/// Apps that use LarderKit may take any compatible version. Our scripts build with the lowest, so that a
/// commit's programs are the same whenever they are built.
let isPinned = environment["LARDER_BUILD_PINNED"] == "yes"

func dependency(
    _ repository: String, from version: Version, traits: Set<Package.Dependency.Trait> = [.defaults]
) -> Package.Dependency {
    let url = "https://github.com/\(repository)"
    return isPinned
        ? .package(url: url, exact: version, traits: traits)
        : .package(url: url, from: version, traits: traits)
}

let directDependencies: [Package.Dependency] = [
    dependency("apple/swift-argument-parser", from: "1.8.2"),
    dependency("apple/swift-collections", from: "1.6.0"),
    dependency("apple/swift-crypto", from: "4.5.2"),
    dependency("apple/swift-log", from: "1.16.2"),
    dependency("apple/swift-metrics", from: "2.13.0"),
    dependency("apple/swift-nio", from: "2.101.2"),
    dependency("apple/swift-nio-ssl", from: "2.37.6"),
    dependency("groue/GRDB.swift", from: "7.10.0"),
    // SwiftPM passes several traits in a random order, so every other build would compile it again.
    dependency(
        "hummingbird-project/hummingbird", from: "2.28.1",
        traits: ["FullFoundation"]),
    dependency("swift-server/async-http-client", from: "1.37.0"),
    dependency("swift-server/swift-service-lifecycle", from: "2.13.0"),
    dependency("vapor/jwt-kit", from: "5.7.1"),
]

/// What our dependencies depend on. These are listed only to pin them, so they turn on no traits.
let indirectDependencies: [Package.Dependency] = [
    dependency("apple/swift-algorithms", from: "1.2.1"),
    dependency("apple/swift-asn1", from: "1.7.4"),
    dependency("apple/swift-async-algorithms", from: "1.1.4"),
    dependency("apple/swift-atomics", from: "1.3.0"),
    dependency("apple/swift-certificates", from: "1.21.1"),
    dependency("apple/swift-configuration", from: "1.4.0", traits: []),
    dependency("apple/swift-distributed-tracing", from: "1.7.3"),
    dependency("apple/swift-http-structured-headers", from: "1.7.0"),
    dependency("apple/swift-http-types", from: "1.8.0", traits: []),
    dependency("apple/swift-nio-extras", from: "1.35.2"),
    dependency("apple/swift-nio-http2", from: "1.46.0"),
    dependency("apple/swift-nio-transport-services", from: "1.28.0"),
    dependency("apple/swift-numerics", from: "1.1.1"),
    dependency("apple/swift-service-context", from: "1.5.1"),
    dependency("apple/swift-system", from: "1.8.1"),
]

/// The package of each product that our modules import.
let packageOfProduct: [String: String] = [
    "ArgumentParser": "swift-argument-parser",
    "AsyncHTTPClient": "async-http-client",
    "Crypto": "swift-crypto",
    "CryptoExtras": "swift-crypto",
    "GRDB": "GRDB.swift",
    "HeapModule": "swift-collections",
    "Hummingbird": "hummingbird",
    "JWTKit": "jwt-kit",
    "Logging": "swift-log",
    "Metrics": "swift-metrics",
    "NIOCore": "swift-nio",
    "NIOHTTP1": "swift-nio",
    "NIOPosix": "swift-nio",
    "NIOSSL": "swift-nio-ssl",
    "NIOWebSocket": "swift-nio",
    "ServiceLifecycle": "swift-service-lifecycle",
]

// MARK: - How a module is built

let optimised: [SwiftSetting] = [
    .swiftLanguageMode(.v6),
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
]

/// The compiler takes half the time for what it does not optimise.
let unoptimised = optimised + [.unsafeFlags(["-Onone", "-no-emit-module-separately-wmo"])]

/// The Swift runtime and Foundation within the program: a tenth less time for the same work,
/// because calls into them need no detour by the dynamic linker. SwiftPM's option for it,
/// `--static-swift-stdlib`, would make tests impossible to build. And mimalloc in the place of the
/// C library's malloc: half a tenth less.
let selfContained: [LinkerSetting] =
    [.unsafeFlags(["-static-stdlib"]), .linkedLibrary("mimalloc")]
    + ["CoreFoundation", "_FoundationICU", "_FoundationCShims", "_FoundationCollections"].map {
        .linkedLibrary($0)
    }

enum Kind {
    case library
    /// A library of the system, named by a module map, with its Debian package.
    case system(apt: String)
    case plugin
    case executable([LinkerSetting] = [])
    /// An executable that sees only what other packages see.
    case outsideProgram
    /// Tests that need servers, or optimised code. Only our scripts run them.
    case tests
    /// Tests that only compute. A plain `swift test` runs all suites at once in one unoptimised
    /// process, and installs no servers, so it gets only these.
    case quickTests
}

struct Module {
    let name: String
    let path: String
    let kind: Kind
    let uses: [String]
    let settings: [SwiftSetting]
}

/// Declares a module, which is named after its folder unless `name` says otherwise. It may import
/// the modules and products that it `uses`, and all that those use.
func module(
    _ path: String, _ kind: Kind = .library, named name: String? = nil, uses: String = "",
    settings: [SwiftSetting]? = nil
) -> Module {
    let folder = URL(fileURLWithPath: path).lastPathComponent
    let used = uses.split(separator: " ").map(String.init)
    switch kind {
    case .tests, .quickTests:
        let name = "\(name ?? folder)Tests"
        return Module(
            name: name, path: path, kind: kind, uses: used, settings: settings ?? unoptimised)
    default:
        return Module(
            name: name ?? folder, path: path, kind: kind, uses: used,
            settings: settings ?? optimised)
    }
}

// MARK: - The modules

let sharedModules: [Module] = [
    // Pure: no clock, no randomness, no network
    module("Shared/Lists/ListCRDT"),
    module("Shared/Reading/PlainText"),
    module("Shared/Languages/Plugin", .plugin, named: "EmbedLanguages"),
    module("Shared/Lists/ItemRules", uses: "EmbedLanguages ListCRDT PlainText"),
    module("Shared/Reading/TextReading", uses: "ItemRules"),
    module("Shared/Reading/ListFiles", uses: "TextReading"),
    module("Shared/Devices/SyncProtocol", uses: "ListCRDT"),
    module("Shared/Devices/ReplicaCore", uses: "SyncProtocol"),
    module("Shared/Lists/ListCommands", uses: "ReplicaCore TextReading"),
    module("Shared/Cluster/Ring", uses: "ListCRDT"),
    module("Shared/Adapters/SocketIO"),

    // What every program needs
    module(
        "Shared/Cluster/Observability",
        uses: "ArgumentParser Hummingbird Logging Metrics NIOCore NIOPosix ServiceLifecycle"),
    module("Shared/Cluster/Launch/CMimalloc", .system(apt: "libmimalloc-dev")),
    module("Shared/Cluster/Launch/Plugin", .plugin, named: "StampCommit"),
    module("Shared/Cluster/Launch", uses: "CMimalloc Observability StampCommit"),

    // Other systems
    module("Shared/Adapters/TimeZones", uses: "ListCRDT"),
    module("Shared/Adapters/Redis/CHiredis", .system(apt: "libhiredis-dev")),
    module("Shared/Adapters/Redis", uses: "CHiredis NIOSSL Observability"),
    module("Shared/Adapters/Postgres/CLibPQ", .system(apt: "libpq-dev")),
    module("Shared/Adapters/Postgres", uses: "CLibPQ Logging ServiceLifecycle"),
    module("Shared/Adapters/ZeroMQ/CLibZMQ", .system(apt: "libzmq3-dev")),
    module("Shared/Adapters/ZeroMQ", uses: "CLibZMQ Logging ServiceLifecycle"),
    module("Shared/Adapters/SocketServer", uses: "NIOCore NIOHTTP1 NIOPosix NIOWebSocket SocketIO"),

    // How the services work together
    module("Shared/Cluster/Bus", uses: "Redis Ring"),
    module("Shared/Cluster/JobQueue", uses: "Redis TimeZones"),
    module("Shared/Cluster/ShardStore", uses: "Postgres Ring"),
    module("Shared/Cluster/Accounts", uses: "Crypto CryptoExtras ItemRules JWTKit Redis Ring"),
    module("Shared/Adapters/WebPush", uses: "Accounts Bus JobQueue"),

    // A device's copy
    module(
        "Shared/Devices/ReplicaStore",
        uses:
            "AsyncHTTPClient Crypto GRDB ListCommands NIOCore NIOHTTP1 NIOPosix NIOSSL NIOWebSocket TimeZones"
    ),
    module("Shared/Devices/LarderKit", uses: "ReplicaStore"),
    module(
        "Shared/Devices/LarderKit/Example", .outsideProgram, named: "larder-kit-example",
        uses: "LarderKit"),
]

let gatewayModules: [Module] = [
    module("Services/Gateway/HTTP", named: "GatewayHTTP", uses: "NIOHTTP1 SyncProtocol WebPush"),
    module("Services/Gateway/Documents", named: "GatewayDocuments", uses: "GatewayHTTP"),
    module("Services/Gateway/Sync", named: "GatewaySync", uses: "GatewayDocuments"),
    module("Services/Gateway/Lists", named: "GatewayLists", uses: "GatewayDocuments ListCommands"),
    module(
        "Services/Gateway/Accounts", named: "GatewayAccounts",
        uses: "AsyncHTTPClient GatewayDocuments"),
    module("Services/Gateway/CalDAVTasks", uses: "Crypto ListCommands ListFiles TimeZones"),
    module("Services/Gateway/CExpat", .system(apt: "libexpat1-dev")),
    module(
        "Services/Gateway/CalDAV", named: "GatewayCalDAV", uses: "CExpat CalDAVTasks GatewayLists"),
    module("Services/Gateway/COpenAPI", settings: []),
    module(
        "Services/Gateway/Server", named: "Gateway",
        uses: "COpenAPI GatewayAccounts GatewayCalDAV GatewaySync"),
]

let programModules: [Module] = [
    module("Services/RingRouter", uses: "Bus HeapModule"),
    module("Services/StorageReplica", uses: "Bus ShardStore"),
    module("Services/SyncBatcher", uses: "AsyncHTTPClient NIOHTTP1 WebPush ZeroMQ"),
    module("Services/Bridge", uses: "Accounts Bus SocketServer SyncProtocol ZeroMQ"),
    module("Services/Larder/Files/CZlib", .system(apt: "zlib1g-dev")),
    module("Services/Larder", uses: "CZlib LarderKit ListFiles ShardStore WebPush"),
]

/// Each service is an executable of its own, and a subcommand of `larderd`.
let programs: [(name: String, path: String, main: String, uses: String)] = [
    ("gateway", "Services/Gateway/Main", "GatewayMain", "Gateway"),
    ("ring-router", "Services/RingRouter/Main", "RingRouterMain", "RingRouter"),
    ("storage-replica", "Services/StorageReplica/Main", "StorageReplicaMain", "StorageReplica"),
    ("sync-batcher", "Services/SyncBatcher/Main", "SyncBatcherMain", "SyncBatcher"),
    ("bridge", "Services/Bridge/Main", "BridgeMain", "Bridge"),
    (
        "larderd", "Services/Larderd", "LarderdMain",
        "Bridge Gateway RingRouter StorageReplica SyncBatcher"
    ),
    ("larder", "Services/Larder/Main", "LarderMain", "Larder"),
]
let mainModules: [Module] = programs.map {
    module($0.path, .executable(selfContained), named: $0.main, uses: "Launch \($0.uses)")
}

/// What tests share, and the programs of scripts/bench, scripts/chaos and scripts/simulate.
let toolModules: [Module] = [
    module("Tests/Support", named: "TestSupport"),
    module("Tests/Stack", named: "TestStack", uses: "SyncProtocol TestSupport"),
    module("Tests/MemoryStore", named: "MemoryStorage", uses: "ListCommands"),
    module("Tests/Abuse", uses: "Accounts TestStack"),
    module("Tests/Rows/Laws", named: "RowLaws"),
    module(
        "Tests/Rows/Checker", named: "RowChecker",
        uses: "CalDAVTasks GatewayLists MemoryStorage RowLaws"),
    module(
        "Tests/Rows/Command", .executable([.linkedLibrary("mimalloc")]), named: "larder-check-rows",
        uses: "RowChecker TestSupport"),
    module("Tests/Chaos", uses: "Bus MemoryStorage ReplicaStore ShardStore TestStack"),
    module("Tests/Chaos/Command", .executable(), named: "larder-chaos", uses: "Chaos"),
    module("Tests/Chaos/BrokenGateway", .executable(), named: "broken-gateway", uses: "Gateway"),
    module("Tests/Chaos/BrokenRouter", .executable(), named: "broken-router", uses: "RingRouter"),
    module("Tests/Simulation", uses: "Chaos GatewaySync RingRouter RowChecker StorageReplica"),
    module("Tests/Simulation/Command", .executable(), named: "larder-simulate", uses: "Simulation"),
    module(
        "Tests/Compatibility/KitProgram", .outsideProgram, named: "larder-kit-check",
        uses: "LarderKit"),
    // scripts/test only checks that it compiles.
    module(
        "Tests/Load", .executable(), named: "larder-bench",
        uses: "Abuse Bus JobQueue ReplicaStore ZeroMQ",
        settings: environment["LARDER_BUILD_BENCH"] == "unoptimised" ? unoptimised : optimised),
]

/// Only those that compute much are optimised.
let testModules: [Module] = [
    module("Tests/ListCRDT", .quickTests, uses: "ListCRDT TestSupport", settings: optimised),
    module("Tests/ItemRules", .quickTests, uses: "ListFiles MemoryStorage TestSupport"),
    module("Tests/ListFiles", .quickTests, uses: "Larder TestSupport"),
    module("Tests/ListCommands", .quickTests, uses: "MemoryStorage ReplicaStore TestSupport"),
    module("Tests/SyncProtocol", .quickTests, uses: "SyncProtocol TestSupport"),
    module("Tests/ReplicaCore", .quickTests, uses: "ReplicaCore TestSupport"),
    module("Tests/Ring", .quickTests, uses: "Ring TestSupport", settings: optimised),
    module("Tests/SocketIO", .quickTests, uses: "SocketIO"),
    module("Tests/WebPush", .quickTests, uses: "WebPush"),
    module("Tests/RingRouter", .quickTests, uses: "RingRouter"),
    module("Tests/Larder", .quickTests, uses: "Larder TestSupport"),
    module("Tests/Chaos/Checks", .quickTests, named: "Chaos", uses: "Chaos"),
    module("Tests/Lint", .quickTests, uses: "TestSupport"),

    module("Tests/Support/Checks", .tests, named: "Support", uses: "TestSupport"),
    module("Tests/Rows/Checks", .tests, named: "Rows", uses: "RowChecker TestSupport"),
    module("Tests/TimeZones", .tests, uses: "TestSupport TimeZones", settings: optimised),
    module("Tests/SocketServer", .tests, uses: "SocketServer TestSupport"),
    module("Tests/Redis", .tests, uses: "Redis TestSupport"),
    module("Tests/Postgres", .tests, uses: "Postgres TestSupport"),
    module("Tests/ZeroMQ", .tests, uses: "TestSupport ZeroMQ"),
    module("Tests/Observability", .tests, uses: "Observability TestSupport"),
    module("Tests/Bus", .tests, uses: "Bus TestSupport"),
    module("Tests/JobQueue", .tests, uses: "JobQueue TestSupport"),
    module("Tests/Accounts", .tests, uses: "Accounts TestSupport"),
    module("Tests/ShardStore", .tests, uses: "Simulation"),
    module("Tests/StorageReplica", .tests, uses: "StorageReplica TestSupport"),
    module("Tests/SyncBatcher", .tests, uses: "SyncBatcher TestSupport"),
    module("Tests/Bridge", .tests, uses: "Bridge SyncBatcher TestSupport"),
    module("Tests/Gateway", .tests, uses: "Gateway LarderKit TestSupport"),
    module("Tests/ReplicaStore", .tests, uses: "Larder MemoryStorage TestSupport"),
    module("Tests/Simulation/Checks", .tests, named: "Simulation", uses: "Simulation"),
    module("Tests/Integration", .tests, uses: "Abuse Chaos Larder"),
]

/// Names the suites that a plain `swift test` leaves out.
let skippedTests = module("Tests/Skipped", .quickTests)

// MARK: - From modules to targets

let modules =
    sharedModules + gatewayModules + programModules + mainModules + toolModules + testModules + [
        skippedTests
    ]
let modulesByName = Dictionary(uniqueKeysWithValues: modules.map { ($0.name, $0) })

/// The names, and all that they use, directly or not.
func withAllUsed(_ names: [String]) -> Set<String> {
    var found: Set<String> = []
    var waiting = names
    while let name = waiting.popLast() {
        guard found.insert(name).inserted else { continue }
        waiting += modulesByName[name]?.uses ?? []
    }
    return found
}

func isPlugin(_ name: String) -> Bool {
    if case .plugin = modulesByName[name]?.kind { true } else { false }
}

/// SwiftPM compiles a module again only if a direct dependency has changed. But its code also has the
/// layouts of types from indirect ones, and would crash with a stale layout. So all become direct.
func dependencies(of module: Module) -> [Target.Dependency] {
    withAllUsed(module.uses).filter { !isPlugin($0) }.sorted().map { name in
        guard let package = packageOfProduct[name] else { return .byName(name: name) }
        return .product(name: name, package: package)
    }
}

/// What lies in a module's folder and is not its code: other modules, documentation and data.
func excludedPaths(of module: Module) -> [String] {
    let folder = "\(Context.packageDirectory)/\(module.path)"
    let innerModules = modules.map(\.path).filter { $0.hasPrefix("\(module.path)/") }
        .map { String($0.dropFirst(module.path.count + 1)) }
    let otherFiles = (FileManager.default.subpaths(atPath: folder) ?? []).filter { path in
        var isFolder: ObjCBool = false
        let exists = FileManager.default.fileExists(
            atPath: "\(folder)/\(path)", isDirectory: &isFolder)
        let isCode = [".swift", ".c", ".h"].contains(where: path.hasSuffix)
        return exists && !isFolder.boolValue && !isCode
    }
    return innerModules + otherFiles.sorted()
}

func target(for module: Module) -> Target {
    let (name, path) = (module.name, module.path)
    let used = dependencies(of: module)
    let excluded = excludedPaths(of: module)
    switch module.kind {
    case .system(let apt):
        return .systemLibrary(name: name, path: path, providers: [.apt([apt])])
    case .plugin:
        return .plugin(name: name, capability: .buildTool(), path: path)
    case .library:
        return .target(
            name: name, dependencies: used, path: path, exclude: excluded,
            swiftSettings: module.settings,
            plugins: module.uses.filter(isPlugin).map { .plugin(name: $0) })
    case .executable(let linking):
        return .executableTarget(
            name: name, dependencies: used, path: path, exclude: excluded,
            swiftSettings: module.settings, linkerSettings: linking)
    case .outsideProgram:
        return .executableTarget(name: name, dependencies: used, path: path, packageAccess: false)
    case .tests, .quickTests:
        return .testTarget(
            name: name, dependencies: used, path: path, exclude: excluded,
            swiftSettings: module.settings)
    }
}

// MARK: - What is built

// The names of all targets must differ from an app's own. The servers run only on Linux, so elsewhere the
// package has only LarderKit.
#if os(Linux)
    let kitOnly = environment["LARDER_KIT_ONLY"].map { _ in "LarderKit" }
#else
    let kitOnly: String? = "LarderKit larder-kit-example"
#endif

/// SwiftPM builds either one product or all, and always all tests. So the scripts name the programs
/// and modules that they need in LARDER_BUILD_ONLY, and the package has only these and what they use.
func wantedNames() -> [String] {
    if let names = environment["LARDER_BUILD_ONLY"] ?? kitOnly {
        return names.split(separator: " ").map { name in
            programs.first { $0.name == name }?.main ?? String(name)
        }
    }
    if environment["LARDER_BUILD_ALL_TESTS"] == "yes" {
        return modules.map(\.name).filter { $0 != skippedTests.name }
    }
    return modules.compactMap { if case .tests = $0.kind { nil } else { $0.name } }
}

let wanted = withAllUsed(wantedNames())
let executables: [Product] = programs.filter { wanted.contains($0.main) }.map {
    .executable(name: $0.name, targets: [$0.main])
}
let libraries: [Product] =
    wanted.contains("LarderKit") ? [.library(name: "LarderKit", targets: ["LarderKit"])] : []

let package = Package(
    name: "larder",
    platforms: [.macOS(.v15), .iOS(.v18)],
    products: executables + libraries,
    dependencies: directDependencies + (isPinned ? indirectDependencies : []),
    targets: modules.filter { wanted.contains($0.name) }.map(target(for:))
)
