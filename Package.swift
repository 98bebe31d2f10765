// swift-tools-version: 6.2
import PackageDescription

// A target depends only on lower layers. Deploy/test fails on any import that is not listed here.

let nio: Target.Dependency = .product(name: "NIOCore", package: "swift-nio")
let nioPosix: Target.Dependency = .product(name: "NIOPosix", package: "swift-nio")
let nioEmbedded: Target.Dependency = .product(name: "NIOEmbedded", package: "swift-nio")
let logging: Target.Dependency = .product(name: "Logging", package: "swift-log")
let grdb: Target.Dependency = .product(name: "GRDB", package: "GRDB.swift")
let grdbSQLite: Target.Dependency = .product(name: "GRDBSQLite", package: "GRDB.swift")
let arguments: Target.Dependency = .product(
    name: "ArgumentParser",
    package: "swift-argument-parser"
)
let lifecycle: Target.Dependency = .product(
    name: "ServiceLifecycle",
    package: "swift-service-lifecycle"
)

let hummingbird: Target.Dependency = .product(name: "Hummingbird", package: "hummingbird")
let hummingbirdCore: Target.Dependency = .product(name: "HummingbirdCore", package: "hummingbird")

let httpTypes: Target.Dependency = .product(name: "HTTPTypes", package: "swift-http-types")

let configuration: Target.Dependency = .product(
    name: "Configuration",
    package: "swift-configuration"
)

let systemLibraries: [Target] = [
    .systemLibrary(
        name: "CNghttp2",
        pkgConfig: "libnghttp2",
        providers: [.apt(["libnghttp2-dev"])]
    ),
    .systemLibrary(name: "COpenSSL", pkgConfig: "openssl", providers: [.apt(["libssl-dev"])]),
    // Wraps SQLite's variadic configuration functions. GRDB's module provides the rest of SQLite.
    .systemLibrary(
        name: "CSQLiteSettings",
        pkgConfig: "sqlite3",
        providers: [.apt(["libsqlite3-dev"])]
    ),
    .systemLibrary(
        name: "CCurl",
        pkgConfig: "libcurl",
        providers: [.apt(["libcurl4-openssl-dev"])]
    ),
    .systemLibrary(name: "CGMime", pkgConfig: "gmime-3.0", providers: [.apt(["libgmime-3.0-dev"])]),
]

/// Pure targets use no clock, random source, files or network.
let pureTargets: [Target] = [
    .target(name: "ClusterPrimitives", dependencies: ["COpenSSL"]),
    .target(name: "CaseModel", dependencies: ["ClusterPrimitives"]),
    .target(name: "RaftCore", dependencies: ["ClusterPrimitives"]),
    .target(name: "CoordinatorCore", dependencies: ["ClusterPrimitives", "CaseModel"]),
]

