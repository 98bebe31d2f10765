import NIOCore

/// An event in the Server-Sent Events format.
package struct ServerEvent {
    package let bytes: ByteBuffer

    /// Returns the end of an event: its data. Splits the data at CR, LF and CRLF. Each of them ends a field in this format, and customer
    /// text may contain any of them.
    package static func fields(_ data: HTML) -> ByteBuffer {
        let lines = data.text.split(omittingEmptySubsequences: false) {
            $0 == "\n" || $0 == "\r" || $0 == "\r\n"
        }
        return ByteBuffer(string: lines.map { "data: \($0)\n" }.joined() + "\n")
    }

    package init(_ name: String, _ data: HTML = .nothing) {
        var bytes = ByteBuffer(string: "event: \(name)\n")
        bytes.writeImmutableBuffer(Self.fields(data))
        self.bytes = bytes
    }

    package init(bytes: ByteBuffer) { self.bytes = bytes }

    /// Creates an event whose ID is the position at which the stream resumes after a lost
    /// connection.
    package init(cursor: String) { bytes = ByteBuffer(string: "id: \(cursor)\ndata:\n\n") }
}
