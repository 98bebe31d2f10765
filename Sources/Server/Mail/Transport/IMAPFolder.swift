/// A folder of a mailbox.
package enum IMAPFolder: Hashable, Sendable, CustomStringConvertible {
    case inbox
    /// A folder that we create, at the top of the user's folders.
    case own(String)
    /// A folder of the server's, spelled as in its LIST response.
    case listed(String)

    /// The purpose of a folder (RFC 6154).
    package enum Use: Sendable {
        case junk
        case sent
        case trash

        fileprivate var attribute: Substring { "\\\(self)" }

        /// The usual names, for servers that state no purpose.
        fileprivate var names: [String] {
            switch self {
            case .junk:
                ["junk", "spam", "junk email", "junk e-mail", "junk-e-mail", "bulk", "bulk mail"]
            case .sent: ["sent", "sent items", "sent messages", "sent mail"]
            case .trash: ["trash", "deleted items", "deleted messages"]
            }
        }
    }

    /// Holds the emails that are in a case.
    package static let cases = own("Cases")
    /// Holds the emails that could not become a case.
    package static let refused = own("Rejected")

    package var description: String {
        switch self {
        case .inbox: "INBOX"
        case .own(let name): name
        case .listed(let name): name.filter { $0 != "\"" }
        }
    }

    /// Picks the folders for `use` from lines such as `* LIST (\Junk) "/" "Bulk Mail"`. Those whose
    /// purpose the server states come first.
    static func all(for use: Use, in lines: [String], namespace: String) -> [IMAPFolder] {
        var (stated, named): ([IMAPFolder], [IMAPFolder]) = ([], [])
        let prefixes = ["", namespace.lowercased(), "inbox.", "inbox/"]
        let names = Set(prefixes.flatMap { prefix in use.names.map { prefix + $0 } })
        for line in lines where line.hasPrefix("* LIST (") && !line.hasSuffix("}") {
            let parts = line.dropFirst("* LIST (".count)
                .split(separator: ")", maxSplits: 1, omittingEmptySubsequences: false)
            let attributes = parts[0].lowercased().split(separator: " ")
            guard let rest = parts.dropFirst().first?.split(separator: " ", maxSplits: 1),
                rest.count == 2, !attributes.contains("\\noselect")
            else { continue }
            let folder = listed(String(rest[1]))
            if attributes.contains(use.attribute) {
                stated.append(folder)
            } else if names.contains(folder.description.lowercased()) {
                named.append(folder)
            }
        }
        return stated + named
    }
}

extension IMAPConnection {
    func path(_ folder: IMAPFolder) -> String {
        switch folder {
        case .inbox: "INBOX"
        case .own(let name): "\"\(namespace)\(name)\""
        case .listed(let name): name
        }
    }

    /// Returns the server's folders for a purpose, the most certain first.
    package func folders(for use: IMAPFolder.Use) throws -> [IMAPFolder] {
        IMAPFolder.all(for: use, in: try run("LIST \"\" \"*\"").lines, namespace: namespace)
    }

    /// Creates a folder unless it exists.
    package func create(_ folder: IMAPFolder) throws {
        let found = try run("LIST \"\" \(path(folder))").lines
        guard !found.contains(where: { $0.hasPrefix("* LIST") }) else { return }
        try run("CREATE \(path(folder))")
        // A subscription only makes mail programs show the folder, so a refusal loses nothing.
        _ = try refusal { try run("SUBSCRIBE \(path(folder))") }
    }

    /// Returns the UID that the folder's next message will get, or nil if the server does not say.
    package func nextUID(of folder: IMAPFolder) throws -> UInt32? {
        var lines: [String] = []
        _ = try refusal { lines = try run("STATUS \(path(folder)) (UIDNEXT)").lines }
        return Self.number(after: "UIDNEXT ", in: lines)
    }

    /// Moves messages out of the open folder.
    ///
    /// A server may copy a message and then keep the original, with or without an error. `copied`
    /// therefore collects the UIDs that have reached `folder`, and they are never copied again.
    /// A plain EXPUNGE is never sent: it would also destroy email that a person marked as deleted.
    /// - Throws: `Refusal` if a message is still there.
    package func move(_ uids: [UInt32], to folder: IMAPFolder, copied: inout Set<UInt32>) throws {
        let fresh = uids.filter { !copied.contains($0) }
        var failure: Refusal?
        if !fresh.isEmpty, capabilities.contains("MOVE") {
            let before = try nextUID(of: folder)
            failure = try refusal { try run("UID MOVE \(Self.set(fresh)) \(path(folder))") }
            if fresh.count == uids.count, try present(uids).isEmpty { return }
            var hasArrived = failure == nil
            if let before, let after = try nextUID(of: folder) {
                hasArrived = Int(after) - Int(before) >= fresh.count
            }
            if hasArrived { copied.formUnion(fresh) }
        } else if !fresh.isEmpty {
            failure = try refusal { try run("UID COPY \(Self.set(fresh)) \(path(folder))") }
            if failure == nil { copied.formUnion(fresh) }
        }
        let originals = uids.filter { copied.contains($0) }
        if !originals.isEmpty {
            let kept = try refusal { try delete(originals) }
            failure = failure ?? kept
        }
        guard try !present(uids).isEmpty else { return }
        throw failure ?? refused("keeps the original: allow this user to delete in the folder")
    }

    /// Deletes the copy that the server has filed by itself of an email that we sent. `mark` is an
    /// unguessable part of its Message-ID. Returns false if the Sent folder has no such email.
    package func deleteSentCopy(marked mark: String) throws -> Bool {
        let criteria = "UNDELETED HEADER Message-ID \"\(mark)\""
        guard let sent = try folders(for: .sent).first else { return false }
        try select(sent)
        var uids = try search(criteria)
        guard !uids.isEmpty else { return false }
        // Gmail's folders are labels: only an email in the trash is deleted for good.
        if let trash = try folders(for: .trash).first {
            var copied: Set<UInt32> = []
            try move(uids, to: trash, copied: &copied)
            try select(trash)
            uids = try search(criteria)
        }
        if !uids.isEmpty { try delete(uids) }
        return true
    }

    private func delete(_ uids: [UInt32]) throws {
        try run("UID STORE \(Self.set(uids)) +FLAGS.SILENT (\\Deleted)")
        if capabilities.contains("UIDPLUS") { try run("UID EXPUNGE \(Self.set(uids))") }
    }

    /// Returns those of `uids` that are still in the open folder.
    func present(_ uids: [UInt32]) throws -> [UInt32] {
        guard !uids.isEmpty else { return [] }
        return try self.uids(matching: "UID \(Self.set(uids)) UNDELETED").filter(uids.contains)
    }

    private static func set(_ uids: [UInt32]) -> String {
        uids.map(String.init).joined(separator: ",")
    }
}
