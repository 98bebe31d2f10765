import Primitives

/// The settings of a server that speaks OpenAI's API, such as llama.cpp, Ollama or a vendor's.
package struct ModelEndpoint: Hashable, Sendable {
    /// The maximum size of an API key. Some vendors use signed tokens of a few kilobytes.
    package static let keyBytesMax = 4_096
    /// This many leading bytes of a sealed key tell it from others. They are part of its nonce.
    private static let markBytes = 4
    static let urlForm = "a URL such as http://localhost:8080/v1, without user or query, or nothing"

    /// The API's base URL, without a trailing slash. Empty if there is no such server.
    package private(set) var url = ""
    /// The model's name. May be empty.
    package internal(set) var model = ""
    /// The API key, as a node has sealed it. Empty if there is none.
    package private(set) var sealedKey: [UInt8] = []

    package var isSet: Bool { !url.isEmpty }
    var sealedKeyText: String { Hex.encode(sealedKey) }

    static func keyForm(after urlName: String) -> String {
        "a key of at most \(keyBytesMax) bytes without spaces, once \(urlName) is set, or nothing"
    }

    /// Returns the text that stands for a sealed key. It changes whenever a key is set.
    static func mask(_ sealedKeyText: String) -> String {
        sealedKeyText.isEmpty ? "" : "(hidden \(sealedKeyText.prefix(2 * markBytes)))"
    }

    /// Returns false for an invalid URL. It can hold no secret, because all staff read it.
    ///
    /// A new URL removes the key, which its server could otherwise collect.
    mutating func setURL(_ text: String) -> Bool {
        var bytes = Array(text.utf8)
        if bytes.count > 1, bytes.last == UInt8(ascii: "/") { bytes.removeLast() }
        if !bytes.isEmpty {
            let scheme = ["http://", "https://"].first { bytes.starts(with: $0.utf8) }
            guard let scheme, let first = bytes.dropFirst(scheme.utf8.count).first,
                !"/:".utf8.contains(first), bytes.last != UInt8(ascii: "/"),
                bytes.count <= SystemLimits.addressBytesMax,
                bytes.allSatisfy({ (0x21...0x7E).contains($0) && !"@?#\\".utf8.contains($0) })
            else { return false }
        }
        if !bytes.elementsEqual(url.utf8) { sealedKey = [] }
        url = String(decoding: bytes, as: UTF8.self)
        return true
    }

    /// Takes a sealed key in hexadecimal. Returns false if there is no URL that it belongs to.
    mutating func setSealedKey(_ text: String) -> Bool {
        guard text.isEmpty || isSet, text.utf8.count <= 4 * Self.keyBytesMax,
            let sealed = Hex.decode(text)
        else { return false }
        sealedKey = sealed
        return true
    }

    /// Keeps only so much of the key that the audit log shows when it changes.
    mutating func dropSecret() { sealedKey = Array(sealedKey.prefix(Self.markBytes)) }
}

extension SystemCommand {
    /// True if the command sets an API key.
    package var setsSecret: Bool {
        guard case .setSettings(let pairs) = self else { return false }
        return pairs.contains { ClusterSettings.secretNames.contains($0.name) && !$0.value.isEmpty }
    }
}
