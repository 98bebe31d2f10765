/// Repairs MIME part headers that gateways have damaged, so that the MIME library can parse them.
/// Indents a parameter that is on its own line, and removes a space before a colon.
enum PartFields {
    /// Returns `body` with its part headers repaired and everything else unchanged.
    static func repaired(in body: ArraySlice<UInt8>, boundary: [UInt8]) -> [UInt8] {
        var output: [UInt8] = []
        output.reserveCapacity(body.count + 64)
        for (line, kind) in PartLines(body, boundary: boundary) {
            switch kind {
            case .unfolded: output += [UInt8(ascii: " ")] + line
            case .field: output += withoutBlankBeforeColon(line)
            case .endOfFields: output += line.filter { $0 == 10 || $0 == 13 }
            case .boundary, .folded, .content: output += line
            }
        }
        return output
    }

    private static func withoutBlankBeforeColon(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        guard let colon = HeaderBlock.endOfName(in: line), ASCII.isBlank(line[colon - 1]) else {
            return line
        }
        return line[..<colon].prefix { !ASCII.isBlank($0) } + line[colon...]
    }
}
