import CaseAPI

extension CaseClient.Articles {
    /// Reads a whole image, of at most 5 MiB. `path` is `/help/images/DIGEST`, as in an article's text.
    /// - Throws: `notFound` if no such image is stored.
    public func image(
        at path: String,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> [UInt8] {
        var content: [UInt8] = []
        for number in UInt32(0)... {
            let chunk = try await imageChunk(path, chunk: number, options: options)
            content += chunk.content
            if !chunk.more { break }
        }
        return content
    }
}