let shellTargets: [Target] = [
    .target(
        name: "CaseProtocol",
        dependencies: ["ClusterPrimitives", "CaseModel", "CoordinatorCore"]
    ),
    .target(
        name: "HTTP2Transport",
        dependencies: ["CNghttp2", "COpenSSL", nio, nioPosix]
    ),
    .target(
        name: "HTTP1Transport",
        dependencies: [
            "HTTP2Transport", httpTypes, hummingbird, hummingbirdCore, logging, nio, nioPosix,
        ]
    ),
    .target(
        name: "RPC",
        dependencies: [
            "HTTP2Transport", "CaseProtocol", "ClusterPrimitives", nio, nioPosix,
        ]
    ),
    .target(name: "ReplicationLog", dependencies: ["ClusterPrimitives", "RaftCore"]),
    .target(
        name: "CaseStore",
        dependencies: [
            "ClusterPrimitives", "CaseModel", "CoordinatorCore", "CSQLiteSettings", "RaftCore",
            grdb,
            grdbSQLite,
        ]
    ),
    .target(name: "ReplicaDriver", dependencies: ["ClusterPrimitives", "RaftCore"]),
    // Runs replicas on injected serial queues (lanes) and event loops. The server backs them with
    // real threads. The simulator runs them in simulated time.
    .target(
        name: "ShardRuntime",
        dependencies: [
            "ClusterPrimitives", "CaseModel", "RaftCore", "CoordinatorCore", "ReplicationLog",
            "CaseStore", "ReplicaDriver", "CaseProtocol", "HTTP2Transport", "RPC", nio, nioPosix,
            logging,
        ]
    ),
    .target(
        name: "CaseDelivery",
        dependencies: ["CCurl", "CGMime", "COpenSSL", "ClusterPrimitives", "CaseModel"]
    ),
    .target(
        name: "CaseBackup",
        dependencies: [
            "CCurl", "CaseDelivery", "CaseModel", "CaseStore", "ClusterPrimitives",
            "CoordinatorCore", "RaftCore", "ShardRuntime",
        ]
    ),
    // The product's features, one folder each. Features must not use consensus or the log directly.
    .target(
        name: "CaseFeatures",
        dependencies: [
            "ClusterPrimitives", "CaseModel", "CoordinatorCore", "CaseProtocol", "CaseStore", "RPC",
            "ShardRuntime", "CaseDelivery", "CaseBackup", "HTTP2Transport", nio, nioPosix, logging,
        ]
    ),
    .target(
        name: "CaseNode",
        dependencies: [
            "ClusterPrimitives", "CaseModel", "RaftCore", "CoordinatorCore", "CaseProtocol",
            "HTTP1Transport", "HTTP2Transport", "RPC", "ReplicationLog", "CaseStore",
            "ReplicaDriver", "ShardRuntime", "CaseFeatures", "CaseBackup", nio, nioPosix, logging,
            lifecycle, hummingbird,
        ]
    ),
    .target(
        name: "CaseClient",
        dependencies: [
            "ClusterPrimitives", "CaseModel", "CoordinatorCore", "CaseProtocol", "HTTP2Transport",
            "RPC", nio, nioPosix,
        ]
    ),
    .target(
        name: "CaseConsole",
        dependencies: [
            "CaseClient", "ClusterPrimitives", "HTTP1Transport", "HTTP2Transport", hummingbird,
            httpTypes, lifecycle, logging, nio, nioPosix,
        ],
        resources: [
            "alerts.js", "console.css", "console.js", "drafts.js", "files.js", "keys.js", "list.js",
            "pages.css", "presence.js", "regions.js", "sending.js", "stream.js", "times.js",
            "visits.js",
        ].map { .embedInCode("Assets/\($0)") }
    ),
]

let programs: [Target] = [
    .executableTarget(
        name: "casenode",
        dependencies: [
            "CaseBackup", "CaseClient", "CaseConsole", "CaseFeatures", "CaseNode",
            "ClusterPrimitives", "CoordinatorCore", arguments, configuration,
            logging,
            lifecycle,
        ]
    ),
    .executableTarget(
        name: "casectl",
        dependencies: [
            "CaseClient", "CaseProtocol", "CaseModel", "ClusterPrimitives", "HTTP2Transport",
            "COpenSSL",
            arguments,
        ]
    ),
    .executableTarget(
        name: "caseagent",
        dependencies: ["CCurl", "CaseClient", "ClusterPrimitives", arguments]
    ),
    .executableTarget(
        name: "casebench",
        dependencies: [
            "CaseClient", "CaseProtocol", "ClusterPrimitives", arguments, nio, nioPosix,
        ]
    ),
]

