// swift-tools-version: 6.2
import PackageDescription

// Sources/README.md explains the layers. Deploy/test fails on an import that is not listed here,
// and on a dependency that points to a higher layer.

// MARK: - Other packages

/// Each package with the oldest version that is tested, and the products that targets use.
let packages: [(repository: String, from: Version, products: [String])] = [
    ("apple/swift-argument-parser", "1.8.2", ["ArgumentParser"]),
    ("apple/swift-http-types", "1.8.0", ["HTTPTypes"]),
    ("apple/swift-log", "1.16.2", ["Logging"]),
    ("apple/swift-nio", "2.101.2", ["NIOCore", "NIOEmbedded", "NIOHTTP1", "NIOPosix"]),
    ("groue/GRDB.swift", "7.10.0", ["GRDB", "GRDBSQLite"]),
    ("hummingbird-project/hummingbird", "2.28.1", ["Hummingbird", "HummingbirdCore"]),
    ("jpsim/Yams", "6.2.2", ["Yams"]),
    ("swift-server/swift-service-lifecycle", "2.13.0", ["ServiceLifecycle"]),
]

// MARK: - Sources

let base = [
    system("CCjose", pkgConfig: "cjose", apt: "libcjose-dev"),
    system("CCmark", pkgConfig: "libcmark-gfm", apt: "libcmark-gfm-extensions-dev"),
    system("CCurl", pkgConfig: "libcurl", apt: "libcurl4-openssl-dev"),
    system("CGMime", pkgConfig: "gmime-3.0", apt: "libgmime-3.0-dev"),
    system("CJansson", pkgConfig: "jansson", apt: "libjansson-dev"),
    .target(
        name: "CJemallocSettings",
        path: "Sources/Base/CJemallocSettings",
        publicHeadersPath: "."
    ),
    system("CNghttp2", pkgConfig: "libnghttp2", apt: "libnghttp2-dev"),
    system("COpenSSL", pkgConfig: "openssl", apt: "libssl-dev"),
    .target(
        name: "CPhoneNumber",
        path: "Sources/Base/CPhoneNumber",
        publicHeadersPath: ".",
        linkerSettings: [.linkedLibrary("phonenumber"), .linkedLibrary("protobuf")]
    ),
    system("CSQLiteSettings", pkgConfig: "sqlite3", apt: "libsqlite3-dev"),
    system("CStemmer", pkgConfig: nil, apt: "libstemmer-dev"),
    system("CZlib", pkgConfig: "zlib", apt: "zlib1g-dev"),
    .plugin(name: "EmbedFiles", capability: .buildTool(), path: "Sources/Base/EmbedFiles"),
    library("Sources/Base/BinaryCoding", uses: ["Primitives"]),
    library("Sources/Base/CommonMark", uses: ["CCmark", "HTMLSyntax"]),
    library("Sources/Base/Curl", uses: ["CCurl"]),
    library("Sources/Base/HTMLSyntax"),
    library("Sources/Base/Primitives", uses: ["COpenSSL"]),
    library("Sources/Base/Translations", embeds: true),
    library("Sources/Base/WordMatch", uses: ["CStemmer"]),
]

let network = [
    library(
        "Sources/Network/HTTP2Transport",
        uses: ["CNghttp2", "COpenSSL", "NIOCore", "NIOPosix"]
    ),
    library(
        "Sources/Network/HTTP1Transport",
        uses: [
            "HTTP2Server", "HTTP2Transport", "Primitives", "HTTPTypes", "Hummingbird",
            "HummingbirdCore", "Logging", "NIOCore", "NIOPosix",
        ]
    ),
    library("Sources/Network/RPC", uses: ["HTTP2Transport", "Primitives", "NIOCore", "NIOPosix"]),
    library(
        "Sources/Network/HTTP2Server",
        uses: ["COpenSSL", "HTTP2Transport", "NIOCore", "NIOPosix"]
    ),
    library(
        "Sources/Network/RPCServer",
        uses: ["HTTP2Server", "HTTP2Transport", "Primitives", "RPC", "NIOCore", "NIOPosix"]
    ),
]

