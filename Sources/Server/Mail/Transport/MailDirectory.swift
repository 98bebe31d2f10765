import Glibc
import Primitives

/// A directory that gets each outgoing email as an `.eml` file, in place of an SMTP server.
///
/// A file appears whole, is durable when `send` returns, and is readable only by this user. Its
/// name is the time at which the email was written and a hash of Message-ID and recipient. So names
/// sort by time, a retry replaces its file, and no customer chooses a name.
package struct MailDirectory: MailDestination {
    /// The number of entries that are checked for other programs' files. The limit keeps sending
    /// fast in a directory with many emails.
    private static let entriesCheckedMax = 100

    private let path: String

    package init(path: String) { self.path = path }

    /// Returns `.taken`, or `.unavailable` if the directory is missing, full, or has other files.
    package func send(
        _ mail: OutgoingMail,
        from sender: String,
        to recipient: String
    ) -> MailRelay.Outcome {
        let time = mail.date.description.filter { $0 != "-" && $0 != ":" }
        let hash = SHA256Digest(hashing: Array("\(mail.messageID) \(recipient)".utf8))
        let envelope = "Return-Path: <\(sender)>\r\nEnvelope-To: \(recipient)\r\n"
        do {
            try write(envelope.utf8 + mail.bytes, as: "\(time)-\(hash.description.prefix(16)).eml")
            return .taken
        } catch {
            return .unavailable(error.description)
        }
    }

    private func write(_ bytes: [UInt8], as name: String) throws(MailServerError) {
        guard let directory = opendir(path) else { throw failure() }
        defer { closedir(directory) }
        try requireOnlyMail(in: directory)
        var temporary = Array("\(path)/.mail-XXXXXX".utf8CString)
        let file = mkstemp(&temporary)  // Mode 0600. It never follows a link.
        guard file >= 0 else { throw failure() }
        defer { close(file) }
        do throws(MailServerError) {
            var rest = bytes[...]
            while !rest.isEmpty {
                let count = rest.withUnsafeBytes { Glibc.write(file, $0.baseAddress, $0.count) }
                guard count >= 0 || errno == EINTR else { throw failure() }
                rest = rest.dropFirst(max(0, count))
            }
            guard fsync(file) == 0, rename(temporary, "\(path)/\(name)") == 0 else {
                throw failure()
            }
        } catch {
            unlink(temporary)
            throw error
        }
        guard fsync(dirfd(directory)) == 0 else { throw failure() }
    }

    /// Refuses a directory that is in other use, such as `/etc/logrotate.d` or the node's own log:
    /// a program there might read an email as its input.
    private func requireOnlyMail(in directory: OpaquePointer) throws(MailServerError) {
        for _ in 0..<Self.entriesCheckedMax {
            // An entry ends with its name's last byte, so the whole of `d_name` must not be read.
            guard let field = readdir(directory)?.pointer(to: \.d_name) else { return }
            let start = UnsafeRawPointer(field)
            let name = String(cString: start.assumingMemoryBound(to: CChar.self))
            guard name.hasPrefix(".") || name.hasSuffix(".eml") || name == "lost+found" else {
                throw MailServerError("\(path) holds other files than emails")
            }
        }
    }

    private func failure() -> MailServerError {
        let reason = String(cString: strerror(errno))
        return MailServerError("\(path): \(reason)")
    }
}
