import NIOCore

/// An event in the Server-Sent Events format.
struct ServerEvent {
    let bytes: ByteBuffer

    /// Returns the end of an event: its data. Splits the data at CR, LF and CRLF. Each of them ends a field in this format, and customer
    /// text may contain any of them.
    static func fields(_ data: HTML) -> ByteBuffer {
        let lines = data.text.split(omittingEmptySubsequences: false) {
            $0 == "\n" || $0 == "\r" || $0 == "\r\n"
        }
        return ByteBuffer(string: lines.map { "data: \($0)\n" }.joined() + "\n")
    }

    init(_ name: String, _ data: HTML = .nothing) {
        var bytes = ByteBuffer(string: "event: \(name)\n")
        bytes.writeImmutableBuffer(Self.fields(data))
        self.bytes = bytes
    }

    /// Creates the event for a changed case. Its first line has `VIEW:RANK` for each of the stream's
    /// views, without a rank if the view does not list the case. `row` is the result of `fields`.
    init(ranks: [(view: String, rank: String?)], row: ByteBuffer) {
        let line = ranks.map { "\($0.view):\($0.rank ?? "")" }.joined(separator: " ")
        var bytes = ByteBuffer(string: "event: case\ndata: \(line)\n")
        bytes.writeImmutableBuffer(row)
        self.bytes = bytes
    }

    /// Creates an event whose ID is the position at which the stream resumes after a lost
    /// connection.
    init(cursor: String) { bytes = ByteBuffer(string: "id: \(cursor)\ndata:\n\n") }
}
