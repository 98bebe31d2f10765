import ArgumentParser
import CaseClient

extension ArticleCommand {
    struct AddImage: SessionCommand {
        static let configuration = CommandConfiguration(
            commandName: "add-image",
            abstract: "Store an image, and print the Markdown that shows it in an article.",
            discussion: "An image that no article shows is removed after a day."
        )

        @Argument(help: "A PNG, JPEG, GIF or WebP file of at most 5 MB. Use - for standard input.")
        var file: String
        @OptionGroup var global: GlobalOptions

        func run(_ session: Session) async throws {
            let content = try Files.read(file, bytesMax: ArticleImage.bytesMax)
            let path = try await session.client.articles.addImage(content)
            try session.show(["path": path], "![](\(path))\n")
        }
    }
}
