import CaseAPI
import CaseDirectory
import Foundation
import Primitives
import Synchronization

/// Reads and writes the objects of one backup. Each object is either encrypted or protected by a
/// checksum. `Protocol/Specs/backup.md` specifies the format. Every method blocks its thread.
package struct Repository: Sendable {
    /// The first byte of a stored object, which says whether the object is encrypted.
    private enum Envelope: UInt8 {
        case plain = 1
        case encrypted = 2
    }

    /// A file in the backup whose name begins with a timestamp, so that names sort by age.
    struct Dated: Sendable {
        let time: Timestamp
        let folder: String
        let name: String

        var path: String { "\(folder)/\(name)" }
    }

    package let location: String
    let objects: any ObjectStore
    private let key: [UInt8]

    /// Checks the arguments without contacting the target. `key` has 64 hexadecimal digits, or is
    /// empty for no encryption.
    /// With `retriesLonger`, a failed S3 request is repeated for a minute instead of a second.
    package init(
        _ target: BackupTarget,
        secret: String,
        key: String,
        retriesLonger: Bool = false
    ) throws {
        guard let key = Hex.decode(key), [0, SealedBytes.keyBytes].contains(key.count) else {
            throw BackupError(
                "the key must have 64 hexadecimal digits, as from: openssl rand -hex 32"
            )
        }
        (location, self.key) = (target.location, key)
        if location.hasPrefix(S3Store.scheme) {
            objects = try S3Store(target, secret: secret, retriesLonger: retriesLonger)
        } else if location.hasPrefix("/") {
            objects = DirectoryStore(root: location)
        } else {
            throw BackupError(
                "\(location): write s3://BUCKET/FOLDER, or a directory's absolute path"
            )
        }
    }

    // MARK: Objects

    func put(_ message: some ProtoMessage, as name: String) throws {
        let body = message.encodedBytes
        let nonce = (0..<SealedBytes.nonceBytes).map { _ in UInt8.random(in: .min ... .max) }
        let bytes =
            key.isEmpty
            ? [Envelope.plain.rawValue]
                + SHA256Digest(authenticating: body, key: Array(name.utf8)).bytes + body
            : [Envelope.encrypted.rawValue]
                + SealedBytes.seal(body, key: digest(Array(name.utf8)), nonce: nonce)
        try objects.put(bytes, as: name)
    }

    /// Throws `Damage` if the object is missing or was changed.
    func get<Message: ProtoMessage>(_ name: String) throws -> Message {
        guard let bytes = try objects.get(name) else {
            throw Damage("\(location)/\(name) is missing")
        }
        guard let body = open(bytes, name) else { throw Damage("\(location)/\(name) is damaged") }
        do { return try Message(decoding: body) } catch {
            guard error.isUnknown else { throw Damage("\(location)/\(name) is damaged: \(error)") }
            throw BackupError("\(location)/\(name) needs a newer casenode: \(error)")
        }
    }

    /// Reads an object like `get`, but returns a failure if the object is missing or damaged,
    /// because the caller may not need it. Other errors, such as unreachable storage, are thrown.
    func attempt<Message: ProtoMessage>(_ name: String) throws -> Result<Message, Damage> {
        do { return .success(try get(name)) } catch let damage as Damage { return .failure(damage) }
    }

    /// Verifies or decrypts an object. The checksum and the encryption key both depend on the
    /// object's name, so swapping two objects is detected.
    private func open(_ bytes: [UInt8], _ name: String) -> [UInt8]? {
        switch bytes.first.flatMap(Envelope.init) {
        case .encrypted where !key.isEmpty:
            return SealedBytes.open(Array(bytes.dropFirst()), key: digest(Array(name.utf8)))
        case .plain where key.isEmpty:
            let body = Array(bytes.dropFirst(1 + SHA256Digest.zero.bytes.count))
            let sum = SHA256Digest(authenticating: body, key: Array(name.utf8))
            return bytes.dropFirst().starts(with: sum.bytes) ? body : nil
        default: return nil
        }
    }

    /// Returns the digest that is used as a block's name. An unencrypted backup uses a plain hash.
    /// An encrypted backup uses an HMAC, so that an attacker cannot hash guessed content and look
    /// for that name.
    func digest(_ bytes: [UInt8]) -> [UInt8] {
        (key.isEmpty ? SHA256Digest(hashing: bytes) : SHA256Digest(authenticating: bytes, key: key))
            .bytes
    }

    // MARK: Manifest and heads

    package func manifest() throws -> BackupManifest {
        guard let bytes = try objects.get("manifest") else {
            throw BackupError("\(location) holds no backup, or is not mounted on this machine")
        }
        if let body = open(bytes, "manifest") { return try BackupManifest(decoding: body) }
        let reason =
            switch (bytes.first.flatMap(Envelope.init), key.isEmpty) {
            case (.encrypted, true): "is encrypted: give its key with --key-file"
            case (.encrypted, false): "was encrypted with another key"
            case (.plain, false): "is not encrypted: leave out --key-file, or choose a new folder"
            default: "has a damaged manifest"
            }
        throw BackupError("\(location) \(reason)")
    }

    /// Marks an empty backup location as belonging to `cluster`. If the location is not empty,
    /// checks that it already belongs to that cluster.
    /// - Returns: the time at which the backup was started, which also identifies it.
    package func claim(for cluster: ClusterIdentity, at now: Timestamp) throws -> Timestamp {
        let names = try objects.list("")
        guard names.isEmpty || names.contains("manifest") else {
            throw BackupError("\(location) holds other files: choose an empty folder")
        }
        let found = names.isEmpty ? nil : try manifest()
        let own = BackupManifest(
            begunAt: found?.begunAt ?? now,
            cluster: cluster.id,
            clusterCreatedAt: cluster.createdAt,
            shardCount: cluster.shardCount
        )
        guard found ?? own == own else {
            throw BackupError(
                "\(location) holds the backup of another cluster: choose an empty folder. A restored cluster counts as a new one"
            )
        }
        if found == nil { try put(own, as: "manifest") }
        // Write and delete a test object. Otherwise a missing delete permission would go unnoticed
        // for weeks, until old backup data first expires.
        try put(own, as: "probe")
        try objects.remove("probe")
        return own.begunAt
    }

    /// Reads and merges the backup progress records (heads) of `nodes`, or of all nodes by default.
    /// A missing or damaged record is skipped. This is harmless: the result only understates the
    /// progress until that node writes a new record.
    func head(of manifest: BackupManifest, nodes: [NodeID]? = nil) throws -> BackupHead {
        var merged = BackupHead(begunAt: manifest.begunAt, shardCount: Int(manifest.shardCount))
        for node in try nodes?.map(\.description) ?? objects.list("heads") {
            if case .success(let head) = try attempt("heads/\(node)") as Result<BackupHead, _> {
                merged.merge(head)
            }
        }
        return merged
    }

    // MARK: Folders

    func copies(of group: GroupID) throws -> [Dated] { try list("copies/\(group.rawValue)") }

    func blocks(of group: GroupID) throws -> [Dated] { try list("blocks/\(group.rawValue)") }

    func erasures() throws -> [Dated] { try list("erased") }

    /// Calls `body` with each day's log segments within `period`. Stops when `body` returns false.
    func segments(in period: ClosedRange<Timestamp>, _ body: ([Dated]) throws -> Bool) throws {
        for day in try objects.list("entries") where day >= Self.day(period.lowerBound) {
            let all = try list("entries/\(day)")
            guard try body(all.filter { period.contains($0.time) }),
                all.allSatisfy({ $0.time <= period.upperBound })
            else { return }
        }
    }

    static func day(_ time: Timestamp) -> Substring { time.description.prefix { $0 != "T" } }

    private func list(_ folder: String) throws -> [Dated] {
        try objects.list(folder).compactMap { name in
            Int64(name.prefix { $0 != "-" }).map {
                Dated(time: Timestamp(rawValue: $0), folder: folder, name: name)
            }
        }
    }
}

