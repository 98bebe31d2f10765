import CaseClient
import Foundation
import Hummingbird
import WebPages

extension Area {
    /// The search in all cases.
    static let search = Area(loads: ["Search", "Bulk"], routes: DeskRoutes.addSearch)
}

extension DeskRoutes {
    fileprivate func addSearch(to router: DeskRouter) {
        page(router, "find") { session, request, _ in
            guard session.seesCases else { return .redirect(to: Self.home(of: session.me)) }
            let values = try FormValues(query: request)
            let address = SearchAddress(values)
            let options = CaseCallOptions(token: session.token)
            if let id = try await readableCase(address.words, options) {
                return .redirect(to: "\(DeskView.mine.path)/\(id)")
            }
            async let found = client.cases.search(
                address.query(now: session.now),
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
        var readable = Set(hits.map(\.record.id))
        for id in Set(hits.compactMap(\.record.mergedInto)).subtracting(readable) {
            if try await readableCase("\(id)", options) != nil { readable.insert(id) }
        }
        return readable.intersection(hits.compactMap(\.record.mergedInto))
    }

    /// Returns the case whose ID is `words`, if the user may open it.
    private func readableCase(_ words: String, _ options: CaseCallOptions) async throws -> CaseID? {
        guard let id = CaseID(words) else { return nil }
        do throws(CaseClientError) {
            return try await client.cases.get(id, options: options).id
        } catch {
            guard error.code == .invalidArgument || error.code == .notFound else { throw error }
            return nil
        }
    }
}
