import ArgumentParser
import CaseClient

/// Commands for the sample cases that the desk offers as "Try with samples".
struct SamplesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "samples",
        abstract: "Add or remove sample cases, to try the desk with.",
        discussion: """
            Samples are five emails and a chat from made-up customers, who reply after the first \
            response. One also has a profile, with a closed call and chat. If you have no articles, \
            ten are added, nine of them public, and two chats with the AI agent. No email of a sample \
            leaves the cluster, and no statistics count it. Needs a supervisor's token.

            EXAMPLES
              casectl samples add
              casectl samples remove
            """,
        subcommands: [Add.self, List.self, Remove.self]
    )

    struct Add: SessionCommand {
        static let configuration = CommandConfiguration(
            abstract: "Add the samples that are missing, and assign them to you."
        )

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            try session.show(samples: try await session.client.intake.addSamples())
        }
    }

    struct List: SessionCommand {
        static let configuration = CommandConfiguration(abstract: "List the samples.")

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            try session.show(samples: try await session.client.intake.samples())
        }
    }

    struct Remove: SessionCommand {
        static let configuration = CommandConfiguration(
            abstract: "Erase all samples. Other cases, and edited articles, stay."
        )

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            try await session.client.intake.removeSamples()
            try session.show(["removed": true], "the samples are removed\n")
        }
    }
}

extension Session {
    fileprivate func show(samples: [Case]) throws {
        try show(samples, columns: ["id", "title"])
    }
}
