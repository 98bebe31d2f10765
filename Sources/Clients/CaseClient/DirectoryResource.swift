import CaseAPI
import Primitives

/// A precondition for writing a directory entry.
public enum DirectoryCondition: Sendable, Hashable {
    /// Adds the entry unconditionally, and entirely replaces any entry with the same name.
    case always
    /// Requires that no entry has this name. Otherwise the error's kind is `exists`.
    case isNew
    /// Requires that the directory still has this version. Otherwise the error's kind is
    /// `directoryChanged`.
    case directoryVersion(UInt64)

    var fields: (createOnly: Bool, version: UInt64) {
        switch self {
        case .always: (false, 0)
        case .isNew: (true, 0)
        case .directoryVersion(let version): (false, version)
        }
    }
}

/// A kind of item that the directory lists, puts and removes, for code that treats all kinds alike.
/// The conformances are generated.
public protocol DirectoryResource: CallMessage, Equatable {
    /// The kind's name in the audit log, such as `team`.
    static var subject: String { get }
    /// Identifies the item among those of its kind.
    var name: String { get set }

    /// Returns all items, or the one with `name` unless that is empty.
    static func all(
        named name: String,
        on client: CaseClient,
        options: CaseCallOptions
    ) async throws(CaseClientError) -> [Self]

    /// Adds or replaces the item. Unless `oldName` is empty, the item must exist under that name.
    /// - Returns: The directory's new version.
    @discardableResult
    func put(
        if condition: DirectoryCondition,
        renaming oldName: String,
        on client: CaseClient,
        options: CaseCallOptions
    ) async throws(CaseClientError) -> UInt64

    /// Removes an item, and returns the directory's new version.
    @discardableResult
    static func remove(
        _ name: String,
        on client: CaseClient,
        options: CaseCallOptions
    ) async throws(CaseClientError) -> UInt64
}

extension DirectoryResource {
    /// Returns the item with this name, or nil if there is none.
    public static func named(
        _ name: String,
        on client: CaseClient,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> Self? {
        guard !name.isEmpty else { return nil }
        return try await all(named: name, on: client, options: options).first
    }
}

extension CaseClient.Directory {
    /// Returns the directory's current version. To make a change that fails if the directory was
    /// modified meanwhile, call this before reading the entries, and pass the version with the
    /// change.
    public func directoryVersion(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> UInt64 {
        try await client.read(
            DirectoryMethods.listTeams,
            ListDirectoryRequest.with { $0.pageSize = 1 },
            options
        ).directoryVersion
    }
}
