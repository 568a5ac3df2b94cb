// swift-tools-version: 6.1
// Reads as the architecture: what is pure, the adapters, what stands on them, the programs, the
// tests, in that order. A target may depend only on targets above it.
import Foundation
import PackageDescription

let settings: [SwiftSetting] = [
    .swiftLanguageMode(.v6),
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
]

/// The compiler takes half the time for what it does not optimise.
let unoptimised = settings + [.unsafeFlags(["-Onone", "-no-emit-module-separately-wmo"])]

/// The Swift runtime and Foundation within the program: a tenth less time for the same work,
/// because calls into them need no detour by the dynamic linker. SwiftPM's option for it,
/// `--static-swift-stdlib`, would make tests impossible to build. And mimalloc in the place of the
/// C library's malloc: half a tenth less.
let selfContained: [LinkerSetting] =
    [.unsafeFlags(["-static-stdlib"]), .linkedLibrary("mimalloc")]
    + ["CoreFoundation", "_FoundationICU", "_FoundationCShims", "_FoundationCollections"].map {
        .linkedLibrary($0)
    }

/// The documentation that lies beside a target's code.
func pages(in folder: String) -> [String] {
    let files = FileManager.default.subpaths(atPath: "\(Context.packageDirectory)/\(folder)") ?? []
    return files.filter { $0.hasSuffix(".md") }.sorted()
}

/// A module under `Shared/`.
func module(_ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
    .target(
        name: name, dependencies: dependencies, path: "Shared/\(name)",
        exclude: pages(in: "Shared/\(name)"), swiftSettings: settings)
}

/// A C library of the system, named by the module map beside the adapter that alone may import it.
func system(_ name: String, in adapter: String, apt: String) -> Target {
    .systemLibrary(name: name, path: "Shared/\(adapter)/\(name)", providers: [.apt([apt])])
}

/// An adapter: a module under `Shared/` whose folder also holds the module map of its C library.
func adapter(_ name: String, over library: String, _ dependencies: [Target.Dependency]) -> Target {
    .target(
        name: name, dependencies: dependencies + [.byName(name: library)],
        path: "Shared/\(name)", exclude: pages(in: "Shared/\(name)") + [library],
        swiftSettings: settings)
}

/// What a program does: a library under `Services/`, for tests too.
func part(_ name: String, _ dependencies: [Target.Dependency], excluding excluded: [String] = [])
    -> Target
{
    .target(
        name: name, dependencies: dependencies + [argumentParser], path: "Services/\(name)",
        exclude: pages(in: "Services/\(name)") + ["Main"] + excluded, swiftSettings: settings)
}

/// A module of the gateway, in a folder of its own.
func gateway(
    _ name: String, in folder: String, _ dependencies: [Target.Dependency],
    excluding excluded: [String] = []
) -> Target {
    let path = "Services/Gateway/\(folder)"
    return .target(
        name: name, dependencies: dependencies, path: path, exclude: pages(in: path) + excluded,
        swiftSettings: settings)
}

/// The executable of a program: hardly more than the call of its parts.
func program(_ name: String, in folder: String, _ parts: [Target.Dependency]) -> Target {
    .executableTarget(
        name: name, dependencies: parts + ["Launch", argumentParser], path: "Services/\(folder)",
        exclude: pages(in: "Services/\(folder)"), swiftSettings: settings,
        linkerSettings: selfContained)
}

/// The tests of one module, under `Tests/`. Only those that compute much are optimised.
func tests(
    _ name: String, _ dependencies: [Target.Dependency], in folder: String? = nil,
    excluding excluded: [String] = [], optimised: Bool = false
) -> Target {
    .testTarget(
        name: "\(name)Tests", dependencies: dependencies, path: "Tests/\(folder ?? name)",
        exclude: excluded, swiftSettings: optimised ? settings : unoptimised)
}

/// Apps that use LarderKit may take any compatible version. Our scripts build with the lowest, so that a
/// commit's programs are the same whenever they are built.
let isPinned = Context.environment["LARDER_BUILD_PINNED"] == "yes"

func dependency(
    _ repository: String, from version: Version, traits: Set<Package.Dependency.Trait> = [.defaults]
) -> Package.Dependency {
    let url = "https://github.com/\(repository)"
    return isPinned
        ? .package(url: url, exact: version, traits: traits)
        : .package(url: url, from: version, traits: traits)
}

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

let argumentParser = Target.Dependency.product(
    name: "ArgumentParser", package: "swift-argument-parser")
