// Written by Protocol/generate from casecluster/v1. Do not edit.

import Primitives

extension AddQuestionRequest: KeyedRequest {}

extension ArticleVersionsRequest: PagedRequest {}

extension AssistantListRequest: PagedRequest {}

extension AssistedCasesRequest: PagedRequest {}

extension BulkRequest: KeyedRequest {}

extension ChangeCustomerRequest: KeyedRequest {}

extension ChangesRequest: PagedRequest {}

extension CreateRequest: KeyedRequest {}

extension ExecuteRequest: KeyedRequest {}

extension ExportCustomerRequest: PagedRequest {}

extension FindCustomersRequest: PagedRequest {}

extension GetCustomerRequest: PagedRequest {}

extension HistoryRequest: PagedRequest {}

extension IssueTokenRequest: KeyedRequest {}

extension ListArticlesRequest: PagedRequest {}

extension ListCustomersRequest: PagedRequest {}

extension ListDirectoryRequest: PagedRequest {}

extension ListPublicArticlesRequest: PagedRequest {}

extension ListRequest: PagedRequest {}

extension MailsRequest: PagedRequest {}

extension MergeCustomersRequest: KeyedRequest {}

extension NameRequest: KeyedRequest {}

extension NightsRequest: PagedRequest {}

extension OpenLinkRequest: KeyedRequest {}

extension PutArticleRequest: KeyedRequest {}

extension PutArticleRequest: PutRequest {
    package static var itemField: String { "article" }
    package var item: Article { article }
}

extension PutBlockedSenderRequest: KeyedRequest {}

extension PutBlockedSenderRequest: PutRequest {
    package static var itemField: String { "sender" }
    package var item: BlockedSender { sender }
}

extension BlockedSender: CallMessage {
    /// Creates a message with no field set.
    public init() { self.init(name: "") }
}

extension PutFieldRequest: KeyedRequest {}

extension PutFieldRequest: PutRequest {
    package static var itemField: String { "field" }
    package var item: CustomField { field }
}

extension CustomField: CallMessage {
    /// Creates a message with no field set.
    public init() { self.init(name: "") }
}

extension PutMailboxRequest: PutRequest {
    package static var itemField: String { "mailbox" }
    package var item: Mailbox { mailbox }
}

extension PutPrincipalRequest: KeyedRequest {}

extension PutPrincipalRequest: PutRequest {
    package static var itemField: String { "principal" }
    package var item: Principal { principal }
}

extension PutProviderRequest: PutRequest {
    package static var itemField: String { "provider" }
    package var item: MailProvider { provider }
}

extension MailProvider: CallMessage {
    /// Creates a message with no field set.
    public init() { self.init(name: "") }
}

extension PutQueueRequest: KeyedRequest {}

extension PutQueueRequest: PutRequest {
    package static var itemField: String { "queue" }
    package var item: Queue { queue }
}

extension PutSavedReplyRequest: KeyedRequest {}

extension PutSavedReplyRequest: PutRequest {
    package static var itemField: String { "reply" }
    package var item: SavedReply { reply }
}

extension SavedReply: CallMessage {
    /// Creates a message with no field set.
    public init() { self.init(name: "") }
}

extension PutTeamRequest: KeyedRequest {}

extension PutTeamRequest: PutRequest {
    package static var itemField: String { "team" }
    package var item: Team { team }
}

extension PutTriggerRequest: KeyedRequest {}

extension PutTriggerRequest: PutRequest {
    package static var itemField: String { "trigger" }
    package var item: Trigger { trigger }
}

extension Trigger: CallMessage {
    /// Creates a message with no field set.
    public init() { self.init(name: "") }
}

extension PutViewRequest: KeyedRequest {}

extension PutViewRequest: PutRequest {
    package static var itemField: String { "view" }
    package var item: SavedView { view }
}

extension SavedView: CallMessage {
    /// Creates a message with no field set.
    public init() { self.init(name: "") }
}

extension PutWebhookRequest: KeyedRequest {}

extension PutWebhookRequest: PutRequest {
    package static var itemField: String { "webhook" }
    package var item: Webhook { webhook }
}

extension PutWidgetRequest: KeyedRequest {}

extension PutWidgetRequest: PutRequest {
    package static var itemField: String { "widget" }
    package var item: Widget { widget }
}

extension Widget: CallMessage {
    /// Creates a message with no field set.
    public init() { self.init(name: "") }
}

extension ReassignAllRequest: PagedRequest {}

extension RefusedRequest: PagedRequest {}

extension RemoveViewRequest: KeyedRequest {}

extension ReportCasesRequest: PagedRequest {}

extension RestoreRequest: KeyedRequest {}

extension RotateTokenKeyRequest: KeyedRequest {}

extension SamplesRequest: KeyedRequest {}

extension SearchPublicArticlesRequest: PagedRequest {}

extension SearchRequest: PagedRequest {}

extension SendLineRequest: KeyedRequest {}

extension SetLogoRequest: KeyedRequest {}

extension SetPreferencesRequest: KeyedRequest {}

extension SetPresenceRequest: KeyedRequest {}

extension SetSettingRequest: KeyedRequest {}

extension SetSettingsRequest: KeyedRequest {}

extension SetUpRequest: KeyedRequest {}

extension SignInRequest: KeyedRequest {}

extension SignOutRequest: KeyedRequest {}

extension SkipEventRequest: KeyedRequest {}

extension UndoCustomerMergeRequest: KeyedRequest {}

extension UpgradeRequest: KeyedRequest {}

extension ArticleCountsResponse: PagedResponse {}

extension ArticleVersionsResponse: PagedResponse {}

extension AssistedCasesResponse: PagedResponse {}

extension ChangesResponse: PagedResponse {}

extension CustomerExport: PagedResponse {}

extension CustomerResponse: PagedResponse {}

extension FindCustomersResponse: PagedResponse {}

extension HistoryResponse: PagedResponse {}

extension ListArticlesResponse: DirectoryPage {}

extension ListBlockedSendersResponse: DirectoryPage {}

extension ListCustomersResponse: PagedResponse {}

extension ListFieldsResponse: DirectoryPage {}

extension ListMailboxesResponse: DirectoryPage {}

extension ListPrincipalsResponse: DirectoryPage {}

extension ListProvidersResponse: DirectoryPage {}

extension ListQueuesResponse: DirectoryPage {}

extension ListResponse: PagedResponse {}

extension ListSavedRepliesResponse: DirectoryPage {}

extension ListTeamsResponse: DirectoryPage {}

extension ListTokensResponse: DirectoryPage {}

extension ListTriggersResponse: DirectoryPage {}

extension ListViewsResponse: DirectoryPage {}

extension ListWebhooksResponse: DirectoryPage {}

extension ListWidgetsResponse: DirectoryPage {}

extension MailsResponse: PagedResponse {}

extension NightsResponse: PagedResponse {}

extension OpenQuestionsResponse: PagedResponse {}

extension PublicArticles: PagedResponse {}

extension ReassignAllResponse: PagedResponse {}

extension RefusedResponse: PagedResponse {}

extension ReportCasesResponse: PagedResponse {}

extension SearchResponse: PagedResponse {}
