import ArgumentParser
import CaseClient

/// `agent preferences`: changes the caller's own name, signature or language.
struct PreferencesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "preferences",
        abstract: "Change your own name, signature or language. Admins can do it for others.",
        discussion: """
            EXAMPLES
              casectl agent preferences --display-name "Anna Berg" --desk-language sv
              casectl agent preferences --signature "{agent}, billing at {company}"
            """
    )

    @Option(help: "The name that colleagues and customers see.")
    var displayName: String?

    @Option(help: "The signature of your emails. Empty selects the queue's or the company's.")
    var signature: String?

    @Option(help: "The language of your desk and of emails to you, such as sv. Empty for none.")
    var deskLanguage: String?

    @Option(help: "The person's name in the directory. Default: yourself.")
    var name: String?

    @OptionGroup var keyOption: KeyOption
    @OptionGroup var global: GlobalOptions

    func validate() throws {
        guard displayName != nil || signature != nil || deskLanguage != nil else {
            throw ValidationError("give --display-name, --signature or --desk-language")
        }
    }

    func run() async throws {
        let request = SetPreferencesRequest.with {
            ($0.displayName, $0.signature, $0.language) = (displayName, signature, deskLanguage)
            $0.name = name ?? ""
        }
        try await Session.run(global, key: keyOption.idempotencyKey) { session in
            let directory = session.client.directory
            let version = try await directory.setPreferences(request, options: session.call)
            try session.show(directoryVersion: version, "the preferences are saved")
        }
    }
}
