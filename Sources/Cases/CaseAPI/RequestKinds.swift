import Primitives

/// A request that is executed at most once per idempotency key.
package protocol KeyedRequest: CallMessage {
    var idempotencyKey: String { get set }
}

/// A request that creates or replaces a directory entry.
package protocol PutRequest: KeyedRequest {
    /// If true, the request fails when an entry with that name exists.
    var onlyNew: Bool { get set }
    /// The expected directory version. The request fails if the version differs; 0 disables the
    /// check.
    var directoryVersion: UInt64 { get set }
}

/// A page of one of the directory's lists.
package protocol DirectoryPage: CallMessage {
    var more: Bool { get set }
    var directoryVersion: UInt64 { get set }
}

extension CreateRequest: KeyedRequest {}
extension ExecuteRequest: KeyedRequest {}
extension ChangeCustomerRequest: KeyedRequest {}
extension MergeCustomersRequest: KeyedRequest {}
extension UndoCustomerMergeRequest: KeyedRequest {}
extension SamplesRequest: KeyedRequest {}
extension SetSettingRequest: KeyedRequest {}
extension SetSettingsRequest: KeyedRequest {}
extension SetLogoRequest: KeyedRequest {}
extension UpgradeRequest: KeyedRequest {}
extension SetPresenceRequest: KeyedRequest {}
extension SetPreferencesRequest: KeyedRequest {}
extension IssueTokenRequest: KeyedRequest {}
extension SetUpRequest: KeyedRequest {}
extension OpenLinkRequest: KeyedRequest {}
extension SignInRequest: KeyedRequest {}
extension SignOutRequest: KeyedRequest {}
extension RotateTokenKeyRequest: KeyedRequest {}
extension NameRequest: KeyedRequest {}
extension BlockedSenderRequest: KeyedRequest {}
extension RestoreRequest: KeyedRequest {}
extension PutViewRequest: KeyedRequest {}
extension RemoveViewRequest: KeyedRequest {}
extension SendLineRequest: KeyedRequest {}
extension PutArticleRequest: KeyedRequest {}
extension AddQuestionRequest: KeyedRequest {}
extension SkipEventRequest: KeyedRequest {}

extension PutPrincipalRequest: PutRequest {}
extension PutTeamRequest: PutRequest {}
extension PutQueueRequest: PutRequest {}
extension PutReplyRequest: PutRequest {}
extension PutTriggerRequest: PutRequest {}
extension PutWidgetRequest: PutRequest {}
extension PutFieldRequest: PutRequest {}
extension PutWebhookRequest: PutRequest {}

extension ListPrincipalsResponse: DirectoryPage {}
extension ListTeamsResponse: DirectoryPage {}
extension ListQueuesResponse: DirectoryPage {}
extension ListRepliesResponse: DirectoryPage {}
extension ListTokensResponse: DirectoryPage {}
extension ListBlockedSendersResponse: DirectoryPage {}
extension ListWidgetsResponse: DirectoryPage {}
extension ListFieldsResponse: DirectoryPage {}

extension BeginRequest {
    /// The `create_key` with which the files of a visitor's first message are uploaded.
    package static let createKey = "first"
}
