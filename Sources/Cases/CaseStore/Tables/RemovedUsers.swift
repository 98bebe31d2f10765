import CaseModel
import Primitives
import ReplicaStore

/// The users that were removed from the directory.
struct RemovedUsers {
    let sql: SQLConnection

    func insert(_ user: UserID) throws(StoreError) {
        try sql.run("INSERT INTO gone (user) VALUES (?)", user.rawValue)
    }

    func delete(_ user: UserID) throws(StoreError) {
        try sql.run("DELETE FROM gone WHERE user = ?", user.rawValue)
    }

    func load() throws(StoreError) -> Set<UserID> {
        Set(try sql.all("SELECT user FROM gone") { UserID($0.text(0)) })
    }
}
