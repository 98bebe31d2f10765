import CStemmer

/// A Snowball stemmer. Stems differ between versions of the library, so none may be stored, or
/// decide anything in replicated apply.
package enum Stemmer: String, CaseIterable, Sendable {
    case english, swedish

    /// Returns the stem of one word in lower case. Safe on any thread.
    package func stem(_ word: String) -> String {
        withStems { stem in String(decoding: stem(Array(word.utf8)), as: UTF8.self) }
    }

    /// Lends `body` a function that stems. The library's object is not thread-safe, and a new one
    /// costs less than a lock.
    func withStems<Value>(_ body: (([UInt8]) -> [UInt8]) -> Value) -> Value {
        guard let stemmer = sb_stemmer_new(rawValue, nil) else {
            preconditionFailure("libstemmer has no \(rawValue) stemmer, or memory has run out")
        }
        defer { sb_stemmer_delete(stemmer) }
        return body { word in
            guard let stem = sb_stemmer_stem(stemmer, word, Int32(clamping: word.count)) else {
                preconditionFailure("memory has run out")
            }
            return Array(UnsafeBufferPointer(start: stem, count: Int(sb_stemmer_length(stemmer))))
        }
    }
}
