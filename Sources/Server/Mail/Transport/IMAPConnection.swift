import CCurl
import Curl
import Foundation
import Primitives

/// An authenticated connection to an IMAP server (RFC 9051). Every call blocks its thread.
///
/// libcurl connects and signs in. This class sends the IMAP commands itself, because Debian's
/// libcurl truncates FETCH responses. A message's UID means something only in its
/// folder, and only while the folder's `uidValidity` stays the same.
///
/// `@unchecked Sendable`: the connection has a single owner, which never makes concurrent calls.
package final class IMAPConnection: @unchecked Sendable {
    /// The server answered NO or BAD; the connection is still usable.
    package struct Refusal: Error, CustomStringConvertible {
        package let description: String

        package init(description: String) { self.description = description }
    }

    /// How long the server may stay silent during a command.
    private static let timeout = Duration.seconds(60)
    /// The timeout for a whole response. It is enough to download the largest allowed email at 0.5
    /// Mbit/s.
    private static let responseTimeMax = Duration.seconds(600)
    /// The maximum size of a response in bytes. It fits the largest allowed email, or a list of four
    /// million message UIDs.
    private static let responseBytesMax = IntakeLimits.mailBytesMax + (1 << 20)
    private static let readBytes = 64 << 10
    /// How often a command that waits for the server checks for cancellation.
    private static let pollMilliseconds: Int32 = 50

    private let url: String
    private let handle: UnsafeMutableRawPointer
    private let isCancelled: @Sendable () -> Bool
    private var buffer = IMAPBuffer()
    private(set) var capabilities: [Substring] = []
    /// The name prefix of the user's folders, such as `INBOX.` on some servers.
    private(set) var namespace = ""
    /// The UIDVALIDITY of the open folder.
    package private(set) var uidValidity: UInt32 = 0
    /// The server's reason for ending the session, if it gave one.
    private var farewell = ""
    private var tag = 0
    /// True if the last response was a continuation request.
    private var isAwaitingMore = false
    private var budget = (bytes: 0, deadline: ContinuousClock.now)
    /// True if the server has reported new email since the last search.
    private var hasNewMail = false

    package init(
        url: String,
        account: MailAccount,
        isCancelled: @escaping @Sendable () -> Bool = { false }
    ) throws {
        (self.url, self.isCancelled) = (url, isCancelled)
        handle = Curl.handle(url, secondsMax: Curl.connectSecondsMax)
        ccurl_set_number(handle, CURLOPT_CONNECT_ONLY, 1)
        account.signIn(handle)
        let (code, words) = Self.signIn(handle)
        guard code == CURLE_OK else {
            throw MailServerError(code, at: url, words: account.withoutSecret(words))
        }
        capabilities = try run("CAPABILITY").lines.flatMap { $0.uppercased().split(separator: " ") }
        if capabilities.contains("ID") {
            // Some providers open no folder for a client without a name (RFC 2971). A refusal here
            // is harmless: such a provider then refuses the folder, and says why.
            _ = try refusal { try run("ID (\"name\" \"CaseCluster\")") }
        }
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

    /// Connects and signs in. Also returns the server's last refusal, which libcurl drops.
    private static func signIn(_ handle: UnsafeMutableRawPointer) -> (CURLcode, words: String) {
        var words = ""
        let code = withUnsafeMutablePointer(to: &words) { words in
            ccurl_listen(
                handle,
                { _, kind, bytes, count, context in
                    guard kind == CURLINFO_HEADER_IN, let bytes, let context else { return 0 }
                    let line = UnsafeRawBufferPointer(start: bytes, count: count)
                    let parts = String(decoding: line, as: UTF8.self)
                        .split(separator: " ", maxSplits: 2)
                    let words = context.assumingMemoryBound(to: String.self)
                    if parts.count == 3, ["NO", "BAD", "BYE"].contains(parts[1]),
                        parts[1] != "BYE" || words.pointee.isEmpty
                    {
                        words.pointee = String(parts[2])
                    }
                    return 0
                },
                words
            )
            defer { ccurl_set_number(handle, CURLOPT_VERBOSE, 0) }
            return curl_easy_perform(handle)
        }
        return (code, words)
    }

    /// Opens a folder.
    package func select(_ folder: IMAPFolder = .inbox) throws {
        let lines = try run("SELECT \(path(folder))").lines
        uidValidity = Self.number(after: "[UIDVALIDITY ", in: lines) ?? 0
    }

    /// Searches the open folder and returns the UIDs of the matching messages, oldest first.
    package func search(_ criteria: String = "UNDELETED") throws -> [UInt32] {
        try run("NOOP")
        hasNewMail = false
        return try uids(matching: criteria)
    }

    /// Searches without forgetting that the server has announced new email.
    func uids(matching criteria: String) throws -> [UInt32] {
        try run("UID SEARCH \(criteria)").lines.filter { $0.hasPrefix("* SEARCH") }.flatMap {
            $0.utf8.split(separator: 32).compactMap { UInt32(Substring($0)) }
        }.sorted()
    }

    /// Returns the messages whose UIDs are above `uid`.
    package func search(after uid: UInt32) throws -> [UInt32] {
        // A range that ends in `*` always includes the newest message.
        try search("UID \(max(uid, 1)):* UNDELETED").filter { $0 > uid }
    }

    /// Returns the messages that arrived since `time`. The result may include messages up to two
    /// days older, because IMAP compares only dates, in the server's time zone.
    package func search(since time: Timestamp) throws -> [UInt32] {
        try time > .zero ? search("UNDELETED \(Self.since(time - .days(1)))") : search()
    }

    /// The search criterion for the messages that arrived on or after the date of `time` in UTC.
    package static func since(_ time: Timestamp) -> String {
        let date = time.description.prefix(10).split(separator: "-").compactMap { Int($0) }
        let months = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(separator: " ")
        return "SINCE \(date[2])-\(months[date[1] - 1])-\(date[0])"
    }

    /// Fetches a message and its arrival time, without marking it as read. Returns nil if it no
    /// longer exists. An oversized message is truncated to the size limit plus one byte, so that it
    /// is still recognized as too large.
    /// - Throws: `Refusal` also if the server lists the message and withholds its content.
    package func fetch(
        _ uid: UInt32,
        bytesMax: Int = IntakeLimits.mailBytesMax
    ) throws -> (bytes: [UInt8], arrivedAt: Timestamp?)? {
        let (lines, literal) = try run(
            "UID FETCH \(uid) (INTERNALDATE BODY.PEEK[]<0.\(bytesMax + 1)>)"
        )
        guard let bytes = literal ?? (lines.contains { $0.contains("<0> \"\"") } ? [] : nil) else {
            guard try present([uid]).isEmpty else {
                throw refused("lists it, but sends no content: \(lines.last ?? "no response")")
            }
            return nil
        }
        return (bytes, Self.arrival(in: lines))
    }

    /// Returns the arrival times of the messages in a range of UIDs.
    package func arrivals(_ uids: ClosedRange<UInt32>) throws -> [UInt32: Timestamp] {
        var times: [UInt32: Timestamp] = [:]
        for line in try run("UID FETCH \(uids.lowerBound):\(uids.upperBound) (INTERNALDATE)").lines
        {
            if let uid = Self.number(after: "UID ", in: [line]) {
                times[uid] = Self.arrival(in: [line])
            }
        }
        return times
    }

    /// Reads a time such as `INTERNALDATE " 7-Jul-2026 02:44:25 -0700"`.
    static func arrival(in lines: [String]) -> Timestamp? {
        text(after: "INTERNALDATE \"", in: lines).flatMap { rest in
            let parts = rest.prefix { $0 != "\"" }.split(separator: "-", maxSplits: 2)
            return EmailDate.parse(parts.joined(separator: " "))
        }
    }

    /// Stores a message in a folder, marked as read.
    package func append(_ mail: [UInt8], to folder: IMAPFolder) throws {
        try run("APPEND \(path(folder)) (\\Seen) {\(mail.count)}")
        guard isAwaitingMore else { throw refused("did not ask for the email") }
        try send(mail)
        try send("")
        _ = try response()
    }

    /// Returns after `time`, as soon as the server announces a change (IDLE, RFC 2177), or as soon
    /// as `isWanted` returns true. That and cancellation are checked after each signal of `interrupt`.
    package func waitForMail(
        _ time: Duration,
        interrupt: WaitInterrupt,
        isWanted: () -> Bool
    ) throws {
        guard !hasNewMail else { return }
        if capabilities.contains("IDLE"), try refusal({ try run("IDLE") }) != nil {
            capabilities.removeAll { $0 == "IDLE" }  // Poll instead.
        }
        let deadline = ContinuousClock.now + time
        while buffer.isEmpty, deadline > .now, !isWanted() {
            _ = try receive(within: deadline - .now, interrupt)
        }
        guard capabilities.contains("IDLE") else { return }
        try send("DONE")
        _ = try response()
    }

    func refused(_ words: String) -> Refusal {
        Refusal(description: MailServerError("\(url) \(words)").description)
    }

    private static func text(after mark: String, in lines: [String]) -> Substring? {
        for line in lines {
            if let found = line.range(of: mark, options: .backwards) {
                return line[found.upperBound...]
            }
        }
        return nil
    }

    static func number(after mark: String, in lines: [String]) -> UInt32? {
        text(after: mark, in: lines).flatMap { UInt32($0.prefix(while: \.isNumber)) }
    }

    /// Runs commands, and returns the server's refusal of one, if any.
    func refusal(_ commands: () throws -> Void) throws -> Refusal? {
        do { try commands() } catch let refusal as Refusal { return refusal }
        return nil
    }

    @discardableResult
    func run(_ command: String) throws -> (lines: [String], literal: [UInt8]?) {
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
            isAwaitingMore = line.hasPrefix("+")
            if isAwaitingMore || line.hasPrefix("c\(tag) OK") { return (lines, literal) }
            if line.hasPrefix("* BYE") { farewell = ":\(line.dropFirst("* BYE".count))" }
            if line.hasPrefix("c\(tag) ") { throw refused("says:\(line.drop { $0 != " " })") }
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

    private func receive(within time: Duration, _ interrupt: WaitInterrupt? = nil) throws -> Bool {
        var (piece, count) = ([UInt8](repeating: 0, count: Self.readBytes), 0)
        guard
            try retry(
                POLLIN,
                for: time,
                interrupt: interrupt,
                { curl_easy_recv(handle, &piece, Self.readBytes, &count) }
            )
        else { return false }
        guard count > 0 else {
            throw MailServerError("\(url): the server closed the connection\(farewell)")
        }
        buffer.append(piece[..<count])
        budget.bytes -= count
        return true
    }

    private func send(_ line: String) throws { try send(Array("\(line)\r\n".utf8)) }

    private func send(_ bytes: [UInt8]) throws {
        var (rest, count) = (bytes[...], 0)
        while !rest.isEmpty {
            let piece = Array(rest.prefix(Self.readBytes))
            guard
                try retry(
                    POLLOUT,
                    for: Self.timeout,
                    { curl_easy_send(handle, piece, piece.count, &count) }
                )
            else { throw MailServerError(CURLE_OPERATION_TIMEDOUT, at: url) }
            rest = rest.dropFirst(count)
        }
    }

    /// Calls `transfer` until it succeeds, and waits for the socket between attempts. Returns false
    /// if `time` elapses first, or `interrupt` is signalled.
    private func retry(
        _ event: Int32,
        for time: Duration,
        interrupt: WaitInterrupt? = nil,
        _ transfer: () -> CURLcode
    ) throws -> Bool {
        let deadline = ContinuousClock.now + time
        while deadline > .now {
            guard !isCancelled() else { throw CancellationError() }
            let code = transfer()
            if code == CURLE_OK { return true }
            guard code == CURLE_AGAIN else {
                throw MailServerError("\(url): the connection was lost\(farewell)")
            }
            var sockets = [
                pollfd(fd: ccurl_socket(handle), events: Int16(event), revents: 0),
                pollfd(fd: interrupt?.descriptor ?? -1, events: Int16(POLLIN), revents: 0),
            ]
            let rest = Int32(clamping: Int((deadline - .now) / .milliseconds(1)))
            poll(&sockets, 2, interrupt == nil ? Self.pollMilliseconds : max(1, rest))
            if interrupt?.take() == true { return false }
        }
        return false
    }
}
