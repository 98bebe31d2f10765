import Foundation
import HTTPTypes
import Testing

/// One person's browser without scripts or styles: it keeps cookies, follows redirects, and sends
/// a page's own forms with their hidden fields.
final class Session {
    private static let redirectsMax = 10

    let node: TestNode
    var language: String
    var cookies: [String: String] = [:]
    /// The cookies that are only for one path and those below it, by that path and their name.
    private var scopedCookies: [String: [String: String]] = [:]
    /// The seconds for which each cookie was last set.
    var cookieLifetimes: [String: Int] = [:]
    /// The headers that a proxy adds to every request.
    var proxyHeaders: [String: String] = [:]

    /// The path and the query of the page, after redirects.
    private(set) var address = ""
    private(set) var status = 0
    private(set) var headers = HTTPFields()
    private(set) var body: [UInt8] = []
    private(set) var page = Element(html: "")

    init(_ node: TestNode, language: String = "en") {
        (self.node, self.language) = (node, language)
    }

    var path: String { String(address.prefix { $0 != "?" }) }
    var html: String { String(decoding: body, as: UTF8.self) }
    func header(_ name: String) -> String { HTTPField.Name(name).flatMap { headers[$0] } ?? "" }

    // MARK: Requests

    /// Opens a path or a URL, and checks the status of the last response.
    func visit(
        _ target: String,
        status: Int = 200,
        at: SourceLocation = #_sourceLocation
    ) async throws {
        try await request(.get, target)
        check(self.status == status, "expected status \(status). \(summary)", at: at)
    }

    func reload(at: SourceLocation = #_sourceLocation) async throws {
        try await visit(address, at: at)
    }

    /// Posts fields that no page offers, as a script or an attacker does. Returns the last status.
    @discardableResult
    func post(
        _ target: String,
        _ fields: KeyValuePairs<String, String> = [:],
        headers: [String: String] = [:],
        follows: Bool = true
    ) async throws -> Int {
        let body = Array(Self.encode(fields.map { ($0, $1) }).utf8)
        return try await request(.post, target, body: body, headers: headers, follows: follows)
    }

    /// Sends any request, and makes its response the page. An empty header is left out.
    @discardableResult
    func request(
        _ method: HTTPRequest.Method,
        _ target: String,
        body: [UInt8] = [],
        headers: [String: String] = [:],
        follows: Bool = true
    ) async throws -> Int {
        try await exchange(method, target, body, headers)
        for _ in 0..<Self.redirectsMax {
            // A redirect to another site stays in `headers`, for the test to read.
            guard follows, status / 100 == 3, header("Location").hasPrefix("/") else { break }
            try await exchange(.get, header("Location"), [], [:])
        }
        page = Element(html: header("Content-Type").hasPrefix("text/html") ? html : "")
        return status
    }

    private func exchange(
        _ method: HTTPRequest.Method,
        _ target: String,
        _ body: [UInt8],
        _ more: [String: String]
    ) async throws {
        let target = String(target.prefix { $0 != "#" }.trimmingPrefix(/https?:\/\/[^\/]*/))
        address = target.isEmpty ? address : target.hasPrefix("?") ? path + target : target
        let scoped = scopedCookies.filter { "\(path)/".hasPrefix("\($0.key)/") }.map(\.value)
        let jar: [String] = (scoped + [cookies]).flatMap { found in found.map { "\($0)=\($1)" } }
        let usual = [
            "Accept-Language": language, "Sec-Fetch-Site": "same-origin",
            "Cookie": jar.joined(separator: "; "),
            "Content-Type": method == .post ? "application/x-www-form-urlencoded" : "",
        ]
        let sent = usual.merging(proxyHeaders) { $1 }.merging(more) { $1 }.filter { !$1.isEmpty }
        let response = try await node.request(method, address, headers: sent, body: body)
        (status, headers, self.body) = (response.status, response.headers, response.body)
        for cookie in headers[values: .setCookie] {
            let (name, value) = (try cookie.match("[^=]+"), try cookie.match("=([^;]*)"))
            cookieLifetimes[name] = cookie.firstMatch(of: /Max-Age=(\d+)/).flatMap { Int($0.1) }
            let isRemoval = cookieLifetimes[name] == 0
            if let scope = cookie.firstMatch(of: #/Path=(\/[^;]+)/#) {
                scopedCookies[String(scope.1), default: [:]][name] = isRemoval ? nil : value
            } else {
                cookies[name] = isRemoval ? nil : value
            }
        }
    }

