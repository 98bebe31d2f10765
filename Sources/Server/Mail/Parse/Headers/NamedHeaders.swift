import CaseModel

extension MailParser {
    /// The size of the beginning of a header's value that `headers` decodes.
    private static let namedHeaderBytesMax = 1_024

    /// Returns the decoded values of a raw email's headers that have one of the lowercase `names`.
    package static func headers(named names: Set<String>, in raw: [UInt8]) -> [NamedValue] {
        guard !names.isEmpty, !raw.isEmpty else { return [] }
        return WorkBudget.limiting(to: IntakeLimits.workMax / 8) {
            HeaderBlock(parsing: raw).fields.filter { names.contains($0.name) }.map { field in
                let value = Array(field.value.prefix(namedHeaderBytesMax))
                return NamedValue(field.name, EncodedWords.decode(value, charset: nil))
            }
        }
    }
}
