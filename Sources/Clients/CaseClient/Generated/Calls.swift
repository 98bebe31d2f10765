// Written by Protocol/generate from casecluster/v1. Do not edit.

import CaseAPI
import Primitives

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

extension CaseClient {
    /// The calls of the service `Backups`.
    public var backups: Backups { Backups(client: self) }

    /// The continuous backup, and the end of a restore. Requires an admin. Every call is safe to repeat.
    /// No response contains a key.
    public struct Backups: Sendable {
        let client: CaseClient

        /// Tests the storage location (`target`) and starts a continuous backup to it. If the backup
        /// already uses that location, the call updates the options and requests fresh copies of the data.
        /// Poll Status for the progress.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func create(
            _ request: CreateBackupRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> BackupStatus {
            try await client.write(BackupsMethods.create, request, options.slow)
        }

        /// Returns the state of the backup, as the responding node last read it from the backup storage.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        public func status(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> BackupStatus {
            try await client.read(BackupsMethods.status, .init(), options)
        }

        /// Requests a drill: the coordinator reads the whole backup, restores it in a scratch directory
        /// and verifies every case's audit chain. Poll Status for the result.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func verify(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> BackupStatus {
            try await client.write(BackupsMethods.verify, .init(), options)
        }

        /// Proves that a copy of the rescue file has all that a restore or a new node needs today. If it
        /// has not, the error names the parts that differ.
        /// - Parameters:
        ///   - content: The text of a copy of `rescue.json`.
        ///   - options: The deadline and token of this call.
        public func checkRescueFile(
            _ content: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.read(BackupsMethods.checkRescueFile, .with { $0.content = content }, options)
        }

        /// Stops the backup and deletes its credentials. Data that is already backed up is kept.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func stop(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> BackupStatus {
            try await client.write(BackupsMethods.stop, .init(), options)
        }

        /// Lets a restored cluster read mailboxes, fire timers and send email.
        /// - Parameters:
        ///   - dryRun: If true, the call returns its report but changes nothing.
        ///   - sendWaiting: If true, sends the emails that were still unsent in the restored data. By default they are
        ///     marked as failed, because the original cluster may have sent them already.
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func openCluster(
            dryRun: Bool = false,
            sendWaiting: Bool = false,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> OpenResponse {
            try await client.write(BackupsMethods.open, .with { $0.dryRun = dryRun; $0.sendWaiting = sendWaiting }, options)
        }
    }
}

extension CaseClient {
    /// The calls of the service `Directory`.
    public var directory: Directory { Directory(client: self) }

    /// The directory holds users, teams, queues, saved replies, views, widgets, custom fields, blocked
    /// senders and tokens. Changes need an admin, unless a call says otherwise. Each kind is listed, put
    /// and removed in the same way. A put replaces the whole item, and one that changes nothing succeeds
    /// without an event in the audit log.
    public struct Directory: Sendable {
        let client: CaseClient

