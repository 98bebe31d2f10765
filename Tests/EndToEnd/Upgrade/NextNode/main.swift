// A node that knows the tests' next cluster version, as the program of a later release would. It
// takes casenode's options, and serves no desk.

import CaseServer
import Foundation
import Logging
import NextVersion
import ServiceLifecycle

var values: [String: String] = [:]
var arguments = CommandLine.arguments.dropFirst()
while let flag = arguments.popFirst() {
    let hasValue = arguments.first?.hasPrefix("--") == false
    values[String(flag.dropFirst(2))] = hasValue ? arguments.popFirst() : "true"
}
var configuration = try NodeConfiguration(sources: [("flag", { [values] in values[$0.name] })])
configuration.store.addNextVersion()
let logger = Logger(label: "next")
let node = try await Node.start(configuration, logger: logger)
FileHandle.standardOutput.write(Data("casenode listens on \(node.address)\n".utf8))
try await ServiceGroup(services: [node], gracefulShutdownSignals: [.sigterm], logger: logger).run()
