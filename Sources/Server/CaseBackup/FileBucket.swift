import CaseAPI
import CaseDirectory
import Foundation
import Primitives

/// The encrypted objects of the object storage, in a folder of an S3 bucket. Every method blocks
/// its thread, and throws `BackupError` if the bucket can't be used.
package struct FileBucket: Sendable {
    /// The object that marks a folder as this cluster's.
    private static let marker = "casecluster-files"
    /// The bytes that encryption adds to an object: the format, the nonce and the tag.
    private static let envelopeBytes = UInt64(1 + SealedBytes.nonceBytes + 16)
    /// A listing is given up after this many objects more than the cluster uses in that folder.
    private static let unusedMax = 1_000_000

    private let repository: Repository
    private let store: S3Store
    private var location: String { repository.location }

    /// Checks the arguments without contacting the bucket.
    ///
    /// The key is derived from the cluster's identity, which never changes and is in every backup.
    /// So any rescue file that opens the backup also leads to the key.
    package init(
        _ target: StorageTarget,
        secret: String,
        sessionToken: String,
        of cluster: ClusterIdentity
    ) throws {
        let wrongForm = BackupError("\(target.location): write s3://BUCKET/FOLDER")
        guard target.location.hasPrefix(S3Store.scheme),
            !target.location.hasPrefix(S3Store.scheme + "/")
        else { throw wrongForm }
        let key = SHA256Digest(authenticating: Array("object storage".utf8), key: cluster.secret)
        repository = try Repository(
            .init(target, secret: secret, sessionToken: sessionToken, key: Hex.encode(key.bytes))
        )
        guard let store = repository.objects as? S3Store else { throw wrongForm }
        self.store = store
    }

    package func put(_ bytes: [UInt8], as name: String) throws {
        _ = try store.send("PUT", name, repository.seal(bytes, name), size: UInt64(bytes.count))
    }

    /// Returns nil if there is no such object. Throws `Damage` if it was changed, or has another's bytes.
    /// The expected `size`, in bytes, sets the deadline and limits the download.
    package func get(_ name: String, size: UInt64 = 0) throws -> [UInt8]? {
        guard let stored = try store.send("GET", name, size: size) else { return nil }
        guard let bytes = repository.open(stored, name) else {
            throw Damage("\(location)/\(name) is damaged")
        }
        return bytes
    }

    /// Removes an object if it exists.
    package func remove(_ name: String) throws { _ = try store.send("DELETE", name, size: 0) }

    /// Counts the objects that a folder lacks, or lists with a wrong size. It also reads the first of
    /// the others, and throws `Damage` if that was changed.
    /// `sizes` has the bytes of each file part, or nil if unknown, by its object's full name.
    package func countLacking(_ sizes: [String: UInt64?], in folder: String) throws -> Int {
        var lacking = sizes
        var sample: (name: String, size: UInt64)?
        try store.list(folder, keysMax: sizes.count + Self.unusedMax) { page in
            for case (let key, let stored?) in page where stored >= Self.envelopeBytes {
                let (name, size) = ("\(folder)/\(key)", stored - Self.envelopeBytes)
                guard let expected = lacking[name], expected == nil || expected == size else {
                    continue
                }
                lacking.removeValue(forKey: name)
                if sample == nil { sample = (name, size) }
            }
            return !lacking.isEmpty
        }
        if let sample, try get(sample.name, size: sample.size) == nil { return lacking.count + 1 }
        return lacking.count
    }

    /// Throws unless the folder is empty or this cluster's. A folder that also holds other data,
    /// such as a backup, might be deleted with that data.
    package func requireEmptyOrOwn() throws {
        do {
            guard try get(Self.marker) == nil else { return }
        } catch is Damage {
            throw BackupError("\(location) holds another cluster's files: choose an empty folder")
        }
        var isEmpty = true
        try store.list("", keysMax: Self.unusedMax) { page in
            isEmpty = page.isEmpty
            return isEmpty
        }
        guard isEmpty else {
            throw BackupError("\(location) holds other files: choose an empty folder")
        }
    }

    /// Marks the folder as this cluster's, and tests that objects can be written, read and deleted.
    /// If another cluster `mayShare` the folder, one that has the mark is only read.
    package func claim(mayShare: Bool) throws {
        if mayShare, try store.send("GET", Self.marker, size: 0) != nil { return }
        try put([], as: Self.marker)
        let probe = "probe-\(UUID())"
        try put(Array(probe.utf8), as: probe)
        let read = try get(probe)
        try remove(probe)
        guard read == Array(probe.utf8), try get(probe) == nil else {
            throw BackupError("\(location): the server does not keep and delete objects as S3 does")
        }
    }
}