let cluster = [
    library("Sources/Cluster/RaftCore", uses: ["BinaryCoding", "Primitives"]),
    library("Sources/Cluster/ReplicationLog", uses: ["BinaryCoding", "Primitives", "RaftCore"]),
    library("Sources/Cluster/ReplicaDriver", uses: ["BinaryCoding", "Primitives", "RaftCore"]),
    library(
        "Sources/Cluster/ReplicaStore",
        uses: ["CSQLiteSettings", "Primitives", "GRDB", "GRDBSQLite"]
    ),
    library(
        "Sources/Cluster/ShardRuntime",
        uses: [
            "BinaryCoding", "HTTP2Transport", "Primitives", "RPC", "RPCServer", "RaftCore",
            "ReplicaDriver",
            "ReplicaStore", "ReplicationLog", "Logging", "NIOCore", "NIOPosix",
        ]
    ),
]

let cases = [
    library("Sources/Cases/CaseAPI", uses: ["Primitives"]),
    library("Sources/Cases/CaseJSON", uses: ["CJansson", "CaseAPI", "Primitives"]),
    library("Sources/Cases/CaseLabels", uses: ["CaseAPI", "CommonMark", "Translations"]),
    library("Sources/Cases/CaseKnowledge", uses: ["Primitives"]),
    library("Sources/Cases/CaseModel", uses: ["BinaryCoding", "CaseAPI", "Primitives"]),
    library(
        "Sources/Cases/CaseDirectory",
        uses: ["BinaryCoding", "CaseAPI", "CaseModel", "Primitives", "WordMatch"]
    ),
    library(
        "Sources/Cases/CaseCoordinator",
        uses: ["CaseAPI", "CaseDirectory", "CaseModel", "Primitives"]
    ),
    library(
        "Sources/Cases/CaseStore",
        uses: [
            "BinaryCoding", "CaseAPI", "CaseCoordinator", "CaseDirectory", "CaseModel",
            "CommonMark", "Primitives",
            "RaftCore", "ReplicaStore", "WordMatch", "GRDB", "GRDBSQLite",
        ]
    ),
    library(
        "Sources/Cases/CaseRuntime",
        uses: [
            "CaseCoordinator", "CaseDirectory", "CaseModel", "CaseStore", "Primitives", "RaftCore",
            "ReplicaDriver", "ReplicaStore", "ShardRuntime", "Logging", "NIOCore",
        ]
    ),
]

let server = [
    library(
        "Sources/Server/Mail",
        uses: [
            "CCurl", "CGMime", "COpenSSL", "CaseModel", "CommonMark", "Curl", "HTMLSyntax",
            "Primitives",
            "Translations",
        ]
    ),
    library(
        "Sources/Server/CaseBackup",
        uses: [
            "CCurl", "CaseAPI", "CaseDirectory", "CaseModel", "CaseRuntime", "CaseStore", "Curl",
            "Primitives", "RaftCore", "ReplicaStore", "ShardRuntime",
        ]
    ),
    library(
        "Sources/Server/CaseServices",
        uses: [
            "BinaryCoding", "CCjose", "CCurl", "CPhoneNumber", "CaseAPI", "CaseBackup",
            "CaseCoordinator", "CaseDirectory",
            "CaseJSON", "CaseKnowledge", "CaseLabels", "CaseModel", "CaseRuntime", "CaseStore",
            "CommonMark", "Curl", "HTTP2Server", "HTTP2Transport", "Mail", "Primitives", "RPC",
            "RPCServer", "ReplicaStore", "ShardRuntime", "Translations", "WordMatch", "Logging",
            "NIOCore", "NIOPosix",
        ],
        embeds: true
    ),
    library(
        "Sources/Server/CaseServer",
        uses: [
            "CaseAPI", "CaseBackup", "CaseDirectory", "CaseModel", "CaseRuntime", "CaseServices",
            "CaseStore", "HTTP1Transport", "HTTP2Server", "HTTP2Transport", "Primitives", "RPC",
            "RPCServer", "RaftCore", "ReplicaDriver", "ReplicaStore", "ReplicationLog",
            "ShardRuntime", "Hummingbird", "Logging", "NIOCore", "NIOPosix", "ServiceLifecycle",
        ]
    ),
]

