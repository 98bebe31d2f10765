import Foundation
import Glibc
import ProcessSupport

/// The hosts that nodes run on: their addresses, and how to start a program there.
///
/// A node listens on its own host, but clients and peers reach it through the proxy. Its name is
/// the proxy's address. Hosts are numbered from 1, and outlive their nodes.
protocol Site: Sendable {
    /// A description of how the nodes are hosted, for the test report.
    var summary: String { get }
    /// Whether clients must use TLS.
    var needsTLS: Bool { get }
    /// Creates the host for a node.
    func prepare(_ node: UInt64) throws
    /// Returns the command prefix that runs a program on a node's host. Empty if none is needed.
    func wrapper(_ node: UInt64) -> [String]
    /// A node's own address.
    func host(_ node: UInt64) -> String
    /// The address where the proxy accepts connections for a node.
    func advertisedHost(_ node: UInt64) -> String
    /// Removes all hosts.
    func tearDown()
}

/// Gives each node its own loopback address, which is also the source address of its calls. Needs
/// no privileges.
struct LoopbackSite: Site {
    /// A number that separates this run's addresses from those of other runs on the machine.
    private let run = 1 + Int(getpid()) % 250
    /// Whether calls go straight to the nodes instead of through the proxy.
    var isDirect = false
    let needsTLS = false
    let summary = "loopback addresses"

    func prepare(_ node: UInt64) throws {}
    func wrapper(_ node: UInt64) -> [String] { [] }
    func host(_ node: UInt64) -> String { "127.\(run).1.\(node)" }
    func advertisedHost(_ node: UInt64) -> String { "127.\(run).\(isDirect ? 1 : 2).\(node)" }
    func tearDown() {}
}
