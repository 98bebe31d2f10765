import Foundation
import Glibc
import ProcessSupport

/// Runs each node in its own network namespace, connected to the harness's namespace by a veth
/// pair. Each node has its own address and can reach nothing else. Requires root and `ip` from
/// iproute2.
///
/// Calls to a node go to the harness's end of that node's veth pair, where the proxy listens.
struct NamespaceSite: Site {
    /// An `ip` command failed.
    struct Failure: Error, CustomStringConvertible {
        let command: String
        let status: Int32
        var description: String { "'\(command)' ended with \(status)" }
    }

    private static let tool = "/usr/sbin/ip"
    /// A number that makes this run's names and addresses unique on the machine.
    private let run: Int
    private let made = Locked<Set<UInt64>>([])
    let needsTLS = true
    let summary = "network namespaces"

    /// The maximum number of runs on one machine, including killed runs that left their namespaces
    /// behind.
    static let runsMax = 128
    private static let directory = "/run/netns"

    /// Returns nil if this process can't create network namespaces, or if `runsMax` test runs
    /// already have namespaces on this machine.
    init?() {
        guard geteuid() == 0, access(Self.tool, X_OK) == 0 else { return nil }
        // Treat a missing directory as empty. It is created with the machine's first network
        // namespace.
        let known = (try? FileManager.default.contentsOfDirectory(atPath: Self.directory)) ?? []
        let numbers = (0..<Self.runsMax).map { 64 + (Int(getpid()) + $0) % Self.runsMax }
        let free = numbers.first { number in
            !known.contains { $0.hasPrefix("chaos\(number)-") }
        }
        guard let free else { return nil }
        run = free
        // Create a placeholder namespace, so that other test runs on this machine see this run
        // number as taken.
        do { try Self.ip("netns add \(name(0))") } catch { return nil }
        made.withLock { _ = $0.insert(0) }
    }

    private func name(_ node: UInt64) -> String { "chaos\(run)-\(node)" }
    private func link(_ node: UInt64) -> String { "ch\(run)-\(node)" }
    private func near(_ node: UInt64) -> String { "10.\(run).\(node).1" }

    func prepare(_ node: UInt64) throws {
        guard made.withLock({ $0.insert(node).inserted }) else { return }
        let (name, link) = (name(node), link(node))
        try Self.ip("netns add \(name)")
        try Self.ip("link add \(link) type veth peer name eth0 netns \(name)")
        try Self.ip("address add \(near(node))/24 dev \(link)")
        try Self.ip("link set \(link) up")
        try Self.ip("-n \(name) address add \(host(node))/24 dev eth0")
        try Self.ip("-n \(name) link set lo up")
        try Self.ip("-n \(name) link set eth0 up")
        try Self.ip("-n \(name) route add default via \(near(node))")
    }

    func wrapper(_ node: UInt64) -> [String] { [Self.tool, "netns", "exec", name(node)] }
    func host(_ node: UInt64) -> String { "10.\(run).\(node).2" }
    func advertisedHost(_ node: UInt64) -> String { near(node) }

    func tearDown() {
        for node in made.withLock({ $0 }) {
            do {
                // Deleting the namespace also deletes its veth pair.
                try Self.ip("netns delete \(name(node))")
            } catch {
                FileHandle.standardError.write(Data("left behind: \(name(node)): \(error)\n".utf8))
            }
        }
    }

    private static func ip(_ words: String) throws {
        var options = ChildProcess.Options(tool, words.split(separator: " ").map(String.init))
        options.errors = ChildProcess.nowhere
        let status = try ChildProcess.run(options)
        guard status == 0 else { throw Failure(command: "ip \(words)", status: status) }
    }
}