    /// Encodes a query or a form.
    static func encode(_ fields: [(String, String)]) -> String {
        let plain = CharacterSet.alphanumerics.union(CharacterSet(charactersIn: "-._"))
        func escape(_ text: String) -> String {
            text.addingPercentEncoding(withAllowedCharacters: plain) ?? ""
        }
        return fields.map { "\(escape($0))=\(escape($1))" }.joined(separator: "&")
    }

    // MARK: Links and forms

    /// Follows the first link with these words.
    func click(
        _ words: String,
        in scope: String = "html",
        at: SourceLocation = #_sourceLocation
    ) async throws {
        try await visit(named(words, "a[href]", in: scope, at: at)["href"] ?? "", at: at)
    }

    /// Opens a link with a secret after its `#`, and puts the secret where the page's script does.
    /// The form of a case's link or a sign-in link is then sent. The setup's is left to the test.
    func open(link: String, at: SourceLocation = #_sourceLocation) async throws {
        try await visit(link, at: at)
        let secret = try link.match("#(.+)", at: at)
        let template = all("template[data-link]").first
        let fields = (template ?? page).all("[name=token], [name=secret]")
        for field in fields { field["value"] = secret }
        if let form = template?.all("form").first ?? all("#case-link").first {
            try await send(form, fields: form.all("input"), at: at)
        }
    }

    /// Fills in fields, each given by its name or its label. A select or a group of radio buttons
    /// takes an option's value or words, and a checkbox "on" or "".
    func fill(
        _ values: KeyValuePairs<String, String>,
        in scope: String = "html",
        at: SourceLocation = #_sourceLocation
    ) throws {
        try fill(values, among: all(":is(\(scope)) :is(input, select, textarea)"), at: at)
    }

    /// Fills in the form of the button with these words, and presses the button. `files` are
    /// uploaded first, as the desk's script does.
    func press(
        _ words: String,
        _ values: KeyValuePairs<String, String> = [:],
        in scope: String = "html",
        files: KeyValuePairs<String, [UInt8]> = [:],
        at: SourceLocation = #_sourceLocation
    ) async throws {
        let button = try named(words, "button:not([type=button])", in: scope, at: at)
        try await press(button, values, files: files, at: at)
    }

    /// Fills in a form, and presses its primary button, or else its first.
    func submit(
        _ values: KeyValuePairs<String, String> = [:],
        in form: String = "main form.form",
        at: SourceLocation = #_sourceLocation
    ) async throws {
        let button =
            try all(":is(\(form)) button.primary").first
            ?? find(":is(\(form)) button:not([type=button])", at: at)
        try await press(button, values, at: at)
    }

    func press(
        _ button: Element,
        _ values: KeyValuePairs<String, String> = [:],
        files: KeyValuePairs<String, [UInt8]> = [:],
        at: SourceLocation = #_sourceLocation
    ) async throws {
        let form = try require(
            button.isDisabled ? nil : button.form,
            "“\(button.text)” is disabled, or has no form. \(summary)",
            at: at
        )
        let fields = form.root.all("input, select, textarea, button").filter {
            $0.form == form && ($0.tag != "button" || $0 == button)
        }
        try fill(values, among: fields, at: at)
        try await send(form, fields: fields, button: button, files: files, at: at)
    }

    private func fill(
        _ values: KeyValuePairs<String, String>,
        among fields: [Element],
        at: SourceLocation
    ) throws {
        let fields = fields.filter {
            $0["type"] != "hidden" && $0.tag != "button" && !$0.isDisabled
        }
        for (name, value) in values {
            let group = fields.filter { $0["name"] == name }
            let field = try group.first ?? named(name, among: fields, at: at)
            let isSelect = field.tag == "select"
            if isSelect || field["type"] == "radio" {
                let options =
                    isSelect ? field.all("option") : fields.filter { $0["name"] == field["name"] }
                let chosen =
                    options.first { $0.value == value }
                    ?? options.first { $0.text == value || $0.labels.contains(value) }
                let option = try require(
                    chosen,
                    "\(name) has no “\(value)” in \(options.map(\.value))",
                    at: at
                )
                for other in options {
                    other[isSelect ? "selected" : "checked"] = other == option ? "" : nil
                }
            } else if field.isBox {
                (group.first { $0.value == value } ?? field)["checked"] = value.isEmpty ? nil : ""
            } else {
                field["value"] = value
            }
        }
    }

