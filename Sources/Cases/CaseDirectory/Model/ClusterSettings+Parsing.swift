import CaseModel
import Primitives

// Each parser returns nil for an invalid value.
extension ClusterSettings {
    /// The maximum length of a time zone name in bytes. The longest name in the zone database has
    /// 32.
    static let zoneBytesMax = 64
    private static let yearBounds: ClosedRange<UInt32> = 1...100
    private static let rateBounds: ClosedRange<Int64> = 1...1_000_000
    /// The maximum number of items in a list setting, such as the list of email domains.
    private static let wordsMax = 32

    /// Splits a list at spaces and lowercases the items for comparison. Returns nil unless all
    /// items are valid.
    static func words(_ text: String, _ fits: (String) -> Bool) -> [String]? {
        // Lowercase only ASCII, because nodes may use different Unicode versions.
        let small = text.utf8.map { (0x41...0x5A).contains($0) ? $0 | 0x20 : $0 }
        let words = String(decoding: small, as: UTF8.self).split(separator: " ").map(String.init)
        let isShort = words.allSatisfy { $0.utf8.count <= SystemLimits.addressBytesMax }
        return words.count <= wordsMax && isShort && words.allSatisfy(fits) ? words : nil
    }

    static func isHost(_ text: String) -> Bool {
        text.utf8.allSatisfy { (0x21...0x7E).contains($0) }
            && !text.contains { "@/:;,<>()\"".contains($0) } && !text.hasPrefix(".")
    }

    /// Parses a retention period such as `7y` or `never`. Only years are accepted, so that `7d` or
    /// `6m` typed by mistake can't erase the archived cases.
    static func years(_ text: String) -> UInt32? {
        if text == "never" { return 0 }
        guard text.hasSuffix("y"), let years = UInt32(text.dropLast()) else { return nil }
        return yearBounds.contains(years) ? years : nil
    }

    static func line(_ text: String) -> String? {
        text.utf8.count <= 256 && text.utf8.allSatisfy { $0 >= 0x20 } ? text : nil
    }

    /// Checks only the form, because replicas must agree and programs differ in their languages.
    static func languageCode(_ text: String) -> String? {
        let fits = text.utf8.allSatisfy { (0x61...0x7A).contains($0 | 0x20) || $0 == 0x2D }
        return fits && (2...16).contains(text.utf8.count) ? text : nil
    }

    static func rate(_ text: String) -> Int64? {
        Int64(text).flatMap { rateBounds.contains($0) ? $0 : nil }
    }

    static func span(_ text: String, in bounds: ClosedRange<TimeSpan>) -> TimeSpan? {
        TimeSpan(text).flatMap { bounds.contains($0) ? $0 : nil }
    }

    /// Validates a time zone name. It is used as a file path, so it must be relative and contain no
    /// dots.
    static func timeZoneName(_ text: String) -> String? {
        let signs = Array("/_+-".utf8)
        let fits = text.utf8.allSatisfy { byte in
            (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
                || (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20)
                || signs.contains(byte)
        }
        guard fits, !text.isEmpty, text.utf8.count <= zoneBytesMax, text.utf8.first != signs[0]
        else { return nil }
        return text
    }

    /// Validates an HTTP(S) URL without a path, and removes a trailing slash.
    static func site(_ text: String) -> String? {
        guard !text.isEmpty else { return text }
        let site = text.hasSuffix("/") ? String(text.dropLast()) : text
        let host = site.drop { $0 != "/" }.dropFirst(2)
        let isURL = site.hasPrefix("https://") || site.hasPrefix("http://")
        let isPlain = host.utf8.allSatisfy { (0x21...0x7E).contains($0) }
        guard isURL, isPlain, !host.isEmpty, !host.contains("/"),
            text.utf8.count <= SystemLimits.addressBytesMax
        else { return nil }
        return site
    }

    /// Validates an HTTP(S) URL, which may be empty.
    static func link(_ text: String) -> String? {
        let fits = WidgetRecord.isWebAddress(text) && text.utf8.count <= SystemLimits.urlBytesMax
        return fits || text.isEmpty ? text : nil
    }

    /// Validates a relay URL. It must not contain a password, because all staff can read the
    /// settings.
    static func relayURL(_ text: String) -> String? {
        guard !text.isEmpty else { return text }
        let isURL = text.hasPrefix("smtp://") || text.hasPrefix("smtps://")
        let rest = text.drop { $0 != "/" }.dropFirst(2)
        let login = rest.lastIndex(of: "@").map { rest[..<$0] } ?? ""
        let isPlain = rest.utf8.allSatisfy { (0x21...0x7E).contains($0) }
        guard isURL, isPlain, !rest.isEmpty, !login.contains(":"),
            text.utf8.count <= SystemLimits.addressBytesMax
        else { return nil }
        return text
    }

    /// Validates an absolute path without control characters. Each node finds out for itself
    /// whether the directory exists.
    static func directory(_ text: String) -> String? {
        let isPlain = text.utf8.allSatisfy { $0 >= 0x20 && $0 != 0x7F }
        let isAbsolute = text.utf8.first == UInt8(ascii: "/")
        return isAbsolute && isPlain && text.utf8.count <= SystemLimits.addressBytesMax ? text : nil
    }

    /// ITU-T E.164: a country code has one to three digits and never begins with 0.
    static func countryCode(_ text: String) -> String? {
        let isNumber = text.utf8.allSatisfy { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }
        return isNumber && text.utf8.count <= 3 && !text.hasPrefix("0") ? text : nil
    }

    static func queueID(_ text: String) -> QueueID? {
        do {
            try IDText.check(text, field: "default-queue")
        } catch {
            return nil
        }
        return QueueID(text)
    }
}
