// Written by Protocol/generate.

/// The methods of `casecluster.v1.Backups`.
package enum BackupsMethods {
    /// `Create`.
    package static let create = ProtocolMethod<PBCreateBackupRequest, PBBackupStatus>(
        path: "/casecluster.v1.Backups/Create"
    )
    /// `Status`.
    package static let status = ProtocolMethod<PBBackupRequest, PBBackupStatus>(
        path: "/casecluster.v1.Backups/Status"
    )
    /// `Verify`.
    package static let verify = ProtocolMethod<PBBackupRequest, PBBackupStatus>(
        path: "/casecluster.v1.Backups/Verify"
    )
    /// `Stop`.
    package static let stop = ProtocolMethod<PBBackupRequest, PBBackupStatus>(
        path: "/casecluster.v1.Backups/Stop"
    )
    /// `Open`.
    package static let open = ProtocolMethod<PBOpenRequest, PBOpenResponse>(
        path: "/casecluster.v1.Backups/Open"
    )
}

/// The methods of `casecluster.v1.Cases`.
package enum CasesMethods {
    /// `Create`.
    package static let create = ProtocolMethod<PBCreateRequest, PBReceipt>(
        path: "/casecluster.v1.Cases/Create"
    )
    /// `Execute`.
    package static let execute = ProtocolMethod<PBExecuteRequest, PBReceipt>(
        path: "/casecluster.v1.Cases/Execute"
    )
    /// `Get`.
    package static let get = ProtocolMethod<PBGetRequest, PBCase>(
        path: "/casecluster.v1.Cases/Get"
    )
    /// `List`.
    package static let list = ProtocolMethod<PBListRequest, PBListResponse>(
        path: "/casecluster.v1.Cases/List"
    )
    /// `Count`.
    package static let count = ProtocolMethod<PBCountRequest, PBCountResponse>(
        path: "/casecluster.v1.Cases/Count"
    )
    /// `Desk`.
    package static let desk = ProtocolMethod<PBDeskRequest, PBDeskResponse>(
        path: "/casecluster.v1.Cases/Desk"
    )
    /// `Figures`.
    package static let figures = ProtocolMethod<PBFiguresRequest, PBFiguresResponse>(
        path: "/casecluster.v1.Cases/Figures"
    )
    /// `History`.
    package static let history = ProtocolMethod<PBHistoryRequest, PBHistoryResponse>(
        path: "/casecluster.v1.Cases/History"
    )
    /// `Look`.
    package static let look = ProtocolMethod<PBGetRequest, PBLookersResponse>(
        path: "/casecluster.v1.Cases/Look"
    )
    /// `Verify`.
    package static let verify = ProtocolMethod<PBVerifyRequest, PBVerifyResponse>(
        path: "/casecluster.v1.Cases/Verify"
    )
    /// `GetRaw`.
    package static let getRaw = ProtocolMethod<PBGetRawRequest, PBGetRawResponse>(
        path: "/casecluster.v1.Cases/GetRaw"
    )
    /// `Upload`.
    package static let upload = ProtocolMethod<PBUploadRequest, PBUploadResponse>(
        path: "/casecluster.v1.Cases/Upload"
    )
    /// `GetFile`.
    package static let getFile = ProtocolMethod<PBGetFileRequest, PBGetFileResponse>(
        path: "/casecluster.v1.Cases/GetFile"
    )
    /// `Mails`.
    package static let mails = ProtocolMethod<PBMailsRequest, PBMailsResponse>(
        path: "/casecluster.v1.Cases/Mails"
    )
    /// `RetryMails`.
    package static let retryMails = ProtocolMethod<PBRetryMailsRequest, PBRetryMailsResponse>(
        path: "/casecluster.v1.Cases/RetryMails"
    )
    /// `Watch`.
    package static let watch = ProtocolMethod<PBWatchRequest, PBWatchEvent>(
        path: "/casecluster.v1.Cases/Watch"
    )
}

