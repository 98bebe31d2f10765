import NIOCore

/// An event in the Server-Sent Events format.
struct ServerEvent {
    let bytes: ByteBuffer

    /// Splits the data at CR, LF and CRLF. Each of them ends a field in this format, and customer
    /// text may contain any of them.
    init(_ name: String, _ data: HTML = .nothing) {
        let lines = data.text.split(omittingEmptySubsequences: false) {
            $0 == "\n" || $0 == "\r" || $0 == "\r\n"
        }
        let fields = lines.map { "data: \($0)\n" }.joined()
        bytes = ByteBuffer(string: "event: \(name)\n\(fields)\n")
    }

    /// Creates an event whose ID is the position at which the stream resumes after a lost
    /// connection.
    init(cursor: String) { bytes = ByteBuffer(string: "id: \(cursor)\ndata:\n\n") }
}
