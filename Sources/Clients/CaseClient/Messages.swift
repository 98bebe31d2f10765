import CaseAPI
import CaseDirectory
import CaseModel

// The protocol's messages under the names that callers use. Their fields are documented in
// Protocol/casecluster/v1; times are milliseconds since 1970-01-01 UTC, 0 means "not set".

/// One case, without its history.
public typealias CaseDetails = PBCase
/// The lifecycle status of a case.
public typealias CaseState = CaseStatus
/// One item of a case's history.
public typealias CaseEntry = PBEntry
/// The reason why supervisors are alerted to a case.
public typealias CaseHelpReason = HelpReason
/// An alert to supervisors that a case needs their help.
public typealias CaseHelpCall = PBHelpCall
/// The last public message of a case.
public typealias CaseLastMessage = PBLastMessage
/// A mail to the customer that has not been delivered yet.
public typealias PendingDelivery = PBDelivery
/// A refused mail, for which no case was created.
public typealias RefusedContact = PBRefusedMail
/// An AI agent's suggested answer.
public typealias SuggestedAnswer = PBDraft
/// The kind of a history entry.
public typealias CaseEntryKind = PBEntryKind
/// A chat message and its author.
public typealias CaseChatLine = PBChatLine
/// A file that came with a message.
public typealias CaseAttachment = Attachment
/// The result of an accepted command.
public typealias CommandReceipt = PBReceipt
/// The customer of a case.
public typealias CaseRequester = Requester
/// A link to another case.
public typealias LinkedCase = PBCaseLink
/// The relation between two linked cases.
public typealias CaseLinkKind = LinkKind
/// The requester's feedback after the case has ended.
public typealias CaseSurvey = Survey
/// The role that a sender other than the customer has in a case.
public typealias CaseSenderKind = SenderKind
/// The urgency of a case.
public typealias CasePriority = Priority
/// The channel, such as mail or chat, through which a customer contacted the help desk.
public typealias CaseChannel = Channel
/// A name and a value.
public typealias CaseNamedValue = NamedValue
/// The target of an escalation.
public typealias CaseEscalationTarget = EscalationTarget
/// A request to create a case. The client generates its `idempotencyKey` if none is set.
public typealias CaseDraft = PBCreateRequest
/// Changes to a case's fields. Unset fields stay unchanged.
public typealias CaseUpdate = PBUpdateAction
/// The filter and sort order of a case list.
public typealias CaseFilter = PBListRequest
/// The sort order of a case list.
public typealias CaseOrder = PBListOrder
/// A page of cases.
public typealias CaseListPage = PBListResponse
/// The progress of a search through the stored cases.
public typealias CaseListReach = PBListReach
/// A page of a history.
public typealias CaseHistoryPage = PBHistoryResponse
/// The result of verifying an audit chain.
public typealias CaseVerification = PBVerifyResponse
/// The starting position and filter of a watch.
public typealias WatchRequest = PBWatchRequest
/// A change to a watched case.
public typealias WatchEvent = PBWatchEvent
/// A case's status and assignment before a change.
public typealias WatchPlace = PBWatchPlace

/// The result of submitting an incoming mail, chat or call.
public typealias IntakeReceipt = PBSubmitResponse
/// The effect of a submitted mail, chat or call, such as a new case or a comment.
public typealias IntakeOutcome = PBSubmitOutcome

/// A person or program that can perform actions.
public typealias Principal = PBPrincipal
/// Whether an agent is present and accepts new cases.
public typealias PrincipalPresence = Presence
/// The role in which a principal acts.
public typealias PrincipalRole = Role
/// A canned reply: a saved text that staff send often.
public typealias StandardReply = PBReply
/// A team.
public typealias TeamEntry = PBTeam
/// A queue.
public typealias QueueEntry = PBQueue
/// A token without its secret.
public typealias TokenEntry = PBToken
/// A change of the directory or the settings, and who made it.
public typealias DirectoryChange = PBDirectoryChange
/// One value that was changed.
public typealias DirectoryFieldChange = PBFieldChange
/// The result of verifying the directory's audit chain.
public typealias DirectoryVerification = PBVerifyChangesResponse
/// A new token, with its secret.
public typealias IssuedToken = PBIssueTokenResponse
/// A token's purpose.
public typealias TokenPurpose = TokenKind
/// A session, with its secret.
public typealias SignedIn = PBSignInResponse

/// The case statistics of one day.
public typealias Figures = PBFigures
/// A dimension that statistics can be grouped by.
public typealias FigurePart = PBFigurePart
/// A summary of measured durations.
public typealias FigureDurations = PBDurations
/// The agents' case loads and the waiting cases.
public typealias Board = PBBoardResponse
/// An agent and their case load.
public typealias BoardAgent = PBBoardAgent
/// A group of waiting cases that can all be assigned to the same agents.
public typealias BoardLine = PBBoardLine
/// The reason why waiting cases cannot be assigned.
public typealias BoardObstacle = Obstacle

/// The cluster's status as seen by one node.
public typealias ClusterStatus = PBStatusResponse
/// A clock jump in a single-node cluster, which an admin must confirm or reject.
public typealias ClockStep = PBClockStep
/// A snapshot of one node's metrics.
public typealias NodeLoad = PBLoadResponse
/// The metrics of one replica.
public typealias GroupLoad = PBGroupLoad
/// A cluster setting.
public typealias ClusterSetting = PBSetting
/// One run of the nightly job that archives closed cases.
public typealias ClusterNight = PBNight
/// A node.
public typealias ClusterNode = PBNodeStatus
/// One replication group on the responding node.
public typealias ClusterGroup = PBGroupStatus
/// The checksum of one replica of a shard.
public typealias ShardChecksum = PBShardChecksum
/// The information that a new node needs to join.
public typealias AddedNode = PBAddNodeResponse
/// A node's progress in catching up on its replicas.
public typealias NodeProgress = PBNodeProgressResponse
/// A node's progress in one replication group.
public typealias NodeGroupProgress = PBGroupProgress
/// A node's role in a replication group.
public typealias NodeReplicaRole = PBReplicaRole

// The following enums are exposed so that the web UI can define a display text for each of their
// values.

/// The possible values of `CaseClientError.kind`.
package typealias CaseErrorKind = ErrorKind
/// The possible values of `CaseEntry.action`.
package typealias CaseActionName = ActionName
