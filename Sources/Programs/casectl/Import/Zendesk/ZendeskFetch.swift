import CaseClient
import Glibc

/// Keeps a copy of a Zendesk account under `zendesk/` in a folder, and its files under `files/`.
///
/// The export puts each changed ticket into `pending`, and then saves its cursor. A ticket moves on to
/// `tickets` once its comments and files are there. So a run may end at any point, and the next one
/// continues.
struct ZendeskFetch {
    /// The runs in which a file may fail before its ticket goes on without it. The ticket waits,
    /// because a message that has been loaded can't get another attachment.
    private static let runsMax: UInt64 = 3
    /// The tickets in a row that may fail before Zendesk counts as down.
    private static let failuresMax = 10
    private static let assigneesMax = 20_000
    private static let picturesMax = 20
    private static let fileBytesMax = RequestLimits.fileBytesMax
    private static let stateFile = "zendesk/state.json"

    let writer: FolderWriter
    let api: ZendeskAPI
    let users, organizations: ZendeskRecords
    /// A ticket as the export gave it. `failure` and `runs` tell of the attempts to complete it.
    let pending: ZendeskRecords
    /// A ticket, and then its comments. Each attachment has `file` or `failure`.
    let tickets: ZendeskRecords
    /// Everybody who was a ticket's assignee. Zendesk lists an agent who has left as an end user.
    private(set) var assignees: Set<UInt64>
    /// The lines for `skipped.jsonl` that are not written yet.
    var skipped: [JSONValue] = []
    var meter = ProgressMeter(isShown: true)
    private var cursors: JSONValue
    private let anonymous: Downloader

    init(_ downloader: Downloader, into writer: FolderWriter) throws(Failure) {
        (self.writer, api) = (writer, ZendeskAPI(downloader: downloader))
        anonymous = Downloader(origin: downloader.origin)
        users = try ZendeskRecords("users", in: writer)
        organizations = try ZendeskRecords("organizations", in: writer)
        pending = try ZendeskRecords("pending", in: writer)
        tickets = try ZendeskRecords("tickets", in: writer)
        let path = "\(writer.path)/\(Self.stateFile)"
        let state = Files.exists(path) ? try ZendeskRecords.lines(at: path)[0] : .null
        cursors = state["cursors"]
        assignees = Set(state["assignees"].items.compactMap(\.unsigned))
    }

    mutating func skip(_ what: String, _ reason: String) {
        skipped.append(["what": what, "reason": reason])
    }

    /// Lists `what` as skipped if the account's plan lacks it.
    /// - Throws: any other error.
    mutating func skip(_ what: String, ifLacking error: any Error) throws {
        guard let status = (error as? Failure)?.status, [.notPermitted, .notFound].contains(status)
        else { throw error }
        skip(what, "Zendesk does not give them to this account: \(error)")
    }

    /// Returns a whole list, or none if the account's plan lacks it.
    mutating func list(_ path: String) async throws -> [JSONValue] {
        do { return try await api.list(path) } catch {
            try skip(path.replacing("_", with: " "), ifLacking: error)
            return []
        }
    }

    /// Fetches everything that has changed since the last run.
    mutating func run() async throws {
        try await export("tickets", to: pending)
        do { try await export("users", to: users) } catch { try skip("users", ifLacking: error) }
        do {
            try await api.pages("organizations", key: "organizations") { items, _, _ in
                for item in items { if let id = item.id { try organizations.put(id, [item]) } }
            }
        } catch { try skip("organizations", ifLacking: error) }
        let total = try pending.count()
        var (done, failures) = (0, 0)
        try await pending.forEach { id in
            meter.show("fetched \(done) of \(total) tickets", done: done, of: total)
            done += 1
            var ticket = try pending.first(id)
            do {
                try await complete(&ticket, id: id)
                failures = 0
            } catch let error as Failure where error.status != .usage {
                failures = error.status == .unavailable ? failures + 1 : 0
                guard failures < Self.failuresMax else { throw error }
                ticket["failure"] = error.description.json
                try pending.put(id, [ticket])
            }
        }
    }

    private mutating func export(_ kind: String, to records: ZendeskRecords) async throws {
        var count = 0
        let (path, cursor) = ("incremental/\(kind)/cursor", cursors[kind].filled)
        try await api.pages(path, key: kind, after: cursor) { items, cursor, _ in
            for item in items {
                guard let id = item.id else {
                    throw Failure(.unavailable, "\(path): one of the \(kind) has no ID")
                }
                try records.put(id, [item])
                if let assignee = item["assignee_id"].unsigned, assignees.count < Self.assigneesMax
                {
                    assignees.insert(assignee)
                }
            }
            cursors[kind] = cursor.json
            let state: JSONValue = ["cursors": cursors, "assignees": assignees.sorted()]
            try writer.replace(Self.stateFile, with: [state])
            count += items.count
            meter.show("found \(count) new or changed \(kind)")
        }
    }

