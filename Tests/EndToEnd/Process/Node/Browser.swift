import Foundation

/// A minimal HTTP client. It opens a new connection for each request and sends the session cookie.
struct Browser: Sendable {
    struct Failed: Error { let answer: String }

    let port: Int
    private var cookie = ""

    /// Signs in with an access token, as the sign-in page does.
    init(port: Int, token: String) throws {
        self.port = port
        let answer = try send("POST", "/signin", form: "token=\(token)")
        guard let line = answer.split(separator: "\r\n").first(where: { $0.isCookie }) else {
            throw Failed(answer: answer)
        }
        cookie = String(line.dropFirst(Substring.setCookie.count).prefix { $0 != ";" })
    }

    /// Returns the HTTP status code of a page.
    func status(_ path: String) throws -> String {
        let answer = try send("GET", path, form: nil)
        return String(answer.split(separator: " ", maxSplits: 2).dropFirst().first ?? "nothing")
    }

    /// Sends a request and returns the whole response.
    private func send(_ method: String, _ path: String, form: String?) throws -> String {
        var head = "\(method) \(path) HTTP/1.1\r\nHost: desk\r\nConnection: close\r\n"
        head += "Sec-Fetch-Site: same-origin\r\nCookie: \(cookie)\r\n"
        if let form {
            head += "Content-Type: application/x-www-form-urlencoded\r\n"
            head += "Content-Length: \(form.utf8.count)\r\n"
        }
        let socket = try RawSocket(port: port)
        socket.send(Array((head + "\r\n" + (form ?? "")).utf8))
        return String(decoding: socket.receive(), as: UTF8.self)
    }
}

extension Substring {
    fileprivate static let setCookie = "set-cookie: "
    fileprivate var isCookie: Bool { lowercased().hasPrefix(Self.setCookie) }
}
