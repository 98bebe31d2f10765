import CPhoneNumber
import CaseModel

/// Reads phone numbers by the countries' numbering plans, which libphonenumber knows.
///
/// The plans change with the library's version, so only a node that receives a request reads
/// numbers this way. Commands hold the result, and replicated apply never calls the library.
extension PhoneNumber {
    /// A shorter number without a leading 0 is more likely an extension than an incomplete number.
    private static let bareDigitsMin = 8

    /// Converts a number, as a person or a phone system writes it, to E.164.
    ///
    /// Besides the spellings of `e164`, it reads every country's national numbers, and
    /// international numbers without their plus (`492111234567`).
    ///
    /// - Parameters:
    ///   - text: at most 96 bytes.
    ///   - countryCode: the company's calling code, such as `46`. Nil or empty if unknown.
    /// - Returns: nil for an extension, a name or any other text.
    static func normalized(_ text: String, countryCode: String?) -> String? {
        guard let (digits, hasPlus) = digits(of: text), digits.utf8.count >= 7 else { return nil }
        let country = countryCode.flatMap { Int32($0) } ?? 0
        let international = cphone_read("+" + digits, 0)
        guard !hasPlus else { return international.is_valid ? international.e164 : e164(text) }

        let national = cphone_read(digits, country)
        let lacksTrunkZero = !digits.hasPrefix("0") && cphone_has_trunk_zero(country)
        let isLong = digits.utf8.count >= bareDigitsMin
        // Without its 0, the German 492111234567 is +49 211…, although 04921… exists too.
        if lacksTrunkZero {
            return isLong ? [international, national].first(where: \.is_valid)?.e164 : nil
        }
        if national.is_valid { return national.e164 }
        if isLong, international.is_valid { return international.e164 }
        // The number's range may be newer than the library.
        return isLong && national.is_possible ? national.e164 : e164(text, countryCode: countryCode)
    }

    /// Whether a number in E.164 format is in a range that its country has given out.
    static func isValid(_ number: String) -> Bool { cphone_read(number, 0).is_valid }
}

extension ContactURI {
    /// Like `normalized`, but reads a phone number with `PhoneNumber.normalized`.
    static func typed(_ text: String, countryCode: String?) -> String? {
        let number =
            text.contains("@") ? nil : PhoneNumber.normalized(text, countryCode: countryCode)
        return normalized(number ?? text)
    }
}

extension cphone_number {
    fileprivate var e164: String {
        "+\(country_code)\(String(repeating: "0", count: Int(leading_zeros)))\(national_number)"
    }
}