let tests: [Target] = [
    // A sample third-party program. It can use only the public API of CaseClient.
    .executableTarget(
        name: "outside",
        dependencies: ["CaseClient"],
        path: "Tests/OutsideClient",
        exclude: ["check"],
        packageAccess: false
    ),
    .executableTarget(
        name: "casenode-control",
        dependencies: ["CaseNode", "DiskSimulator", logging, lifecycle],
        path: "Tests/ControlNode"
    ),
    .target(name: "TestSupport", path: "Tests/TestSupport"),
    .target(
        name: "ProcessSupport",
        dependencies: ["CaseClient", "ClusterPrimitives", "TestSupport"],
        path: "Tests/ProcessSupport"
    ),
    .target(
        name: "NaiveShard",
        dependencies: ["CaseModel", "ClusterPrimitives", "CoordinatorCore"],
        path: "Tests/NaiveShard"
    ),
    .target(
        name: "HistoryChecker",
        dependencies: ["CaseModel", "ClusterPrimitives"],
        path: "Tests/HistoryChecker"
    ),
    .target(
        name: "ChaosHarness",
        dependencies: [
            "CaseClient", "CaseModel", "CaseProtocol", "CaseStore", "ClusterPrimitives",
            "HistoryChecker", "ProcessSupport", nio, nioPosix,
        ],
        path: "Tests/ChaosHarness"
    ),
    .executableTarget(
        name: "casechaos",
        dependencies: ["ChaosHarness", "ClusterPrimitives", arguments],
        path: "Tests/ChaosProgram"
    ),
    .testTarget(
        name: "ChaosHarnessTests",
        dependencies: [
            "CaseClient", "CaseModel", "CaseProtocol", "ChaosHarness", "ClusterPrimitives",
            "HistoryChecker", "ProcessSupport", "casenode", nio, nioPosix,
        ]
    ),
    .testTarget(
        name: "ProcessTests",
        dependencies: [
            "CaseClient", "CaseProtocol", "CaseNode", "ClusterPrimitives", "ProcessSupport", "RPC",
            "ReplicationLog", "ShardRuntime", "caseagent", "casebench", "casenode",
            "casenode-control", "casectl", nio, nioPosix,
        ],
        exclude: ["Python"]
    ),
    .target(
        name: "DiskSimulator",
        dependencies: ["ClusterPrimitives", "ReplicationLog"],
        path: "Tests/DiskSimulator"
    ),
    .target(
        name: "ClusterSimulator",
        dependencies: [
            "CaseFeatures", "CaseModel", "CaseStore", "ClusterPrimitives", "CoordinatorCore",
            "DiskSimulator", "HistoryChecker", "RaftCore", "ReplicaDriver", "ReplicationLog",
            "ShardRuntime", grdb,
            grdbSQLite, logging, nio,
        ],
        path: "Tests/ClusterSimulator"
    ),
    .executableTarget(
        name: "clustersim",
        dependencies: ["ClusterSimulator", "ClusterPrimitives", arguments],
        path: "Tests/ClusterSimulatorProgram"
    ),
    .testTarget(
        name: "ClusterSimulatorTests",
        dependencies: [
            "ClusterSimulator", "CaseModel", "CaseStore", "ClusterPrimitives", "DiskSimulator",
            "HistoryChecker", "RaftCore", "ReplicationLog", grdb, grdbSQLite,
        ]
    ),
    .testTarget(name: "ClusterPrimitivesTests", dependencies: ["ClusterPrimitives"]),
    .testTarget(name: "CaseConsoleTests", dependencies: ["CaseConsole", "CaseClient"]),
    .testTarget(name: "CaseModelTests", dependencies: ["CaseModel", "ClusterPrimitives"]),
    .testTarget(name: "RaftCoreTests", dependencies: ["RaftCore", "ClusterPrimitives"]),
    .testTarget(
        name: "CoordinatorCoreTests",
        dependencies: ["CoordinatorCore", "CaseModel", "ClusterPrimitives", "NaiveShard"]
    ),
    .testTarget(
        name: "HTTP2TransportTests",
        dependencies: [
            "HTTP2Transport", "ClusterPrimitives", "COpenSSL", "CNghttp2", "TestSupport", nio,
            nioPosix, nioEmbedded,
        ]
    ),
    .testTarget(
        name: "RPCTests",
        dependencies: [
            "RPC", "HTTP2Transport", "CNghttp2", "CaseProtocol", "ClusterPrimitives", "TestSupport",
            nio, nioPosix,
        ]
    ),
    .testTarget(
        name: "ReplicationLogTests",
        dependencies: ["ReplicationLog", "RaftCore", "ClusterPrimitives", "DiskSimulator"]
    ),
    .testTarget(
        name: "CaseStoreTests",
        dependencies: [
            "CaseStore", "CaseModel", "CoordinatorCore", "ClusterPrimitives", "RaftCore", grdb,
            "NaiveShard", "TestSupport", grdbSQLite,
        ]
    ),
    .testTarget(
        name: "ReplicaDriverTests",
        dependencies: ["ReplicaDriver", "RaftCore", "ClusterPrimitives"]
    ),
    .testTarget(
        name: "CaseNodeTests",
        dependencies: [
            "CaseNode", "CaseFeatures", "CaseDelivery", "CaseModel", "CaseProtocol", "CaseStore",
            "ClusterPrimitives", "CoordinatorCore", "DiskSimulator", "HTTP2Transport",
            "ProcessSupport", "RPC", "RaftCore", "ReplicaDriver", "ReplicationLog", "ShardRuntime",
            "TestSupport", lifecycle, logging, nio, nioPosix,
        ]
    ),
    .testTarget(
        name: "CaseProtocolTests",
        dependencies: ["CaseProtocol", "CaseModel", "ClusterPrimitives"]
    ),
    .testTarget(
        name: "CaseDeliveryTests",
        dependencies: ["CaseDelivery", "CaseModel", "ClusterPrimitives"],
        exclude: ["Mails"]
    ),
    .testTarget(
        name: "CaseClientTests",
        dependencies: [
            "CaseClient", "CaseProtocol", "CaseModel", "ClusterPrimitives", "HTTP2Transport",
            "ProcessSupport", "RPC", "TestSupport", nio, nioPosix, "casectl", "casebench",
        ]
    ),
]

