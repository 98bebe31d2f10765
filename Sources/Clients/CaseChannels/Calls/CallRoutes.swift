import CaseClient
import Foundation
import HTTP1Transport
import HTTPTypes
import Hummingbird
import NIOCore
import WebPages

/// The call webhook. It only translates a phone system's events into call records.
extension ChannelRoutes {
    /// The phone system's wait for the cluster. With the network, the response takes under 300 ms.
    private static let callTimeout = Duration.milliseconds(250)
    /// No caller waits on the line while a voicemail's token is checked.
    private static let voicemailTimeout = Duration.seconds(5)
    /// The wait of a program that asks for the call's case with `?wait`. It outlasts a failover.
    private static let caseTimeout = Duration.seconds(10)
    private static let tokenBytesMax = 200

    package var callLog: CallLog { calls.log }

    func addCalls(_ router: ChannelRouter) {
        router.post("calls") { request, _ in
            let words = request.headers[.authorization]?.split(separator: " ") ?? []
            let isBearer = words.count == 2 && words[0].lowercased() == "bearer"
            return try await receiveCall(request, token: isBearer ? String(words[1]) : "")
        }
        router.post("calls/:token") { request, context in
            try await receiveCall(request, token: context.parameters.require("token"))
        }
    }

    private func receiveCall(_ request: Request, token: String) async throws -> Response {
        let parameters = request.uri.query?.split(separator: "&") ?? []
        let options = parameters.map { String($0.prefix { $0 != "=" }) }
        let id: CaseID?
        do {
            id = try await relay(request, token, waits: options.contains("wait"))
        } catch let error as CaseClientError {
            throw refusal(error, of: token)
        }
        guard options.contains("sipgate") else {
            let json: String = id.map { #"{"case_id":"\#($0)"}"# } ?? "{}"
            return Self.response(json, "application/json")
        }
        // sipgate sends only newCall, unless the response asks for the later events.
        let url = "\(origin(of: request))/calls/\(token)?sipgate"
        let xml: HTML =
            #"<?xml version="1.0" encoding="UTF-8"?><Response onAnswer="\#(url)" onHangup="\#(url)"/>"#
        return Self.response(xml.text, "application/xml")
    }

    /// Returns the event's case, if it has one and the sender `waits` for it.
    private func relay(_ request: Request, _ token: String, waits: Bool) async throws -> CaseID? {
        let (receivedAt, start) = (now(), ContinuousClock.now)
        let type = request.headers[.contentType] ?? ""
        let length = request.headers[.contentLength].flatMap { Int($0) }
        let mayBeLarge =
            FormPart.isMultipart(type) && length ?? .max > CallEvent.bytesMax
        try await check(token, within: mayBeLarge ? Self.voicemailTimeout : Self.callTimeout)
        guard calls.trusts(token) || !mayBeLarge else {
            throw HTTPError(
                .serviceUnavailable,
                message: "the cluster can't check the token: try again"
            )
        }
        var event = CallEvent()
        do {
            let bytesMax = CallEvent.bytesMax + (mayBeLarge ? Attachment.bytesMax : 0)
            event = try await HTTP1Connection.withBody(of: request, upTo: bytesMax) {
                try CallEvent($0, contentType: type)
            }
            if let problem = event.problem { throw HTTPError(.badRequest, message: problem) }
        } catch let error as HTTPError {
            let isLong = error.status == .contentTooLarge
            let reason =
                isLong
                ? "an event has at most 16 kB, and a voicemail 25 MB"
                : error.body ?? error.status.reasonPhrase
            calls.log.add(event, at: receivedAt, .refused(reason))
            throw HTTPError(error.status, message: reason)
        }
        guard !event.isIgnored else {
            calls.log.add(event, at: receivedAt, .ignored)
            return nil
        }
        // An unchecked token may be a stranger's, who must not hold a connection.
        let timeout = waits && calls.trusts(token) ? Self.caseTimeout : Self.callTimeout
        let deadline = (mayBeLarge ? .now : start) + timeout
        let stored =
            try await calls.send(event, token: token, at: receivedAt, waitingUntil: deadline)
        guard waits else { return nil }
        guard let stored else {
            throw HTTPError(.serviceUnavailable, message: "the event is not stored yet: try again")
        }
        return stored.id
    }

    /// Asks the cluster whose token this is. Returns also if the cluster can't tell in time: the
    /// token is checked again when the event is submitted.
    private func check(_ token: String, within timeout: Duration) async throws {
        // Anybody can get the token of a case, so it gets no benefit of the doubt.
        guard (1...Self.tokenBytesMax).contains(token.utf8.count), !token.hasPrefix("ccl_"),
            token.utf8.allSatisfy({ (33...126).contains($0) })
        else {
            throw CaseClientError(code: .unauthenticated, kind: "", message: "there is no token")
        }
        do {
            try await HTTP1Connection.identify { (_: Void) in
                .init(.staff, name: "call webhook")
            } _: {
                try await requireIntakeRole(.init(deadline: timeout, token: token))
            }
            calls.setTrust(in: token, true)
        } catch let error as CaseClientError {
            guard error.mayPass else { throw error }
        }
    }

    /// A URL ends up in the logs of proxies and phone systems, so its token must not read cases.
    /// The role intake may only submit. So it is the one role that is refused its own entry, and that
    /// before any limit of its rate.
    private func requireIntakeRole(_ options: CaseCallOptions) async throws(CaseClientError) {
        do {
            _ = try await calls.client.directory.me(options: options)
        } catch {
            if error.kind == .wrongRole { return }
            guard error.kind == .rateLimited else { throw error }
        }
        throw CaseClientError(
            code: .permissionDenied,
            kind: ErrorKind.wrongRole.rawValue,
            message: "the webhook needs a token of the role intake"
        )
    }

    private func refusal(_ error: CaseClientError, of token: String) -> HTTPError {
        guard error.code == .unauthenticated || error.code == .permissionDenied else {
            return HTTPError(
                error.code == .invalidArgument ? .badRequest : .conflict,
                message: error.message
            )
        }
        calls.setTrust(in: token, false)
        calls.log.noteWrongToken(at: now())
        return error.code == .unauthenticated
            ? HTTPError(.unauthorized, message: "the token is missing, wrong or revoked")
            : HTTPError(.forbidden, message: error.message)
    }

    /// The address under which the phone system reached us. A false `Host` misleads only its sender.
    private func origin(of request: Request) -> String {
        func forwarded(_ name: String) -> String? {
            HTTPField.Name(name).flatMap { request.headers[$0] }.map {
                String($0.prefix { $0 != "," })
            }
        }
        let host = forwarded("X-Forwarded-Host") ?? request.head.authority ?? ""
        // A proxy that ends TLS may not say so, and the token must not cross the internet in clear.
        let isLocal = ["127.", "localhost", "[::1]"].contains { host.hasPrefix($0) }
        let scheme =
            forwarded("X-Forwarded-Proto") ?? "\(isLocal ? HTTP1Connection.scheme : .https)"
        return "\(scheme)://\(host)"
    }

    private static func response(_ text: String, _ type: String) -> Response {
        Response(
            status: .ok,
            headers: [.contentType: type],
            body: .init(byteBuffer: .init(string: text))
        )
    }
}
