import Primitives

extension NewCase {
    /// Fills in `{number}` in the company's own texts. Their authors can't know the number, because
    /// the shard gives it only now.
    func filling(_ number: CaseNumber, by actor: Actor) -> NewCase {
        var new = self
        if let text = acknowledgement.filling(number) { new.acknowledgement = text }
        if actor.role.isPerson, let text = firstMessage.text.filling(number) {
            new.firstMessage.text = text
        }
        return new
    }
}

extension String {
    /// Returns nil for a text without braces. Compares bytes, because replicas must agree whatever
    /// their Unicode tables.
    func filling(_ number: CaseNumber) -> String? {
        guard utf8.contains(UInt8(ascii: "{")) else { return nil }
        let placeholder = Array("{number}".utf8)
        var (filled, rest): ([UInt8], ArraySlice<UInt8>) = ([], Array(utf8)[...])
        while let byte = rest.first {
            if rest.starts(with: placeholder) {
                filled += number.digits.utf8
                rest = rest.dropFirst(placeholder.count)
            } else {
                filled.append(byte)
                rest = rest.dropFirst()
            }
        }
        return String(decoding: filled, as: UTF8.self)
    }
}
