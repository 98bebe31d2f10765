import CaseClient
import Hummingbird
import WebPages

/// The steps on triggers that other settings don't have: test, move, and turn on or off.
extension DeskRoutes {
    func addTriggers(to router: DeskRouter) {
        let path = SettingsSection.triggers.path
        post(router, "\(path)/test", .triggers, test)
        post(router, "\(path)/change", .triggers, change)
    }

    /// Shows the form again as it was typed, with the cases that its conditions match.
    @Sendable private func test(
        _ calls: SettingsCalls,
        _ data: SettingsData,
        _ typed: FormValues
    ) async throws -> Response {
        var data = data
        func page() throws -> EditPage {
            try Self.found(data.query["name"].isEmpty ? data.newPage : data.editPage)
        }
        let editor = try page().editor
        var checked = Form(data.t, typed)
        guard case .trigger(let trigger) = editor.apply(&checked) else {
            preconditionFailure("a trigger's form makes a trigger")
        }
        // A test needs neither a name nor an action.
        var form = Form(data.t, checked.values)
        for name in data.conditions.map(\.name) {
            if let message = checked.errors[name] { form.reject(name, message) }
        }
        guard form.isValid else { return html(try page().html(form), status: .badRequest) }
        let error = try await Self.failure {
            data.triggerTest = try await client.triggers.test(trigger, options: calls.options)
        }
        if let error { editor.reject(error, in: &form) }
        return html(try page().html(form), status: error.map(Self.status) ?? .ok)
    }

    /// Performs a button of the list. It names the result, so a repeated request changes nothing more.
    @Sendable private func change(
        _ calls: SettingsCalls,
        _ data: SettingsData,
        _ form: FormValues
    ) async throws -> Response {
        var (data, attempts) = (data, 0)
        let name = data.query["name"]
        let step = form["step"].split(separator: " ").map(String.init)
        while true {
            let old = try Self.found(data.triggers.first { $0.name == name })
            var new = old
            switch step.first {
            case "on", "off": new.disabled = step == ["off"]
            default: new.position = step.last.flatMap { UInt32($0) } ?? old.position
            }
            let error = try await Self.failure {
                try await calls.save(.trigger(new), replacing: .trigger(old), data)
            }
            guard let error else {
                return .redirect(to: data.url(nil, ["changed": name, "step": step.first ?? ""]))
            }
            attempts += 1
            guard error.kind == .directoryChanged, attempts < Self.saveAttemptsMax else {
                let notice = SettingsPage.failure(data.t.refusal(error))
                return html(data.listPage(notice: notice), status: Self.status(of: error))
            }
            data = try await calls.load(data)
        }
    }
}
