// Written by Protocol/generate from casecluster/v1. Do not edit.

import CaseAPI

extension User: DirectoryResource {
    public static var subject: String { "user" }
    public static func all(named name: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> [User] {
        try await client.directory.users(named: name, options: options)
    }
    public func put(if condition: DirectoryCondition, renaming oldName: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> UInt64 {
        try await client.directory.put(self, if: condition, renaming: oldName, options: options)
    }
    public static func remove(_ name: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> UInt64 {
        try await client.directory.removeUser(name, options: options)
    }
}

extension Team: DirectoryResource {
    public static var subject: String { "team" }
    public static func all(named name: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> [Team] {
        try await client.directory.teams(named: name, options: options)
    }
    public func put(if condition: DirectoryCondition, renaming oldName: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> UInt64 {
        try await client.directory.put(self, if: condition, renaming: oldName, options: options)
    }
    public static func remove(_ name: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> UInt64 {
        try await client.directory.removeTeam(name, options: options)
    }
}

extension Queue: DirectoryResource {
    public static var subject: String { "queue" }
    public static func all(named name: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> [Queue] {
        try await client.directory.queues(named: name, options: options)
    }
    public func put(if condition: DirectoryCondition, renaming oldName: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> UInt64 {
        try await client.directory.put(self, if: condition, renaming: oldName, options: options)
    }
    public static func remove(_ name: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> UInt64 {
        try await client.directory.removeQueue(name, options: options)
    }
}

extension SavedReply: DirectoryResource {
    public static var subject: String { "saved-reply" }
    public static func all(named name: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> [SavedReply] {
        try await client.directory.savedReplies(named: name, options: options)
    }
    public func put(if condition: DirectoryCondition, renaming oldName: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> UInt64 {
        try await client.directory.put(self, if: condition, renaming: oldName, options: options)
    }
    public static func remove(_ name: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> UInt64 {
        try await client.directory.removeSavedReply(name, options: options)
    }
}

extension Widget: DirectoryResource {
    public static var subject: String { "widget" }
    public static func all(named name: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> [Widget] {
        try await client.directory.widgets(named: name, options: options)
    }
    public func put(if condition: DirectoryCondition, renaming oldName: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> UInt64 {
        try await client.directory.put(self, if: condition, renaming: oldName, options: options)
    }
    public static func remove(_ name: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> UInt64 {
        try await client.directory.removeWidget(name, options: options)
    }
}

extension CustomField: DirectoryResource {
    public static var subject: String { "field" }
    public static func all(named name: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> [CustomField] {
        try await client.directory.fields(named: name, options: options)
    }
    public func put(if condition: DirectoryCondition, renaming oldName: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> UInt64 {
        try await client.directory.put(self, if: condition, renaming: oldName, options: options)
    }
    public static func remove(_ name: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> UInt64 {
        try await client.directory.removeField(name, options: options)
    }
}

extension Trigger: DirectoryResource {
    public static var subject: String { "trigger" }
    public static func all(named name: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> [Trigger] {
        try await client.triggers.list(named: name, options: options)
    }
    public func put(if condition: DirectoryCondition, renaming oldName: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> UInt64 {
        try await client.triggers.put(self, if: condition, renaming: oldName, options: options)
    }
    public static func remove(_ name: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> UInt64 {
        try await client.triggers.remove(name, options: options)
    }
}

extension Webhook: DirectoryResource {
    public static var subject: String { "webhook" }
    public static func all(named name: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> [Webhook] {
        try await client.webhooks.list(named: name, options: options)
    }
    public func put(if condition: DirectoryCondition, renaming oldName: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> UInt64 {
        try await client.webhooks.put(self, if: condition, renaming: oldName, options: options)
    }
    public static func remove(_ name: String, on client: CaseClient, options: CaseCallOptions) async throws(CaseClientError) -> UInt64 {
        try await client.webhooks.remove(name, options: options)
    }
}

extension CaseClient {
    package static var resources: [any DirectoryResource.Type] { [User.self, Team.self, Queue.self, SavedReply.self, Widget.self, CustomField.self, Trigger.self, Webhook.self] }
}
