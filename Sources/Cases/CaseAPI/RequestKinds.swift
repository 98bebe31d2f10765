import Primitives

// Generated/Conformances.swift adopts these protocols for every message that has their fields.

/// A request that is executed at most once per idempotency key.
package protocol KeyedRequest: CallMessage {
    var idempotencyKey: String { get set }
}

/// A request that adds, replaces or renames an item of the directory.
package protocol PutRequest: CallMessage {
    associatedtype Item: CallMessage, Equatable

    /// The name of the field that holds `item`.
    static var itemField: String { get }
    var item: Item { get }
    var createOnly: Bool { get }
    var renameFrom: String { get }
    /// The expected directory version, or 0 for any.
    var directoryVersion: UInt64 { get }
}

extension PutRequest {
    /// For the kinds whose changes leave the directory's version alone.
    package var directoryVersion: UInt64 { 0 }
}

/// A request for one page of a list.
package protocol PagedRequest: CallMessage {
    var pageToken: String { get set }
}

/// One page of a list.
package protocol PagedResponse: CallMessage {
    var nextPageToken: String { get set }
}

/// A page of one of the directory's lists.
package protocol DirectoryPage: PagedResponse {
    var directoryVersion: UInt64 { get set }
}

extension StartRequest {
    /// The `create_key` with which the files of a visitor's first message are uploaded.
    package static let createKey = "first"
}
