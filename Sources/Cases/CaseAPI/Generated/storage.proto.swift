// Written by Protocol/generate from casecluster/v1/storage.proto. Do not edit.

import Primitives

/// The bucket and the options of the object storage.
public struct SetStorageRequest: Hashable, Sendable, CallMessage {
    /// The bucket, as `s3://BUCKET/FOLDER`.
    public var target: StorageTarget = .init()
    /// The secret of the S3 access key. If it is empty and `target` is unchanged, the stored one is kept.
    public var secret: String = ""
    /// The session token of temporary S3 credentials.
    public var sessionToken: String = ""
    /// The age at which a file moves, in milliseconds. 0 keeps the current value, or selects one day.
    public var moveAfterMs: Int64 = 0
    /// Accepts another bucket although it lacks objects. Their files can't be downloaded then.
    public var acceptMissing: Bool = false

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(5, self.acceptMissing)
        writer.plain(4, self.moveAfterMs)
        writer.plain(3, self.sessionToken)
        writer.plain(2, self.secret)
        writer.unlessEmpty(1, self.target)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        if let value: StorageTarget = try reader.optional(1) { self.target = value }
        self.secret = try reader.plain(2)
        self.sessionToken = try reader.plain(3)
        self.moveAfterMs = try reader.plain(4)
        self.acceptMissing = try reader.plain(5)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "target", 2: "secret", 3: "session_token", 4: "move_after_ms", 5: "accept_missing"] }
}

/// Has no fields.
public struct StorageRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// The state of the object storage.
public struct StorageStatus: Hashable, Sendable, CallMessage {
    /// The bucket. Null if the cluster has none.
    public var target: StorageTarget?
    /// True while files move to the bucket: from Set until Stop.
    public var moving: Bool = false
    /// The age at which a file moves, in milliseconds.
    public var moveAfterMs: Int64 = 0
    /// The number of objects in the bucket. A large attachment has one for each MiB.
    public var objects: UInt64 = 0
    /// The size of the files in the bucket, in bytes.
    public var movedBytes: UInt64 = 0
    /// The size of the files that are still in the shards, in bytes.
    public var localBytes: UInt64 = 0
    /// The number of unused objects that are not deleted yet.
    public var deletionsWaiting: UInt64 = 0
    /// The reason why a node can't use the bucket. Null if all can.
    public var problem: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(8, self.problem)
        writer.plain(7, self.deletionsWaiting)
        writer.plain(6, self.localBytes)
        writer.plain(5, self.movedBytes)
        writer.plain(4, self.objects)
        writer.plain(3, self.moveAfterMs)
        writer.plain(2, self.moving)
        writer.optional(1, self.target)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.target = try reader.optional(1)
        self.moving = try reader.plain(2)
        self.moveAfterMs = try reader.plain(3)
        self.objects = try reader.plain(4)
        self.movedBytes = try reader.plain(5)
        self.localBytes = try reader.plain(6)
        self.deletionsWaiting = try reader.plain(7)
        self.problem = try reader.plain(8)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "target", 2: "moving", 3: "move_after_ms", 4: "objects", 5: "moved_bytes", 6: "local_bytes", 7: "deletions_waiting", 8: "problem"] }
}

/// The methods of `casecluster.v1.Storage`.
package enum StorageMethods {
    package static let set = ProtocolMethod<SetStorageRequest, StorageStatus>(path: "/casecluster.v1.Storage/Set")
    package static let status = ProtocolMethod<StorageRequest, StorageStatus>(path: "/casecluster.v1.Storage/Status")
    package static let stop = ProtocolMethod<StorageRequest, StorageStatus>(path: "/casecluster.v1.Storage/Stop")
}