        /// Adds or replaces a user.
        /// - Parameters:
        ///   - user: The complete user.
        ///   - condition: A precondition, such as that the name is free.
        ///   - renameFrom: The user's present name. It must exist, and can't get another name, because cases refer to
        ///     it. Change `display_name` instead.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func put(
            _ user: User,
            if condition: DirectoryCondition = .always,
            renaming renameFrom: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.putUser, .with { $0.user = user; $0.renameFrom = renameFrom; ($0.createOnly, $0.directoryVersion) = condition.fields }, options).directoryVersion
        }

        /// Removes a user. Their tokens stop working, and their cases go back to the queues. The name
        /// stays in the history of their cases, so it is never given to another user.
        /// - Parameters:
        ///   - name: The item's name: a mailbox's is its address, an article's its slug, and a token's its ID.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func removeUser(
            _ name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.removeUser, .with { $0.name = name }, options).directoryVersion
        }

        /// Lists users.
        ///
        /// Reads all pages.
        /// - Parameters:
        ///   - name: Lists only the item with exactly this name: a mailbox's is its address, and a token's its ID.
        ///   - options: The deadline and token of each call.
        /// - Returns: Sorted by name.
        public func users(
            named name: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [User] {
            try await PagedList<User>(client, DirectoryMethods.listUsers, .with { $0.name = name; $0.pageSize = 500 }, options, items: { $0.users }).collect()
        }

        /// Sets whether an agent accepts new cases. The caller must be that agent or a supervisor.
        /// - Parameters:
        ///   - presence: The new presence.
        ///   - name: The user's name. "me" or empty means the caller.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func setPresence(
            _ presence: Presence,
            of name: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.setPresence, .with { $0.presence = presence; $0.name = name }, options).directoryVersion
        }

        /// Changes a person's display name, signature, language or email notifications. Everybody may
        /// change their own, and admins anybody's.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func setPreferences(
            _ request: SetPreferencesRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.setPreferences, request, options).directoryVersion
        }

        /// Reports that the caller has typed or clicked and is therefore present. The desk (the desk)
        /// calls this at most every 30 s. Every call that changes data also counts as activity.
        /// - Parameters:
        ///   - caseID: The case on which the caller is typing, or empty. For the next 10 minutes, the case is not
        ///     taken from the caller for being absent, even if they close the desk.
        ///   - options: The deadline and token of this call.
        public func heartbeat(
            typingOn caseID: CaseID? = nil,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.read(DirectoryMethods.heartbeat, .with { $0.caseID = caseID }, options)
        }

        /// Returns the user whose token makes the call.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        public func me(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> User {
            try await client.read(DirectoryMethods.me, .init(), options)
        }

        /// Adds or replaces a team.
        /// - Parameters:
        ///   - team: The complete team.
        ///   - condition: A precondition, such as that the name is free.
        ///   - renameFrom: The team's present name. It must exist, and can't get another name, because cases refer to it.
        ///     Change `display_name` instead.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func put(
            _ team: Team,
            if condition: DirectoryCondition = .always,
            renaming renameFrom: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.putTeam, .with { $0.team = team; $0.renameFrom = renameFrom; ($0.createOnly, $0.directoryVersion) = condition.fields }, options).directoryVersion
        }

        /// Removes a team that nothing refers to.
        /// - Parameters:
        ///   - name: The item's name: a mailbox's is its address, an article's its slug, and a token's its ID.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func removeTeam(
            _ name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.removeTeam, .with { $0.name = name }, options).directoryVersion
        }

        /// Lists teams.
        ///
        /// Reads all pages.
        /// - Parameters:
        ///   - name: Lists only the item with exactly this name: a mailbox's is its address, and a token's its ID.
        ///   - options: The deadline and token of each call.
        /// - Returns: Sorted by name.
        public func teams(
            named name: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [Team] {
            try await PagedList<Team>(client, DirectoryMethods.listTeams, .with { $0.name = name; $0.pageSize = 500 }, options, items: { $0.teams }).collect()
        }

        /// Adds or replaces a queue.
        /// - Parameters:
        ///   - queue: The complete queue.
        ///   - condition: A precondition, such as that the name is free.
        ///   - renameFrom: The queue's present name. It must exist, and can't get another name, because cases refer to it.
        ///     Change `display_name` instead.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func put(
            _ queue: Queue,
            if condition: DirectoryCondition = .always,
            renaming renameFrom: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.putQueue, .with { $0.queue = queue; $0.renameFrom = renameFrom; ($0.createOnly, $0.directoryVersion) = condition.fields }, options).directoryVersion
        }

        /// Removes a queue. The queue must not be the default queue, and all of its cases must have ended.
        /// - Parameters:
        ///   - name: The item's name: a mailbox's is its address, an article's its slug, and a token's its ID.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func removeQueue(
            _ name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.removeQueue, .with { $0.name = name }, options).directoryVersion
        }

        /// Lists queues.
        ///
        /// Reads all pages.
        /// - Parameters:
        ///   - name: Lists only the item with exactly this name: a mailbox's is its address, and a token's its ID.
        ///   - options: The deadline and token of each call.
        /// - Returns: Sorted by name.
        public func queues(
            named name: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [Queue] {
            try await PagedList<Queue>(client, DirectoryMethods.listQueues, .with { $0.name = name; $0.pageSize = 500 }, options, items: { $0.queues }).collect()
        }

        /// Adds, replaces or renames a saved reply or macro. Supervisors may also call this.
        /// - Parameters:
        ///   - savedReply: The complete saved reply.
        ///   - condition: A precondition, such as that the name is free.
        ///   - renameFrom: The saved reply's present name, to rename it. It must exist, and the new name must be free.
        ///     Triggers that send it follow.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func put(
            _ savedReply: SavedReply,
            if condition: DirectoryCondition = .always,
            renaming renameFrom: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.putSavedReply, .with { $0.savedReply = savedReply; $0.renameFrom = renameFrom; ($0.createOnly, $0.directoryVersion) = condition.fields }, options).directoryVersion
        }

        /// Removes a saved reply that no trigger sends. Supervisors may also call this.
        /// - Parameters:
        ///   - name: The item's name: a mailbox's is its address, an article's its slug, and a token's its ID.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func removeSavedReply(
            _ name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.removeSavedReply, .with { $0.name = name }, options).directoryVersion
        }

        /// Lists saved replies.
        ///
        /// Reads all pages.
        /// - Parameters:
        ///   - name: Lists only the item with exactly this name: a mailbox's is its address, and a token's its ID.
        ///   - options: The deadline and token of each call.
        /// - Returns: Sorted by name.
        public func savedReplies(
            named name: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [SavedReply] {
            try await PagedList<SavedReply>(client, DirectoryMethods.listSavedReplies, .with { $0.name = name; $0.pageSize = 500 }, options, items: { $0.savedReplies }).collect()
        }

        /// Adds, replaces or renames a saved view. Staff keep their own views, and supervisors also the
        /// shared ones.
        /// - Parameters:
        ///   - view: The complete view.
        ///   - createOnly: If true, the call fails with the kind `exists` if the name is taken.
        ///   - renameFrom: The view's present name, to rename it. It must exist, and the new name must be free.
        ///   - options: The idempotency key, deadline and token of this call.
        public func put(
            _ view: SavedView,
            createOnly: Bool = false,
            renaming renameFrom: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.command(DirectoryMethods.putView, .with { $0.view = view; $0.createOnly = createOnly; $0.renameFrom = renameFrom }, options)
        }

        /// Removes a saved view.
        /// - Parameters:
        ///   - name: The view's name.
        ///   - shared: True for a shared view, false for one of the caller's own.
        ///   - options: The idempotency key, deadline and token of this call.
        public func removeView(
            _ name: String,
            shared: Bool = false,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.command(DirectoryMethods.removeView, .with { $0.name = name; $0.shared = shared }, options)
        }

        /// Lists the caller's own views and the shared ones. Staff only.
        ///
        /// Reads all pages.
        /// - Parameters:
        ///   - name: Lists only the item with exactly this name: a mailbox's is its address, and a token's its ID.
        ///   - options: The deadline and token of each call.
        /// - Returns: The caller's own views, then the shared ones, each sorted by name. There are at most 20 and 30.
        public func views(
            named name: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [SavedView] {
            try await PagedList<SavedView>(client, DirectoryMethods.listViews, .with { $0.name = name; $0.pageSize = 500 }, options, items: { $0.views }).collect()
        }

        /// Adds or replaces a widget. It keeps its signing key.
        /// - Parameters:
        ///   - widget: The complete widget.
        ///   - condition: A precondition, such as that the name is free.
        ///   - renameFrom: The widget's present name. It must exist, and can't get another name, because sites and cases
        ///     refer to it. Add another widget instead.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func put(
            _ widget: Widget,
            if condition: DirectoryCondition = .always,
            renaming renameFrom: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.putWidget, .with { $0.widget = widget; $0.renameFrom = renameFrom; ($0.createOnly, $0.directoryVersion) = condition.fields }, options).directoryVersion
        }

        /// Removes a widget, which ends the tokens of its visitors for good. Their cases stay.
        /// - Parameters:
        ///   - name: The item's name: a mailbox's is its address, an article's its slug, and a token's its ID.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func removeWidget(
            _ name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.removeWidget, .with { $0.name = name }, options).directoryVersion
        }

        /// Lists widgets, without their signing keys.
        ///
        /// Reads all pages.
        /// - Parameters:
        ///   - name: Lists only the item with exactly this name: a mailbox's is its address, and a token's its ID.
        ///   - options: The deadline and token of each call.
        /// - Returns: Sorted by name.
        public func widgets(
            named name: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [Widget] {
            try await PagedList<Widget>(client, DirectoryMethods.listWidgets, .with { $0.name = name; $0.pageSize = 500 }, options, items: { $0.widgets }).collect()
        }

        /// Gives a widget a new signing key, and returns it this once. The former key stops working; chats
        /// that began with it go on. Requires an admin.
        /// - Parameters:
        ///   - widget: The widget's name.
        ///   - options: The deadline and token of this call.
        /// - Returns: The secret with which the site signs its JWTs. The bytes of this text are the HMAC key.
        @discardableResult
        public func newSigningKey(
            for widget: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> String {
            try await client.write(DirectoryMethods.newSigningKey, .with { $0.widget = widget }, options).key
        }

        /// Replaces or removes the company's logo. Requires an admin. A file of another type is refused as
        /// `invalid`, field `content`.
        /// - Parameters:
        ///   - content: A PNG, JPEG, GIF or WebP file of at most 256 KiB. Empty removes the logo, if there is one.
        ///   - options: The idempotency key, deadline and token of this call.
        public func setLogo(
            _ content: [UInt8],
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.command(DirectoryMethods.setLogo, .with { $0.content = content }, options)
        }

        /// Adds or replaces the definition of a custom field.
        /// - Parameters:
        ///   - field: The complete custom field.
        ///   - condition: A precondition, such as that the name is free.
        ///   - renameFrom: The field's present name. It must exist, and can't get another name, because cases refer to it.
        ///     Change `display_name` instead.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func put(
            _ field: CustomField,
            if condition: DirectoryCondition = .always,
            renaming renameFrom: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.putField, .with { $0.field = field; $0.renameFrom = renameFrom; ($0.createOnly, $0.directoryVersion) = condition.fields }, options).directoryVersion
        }

        /// Removes the definition of a custom field. Cases keep their values.
        /// - Parameters:
        ///   - name: The item's name: a mailbox's is its address, an article's its slug, and a token's its ID.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func removeField(
            _ name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.removeField, .with { $0.name = name }, options).directoryVersion
        }

        /// Lists the definitions of custom fields.
        ///
        /// Reads all pages.
        /// - Parameters:
        ///   - name: Lists only the item with exactly this name: a mailbox's is its address, and a token's its ID.
        ///   - options: The deadline and token of each call.
        /// - Returns: Sorted by position, then by name.
        public func fields(
            named name: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [CustomField] {
            try await PagedList<CustomField>(client, DirectoryMethods.listFields, .with { $0.name = name; $0.pageSize = 500 }, options, items: { $0.fields }).collect()
        }

        /// Blocks a sender, so that their new cases begin in the trash. For supervisors and admins.
        /// - Parameters:
        ///   - sender: The sender.
        ///   - createOnly: If true, the call fails with the kind `exists` if the name is taken.
        ///   - renameFrom: A blocked sender whom this one replaces. The new one must not be blocked yet.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func put(
            _ sender: BlockedSender,
            createOnly: Bool = false,
            renaming renameFrom: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.putBlockedSender, .with { $0.sender = sender; $0.createOnly = createOnly; $0.renameFrom = renameFrom }, options).directoryVersion
        }

        /// Unblocks a sender. Their cases stay in the trash. For supervisors and admins.
        /// - Parameters:
        ///   - name: The item's name: a mailbox's is its address, an article's its slug, and a token's its ID.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func removeBlockedSender(
            _ name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.removeBlockedSender, .with { $0.name = name }, options).directoryVersion
        }

        /// Lists the blocked senders. For supervisors and admins.
        ///
        /// Reads all pages.
        /// - Parameters:
        ///   - name: Lists only the item with exactly this name: a mailbox's is its address, and a token's its ID.
        ///   - options: The deadline and token of each call.
        /// - Returns: Sorted by name.
        public func blockedSenders(
            named name: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [BlockedSender] {
            try await PagedList<BlockedSender>(client, DirectoryMethods.listBlockedSenders, .with { $0.name = name; $0.pageSize = 500 }, options, items: { $0.senders }).collect()
        }

        /// Returns each agent's case load and the waiting cases. All staff and admins may call this.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        public func dashboard(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> Dashboard {
            try await client.read(DirectoryMethods.getDashboard, .init(), options)
        }

        /// Revokes a token and the sessions that were started with it.
        /// - Parameters:
        ///   - name: The item's name: a mailbox's is its address, an article's its slug, and a token's its ID.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func revokeToken(
            _ name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.revokeToken, .with { $0.name = name }, options).directoryVersion
        }

        /// Replaces the key that seals customers' links, sessions and chat tokens, which all stop working.
        /// Call it when a disk or a backup may have been read by somebody else. Requires an admin.
        /// - Parameters:
        ///   - options: The idempotency key, deadline and token of this call.
        public func rotateTokenKey(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.command(DirectoryMethods.rotateTokenKey, .init(), options)
        }

        /// Starts a browser session for the user whose token authenticates the call. This is the only
        /// call that accepts a one-time sign-in token. While single sign-on is required, any other token
        /// but a customer's or one of the role admin is refused as `wrong-role`.
        /// - Parameters:
        ///   - options: The idempotency key, deadline and token of this call.
        @discardableResult
        public func signIn(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> SignInResponse {
            try await client.command(DirectoryMethods.signIn, .init(), options)
        }

        /// Ends the calling session. Other tokens stay valid, and so does the link in an email about a
        /// case.
        /// - Parameters:
        ///   - options: The idempotency key, deadline and token of this call.
        public func signOut(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.command(DirectoryMethods.signOut, .init(), options)
        }

        /// Emails a staff member a link that signs them in once, in any browser, within 7 days. If no
        /// email can be sent, the response has the link instead. While single sign-on is required, the
        /// link leads to the sign-in page and has no secret. Requires an admin.
        /// - Parameters:
        ///   - name: The staff member's name.
        ///   - language: The email's language, such as "sv". Leave it out for the company's.
        ///   - withoutEmail: If true, no email is sent, and the caller passes the link on.
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func invite(
            _ name: String,
            language: String = "",
            withoutEmail: Bool = false,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> InviteResponse {
            try await client.write(DirectoryMethods.invite, .with { $0.name = name; $0.language = language; $0.withoutEmail = withoutEmail }, options.slow)
        }

        /// Lists tokens, without secrets.
        ///
        /// Reads all pages.
        /// - Parameters:
        ///   - options: The deadline and token of each call.
        /// - Returns: Sorted by ID.
        public func tokens(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [Token] {
            try await PagedList<Token>(client, DirectoryMethods.listTokens, .with { $0.pageSize = 500 }, options, items: { $0.tokens }).collect()
        }

        /// Lists changes to the directory and the settings, with their authors. Requires an admin.
        /// - Parameters:
        ///   - pageSize: The most changes on the page, from 1 to 500. The default is 100.
        ///   - pageToken: The `next_page_token` of the previous page.
        ///   - options: The deadline and token of this call.
        public func listAuditLog(
            pageSize: UInt32 = 0,
            pageToken: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ListAuditLogResponse {
            try await client.read(DirectoryMethods.listAuditLog, .with { $0.pageSize = pageSize; $0.pageToken = pageToken }, options)
        }

        /// Lists changes to the directory and the settings, with their authors. Requires an admin.
        ///
        /// The sequence reads one page after the other, as it is iterated.
        /// - Parameters:
        ///   - options: The deadline and token of each call.
        /// - Returns: The changes.
        public func auditLog(
            options: CaseCallOptions = CaseCallOptions()
        ) -> PagedList<AuditEvent> {
            PagedList<AuditEvent>(client, DirectoryMethods.listAuditLog, .with { $0.pageSize = 500 }, options, items: { $0.events })
        }

        /// Verifies the hash chain that protects the log of directory changes against tampering. Requires
        /// an admin.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        public func verifyAuditLog(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> VerifyAuditLogResponse {
            try await client.read(DirectoryMethods.verifyAuditLog, .init(), options.slow)
        }

        /// Restores a removed queue, team, saved reply or staff member with all of its data except tokens.
        /// Supervisors may restore saved replies.
        /// - Parameters:
        ///   - subject: The kind of item: `team`, `queue`, `saved-reply`, `widget`, `field`, `trigger` or `user`. A
        ///     widget comes back without its signing key.
        ///   - name: The item's name.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func restore(
            _ subject: String,
            _ name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(DirectoryMethods.restore, .with { $0.subject = subject; $0.name = name }, options).directoryVersion
        }
    }
}

extension CaseClient {
    /// The calls of the service `Mailboxes`.
    public var mailboxes: Mailboxes { Mailboxes(client: self) }

    /// Manages connected mailboxes. Requires the admin role. No response contains
    /// a password, a token or a client secret.
    public struct Mailboxes: Sendable {
        let client: CaseClient