/// The methods of `casecluster.v1.Cluster`.
package enum ClusterMethods {
    /// `Status`.
    package static let status = ProtocolMethod<PBStatusRequest, PBStatusResponse>(
        path: "/casecluster.v1.Cluster/Status"
    )
    /// `GetSettings`.
    package static let getSettings = ProtocolMethod<PBGetSettingsRequest, PBGetSettingsResponse>(
        path: "/casecluster.v1.Cluster/GetSettings"
    )
    /// `SetSetting`.
    package static let setSetting = ProtocolMethod<PBSetSettingRequest, PBSetSettingResponse>(
        path: "/casecluster.v1.Cluster/SetSetting"
    )
    /// `Nights`.
    package static let nights = ProtocolMethod<PBNightsRequest, PBNightsResponse>(
        path: "/casecluster.v1.Cluster/Nights"
    )
    /// `Checksums`.
    package static let checksums = ProtocolMethod<PBChecksumsRequest, PBChecksumsResponse>(
        path: "/casecluster.v1.Cluster/Checksums"
    )
    /// `AddNode`.
    package static let addNode = ProtocolMethod<PBAddNodeRequest, PBAddNodeResponse>(
        path: "/casecluster.v1.Cluster/AddNode"
    )
    /// `SetNode`.
    package static let setNode = ProtocolMethod<PBSetNodeRequest, PBSetNodeResponse>(
        path: "/casecluster.v1.Cluster/SetNode"
    )
    /// `RemoveNode`.
    package static let removeNode = ProtocolMethod<PBRemoveNodeRequest, PBRemoveNodeResponse>(
        path: "/casecluster.v1.Cluster/RemoveNode"
    )
    /// `DrainNode`.
    package static let drainNode = ProtocolMethod<PBDrainNodeRequest, PBDrainNodeResponse>(
        path: "/casecluster.v1.Cluster/DrainNode"
    )
    /// `NodeProgress`.
    package static let nodeProgress = ProtocolMethod<PBNodeProgressRequest, PBNodeProgressResponse>(
        path: "/casecluster.v1.Cluster/NodeProgress"
    )
    /// `Load`.
    package static let load = ProtocolMethod<PBLoadRequest, PBLoadResponse>(
        path: "/casecluster.v1.Cluster/Load"
    )
    /// `JudgeClock`.
    package static let judgeClock = ProtocolMethod<PBJudgeClockRequest, PBJudgeClockResponse>(
        path: "/casecluster.v1.Cluster/JudgeClock"
    )
    /// `Upgrade`.
    package static let upgrade = ProtocolMethod<PBUpgradeRequest, PBUpgradeResponse>(
        path: "/casecluster.v1.Cluster/Upgrade"
    )
}

/// The methods of `casecluster.v1.Directory`.
package enum DirectoryMethods {
    /// `PutPrincipal`.
    package static let putPrincipal = ProtocolMethod<PBPutPrincipalRequest, PBDirectoryReceipt>(
        path: "/casecluster.v1.Directory/PutPrincipal"
    )
    /// `RemovePrincipal`.
    package static let removePrincipal = ProtocolMethod<PBNameRequest, PBDirectoryReceipt>(
        path: "/casecluster.v1.Directory/RemovePrincipal"
    )
    /// `ListPrincipals`.
    package static let listPrincipals = ProtocolMethod<PBListDirectoryRequest, PBListPrincipalsResponse>(
        path: "/casecluster.v1.Directory/ListPrincipals"
    )
    /// `SetPresence`.
    package static let setPresence = ProtocolMethod<PBSetPresenceRequest, PBDirectoryReceipt>(
        path: "/casecluster.v1.Directory/SetPresence"
    )
    /// `Here`.
    package static let here = ProtocolMethod<PBHereRequest, PBHereResponse>(
        path: "/casecluster.v1.Directory/Here"
    )
    /// `Me`.
    package static let me = ProtocolMethod<PBMeRequest, PBPrincipal>(
        path: "/casecluster.v1.Directory/Me"
    )
    /// `PutTeam`.
    package static let putTeam = ProtocolMethod<PBPutTeamRequest, PBDirectoryReceipt>(
        path: "/casecluster.v1.Directory/PutTeam"
    )
    /// `RemoveTeam`.
    package static let removeTeam = ProtocolMethod<PBNameRequest, PBDirectoryReceipt>(
        path: "/casecluster.v1.Directory/RemoveTeam"
    )
    /// `ListTeams`.
    package static let listTeams = ProtocolMethod<PBListDirectoryRequest, PBListTeamsResponse>(
        path: "/casecluster.v1.Directory/ListTeams"
    )
    /// `PutQueue`.
    package static let putQueue = ProtocolMethod<PBPutQueueRequest, PBDirectoryReceipt>(
        path: "/casecluster.v1.Directory/PutQueue"
    )
    /// `RemoveQueue`.
    package static let removeQueue = ProtocolMethod<PBNameRequest, PBDirectoryReceipt>(
        path: "/casecluster.v1.Directory/RemoveQueue"
    )
    /// `ListQueues`.
    package static let listQueues = ProtocolMethod<PBListDirectoryRequest, PBListQueuesResponse>(
        path: "/casecluster.v1.Directory/ListQueues"
    )
    /// `IssueToken`.
    package static let issueToken = ProtocolMethod<PBIssueTokenRequest, PBIssueTokenResponse>(
        path: "/casecluster.v1.Directory/IssueToken"
    )
    /// `PutReply`.
    package static let putReply = ProtocolMethod<PBPutReplyRequest, PBDirectoryReceipt>(
        path: "/casecluster.v1.Directory/PutReply"
    )
    /// `ListReplies`.
    package static let listReplies = ProtocolMethod<PBListDirectoryRequest, PBListRepliesResponse>(
        path: "/casecluster.v1.Directory/ListReplies"
    )
    /// `Board`.
    package static let board = ProtocolMethod<PBBoardRequest, PBBoardResponse>(
        path: "/casecluster.v1.Directory/Board"
    )
    /// `RevokeToken`.
    package static let revokeToken = ProtocolMethod<PBNameRequest, PBDirectoryReceipt>(
        path: "/casecluster.v1.Directory/RevokeToken"
    )
    /// `SignIn`.
    package static let signIn = ProtocolMethod<PBSignInRequest, PBSignInResponse>(
        path: "/casecluster.v1.Directory/SignIn"
    )
    /// `SignOut`.
    package static let signOut = ProtocolMethod<PBSignOutRequest, PBDirectoryReceipt>(
        path: "/casecluster.v1.Directory/SignOut"
    )
    /// `ListTokens`.
    package static let listTokens = ProtocolMethod<PBListDirectoryRequest, PBListTokensResponse>(
        path: "/casecluster.v1.Directory/ListTokens"
    )
    /// `Changes`.
    package static let changes = ProtocolMethod<PBChangesRequest, PBChangesResponse>(
        path: "/casecluster.v1.Directory/Changes"
    )
    /// `VerifyChanges`.
    package static let verifyChanges = ProtocolMethod<PBVerifyChangesRequest, PBVerifyChangesResponse>(
        path: "/casecluster.v1.Directory/VerifyChanges"
    )
    /// `Restore`.
    package static let restore = ProtocolMethod<PBRestoreRequest, PBDirectoryReceipt>(
        path: "/casecluster.v1.Directory/Restore"
    )
}

