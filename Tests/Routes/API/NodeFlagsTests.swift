import CaseServer
import TestTraits
import Testing

@testable import casenode

/// The way from `casenode`'s command line to its configuration.
@Suite(.short) struct NodeFlagsTests {
    @Test func everyFlagArrivesUnderItsOptionsName() throws {
        for name in NodeOption.all.map(\.name) {
            let isSwitch = ["plaintext", "console-plaintext", "bootstrap"].contains(name)
            let flags = try NodeFlags.parse(isSwitch ? ["--\(name)"] : ["--\(name)", "true"])
            #expect(flags.values == [name: "true"])
        }
    }
}
