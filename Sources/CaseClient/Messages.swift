import CaseModel
import CaseProtocol

// The protocol's messages under the names that callers use. Their fields are documented in
// Protocol/casecluster/v1; times are milliseconds since 1970-01-01 UTC, 0 means "not set".

/// One case, without its history.
public typealias CaseDetails = PBCase
/// Where a case stands.
public typealias CaseState = PBCaseStatus
/// One item of a case's history.
public typealias CaseEntry = PBEntry
/// Why a case calls for help.
public typealias CaseHelpReason = PBHelpReason
/// A case's call for help.
public typealias CaseHelpCall = PBHelpCall
/// What was said last on a case.
public typealias CaseLastMessage = PBLastMessage
/// A mail to the customer that has not arrived yet.
public typealias PendingDelivery = PBDelivery
/// A mail that became no case.
public typealias RefusedContact = PBRefusedMail
/// An AI agent's suggested answer.
public typealias SuggestedAnswer = PBDraft
/// What kind an entry is.
public typealias CaseEntryKind = PBEntryKind
/// A message of a chat, with who wrote it.
public typealias CaseChatLine = PBChatLine
/// A file that came with a message.
public typealias CaseAttachment = PBAttachment
/// What is learned of an accepted command.
public typealias CommandReceipt = PBReceipt
/// Who asked.
public typealias CaseRequester = PBRequester
/// A pointer to another case.
public typealias LinkedCase = PBCaseLink
/// How a case points at another.
public typealias CaseLinkKind = PBLinkKind
/// The requester's word after the end.
public typealias CaseSurvey = PBSurvey
/// The part that a sender other than the customer plays in a case.
public typealias CaseSenderKind = PBSenderKind
/// How urgent.
public typealias CasePriority = PBPriority
/// The way a contact came in.
public typealias CaseChannel = PBChannel
/// A name and a value.
public typealias CaseNamedValue = PBNamedValue
/// To whom a case is handed up.
public typealias CaseEscalationTarget = PBEscalationTarget
/// A case to be made; its `idempotencyKey` is set by the client unless given.
public typealias CaseDraft = PBCreateRequest
/// Changes of fields; what is not set stays.
public typealias CaseUpdate = PBUpdateAction
/// Which cases, in which order.
public typealias CaseFilter = PBListRequest
/// An order of cases.
public typealias CaseOrder = PBListOrder
/// A page of cases.
public typealias CaseListPage = PBListResponse
/// How far a list was looked through.
public typealias CaseListReach = PBListReach
/// A page of a history.
public typealias CaseHistoryPage = PBHistoryResponse
/// What recomputing an audit chain found.
public typealias CaseVerification = PBVerifyResponse
/// From where to follow changes.
public typealias WatchRequest = PBWatchRequest
/// Something happened to a case.
public typealias WatchEvent = PBWatchEvent
/// Where a case stood before something happened to it.
public typealias WatchPlace = PBWatchPlace

/// What became of a contact.
public typealias IntakeReceipt = PBSubmitResponse
/// In one word.
public typealias IntakeOutcome = PBSubmitOutcome

/// Somebody who can act.
public typealias Principal = PBPrincipal
/// Whether somebody takes cases now.
public typealias PrincipalPresence = PBPresence
/// In which capacity.
public typealias PrincipalRole = PBRole
/// A text that staff send often.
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
/// The result of a check of the directory's chain of evidence.
public typealias DirectoryVerification = PBVerifyChangesResponse
/// A new token, with its secret.
public typealias IssuedToken = PBIssueTokenResponse
/// A token's purpose.
public typealias TokenPurpose = PBTokenKind
/// A session, with its secret.
public typealias SignedIn = PBSignInResponse

/// What was counted of one day's cases.
public typealias Figures = PBFigures
/// What figures can be parted by.
public typealias FigurePart = PBFigurePart
/// Lengths of time that were counted.
public typealias FigureDurations = PBDurations
/// Who has how many cases, and what waits.
public typealias Board = PBBoardResponse
/// Somebody who may own cases, and how many they have.
public typealias BoardAgent = PBBoardAgent
/// Cases that wait for the same people.
public typealias BoardLine = PBBoardLine
/// Why waiting cases go to nobody.
public typealias BoardObstacle = PBObstacle

/// What a node knows of the cluster.
public typealias ClusterStatus = PBStatusResponse
/// A step of a lone node's clock that an admin has to judge.
public typealias ClockStep = PBClockStep
/// What one node does and has, as of one moment.
public typealias NodeLoad = PBLoadResponse
/// One replica of that node.
public typealias GroupLoad = PBGroupLoad
/// A cluster setting.
public typealias ClusterSetting = PBSetting
/// A nightly run.
public typealias ClusterNight = PBNight
/// A node.
public typealias ClusterNode = PBNodeStatus
/// One replication group on the answering node.
public typealias ClusterGroup = PBGroupStatus
/// What one replica of a shard holds.
public typealias ShardChecksum = PBShardChecksum
/// What a new node has to be told.
public typealias AddedNode = PBAddNodeResponse
/// How far a node has come.
public typealias NodeProgress = PBNodeProgressResponse
/// A node's part in one group.
public typealias NodeGroupProgress = PBGroupProgress
/// What a node is in a group.
public typealias NodeReplicaRole = PBReplicaRole

// For pages of this package, whose words must cover all of them.

/// Causes of errors: what `CaseClientError.kind` can say.
package typealias CaseErrorKind = ErrorKind
/// Actions: what `CaseEntry.action` can say.
package typealias CaseActionName = ActionName