let asyncHTTPClient = Target.Dependency.product(
    name: "AsyncHTTPClient", package: "async-http-client")
let crypto = Target.Dependency.product(name: "Crypto", package: "swift-crypto")
let cryptoExtras = Target.Dependency.product(name: "CryptoExtras", package: "swift-crypto")
let grdb = Target.Dependency.product(name: "GRDB", package: "GRDB.swift")
let heap = Target.Dependency.product(name: "HeapModule", package: "swift-collections")
let hummingbird = Target.Dependency.product(name: "Hummingbird", package: "hummingbird")
let jwtKit = Target.Dependency.product(name: "JWTKit", package: "jwt-kit")
let logging = Target.Dependency.product(name: "Logging", package: "swift-log")
let metrics = Target.Dependency.product(name: "Metrics", package: "swift-metrics")
let nioCore = Target.Dependency.product(name: "NIOCore", package: "swift-nio")
let nioPosix = Target.Dependency.product(name: "NIOPosix", package: "swift-nio")
let nioHTTP1 = Target.Dependency.product(name: "NIOHTTP1", package: "swift-nio")
let nioWebSocket = Target.Dependency.product(name: "NIOWebSocket", package: "swift-nio")
let nioSSL = Target.Dependency.product(name: "NIOSSL", package: "swift-nio-ssl")
let serviceLifecycle = Target.Dependency.product(
    name: "ServiceLifecycle", package: "swift-service-lifecycle")

/// Each service is an executable of its own, and a subcommand of `larderd`.
let services: [(program: String, part: String)] = [
    ("gateway", "Gateway"), ("ring-router", "RingRouter"), ("storage-replica", "StorageReplica"),
    ("sync-batcher", "SyncBatcher"), ("bridge", "Bridge"),
]
let serviceParts: [Target.Dependency] = services.map { .target(name: $0.part) }
let servicePrograms: [Target] = services.map {
    program("\($0.part)Main", in: "\($0.part)/Main", [.target(name: $0.part)])
}

