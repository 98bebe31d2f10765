import CaseAPI
import CaseDirectory
import Foundation
import Primitives

/// The encrypted objects of the object storage, in a folder of an S3 bucket. Every method blocks
/// its thread, and throws `BackupError` if the bucket can't be used.
package struct FileBucket: Sendable {
    /// The object that marks a folder as this cluster's.
    private static let marker = "casecluster-files"

    private let repository: Repository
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
        guard target.location.hasPrefix(S3Store.scheme) else {
            throw BackupError("\(target.location): write s3://BUCKET/FOLDER")
        }
        let key = SHA256Digest(authenticating: Array("object storage".utf8), key: cluster.secret)
        repository = try Repository(
            .init(target, secret: secret, sessionToken: sessionToken, key: Hex.encode(key.bytes))
        )
    }

    package func put(_ bytes: [UInt8], as name: String) throws {
        try repository.objects.put(repository.seal(bytes, name), as: name)
    }

    /// Returns nil if there is no such object. Throws `Damage` if it was changed, or has another's bytes.
    package func get(_ name: String) throws -> [UInt8]? {
        guard let stored = try repository.objects.get(name) else { return nil }
        guard let bytes = repository.open(stored, name) else {
            throw Damage("\(location)/\(name) is damaged")
        }
        return bytes
    }

    /// Removes an object if it exists.
    package func remove(_ name: String) throws { try repository.objects.remove(name) }

    /// Returns the full names of a folder's objects.
    package func names(in folder: String) throws -> Set<String> {
        Set(try repository.objects.list(folder).map { "\(folder)/\($0)" })
    }

    /// Throws unless the folder is empty or this cluster's. A folder that also holds other data,
    /// such as a backup, might be deleted with that data.
    package func requireEmptyOrOwn() throws {
        do {
            guard try get(Self.marker) == nil, try !repository.objects.list("").isEmpty else {
                return
            }
        } catch is Damage {
            throw BackupError("\(location) holds another cluster's files: choose an empty folder")
        }
        throw BackupError("\(location) holds other files: choose an empty folder")
    }

    /// Marks the folder as this cluster's, and tests that objects can be written, read and deleted.
    package func claim() throws {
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
