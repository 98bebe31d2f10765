import NIOCore
import WebPages

extension ServerEvent {
    /// Creates the event for a changed case. Its first line has `VIEW:RANK` for each of the stream's
    /// views, without a rank if the view does not list the case. `row` is the result of `fields`.
    init(ranks: [(view: String, rank: String?)], row: ByteBuffer) {
        let line = ranks.map { "\($0.view):\($0.rank ?? "")" }.joined(separator: " ")
        var bytes = ByteBuffer(string: "event: case\ndata: \(line)\n")
        bytes.writeImmutableBuffer(row)
        self.init(bytes: bytes)
    }
}
