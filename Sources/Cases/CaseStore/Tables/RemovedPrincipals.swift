import CaseModel
import GRDB
import Primitives

/// The principals that were removed from the directory.
struct RemovedPrincipals {
    static let selectSQL = "SELECT principal FROM gone ORDER BY principal"
    private let insert: PreparedStatement
    private let delete: PreparedStatement

    init(_ db: Database) throws(StoreError) {
        insert = try PreparedStatement(db, "INSERT INTO gone (principal) VALUES (?)")
        delete = try PreparedStatement(db, "DELETE FROM gone WHERE principal = ?")
    }

    func insert(_ principal: PrincipalID) throws(StoreError) {
        insert.bind(1, principal.rawValue)
        try insert.run()
    }

    func delete(_ principal: PrincipalID) throws(StoreError) {
        delete.bind(1, principal.rawValue)
        try delete.run()
    }

    static func load(_ db: Database) throws(StoreError) -> Set<PrincipalID> {
        let select = try PreparedStatement(db, selectSQL)
        var principals: Set<PrincipalID> = []
        while try select.step() { principals.insert(PrincipalID(select.text(0))) }
        return principals
    }
}
