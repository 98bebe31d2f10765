import ArgumentParser
import CaseClient

/// Commands that show and change the company's name, logo, color and website.
struct BrandCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "brand",
        abstract: "The name, logo and color of emails, help center, forms and chats.",
        discussion: """
            EXAMPLES
              casectl brand set --name "Tallvik Fibre" --color "#0a7d55" --logo logo.png
              casectl brand set --website https://www.example.com
              casectl brand show
            """,
        subcommands: [Show.self, Set.self]
    )

    struct Show: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show the brand."
        )

        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws { try await BrandCommand.show(session) }
    }

    struct Set: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "set",
            abstract: "Change the brand. What is not given stays."
        )

        @Option(help: "The company name.")
        var name: String?

        @Option(help: "The color, as #2257c4.")
        var color: String?

        @Option(help: "The company's own site, to which the logo and the name link.")
        var website: String?

        @Option(help: "A PNG, JPEG, GIF or WebP file of at most 256 KiB.")
        var logo: String?

        @Flag(help: "Remove the logo.")
        var noLogo = false

        @OptionGroup var global: GlobalOptions

        private var settings: [NamedValue] {
            let given = [("company-name", name), ("brand-color", color), ("website", website)]
            return given.compactMap { setting, value in value.map { NamedValue(setting, $0) } }
        }

        func validate() throws {
            if noLogo, logo != nil { throw ValidationError("give --logo or --no-logo, not both") }
            if settings.isEmpty, logo == nil, !noLogo {
                throw ValidationError("give --name, --color, --website, --logo or --no-logo")
            }
        }

        func run(_ session: Session) async throws {
            if let logo {
                let content = try Files.read(logo, bytesMax: RequestLimits.logoBytesMax)
                guard !content.isEmpty else {
                    throw Failure(.badInput, "\(Files.name(logo)): is empty")
                }
                try await session.client.directory.setLogo(content)
            }
            if noLogo, try await !session.client.access.welcome().brand.logo.isEmpty {
                try await session.client.directory.setLogo([])
            }
            if !settings.isEmpty { try await session.client.cluster.setSettings(settings) }
            try await BrandCommand.show(session)
        }
    }

    private static func show(_ session: Session) async throws {
        let welcome = try await session.client.access.welcome()
        let brand = welcome.brand
        let rows = [
            ("name", welcome.company), ("color", brand.color), ("logo", brand.logo),
            ("website", brand.website),
        ]
        try session.show(
            [
                "name": welcome.company, "color": brand.color,
                "logo": JSONValue.optional(brand.logo),
                "website": JSONValue.optional(brand.website),
            ],
            rows.map { "\($0.0) = \($0.1)\n" }.joined()
        )
    }
}
