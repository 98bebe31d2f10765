// The negative control for the crash tests: a node that stops syncing its replication log after
// startup. When unsynced data is discarded, it must lose acknowledged writes. Otherwise the crash
// tests prove nothing.

import CaseServer
import DiskSimulator
import Foundation
import Logging
import ServiceLifecycle

/// Used to turn off log syncs once the node has started. Syncs must work during startup, or a crash
/// would lose the log file itself and not just the later writes.
let faults = FileFaults()

var configuration = NodeConfiguration()
configuration.plaintext = true
var arguments = CommandLine.arguments.dropFirst()
while let flag = arguments.popFirst(), flag != "--plaintext" || !arguments.isEmpty {
    guard flag != "--plaintext" else { continue }
    let name = flag.dropFirst(2)
    guard let value = arguments.popFirst(),
        let option = NodeOption.all.first(where: { $0.name == name }),
        option.apply(&configuration, value) == nil
    else {
        FileHandle.standardError.write(Data("control: bad argument \(flag)\n".utf8))
        exit(NodeExit.configuration)
    }
}
do {
    let node = try await Node.start(
        configuration,
        logFiles: FaultyFileSystem(faults),
        logger: Logger(label: "control")
    )
    faults.set { $0.skipsSyncs = true }
    FileHandle.standardOutput.write(Data("casenode listens on \(node.address)\n".utf8))
    try await ServiceGroup(
        services: [node],
        gracefulShutdownSignals: [.sigterm],
        logger: Logger(label: "control")
    ).run()
} catch {
    FileHandle.standardError.write(Data("control: \(error)\n".utf8))
    exit(NodeExit.code(for: error))
}