let clients = [
    library(
        "Sources/Clients/CaseClient",
        uses: ["CaseAPI", "HTTP2Transport", "Primitives", "RPC", "NIOCore", "NIOPosix"]
    ),
    library(
        "Sources/Clients/WebPages",
        uses: ["CZlib", "Primitives", "Translations", "Hummingbird", "NIOCore"]
    ),
    library(
        "Sources/Clients/CaseChannels",
        uses: [
            "CaseClient", "CaseLabels", "CaseModel", "CommonMark", "HTTP1Transport",
            "HTTP2Transport",
            "Primitives", "Translations", "WebPages", "HTTPTypes", "Hummingbird", "Logging",
            "NIOCore", "NIOPosix",
        ],
        embeds: true
    ),
    library(
        "Sources/Clients/CaseHTTP",
        uses: [
            "CZlib", "CaseAPI", "CaseJSON", "HTTP1Transport", "Primitives", "RPC", "RPCServer",
            "WebPages", "HTTPTypes", "Hummingbird", "NIOCore", "NIOPosix",
        ],
        embeds: true
    ),
    library(
        "Sources/Clients/CaseDesk",
        uses: [
            "CaseChannels", "CaseClient", "CaseDirectory", "CaseHTTP", "CaseJSON", "CaseKnowledge",
            "CaseLabels", "CaseModel", "CommonMark", "HTTP1Transport", "HTTP2Server",
            "HTTP2Transport", "Primitives", "Translations", "WebPages", "HTTPTypes", "Hummingbird",
            "Logging", "NIOCore", "NIOPosix", "ServiceLifecycle",
        ],
        embeds: true
    ),
]

let programs = [
    program(
        "Sources/Programs/casenode",
        uses: [
            "CJemallocSettings", "CaseAPI", "CaseBackup", "CaseClient", "CaseDesk", "CaseDirectory",
            "CaseHTTP",
            "CaseServer", "CaseServices", "Primitives", "Translations", "ArgumentParser", "Logging",
            "ServiceLifecycle", "Yams",
        ]
    ),
    program(
        "Sources/Programs/casectl",
        uses: [
            "CCurl", "CaseAPI", "CaseClient", "CaseJSON", "CaseKnowledge", "CaseLabels",
            "CommonMark", "Curl",
            "Primitives", "Translations", "ArgumentParser", "Yams",
        ]
    ),
    program(
        "Sources/Programs/casebench",
        uses: [
            "CaseAPI", "CaseClient", "CaseModel", "CaseStore", "Primitives", "ReplicaStore",
            "ArgumentParser", "NIOCore", "NIOHTTP1", "NIOPosix",
        ]
    ),
]

// MARK: - Tests

let support = [
    .systemLibrary(
        name: "CXML2",
        path: "Tests/Support/CXML2",
        pkgConfig: "libxml-2.0",
        providers: [.apt(["libxml2-dev"])]
    ),
    library("Tests/Support/TestSupport"),
    library("Tests/Support/TestTraits"),
    library("Tests/Support/DirectorySupport", uses: ["CaseDirectory", "CaseModel", "Primitives"]),
    library("Tests/Support/NextVersion", uses: ["Primitives", "ReplicaStore"]),
    library("Tests/Support/ProcessSupport", uses: ["CaseClient", "Primitives", "TestSupport"]),
]