        /// Lists mailboxes.
        ///
        /// Reads all pages.
        /// - Parameters:
        ///   - name: Lists only the item with exactly this name: a mailbox's is its address, and a token's its ID.
        ///   - options: The deadline and token of each call.
        /// - Returns: Sorted by address. There are at most 50.
        public func list(
            named name: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [Mailbox] {
            try await PagedList<Mailbox>(client, MailboxesMethods.list, .with { $0.name = name; $0.pageSize = 500 }, options, items: { $0.mailboxes }).collect()
        }

        /// Tests a mailbox's credentials, then connects the mailbox or replaces its stored credentials.
        /// For an OAuth mailbox, the call only returns the provider's sign-in URL.
        /// - Parameters:
        ///   - mailbox: The mailbox's settings.
        ///   - password: The mailbox's password. Required unless the mailbox uses an OAuth provider.
        ///   - smtpPassword: The password for sending, if it differs from `password`.
        ///   - createOnly: If true, the call fails with the kind `exists` if the address is connected.
        ///   - options: The deadline and token of this call.
        /// - Returns: The emails in the inbox, if the mailbox was connected for the first time.
        @discardableResult
        public func connect(
            _ mailbox: Mailbox,
            password: String,
            smtpPassword: String = "",
            createOnly: Bool = false,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> InboxCounts {
            try await client.write(MailboxesMethods.put, .with { $0.mailbox = mailbox; $0.password = password; $0.smtpPassword = smtpPassword; $0.createOnly = createOnly }, options.slow).inbox
        }

        /// Tests a mailbox's credentials, then connects the mailbox or replaces its stored credentials.
        /// For an OAuth mailbox, the call only returns the provider's sign-in URL.
        /// - Parameters:
        ///   - mailbox: The mailbox's settings.
        ///   - redirectUri: The URL to which the OAuth provider redirects the browser after sign-in. Used only with OAuth.
        ///   - options: The deadline and token of this call.
        /// - Returns: The address at which the admin signs in; null once the mailbox is connected.
        @discardableResult
        public func authorizationURL(
            for mailbox: Mailbox,
            redirect redirectUri: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> String {
            try await client.write(MailboxesMethods.put, .with { $0.mailbox = mailbox; $0.redirectUri = redirectUri }, options.slow).authorizeURL
        }

        /// Completes an OAuth sign-in that the caller began with `Put`.
        /// - Parameters:
        ///   - code: The authorization code.
        ///   - state: The OAuth `state` parameter. It is valid for 15 minutes after the `Put` call.
        ///   - options: The deadline and token of this call.
        public func authorize(
            code: String,
            state: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.write(MailboxesMethods.authorize, .with { $0.code = code; $0.state = state }, options.slow)
        }

        /// Chooses which of the emails that were in the inbox at the first connection become cases.
        /// - Parameters:
        ///   - imports: See `Mailbox.imports`.
        ///   - email: The mailbox.
        ///   - options: The deadline and token of this call.
        public func importEmails(
            _ imports: String,
            from email: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.write(MailboxesMethods.chooseImports, .with { $0.imports = imports; $0.email = email }, options)
        }

        /// Stops reading a mailbox and deletes its credentials. The email address stays assigned to its
        /// queue.
        /// - Parameters:
        ///   - name: The item's name: a mailbox's is its address, an article's its slug, and a token's its ID.
        ///   - options: The idempotency key, deadline and token of this call.
        public func remove(
            _ name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.command(MailboxesMethods.remove, .with { $0.name = name }, options)
        }

        /// Lists OAuth providers, the predefined ones included.
        ///
        /// Reads all pages.
        /// - Parameters:
        ///   - name: Lists only the item with exactly this name: a mailbox's is its address, and a token's its ID.
        ///   - options: The deadline and token of each call.
        /// - Returns: Sorted by name.
        public func providers(
            named name: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [EmailProvider] {
            try await PagedList<EmailProvider>(client, MailboxesMethods.listProviders, .with { $0.name = name; $0.pageSize = 500 }, options, items: { $0.providers }).collect()
        }

        /// Adds, changes or renames an OAuth provider. Empty fields keep their values.
        /// - Parameters:
        ///   - provider: The provider's settings.
        ///   - clientSecret: The application's secret.
        ///   - createOnly: If true, the call fails with the kind `exists` if the name is taken.
        ///   - renameFrom: The provider's present name, to rename it. It must exist, and the new name must be free. Its
        ///     mailboxes follow.
        ///   - options: The deadline and token of this call.
        public func put(
            _ provider: EmailProvider,
            clientSecret: String = "",
            createOnly: Bool = false,
            renaming renameFrom: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.write(MailboxesMethods.putProvider, .with { $0.provider = provider; $0.clientSecret = clientSecret; $0.createOnly = createOnly; $0.renameFrom = renameFrom }, options)
        }

        /// Removes an OAuth provider that no mailbox uses. A predefined one loses its client ID and
        /// secret.
        /// - Parameters:
        ///   - name: The item's name: a mailbox's is its address, an article's its slug, and a token's its ID.
        ///   - options: The idempotency key, deadline and token of this call.
        public func removeProvider(
            _ name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.command(MailboxesMethods.removeProvider, .with { $0.name = name }, options)
        }

        /// Sends a test email and returns the steps completed so far. Repeat the call on the same node
        /// until `done` is true.
        /// - Parameters:
        ///   - email: The mailbox.
        ///   - replyTo: The address to use as the customer of the resulting case. An agent's reply is sent there.
        ///   - key: Identifies this test. A call with a new key sends a new email.
        ///   - options: The deadline and token of this call.
        public func test(
            _ email: String,
            replyTo: String,
            key: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> TestMailboxResponse {
            try await client.read(MailboxesMethods.test, .with { $0.email = email; $0.replyTo = replyTo; $0.key = key }, options)
        }
    }
}

extension CaseClient {
    /// The calls of the service `SingleSignOn`.
    public var singleSignOn: SingleSignOn { SingleSignOn(client: self) }

    /// Manages the OpenID Connect provider through which staff sign in to the desk. Requires an admin.
    /// No response contains the client secret.
    public struct SingleSignOn: Sendable {
        let client: CaseClient

        /// Returns the provider, and the redirect URL to register there.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        public func status(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> SingleSignOnStatus {
            try await client.read(SingleSignOnMethods.get, .init(), options)
        }

        /// Sets the provider. A new issuer must answer with its discovery document. A new issuer or client
        /// ID needs the secret, unlinks all accounts, ends the colleagues' sessions that came by the
        /// former provider, and is refused while single sign-on is required.
        /// - Parameters:
        ///   - provider: The provider.
        ///   - clientSecret: The application's client secret. Leave it out to keep the stored one.
        ///   - options: The deadline and token of this call.
        public func put(
            _ provider: IdentityProvider,
            clientSecret: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.write(SingleSignOnMethods.put, .with { $0.provider = provider; $0.clientSecret = clientSecret }, options.slow)
        }

        /// Removes the provider, unlinks all accounts, and ends the colleagues' sessions that came by it.
        /// Refused while single sign-on is required.
        /// - Parameters:
        ///   - options: The idempotency key, deadline and token of this call.
        public func remove(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.command(SingleSignOnMethods.remove, .init(), options)
        }

        /// Makes single sign-on the staff's only way into the desk, or optional again. Only a session that
        /// came by single sign-on can require it. That ends the staff's other sessions and their sign-in
        /// links. Access tokens still make calls, but only those of the role admin start a session.
        /// - Parameters:
        ///   - isRequired: False makes it optional.
        ///   - options: The idempotency key, deadline and token of this call.
        public func require(
            _ isRequired: Bool,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.command(SingleSignOnMethods.require, .with { $0.isRequired = isRequired }, options)
        }

        /// Begins a sign-in like Access.BeginSingleSignOn, whose end also reports the claims and the details
        /// of a refusal. The test finds out how the provider takes the client secret, and stores that.
        /// - Parameters:
        ///   - browserSecret: A random text of at least 32 characters, which the browser keeps in a cookie. Only that browser
        ///     can finish the sign-in.
        ///   - returnTo: The desk's page to open afterwards, such as `/cases/12?tab=notes`. Anything but a path of
        ///     printable ASCII is refused as `invalid`.
        ///   - options: The deadline and token of this call.
        /// - Returns: The provider's page, to which the browser goes next.
        public func test(
            browserSecret: String,
            returnTo: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> String {
            try await client.read(SingleSignOnMethods.test, .with { $0.browserSecret = browserSecret; $0.returnTo = returnTo }, options.slow).authorizeURL
        }
    }
}

extension CaseClient {
    /// The calls of the service `Triggers`.
    public var triggers: Triggers { Triggers(client: self) }

    /// Manages the one ordered list of triggers. Requires a supervisor or an admin.
    public struct Triggers: Sendable {
        let client: CaseClient

        /// Lists triggers in their order.
        ///
        /// Reads all pages.
        /// - Parameters:
        ///   - name: Lists only the item with exactly this name: a mailbox's is its address, and a token's its ID.
        ///   - options: The deadline and token of each call.
        /// - Returns: In the order in which they run.
        public func list(
            named name: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [Trigger] {
            try await PagedList<Trigger>(client, TriggersMethods.list, .with { $0.name = name; $0.pageSize = 500 }, options, items: { $0.triggers }).collect()
        }

        /// Adds, replaces, renames or moves a trigger. There can be 200.
        /// - Parameters:
        ///   - trigger: The complete trigger.
        ///   - condition: A precondition, such as that the name is free.
        ///   - renameFrom: The trigger's present name, to rename it. It must exist, and the new name must be free.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func put(
            _ trigger: Trigger,
            if condition: DirectoryCondition = .always,
            renaming renameFrom: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(TriggersMethods.put, .with { $0.trigger = trigger; $0.renameFrom = renameFrom; ($0.createOnly, $0.directoryVersion) = condition.fields }, options).directoryVersion
        }

        /// Removes a trigger. `Directory/Restore` brings it back.
        /// - Parameters:
        ///   - name: The item's name: a mailbox's is its address, an article's its slug, and a token's its ID.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func remove(
            _ name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(TriggersMethods.remove, .with { $0.name = name }, options).directoryVersion
        }

        /// Returns those of the last 1,000 cases on which a trigger would have acted; for `time-in-status`,
        /// those on which it would act now. Changes nothing. Requires a supervisor, because admins see no
        /// cases.
        /// - Parameters:
        ///   - trigger: The trigger. Only its conditions count, and it need not be saved.
        ///   - options: The deadline and token of this call.
        public func test(
            _ trigger: Trigger,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> TestTriggerResponse {
            try await client.read(TriggersMethods.test, .with { $0.trigger = trigger }, options.slow)
        }

        /// Counts the cases that meet the conditions of a `time-in-status` trigger, and have waited for its
        /// hours already. The trigger leaves them out, unless it is saved with `include_due`. For an admin,
        /// who sees no cases, it counts for the saved trigger of that name.
        /// - Parameters:
        ///   - trigger: The trigger. Only its conditions count, and it need not be saved.
        ///   - options: The deadline and token of this call.
        /// - Returns: The number of cases.
        public func countDue(
            _ trigger: Trigger,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt32 {
            try await client.read(TriggersMethods.countDue, .with { $0.trigger = trigger }, options.slow).count
        }

        /// Returns the names of the webhooks that a trigger can notify. Supervisors can't list webhooks.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        /// - Returns: Sorted.
        public func webhookNames(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [String] {
            try await client.read(TriggersMethods.webhookNames, .init(), options).names
        }
    }
}

extension CaseClient {
    /// The calls of the service `Customers`.
    public var customers: Customers { Customers(client: self) }

    /// Customers and their profiles, for agents, supervisors and integrations. A profile groups a
    /// customer's identities: email addresses, phone numbers and sign-ins. It belongs to no team, and
    /// gives no access to any case.
    ///
    /// The field `customer` of each request takes any of: a `Customer.id`, an email address, a phone
    /// number, a `mailto:`, `tel:` or `visitor:` URI, a requester's user name, or the ID of a case,
    /// which stands for that case's customer.
    public struct Customers: Sendable {
        let client: CaseClient

        /// Reads a customer, with a page of the cases of all their identities. It works without a profile
        /// too. Somebody who has neither a profile nor a case is `not-found`. A reviewer reads only the
        /// customers of their teams' cases.
        /// - Parameters:
        ///   - customer: The customer: an ID, an email address, a phone number, or the ID of one of their cases. Give
        ///     either this or `external_id`.
        ///   - externalID: Finds the customer by `Customer.external_id`. That of a profile that was merged away leads to the
        ///     one that took it in.
        ///   - pageSize: The number of cases, from 1 to 500. The default is 50.
        ///   - pageToken: The `next_page_token` of the previous page.
        ///   - withDeleted: If true, the cases in the trash are listed too. Supervisors only.
        ///   - options: The deadline and token of this call.
        public func get(
            _ customer: String = "",
            externalID: String = "",
            pageSize: UInt32 = 0,
            pageToken: String = "",
            withDeleted: Bool = false,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> CustomerResponse {
            try await client.read(CustomersMethods.get, .with { $0.customer = customer; $0.externalID = externalID; $0.pageSize = pageSize; $0.pageToken = pageToken; $0.withDeleted = withDeleted }, options)
        }

        /// Finds customers by the beginnings of words in their name, company or addresses, or by a phone
        /// number.
        /// - Parameters:
        ///   - query: The text that was typed, at most 256 bytes. Letter case and accents are ignored.
        ///   - pageSize: The most customers on the page, from 1 to 50. The default is 10.
        ///   - pageToken: The `next_page_token` of the previous page.
        ///   - profilesOnly: If true, only profiles are searched, which is much cheaper. Otherwise the customers of the
        ///     cases that the caller may see fill the rest of the list.
        ///   - options: The deadline and token of this call.
        public func search(
            _ query: String,
            pageSize: UInt32 = 0,
            pageToken: String = "",
            profilesOnly: Bool = false,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> SearchCustomersResponse {
            try await client.read(CustomersMethods.search, .with { $0.query = query; $0.pageSize = pageSize; $0.pageToken = pageToken; $0.profilesOnly = profilesOnly }, options)
        }

        /// Finds customers by the beginnings of words in their name, company or addresses, or by a phone
        /// number.
        ///
        /// The sequence reads one page after the other, as it is iterated.
        /// - Parameters:
        ///   - query: The text that was typed, at most 256 bytes. Letter case and accents are ignored.
        ///   - options: The deadline and token of each call.
        /// - Returns: The customers, those with a profile first. All pages together have at most 200.
        public func matches(
            _ query: String,
            options: CaseCallOptions = CaseCallOptions()
        ) -> PagedList<Customer> {
            PagedList<Customer>(client, CustomersMethods.search, .with { $0.query = query; $0.pageSize = 50 }, options, items: { $0.customers })
        }

        /// Lists customers with or without a profile, by their newest case that the caller may see, newest
        /// first. A profile without such a case stands at the time of its creation. A reviewer gets only the
        /// customers of their teams' cases. With `updated_since` it lists those who may have changed.
        /// - Parameters:
        ///   - query: If set, lists only the customers that match as in `Search`, unverified ones too. A search has
        ///     one page.
        ///   - updatedSince: If set, lists the profiles that were created or changed at or after this time, and then the
        ///     customers without a profile whose cases were. It does not go with a search.
        ///   - pageSize: The number of customers, from 1 to 100. The default is 50.
        ///   - pageToken: The `next_page_token` of the previous page.
        ///   - options: The deadline and token of this call.
        public func list(
            matching query: String = "",
            updatedSince: Date? = nil,
            pageSize: UInt32 = 0,
            pageToken: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ListCustomersResponse {
            try await client.read(CustomersMethods.list, .with { $0.query = query; $0.updatedSince = updatedSince; $0.pageSize = pageSize; $0.pageToken = pageToken }, options)
        }

        /// Changes a profile. If the customer has none, the call creates it, also for somebody who has no
        /// case yet. A change that changes nothing succeeds, and keeps the version.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The idempotency key, deadline and token of this call.
        @discardableResult
        public func update(
            _ request: UpdateCustomerRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> CustomerReceipt {
            try await client.command(CustomersMethods.update, request, options)
        }

        /// Makes one customer of two. The older profile gets the other's identities and notes, and its
        /// name, company, language and external ID where it has none. Neither customer needs a profile
        /// beforehand.
        /// - Parameters:
        ///   - customer: One customer.
        ///   - other: The other customer.
        ///   - options: The idempotency key, deadline and token of this call.
        @discardableResult
        public func merge(
            _ customer: String,
            with other: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> CustomerReceipt {
            try await client.command(CustomersMethods.merge, .with { $0.customer = customer; $0.other = other }, options)
        }

        /// Removes from a profile whatever a merge added. The other customer is then as before the merge.
        /// - Parameters:
        ///   - customer: The customer.
        ///   - number: The merge's `CustomerMerge.number`. Leave it out for the latest.
        ///   - options: The idempotency key, deadline and token of this call.
        @discardableResult
        public func undoMerge(
            _ customer: String,
            number: UInt64 = 0,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> CustomerReceipt {
            try await client.command(CustomersMethods.undoMerge, .with { $0.customer = customer; $0.number = number }, options)
        }

        /// As a supervisor, reads one page of all that is stored about a customer: the profile, and each
        /// case with its entries and the contents of its attachments. It includes archived cases, those in
        /// the trash, and internal notes.
        /// - Parameters:
        ///   - customer: The customer: an ID, an email address, a phone number, or the ID of one of their cases.
        ///   - pageToken: The `next_page_token` of the previous page.
        ///   - options: The deadline and token of this call.
        public func export(
            _ customer: String,
            pageToken: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> CustomerExport {
            try await client.read(CustomersMethods.export, .with { $0.customer = customer; $0.pageToken = pageToken }, options.slow)
        }

        /// As a supervisor, permanently erases one batch of a customer's cases, and the profile after the
        /// last one. Repeat the call with the response's `customer` until `done`. It is safe to repeat.
        /// - Parameters:
        ///   - customer: The customer.
        ///   - reason: The reason, which each erased case keeps: leave names out.
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func eraseBatch(
            _ customer: String,
            reason: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> CustomerErasure {
            try await client.write(CustomersMethods.erase, .with { $0.customer = customer; $0.reason = reason }, options.slow)
        }
    }
}

extension CaseClient {
    /// The calls of the service `Webhooks`.
    public var webhooks: Webhooks { Webhooks(client: self) }

    /// Manages webhooks, which follow the Standard Webhooks specification. Requires an admin.
    public struct Webhooks: Sendable {
        let client: CaseClient

        /// Lists webhooks.
        ///
        /// Reads all pages.
        /// - Parameters:
        ///   - name: Lists only the item with exactly this name: a mailbox's is its address, and a token's its ID.
        ///   - options: The deadline and token of each call.
        /// - Returns: Sorted by name.
        public func list(
            named name: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [Webhook] {
            try await PagedList<Webhook>(client, WebhooksMethods.list, .with { $0.name = name; $0.pageSize = 500 }, options, items: { $0.webhooks }).collect()
        }

        /// Adds, replaces or renames a webhook. A new one gets a secret, and the changes from now on.
        /// There can be 20.
        /// - Parameters:
        ///   - webhook: The complete webhook.
        ///   - condition: A precondition, such as that the name is free.
        ///   - renameFrom: The webhook's present name, to rename it. It must exist, and the new name must be free. It
        ///     keeps its secret and its waiting events.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func put(
            _ webhook: Webhook,
            if condition: DirectoryCondition = .always,
            renaming renameFrom: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(WebhooksMethods.put, .with { $0.webhook = webhook; $0.renameFrom = renameFrom; ($0.createOnly, $0.directoryVersion) = condition.fields }, options.slow).directoryVersion
        }

        /// Removes a webhook. Events that wait are never sent.
        /// - Parameters:
        ///   - name: The item's name: a mailbox's is its address, an article's its slug, and a token's its ID.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The directory's version after the change.
        @discardableResult
        public func remove(
            _ name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(WebhooksMethods.remove, .with { $0.name = name }, options).directoryVersion
        }

        /// Returns the secret with which a receiver verifies the signatures.
        /// - Parameters:
        ///   - name: The webhook's name.
        ///   - renew: If true, a new secret replaces the old one. For one more day, requests have a signature by each.
        ///   - options: The deadline and token of this call.
        /// - Returns: `whsec_` and 32 bytes in base64.
        @discardableResult
        public func secret(
            of name: String,
            renew: Bool = false,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> String {
            try await client.write(WebhooksMethods.secret, .with { $0.name = name; $0.renew = renew }, options).secret
        }

        /// Sends an event of the type `webhook.test` once. If it arrives, failed events are tried at once.
        /// - Parameters:
        ///   - name: The webhook's name.
        ///   - options: The deadline and token of this call.
        /// - Returns: The attempt, whose `error` is empty if the test arrived.
        @discardableResult
        public func test(
            _ name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> WebhookDelivery {
            try await client.write(WebhooksMethods.test, .with { $0.name = name }, options.slow).delivery
        }

        /// Returns the latest deliveries, and the events that fail or are set aside, as of about a second
        /// ago.
        /// - Parameters:
        ///   - name: The webhook's name.
        ///   - options: The deadline and token of this call.
        public func deliveries(
            of name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> WebhookDeliveries {
            try await client.read(WebhooksMethods.deliveries, .with { $0.name = name }, options)
        }

        /// Sends an event that is set aside once more, with its case or customer as they are now. It leaves
        /// the list if it arrives, or if there is nothing to send any more.
        /// - Parameters:
        ///   - eventID: An ID from `WebhookDeliveries.set_aside`.
        ///   - name: The webhook's name.
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func resend(
            _ eventID: String,
            of name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ResendEventResponse {
            try await client.write(WebhooksMethods.resend, .with { $0.eventID = eventID; $0.name = name }, options.slow)
        }

        /// Gives up on an event that is set aside, or on a failing one, so that those behind it are sent.
        /// - Parameters:
        ///   - eventID: An ID from `WebhookDeliveries.failing` or `set_aside`.
        ///   - name: The webhook's name.
        ///   - options: The idempotency key, deadline and token of this call.
        public func skip(
            _ eventID: String,
            of name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.command(WebhooksMethods.skip, .with { $0.eventID = eventID; $0.name = name }, options)
        }
    }
}

extension CaseClient {
    /// The calls of the service `Cases`.
    public var cases: Cases { Cases(client: self) }

    /// Creates, reads and changes cases. Every call needs a token. If a user repeats a change with the
    /// same `idempotency_key`, on any node, it returns its first result and has no further effect.
    public struct Cases: Sendable {
        let client: CaseClient

        /// Creates a case with its first message.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The idempotency key, deadline and token of this call.
        @discardableResult
        public func create(
            _ request: CreateRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> Receipt {
            try await client.command(CasesMethods.create, request, options)
        }

        /// Performs one action on each of up to 100 cases, and gives a result for each. One case's refusal
        /// does not stop the others. A repeated call with the same idempotency key does nothing twice, and
        /// finishes the rest. Each case counts as one call towards the rate limit.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: One result for each of the request's cases, in their order.
        @discardableResult
        public func bulk(
            _ request: BulkRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [BulkCaseResult] {
            try await client.command(CasesMethods.bulk, request, options.slow).results
        }

        /// Sets an agent to away, and gives up to 50 of their active cases to a colleague or back to their
        /// queues. Repeat the call with `next_page_token` for the rest. It is safe to repeat. For supervisors.
        /// - Parameters:
        ///   - assignee: The user name of the agent who has the cases.
        ///   - to: The colleague who gets the cases, even above their case limit. Without one, the cases go back to
        ///     their queues.
        ///   - reason: The reason, which each case's history keeps.
        ///   - pageToken: The token from the previous call.
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func reassignAll(
            of assignee: String,
            to: String = "",
            reason: String = "",
            pageToken: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ReassignAllResponse {
            try await client.write(CasesMethods.reassignAll, .with { $0.assignee = assignee; $0.to = to; $0.reason = reason; $0.pageToken = pageToken }, options.slow)
        }

        /// Reads one case, with every change that was made before the call.
        /// - Parameters:
        ///   - caseID: The case's ID or number.
        ///   - options: The deadline and token of this call.
        public func get(
            _ caseID: CaseID,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> Case {
            try await client.read(CasesMethods.get, .with { $0.caseID = caseID }, options)
        }

        /// Lists the cases that the caller may see, with every change that was made before the call.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The deadline and token of this call.
        public func list(
            _ request: ListRequest = .init(),
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ListResponse {
            try await client.read(CasesMethods.list, request, options)
        }

        /// Lists the cases that the caller may see, with every change that was made before the call.
        ///
        /// The sequence reads one page after the other, as it is iterated.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The deadline and token of each call.
        /// - Returns: The cases. Some keys have a value only in `Cases/Get`, as their descriptions say.
        public func all(
            _ request: ListRequest = .init(),
            options: CaseCallOptions = CaseCallOptions()
        ) -> PagedList<Case> {
            PagedList<Case>(client, CasesMethods.list, request, options, items: { $0.cases })
        }

        /// Searches the titles, messages, notes and details of the cases that the caller may read. Staff
        /// only. A word can be found about a second after it was written.
        /// - Parameters:
        ///   - query: Words, "quoted phrases" and filters, all of which must match. Any text is valid; only its first
        ///     1,024 bytes count. Letter case and accents are ignored. Outside quotes, a word also matches
        ///     its other English and Swedish forms, and the last word may be the beginning of a word, as may one
        ///     that ends in `*`. `-word` leaves out the cases that have the word.
        ///     The filters are `from:`, `queue:`, `tag:`, `status:`, `priority:`, `channel:`, `assignee:`,
        ///     `after:`, `before:` and `on:` (the day of creation, as 2026-03-31, or 7d for a week ago), and
        ///     `KEY:` for a custom field. A value with spaces needs quotes. Several queues, statuses,
        ///     priorities, channels or assignees are alternatives.
        ///   - pageSize: The page size, from 1 to 100. The default is 20.
        ///   - pageToken: The token from the previous page of the same query.
        ///   - options: The deadline and token of this call.
        public func search(
            _ query: String,
            pageSize: UInt32 = 0,
            pageToken: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> SearchResponse {
            try await client.read(CasesMethods.search, .with { $0.query = query; $0.pageSize = pageSize; $0.pageToken = pageToken }, options)
        }

        /// Counts the cases that match each of several list requests.
        /// - Parameters:
        ///   - lists: 1 to 50 list requests. Their sort orders, page sizes and page tokens are ignored.
        ///   - options: The deadline and token of this call.
        /// - Returns: One count per list, in request order.
        public func count(
            _ lists: [ListRequest],
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [UInt64] {
            try await client.read(CasesMethods.count, .with { $0.lists = lists }, options).counts
        }

        /// Returns the statistics of any period: totals, a series, a breakdown and the busiest hours. For
        /// supervisors, reviewers and admins.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The deadline and token of this call.
        public func report(
            _ request: ReportRequest = .init(),
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> CaseReport {
            try await client.read(CasesMethods.report, request, options.slow)
        }

        /// Lists the cases behind one of a report's counts, with a line for each one that it counts. For
        /// supervisors and reviewers.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The deadline and token of this call.
        public func reportCases(
            _ request: ReportCasesRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ReportCasesResponse {
            try await client.read(CasesMethods.reportCases, request, options.slow)
        }

        /// Lists a case's entries, oldest first: its messages, notes and changes.
        /// - Parameters:
        ///   - caseID: The case's ID or number.
        ///   - afterEntry: Leaves out the entries up to this number.
        ///   - pageSize: The most entries on the page, from 1 to 500. The default is 100.
        ///   - pageToken: The `next_page_token` of the previous page.
        ///   - includeQuoted: If true, returns the full text of emails. Otherwise quoted text is omitted, and each message
        ///     reports the number of omitted lines.
        ///   - options: The deadline and token of this call.
        public func listEntries(
            _ caseID: CaseID,
            after afterEntry: UInt64 = 0,
            pageSize: UInt32 = 0,
            pageToken: String = "",
            includeQuoted: Bool = false,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ListEntriesResponse {
            try await client.read(CasesMethods.listEntries, .with { $0.caseID = caseID; $0.afterEntry = afterEntry; $0.pageSize = pageSize; $0.pageToken = pageToken; $0.includeQuoted = includeQuoted }, options)
        }

        /// Lists a case's entries, oldest first: its messages, notes and changes.
        ///
        /// The sequence reads one page after the other, as it is iterated.
        /// - Parameters:
        ///   - caseID: The case's ID or number.
        ///   - afterEntry: Leaves out the entries up to this number.
        ///   - includeQuoted: If true, returns the full text of emails. Otherwise quoted text is omitted, and each message
        ///     reports the number of omitted lines.
        ///   - options: The deadline and token of each call.
        /// - Returns: The entries, sorted by number.
        public func entries(
            of caseID: CaseID,
            after afterEntry: UInt64 = 0,
            includeQuoted: Bool = false,
            options: CaseCallOptions = CaseCallOptions()
        ) -> PagedList<Entry> {
            PagedList<Entry>(client, CasesMethods.listEntries, .with { $0.caseID = caseID; $0.afterEntry = afterEntry; $0.includeQuoted = includeQuoted; $0.pageSize = 500 }, options, items: { $0.entries })
        }

        /// Reports that the caller is viewing a case. Returns the other staff who viewed it in the last
        /// minute.
        /// - Parameters:
        ///   - caseID: The case's ID or number.
        ///   - options: The deadline and token of this call.
        /// - Returns: The viewers' names in the directory.
        public func viewers(
            of caseID: CaseID,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [String] {
            try await client.read(CasesMethods.view, .with { $0.caseID = caseID }, options).names
        }

        /// As a chat's visitor, reports the last entry that was shown. Replies that were seen are not
        /// emailed. The case gets no new version, and the call is safe to repeat.
        /// - Parameters:
        ///   - caseID: The case's ID or number.
        ///   - through: The number of the last entry that was shown.
        ///   - options: The deadline and token of this call.
        public func markSeen(
            _ caseID: CaseID,
            through: UInt64,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.write(CasesMethods.markSeen, .with { $0.caseID = caseID; $0.through = through }, options)
        }

        /// Tells the other side of a live chat that the caller is typing. Repeat it every three seconds.
        /// - Parameters:
        ///   - caseID: The case's ID or number.
        ///   - options: The deadline and token of this call.
        public func typing(
            in caseID: CaseID,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.read(CasesMethods.typing, .with { $0.caseID = caseID }, options)
        }

        /// Lists at most 20 colleagues whom a note on the case can @mention: those who may read it. Staff
        /// only.
        /// - Parameters:
        ///   - caseID: The case's ID or number.
        ///   - query: The beginning of a name, or of a word of a display name, in any letter case. At most 320 bytes.
        ///     Empty matches everybody.
        ///   - options: The deadline and token of this call.
        /// - Returns: Sorted by name. Only `name`, `display_name` and `role` are set.
        public func mentionable(
            on caseID: CaseID,
            matching query: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [User] {
            try await client.read(CasesMethods.mentionable, .with { $0.caseID = caseID; $0.query = query }, options).people
        }

        /// Takes a case out of the caller's list of mentions. The case gets no new version, and the call is
        /// safe to repeat.
        /// - Parameters:
        ///   - caseID: The case's ID or number.
        ///   - through: The number of the last entry that was shown. A later mention stays. 0 stands for all.
        ///   - options: The deadline and token of this call.
        public func readMention(
            on caseID: CaseID,
            through: UInt64 = 0,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.write(CasesMethods.readMention, .with { $0.caseID = caseID; $0.through = through }, options)
        }

        /// Finds the places from which the action `redact` would remove some words, and changes nothing.
        /// For supervisors.
        /// - Parameters:
        ///   - caseID: The case's ID or number.
        ///   - words: See `RedactAction.words`.
        ///   - options: The deadline and token of this call.
        public func previewRedaction(
            _ caseID: CaseID,
            words: [String],
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> RedactionPreview {
            try await client.read(CasesMethods.previewRedaction, .with { $0.caseID = caseID; $0.words = words }, options)
        }

        /// Checks that no entry of a case was tampered with, by recomputing the chain of hashes of its
        /// audit log.
        /// - Parameters:
        ///   - caseID: The case's ID or number.
        ///   - options: The deadline and token of this call.
        public func verifyAuditLog(
            _ caseID: CaseID,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> VerifyCaseAuditLogResponse {
            try await client.read(CasesMethods.verifyAuditLog, .with { $0.caseID = caseID }, options)
        }

        /// Reads the email of an entry as it was received, or the record of its chat or call.
        /// - Parameters:
        ///   - caseID: The case's ID or number.
        ///   - entry: The entry's number.
        ///   - options: The deadline and token of this call.
        /// - Returns: The message as received, at most 4 MiB.
        public func originalEmail(
            _ caseID: CaseID,
            entry: UInt64,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [UInt8] {
            try await client.read(CasesMethods.getOriginalEmail, .with { $0.caseID = caseID; $0.entry = entry }, options).content
        }

        /// Reads one chunk of an attachment. Over HTTP, a GET of `Attachment.url` returns all of it.
        /// - Parameters:
        ///   - caseID: The case's ID or number.
        ///   - entry: The entry's number.
        ///   - attachment: The position among the entry's attachments, starting at 1.
        ///   - chunk: The chunk's number, starting at 0. Every chunk except the last is 1 MiB.
        ///   - options: The deadline and token of this call.
        public func attachment(
            _ caseID: CaseID,
            entry: UInt64,
            attachment: UInt32,
            chunk: UInt32 = 0,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> GetAttachmentResponse {
            try await client.read(CasesMethods.getAttachment, .with { $0.caseID = caseID; $0.entry = entry; $0.attachment = attachment; $0.chunk = chunk }, options)
        }

        /// Lists the emails to customers that await delivery. For supervisors and admins.
        /// - Parameters:
        ///   - pageSize: The most emails on the page, from 1 to 500. The default is 100.
        ///   - pageToken: The `next_page_token` of the previous page.
        ///   - options: The deadline and token of this call.
        public func listOutbox(
            pageSize: UInt32 = 0,
            pageToken: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ListOutboxResponse {
            try await client.read(CasesMethods.listOutbox, .with { $0.pageSize = pageSize; $0.pageToken = pageToken }, options)
        }

        /// Lists the emails to customers that await delivery. For supervisors and admins.
        ///
        /// The sequence reads one page after the other, as it is iterated.
        /// - Parameters:
        ///   - options: The deadline and token of each call.
        /// - Returns: The emails that have waited longest, oldest first.
        public func outbox(
            options: CaseCallOptions = CaseCallOptions()
        ) -> PagedList<Delivery> {
            PagedList<Delivery>(client, CasesMethods.listOutbox, .with { $0.pageSize = 500 }, options, items: { $0.emails })
        }

        /// Immediately retries emails whose last delivery attempt failed. For supervisors and admins.
        /// - Parameters:
        ///   - caseID: Retries only the emails of this case. Leave it out for all cases.
        ///   - options: The deadline and token of this call.
        /// - Returns: The number of emails being retried. They are sent as fast as the relay's rate limit allows.
        @discardableResult
        public func retryOutbox(
            of caseID: CaseID? = nil,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.write(CasesMethods.retryOutbox, .with { $0.caseID = caseID }, options).count
        }

        /// Composes an email as its recipient gets it, without sending it. Its links open nothing. For
        /// staff, reviewers and admins.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The deadline and token of this call.
        public func previewEmail(
            _ request: PreviewEmailRequest = .init(),
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> EmailPreview {
            try await client.read(CasesMethods.previewEmail, request, options)
        }
    }
}

extension CaseClient {
    /// The calls of the service `Access`.
    public var access: Access { Access(client: self) }

    /// Creates the first account, and signs staff and customers in by emailed links, and staff by single
    /// sign-on. These calls need no token.
    public struct Access: Sendable {
        let client: CaseClient

        /// Returns the public facts that a sign-in page shows.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        public func welcome(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> WelcomeResponse {
            try await client.read(AccessMethods.welcome, .init(), options)
        }

        /// Creates the first account, a supervisor with the admin permission, in the default queue's team.
        /// Refused as `unauthenticated` if the secret is wrong, or if an account has ever been added.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The token.
        @discardableResult
        public func setUp(
            _ request: SetUpRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> String {
            try await client.command(AccessMethods.setUp, request, options).token
        }

        /// Emails a sign-in link that works once, in any browser, for 2 hours. The response comes before
        /// any work is done, and is the same for an unknown address and above a limit. An address gets at
        /// most three links an hour, and a new link leaves the earlier ones valid.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The deadline and token of this call.
        public func requestLink(
            _ request: RequestLinkRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.write(AccessMethods.requestLink, request, options)
        }

        /// Returns the account that a link signs in, and does not use the link up. Show it before
        /// OpenLink, because the link may be somebody else's. Refused as `unauthenticated` if the link is
        /// unknown or has expired.
        /// - Parameters:
        ///   - secret: The text after `#` in the link.
        ///   - options: The deadline and token of this call.
        public func describeLink(
            _ secret: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> LinkAccount {
            try await client.read(AccessMethods.describeLink, .with { $0.secret = secret }, options)
        }

        /// Exchanges a link for a token. Refused as `unauthenticated`, here or by Directory.SignIn, if the
        /// link has expired or was used.
        /// - Parameters:
        ///   - secret: The text after `#` in the link.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The token.
        @discardableResult
        public func openLink(
            _ secret: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> String {
            try await client.command(AccessMethods.openLink, .with { $0.secret = secret }, options).token
        }

        /// Begins a staff member's sign-in at the OpenID Connect provider, and stores nothing. Refused as
        /// `invalid` if single sign-on is not set up, and as `unreachable` if the provider does not answer.
        /// - Parameters:
        ///   - browserSecret: A random text of at least 32 characters, which the browser keeps in a cookie. Only that browser
        ///     can finish the sign-in.
        ///   - returnTo: The desk's page to open afterwards, such as `/cases/12?tab=notes`. Anything but a path of
        ///     printable ASCII is refused as `invalid`.
        ///   - options: The deadline and token of this call.
        /// - Returns: The provider's page, to which the browser goes next.
        public func beginSingleSignOn(
            browserSecret: String,
            returnTo: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> String {
            try await client.read(AccessMethods.beginSingleSignOn, .with { $0.browserSecret = browserSecret; $0.returnTo = returnTo }, options.slow).authorizeURL
        }

        /// Exchanges the provider's code for a token, once, at any node.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func finishSingleSignOn(
            _ request: FinishSingleSignOnRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> FinishSingleSignOnResponse {
            try await client.write(AccessMethods.finishSingleSignOn, request, options.slow)
        }
    }
}

extension CaseClient {
    /// The calls of the service `Assistant`.
    public var assistant: Assistant { Assistant(client: self) }

    /// Matches questions with the articles of the knowledge base. Scores are in thousandths: 200 stands
    /// for 0.20.
    public struct Assistant: Sendable {
        let client: CaseClient

        /// Suggests articles for a text, or for the customer's last message in a case. For a customer,
        /// the result is computed from the public articles alone.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The deadline and token of this call.
        public func suggest(
            _ request: SuggestRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> Suggestions {
            try await client.read(AssistantMethods.suggest, request, options)
        }

        /// Ranks all articles for questions whose correct article is known. For staff and admins.
        /// - Parameters:
        ///   - questions: At most 64 questions. Without any, the response only reports the state of the embeddings.
        ///   - options: The deadline and token of this call.
        public func evaluate(
            _ questions: [KnownQuestion],
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> EvaluateResponse {
            try await client.read(AssistantMethods.evaluate, .with { $0.questions = questions }, options.slow)
        }

        /// Has the language model draft a reply from public articles. The model gets no internal note.
        /// Nothing is stored or sent. For agents and supervisors. Fails with the code
        /// `failed_precondition` if no model is set, no article matches, or the model fails.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The deadline and token of this call.
        public func draft(
            _ request: DraftRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ModelText {
            try await client.read(AssistantMethods.draftReply, request, options.slow)
        }

        /// Has the language model summarize a case, internal notes included, and propose a next step.
        /// Nothing is stored. It fails as DraftReply does.
        /// - Parameters:
        ///   - caseID: A case that the caller may read.
        ///   - options: The deadline and token of this call.
        public func summarize(
            _ caseID: CaseID,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ModelText {
            try await client.read(AssistantMethods.summarize, .with { $0.caseID = caseID }, options.slow)
        }

        /// Sends a short request from the responding node to each model endpoint that is set. For admins.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        /// - Returns: One outcome for each endpoint that is set.
        public func testEndpoints(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [EndpointTest] {
            try await client.read(AssistantMethods.testEndpoints, .init(), options.slow).endpoints
        }
    }
}

extension CaseClient {
    /// The calls of the service `AssistantReports`.
    public var assistantReports: AssistantReports { AssistantReports(client: self) }

    /// Reports on the AI agent and the articles.
    public struct AssistantReports: Sendable {
        let client: CaseClient

        /// Returns what AI agents have offered, resolved and escalated, and which articles agents have
        /// sent. For supervisors, reviewers and admins.
        /// - Parameters:
        ///   - days: The number of days, at most 366. The default is 30.
        ///   - options: The deadline and token of this call.
        public func assistantReport(
            days: UInt32 = 0,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> AssistantReport {
            try await client.read(AssistantReportsMethods.report, .with { $0.days = days }, options.slow)
        }

        /// Returns the counts of each article that was used. For all staff.
        /// - Parameters:
        ///   - days: The number of days, at most 366. The default is 30.
        ///   - pageSize: The most items on the page, from 1 to 500. The default is 500.
        ///   - pageToken: The `next_page_token` of the previous page.
        ///   - options: The deadline and token of this call.
        public func articleCounts(
            days: UInt32 = 0,
            pageSize: UInt32 = 0,
            pageToken: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ArticleCountsResponse {
            try await client.read(AssistantReportsMethods.countArticles, .with { $0.days = days; $0.pageSize = pageSize; $0.pageToken = pageToken }, options)
        }

        /// Lists the cases behind one of the report's numbers, newest first. For supervisors.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The deadline and token of this call.
        public func assistedCases(
            _ request: AssistedCasesRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> AssistedCasesResponse {
            try await client.read(AssistantReportsMethods.listCases, request, options)
        }

        /// Returns the recent questions that no article answers. For supervisors.
        /// - Parameters:
        ///   - days: The number of days, at most 366. The default is 30.
        ///   - pageSize: The most items on the page, from 1 to 500. The default is 500.
        ///   - pageToken: The `next_page_token` of the previous page.
        ///   - options: The deadline and token of this call.
        public func openQuestions(
            days: UInt32 = 0,
            pageSize: UInt32 = 0,
            pageToken: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> OpenQuestionsResponse {
            try await client.read(AssistantReportsMethods.listQuestions, .with { $0.days = days; $0.pageSize = pageSize; $0.pageToken = pageToken }, options)
        }
    }
}

extension CaseClient {
    /// The calls of the service `Cluster`.
    public var cluster: Cluster { Cluster(client: self) }

    /// Cluster state and settings. Status needs a staff or admin token; settings need an admin token.
    public struct Cluster: Sendable {
        let client: CaseClient

        /// Returns this node's view of the cluster.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        public func status(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> StatusResponse {
            try await client.read(ClusterMethods.status, .init(), options)
        }

        /// All settings with their values.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        /// - Returns: Sorted by name.
        public func settings(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [Setting] {
            try await client.read(ClusterMethods.getSettings, .init(), options).settings
        }

        /// Changes one setting.
        /// - Parameters:
        ///   - name: The setting's name.
        ///   - value: The new value.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The setting.
        @discardableResult
        public func setSetting(
            _ name: String,
            to value: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> Setting {
            try await client.command(ClusterMethods.setSetting, .with { $0.name = name; $0.value = value }, options).setting
        }

        /// Changes several settings together: all of them, or none.
        /// - Parameters:
        ///   - settings: The new values, at most 64. An empty value restores the default.
        ///   - expected: Values that the caller has read, at most 64. If a setting has another value by now, the call is
        ///     refused with `directory-changed`.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: Sorted by name.
        @discardableResult
        public func setSettings(
            _ settings: [NamedValue],
            if expected: [NamedValue] = [],
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [Setting] {
            try await client.command(ClusterMethods.setSettings, .with { $0.settings = settings; $0.expected = expected }, options).settings
        }

        /// Lists past and upcoming archive runs.
        /// - Parameters:
        ///   - pageSize: The most runs on the page, from 1 to 100. The default is 10.
        ///   - pageToken: The `next_page_token` of the previous page.
        ///   - options: The deadline and token of this call.
        public func listArchiveRuns(
            pageSize: UInt32 = 0,
            pageToken: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ListArchiveRunsResponse {
            try await client.read(ClusterMethods.listArchiveRuns, .with { $0.pageSize = pageSize; $0.pageToken = pageToken }, options)
        }

        /// Lists past and upcoming archive runs.
        ///
        /// The sequence reads one page after the other, as it is iterated.
        /// - Parameters:
        ///   - options: The deadline and token of each call.
        /// - Returns: The runs, newest first.
        public func archiveRuns(
            options: CaseCallOptions = CaseCallOptions()
        ) -> PagedList<ArchiveRun> {
            PagedList<ArchiveRun>(client, ClusterMethods.listArchiveRuns, .with { $0.pageSize = 100 }, options, items: { $0.runs })
        }

        /// Returns checksums of this node's replicas, for comparison with other nodes. Reads every row.
        /// Needs admin.
        /// - Parameters:
        ///   - shards: The shards to checksum. Leave it out for all.
        ///   - options: The deadline and token of this call.
        /// - Returns: One checksum per shard.
        public func checksums(
            of shards: [UInt32] = [],
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [ShardChecksum] {
            try await client.read(ClusterMethods.checksums, .with { $0.shards = shards }, options.slow).shards
        }

        /// Repairs damaged files from other replicas, and compares the replicas of every group. Poll with
        /// `watch_only` until `running` is false. Needs admin.
        /// - Parameters:
        ///   - watchOnly: Returns the state without starting a run.
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func verifyReplicas(
            watchOnly: Bool = false,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> VerifyReplicasResponse {
            try await client.write(ClusterMethods.verifyReplicas, .with { $0.watchOnly = watchOnly }, options)
        }

        /// Drains a node before maintenance, or ends its drain. A drained node transfers its Raft
        /// leaderships to other nodes and reports that it is not ready. The call is refused if the other
        /// nodes have no quorum without this node. Idempotent: repeat the call until `groups_needing` is
        /// 0. Needs admin.
        /// - Parameters:
        ///   - nodeID: The node's ID.
        ///   - undo: True to end the drain.
        ///   - options: The deadline and token of this call.
        /// - Returns: The number of Raft groups that would have no leader or no quorum if the node stopped now. The
        ///   drained node can be stopped once this is 0.
        @discardableResult
        public func drainNode(
            _ nodeID: UInt64,
            undo: Bool = false,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt32 {
            try await client.write(ClusterMethods.drainNode, .with { $0.nodeID = nodeID; $0.undo = undo }, options).groupsNeeding
        }

        /// Moves a node's replicas to the others, and then removes it. Its name stays refused until
        /// ReadmitNode. Three nodes must remain, and all of them must be up. Idempotent: repeat the call
        /// until `removed` is true. Needs admin.
        /// - Parameters:
        ///   - node: The node's ID, its host name, the first label of that name, or one of its addresses.
        ///   - watchOnly: Makes the call fail, instead of beginning again, if the decommission was cancelled.
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func decommissionNode(
            _ node: String,
            watchOnly: Bool = false,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> DecommissionResponse {
            try await client.write(ClusterMethods.decommissionNode, .with { $0.node = node; $0.watchOnly = watchOnly }, options)
        }

        /// Lets an empty node join under a decommissioned name, or cancels a decommission that is under
        /// way. Idempotent. Needs admin.
        /// - Parameters:
        ///   - node: The node, named as in DecommissionRequest.
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func readmitNode(
            _ node: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> DecommissionResponse {
            try await client.write(ClusterMethods.readmitNode, .with { $0.node = node }, options)
        }

        /// Returns live metrics of the responding node: counters since startup, sizes and replica states.
        /// It needs no consensus round or store read. Needs admin.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        public func load(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> LoadResponse {
            try await client.read(ClusterMethods.load, .init(), options)
        }

        /// Confirms or rejects a forward jump of this node's clock; see `ClockJump`. On confirmation,
        /// cluster time jumps immediately and all timers due by then fire. This cannot be undone. Needs
        /// admin.
        /// - Parameters:
        ///   - confirm: True to confirm that the machine's clock is correct, false to reject the jump.
        ///   - aheadMs: The value of `ClockJump.ahead_ms` that the admin saw. It prevents the decision from applying to
        ///     a different clock jump.
        ///   - options: The deadline and token of this call.
        /// - Returns: The cluster time after the decision.
        @discardableResult
        public func confirmClock(
            isRight confirm: Bool,
            aheadMs: Int64,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> Date {
            try await client.write(ClusterMethods.confirmClock, .with { $0.confirm = confirm; $0.aheadMs = aheadMs }, options).time
        }

        /// Makes the cluster follow a newer version of formats and rules, if all nodes respond and support
        /// it. Older programs cannot start afterwards. Needs admin.
        /// - Parameters:
        ///   - version: The new version. It must not be lower than `StatusResponse.cluster_version`.
        ///   - options: The idempotency key, deadline and token of this call.
        public func upgrade(
            to version: UInt32,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.command(ClusterMethods.upgrade, .with { $0.version = version }, options)
        }
    }
}

extension CaseClient {
    /// The calls of the service `Articles`.
    public var articles: Articles { Articles(client: self) }

    /// The knowledge base, as staff see it. Agents, supervisors, reviewers, AI agents and admins read all
    /// articles. Agents write internal articles, and add example questions to any. Supervisors and admins
    /// may do everything.
    public struct Articles: Sendable {
        let client: CaseClient

        /// Reads an article, or one of its earlier versions.
        /// - Parameters:
        ///   - slug: The article's slug.
        ///   - version: The version to read, or 0 for the current one. The 20 versions before the current one are kept.
        ///   - options: The deadline and token of this call.
        public func get(
            _ slug: String,
            version: UInt64 = 0,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> Article {
            try await client.read(ArticlesMethods.get, .with { $0.slug = slug; $0.version = version }, options)
        }

        /// Lists articles, without their texts and example questions.
        ///
        /// Reads all pages.
        /// - Parameters:
        ///   - query: Lists only the articles that have all these words, or parts of words, in their slug, title,
        ///     category, text or example questions. Letter case and accents are ignored. Only the first 8
        ///     words count.
        ///   - options: The deadline and token of each call.
        /// - Returns: Sorted by name.
        public func list(
            query: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [Article] {
            try await PagedList<Article>(client, ArticlesMethods.list, .with { $0.query = query; $0.pageSize = 500; $0.pageSize = 500 }, options, items: { $0.articles }).collect()
        }

        /// Lists the versions of an article that can be read, without their texts and example questions.
        /// - Parameters:
        ///   - slug: The article's slug.
        ///   - pageSize: The most versions on the page, from 1 to 500. The default is 100.
        ///   - pageToken: The `next_page_token` of the previous page.
        ///   - options: The deadline and token of this call.
        public func versions(
            of slug: String,
            pageSize: UInt32 = 0,
            pageToken: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ArticleVersionsResponse {
            try await client.read(ArticlesMethods.versions, .with { $0.slug = slug; $0.pageSize = pageSize; $0.pageToken = pageToken }, options)
        }

        /// Adds or replaces an article. If nothing differs, the article keeps its version.
        /// - Parameters:
        ///   - article: The complete article.
        ///   - createOnly: If true, the call fails with the kind `exists` if the name is taken.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The article's version after the change.
        @discardableResult
        public func put(
            _ article: Article,
            createOnly: Bool = false,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(ArticlesMethods.put, .with { $0.article = article; $0.createOnly = createOnly }, options).version
        }

        /// Adds an example question to an article, unless the article has it already.
        /// - Parameters:
        ///   - question: The question. Erasing a customer does not change articles, so it must hold no personal data.
        ///   - slug: The article's slug.
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The article's version after the change.
        @discardableResult
        public func addQuestion(
            _ question: String,
            to slug: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> UInt64 {
            try await client.command(ArticlesMethods.addQuestion, .with { $0.question = question; $0.slug = slug }, options).version
        }

        /// Permanently removes an article with all its versions. Requires a supervisor or an admin.
        /// - Parameters:
        ///   - name: The item's name: a mailbox's is its address, an article's its slug, and a token's its ID.
        ///   - options: The idempotency key, deadline and token of this call.
        public func remove(
            _ name: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.command(ArticlesMethods.remove, .with { $0.name = name }, options)
        }

        /// Stores an image for articles, and returns the path by which their texts show it. Adding the
        /// same image again is harmless. An image is removed when no kept version of any article has named
        /// it for a day. Fails with the kind `quota-exceeded` if there is no room.
        /// - Parameters:
        ///   - content: A PNG, JPEG, GIF or WebP file of at most 5 MiB. Its first bytes decide.
        ///   - options: The deadline and token of this call.
        /// - Returns: `/help/images/` and the file's SHA-256 in hexadecimal. An article's text shows the image with
        ///   `![words](PATH)`.
        @discardableResult
        public func addImage(
            _ content: [UInt8],
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> String {
            try await client.write(ArticlesMethods.addImage, .with { $0.content = content }, options.slow).path
        }

        /// Reads one chunk of an image, also of an internal article. `GET /help/images/DIGEST` with the
        /// token returns the whole image.
        /// - Parameters:
        ///   - path: The image's path, as an article's text has it: `/help/images/DIGEST`.
        ///   - chunk: The chunk's number, starting at 0. Every chunk except the last is 1 MiB, and later ones are empty.
        ///   - options: The deadline and token of this call.
        public func imageChunk(
            _ path: String,
            chunk: UInt32 = 0,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ImageChunk {
            try await client.read(ArticlesMethods.getImage, .with { $0.path = path; $0.chunk = chunk }, options)
        }
    }
}

extension CaseClient {
    /// The calls of the service `HelpCenter`.
    public var helpCenter: HelpCenter { HelpCenter(client: self) }

    /// Reads the public articles without a token. No response depends on an internal article, and none
    /// has an example question. Each network address may call at the rate of one requester.
    public struct HelpCenter: Sendable {
        let client: CaseClient

        /// Lists the public articles by position and title, without their texts and excerpts.
        /// - Parameters:
        ///   - externalID: Lists only the articles that were imported with this ID.
        ///   - pageSize: The most articles on the page, from 1 to 500. The default is 500.
        ///   - pageToken: The `next_page_token` of the previous page.
        ///   - options: The deadline and token of this call.
        public func list(
            externalID: String = "",
            pageSize: UInt32 = 0,
            pageToken: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> PublicArticles {
            try await client.read(HelpCenterMethods.list, .with { $0.externalID = externalID; $0.pageSize = pageSize; $0.pageToken = pageToken }, options)
        }

        /// Returns a page of the help center's home or of a category: its subcategories, and then its own
        /// articles. An unknown category, or one without public articles, has neither.
        /// - Parameters:
        ///   - category: The category's slug, such as `billing/refunds`. Leave it out for the help center's home.
        ///   - pageSize: The most subcategories and articles on the page together, from 1 to 100. The default is 100.
        ///   - pageToken: The `next_page_token` of the previous page.
        ///   - options: The deadline and token of this call.
        public func browse(
            category: String = "",
            pageSize: UInt32 = 0,
            pageToken: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> PublicArticles {
            try await client.read(HelpCenterMethods.browse, .with { $0.category = category; $0.pageSize = pageSize; $0.pageToken = pageToken }, options)
        }

        /// Returns the public articles that match a question, the best first, each with an excerpt.
        /// - Parameters:
        ///   - query: The question. Only its first 2,048 bytes count, and the request may have 16 KiB.
        ///   - pageSize: The most articles on the page, from 1 to 20. The default is 3.
        ///   - pageToken: The `next_page_token` of the previous page.
        ///   - options: The deadline and token of this call.
        public func search(
            _ query: String,
            pageSize: UInt32 = 0,
            pageToken: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> PublicArticles {
            try await client.read(HelpCenterMethods.search, .with { $0.query = query; $0.pageSize = pageSize; $0.pageToken = pageToken }, options)
        }

        /// Returns one public article with its text, or none if the slug is unknown or an internal
        /// article's.
        /// - Parameters:
        ///   - slug: The article's slug.
        ///   - options: The deadline and token of this call.
        public func read(
            _ slug: String,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> PublicArticles {
            try await client.read(HelpCenterMethods.read, .with { $0.slug = slug }, options)
        }

        /// Returns the company's logo.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        public func logo(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> Logo {
            try await client.read(HelpCenterMethods.getLogo, .init(), options)
        }

        /// Reads one chunk of an image that a public article shows. Only the node's own web server may
        /// call it. Other programs use `GET /help/images/DIGEST`.
        /// - Parameters:
        ///   - path: The image's path, as an article's text has it: `/help/images/DIGEST`.
        ///   - chunk: The chunk's number, starting at 0. Every chunk except the last is 1 MiB, and later ones are empty.
        ///   - options: The deadline and token of this call.
        public func imageChunk(
            _ path: String,
            chunk: UInt32 = 0,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ImageChunk {
            try await client.read(HelpCenterMethods.getImage, .with { $0.path = path; $0.chunk = chunk }, options)
        }
    }
}

extension CaseClient {
    /// The calls of the service `Imports`.
    public var imports: Imports { Imports(client: self) }

    /// Loads cases, messages and customers from another system, with their original times and authors.
    /// Requires a supervisor who is an admin. An import sends no email, and starts no trigger, webhook or
    /// AI agent. Each record has its ID in the source as a key that never expires, so every call is safe
    /// to repeat, and nothing that was erased comes back.
    public struct Imports: Sendable {
        let client: CaseClient

        /// Starts a run. It keeps the source's case numbers free, and writes the caller into the audit log.
        /// - Parameters:
        ///   - source: The name of the other system, such as `acme.zendesk.com`.
        ///   - highestNumber: The highest case number in the source. New cases get numbers well above it.
        ///   - options: The deadline and token of this call.
        public func begin(
            source: String,
            highestNumber: UInt64 = 0,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.write(ImportsMethods.begin, .with { $0.source = source; $0.highestNumber = highestNumber }, options.slow)
        }

        /// Creates a case, or brings it up to date as long as only imports have written to it.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func putCase(
            _ request: ImportCaseRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ImportCaseResponse {
            try await client.write(ImportsMethods.putCase, request, options)
        }

        /// Adds the messages that an imported case lacks, in their order, also if it is archived.
        /// - Parameters:
        ///   - messages: At most 64 messages, oldest first.
        ///   - caseID: The case's ID in this cluster, from `PutCase`.
        ///   - options: The deadline and token of this call.
        /// - Returns: One result for each message of the request, in its order.
        @discardableResult
        public func addMessages(
            _ messages: [MessageToImport],
            to caseID: CaseID,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [ImportResult] {
            try await client.write(ImportsMethods.addMessages, .with { $0.messages = messages; $0.caseID = caseID }, options.slow).results
        }

        /// Creates a customer's profile, or adds what their profile lacks.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func putCustomer(
            _ request: ImportCustomerRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ImportCustomerResponse {
            try await client.write(ImportsMethods.putCustomer, request, options)
        }

        /// Adds an old email to the case of its thread, or creates an archived case for it. Send a thread's
        /// emails in order. Email from the help desk's own addresses is a reply if it went to the case's
        /// customer. Email between other people is an internal note.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func addEmail(
            _ request: ImportEmailRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ImportEmailResponse {
            try await client.write(ImportsMethods.addEmail, request, options.slow)
        }
    }
}

extension CaseClient {
    /// The calls of the service `Intake`.
    public var intake: Intake { Intake(client: self) }

    /// Accepts incoming emails, chats and calls. Requires the role intake, supervisor or admin.
    /// Duplicates are detected by Message-ID, chat ID or call ID, however they arrive, and return the
    /// original result.
    public struct Intake: Sendable {
        let client: CaseClient

        /// Lists the emails that were rejected in the last 30 days, newest first. For supervisors and
        /// admins.
        /// - Parameters:
        ///   - pageSize: The most emails on the page, from 1 to 500. The default is 100.
        ///   - pageToken: The `next_page_token` of the previous page.
        ///   - options: The deadline and token of this call.
        public func listRejected(
            pageSize: UInt32 = 0,
            pageToken: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> ListRejectedResponse {
            try await client.read(IntakeMethods.listRejected, .with { $0.pageSize = pageSize; $0.pageToken = pageToken }, options)
        }

        /// Lists the emails that were rejected in the last 30 days, newest first. For supervisors and
        /// admins.
        ///
        /// The sequence reads one page after the other, as it is iterated.
        /// - Parameters:
        ///   - options: The deadline and token of each call.
        /// - Returns: The emails, newest first.
        public func rejected(
            options: CaseCallOptions = CaseCallOptions()
        ) -> PagedList<RejectedEmail> {
            PagedList<RejectedEmail>(client, IntakeMethods.listRejected, .with { $0.pageSize = 500 }, options, items: { $0.emails })
        }

        /// Adds the sample cases that are missing, and assigns them to the caller. They are five emails
        /// and a chat from made-up customers, who reply soon after the first response. Unless people have
        /// written articles, it also adds sample articles, and two chats that the AI agent serves.
        /// Requires a supervisor.
        /// - Parameters:
        ///   - options: The idempotency key, deadline and token of this call.
        /// - Returns: The samples that exist after the call. The longest waiting comes first.
        @discardableResult
        public func addSamples(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [Case] {
            try await client.command(IntakeMethods.addSamples, .init(), options).cases
        }

        /// Lists the sample cases, also those in the Trash. Requires a supervisor.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        /// - Returns: The samples that exist after the call. The longest waiting comes first.
        public func samples(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> [Case] {
            try await client.read(IntakeMethods.listSamples, .init(), options).cases
        }

        /// Erases all sample cases, and no other case. Requires a supervisor.
        /// - Parameters:
        ///   - options: The idempotency key, deadline and token of this call.
        public func removeSamples(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) {
            _ = try await client.command(IntakeMethods.removeSamples, .init(), options)
        }
    }
}

extension CaseClient {
    /// The calls of the service `Storage`.
    public var storage: Storage { Storage(client: self) }

    /// The object storage for attachments and original emails. Requires an admin. Every call is safe to
    /// repeat. No response contains a secret.
    public struct Storage: Sendable {
        let client: CaseClient

        /// Tests the bucket with a write, a read and a deletion, and starts moving files there. For the
        /// present bucket, it replaces the credentials. Another bucket or server is accepted only after
        /// Stop, and only if it has every object.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func set(
            _ request: SetStorageRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> StorageStatus {
            try await client.write(StorageMethods.set, request, options.slow)
        }

        /// Returns the bucket, the progress of the move, and any problem.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        public func status(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> StorageStatus {
            try await client.read(StorageMethods.status, .init(), options)
        }

        /// Stops moving files. Those in the bucket stay there, and are still read and erased there.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func stop(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> StorageStatus {
            try await client.write(StorageMethods.stop, .init(), options)
        }
    }
}

extension CaseClient {
    /// The calls of the service `Visitors`.
    public var visitors: Visitors { Visitors(client: self) }

    /// Starts and continues a visitor's conversation, for a chat client or a form of your own. Only
    /// `Send` and `End` need a token.
    ///
    /// A call above a limit is refused with `visitor-limit`, and the header `Retry-After` says when to
    /// try again. The error names the setting: `visitor-cases`, `widget-cases`, `suspended-cases` or
    /// `visitor-lines`. A repeated call is counted once.
    public struct Visitors: Sendable {
        let client: CaseClient

        /// Returns the public details of a widget. Refused as `not-found` for an unknown name.
        /// - Parameters:
        ///   - widget: The widget's name.
        ///   - identity: A JWT to verify, as in `StartRequest`.
        ///   - options: The deadline and token of this call.
        public func describe(
            widget: String,
            identity: String = "",
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> WidgetInfo {
            try await client.read(VisitorsMethods.describe, .with { $0.widget = widget; $0.identity = identity }, options)
        }

        /// Returns the widgets' names and the brand, so that one script can draw any widget's button.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        public func buttons(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> WidgetButtons {
            try await client.read(VisitorsMethods.buttons, .init(), options)
        }

        /// Creates a case from a visitor's first message, and returns access to it. The same request
        /// returns the same case again. Refused as `key-reused` if the key began a case with another
        /// message, and as `not-found` if the access to that case has ended.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The idempotency key, deadline and token of this call.
        @discardableResult
        public func start(
            _ request: StartRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> VisitorReceipt {
            try await client.command(VisitorsMethods.start, request, options)
        }

        /// Adds a message to the chat of the call's token. If that case is closed, the message goes to its
        /// follow-up, which the first such message creates. Refused as `not-found` once the access has
        /// ended.
        /// - Parameters:
        ///   - text: The message, at most `WidgetInfo.message_bytes_max` bytes. Required unless there are attachments.
        ///   - attachments: The tokens that `Cases/UploadAttachment` returned for the chat's case.
        ///   - options: The idempotency key, deadline and token of this call.
        @discardableResult
        public func send(
            _ text: String,
            attachments: [String] = [],
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> VisitorReceipt {
            try await client.command(VisitorsMethods.send, .with { $0.text = text; $0.attachments = attachments }, options)
        }

        /// Returns access to the chat that goes on for a person: a signed-in customer's latest that is not
        /// closed, or a guest's by its key. With both a JWT and a guest's key, the guest's chat becomes
        /// that customer's, if it has their address, or has none and a message from the last hour. The
        /// receipt has no token if there is no such chat. It is safe to repeat.
        /// - Parameters:
        ///   - request: The request.
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func resume(
            _ request: ResumeChatRequest,
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> VisitorReceipt {
            try await client.write(VisitorsMethods.resume, request, options)
        }

        /// Ends the chat of the call's token on all devices, with the cases that it follows up and their
        /// follow-ups. The case keeps its status, and later replies leave by email. It is safe to repeat.
        /// - Parameters:
        ///   - options: The deadline and token of this call.
        @discardableResult
        public func end(
            options: CaseCallOptions = CaseCallOptions()
        ) async throws(CaseClientError) -> EndChatResponse {
            try await client.write(VisitorsMethods.end, .init(), options)
        }
    }
}
