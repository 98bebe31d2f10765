import CaseAPI
import CaseDirectory
import Foundation
import Primitives
import Synchronization

/// Reads and writes the objects of one backup. Each object is either encrypted or protected by a
/// checksum, and all but those of large files have a spare. `Protocol/Specs/backup.md` specifies the format. Every method blocks its thread.
package struct Repository: Sendable {
    /// The first byte of a stored object, which gives its format and says whether it is encrypted.
    private enum Envelope: UInt8 {
        case plain = 11
        case encrypted = 12
    }

    /// A file in the backup whose name begins with a timestamp, so that names sort by age.
    struct Dated: Sendable {
        let time: Timestamp
        let folder: String
        let name: String
        /// False if the object or its spare is missing.
        let isComplete: Bool

        var path: String { "\(folder)/\(name)" }
    }

    /// The end of the name of a block that holds a part of one large file.
    static let fileSuffix = ".file"
    private static let spare = "spare"

    package let location: String
    /// The objects whose spare had to be used.
    package let findings = Findings()
    let objects: any ObjectStore
    private let key: [UInt8]

    /// Checks the arguments without contacting the target. The key has 64 hexadecimal digits, or is
    /// empty for no encryption.
    /// With `retriesLonger`, a failed S3 request is repeated for a minute instead of a second.
    package init(
        _ target: RescueFile.Backup,
        retriesLonger: Bool = false
    ) throws {
        guard let key = Hex.decode(target.key), [0, SealedBytes.keyBytes].contains(key.count) else {
            throw BackupError(
                "the key must have 64 hexadecimal digits, as from: openssl rand -hex 32"
            )
        }
        (location, self.key) = (target.location, key)
        if location.hasPrefix(S3Store.scheme) {
            objects = try S3Store(target, retriesLonger: retriesLonger)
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
        let bytes = seal(message.encodedBytes, name)
        // The spare is written last and removed first, so a spare without its object is damage.
        for place in places(of: name) { try objects.put(bytes, as: place) }
    }

    func remove(_ name: String) throws {
        for place in places(of: name).reversed() { try objects.remove(place) }
    }

    private func places(of name: String) -> [String] {
        name.hasSuffix(Self.fileSuffix) ? [name] : [name, "\(Self.spare)/\(name)"]
    }

    private func read(
        _ name: String,
        at place: String
    ) throws -> Result<(stored: [UInt8], body: [UInt8]), Damage> {
        do {
            guard let bytes = try objects.get(place) else {
                throw Damage("\(location)/\(place) is missing", isMissing: true)
            }
            guard let body = open(bytes, name) else {
                throw Damage("\(location)/\(place) is damaged")
            }
            return .success((bytes, body))
        } catch let damage as Damage { return .failure(damage) }
    }

    /// Reads an object, or else its spare.
    private func read(_ name: String) throws -> (stored: [UInt8], body: [UInt8]) {
        let first = try read(name, at: name)
        guard case .failure = first, let place = places(of: name).dropFirst().first,
            case .success(let spare) = try read(name, at: place)
        else { return try first.get() }
        // Both may have been written since the first attempt.
        if case .failure(let damage) = try read(name, at: name) { findings.add(damage, of: name) }
        return spare
    }

    /// Reads an object and its spare, and repairs the one from the other. Throws `Damage` if neither
    /// can be read. Damage goes to `findings`, and a missing spare to `completed`.
    func repair(_ name: String, completed: Findings) throws {
        guard case .success((let good, _)) = try read(name, at: name) else {
            return try objects.put(read(name).stored, as: name)
        }
        for place in places(of: name).dropFirst() {
            guard case .failure(let damage) = try read(name, at: place) else { continue }
            try objects.put(good, as: place)
            (damage.isMissing ? completed : findings).add(damage, of: name)
        }
    }

    /// Throws `Damage` if the object and its spare are missing or were changed.
    func get<Message: ProtoMessage>(_ name: String) throws -> Message {
        let body = try read(name).body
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

    /// Puts an object into its envelope: encrypted, or with a checksum.
    func seal(_ body: [UInt8], _ name: String) -> [UInt8] {
        let nonce = (0..<SealedBytes.nonceBytes).map { _ in UInt8.random(in: .min ... .max) }
        return key.isEmpty
            ? [Envelope.plain.rawValue]
                + SHA256Digest(authenticating: body, key: Array(name.utf8)).bytes + body
            : [Envelope.encrypted.rawValue]
                + SealedBytes.seal(body, key: digest(Array(name.utf8)), nonce: nonce)
    }

    /// Verifies or decrypts an object. The checksum and the encryption key both depend on the
    /// object's name, so swapping two objects is detected.
    func open(_ bytes: [UInt8], _ name: String) -> [UInt8]? {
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

    /// Reads the manifest. If it is lost with its spare, but the system group has a copy, a head stands
    /// in for it, which names no cluster. The key is blamed only if it opens no head and no copy either.
    package func manifest() throws -> BackupManifest {
        let damage: Damage
        do { return try get("manifest") } catch let found as Damage { damage = found }
        let heads = try headNames()
        let copies = try copies(of: .system).suffix(2).map(\.path)
        for name in heads {
            guard case .success(let head) = try attempt(name) as Result<BackupHead, _>,
                (2...ShardID.countMax + 1).contains(head.groups.count)
            else { continue }
            // The target may have come back since the first attempt.
            if case .success(let found) = try attempt("manifest") as Result<BackupManifest, _> {
                return found
            }
            // A round that is under way while the target is emptied leaves a head behind.
            guard !copies.isEmpty else {
                throw BackupError(
                    "\(location) has lost its backup: start a new one in an empty folder"
                )
            }
            findings.add(damage, of: "manifest")
            return BackupManifest(
                begunAt: head.begunAt,
                clusterCreatedAt: .zero,
                shardCount: UInt32(head.groups.count - 1)
            )
        }
        for name in copies {
            guard case .success = try attempt(name) as Result<BackupCopy, _> else { continue }
            throw Damage("\(damage), and so are its spare and all heads")
        }
        let stored = try (copies + heads + places(of: "manifest")).compactMap(objects.get)
        guard !stored.isEmpty else { throw BackupError.noBackup(in: location) }
        if stored.allSatisfy({ (1..<Envelope.plain.rawValue).contains($0.first ?? 0) }) {
            throw BackupError(
                "\(location) holds a backup of an older format, which only the casenode that made it can read"
            )
        }
        switch (stored.lazy.compactMap { $0.first.flatMap(Envelope.init) }.first, key.isEmpty) {
        case (.encrypted, true):
            throw BackupError(
                "\(location) is encrypted: give its key with --rescue-file or --key-file"
            )
        case (.encrypted, false): throw BackupError("\(location) was encrypted with another key")
        case (.plain, false):
            throw BackupError(
                "\(location) is not encrypted: leave out the key, or choose a new folder"
            )
        default: throw damage
        }
    }

    /// Marks an empty backup location as belonging to `cluster`. If the location is not empty,
    /// checks that it already belongs to that cluster.
    /// `present` identifies the cluster's present backup, whose lost manifest is written again.
    /// - Returns: the time at which the backup was started, which also identifies it.
    package func claim(
        for cluster: ClusterIdentity,
        present: Timestamp?,
        at now: Timestamp
    ) throws -> Timestamp {
        let names = try objects.list("")
        guard names.isEmpty || names.contains("manifest") || names.contains("heads") else {
            throw BackupError("\(location) holds other files: choose an empty folder")
        }
        let found = names.isEmpty ? nil : try manifest()
        let own = BackupManifest(
            begunAt: found?.begunAt ?? now,
            cluster: cluster.id,
            clusterCreatedAt: cluster.createdAt,
            shardCount: cluster.shardCount
        )
        guard found ?? own == own || found?.cluster == [] && own.begunAt == present else {
            throw BackupError(
                "\(location) holds the backup of another cluster: choose an empty folder. A restored cluster counts as a new one"
            )
        }
        try put(own, as: "manifest")
        // Write and delete a test object. Otherwise a missing delete permission would go unnoticed
        // for weeks, until old backup data first expires.
        try put(own, as: "probe")
        try remove("probe")
        return own.begunAt
    }

    /// Reads and merges the backup progress records (heads) of `nodes`, or of all nodes by default.
    /// A missing or damaged record is skipped. This is harmless: the result only understates the
    /// progress until that node writes a new record.
    func head(of manifest: BackupManifest, nodes: [NodeID]? = nil) throws -> BackupHead {
        var merged = BackupHead(begunAt: manifest.begunAt, shardCount: Int(manifest.shardCount))
        for name in try nodes?.map({ "heads/\($0)" }) ?? headNames() {
            if case .success(let head) = try attempt(name) as Result<BackupHead, _> {
                merged.merge(head)
            }
        }
        return merged
    }

    // MARK: Folders

    func headNames() throws -> [String] { try list("heads").map(\.path) }

    func copies(of group: GroupID) throws -> [Dated] { try list("copies/\(group.rawValue)") }

    func blocks(of group: GroupID) throws -> [Dated] { try list("blocks/\(group.rawValue)") }

    func erasures() throws -> [Dated] { try list("erased") }

    /// Calls `body` with each day's log segments within `period`. Stops when `body` returns false.
    func segments(in period: ClosedRange<Timestamp>, _ body: ([Dated]) throws -> Bool) throws {
        for day in try names(in: "entries").map(\.key) where day >= Self.day(period.lowerBound) {
            let all = try list("entries/\(day)")
            guard try body(all.filter { period.contains($0.time) }),
                all.allSatisfy({ $0.time <= period.upperBound })
            else { return }
        }
    }

    static func day(_ time: Timestamp) -> Substring { time.description.prefix { $0 != "T" } }

    /// Returns the sorted names in a folder and its spare, each with the number of those that have it.
    private func names(in folder: String) throws -> [(key: String, value: Int)] {
        let names = try places(of: folder).flatMap(objects.list)
        return Dictionary(names.map { ($0, 1) }, uniquingKeysWith: +).sorted { $0.key < $1.key }
    }

    private func list(_ folder: String) throws -> [Dated] {
        try names(in: folder).compactMap { name, count in
            Int64(name.prefix { $0 != "-" }).map {
                Dated(
                    time: Timestamp(rawValue: $0),
                    folder: folder,
                    name: name,
                    isComplete: count == places(of: name).count
                )
            }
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