    private func send(
        _ form: Element,
        fields: [Element],
        button: Element? = nil,
        files: KeyValuePairs<String, [UInt8]> = [:],
        at: SourceLocation
    ) async throws {
        var values: [(String, String)] = []
        for field in fields where !field.isDisabled && field["type"] != "file" {
            guard let name = field["name"], !field.isBox || field["checked"] != nil else {
                continue
            }
            values.append((name, field.value.replacing("\n", with: "\r\n")))
        }
        let action = button?["formaction"] ?? form["action"] ?? address
        var tokens: [String] = []
        for (name, bytes) in files {
            let query =
                [("case", form["data-case"] ?? ""), ("name", name)]
                + values.filter { $0.0 == "key" }
            let own = action.hasPrefix("/my/") ? "/my/\(form["data-case"] ?? "")" : ""
            guard try await request(.post, "\(own)/files?\(Self.encode(query))", body: bytes) == 200
            else { return }
            tokens.append(html)
        }
        if !tokens.isEmpty {
            values = values.filter { $0.0 != "files" } + [("files", tokens.joined(separator: " "))]
        }
        if (button?["formmethod"] ?? form["method"]) == "post" {
            try await request(.post, action, body: Array(Self.encode(values).utf8))
        } else {
            try await request(.get, "\(action.prefix { $0 != "?" })?\(Self.encode(values))")
        }
        check(status < 500, summary, at: at)
    }

    // MARK: Reading the page

    func all(_ selector: String) -> [Element] { page.all(selector) }
    func texts(_ selector: String) -> [String] { all(selector).map(\.text) }

    /// The first match. The test ends if there is none.
    func find(_ selector: String, at: SourceLocation = #_sourceLocation) throws -> Element {
        try require(all(selector).first, "no \(selector). \(summary)", at: at)
    }

    /// The field with this name or label.
    func field(
        _ name: String,
        in scope: String = "html",
        at: SourceLocation = #_sourceLocation
    ) throws -> Element {
        let fields = all(":is(\(scope)) :is(input, select, textarea)")
        return try fields.first { $0["name"] == name } ?? named(name, among: fields, at: at)
    }

    /// The element of a kind, such as "button", with these words or this label.
    func named(
        _ words: String,
        _ kind: String,
        in scope: String = "html",
        at: SourceLocation = #_sourceLocation
    ) throws -> Element {
        try named(words, among: all(":is(\(scope)) :is(\(kind))"), at: at)
    }

    private func named(
        _ words: String,
        among elements: [Element],
        at: SourceLocation
    ) throws -> Element {
        let found =
            elements.first { $0.labels.contains(words) }
            ?? elements.first { $0.labels.contains { $0.contains(words) } }
        return try require(
            found,
            "no “\(words)” among \(elements.compactMap(\.labels.first)). \(summary)",
            at: at
        )
    }

    /// Checks that one of the selector's matches contains the words.
    func see(_ words: String, in selector: String = "body", at: SourceLocation = #_sourceLocation) {
        check(says(words, in: selector), "no “\(words)” in \(summary(of: selector))", at: at)
    }

    /// Checks that the selector has a match, and that none contains the words.
    func see(no words: String, in selector: String = "body", at: SourceLocation = #_sourceLocation)
    {
        check(
            !all(selector).isEmpty && !says(words, in: selector),
            "expected no “\(words)” in \(summary(of: selector))",
            at: at
        )
    }

    /// Checks the whole texts of all matches.
    func see(_ expected: [String], in selector: String, at: SourceLocation = #_sourceLocation) {
        check(
            texts(selector) == expected,
            "expected \(expected) in \(summary(of: selector))",
            at: at
        )
    }

    func see(_ count: Int, of selector: String, at: SourceLocation = #_sourceLocation) {
        check(all(selector).count == count, "expected \(count) of \(summary(of: selector))", at: at)
    }

    /// Reloads the page until it shows the result of the node's background work.
    func wait(
        for words: String,
        in selector: String = "body",
        at: SourceLocation = #_sourceLocation
    ) async throws {
        try await until("“\(words)” in \(summary(of: selector))", sourceLocation: at) {
            () -> Bool in
            try await request(.get, address)
            return says(words, in: selector)
        }
        // A page is made of several reads, and the change may have fallen between two of them.
        try await request(.get, address)
    }

    private func says(_ words: String, in selector: String) -> Bool {
        texts(selector).contains { $0.contains(words) }
    }

    private func summary(of selector: String) -> String {
        "\(selector): \(texts(selector)). \(summary)"
    }

    private var summary: String {
        "\(status) \(address) alerts \(texts("[role=alert]")) and says: \(texts("main").first ?? texts("body").first ?? html)"
    }
}
