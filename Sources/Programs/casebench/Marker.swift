/// Identifies a reply by run, worker and sequence number. The reply's text can be regenerated
/// from its marker for comparison.
struct Marker: Hashable, Sendable {
    let run: String
    let worker: Int
    let sequence: Int

    private static let letters = 26
    private static let alphabets = String(repeating: "abcdefghijklmnopqrstuvwxyz", count: 40)

    /// Returns the reply's text: a header padded to exactly `bytes` bytes. A longer header is not
    /// truncated.
    func text(bytes: Int) -> String {
        let head = "casebench \(run) \(worker) \(sequence) "
        let missing = max(0, bytes - head.utf8.count)
        let start = sequence % Self.letters
        // Append in chunks. Appending single letters would use more CPU than the RPC itself, and
        // would slow the nodes running on the same machine.
        var text = head
        text.reserveCapacity(head.utf8.count + missing)
        var filled = 0
        while filled < missing {
            let first = (start + filled) % Self.letters
            let count = min(missing - filled, Self.alphabets.utf8.count - first)
            let from = Self.alphabets.utf8.index(Self.alphabets.startIndex, offsetBy: first)
            let to = Self.alphabets.utf8.index(from, offsetBy: count)
            text += Self.alphabets[from..<to]
            filled += count
        }
        return text
    }

    /// Parses the header of a text. Returns nil if casebench did not write the text.
    init?(_ text: String) {
        let parts = text.split(separator: " ", maxSplits: 4, omittingEmptySubsequences: false)
        guard parts.count >= 4, parts[0] == "casebench", let worker = Int(parts[2]),
            let sequence = Int(parts[3])
        else { return nil }
        self.init(run: String(parts[1]), worker: worker, sequence: sequence)
    }

    init(run: String, worker: Int, sequence: Int) {
        self.run = run
        self.worker = worker
        self.sequence = sequence
    }
}