// `Deploy/simulate --faults` sets this variable to compile in deliberate bugs that the simulator
// must find.
let settings: [SwiftSetting] =
    Context.environment["CASECLUSTER_FAULTS"] == "1" ? [.define("CASECLUSTER_FAULTS")] : []
for target in pureTargets + shellTargets + programs + tests { target.swiftSettings = settings }

let package = Package(
    name: "CaseCluster",
    platforms: [.macOS(.v15)],
    products: [
        .library(name: "CaseClient", targets: ["CaseClient"]),
        .executable(name: "casenode", targets: ["casenode"]),
        .executable(name: "casectl", targets: ["casectl"]),
        .executable(name: "caseagent", targets: ["caseagent"]),
        .executable(name: "casebench", targets: ["casebench"]),
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-nio.git", exact: "2.101.2"),
        .package(url: "https://github.com/apple/swift-log.git", exact: "1.16.2"),
        .package(url: "https://github.com/apple/swift-argument-parser.git", exact: "1.8.2"),
        .package(
            url: "https://github.com/apple/swift-configuration.git",
            exact: "1.4.0",
            traits: [.defaults, "YAML"]
        ),
        .package(url: "https://github.com/groue/GRDB.swift.git", exact: "7.10.0"),
        .package(
            url: "https://github.com/swift-server/swift-service-lifecycle.git",
            exact: "2.13.0"
        ),
        .package(url: "https://github.com/apple/swift-http-types.git", exact: "1.8.0"),
        .package(
            url: "https://github.com/hummingbird-project/hummingbird.git",
            exact: "2.28.1"
        ),
    ],
    targets: systemLibraries + pureTargets + shellTargets + programs + tests,
    swiftLanguageModes: [.v6]
)

// Deploy/check lists test targets in this variable. The package then contains only those targets
// and their dependencies, so that an incremental build takes seconds.
if let names = Context.environment["CASECLUSTER_TESTS"]?.split(separator: ",") {
    var needed = names.map(String.init)
    var kept: Set<String> = []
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
