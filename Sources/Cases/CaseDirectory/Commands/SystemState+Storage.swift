import CaseModel
import Primitives

// Commands that configure the object storage.
extension SystemState {
    /// The age at which files move to the bucket. Nil if there is none, or the move is stopped.
    package var moveFilesAfter: TimeSpan? { storage.flatMap { $0.isMoving ? $0.moveAfter : nil } }

    /// Throws if `target` is another bucket while files move. A file could otherwise reach the
    /// present bucket after the new one has been checked.
    package func checkStorageChange(to target: StorageTarget) throws(SystemRefusal) {
        guard let storage, storage.isMoving, !storage.target.isSamePlace(as: target) else { return }
        let server = storage.target.endpoint.isEmpty ? "Amazon" : storage.target.endpoint
        throw .invalid(
            field: "target",
            reason:
                "differs from \(storage.target.location) at \(server), to which files move: stop the move first, and then copy the objects"
        )
    }

    mutating func put(_ record: StorageRecord) throws(SystemRefusal) -> String {
        try checkStorageChange(to: record.target)
        store(.storage(record))
        return ""
    }

    mutating func stopStorage() -> String {
        guard var record = storage else { return "" }
        record.isMoving = false
        store(.storage(record))
        return ""
    }
}

extension StorageTarget {
    /// The server, and then the parts of the folder's path.
    private var place: [String] {
        [endpoint.split(separator: "/").joined(separator: "/")]
            + location.split(separator: "/").map(String.init)
    }

    /// True if one folder is within the other, so that deleting it would take both.
    package func overlaps(_ other: StorageTarget) -> Bool {
        min(place.count, other.place.count) > 1 && zip(place, other.place).allSatisfy(==)
    }

    /// True if both name the same folder on the same server.
    package func isSamePlace(as other: StorageTarget) -> Bool { place == other.place }
}
