import CaseClient
import Hummingbird
import WebPages

extension DeskRoutes {
    /// Keeps the URLs and field names of earlier releases working, for bookmarks and scripts.
    func addFormerURLs(to router: DeskRouter) {
        get(router, "/people", .people, show)
        post(router, "/changes", .audit, restore)
        post(router, "/people/centre", .general) { calls, data, form in
            try await save(calls, data, FormValues(["centre-name": form["name"]]), on: \.editPage)
        }
        post(router, "/people/queue", .queues) { calls, data, form in
            let typed = FormValues(["name": form["name"], "addresses": form["address"]])
            return try await save(calls, data, typed, on: \.newPage)
        }
        post(router, "/people/agent", .people) { calls, data, form in
            var (data, typed) = (data, form)
            if !form["team"].isEmpty { typed["teams.\(form["team"])"] = form["team"] }
            if [.aiAgent, .intake].contains(Role(label: form["role"])) {
                data.section = .integrations
            }
            return try await save(calls, data, typed, on: \.newPage)
        }
        post(router, "/people/silence", .automaticEmails) { calls, data, form in
            var (data, typed) = (data, form)
            data.query["queue"] = form["name"]
            if form["remind-after"] == "never" { typed["remind-after"] = "" }
            return try await save(calls, data, typed, on: \.editPage)
        }
    }
}
