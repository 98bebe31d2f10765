import ArgumentParser
import CaseClient

// The bin: in, out, and gone for good.

struct DeleteCommand: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "delete",
        abstract: "Put a case into the bin.",
        discussion: """
            Supervisors alone see it there (casectl case list --status deleted) and can restore it \
            for 30 days. Then it is erased. Agents may delete what nobody has begun and what they \
            own, supervisors every case.
            """
    )

    @Option(help: "Why, or - for standard input.")
    var reason: String

    /// Scripts gave it when this erased at once. The bin asks nothing.
    @Flag(help: .hidden)
    var yes = false

    @OptionGroup var target: VerbOptions

    func action() throws -> CaseOperation { .delete(reason: try Texts.read(reason)) }
}

struct RestoreCaseCommand: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "As a supervisor, take a case out of the bin, as it was.",
        discussion: """
            If its owner has left meanwhile it waits in its queue.

            EXAMPLES
              casectl case list --status deleted
              casectl case restore 0H5K2N8QT40V7
            """
    )

    @OptionGroup var target: VerbOptions

    func action() throws -> CaseOperation { .restore }
}

struct EraseCommand: CaseVerb {
    static let configuration = CommandConfiguration(
        commandName: "erase",
        abstract: "As a supervisor, erase for good what a case says, and who its customer was.",
        discussion: """
            There is no way back. Who did what when stays, and can still be verified; figures stay \
            too. A minute later nothing of it is on any node that is up; a node that is away \
            follows when it is back. Asks first where standard input is a terminal. A message that \
            was split off stands in both cases: `casectl case show` names the other, to erase too.
            """
    )

    @Option(help: "Why, or - for standard input. It stays: leave names out.")
    var reason: String

    @Flag(help: "Don't ask.")
    var yes = false

    @OptionGroup var target: VerbOptions

    func action() throws -> CaseOperation {
        if !yes, reason != "-" {
            try Terminal.confirm("Erase all that case \(target.caseID) says, for good?")
        }
        return .erase(reason: try Texts.read(reason))
    }
}
