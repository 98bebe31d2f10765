import CaseAPI
import CaseModel
import CaseRuntime
import CommonMark
import Foundation
import Primitives
import ShardRuntime

// A message gets its own copy of each article's image that it shows. The image then reaches every
// channel as an attachment does, and stays whatever becomes of the article.

extension CaseCommand {
    var mayShowArticleImages: Bool {
        action.messages(by: actor).contains { $0.text.hasBytes(of: ArticleImage.folder) }
    }
}

extension ServiceContext {
    /// A waiting command holds no image yet. The replies of a bulk action fit.
    private static let imageCopiesWaitingMax = 128

    /// Copies the articles' images in a command's messages to `shard`, and returns the command with
    /// them as its attachments.
    func attachingArticleImages(
        to given: CaseCommand,
        in shard: GroupRoute<ShardMachine>
    ) async throws -> CaseCommand {
        if let id = given.target {
            _ = try await query(GetCase(caller: given.actor, id: id, request: .init()), of: shard)
        }
        guard await imageCopies.enter("", waitingMax: Self.imageCopiesWaitingMax) else {
            let limit = Self.imageCopiesWaitingMax + 1
            throw WireError(ReplicaFailure.overloaded(inFlight: limit, limit: limit))
        }
        defer { imageCopies.leave("") }
        var command = given
        var addresses: [String: String] = [:]
        for (field, text) in given.action.messages(by: given.actor) {
            for image in Markdown.destinations(in: text) where image.isImage {
                guard addresses[image.address] == nil,
                    let digest = ArticleImage.digest(ofPath: image.address)
                else { continue }
                guard let content = try await content(ofImage: digest),
                    let type = ArticleImage.fileType(of: content)
                else { throw WireError.missingImage(digest, in: field) }
                let file = Attachment(
                    fileName: "image-\(digest.description.prefix(8)).\(type)",
                    contentType: "image/\(type)",
                    size: UInt64(content.count),
                    sha256: digest
                )
                command.attachments.append(file)
                let bytes: UInt64 = command.attachments.reduce(0) { $0 + $1.size }
                guard bytes <= CaseLimits.fileBytesMax,
                    command.attachments.count <= CaseLimits.attachmentsMax
                else {
                    throw WireError.invalid(field, "shows more images than a message can take")
                }
                let upload = AttachmentService.budgets(
                    for: file,
                    in: given.target,
                    by: given.actor,
                    self
                )
                try await store(content, as: file, in: shard, upload: upload)
                addresses[image.address] = Markdown.imageScheme + file.fileName
            }
        }
        command.action.rewriteMessages { text in
            Markdown.rewriting(text) { $0.isImage ? addresses[$0.address] : nil }
        }
        return command
    }
}
