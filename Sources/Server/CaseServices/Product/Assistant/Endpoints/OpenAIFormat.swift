import Foundation

/// The requests and responses of OpenAI's API for embeddings and chat completions.
enum OpenAIFormat {
    /// The largest models in use have 4,096 dimensions.
    static let dimensions = 2...4_096

    /// Returns the URL of `embeddings` or `chat/completions`. People also give a bare host, or the
    /// whole URL.
    static func url(of operation: String, at base: String) -> String {
        if base.hasSuffix("/\(operation)") { return base }
        let hasPath = base.count { $0 == "/" } > 2
        return "\(base)\(hasPath ? "" : "/v1")/\(operation)"
    }

    // MARK: Embeddings

    static func embeddingsRequest(_ texts: [String], model: String) -> [UInt8] {
        struct Request: Encodable {
            let model: String
            let input: [String]
        }
        return encode(Request(model: model, input: texts))
    }

    /// Returns `count` vectors of length 1 that have the same number of dimensions.
    static func vectors(in body: [UInt8], count: Int) throws(EndpointError) -> [[Float]] {
        struct Response: Decodable {
            struct Item: Decodable {
                let index: Int?
                let embedding: [Double]
            }
            let data: [Item]
        }
        let items = try decode(Response.self, body).data
        guard items.count == count else { throw .nonsense("has the wrong number of vectors") }
        var vectors = [[Float]](repeating: [], count: count)
        for (position, item) in items.enumerated() {
            let index = item.index ?? position
            guard vectors.indices.contains(index), vectors[index].isEmpty else {
                throw .nonsense("numbers its vectors wrongly")
            }
            guard dimensions.contains(item.embedding.count),
                item.embedding.count == items[0].embedding.count
            else { throw .nonsense("has a vector with the wrong number of dimensions") }
            let length = item.embedding.reduce(0) { $0 + $1 * $1 }.squareRoot()
            guard length.isNormal else { throw .nonsense("has a vector that is zero or infinite") }
            vectors[index] = item.embedding.map { Float($0 / length) }
        }
        return vectors
    }

    // MARK: Chat completions

    /// Sets no temperature, which some vendors' models refuse.
    static func chatRequest(
        instructions: String,
        material: String,
        model: String,
        tokensMax: Int,
        at url: String
    ) -> [UInt8] {
        struct Request: Encodable {
            let model: String
            let messages: [[String: String]]
            var maxTokens: Int?
            var maxCompletionTokens: Int?
        }
        var request = Request(
            model: model,
            messages: [
                ["role": "system", "content": instructions], ["role": "user", "content": material],
            ]
        )
        // OpenAI has renamed the limit, and its newer models refuse the name that all others know.
        let isOpenAI = url.hasPrefix("https://api.openai.com") || url.contains(".openai.azure.com")
        if isOpenAI {
            request.maxCompletionTokens = tokensMax
        } else {
            request.maxTokens = tokensMax
        }
        return encode(request)
    }

    /// Returns the model's words, which may be empty, without the reasoning that some put first.
    static func completion(in body: [UInt8]) throws(EndpointError) -> String {
        struct Response: Decodable {
            struct Choice: Decodable {
                struct Message: Decodable { let content: String? }
                let message: Message
            }
            let choices: [Choice]
        }
        guard let choice = try decode(Response.self, body).choices.first else {
            throw .nonsense("has no text")
        }
        var text = (choice.message.content ?? "").trimmingCharacters(in: .whitespacesAndNewlines)
        if text.hasPrefix("<think>") {
            text = text.firstRange(of: "</think>").map { String(text[$0.upperBound...]) } ?? ""
        }
        let shown = text.unicodeScalars.filter {
            $0 == "\n" || $0 == "\t" || $0.properties.generalCategory != .control
        }
        return String(shown).trimmingCharacters(in: .whitespacesAndNewlines)
    }

    private static func encode(_ request: some Encodable) -> [UInt8] {
        let encoder = JSONEncoder()
        encoder.keyEncodingStrategy = .convertToSnakeCase
        do { return Array(try encoder.encode(request)) } catch {
            preconditionFailure("texts and integers can't be encoded: \(error)")
        }
    }

    private static func decode<Value: Decodable>(
        _ type: Value.Type,
        _ body: [UInt8]
    ) throws(EndpointError) -> Value {
        do { return try JSONDecoder().decode(type, from: Data(body)) } catch {
            throw .nonsense("is not in OpenAI's format")
        }
    }
}