let package = Package(
    name: "larder",
    platforms: [.macOS(.v15), .iOS(.v18)],
    products: [
        .executable(name: "larderd", targets: ["LarderdMain"]),
        .executable(name: "larder", targets: ["LarderMain"]),
        .library(name: "LarderKit", targets: ["LarderKit"]),
    ] + services.map { .executable(name: $0.program, targets: ["\($0.part)Main"]) },
    dependencies: [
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
    ],
    targets: [
        // Pure
        module("ListCRDT"),
        module("SyncProtocol", ["ListCRDT"]),
        module("ReplicaCore", ["ListCRDT", "SyncProtocol"]),
        module("Ring", ["ListCRDT"]),
        module("SocketIO"),
        module("PlainText"),
        .plugin(name: "EmbedLanguages", capability: .buildTool(), path: "Shared/Languages/Plugin"),
        .target(
            name: "ItemRules", dependencies: ["ListCRDT", "PlainText"], path: "Shared/Lists/ItemRules",
            exclude: pages(in: "Shared/Lists/ItemRules"), swiftSettings: settings,
            plugins: ["EmbedLanguages"]),
        module("ListCommands", ["ItemRules", "ListCRDT", "PlainText", "ReplicaCore"]),
        module("ListFiles", ["ItemRules", "ListCRDT", "PlainText"]),

        // Adapters
        module("TimeZones", ["ListCRDT"]),
        system("CHiredis", in: "Redis", apt: "libhiredis-dev"),
        system("CLibPQ", in: "Postgres", apt: "libpq-dev"),
        system("CLibZMQ", in: "ZeroMQ", apt: "libzmq3-dev"),
        adapter(
            "Redis", over: "CHiredis",
            ["Observability", logging, nioCore, nioPosix, nioSSL, serviceLifecycle]),
        adapter("Postgres", over: "CLibPQ", [logging, serviceLifecycle]),
        adapter("ZeroMQ", over: "CLibZMQ", [logging, serviceLifecycle]),

        // On the adapters
        module(
            "Observability",
            [
                argumentParser, hummingbird, logging, metrics, nioCore, nioPosix,
                serviceLifecycle,
            ]),
        module(
            "Bus",
            ["ListCRDT", "Observability", "Redis", "Ring", logging, metrics, serviceLifecycle]),
        module(
            "JobQueue",
            ["Observability", "Redis", "TimeZones", logging, metrics, serviceLifecycle]),
        module("SocketServer", ["SocketIO", nioCore, nioHTTP1, nioPosix, nioWebSocket]),
        module(
            "Accounts", ["ItemRules", "ListCRDT", "Redis", "Ring", crypto, cryptoExtras, jwtKit]),
        module(
            "WebPush",
            [
                "Accounts", "Bus", "JobQueue", "ListCRDT", "Observability", "Redis", argumentParser,
                crypto,
            ]),
        module("ShardStore", ["ListCRDT", "Postgres", "Ring"]),
        module(
            "ReplicaStore",
            [
                "ItemRules", "ListCRDT", "ListCommands", "PlainText", "ReplicaCore", "SyncProtocol",
                "TimeZones", asyncHTTPClient,
                crypto, grdb, nioCore, nioHTTP1, nioPosix, nioSSL, nioWebSocket,
            ]),
        .target(
            name: "LarderKit",
            dependencies: ["ItemRules", "ListCRDT", "PlainText", "ReplicaStore", "SyncProtocol"],
            path: "Shared/Devices/LarderKit", exclude: ["README.md", "Example"], swiftSettings: settings),
        // It sees only what other packages see.
        .executableTarget(
            name: "larder-kit-example", dependencies: ["LarderKit"],
            path: "Shared/Devices/LarderKit/Example", packageAccess: false),
        system("CMimalloc", in: "Launch", apt: "libmimalloc-dev"),
        .plugin(name: "StampCommit", capability: .buildTool(), path: "Shared/Cluster/Launch/Plugin"),
        .target(
            name: "Launch", dependencies: ["CMimalloc", "Observability", argumentParser],
            path: "Shared/Cluster/Launch", exclude: ["README.md", "CMimalloc", "Plugin", "stamp-commit"],
            swiftSettings: settings, plugins: ["StampCommit"]),
    ]

        // Programs
        + servicePrograms + [
            gateway(
                "GatewayHTTP", in: "HTTP",
                [
                    "Accounts", "JobQueue", "ListCRDT", "Observability", "Redis", "SyncProtocol",
                    "WebPush", crypto, hummingbird, nioCore, nioHTTP1,
                ], excluding: ["openapi.json"]),
            gateway(
                "GatewayDocuments", in: "Documents",
                ["Bus", "GatewayHTTP", "ItemRules", "PlainText", "Ring", logging, metrics]),
            gateway("GatewaySync", in: "Sync", ["GatewayDocuments"]),
            gateway("GatewayLists", in: "Lists", ["GatewayDocuments", "ListCommands"]),
            gateway(
                "GatewayAccounts", in: "Accounts",
                ["GatewayDocuments", argumentParser, asyncHTTPClient]),
            .systemLibrary(
                name: "CExpat", path: "Services/Gateway/CExpat",
                providers: [.apt(["libexpat1-dev"])]),
            gateway(
                "CalDAVTasks", in: "CalDAVTasks",
                ["ListCommands", "ListFiles", "TimeZones", crypto]),
            gateway(
                "GatewayCalDAV", in: "CalDAV", ["CExpat", "CalDAVTasks", "GatewayLists"]),
            .target(name: "COpenAPI", path: "Services/Gateway/COpenAPI"),
            gateway(
                "Gateway", in: "Server",
                [
                    "COpenAPI", "GatewayAccounts", "GatewayCalDAV", "GatewayLists", "GatewaySync",
                    nioPosix,
                ]),
            part(
                "RingRouter",
                [
                    "Bus", "ListCRDT", "Observability", "Redis", "Ring", heap, logging,
                    metrics, serviceLifecycle,
                ]),
            part(
                "StorageReplica",
                [
                    "Bus", "ListCRDT", "Observability", "Postgres", "Redis", "Ring", "ShardStore",
                    logging, metrics, serviceLifecycle,
                ]),
            part(
                "SyncBatcher",
                [
                    "Accounts", "Bus", "ItemRules", "JobQueue", "ListCRDT", "Observability",
                    "Redis", "Ring",
                    "WebPush", "ZeroMQ", asyncHTTPClient, logging, metrics, nioCore, nioHTTP1,
                    nioPosix,
                    serviceLifecycle,
                ]),
            part(
                "Bridge",
                [
                    "Accounts", "Bus", "ItemRules", "ListCRDT", "Observability", "Redis", "Ring",
                    "SocketIO",
                    "SocketServer", "ZeroMQ", logging, metrics, nioCore, nioWebSocket,
                    serviceLifecycle,
                ], excluding: ["Examples", "asyncapi.json"]),
            program("LarderdMain", in: "Larderd", serviceParts + ["Observability"]),
            .systemLibrary(
                name: "CZlib", path: "Services/Larder/Files/CZlib",
                providers: [.apt(["zlib1g-dev"])]),
            part(
                "Larder",
                [
                    "Accounts", "Bus", "CZlib", "ItemRules", "JobQueue", "LarderKit", "ListCRDT",
                    "ListFiles",
                    "Observability", "PlainText", "Postgres", "Redis", "WebPush",
                    "ReplicaCore", "ReplicaStore", "Ring", "ShardStore", "SyncProtocol", crypto,
                    hummingbird, logging, nioCore, serviceLifecycle,
                ], excluding: ["Files/CZlib"]),
            program("LarderMain", in: "Larder/Main", ["Larder"]),

            // Tests
            .target(
                name: "TestSupport", path: "Tests/Support", exclude: ["Checks"],
                swiftSettings: settings),
            .target(
                name: "TestStack", dependencies: ["ListCRDT", "SyncProtocol", "TestSupport"],
                path: "Tests/Stack", exclude: ["alarming-lines.txt"], swiftSettings: settings),
            tests(
                "ListCRDT", ["ListCRDT", "TestSupport"], excluding: ["Vectors", "recurrences.py"],
                optimised: true),
            tests("SyncProtocol", ["ListCRDT", "SyncProtocol", "TestSupport"]),
            tests("Ring", ["ListCRDT", "Ring", "TestSupport"], optimised: true),
            tests(
                "ItemRules", ["ItemRules", "ListFiles", "MemoryStorage", "TestSupport"],
                excluding: ["dates.json", "typed.json"]),
            tests(
                "ListFiles",
                ["ItemRules", "Larder", "ListCRDT", "ListFiles", "PlainText", "TestSupport"]),
            .target(
                name: "MemoryStorage", dependencies: ["ListCommands"], path: "Tests/MemoryStore",
                swiftSettings: settings),
            tests(
                "ListCommands", ["MemoryStorage", "ReplicaStore", "TestSupport", crypto, grdb],
                excluding: ["README.md", "transcripts"]),
            .target(name: "RowLaws", path: "Tests/Rows/Laws", swiftSettings: settings),
            .target(
                name: "RowChecker",
                dependencies: ["CalDAVTasks", "GatewayLists", "MemoryStorage", "RowLaws"],
                path: "Tests/Rows/Checker", swiftSettings: settings),
            tests("Rows", ["RowChecker", "RowLaws", "TestSupport"], in: "Rows/Checks"),
            tests(
                "TimeZones", ["TestSupport", "TimeZones"], excluding: ["cases.py"], optimised: true),
            tests("SocketIO", ["SocketIO"]),
            tests(
                "SocketServer",
                ["SocketIO", "SocketServer", "TestSupport", nioCore, nioPosix, nioWebSocket],
                excluding: ["Clients"]),
            tests("Redis", ["Redis", "TestSupport", logging, serviceLifecycle]),
            tests("Postgres", ["Postgres", "TestSupport", logging, serviceLifecycle]),
            tests("ZeroMQ", ["TestSupport", "ZeroMQ", logging, serviceLifecycle]),
            tests(
                "Observability",
                [
                    "Observability", "TestSupport", argumentParser, hummingbird, logging, metrics,
                    serviceLifecycle,
                ]),
            tests(
                "Bus",
                [
                    "Bus", "ListCRDT", "Observability", "Redis", "Ring", "TestSupport", logging,
                    serviceLifecycle,
                ]),
            tests(
                "JobQueue",
                ["JobQueue", "Redis", "TestStack", "TestSupport", logging, serviceLifecycle],
                excluding: ["Interoperability"]
            ),
            tests(
                "Accounts",
                ["Accounts", "ListCRDT", "Redis", "TestSupport", crypto, jwtKit, logging]),
            tests("WebPush", ["Accounts", "WebPush", argumentParser, crypto]),
            tests(
                "ShardStore",
                [
                    "ListCRDT", "Postgres", "Ring", "ShardStore", "Simulation", "TestSupport",
                    logging,
                ]),
            tests("RingRouter", ["Bus", "ListCRDT", "Redis", "Ring", "RingRouter"]),
            tests(
                "StorageReplica",
                [
                    "Bus", "ListCRDT", "Observability", "Postgres", "Redis", "Ring", "ShardStore",
                    "StorageReplica",
                    "TestSupport", logging,
                ]),
            tests(
                "SyncBatcher",
                [
                    "Bus", "JobQueue", "ListCRDT", "Redis", "Ring", "SyncBatcher", "TestSupport",
                    "WebPush", "ZeroMQ", logging,
                    serviceLifecycle,
                ]),
            tests(
                "Bridge",
                [
                    "Accounts", "Bridge", "Bus", "ListCRDT", "Observability", "Redis", "Ring",
                    "SocketIO", "SyncBatcher", "TestSupport", "ZeroMQ", argumentParser, logging,
                    nioCore, nioWebSocket,
                ]),
            tests(
                "Gateway",
                [
                    "Accounts", "Bus", "Gateway", "ItemRules", "JobQueue", "ListCRDT",
                    "Observability", "PlainText", "Redis",
                    "ReplicaStore", "Ring", "SyncProtocol", "TestSupport", crypto, hummingbird,
                    jwtKit, logging, serviceLifecycle,
                ], excluding: ["round-trips.txt"]),
            tests("ReplicaCore", ["ListCRDT", "ReplicaCore", "SyncProtocol", "TestSupport"]),
            tests(
                "ReplicaStore",
                [
                    "ItemRules", "Larder", "ListCRDT", "ListFiles", "MemoryStorage", "PlainText",
                    "ReplicaCore",
                    "ReplicaStore", "SyncProtocol", "TestSupport", grdb,
                ]),
            .target(
                name: "Abuse",
                dependencies: [
                    "Accounts", "ListCRDT", "SyncProtocol", "TestStack", "TestSupport", crypto,
                ],
                path: "Tests/Abuse", exclude: ["README.md"], swiftSettings: settings),
            .target(
                name: "Chaos",
                dependencies: [
                    "Bus", "ListCRDT", "MemoryStorage", "Postgres", "ReplicaCore", "ReplicaStore",
                    "Ring",
                    "ShardStore",
                    "SyncProtocol", "TestStack",
                    "TestSupport", asyncHTTPClient, logging, nioCore, nioHTTP1,
                ], path: "Tests/Chaos",
                exclude: ["README.md", "BrokenGateway", "BrokenRouter", "Checks", "Command"],
                swiftSettings: settings),
            tests("Chaos", ["Chaos", "ListCRDT"], in: "Chaos/Checks"),
            .target(
                name: "Simulation",
                dependencies: [
                    "Accounts", "Chaos", "GatewaySync", "ItemRules", "JobQueue", "ListCRDT",
                    "ReplicaCore", "Ring",
                    "RingRouter", "RowChecker", "RowLaws",
                    "ShardStore", "StorageReplica", "SyncProtocol", "TestSupport", heap,
                    logging,
                ], path: "Tests/Simulation", exclude: ["README.md", "Checks", "Command"],
                swiftSettings: settings),
            tests(
                "Simulation", ["Simulation", "TestStack", "TestSupport"], in: "Simulation/Checks"),
            tests(
                "Larder",
                ["Bus", "Larder", "ListCRDT", "Redis", "Ring", "ShardStore", "TestSupport"]),
            tests(
                "Integration",
                [
                    "Abuse", "Accounts", "Bus", "Chaos", "JobQueue", "Larder", "LarderKit",
                    "ListCRDT", "MemoryStorage", "Redis", "ReplicaStore", "Ring", "SyncProtocol",
                    "TestStack", "TestSupport", logging,
                ],
                excluding: ["OpenAPI", "SameRows/app.mjs", "SameRows/play-in-app"]),
            .executableTarget(
                name: "larder-kit-0.4", dependencies: ["LarderKit"],
                path: "Tests/Compatibility/KitProgram", packageAccess: false),
            .executableTarget(
                name: "larder-kit-0.5", dependencies: ["LarderKit"],
                path: "Tests/Compatibility/KitProgram05", packageAccess: false),
            .executableTarget(
                name: "larder-kit-0.6", dependencies: ["LarderKit"],
                path: "Tests/Compatibility/KitProgram06", packageAccess: false),
            tests("Lint", ["TestSupport"], excluding: ["exempt.txt"]),
            tests("Support", ["TestSupport"], in: "Support/Checks"),

            // What measures and torments the services: scripts/bench, scripts/chaos,
            // scripts/simulate
            .executableTarget(
                name: "larder-bench",
                dependencies: [
                    "Abuse", "Accounts", "Bus", "JobQueue", "ListCRDT", "Observability", "Redis",
                    "ReplicaStore", "Ring", "SyncProtocol", "TestStack", "TestSupport", "ZeroMQ",
                    argumentParser, logging, nioCore, nioHTTP1, nioPosix,
                ], path: "Tests/Load", exclude: ["README.md", "peers", "sections", "peers.svg"],
                // scripts/test only checks that it compiles.
                swiftSettings: Context.environment["LARDER_BUILD_BENCH"] == "unoptimised"
                    ? unoptimised : settings),
            .executableTarget(
                name: "larder-chaos",
                dependencies: ["Chaos", "TestStack", "TestSupport", argumentParser],
                path: "Tests/Chaos/Command",
                swiftSettings: settings),
            .executableTarget(
                name: "larder-simulate", dependencies: ["Simulation", argumentParser],
                path: "Tests/Simulation/Command", swiftSettings: settings),
            .executableTarget(
                name: "larder-check-rows",
                dependencies: ["RowChecker", "TestSupport", argumentParser],
                path: "Tests/Rows/Command", swiftSettings: settings,
                linkerSettings: [.linkedLibrary("mimalloc")]),
            .executableTarget(
                name: "broken-gateway",
                dependencies: [
                    "Accounts", "Bus", "Gateway", "JobQueue", "ListCRDT", "Observability", "Ring",
                    argumentParser,
                    serviceLifecycle,
                ], path: "Tests/Chaos/BrokenGateway", swiftSettings: settings),
            .executableTarget(
                name: "broken-router",
                dependencies: [
                    "Bus", "Observability", "Redis", "Ring", "RingRouter", argumentParser,
                ],
                path: "Tests/Chaos/BrokenRouter", swiftSettings: settings),
        ]
)