    /// Fetches a ticket's comments, people and files, and moves it to `tickets` unless a file failed.
    private func complete(_ ticket: inout JSONValue, id: UInt64) async throws {
        var comments: [JSONValue] = []
        if ticket["status"].string != "deleted" {
            do {
                let (path, query) = ("tickets/\(id)/comments", "include_inline_images=true")
                comments = try await api.list(path, key: "comments", query: query)
            } catch let error as Failure where error.status == .notFound {
                ticket["status"] = "deleted".json
            }
            try await addUsers(
                [ticket["requester_id"], ticket["assignee_id"]] + ticket.copied
                    + comments.map { $0["author_id"] }
            )
        }
        var stored: [JSONValue: JSONValue] = [:]
        for old in try tickets.lines(id).flatMap({ $0["attachments"].items })
        where old["file"] != .null {
            stored[old.fileKey] = old["file"]
        }
        var failure: String?
        for index in comments.indices {
            var attachments = attachments(of: comments[index])
            for position in attachments.indices {
                let attachment = attachments[position]
                if stored[attachment.fileKey] == nil {
                    switch await download(attachment) {
                    case .success(let content):
                        stored[attachment.fileKey] = try writer.store(content)
                    case .failure(let error) where error.status == .usage: throw error
                    case .failure(let error):
                        attachments[position]["failure"] = error.description.json
                        if error.status == .unavailable { failure = "one of its files: \(error)" }
                    }
                }
                attachments[position]["file"] = stored[attachment.fileKey] ?? .null
            }
            comments[index]["attachments"] = .array(attachments)
            comments[index]["plain_body"] = .null
        }
        let runs = min(ticket["runs"].unsigned ?? 0, Self.runsMax) + 1
        if let failure, runs < Self.runsMax {
            return try pending.put(id, [ticket + ["runs": runs, "failure": failure]])
        }
        try tickets.put(id, [ticket] + comments)
        try pending.remove(id)
    }

    /// Fetches the users whom the export lacks, such as those of its last minute.
    private func addUsers(_ ids: [JSONValue]) async throws(Failure) {
        for id in Set(ids.compactMap(\.unsigned)) where !users.has(id) {
            var user = JSONValue.null
            do { user = try await api.get("users/\(id).json")["user"] } catch {
                guard [.notFound, .notPermitted].contains(error.status) else { throw error }
            }
            try users.put(id, [user])
        }
    }

    /// A comment's attachments, its call's recording, and the pictures that it shows from Zendesk
    /// without listing them.
    private func attachments(of comment: JSONValue) -> [JSONValue] {
        var all = comment["attachments"].items.filter { !$0["deleted"].isTrue }
        if comment["type"].string == "VoiceComment",
            let url = comment["data"]["recording_url"].filled
        {
            all.append(["content_url": url, "file_name": "call.mp3", "content_type": "audio/mpeg"])
        }
        var tokens = Set(all.map { ZendeskPictures.token(in: $0["content_url"].string ?? "") })
        let unlisted = ZendeskPictures.addresses(in: comment["html_body"].string ?? "").filter {
            let site = SplitAddress($0)
            return (site.origin == anonymous.origin || site.hostName.hasSuffix(".zendesk.com"))
                && tokens.insert(ZendeskPictures.token(in: $0)).inserted
        }
        return all
            + unlisted.prefix(Self.picturesMax).map { address in
                let name = address.split(separator: "name=").dropFirst().last?.percentDecoded
                return ["content_url": address, "file_name": name ?? "image", "is_unlisted": true]
            }
    }

    private func download(_ attachment: JSONValue) async -> Result<[UInt8], Failure> {
        guard attachment["malware_scan_result"].string != "malware_found" else {
            return .failure(Failure(.refused, "Zendesk found malware in it"))
        }
        // The sender of an email chooses its pictures' addresses. With the token, they could name
        // the file of an internal note, and then read it in their own message.
        let isUnlisted = attachment["is_unlisted"].isTrue
        do {
            let content = try await (isUnlisted ? anonymous : api.downloader)
                .get(attachment["content_url"].string ?? "", bytesMax: Self.fileBytesMax)
            let isPage = String(decoding: content.prefix(14), as: UTF8.self).lowercased()
            guard isPage == "<!doctype html", attachment["size"].unsigned != UInt64(content.count)
            else { return .success(content) }
            return .failure(Failure(.notPermitted, "Zendesk sends its sign-in page instead"))
        } catch { return .failure(error) }
    }
}

extension JSONValue {
    /// The IDs of the users in a ticket's Cc. An account with the older kind of Cc has only the second.
    var copied: [JSONValue] { self["email_cc_ids"].items + self["collaborator_ids"].items }

    /// Identifies an attachment's content. A redaction keeps the ID, but changes the size.
    fileprivate var fileKey: JSONValue { .array([self["id"], self["content_url"], self["size"]]) }
}

/// The pictures in a comment's HTML that Zendesk holds, each under a secret token.
enum ZendeskPictures {
    private static let (attribute, folder) = (" src=\"", "/attachments/token/")

    static func token(in address: String) -> Substring? {
        let path = SplitAddress(address).rest
        guard path.hasPrefix(folder) else { return nil }
        return path.dropFirst(folder.count).prefix { $0 != "/" && $0 != "?" }
    }

    static func addresses(in html: String) -> [String] {
        var found: [String] = []
        _ = rewriting(html) { address, _ in
            found.append(address)
            return nil
        }
        return found
    }

    /// Replaces each address for which `change` returns another.
    static func rewriting(
        _ html: String,
        _ change: (_ address: String, _ token: Substring) -> String?
    ) -> String {
        guard strstr(html, folder) != nil else { return html }
        let pieces = html.split(separator: attribute, omittingEmptySubsequences: false)
        let rest = pieces.dropFirst().map { piece -> Substring in
            let old = piece.prefix { $0 != "\"" }
            let address = String(old).replacing("&amp;", with: "&")
            guard let new = token(in: address).flatMap({ change(address, $0) }) else {
                return piece
            }
            return new[...] + piece[old.endIndex...]
        }
        return (pieces.prefix(1) + rest).joined(separator: attribute)
    }
}