let moduleTests = [
    suite(
        "Tests/Modules/Base/BinaryCodingTests",
        uses: ["BinaryCoding", "Primitives", "TestTraits"]
    ),
    suite("Tests/Modules/Base/CommonMarkTests", uses: ["CommonMark", "TestSupport", "TestTraits"]),
    suite("Tests/Modules/Base/PrimitivesTests", uses: ["Primitives", "TestTraits"]),
    suite("Tests/Modules/Base/TranslationsTests", uses: ["Translations", "TestTraits"]),
    suite("Tests/Modules/Base/WordMatchTests", uses: ["TestSupport", "TestTraits", "WordMatch"]),
    suite(
        "Tests/Modules/Cases/CaseJSONTests",
        uses: ["CaseAPI", "CaseJSON", "Primitives", "TestSupport", "TestTraits"],
        exclude: ["random_messages.py"]
    ),
    suite(
        "Tests/Modules/Cases/CaseKnowledgeTests",
        uses: ["CaseKnowledge", "TestSupport", "TestTraits"]
    ),
    suite(
        "Tests/Modules/Cases/CaseModelTests",
        uses: [
            "CaseLabels", "CaseModel", "Primitives", "TestSupport", "TestTraits", "Translations",
        ]
    ),
    suite(
        "Tests/Modules/Cases/CaseRuntimeTests",
        uses: [
            "BinaryCoding", "CaseAPI", "CaseModel", "CaseRuntime", "CaseStore", "DiskSimulator",
            "Primitives",
            "RaftCore", "ReplicaDriver", "ReplicaStore", "ReplicationLog", "ShardRuntime",
            "TestSupport", "TestTraits", "NIOCore", "NIOPosix",
        ]
    ),
    suite(
        "Tests/Modules/Cases/CaseStoreTests",
        uses: [
            "CaseCoordinator", "CaseDirectory", "CaseModel", "CaseStore", "NaiveShard",
            "NextVersion", "Primitives", "RaftCore", "ReplicaStore", "TestSupport", "TestTraits",
            "WordMatch", "GRDB", "GRDBSQLite",
        ]
    ),
    suite(
        "Tests/Modules/Cases/CaseCoordinatorTests",
        uses: [
            "CaseCoordinator", "CaseDirectory", "CaseModel", "DirectorySupport", "NaiveShard",
            "Primitives", "TestSupport", "TestTraits",
        ]
    ),
    suite(
        "Tests/Modules/Cases/CaseDirectoryTests",
        uses: [
            "CaseAPI", "CaseDirectory", "CaseModel", "DirectorySupport", "Primitives",
            "TestSupport", "TestTraits",
        ]
    ),
    suite(
        "Tests/Modules/Clients/CaseClientTests",
        uses: [
            "CaseAPI", "CaseClient", "HTTP2Transport", "Primitives", "ProcessSupport", "RPC",
            "RPCServer", "TestSupport", "TestTraits", "casebench", "casectl", "ArgumentParser",
            "NIOCore", "NIOPosix",
        ]
    ),
    suite(
        "Tests/Modules/Clients/CaseDeskTests",
        uses: [
            "CaseClient", "CaseDesk", "CaseDirectory", "CaseLabels", "TestSupport", "TestTraits",
            "Translations", "WebPages", "NIOCore",
        ]
    ),
    suite(
        "Tests/Modules/Cluster/RaftCoreTests",
        uses: ["BinaryCoding", "Primitives", "RaftCore", "TestSupport", "TestTraits"]
    ),
    suite(
        "Tests/Modules/Cluster/ReplicaDriverTests",
        uses: ["Primitives", "RaftCore", "ReplicaDriver", "TestTraits"]
    ),
    suite(
        "Tests/Modules/Cluster/ReplicationLogTests",
        uses: [
            "BinaryCoding", "DiskSimulator", "Primitives", "RaftCore", "ReplicationLog",
            "TestTraits",
        ]
    ),
    suite(
        "Tests/Modules/Cluster/ShardRuntimeTests",
        uses: [
            "DiskSimulator", "Primitives", "RaftCore", "ReplicaDriver", "ReplicationLog",
            "ShardRuntime", "TestSupport", "TestTraits", "NIOCore", "NIOEmbedded",
        ]
    ),
    suite(
        "Tests/Modules/Network/HTTP2TransportTests",
        uses: [
            "CNghttp2", "COpenSSL", "HTTP2Server", "HTTP2Transport", "Primitives", "TestSupport",
            "TestTraits", "NIOCore", "NIOEmbedded", "NIOPosix",
        ]
    ),
    suite(
        "Tests/Modules/Network/RPCTests",
        uses: [
            "CNghttp2", "HTTP2Server", "HTTP2Transport", "Primitives", "RPC", "RPCServer",
            "TestSupport", "TestTraits", "NIOCore", "NIOPosix",
        ]
    ),
    suite(
        "Tests/Modules/Server/CaseServerTests",
        uses: [
            "BinaryCoding", "CaseAPI", "CaseDirectory", "CaseModel", "CaseServer", "CaseServices",
            "CaseStore",
            "DiskSimulator", "HTTP2Server", "HTTP2Transport", "Mail", "Primitives",
            "ProcessSupport", "RPC", "RPCServer", "RaftCore", "ReplicaStore", "ReplicationLog",
            "ShardRuntime", "TestSupport", "TestTraits", "Logging", "NIOCore", "NIOEmbedded",
            "NIOPosix", "ServiceLifecycle",
        ]
    ),
    suite(
        "Tests/Modules/Server/CaseServicesTests",
        uses: [
            "CaseAPI", "CaseBackup", "CaseDirectory", "CaseModel", "CaseRuntime", "CaseServices",
            "CaseStore", "Curl", "DirectorySupport", "HTTP2Server", "Mail", "NextVersion",
            "Primitives", "RPC",
            "RPCServer", "RaftCore", "ReplicaStore", "ShardRuntime", "TestSupport", "TestTraits",
        ]
    ),
    suite(
        "Tests/Modules/Server/MailTests",
        uses: ["CaseModel", "Mail", "Primitives", "TestSupport", "TestTraits"],
        exclude: ["Mails"]
    ),
]

