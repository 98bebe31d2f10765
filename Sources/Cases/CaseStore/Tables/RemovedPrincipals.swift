import CaseModel
import Primitives
import ReplicaStore

/// The principals that were removed from the directory.
struct RemovedPrincipals {
    let sql: SQLConnection

    func insert(_ principal: PrincipalID) throws(StoreError) {
        try sql.run("INSERT INTO gone (principal) VALUES (?)", principal.rawValue)
    }

    func delete(_ principal: PrincipalID) throws(StoreError) {
        try sql.run("DELETE FROM gone WHERE principal = ?", principal.rawValue)
    }

    func load() throws(StoreError) -> Set<PrincipalID> {
        Set(try sql.all("SELECT principal FROM gone") { PrincipalID($0.text(0)) })
    }
}
