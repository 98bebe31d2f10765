import CaseClient
import Foundation
import Hummingbird
import WebPages

extension Area {
    /// The search in all cases.
    static let search = Area(loads: ["Search", "Editor", "Bulk"], routes: DeskRoutes.addSearch)
}

extension DeskRoutes {
    fileprivate func addSearch(to router: DeskRouter) {
        page(router, "search") { session, request, _ in
            guard session.seesCases else { return .redirect(to: Self.home(of: session.me)) }
            let values = try FormValues(query: request)
            let address = SearchAddress(values)
            let options = CaseCallOptions(token: session.token)
            if let id = try await caseToOpen(address.words, options) {
                return .redirect(to: "\(DeskView.mine.path)/\(id)")
            }
            async let found = client.cases.search(
                address.query,
                pageSize: SearchPage.hitsMax,
                pageToken: values["from"],
                options: options
            )
            async let queues = client.directory.queues(options: options)
            let page = try await SearchPage(
                session: withSidebar(session),
                address: address,
                found: found,
                queues: queues,
                targets: readableTargets(of: found.hits, options),
                isFirstPage: values["from"].isEmpty
            )
            return html(page.html)
        }
    }

    /// Returns the cases into which hits are merged, if the user may open them.
    private func readableTargets(
        of hits: [SearchHit],
        _ options: CaseCallOptions
    ) async throws -> Set<CaseID> {
        var readable = Set(hits.map(\.case.id))
        for id in Set(hits.compactMap(\.case.mergedInto)).subtracting(readable) {
            if try await readableCase("\(id)", options) != nil { readable.insert(id) }
        }
        return readable.intersection(hits.compactMap(\.case.mergedInto))
    }

    /// Returns the case that `words` name for certain: by its ID, or by its number with the sign.
    /// Bare digits may be an order's number, so they are searched.
    private func caseToOpen(_ words: String, _ options: CaseCallOptions) async throws -> CaseID? {
        let isNumber = words.hasPrefix("#") && CaseNumber(words) != nil
        guard isNumber || CaseID(words) != nil, let record = try await readableCase(words, options)
        else { return nil }
        guard isNumber, let target = record.mergedInto else { return record.id }
        return try await readableCase("\(target)", options)?.id ?? record.id
    }

    /// Returns the case with this ID or number, if the user may open it.
    func readableCase(_ name: String, _ options: CaseCallOptions) async throws -> Case? {
        do throws(CaseClientError) {
            let id = try await client.cases.id(of: name, options: options)
            return try await client.cases.get(id, options: options)
        } catch {
            guard error.code == .invalidArgument || error.code == .notFound else { throw error }
            return nil
        }
    }
}