let routes = [
    suite(
        "Tests/Routes",
        name: "RouteTests",
        uses: [
            "CXML2", "CaseClient", "CaseDesk", "CaseHTTP", "CaseServer", "HTTP1Transport",
            "HTTP2Server", "Mail", "Primitives", "ProcessSupport", "RPC", "ShardRuntime",
            "TestSupport", "TestTraits", "WebPages", "casectl", "casenode", "HTTPTypes",
            "Hummingbird", "Logging", "NIOCore", "NIOPosix", "ServiceLifecycle",
        ]
    )
]

let simulation = [
    library(
        "Tests/Simulation/NaiveShard",
        uses: ["BinaryCoding", "CaseCoordinator", "CaseDirectory", "CaseModel", "Primitives"]
    ),
    library("Tests/Simulation/HistoryChecker", uses: ["CaseModel", "Primitives"]),
    library("Tests/Simulation/DiskSimulator", uses: ["Primitives", "ReplicationLog"]),
    library(
        "Tests/Simulation/ClusterSimulator",
        uses: [
            "CaseCoordinator", "CaseDirectory", "CaseModel", "CaseRuntime", "CaseServices",
            "CaseStore", "DiskSimulator", "HistoryChecker", "NextVersion", "Primitives", "RaftCore",
            "ReplicaDriver", "ReplicaStore", "ReplicationLog", "ShardRuntime", "GRDB", "GRDBSQLite",
            "Logging", "NIOCore",
        ]
    ),
    program(
        "Tests/Simulation/clustersim",
        uses: ["ClusterSimulator", "Primitives", "ArgumentParser"]
    ),
    suite(
        "Tests/Simulation/ClusterSimulatorTests",
        uses: [
            "CaseDirectory", "CaseModel", "CaseStore", "ClusterSimulator", "DirectorySupport",
            "DiskSimulator", "HistoryChecker", "Primitives", "RaftCore", "ReplicaStore",
            "ReplicationLog", "TestSupport", "TestTraits", "GRDB", "GRDBSQLite",
        ]
    ),
]

let chaos = [
    program(
        "Tests/Chaos/ControlNode",
        name: "casenode-control",
        uses: ["CaseServer", "DiskSimulator", "Logging", "ServiceLifecycle"]
    ),
    program(
        "Tests/EndToEnd/Upgrade/NextNode",
        name: "casenode-next",
        uses: ["CaseServer", "NextVersion", "Logging", "ServiceLifecycle"]
    ),
    library(
        "Tests/Chaos/ChaosHarness",
        uses: [
            "CaseAPI", "CaseClient", "CaseModel", "CaseServices", "CaseStore", "HistoryChecker",
            "Primitives", "ProcessSupport", "ReplicaStore", "ReplicationLog", "NIOCore", "NIOPosix",
        ]
    ),
    program("Tests/Chaos/casechaos", uses: ["ChaosHarness", "Primitives", "ArgumentParser"]),
    suite(
        "Tests/Chaos/ChaosHarnessTests",
        uses: [
            "CaseAPI", "CaseClient", "CaseModel", "ChaosHarness", "HistoryChecker", "Primitives",
            "ProcessSupport", "casenode", "NIOCore", "NIOPosix", "TestTraits",
        ]
    ),
]

let endToEnd = [
    program(
        "Tests/EndToEnd/Client",
        name: "outside",
        uses: ["CaseClient"],
        exclude: ["test_client.py"],
        packageAccess: false
    ),
    suite(
        "Tests/EndToEnd/Process",
        name: "ProcessTests",
        uses: [
            "CaseAPI", "CaseClient", "CaseServer", "HTTP2Server", "Primitives", "ProcessSupport",
            "RPC", "ShardRuntime", "casebench", "casectl", "casenode", "casenode-control",
            "NIOCore", "NIOPosix", "TestTraits",
        ],
        exclude: ["Python"]
    ),
]

// MARK: - The package

let sources = [base, network, cluster, cases, server, clients, programs]
let tests = [support, moduleTests, routes, simulation, chaos, endToEnd]

