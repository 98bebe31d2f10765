import CaseAPI
import Primitives

// The calls that are more than one request and its response. Generated/Calls.swift has the others.
extension CaseClient.Customers {
    /// The number of batches that may erase nothing, because their cases changed meanwhile.
    private static let idleBatchesMax = 10

    /// Returns the names by which to greet a case's customer. A program, which may not read
    /// profiles, gets those of the case.
    public func greeting(
        for record: Case,
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> Greeting {
        do throws(CaseClientError) {
            let found = try await get(record.id.description, pageSize: 1, options: options)
            return Greeting(of: record, profileName: found.customer.profileName)
        } catch {
            guard error.code == .permissionDenied else { throw error }
            return Greeting(of: record, profileName: "")
        }
    }

    /// Permanently erases each case of a customer's identities, and then the profile. For
    /// supervisors.
    /// - Parameters:
    ///   - customer: an ID, an email address, a phone number, or the ID of one of their cases.
    ///   - reason: kept on each erased case, so leave names out.
    ///   - options: deadline and token of each call.
    ///   - progress: called after each batch, with the number of cases erased so far and in all.
    /// - Returns: the number of erased cases, and the places that are out of reach.
    /// - Throws: as soon as a call fails. Call this again with an address or the `Customer.id` to
    ///   erase the rest.
    @discardableResult
    public func erase(
        _ customer: String,
        reason: String = "",
        options: CaseCallOptions = CaseCallOptions(),
        progress: (_ done: UInt64, _ total: UInt64) -> Void = { _, _ in }
    ) async throws(CaseClientError) -> CustomerErasure {
        var report = CustomerErasure.with { $0.customer = customer }
        var idle = 0
        while !report.done {
            guard idle < Self.idleBatchesMax else {
                throw CaseClientError(
                    code: .aborted,
                    kind: ErrorKind.staleVersion.rawValue,
                    field: "customer",
                    message: "the customer's cases keep changing: try again"
                )
            }
            let before = report.erased
            report = try await eraseBatch(report.customer, reason: reason, options: options)
            if report.erased == 0 { idle += 1 }
            report.erased += before
            progress(report.erased, report.erased + report.remaining)
        }
        return report
    }
}