if isPinned { package.dependencies += indirectDependencies }

// A plain `swift test` runs all suites at once in one unoptimised process, and installs no servers.
// So it gets those that only compute, and one that names the others.
if Context.environment["LARDER_BUILD_ALL_TESTS"] != "yes" {
    let kept = [
        "Chaos", "ItemRules", "Larder", "Lint", "ListCRDT", "ListCommands", "ListFiles",
        "ReplicaCore", "Ring", "RingRouter", "SocketIO", "SyncProtocol", "WebPush",
    ].map { "\($0)Tests" }
    package.targets.removeAll { $0.type == .test && !kept.contains($0.name) }
    package.targets.append(tests("Skipped", []))
}

// SwiftPM compiles a module again only if a direct dependency has changed. But its code also has the layouts of
// types from indirect ones, and would crash with a stale layout. So each of ours becomes a direct dependency.
let modules = Dictionary(
    uniqueKeysWithValues: package.targets.filter { $0.type == .regular }.map { ($0.name, $0) })
for target in package.targets {
    var (names, index): ([String], Int) = ([], 0)
    for case .byNameItem(let name, _) in target.dependencies { names.append(name) }
    while index < names.count {
        for case .byNameItem(let name, _) in modules[names[index]]?.dependencies ?? []
        where !names.contains(name) {
            names.append(name)
            target.dependencies.append(.byName(name: name))
        }
        index += 1
    }
}

// The names of all targets must differ from an app's own. The servers run only on Linux, so elsewhere the
// package has only LarderKit.
#if os(Linux)
    let kitOnly = Context.environment["LARDER_KIT_ONLY"].map { _ in "LarderKit" }
#else
    let kitOnly: String? = "LarderKit larder-kit-example"
#endif

// SwiftPM builds either one product or all, and always all tests. So the scripts name the products
// and targets that they need in LARDER_BUILD_ONLY, and the package shrinks to these and what they use.
if let names = Context.environment["LARDER_BUILD_ONLY"] ?? kitOnly {
    let asked = names.split(separator: " ").map(String.init)
    package.products.removeAll { !asked.contains($0.name) }
    let programs = package.products.compactMap { $0 as? Product.Executable }
    var needed = Set(asked + programs.flatMap(\.targets))
    var count = 0
    while needed.count > count {
        count = needed.count
        for target in package.targets where needed.contains(target.name) {
            for case .byNameItem(let name, _) in target.dependencies { needed.insert(name) }
            for case .targetItem(let name, _) in target.dependencies { needed.insert(name) }
            for case .plugin(let name, _) in target.plugins ?? [] { needed.insert(name) }
        }
    }
    package.targets.removeAll { !needed.contains($0.name) }
}