/// An object of a backup is missing or was changed.
package struct Damage: Error, CustomStringConvertible {
    package let description: String
    /// The group whose copy can't be used, or nil if the damage is elsewhere.
    package let group: GroupID?

    init(_ description: String, group: GroupID? = nil) {
        (self.description, self.group) = (description, group)
    }

    /// Runs `body`, which reads a copy of `group`, and adds the group to any damage that it finds.
    static func inCopy<Value>(of group: GroupID, _ body: () throws -> Value) throws -> Value {
        do { return try body() } catch let damage as Damage {
            throw Damage(damage.description, group: group)
        }
    }
}

extension Collection where Element: Sendable {
    /// Applies `transform` to the elements on several threads. `transform` may block. Stops at the
    /// first error.
    package func map<Value: Sendable>(
        threads: Int,
        _ transform: @escaping @Sendable (Element) throws -> Value
    ) throws -> [Value] {
        let waiting = Mutex(ArraySlice(enumerated()))
        let done = DispatchGroup()
        let results = Mutex([Result<Value, any Error>?](repeating: nil, count: count))
        for _ in 0..<Swift.min(threads, count) {
            done.enter()
            Thread.detachNewThread {
                defer { done.leave() }
                while let (position, element) = waiting.withLock({ $0.popFirst() }) {
                    let result = Result { try transform(element) }
                    if case .failure = result { waiting.withLock { $0 = [] } }
                    results.withLock { $0[position] = result }
                }
            }
        }
        done.wait()
        return try results.withLock { $0 }.compactMap { try $0?.get() }
    }
}
