import CCurl
import ClusterPrimitives
import Foundation

/// An authenticated connection to an IMAP server (RFC 9051). Every call blocks its thread.
///
/// libcurl connects and signs in. This class sends the IMAP commands itself, because Debian's
/// libcurl truncates FETCH responses. Message UIDs are used only on the connection that listed
/// them, so they all share one UIDVALIDITY value.
///
/// `@unchecked Sendable`: the connection has a single owner, which never makes concurrent calls.
package final class IMAPConnection: @unchecked Sendable {
    /// The server answered NO or BAD; the connection is still usable.
    package struct Refusal: Error, CustomStringConvertible {
        package let description: String
    }

    /// How long the server may stay silent during a command.
    private static let timeout = Duration.seconds(60)
    /// The timeout for a whole response. It is enough to download the largest allowed mail at 0.5
    /// Mbit/s.
    private static let responseTimeMax = Duration.seconds(600)
    /// The maximum size of a response in bytes. It fits the largest allowed mail, or a list of four
    /// million message UIDs.
    private static let responseBytesMax = IntakeLimits.mailBytesMax + (1 << 20)
    private static let readBytes = 64 << 10
    /// How often a waiting call checks for cancellation.
    private static let pollMilliseconds: Int32 = 200

    private let url: String
    private let handle: UnsafeMutableRawPointer
    private let isCancelled: @Sendable () -> Bool
    private var buffer = IMAPBuffer()
    private var capabilities: [Substring] = []
    /// The name prefix of the user's folders, such as `INBOX.` on some servers.
    private var namespace = ""
    private var tag = 0
    private var budget = (bytes: 0, deadline: ContinuousClock.now)
    /// True if the server has reported new mail since the last search.
    private var hasNewMail = false

    package init(
        url: String,
        account: MailAccount,
        isCancelled: @escaping @Sendable () -> Bool = { false }
    ) throws {
        (self.url, self.isCancelled) = (url, isCancelled)
        handle = Curl.handle(url, secondsMax: MailRelay.connectSecondsMax)
        ccurl_set_number(handle, CURLOPT_CONNECT_ONLY, 1)
        account.signIn(handle)
        let code = curl_easy_perform(handle)
        guard code == CURLE_OK else { throw MailServerError(code, at: url) }
        capabilities = try run("CAPABILITY").lines.flatMap { $0.uppercased().split(separator: " ") }
        guard capabilities.contains("NAMESPACE") else { return }
        let mark = "* NAMESPACE ((\""
        let line = try run("NAMESPACE").lines.first { $0.hasPrefix(mark) }
        namespace = String(line?.dropFirst(mark.count).prefix { $0 != "\"" } ?? "")
    }

    deinit {
        // Shut down reading first. Otherwise libcurl's cleanup may block while it waits for an
        // unresponsive server to answer LOGOUT.
        shutdown(ccurl_socket(handle), Int32(SHUT_RD))
        curl_easy_cleanup(handle)
    }

    /// Opens `folder`, or the inbox if `folder` is nil.
    package func select(_ folder: String? = nil) throws {
        try run("SELECT \(folder.map(path) ?? "INBOX")")
    }

    /// Creates a folder unless it exists.
    package func create(_ folder: String) throws {
        guard
            try !run("LIST \"\" \(path(folder))").lines.contains(where: { $0.hasPrefix("* LIST") })
        else { return }
        try run("CREATE \(path(folder))")
        try run("SUBSCRIBE \(path(folder))")
    }

    /// Searches the open folder and returns the UIDs of the matching messages, oldest first.
    package func search(_ criteria: String = "UNDELETED") throws -> [UInt32] {
        try run("NOOP")
        hasNewMail = false
        return try run("UID SEARCH \(criteria)").lines.filter { $0.hasPrefix("* SEARCH") }.flatMap {
            $0.utf8.split(separator: 32).compactMap { UInt32(Substring($0)) }
        }.sorted()
    }

    /// Returns the messages that arrived since `time`. The result may include messages up to two
    /// days older, because IMAP compares only dates, in the server's time zone.
    package func search(since time: Timestamp) throws -> [UInt32] {
        guard time > .zero else { return try search() }
        let date = (time - .days(1)).description.prefix(10).split(separator: "-").compactMap {
            Int($0)
        }
        let month = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(separator: " ")[
            date[1] - 1
        ]
        return try search("SINCE \(date[2])-\(month)-\(date[0])")
    }

    /// Fetches a message without marking it as read. Returns nil if it no longer exists. An
    /// oversized message is truncated to the size limit plus one byte, so that it is still
    /// recognized as too large.
    package func fetch(_ uid: UInt32, bytesMax: Int = IntakeLimits.mailBytesMax) throws -> [UInt8]?
    {
        let (lines, literal) = try run("UID FETCH \(uid) (BODY.PEEK[]<0.\(bytesMax + 1)>)")
        return literal ?? (lines.contains { $0.contains("<0> \"\"") } ? [] : nil)
    }

    /// Moves messages, to the inbox if `folder` is nil. Never sends a plain EXPUNGE, which would also destroy mail that a person marked as deleted.
    package func move(_ uids: [UInt32], to folder: String?) throws {
        guard !uids.isEmpty else { return }
        let set = uids.map(String.init).joined(separator: ",")
        let canMove = capabilities.contains("MOVE")
        try run("UID \(canMove ? "MOVE" : "COPY") \(set) \(folder.map(path) ?? "INBOX")")
        guard !canMove else { return }
        try run("UID STORE \(set) +FLAGS.SILENT (\\Deleted)")
        if capabilities.contains("UIDPLUS") { try run("UID EXPUNGE \(set)") }
    }

    /// Returns after `time`, or as soon as the server announces a change (IDLE, RFC 2177).
    package func waitForMail(_ time: Duration) throws {
        guard !hasNewMail else { return }
        let idles = capabilities.contains("IDLE")
        if idles { try run("IDLE") }
        if buffer.isEmpty { _ = try receive(within: time) }
        guard idles else { return }
        try send("DONE")
        _ = try response()
    }

    private func path(_ folder: String) -> String { "\"\(namespace)\(folder)\"" }

    @discardableResult
    private func run(_ command: String) throws -> (lines: [String], literal: [UInt8]?) {
        tag += 1
        try send("c\(tag) \(command)")
        return try response()
    }

    /// Reads the server's response, up to the command's status line or a continuation request.
    private func response() throws -> (lines: [String], literal: [UInt8]?) {
        budget = (Self.responseBytesMax, .now + Self.responseTimeMax)
        var (lines, literal): ([String], [UInt8]?) = ([], nil)
        while true {
            let line = try line()
            if line.hasPrefix("+") || line.hasPrefix("c\(tag) OK") { return (lines, literal) }
            if line.hasPrefix("c\(tag) ") {
                throw Refusal(
                    description: MailServerError("\(url) says:\(line.drop { $0 != " " })")
                        .description
                )
            }
            if line.hasSuffix(" EXISTS") { hasNewMail = true }
            lines.append(line)
            guard line.hasSuffix("}"), let start = line.lastIndex(of: "{"),
                let count = UInt32(line[start...].dropFirst().dropLast()).map(Int.init)
            else { continue }
            buffer.reserveCapacity(min(count, Self.responseBytesMax) + Self.readBytes)
            while buffer.count < count { try receiveMore() }
            literal = buffer.literal(count)
        }
    }

    private func line() throws -> String {
        while true {
            if let line = buffer.line() { return line }
            try receiveMore()
        }
    }

    private func receiveMore() throws {
        guard budget.bytes > 0 else { throw MailServerError("\(url): the response is too long") }
        guard budget.deadline > .now, try receive(within: Self.timeout) else {
            throw MailServerError(CURLE_OPERATION_TIMEDOUT, at: url)
        }
    }

    private func receive(within time: Duration) throws -> Bool {
        var (piece, count) = ([UInt8](repeating: 0, count: Self.readBytes), 0)
        guard
            try retry(POLLIN, for: time, { curl_easy_recv(handle, &piece, Self.readBytes, &count) })
        else { return false }
        guard count > 0 else { throw MailServerError("\(url): the server closed the connection") }
        buffer.append(piece[..<count])
        budget.bytes -= count
        return true
    }

    private func send(_ line: String) throws {
        var (rest, count) = (Array("\(line)\r\n".utf8), 0)
        while !rest.isEmpty {
            guard
                try retry(
                    POLLOUT,
                    for: Self.timeout,
                    { curl_easy_send(handle, rest, rest.count, &count) }
                )
            else { throw MailServerError(CURLE_OPERATION_TIMEDOUT, at: url) }
            rest.removeFirst(count)
        }
    }

    /// Calls `transfer` until it succeeds, and waits for the socket between attempts. Returns false
    /// if `time` elapses first.
    private func retry(
        _ event: Int32,
        for time: Duration,
        _ transfer: () -> CURLcode
    ) throws -> Bool {
        let deadline = ContinuousClock.now + time
        while deadline > .now {
            guard !isCancelled() else { throw CancellationError() }
            let code = transfer()
            if code == CURLE_OK { return true }
            guard code == CURLE_AGAIN else {
                throw MailServerError("\(url): the connection was lost")
            }
            var socket = pollfd(fd: ccurl_socket(handle), events: Int16(event), revents: 0)
            poll(&socket, 1, Self.pollMilliseconds)
        }
        return false
    }
}