/// The methods of `casecluster.v1.Intake`.
package enum IntakeMethods {
    /// `Submit`.
    package static let submit = ProtocolMethod<PBSubmitRequest, PBSubmitResponse>(
        path: "/casecluster.v1.Intake/Submit"
    )
    /// `Refused`.
    package static let refused = ProtocolMethod<PBRefusedRequest, PBRefusedResponse>(
        path: "/casecluster.v1.Intake/Refused"
    )
}

/// The methods of `casecluster.v1.Mailboxes`.
package enum MailboxesMethods {
    /// `List`.
    package static let list = ProtocolMethod<PBListMailboxesRequest, PBListMailboxesResponse>(
        path: "/casecluster.v1.Mailboxes/List"
    )
    /// `Put`.
    package static let put = ProtocolMethod<PBPutMailboxRequest, PBPutMailboxResponse>(
        path: "/casecluster.v1.Mailboxes/Put"
    )
    /// `Authorize`.
    package static let authorize = ProtocolMethod<PBAuthorizeRequest, PBPutMailboxResponse>(
        path: "/casecluster.v1.Mailboxes/Authorize"
    )
    /// `Remove`.
    package static let remove = ProtocolMethod<PBNameRequest, PBDirectoryReceipt>(
        path: "/casecluster.v1.Mailboxes/Remove"
    )
    /// `PutProvider`.
    package static let putProvider = ProtocolMethod<PBPutProviderRequest, PBDirectoryReceipt>(
        path: "/casecluster.v1.Mailboxes/PutProvider"
    )
    /// `Test`.
    package static let test = ProtocolMethod<PBTestMailboxRequest, PBTestMailboxResponse>(
        path: "/casecluster.v1.Mailboxes/Test"
    )
}

/// The methods of `casecluster.v1.Peer`.
package enum PeerMethods {
    /// `Link`.
    package static let link = ProtocolMethod<PBPeerFrame, PBPeerFrame>(
        path: "/casecluster.v1.Peer/Link"
    )
    /// `Snapshot`.
    package static let snapshot = ProtocolMethod<PBSnapshotFrame, PBSnapshotReceipt>(
        path: "/casecluster.v1.Peer/Snapshot"
    )
    /// `Propose`.
    package static let propose = ProtocolMethod<PBProposeRequest, PBProposeResponse>(
        path: "/casecluster.v1.Peer/Propose"
    )
    /// `ReadIndex`.
    package static let readIndex = ProtocolMethod<PBReadIndexRequest, PBReadIndexResponse>(
        path: "/casecluster.v1.Peer/ReadIndex"
    )
    /// `Read`.
    package static let read = ProtocolMethod<PBReadRequest, PBReadResponse>(
        path: "/casecluster.v1.Peer/Read"
    )
    /// `Look`.
    package static let look = ProtocolMethod<PBLookRequest, PBLookResponse>(
        path: "/casecluster.v1.Peer/Look"
    )
    /// `Announce`.
    package static let announce = ProtocolMethod<PBAnnounceRequest, PBAnnounceResponse>(
        path: "/casecluster.v1.Peer/Announce"
    )
    /// `Led`.
    package static let led = ProtocolMethod<PBLedRequest, PBLedResponse>(
        path: "/casecluster.v1.Peer/Led"
    )
}
