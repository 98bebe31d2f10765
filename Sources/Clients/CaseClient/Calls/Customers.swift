import CaseAPI
import Primitives

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

// The calls that are more than one request and its response. Generated/Calls.swift has the others.
extension CaseClient.Customers {
    /// The page size for reading all of a customer's cases, which is the server's maximum.
    private static let pageRows: UInt32 = 500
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

    /// Writes one JSON document with a customer's profile and all their cases, also those in the
    /// trash. For supervisors.
    ///
    /// The document is `{"customer": …, "cases": [{"case": …, "entries": […]}]}`. It has internal
    /// notes, marked `staff_only`, and each attachment's bytes in base64, but no reply that is only
    /// scheduled. Times are in UTC.
    /// - Parameters:
    ///   - customer: an ID, an email address, a phone number, or the ID of one of their cases.
    ///   - options: deadline and token of each call.
    ///   - progress: called after each case, with the number of cases written so far and in all.
    ///   - write: gets the document's next bytes: at most one entry with its attachments. It is
    ///     first called once the customer is found and the caller's role is checked.
    /// - Throws: a `CaseClientError`, or the error of `write`. The document is then incomplete.
    public func export(
        _ customer: String,
        options: CaseCallOptions = CaseCallOptions(),
        progress: (_ done: UInt64, _ total: UInt64) -> Void = { _, _ in },
        write: ([UInt8]) async throws -> Void
    ) async throws {
        var (ids, token, found) = (Set<CaseID>(), "", Customer())
        repeat {
            let page = try await get(
                customer,
                pageSize: Self.pageRows,
                pageToken: token,
                withDeleted: true,
                options: options
            )
            ids.formUnion(page.cases.map(\.id))
            (token, found) = (page.nextPageToken, page.customer)
        } while !token.isEmpty
        guard !found.id.hasPrefix("unverified:") else {
            throw CaseClientError(
                code: .invalidArgument,
                kind: ErrorKind.invalid.rawValue,
                field: "customer",
                message: "customer: has no verified address or number, and may be several people"
            )
        }
        try await write(Self.json(#"{"customer":"#, ExportedCustomer(found)) + #","cases":["#.utf8)
        for (position, id) in ids.sorted().enumerated() {
            let record = try await client.cases.get(id, options: options)
            let opening = (position == 0 ? "" : ",") + "\n{\"case\":"
            try await write(Self.json(opening, ExportedCase(record)) + #","entries":["#.utf8)
            var separator = "\n"
            for try await entry in client.cases.entries(of: id, wholeTexts: true, options: options)
            {
                guard entry.kind != .scheduledReply else { continue }
                var exported = ExportedEntry(entry)
                for index in exported.attachments.indices {
                    exported.attachments[index].base64 = try await file(
                        index,
                        of: entry,
                        in: id,
                        options
                    )
                }
                try await write(Self.json(separator, exported))
                separator = ",\n"
            }
            try await write(Array("]}".utf8))
            progress(UInt64(position + 1), UInt64(ids.count))
        }
        try await write(Array("]}\n".utf8))
    }

    /// Returns an attachment's bytes, or nil if the cluster has only its name.
    private func file(
        _ index: Int,
        of entry: CaseEntry,
        in id: CaseID,
        _ options: CaseCallOptions
    ) async throws(CaseClientError) -> Data? {
        var content = Data()
        for number in UInt32(0)... {
            do {
                let chunk = try await client.cases.file(
                    id,
                    entry: entry.number,
                    attachment: UInt32(index + 1),
                    chunk: number,
                    options: options
                )
                content.append(contentsOf: chunk.content)
                if !chunk.more { break }
            } catch {
                guard error.code == .notFound else { throw error }
                return nil
            }
        }
        return content
    }

    private static func json(_ prefix: String, _ value: some Encodable) throws -> [UInt8] {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        (encoder.dateEncodingStrategy, encoder.keyEncodingStrategy) = (
            .iso8601, .convertToSnakeCase
        )
        return Array(prefix.utf8) + (try encoder.encode(value))
    }
}