let package = Package(
    name: "CaseCluster",
    platforms: [.macOS(.v15)],
    products: [.library(name: "CaseClient", targets: ["CaseClient"])]
        + programs.map { .executable(name: $0.name, targets: [$0.name]) },
    dependencies: packages.map {
        .package(
            url: "https://github.com/\($0.repository).git",
            from: $0.from,
            // Hummingbird's default traits would compile swift-configuration, which nothing uses.
            traits: $0.products.contains("Hummingbird") ? [] : [.defaults]
        )
    },
    targets: (sources + tests).flatMap { $0 },
    swiftLanguageModes: [.v6]
)

// `Deploy/Scripts/simulate --faults` compiles in deliberate bugs that the simulator must find.
if Context.environment["CASECLUSTER_FAULTS"] == "1" {
    for target in package.targets where target.type != .system && target.type != .plugin {
        target.swiftSettings = [.define("CASECLUSTER_FAULTS")]
    }
}

// The debug build's flags are here, so that the demo, `swift build` and `swift test` share one
// build. A module is optimised, with its assertions on, only if the tests save more time than the
// compiler spends: Mail, for one, would cost 90 s and save 55. Debug information costs a fifth of the
// time, so it needs CASECLUSTER_DEBUG_INFO=1.
let optimised: Set = [
    "BinaryCoding", "CaseJSON", "CommonMark", "DiskSimulator", "HTMLSyntax", "Primitives",
    "RaftCore", "ReplicaDriver", "ReplicationLog", "Translations", "WebPages", "WordMatch",
]
for target in package.targets where target.type != .system && target.type != .plugin {
    var flags =
        Context.environment["CASECLUSTER_DEBUG_INFO"] == "1" ? [] : ["-Xfrontend", "-gnone"]
    if optimised.contains(target.name) { flags += ["-O", "-assert-config", "Debug"] }
    target.swiftSettings =
        (target.swiftSettings ?? []) + [.unsafeFlags(flags, .when(configuration: .debug))]
}

// Deploy/Scripts/check lists test targets in this variable. The package then contains only those targets
// and their dependencies, so that an incremental build takes seconds.
if let names = Context.environment["CASECLUSTER_TESTS"]?.split(separator: ",") {
    var needed = names.map(String.init)
    var kept: Set = ["EmbedFiles"]
    var needsPackages = false
    while let name = needed.popLast() {
        guard kept.insert(name).inserted else { continue }
        for dependency in package.targets.first(where: { $0.name == name })?.dependencies ?? [] {
            if case .byNameItem(let next, _) = dependency {
                needed.append(next)
            } else {
                needsPackages = true
            }
        }
    }
    package.targets.removeAll { !kept.contains($0.name) && (!needsPackages || $0.isTest) }
    if !needsPackages { (package.dependencies, package.products) = ([], []) }
}

// MARK: - Kinds of targets

@MainActor func library(_ path: String, uses: [String] = [], embeds: Bool = false) -> Target {
    .target(
        name: folder(path),
        dependencies: uses.map(dependency),
        path: path,
        plugins: embeds ? ["EmbedFiles"] : nil
    )
}

@MainActor func program(
    _ path: String,
    name: String? = nil,
    uses: [String],
    exclude: [String] = [],
    packageAccess: Bool = true
) -> Target {
    .executableTarget(
        name: name ?? folder(path),
        dependencies: uses.map(dependency),
        path: path,
        exclude: exclude,
        packageAccess: packageAccess
    )
}

@MainActor func suite(
    _ path: String,
    name: String? = nil,
    uses: [String],
    exclude: [String] = []
) -> Target {
    .testTarget(
        name: name ?? folder(path),
        dependencies: uses.map(dependency),
        path: path,
        exclude: exclude
    )
}

func system(_ name: String, pkgConfig: String?, apt: String) -> Target {
    .systemLibrary(
        name: name,
        path: "Sources/Base/\(name)",
        pkgConfig: pkgConfig,
        providers: [.apt([apt])]
    )
}

/// A product of another package, or else a target of this one.
@MainActor func dependency(_ name: String) -> Target.Dependency {
    packages.first { $0.products.contains(name) }.map {
        .product(name: name, package: folder($0.repository))
    } ?? .byName(name: name)
}

func folder(_ path: String) -> String { String(path.split(separator: "/").last ?? "") }
