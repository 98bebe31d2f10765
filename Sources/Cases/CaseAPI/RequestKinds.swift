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

extension PBCreateRequest: KeyedRequest {}
extension PBExecuteRequest: KeyedRequest {}
extension PBSetSettingRequest: KeyedRequest {}
extension PBUpgradeRequest: KeyedRequest {}
extension PBSetPresenceRequest: KeyedRequest {}
extension PBIssueTokenRequest: KeyedRequest {}
extension PBSignInRequest: KeyedRequest {}
extension PBSignOutRequest: KeyedRequest {}
extension PBPutReplyRequest: KeyedRequest {}
extension PBNameRequest: KeyedRequest {}
extension PBRestoreRequest: KeyedRequest {}

extension PBPutPrincipalRequest: PutRequest {}
extension PBPutTeamRequest: PutRequest {}
extension PBPutQueueRequest: PutRequest {}

extension PBListPrincipalsResponse: DirectoryPage {}
extension PBListTeamsResponse: DirectoryPage {}
extension PBListQueuesResponse: DirectoryPage {}
extension PBListRepliesResponse: DirectoryPage {}
extension PBListTokensResponse: DirectoryPage {}
