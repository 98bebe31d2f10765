// Written by Protocol/generate from casecluster/v1. Do not edit.


let schemaTable = ###"""
enum CaseStatus 0 CASE_STATUS_UNSPECIFIED 1 CASE_STATUS_NEW 2 CASE_STATUS_ESCALATED 3 CASE_STATUS_ASSIGNED 4 CASE_STATUS_OPEN 5 CASE_STATUS_PARKED 6 CASE_STATUS_PENDING 7 CASE_STATUS_RESOLVED 8 CASE_STATUS_CLOSED 9 CASE_STATUS_ARCHIVED 10 CASE_STATUS_DELETED
enum Role 0 ROLE_UNSPECIFIED 1 ROLE_REQUESTER 2 ROLE_AGENT 3 ROLE_SUPERVISOR 4 ROLE_REVIEWER 5 ROLE_AI_AGENT 6 ROLE_ADMIN 7 ROLE_SYSTEM 8 ROLE_INTAKE
enum ListOrder 0 LIST_ORDER_UNSPECIFIED 1 LIST_ORDER_CREATED_DESCENDING 2 LIST_ORDER_CREATED 3 LIST_ORDER_QUEUE 4 LIST_ORDER_CHANGED_DESCENDING 5 LIST_ORDER_DUE 6 LIST_ORDER_LIVE_FIRST 7 LIST_ORDER_WORK
enum Priority 0 PRIORITY_UNSPECIFIED 1 PRIORITY_LOW 2 PRIORITY_NORMAL 3 PRIORITY_HIGH 4 PRIORITY_URGENT
enum WorkStage 0 WORK_STAGE_UNSPECIFIED 1 WORK_STAGE_UNASSIGNED 2 WORK_STAGE_TO_ANSWER 3 WORK_STAGE_OFFERED 4 WORK_STAGE_TO_FOLLOW_UP 5 WORK_STAGE_PENDING 6 WORK_STAGE_PARKED 7 WORK_STAGE_DONE
enum Channel 0 CHANNEL_UNSPECIFIED 1 CHANNEL_EMAIL 2 CHANNEL_CHAT 3 CHANNEL_CALL 4 CHANNEL_API 5 CHANNEL_WEB_FORM
enum LinkKind 0 LINK_KIND_UNSPECIFIED 1 LINK_KIND_FOLLOW_UP_OF 2 LINK_KIND_RELATED_TO 3 LINK_KIND_FOLLOWED_UP_BY 4 LINK_KIND_MERGED_INTO 5 LINK_KIND_MERGED_FROM
enum SpamReason 0 SPAM_REASON_UNSPECIFIED 1 SPAM_REASON_TRIGGER 2 SPAM_REASON_BLOCKED_SENDER 3 SPAM_REASON_MARKED 4 SPAM_REASON_SUSPENDED 5 SPAM_REASON_HONEYPOT
enum HandOverReason 0 HAND_OVER_REASON_UNSPECIFIED 1 HAND_OVER_REASON_ASKED_FOR_PERSON 2 HAND_OVER_REASON_URGENT 3 HAND_OVER_REASON_LEGAL 4 HAND_OVER_REASON_NO_MATCH 6 HAND_OVER_REASON_TRIED_TWICE 7 HAND_OVER_REASON_EMAIL_REPLY 8 HAND_OVER_REASON_SILENCE 9 HAND_OVER_REASON_REJECTED 11 HAND_OVER_REASON_UNAVAILABLE 12 HAND_OVER_REASON_TAKEN_OVER 13 HAND_OVER_REASON_OTHER 15 HAND_OVER_REASON_LATE 17 HAND_OVER_REASON_LEFT
enum SenderKind 0 SENDER_KIND_UNSPECIFIED 1 SENDER_KIND_OTHER 2 SENDER_KIND_CUSTOMER 3 SENDER_KIND_PARTICIPANT 4 SENDER_KIND_MACHINE
enum HoldReason 0 HOLD_REASON_UNSPECIFIED 1 HOLD_REASON_CANCELLED 2 HOLD_REASON_NEW_MESSAGE 3 HOLD_REASON_NEW_OWNER 4 HOLD_REASON_OTHER_REPLY 5 HOLD_REASON_NEW_RECIPIENT 6 HOLD_REASON_CASE_ENDED 7 HOLD_REASON_MERGED 8 HOLD_REASON_AUTHOR_REMOVED 9 HOLD_REASON_REFUSED 10 HOLD_REASON_MAILBOX_UNREAD 11 HOLD_REASON_RESTORED
enum ReplyState 0 REPLY_STATE_UNSPECIFIED 1 REPLY_STATE_SENT 2 REPLY_STATE_SEEN 3 REPLY_STATE_EMAILED 4 REPLY_STATE_NO_ADDRESS
enum ChatHint 0 CHAT_HINT_UNSPECIFIED 1 CHAT_HINT_TYPING 2 CHAT_HINT_LEFT 3 CHAT_HINT_BACK 4 CHAT_HINT_SEEN
enum CallState 0 CALL_STATE_UNSPECIFIED 1 CALL_STATE_RINGING 2 CALL_STATE_ANSWERED 3 CALL_STATE_ENDED 4 CALL_STATE_MISSED
enum Scoring 0 SCORING_UNSPECIFIED 1 SCORING_PIECES 2 SCORING_MIXED
enum HelpReason 0 HELP_REASON_UNSPECIFIED 1 HELP_REASON_ANSWER_LATE 2 HELP_REASON_SOLUTION_LATE 3 HELP_REASON_URGENT
enum EntryKind 0 ENTRY_KIND_UNSPECIFIED 1 ENTRY_KIND_CREATED 2 ENTRY_KIND_COMMENT 3 ENTRY_KIND_NOTE 4 ENTRY_KIND_STATUS 5 ENTRY_KIND_ASSIGNMENT 6 ENTRY_KIND_FIELD 7 ENTRY_KIND_INTERACTION 8 ENTRY_KIND_SURVEY 9 ENTRY_KIND_ERASED 10 ENTRY_KIND_DELIVERY 15 ENTRY_KIND_DRAFT 16 ENTRY_KIND_REVIEW 145 ENTRY_KIND_REDACTION 150 ENTRY_KIND_SCHEDULED_REPLY
enum AuthorType 0 AUTHOR_TYPE_UNSPECIFIED 1 AUTHOR_TYPE_CUSTOMER 2 AUTHOR_TYPE_THIRD_PARTY 3 AUTHOR_TYPE_AGENT 4 AUTHOR_TYPE_AI_AGENT 5 AUTHOR_TYPE_INTEGRATION 6 AUTHOR_TYPE_SYSTEM
enum RestoreStage 0 RESTORE_STAGE_UNSPECIFIED 1 RESTORE_STAGE_CLOSED 2 RESTORE_STAGE_OPENING 3 RESTORE_STAGE_READ_ONLY
enum ProblemKind 0 PROBLEM_KIND_UNSPECIFIED 1 PROBLEM_KIND_MAILBOX 2 PROBLEM_KIND_RELAY 3 PROBLEM_KIND_BACKUP 4 PROBLEM_KIND_DISK 5 PROBLEM_KIND_CERTIFICATE 6 PROBLEM_KIND_NODE_DOWN 7 PROBLEM_KIND_QUEUE_WITHOUT_AGENTS 8 PROBLEM_KIND_SEARCH_INDEX 9 PROBLEM_KIND_EMBEDDINGS 10 PROBLEM_KIND_LANGUAGE_MODEL 11 PROBLEM_KIND_WEBHOOK 15 PROBLEM_KIND_DAMAGED_DATA 17 PROBLEM_KIND_SUSPENDED_CASES
enum Presence 0 PRESENCE_UNSPECIFIED 1 PRESENCE_AVAILABLE 2 PRESENCE_AWAY 3 PRESENCE_OFFLINE
enum FieldKind 0 FIELD_KIND_UNSPECIFIED 1 FIELD_KIND_TEXT 2 FIELD_KIND_NUMBER 3 FIELD_KIND_CHOICE 4 FIELD_KIND_DATE
enum Obstacle 0 OBSTACLE_UNSPECIFIED 1 OBSTACLE_NOBODY 2 OBSTACLE_SKILLS 3 OBSTACLE_ABSENT 4 OBSTACLE_FULL 5 OBSTACLE_OFFERS 6 OBSTACLE_DECLINED 7 OBSTACLE_KEPT_FOR_CHAT 8 OBSTACLE_UNACCEPTED 9 OBSTACLE_CHATS_ONLY
enum EmailObstacle 0 EMAIL_OBSTACLE_UNSPECIFIED 1 EMAIL_OBSTACLE_NO_ADDRESS 2 EMAIL_OBSTACLE_NO_MAILBOX 3 EMAIL_OBSTACLE_NO_DESK_ADDRESS 4 EMAIL_OBSTACLE_SENDING_FAILED
enum TokenKind 0 TOKEN_KIND_UNSPECIFIED 1 TOKEN_KIND_ACCESS 2 TOKEN_KIND_NODE 3 TOKEN_KIND_SIGN_IN 4 TOKEN_KIND_SESSION
enum ReportInterval 0 REPORT_INTERVAL_UNSPECIFIED 1 REPORT_INTERVAL_HOUR 2 REPORT_INTERVAL_DAY 3 REPORT_INTERVAL_WEEK 4 REPORT_INTERVAL_MONTH
enum FigurePart 0 FIGURE_PART_UNSPECIFIED 1 FIGURE_PART_QUEUE 2 FIGURE_PART_TEAM 3 FIGURE_PART_AGENT 4 FIGURE_PART_CHANNEL 5 FIGURE_PART_TAG
enum ReportCount 0 REPORT_COUNT_UNSPECIFIED 1 REPORT_COUNT_CREATED 2 REPORT_COUNT_RESOLVED 3 REPORT_COUNT_CLOSED 4 REPORT_COUNT_REOPENED 5 REPORT_COUNT_RESOLVED_BY_AI 6 REPORT_COUNT_FIRST_CONTACT 7 REPORT_COUNT_FIRST_RESPONSES 8 REPORT_COUNT_NO_REPLY_NEEDED 9 REPORT_COUNT_SLA_TARGETS 10 REPORT_COUNT_SLA_MET 11 REPORT_COUNT_SLA_MISSED 12 REPORT_COUNT_RATINGS 13 REPORT_COUNT_SATISFIED 14 REPORT_COUNT_DISSATISFIED 15 REPORT_COUNT_REPLIES 16 REPORT_COUNT_MISSED_CALLS 17 REPORT_COUNT_REVIEWS 18 REPORT_COUNT_UNASSIGNED 19 REPORT_COUNT_OPEN 20 REPORT_COUNT_PENDING 21 REPORT_COUNT_BACKLOG
enum ReportTarget 0 REPORT_TARGET_UNSPECIFIED 1 REPORT_TARGET_FIRST_RESPONSE 2 REPORT_TARGET_NEXT_RESPONSE 3 REPORT_TARGET_RESOLUTION
enum AssistedKind 0 ASSISTED_KIND_UNSPECIFIED 1 ASSISTED_KIND_ANSWERED 2 ASSISTED_KIND_RESOLVED 3 ASSISTED_KIND_HANDED_OVER 4 ASSISTED_KIND_INSERTED 5 ASSISTED_KIND_HANDLED 6 ASSISTED_KIND_WORKING 7 ASSISTED_KIND_ENDED 8 ASSISTED_KIND_ACKNOWLEDGED
enum SubmitOutcome 0 SUBMIT_OUTCOME_UNSPECIFIED 1 SUBMIT_OUTCOME_CREATED 2 SUBMIT_OUTCOME_COMMENTED 3 SUBMIT_OUTCOME_ATTACHED 4 SUBMIT_OUTCOME_FOLLOW_UP 5 SUBMIT_OUTCOME_REFUSED 6 SUBMIT_OUTCOME_IGNORED
enum grpc.health.v1.HealthCheckResponse.ServingStatus 0 UNKNOWN 1 SERVING 2 NOT_SERVING 3 SERVICE_UNKNOWN
message NamedValue
message Requester
message Visitor
message Spam
message CaseLink
message Escalation
message ArticleReference
message ArticleUse
message EscalationTarget
message ExternalWait
message Survey
message Sender
message Review
message Case
message Mention
message ScheduledReply
message LiveChat
message PhoneCall
message HelpCall
message Draft
message LastMessage
message Delivery
message Attachment
message Author
message Entry
message ChatLine
message Receipt
message ErrorDetail
message BackupTarget
message CreateBackupRequest
message RescueFileRequest
message BackupRequest
message BackupDrill
message BackupProblem
message BackupStatus
message OpenRequest
message OpenResponse
message Brand
message SetLogoRequest
message GetLogoRequest
message Logo
message Problem
message SavedView
message PutViewRequest
message RemoveViewRequest
message ListViewsRequest
message ListViewsResponse
message CountedView
message Principal
message MeRequest
message PutPrincipalRequest
message HereRequest
message HereResponse
message SetPresenceRequest
message ChangesRequest
message ChangesResponse
message DirectoryChange
message FieldChange
message VerifyChangesRequest
message VerifyChangesResponse
message RestoreRequest
message NameRequest
message DirectoryReceipt
message ListDirectoryRequest
message ListPrincipalsResponse
message Team
message PutTeamRequest
message ListTeamsResponse
message Queue
message Reply
message MacroSteps
message PutReplyRequest
message ListRepliesResponse
message Widget
message PutWidgetRequest
message ListWidgetsResponse
message CustomField
message PutFieldRequest
message ListFieldsResponse
message BlockedSender
message BlockedSenderRequest
message ListBlockedSendersResponse
message NewSigningKeyRequest
message NewSigningKeyResponse
message BoardRequest
message BoardResponse
message BoardAgent
message BoardLine
message PutQueueRequest
message ListQueuesResponse
message IssueTokenRequest
message IssueTokenResponse
message InviteRequest
message InviteResponse
message SignInRequest
message SignInResponse
message SignOutRequest
message RotateTokenKeyRequest
message Token
message ListTokensResponse
message SetupProgress
message SetPreferencesRequest
message Trigger
message ListTriggersRequest
message ListTriggersResponse
message PutTriggerRequest
message TestTriggerRequest
message TestTriggerResponse
message TriggerMatch
message Webhook
message WebhookEvent
message WebhookChange
message WebhookDelivery
message ListWebhooksRequest
message ListWebhooksResponse
message PutWebhookRequest
message WebhookRequest
message WebhookSecretRequest
message WebhookSecretResponse
message TestWebhookResponse
message WebhookDeliveries
message SkipEventRequest
message ReportRequest
message CaseReport
message Figures
message Durations
message ReportCasesRequest
message ReportCasesResponse
message CountedCase
message Customer
message CustomerEvent
message CustomerNote
message CustomerMerge
message GetCustomerRequest
message CustomerResponse
message FindCustomersRequest
message FindCustomersResponse
message ListCustomersRequest
message ListCustomersResponse
message ListedCustomer
message ChangeCustomerRequest
message MergeCustomersRequest
message UndoCustomerMergeRequest
message CustomerReceipt
message EraseCustomerRequest
message CustomerErasure
message SearchRequest
message SearchResponse
message SearchHit
message Passage
message TextRun
message CreateRequest
message ExecuteRequest
message EmptyAction
message ScheduleAction
message SendScheduledAction
message CancelScheduledAction
message RedactAction
message PreviewRedactionRequest
message RedactionPreview
message RedactionExcerpt
message SplitAction
message MergeAction
message UndoMergeAction
message TakeAction
message TextAction
message TagAction
message QuestionAction
message ReasonAction
message AgentAction
message QueueAction
message EscalateAction
message ParkAction
message SolutionAction
message UpdateAction
message GetRequest
message MarkSeenRequest
message ChatResponse
message MentionableRequest
message MentionableResponse
message ReadMentionRequest
message ReadMentionResponse
message ListRequest
message CountRequest
message CountResponse
message MailsRequest
message MailsResponse
message RetryMailsRequest
message RetryMailsResponse
message PreviewEmailRequest
message EmailPreview
message LookersResponse
message ListResponse
message ListReach
message HistoryRequest
message HistoryResponse
message VerifyRequest
message VerifyResponse
message GetRawRequest
message GetRawResponse
message WatchRequest
message WatchEvent
message WatchPlace
message DeskRequest
message DeskResponse
message WritingAids
message QueueCount
message ForwardAction
message UploadRequest
message UploadResponse
message GetFileRequest
message GetFileResponse
message Mailbox
message InboxCounts
message ImportMailboxRequest
message MailProvider
message ListMailboxesRequest
message ListMailboxesResponse
message PutMailboxRequest
message PutMailboxResponse
message AuthorizeRequest
message PutProviderRequest
message TestMailboxRequest
message TestMailboxResponse
message TestStep
message WelcomeRequest
message WelcomeResponse
message SetUpRequest
message RequestLinkRequest
message RequestLinkResponse
message DescribeLinkRequest
message LinkAccount
message OpenLinkRequest
message SignInToken
message SuggestRequest
message Suggestions
message Suggestion
message EvaluateRequest
message KnownQuestion
message EvaluateResponse
message QuestionOutcome
message DraftRequest
message SummarizeRequest
message ModelText
message TextPart
message DraftSource
message TestEndpointsRequest
message TestEndpointsResponse
message EndpointTest
message AssistantReportRequest
message AssistantListRequest
message AssistantReport
message HandOverCount
message ArticleCounts
message ArticleCountsResponse
message AssistedCasesRequest
message AssistedCasesResponse
message OpenQuestionsResponse
message QuestionGroup
message OpenQuestion
message StatusRequest
message NodeStatus
message GroupStatus
message StatusResponse
message ClockStep
message JudgeClockRequest
message JudgeClockResponse
message GetSettingsRequest
message Setting
message GetSettingsResponse
message SetSettingRequest
message SetSettingResponse
message SetSettingsRequest
message ChecksumsRequest
message ShardChecksum
message ChecksumsResponse
message VerifyReplicasRequest
message VerifyReplicasResponse
message DrainNodeRequest
message DrainNodeResponse
message DecommissionRequest
message ReadmitRequest
message DecommissionResponse
message NightsRequest
message Night
message NightsResponse
message LoadRequest
message GroupLoad
message MemberLag
message LoadResponse
message UpgradeRequest
message UpgradeResponse
message ListPublicArticlesRequest
message SearchPublicArticlesRequest
message ReadPublicArticleRequest
message PublicArticles
message PublicArticle
message SubmitRequest
message SubmitResponse
message RefusedRequest
message RefusedMail
message RefusedResponse
message SamplesRequest
message ListSamplesRequest
message SamplesResponse
message Article
message GetArticleRequest
message ListArticlesRequest
message ListArticlesResponse
message ArticleVersionsRequest
message ArticleVersionsResponse
message PutArticleRequest
message AddQuestionRequest
message ArticleReceipt
message DescribeWidgetRequest
message WidgetFacts
message WidgetButtonsRequest
message WidgetButtons
message WidgetButton
message BeginRequest
message ResumeChatRequest
message EndChatRequest
message EndChatResponse
message UploadPermit
message SendLineRequest
message VisitorReceipt
message grpc.health.v1.HealthCheckRequest
message grpc.health.v1.HealthCheckResponse
field NamedValue 1 name name string plain
field NamedValue 2 value value string plain
field Requester 1 principal principal string plain
field Requester 2 name name string plain
field Requester 3 address address string plain
field Requester 4 phone phone string plain
field Visitor 1 widget widget string plain
field Visitor 2 signed_as signedAs string plain
field Visitor 3 awaits_title awaitsTitle bool plain
field Spam 1 reason reason SpamReason plain
field Spam 2 source source string plain
field CaseLink 1 kind kind LinkKind plain
field CaseLink 2 case_id caseId string plain
field CaseLink 3 entry entry uint64 plain
field CaseLink 330 number number uint64 plain
field Escalation 1 by by string plain
field Escalation 2 reason reason string plain
field Escalation 3 target target EscalationTarget plain
field Escalation 190 cause cause HandOverReason optional
field ArticleReference 1 id id string plain
field ArticleReference 2 title title string plain
field ArticleReference 3 version version uint64 plain
field ArticleUse 1 article article ArticleReference optional
field ArticleUse 2 offered offered ArticleReference repeated
field ArticleUse 3 suggested suggested string repeated
field ArticleUse 5 scoring scoring Scoring optional
field EscalationTarget 1 queue queue string optional target
field EscalationTarget 2 team team string optional target
field EscalationTarget 3 supervisor supervisor bool optional target
field ExternalWait 1 party party string plain
field ExternalWait 2 reason reason string plain
field Survey 1 rating rating uint32 plain
field Survey 2 text text string plain
field Sender 1 address address string plain
field Sender 2 kind kind SenderKind plain
field Review 1 mark mark uint32 plain
field Review 2 remarks remarks string plain
field Case 1 id id string plain
field Case 2 version version uint64 plain
field Case 3 status status CaseStatus plain
field Case 4 title title string plain
field Case 5 requester requester Requester plain
field Case 6 channel channel Channel plain
field Case 7 channel_info channelInfo NamedValue repeated
field Case 8 created_at createdAt int64 plain
field Case 9 updated_at updatedAt int64 plain
field Case 10 owner owner string plain
field Case 11 queue queue string plain
field Case 12 team team string plain
field Case 13 priority priority Priority plain
field Case 14 tags tags string repeated
field Case 15 fields fields NamedValue repeated
field Case 16 links links CaseLink repeated
field Case 17 escalation escalation Escalation optional
field Case 18 parked_reason parkedReason string plain
field Case 19 external_wait externalWait ExternalWait optional
field Case 20 resolved_at resolvedAt int64 plain
field Case 21 due_at dueAt int64 plain
field Case 22 closed_at closedAt int64 plain
field Case 23 archived_at archivedAt int64 plain
field Case 24 reopen_count reopenCount uint32 plain
field Case 25 survey survey Survey optional
field Case 26 entry_count entryCount uint64 plain
field Case 27 first_response_at firstResponseAt int64 plain
field Case 28 deliveries deliveries Delivery repeated
field Case 29 last_message lastMessage LastMessage optional
field Case 30 actions actions string repeated
field Case 31 answers_to answersTo string plain
field Case 32 answer_due answerDue int64 plain
field Case 33 solution_due solutionDue int64 plain
field Case 34 waits_for_customer waitsForCustomer bool plain
field Case 40 queued_at queuedAt int64 plain
field Case 41 draft draft Draft optional
field Case 42 turn turn uint32 plain
field Case 44 copies copies string repeated
field Case 45 no_way noWay bool plain
field Case 46 unread unread bool plain
field Case 50 no_answer noAnswer bool plain
field Case 54 help_calls helpCalls HelpCall repeated
field Case 55 senders senders Sender repeated
field Case 56 review review Review optional
field Case 70 stage stage WorkStage plain
field Case 71 owner_name ownerName string plain
field Case 80 is_sample isSample bool plain
field Case 81 spam spam Spam optional
field Case 90 visitor visitor Visitor optional
field Case 95 chat chat LiveChat optional
field Case 105 call call PhoneCall optional
field Case 106 call_count callCount uint32 plain
field Case 107 needs_call_back needsCallBack bool plain
field Case 140 is_merged isMerged bool plain
field Case 150 scheduled_reply scheduledReply ScheduledReply optional
field Case 240 mentions mentions Mention repeated
field Case 310 is_rejected isRejected bool plain
field Case 320 ranked_at rankedAt int64 plain
field Case 330 number number uint64 plain
field Case 340 is_unverified isUnverified bool plain
field Case 420 url url string plain
field Mention 1 name name string plain
field Mention 2 by by string plain
field Mention 3 entry entry uint64 plain
field Mention 4 at at int64 plain
field ScheduledReply 1 entry entry uint64 plain
field ScheduledReply 2 author author string plain
field ScheduledReply 3 send_at sendAt int64 plain
field ScheduledReply 4 is_draft isDraft bool plain
field ScheduledReply 5 hold_reason holdReason HoldReason plain
field ScheduledReply 6 resolves resolves bool plain
field ScheduledReply 7 keep_open keepOpen bool plain
field ScheduledReply 8 message message Entry optional
field LiveChat 1 widget widget string plain
field LiveChat 2 is_live isLive bool plain
field LiveChat 3 seen_through seenThrough uint64 plain
field LiveChat 4 has_left hasLeft bool plain
field LiveChat 340 has_address hasAddress bool plain
field PhoneCall 1 id id string plain
field PhoneCall 2 is_outbound isOutbound bool plain
field PhoneCall 3 state state CallState plain
field PhoneCall 4 started_at startedAt int64 plain
field PhoneCall 5 answered_at answeredAt int64 plain
field PhoneCall 6 ended_at endedAt int64 plain
field PhoneCall 7 agent agent string plain
field PhoneCall 8 answering_number answeringNumber string plain
field PhoneCall 9 has_voicemail hasVoicemail bool plain
field HelpCall 1 reason reason HelpReason plain
field HelpCall 2 since since int64 plain
field Draft 1 text text string plain
field Draft 2 by by string plain
field Draft 3 at at int64 plain
field LastMessage 1 text text string plain
field LastMessage 2 from from string plain
field LastMessage 3 customers customers bool plain
field LastMessage 4 at at int64 plain
field LastMessage 5 from_name fromName string plain
field Delivery 1 entry entry uint64 plain
field Delivery 2 tries tries uint32 plain
field Delivery 3 next_at nextAt int64 plain
field Delivery 4 problem problem string plain
field Delivery 5 case_id caseId string plain
field Delivery 6 since since int64 plain
field Delivery 7 copy copy uint32 plain
field Attachment 1 file_name fileName string plain
field Attachment 2 media_type mediaType string plain
field Attachment 3 byte_count byteCount uint64 plain
field Attachment 4 sha256 sha256 bytes plain
field Attachment 145 is_redacted isRedacted bool plain
field Attachment 420 url url string plain
field Author 1 type type AuthorType plain
field Author 2 id id string plain
field Author 3 name name string plain
field Author 4 email email string plain
field Author 5 by_link byLink bool plain
field Entry 1 number number uint64 plain
field Entry 2 version version uint64 plain
field Entry 3 kind kind EntryKind plain
field Entry 4 at at int64 plain
field Entry 6 role role Role plain
field Entry 7 action action string plain
field Entry 8 staff_only staffOnly bool plain
field Entry 9 text text string plain
field Entry 10 field field string plain
field Entry 11 old_value oldValue string plain
field Entry 12 new_value newValue string plain
field Entry 13 attachments attachments Attachment repeated
field Entry 14 interaction interaction NamedValue repeated
field Entry 15 has_raw hasRaw bool plain
field Entry 26 chat chat ChatLine repeated
field Entry 27 html html string plain
field Entry 28 arrived_at arrivedAt int64 plain
field Entry 95 reply_state replyState ReplyState plain
field Entry 105 call call PhoneCall optional
field Entry 145 is_redacted isRedacted bool plain
field Entry 190 articles articles ArticleUse optional
field Entry 191 hand_over handOver HandOverReason plain
field Entry 205 plain_text plainText string optional
field Entry 330 other_number otherNumber uint64 plain
field Entry 340 is_unverified isUnverified bool plain
field Entry 420 author author Author plain
field Entry 421 entry entry uint64 plain
field Entry 422 attachment attachment uint32 plain
field Entry 423 channel channel Channel plain
field Entry 424 message_id messageId string plain
field Entry 425 to to string repeated
field Entry 426 cc cc string repeated
field Entry 427 bcc bcc string repeated
field Entry 428 sender_verified senderVerified bool optional
field Entry 429 is_reply isReply bool optional
field Entry 430 mentioned mentioned string repeated
field Entry 431 not_mentioned notMentioned string repeated
field ChatLine 1 at at int64 plain
field ChatLine 2 name name string plain
field ChatLine 3 role role Role plain
field ChatLine 4 text text string plain
field Receipt 1 case_id caseId string plain
field Receipt 2 version version uint64 plain
field Receipt 3 status status CaseStatus plain
field Receipt 4 owner owner string plain
field Receipt 5 at at int64 plain
field Receipt 6 idempotency_key idempotencyKey string plain
field Receipt 7 blocked_sender blockedSender string plain
field Receipt 8 unblocked_sender unblockedSender string plain
field Receipt 240 not_mentioned notMentioned string repeated
field Receipt 330 number number uint64 plain
field ErrorDetail 1 kind kind string plain
field ErrorDetail 2 field field string plain
field ErrorDetail 3 current_version currentVersion uint64 plain
field ErrorDetail 4 outcome_unknown outcomeUnknown bool plain
field ErrorDetail 5 refused refused bool plain
field ErrorDetail 6 leader leader string plain
field ErrorDetail 7 retry_after_ms retryAfterMs uint32 plain
field ErrorDetail 20 limit limit uint32 plain
field BackupTarget 1 location location string plain
field BackupTarget 2 endpoint endpoint string plain
field BackupTarget 3 region region string plain
field BackupTarget 4 access_key accessKey string plain
field CreateBackupRequest 1 target target BackupTarget plain
field CreateBackupRequest 2 secret secret string plain
field CreateBackupRequest 3 key key string plain
field CreateBackupRequest 4 keep keep int64 plain
field CreateBackupRequest 5 encrypt encrypt bool optional
field CreateBackupRequest 6 session_token sessionToken string plain
field RescueFileRequest 1 content content string plain
field BackupDrill 1 started_at startedAt int64 plain
field BackupDrill 2 finished_at finishedAt int64 plain
field BackupDrill 3 shards shards uint32 plain
field BackupDrill 4 cases cases uint64 plain
field BackupDrill 5 problem problem string plain
field BackupDrill 6 found_damage foundDamage bool plain
field BackupDrill 7 completed completed string plain
field BackupProblem 1 node node uint64 plain
field BackupProblem 2 reason reason string plain
field BackupStatus 1 target target BackupTarget optional
field BackupStatus 2 encrypted encrypted bool plain
field BackupStatus 3 keep keep int64 plain
field BackupStatus 4 requested_at requestedAt int64 plain
field BackupStatus 5 groups groups uint32 plain
field BackupStatus 6 groups_copied groupsCopied uint32 plain
field BackupStatus 7 restorable_from restorableFrom int64 plain
field BackupStatus 8 restorable_until restorableUntil int64 plain
field BackupStatus 9 problems problems BackupProblem repeated
field BackupStatus 10 drill_requested_at drillRequestedAt int64 plain
field BackupStatus 11 drill drill BackupDrill plain
field BackupStatus 12 verified_at verifiedAt int64 plain
field BackupStatus 13 gap_from gapFrom int64 plain
field BackupStatus 14 gap_until gapUntil int64 plain
field BackupStatus 15 damaged_before damagedBefore int64 plain
field BackupStatus 20 lost_files lostFiles string repeated
field OpenRequest 1 dry_run dryRun bool plain
field OpenRequest 2 send_waiting sendWaiting bool plain
field OpenResponse 1 stage stage RestoreStage plain
field OpenResponse 2 restored_to restoredTo int64 plain
field OpenResponse 3 waiting_mails waitingMails uint64 plain
field OpenResponse 4 new_mails newMails uint64 plain
field OpenResponse 5 held_timers heldTimers uint64 plain
field OpenResponse 6 mailboxes mailboxes string repeated
field Brand 1 color color string plain
field Brand 2 logo logo string plain
field Brand 3 website website string plain
field SetLogoRequest 1 idempotency_key idempotencyKey string plain
field SetLogoRequest 2 content content bytes plain
field Logo 1 path path string plain
field Logo 2 media_type mediaType string plain
field Logo 3 content content bytes plain
field Problem 1 kind kind ProblemKind optional
field Problem 2 subject subject string plain
field Problem 3 node node uint64 plain
field Problem 4 reason reason string plain
field SavedView 1 name name string plain
field SavedView 2 shared shared bool plain
field SavedView 3 statuses statuses CaseStatus repeated
field SavedView 4 priority priority Priority optional
field SavedView 5 queue queue string plain
field SavedView 6 owner owner string plain
field SavedView 7 tag tag string plain
field SavedView 8 channel channel Channel optional
field SavedView 9 words words string plain
field SavedView 10 order order ListOrder optional
field PutViewRequest 1 idempotency_key idempotencyKey string plain
field PutViewRequest 2 view view SavedView plain
field PutViewRequest 3 only_new onlyNew bool plain
field PutViewRequest 4 replaces replaces string plain
field RemoveViewRequest 1 idempotency_key idempotencyKey string plain
field RemoveViewRequest 2 name name string plain
field RemoveViewRequest 3 shared shared bool plain
field ListViewsResponse 1 views views SavedView repeated
field CountedView 1 view view SavedView plain
field CountedView 2 count count uint64 optional
field Principal 1 name name string plain
field Principal 2 role role Role plain
field Principal 3 display_name displayName string plain
field Principal 4 teams teams string repeated
field Principal 5 queues queues string repeated
field Principal 6 addresses addresses string repeated
field Principal 7 phones phones string repeated
field Principal 8 presence presence Presence plain
field Principal 9 only_case onlyCase string plain
field Principal 10 maximum maximum uint32 plain
field Principal 11 skills skills string repeated
field Principal 12 centre centre string plain
field Principal 20 draft_key draftKey bytes plain
field Principal 21 takes_cases takesCases bool plain
field Principal 22 switched_by switchedBy string plain
field Principal 23 switched_at switchedAt int64 plain
field Principal 24 restore_stage restoreStage RestoreStage plain
field Principal 30 problems problems Problem repeated
field Principal 50 admin admin bool plain
field Principal 51 email email string plain
field Principal 52 session_renewed_until sessionRenewedUntil int64 plain
field Principal 80 setup setup SetupProgress optional
field Principal 226 signature signature string plain
field Principal 232 brand brand Brand optional
field Principal 240 email_notifications emailNotifications bool plain
field Principal 241 language language string plain
field PutPrincipalRequest 1 idempotency_key idempotencyKey string plain
field PutPrincipalRequest 2 principal principal Principal plain
field PutPrincipalRequest 3 only_new onlyNew bool plain
field PutPrincipalRequest 4 directory_version directoryVersion uint64 plain
field HereRequest 1 case_id caseId string plain
field SetPresenceRequest 1 idempotency_key idempotencyKey string plain
field SetPresenceRequest 2 name name string plain
field SetPresenceRequest 3 presence presence Presence plain
field ChangesRequest 2 page_size pageSize uint32 plain
field ChangesRequest 3 page_token pageToken string plain
field ChangesResponse 1 changes changes DirectoryChange repeated
field ChangesResponse 2 next_page_token nextPageToken string plain
field DirectoryChange 1 number number uint64 plain
field DirectoryChange 2 at at int64 plain
field DirectoryChange 3 by by string plain
field DirectoryChange 4 role role Role plain
field DirectoryChange 5 origin origin string plain
field DirectoryChange 6 subject subject string plain
field DirectoryChange 7 name name string plain
field DirectoryChange 8 fields fields FieldChange repeated
field DirectoryChange 9 removed removed bool plain
field DirectoryChange 75 added added bool plain
field DirectoryChange 76 display_name displayName string plain
field DirectoryChange 77 token token Token optional
field FieldChange 1 name name string plain
field FieldChange 2 before before string plain
field FieldChange 3 after after string plain
field VerifyChangesResponse 1 count count uint64 plain
field VerifyChangesResponse 2 head head bytes plain
field VerifyChangesResponse 3 broken broken uint64 plain
field RestoreRequest 1 idempotency_key idempotencyKey string plain
field RestoreRequest 2 subject subject string plain
field RestoreRequest 3 name name string plain
field NameRequest 1 idempotency_key idempotencyKey string plain
field NameRequest 2 name name string plain
field DirectoryReceipt 1 directory_version directoryVersion uint64 plain
field ListDirectoryRequest 1 after after string plain
field ListDirectoryRequest 2 page_size pageSize uint32 plain
field ListPrincipalsResponse 1 principals principals Principal repeated
field ListPrincipalsResponse 2 more more bool plain
field ListPrincipalsResponse 3 directory_version directoryVersion uint64 plain
field Team 1 name name string plain
field Team 2 display_name displayName string plain
field PutTeamRequest 1 idempotency_key idempotencyKey string plain
field PutTeamRequest 2 team team Team plain
field PutTeamRequest 3 only_new onlyNew bool plain
field PutTeamRequest 4 directory_version directoryVersion uint64 plain
field ListTeamsResponse 1 teams teams Team repeated
field ListTeamsResponse 2 more more bool plain
field ListTeamsResponse 3 directory_version directoryVersion uint64 plain
field Queue 1 name name string plain
field Queue 2 team team string plain
field Queue 3 display_name displayName string plain
field Queue 4 addresses addresses string repeated
field Queue 5 keep_open keepOpen bool plain
field Queue 6 acknowledges acknowledges bool optional
field Queue 7 signature signature string plain
field Queue 8 skills skills string repeated
field Queue 9 offer_time offerTime string plain
field Queue 10 ai_first aiFirst bool plain
field Queue 11 service_levels serviceLevels string repeated
field Queue 12 hours hours string plain
field Queue 13 holidays holidays string repeated
field Queue 14 zone zone string plain
field Queue 15 calls_for_help callsForHelp bool optional
field Queue 16 absent_time absentTime string plain
field Queue 20 ai_sends_unseen aiSendsUnseen bool plain
field Queue 21 remind_after remindAfter string plain
field Queue 22 reminder reminder string plain
field Queue 23 silence_after silenceAfter string plain
field Queue 26 helpers helpers string repeated
field Queue 170 ai_agent aiAgent bool plain
field Queue 310 chats_only chatsOnly bool plain
field Queue 320 acknowledgement acknowledgement string plain
field Reply 1 name name string plain
field Reply 2 text text string plain
field Reply 3 steps steps MacroSteps plain
field MacroSteps 1 add_tags addTags string repeated
field MacroSteps 2 remove_tags removeTags string repeated
field MacroSteps 3 priority priority Priority optional
field MacroSteps 4 queue queue string plain
field MacroSteps 5 status status CaseStatus optional
field PutReplyRequest 1 idempotency_key idempotencyKey string plain
field PutReplyRequest 2 reply reply Reply plain
field PutReplyRequest 3 only_new onlyNew bool plain
field PutReplyRequest 4 directory_version directoryVersion uint64 plain
field ListRepliesResponse 1 replies replies Reply repeated
field ListRepliesResponse 2 more more bool plain
field ListRepliesResponse 3 directory_version directoryVersion uint64 plain
field Widget 1 name name string plain
field Widget 2 queue queue string plain
field Widget 3 sites sites string repeated
field Widget 5 greeting greeting string plain
field Widget 6 privacy_link privacyLink string plain
field Widget 7 key_made_at keyMadeAt int64 plain
reserved Widget colour colour
field PutWidgetRequest 1 idempotency_key idempotencyKey string plain
field PutWidgetRequest 2 widget widget Widget plain
field PutWidgetRequest 3 only_new onlyNew bool plain
field PutWidgetRequest 4 directory_version directoryVersion uint64 plain
field ListWidgetsResponse 1 widgets widgets Widget repeated
field ListWidgetsResponse 2 more more bool plain
field ListWidgetsResponse 3 directory_version directoryVersion uint64 plain
field CustomField 1 name name string plain
field CustomField 2 display_name displayName string plain
field CustomField 3 kind kind FieldKind plain
field CustomField 4 choices choices string repeated
field CustomField 5 position position uint32 plain
field PutFieldRequest 1 idempotency_key idempotencyKey string plain
field PutFieldRequest 2 field field CustomField plain
field PutFieldRequest 3 only_new onlyNew bool plain
field PutFieldRequest 4 directory_version directoryVersion uint64 plain
field ListFieldsResponse 1 fields fields CustomField repeated
field ListFieldsResponse 2 more more bool plain
field ListFieldsResponse 3 directory_version directoryVersion uint64 plain
field BlockedSender 1 name name string plain
field BlockedSender 2 blocked_at blockedAt int64 plain
field BlockedSender 3 blocked_by blockedBy string plain
field BlockedSender 4 case_id caseId string plain
field BlockedSenderRequest 1 idempotency_key idempotencyKey string plain
field BlockedSenderRequest 2 sender sender string plain
field ListBlockedSendersResponse 1 senders senders BlockedSender repeated
field ListBlockedSendersResponse 2 more more bool plain
field ListBlockedSendersResponse 3 directory_version directoryVersion uint64 plain
field NewSigningKeyRequest 1 widget widget string plain
field NewSigningKeyResponse 1 key key string plain
field BoardResponse 1 agents agents BoardAgent repeated
field BoardResponse 2 lines lines BoardLine repeated
field BoardAgent 1 name name string plain
field BoardAgent 2 presence presence Presence plain
field BoardAgent 3 in_hand inHand uint32 plain
field BoardAgent 4 maximum maximum uint32 plain
field BoardLine 1 queue queue string plain
field BoardLine 2 team team string plain
field BoardLine 3 waiting waiting uint32 plain
field BoardLine 4 oldest_at oldestAt int64 plain
field BoardLine 5 obstacle obstacle Obstacle plain
field PutQueueRequest 1 idempotency_key idempotencyKey string plain
field PutQueueRequest 2 queue queue Queue plain
field PutQueueRequest 3 only_new onlyNew bool plain
field PutQueueRequest 4 directory_version directoryVersion uint64 plain
field ListQueuesResponse 1 queues queues Queue repeated
field ListQueuesResponse 2 more more bool plain
field ListQueuesResponse 3 directory_version directoryVersion uint64 plain
field IssueTokenRequest 1 idempotency_key idempotencyKey string plain
field IssueTokenRequest 2 principal principal string plain
field IssueTokenRequest 3 lifetime lifetime string plain
field IssueTokenRequest 4 signs_in_once signsInOnce bool plain
field IssueTokenRequest 5 name name string plain
field IssueTokenResponse 1 token_id tokenId string plain
field IssueTokenResponse 2 secret secret string plain
field IssueTokenResponse 3 expires_at expiresAt int64 plain
field InviteRequest 1 name name string plain
field InviteRequest 2 language language string plain
field InviteRequest 3 without_email withoutEmail bool plain
field InviteResponse 1 emailed emailed bool plain
field InviteResponse 2 obstacle obstacle EmailObstacle plain
field InviteResponse 3 secret secret string plain
field InviteResponse 4 link link string plain
field InviteResponse 5 expires_at expiresAt int64 plain
field SignInRequest 1 idempotency_key idempotencyKey string plain
field SignInResponse 1 secret secret string plain
field SignInResponse 2 expires_at expiresAt int64 plain
field SignOutRequest 1 idempotency_key idempotencyKey string plain
field RotateTokenKeyRequest 1 idempotency_key idempotencyKey string plain
field Token 1 token_id tokenId string plain
field Token 2 principal principal string plain
field Token 3 created_at createdAt int64 plain
field Token 4 expires_at expiresAt int64 plain
field Token 5 revoked revoked bool plain
field Token 6 kind kind TokenKind plain
field Token 7 name name string plain
field ListTokensResponse 1 tokens tokens Token repeated
field ListTokensResponse 2 more more bool plain
field ListTokensResponse 3 directory_version directoryVersion uint64 plain
field SetupProgress 1 mailbox mailbox bool plain
field SetupProgress 2 signature signature bool plain
field SetupProgress 3 public_address publicAddress bool plain
field SetupProgress 4 hours hours bool plain
field SetupProgress 5 sla sla bool plain
field SetupProgress 6 teammates teammates bool plain
field SetupProgress 7 backup backup bool plain
field SetupProgress 8 chat chat bool plain
field SetupProgress 9 form form bool plain
field SetupProgress 10 articles articles bool plain
field SetPreferencesRequest 1 idempotency_key idempotencyKey string plain
field SetPreferencesRequest 2 display_name displayName string optional
field SetPreferencesRequest 3 signature signature string optional
field SetPreferencesRequest 4 language language string optional
field SetPreferencesRequest 5 email_notifications emailNotifications bool optional
field SetPreferencesRequest 6 name name string plain
field Trigger 1 name name string plain
field Trigger 2 position position uint32 plain
field Trigger 3 disabled disabled bool plain
field Trigger 10 from from string repeated
field Trigger 11 to to string repeated
field Trigger 12 channels channels Channel repeated
field Trigger 13 words words string repeated
field Trigger 14 header header string plain
field Trigger 15 header_value headerValue string plain
field Trigger 16 companies companies string repeated
field Trigger 17 outside_hours outsideHours bool plain
field Trigger 30 queue queue string plain
field Trigger 31 priority priority Priority optional
field Trigger 32 tags tags string repeated
field Trigger 33 fields fields NamedValue repeated
field Trigger 34 acknowledgement acknowledgement string plain
field Trigger 35 no_acknowledgement noAcknowledgement bool plain
field Trigger 36 no_ai_agent noAiAgent bool plain
field Trigger 37 trash trash bool plain
field ListTriggersResponse 1 triggers triggers Trigger repeated
field ListTriggersResponse 2 directory_version directoryVersion uint64 plain
field PutTriggerRequest 1 idempotency_key idempotencyKey string plain
field PutTriggerRequest 2 trigger trigger Trigger plain
field PutTriggerRequest 3 only_new onlyNew bool plain
field PutTriggerRequest 4 directory_version directoryVersion uint64 plain
field TestTriggerRequest 1 trigger trigger Trigger plain
field TestTriggerResponse 1 matches matches TriggerMatch repeated
field TestTriggerResponse 2 tested tested uint32 plain
field TriggerMatch 1 case_id caseId string plain
field TriggerMatch 2 title title string plain
field TriggerMatch 3 from from string plain
field TriggerMatch 4 created_at createdAt int64 plain
field TriggerMatch 5 number number uint64 plain
field Webhook 1 name name string plain
field Webhook 2 url url string plain
field Webhook 3 principal principal string plain
field Webhook 4 events events string repeated
field Webhook 5 text_only textOnly bool plain
field Webhook 6 paused paused bool plain
field Webhook 7 problem problem string plain
field Webhook 8 secret_renewed_at secretRenewedAt int64 plain
field Webhook 9 last_skipped lastSkipped string plain
field WebhookEvent 1 id id string plain
field WebhookEvent 2 type type string plain
field WebhookEvent 3 timestamp timestamp string plain
field WebhookEvent 4 text text string plain
field WebhookEvent 5 data data WebhookChange plain
field WebhookChange 1 case_id caseId string plain
field WebhookChange 2 version version uint64 plain
field WebhookChange 3 types types string repeated
field WebhookChange 4 action action string plain
field WebhookChange 5 actor actor string plain
field WebhookChange 6 status status CaseStatus plain
field WebhookChange 7 url url string plain
field WebhookChange 8 record case Case optional
field WebhookChange 9 entries entries Entry repeated
field WebhookChange 10 truncated truncated bool plain
field WebhookChange 330 number number uint64 plain
field WebhookDelivery 1 event_id eventId string plain
field WebhookDelivery 2 type type string plain
field WebhookDelivery 3 case_id caseId string plain
field WebhookDelivery 4 at at int64 plain
field WebhookDelivery 5 attempt attempt uint32 plain
field WebhookDelivery 6 status status uint32 plain
field WebhookDelivery 7 problem problem string plain
field WebhookDelivery 330 case_number caseNumber uint64 plain
field ListWebhooksResponse 1 webhooks webhooks Webhook repeated
field PutWebhookRequest 1 idempotency_key idempotencyKey string plain
field PutWebhookRequest 2 webhook webhook Webhook plain
field PutWebhookRequest 3 only_new onlyNew bool plain
field PutWebhookRequest 4 directory_version directoryVersion uint64 plain
field WebhookRequest 1 name name string plain
field WebhookSecretRequest 1 name name string plain
field WebhookSecretRequest 2 renew renew bool plain
field WebhookSecretResponse 1 secret secret string plain
field TestWebhookResponse 1 delivery delivery WebhookDelivery plain
field WebhookDeliveries 1 latest latest WebhookDelivery repeated
field WebhookDeliveries 2 failing failing WebhookDelivery repeated
field WebhookDeliveries 3 waiting waiting uint64 plain
field SkipEventRequest 1 idempotency_key idempotencyKey string plain
field SkipEventRequest 2 name name string plain
field SkipEventRequest 3 event_id eventId string plain
field ReportRequest 1 first_day firstDay string plain
field ReportRequest 2 last_day lastDay string plain
field ReportRequest 3 days days uint32 plain
field ReportRequest 4 interval interval ReportInterval plain
field ReportRequest 5 by by FigurePart plain
field ReportRequest 6 queue queue string plain
field ReportRequest 7 team team string plain
field ReportRequest 8 agent agent string plain
field ReportRequest 9 channel channel Channel plain
field ReportRequest 10 tag tag string plain
field ReportRequest 11 series_by seriesBy FigurePart repeated
field CaseReport 1 first_day firstDay string plain
field CaseReport 2 last_day lastDay string plain
field CaseReport 3 zone zone string plain
field CaseReport 4 interval interval ReportInterval plain
field CaseReport 5 total total Figures plain
field CaseReport 6 series series Figures repeated
field CaseReport 7 groups groups Figures repeated
field CaseReport 8 busiest_hours busiestHours uint64 repeated
field CaseReport 9 now now Figures plain
field Figures 1 day day string plain
field Figures 2 queue queue string plain
field Figures 3 team team string plain
field Figures 4 agent agent string plain
field Figures 5 channel channel Channel plain
field Figures 6 created created uint64 plain
field Figures 7 resolved resolved uint64 plain
field Figures 8 closed closed uint64 plain
field Figures 9 reopened reopened uint64 plain
field Figures 10 solved_at_once solvedAtOnce uint64 plain
field Figures 11 surveys surveys uint64 plain
field Figures 12 ratings ratings uint64 plain
field Figures 13 first_answer firstAnswer Durations plain
field Figures 14 solution solution Durations plain
field Figures 15 promised promised uint64 plain
field Figures 16 in_time inTime uint64 plain
field Figures 17 waiting waiting uint64 plain
field Figures 18 open open uint64 plain
field Figures 19 pending pending uint64 plain
field Figures 20 thanks thanks uint64 plain
field Figures 21 tag tag string plain
field Figures 22 hour hour uint32 plain
field Figures 23 satisfied satisfied uint64 plain
field Figures 24 replies replies uint64 plain
field Figures 25 missed_calls missedCalls uint64 plain
field Figures 26 reviews reviews uint64 plain
field Figures 27 review_ratings reviewRatings uint64 plain
field Figures 28 first_answer_business firstAnswerBusiness Durations plain
field Figures 29 solution_business solutionBusiness Durations plain
field Figures 190 resolved_by_ai resolvedByAi uint64 plain
field Durations 1 count count uint64 plain
field Durations 2 average_ms averageMs uint64 plain
field Durations 3 median_ms medianMs uint64 plain
field Durations 4 p90_ms p90Ms uint64 plain
field ReportCasesRequest 1 report report ReportRequest plain
field ReportCasesRequest 2 count count ReportCount plain
field ReportCasesRequest 3 without_agent withoutAgent bool plain
field ReportCasesRequest 4 weekday weekday uint32 plain
field ReportCasesRequest 5 hour hour uint32 optional
field ReportCasesRequest 6 occurrence occurrence uint32 plain
field ReportCasesRequest 7 page_size pageSize uint32 plain
field ReportCasesRequest 8 page_token pageToken string plain
field ReportCasesResponse 1 cases cases CountedCase repeated
field ReportCasesResponse 2 next_page_token nextPageToken string plain
field ReportCasesResponse 3 total total uint64 plain
field CountedCase 1 case_id caseId string plain
field CountedCase 2 number number uint64 plain
field CountedCase 3 title title string plain
field CountedCase 4 status status CaseStatus plain
field CountedCase 5 customer customer string plain
field CountedCase 6 is_erased isErased bool plain
field CountedCase 7 at at int64 plain
field CountedCase 8 local_time localTime string plain
field CountedCase 9 queue queue string plain
field CountedCase 10 team team string plain
field CountedCase 11 agent agent string plain
field CountedCase 12 channel channel Channel plain
field CountedCase 13 target target ReportTarget plain
field CountedCase 14 is_met isMet bool plain
field CountedCase 15 rating rating uint32 plain
field CountedCase 16 comment comment string plain
field CountedCase 17 duration_ms durationMs uint64 optional
field CountedCase 18 business_ms businessMs uint64 optional
field Customer 1 id id string plain
field Customer 2 version version uint64 plain
field Customer 3 name name string plain
field Customer 4 company company string plain
field Customer 5 language language string plain
field Customer 6 identities identities string repeated
field Customer 7 addresses addresses string repeated
field Customer 8 phones phones string repeated
field Customer 9 notes notes CustomerNote repeated
field Customer 10 merges merges CustomerMerge repeated
field Customer 11 crm_link crmLink string plain
field Customer 320 profile_name profileName string plain
field Customer 350 history history CustomerEvent repeated
field CustomerEvent 1 field field string plain
field CustomerEvent 2 from from string plain
field CustomerEvent 3 to to string plain
field CustomerEvent 4 by by string plain
field CustomerEvent 5 by_name byName string plain
field CustomerEvent 6 at at int64 plain
field CustomerNote 1 number number uint64 plain
field CustomerNote 2 text text string plain
field CustomerNote 3 by by string plain
field CustomerNote 4 by_name byName string plain
field CustomerNote 5 at at int64 plain
field CustomerMerge 1 number number uint64 plain
field CustomerMerge 2 name name string plain
field CustomerMerge 3 identities identities string repeated
field CustomerMerge 4 by by string plain
field CustomerMerge 5 by_name byName string plain
field CustomerMerge 6 at at int64 plain
field GetCustomerRequest 1 customer customer string plain
field GetCustomerRequest 2 page_size pageSize uint32 plain
field GetCustomerRequest 3 page_token pageToken string plain
field GetCustomerRequest 4 with_deleted withDeleted bool plain
field CustomerResponse 1 customer customer Customer plain
field CustomerResponse 2 cases cases Case repeated
field CustomerResponse 3 next_page_token nextPageToken string plain
field CustomerResponse 4 case_count caseCount uint64 plain
field CustomerResponse 350 other_teams_case_count otherTeamsCaseCount uint64 plain
field FindCustomersRequest 1 words words string plain
field FindCustomersRequest 2 page_size pageSize uint32 plain
field FindCustomersRequest 3 profiles_only profilesOnly bool plain
field FindCustomersRequest 4 page_token pageToken string plain
field FindCustomersResponse 1 customers customers Customer repeated
field FindCustomersResponse 2 next_page_token nextPageToken string plain
field ListCustomersRequest 1 words words string plain
field ListCustomersRequest 2 page_size pageSize uint32 plain
field ListCustomersRequest 3 page_token pageToken string plain
field ListCustomersResponse 1 customers customers ListedCustomer repeated
field ListCustomersResponse 2 next_page_token nextPageToken string plain
field ListedCustomer 1 customer customer Customer plain
field ListedCustomer 2 case_count caseCount uint64 plain
field ListedCustomer 3 last_contact_at lastContactAt int64 plain
field ListedCustomer 4 is_unverified isUnverified bool plain
field ChangeCustomerRequest 1 idempotency_key idempotencyKey string plain
field ChangeCustomerRequest 2 customer customer string plain
field ChangeCustomerRequest 3 expected_version expectedVersion uint64 optional
field ChangeCustomerRequest 4 name name string optional
field ChangeCustomerRequest 5 company company string optional
field ChangeCustomerRequest 6 language language string optional
field ChangeCustomerRequest 7 add_identities addIdentities string repeated
field ChangeCustomerRequest 8 remove_identities removeIdentities string repeated
field ChangeCustomerRequest 9 add_note addNote string plain
field ChangeCustomerRequest 10 remove_note removeNote uint64 plain
field MergeCustomersRequest 1 idempotency_key idempotencyKey string plain
field MergeCustomersRequest 2 customer customer string plain
field MergeCustomersRequest 3 other other string plain
field UndoCustomerMergeRequest 1 idempotency_key idempotencyKey string plain
field UndoCustomerMergeRequest 2 customer customer string plain
field UndoCustomerMergeRequest 3 number number uint64 plain
field CustomerReceipt 1 id id string plain
field CustomerReceipt 2 version version uint64 plain
field EraseCustomerRequest 1 customer customer string plain
field EraseCustomerRequest 2 reason reason string plain
field CustomerErasure 1 customer customer string plain
field CustomerErasure 2 erased erased uint64 plain
field CustomerErasure 3 remaining remaining uint64 plain
field CustomerErasure 4 done done bool plain
field CustomerErasure 5 other_cases otherCases string repeated
field CustomerErasure 6 mailboxes mailboxes string repeated
field CustomerErasure 7 has_backup hasBackup bool plain
field CustomerErasure 8 requesters requesters string repeated
field SearchRequest 1 query query string plain
field SearchRequest 2 page_size pageSize uint32 plain
field SearchRequest 3 page_token pageToken string plain
field SearchResponse 1 hits hits SearchHit repeated
field SearchResponse 2 next_page_token nextPageToken string plain
field SearchResponse 3 searched_since searchedSince int64 plain
field SearchResponse 4 incomplete incomplete bool plain
field SearchResponse 5 indexed_since indexedSince int64 plain
field SearchResponse 6 parts_limited partsLimited bool plain
field SearchResponse 8 unknown_filters unknownFilters string repeated
field SearchResponse 9 customers customers Customer repeated
field SearchResponse 10 words words string plain
field SearchResponse 11 suggested_filters suggestedFilters string repeated
field SearchResponse 12 unsupported unsupported string repeated
field SearchHit 1 record record Case plain
field SearchHit 2 title title TextRun repeated
field SearchHit 3 passages passages Passage repeated
field Passage 1 entry entry uint64 plain
field Passage 2 author author string plain
field Passage 3 staff_only staffOnly bool plain
field Passage 4 text text TextRun repeated
field Passage 5 is_note isNote bool plain
field TextRun 1 text text string plain
field TextRun 2 is_match isMatch bool plain
field CreateRequest 1 idempotency_key idempotencyKey string plain
field CreateRequest 2 title title string plain
field CreateRequest 3 requester requester Requester optional
field CreateRequest 4 channel channel Channel plain
field CreateRequest 5 channel_info channelInfo NamedValue repeated
field CreateRequest 6 message message string plain
field CreateRequest 7 queue queue string plain
field CreateRequest 8 priority priority Priority plain
field CreateRequest 9 tags tags string repeated
field CreateRequest 10 fields fields NamedValue repeated
field CreateRequest 11 links links CaseLink repeated
field CreateRequest 12 as_owner asOwner bool plain
field CreateRequest 13 files files string repeated
field CreateRequest 14 send send bool plain
field CreateRequest 60 copy_to copyTo string repeated
field CreateRequest 61 bcc bcc string repeated
field ExecuteRequest 1 idempotency_key idempotencyKey string plain
field ExecuteRequest 2 case_id caseId string plain
field ExecuteRequest 3 expected_version expectedVersion uint64 optional
field ExecuteRequest 4 copy_to copyTo string repeated
field ExecuteRequest 5 without without string repeated
field ExecuteRequest 6 files files string repeated
field ExecuteRequest 7 only_copy_to onlyCopyTo bool plain
field ExecuteRequest 10 comment comment TextAction optional action
field ExecuteRequest 11 note note TextAction optional action
field ExecuteRequest 12 assign assign AgentAction optional action
field ExecuteRequest 13 accept accept EmptyAction optional action
field ExecuteRequest 14 decline decline ReasonAction optional action
field ExecuteRequest 15 assign_to_me assignToMe TakeAction optional action
field ExecuteRequest 16 escalate escalate EscalateAction optional action
field ExecuteRequest 17 park park ParkAction optional action
field ExecuteRequest 18 request_info requestInfo QuestionAction optional action
field ExecuteRequest 19 wait_for_external waitForExternal ExternalWait optional action
field ExecuteRequest 20 resume resume EmptyAction optional action
field ExecuteRequest 21 propose_solution proposeSolution SolutionAction optional action
field ExecuteRequest 22 accept_solution acceptSolution TextAction optional action
field ExecuteRequest 23 reject_solution rejectSolution ReasonAction optional action
field ExecuteRequest 24 reopen reopen ReasonAction optional action
field ExecuteRequest 25 close close TextAction optional action
field ExecuteRequest 26 transfer_to_queue transferToQueue QueueAction optional action
field ExecuteRequest 27 transfer_to_agent transferToAgent AgentAction optional action
field ExecuteRequest 28 reassign reassign AgentAction optional action
field ExecuteRequest 29 delete delete ReasonAction optional action
field ExecuteRequest 30 update update UpdateAction optional action
field ExecuteRequest 31 add_tag addTag TagAction optional action
field ExecuteRequest 32 remove_tag removeTag TagAction optional action
field ExecuteRequest 33 link link CaseLink optional action
field ExecuteRequest 34 submit_survey submitSurvey Survey optional action
field ExecuteRequest 39 mark_spam markSpam EmptyAction optional action
field ExecuteRequest 40 restore restore EmptyAction optional action
field ExecuteRequest 41 erase erase ReasonAction optional action
field ExecuteRequest 42 withdraw withdraw EmptyAction optional action
field ExecuteRequest 43 draft draft TextAction optional action
field ExecuteRequest 46 mark_read markRead EmptyAction optional action
field ExecuteRequest 47 helped helped EmptyAction optional action
field ExecuteRequest 48 take_back takeBack EmptyAction optional action
field ExecuteRequest 49 mark_sender markSender Sender optional action
field ExecuteRequest 50 split split SplitAction optional action
field ExecuteRequest 51 review review Review optional action
field ExecuteRequest 52 forward forward ForwardAction optional action
field ExecuteRequest 54 schedule_reply scheduleReply ScheduleAction optional action
field ExecuteRequest 55 send_scheduled_reply sendScheduledReply SendScheduledAction optional action
field ExecuteRequest 56 cancel_scheduled_reply cancelScheduledReply CancelScheduledAction optional action
field ExecuteRequest 57 redact redact RedactAction optional action
field ExecuteRequest 58 merge merge MergeAction optional action
field ExecuteRequest 59 undo_merge undoMerge UndoMergeAction optional action
field ExecuteRequest 60 bcc bcc string repeated
field ExecuteRequest 65 keep_open keepOpen bool plain
field ExecuteRequest 190 articles articles ArticleUse optional
field ExecuteRequest 191 hand_over handOver HandOverReason plain
field ScheduleAction 1 text text string plain
field ScheduleAction 2 send_at sendAt int64 plain
field ScheduleAction 3 resolves resolves bool plain
field SendScheduledAction 1 entry entry uint64 plain
field CancelScheduledAction 1 entry entry uint64 plain
field CancelScheduledAction 2 discard discard bool plain
field RedactAction 1 entry entry uint64 plain
field RedactAction 2 attachment attachment uint32 plain
field RedactAction 3 words words string repeated
field PreviewRedactionRequest 1 case_id caseId string plain
field PreviewRedactionRequest 2 words words string repeated
field RedactionPreview 1 places places uint32 plain
field RedactionPreview 2 originals originals uint32 plain
field RedactionPreview 3 excerpts excerpts RedactionExcerpt repeated
field RedactionExcerpt 1 case_id caseId string plain
field RedactionExcerpt 2 entry entry uint64 plain
field RedactionExcerpt 3 text text TextRun repeated
field SplitAction 1 entry entry uint64 plain
field MergeAction 1 into into string plain
field TakeAction 1 from from string plain
field TextAction 1 text text string plain
field TagAction 1 text text string plain
field QuestionAction 1 text text string plain
field ReasonAction 1 reason reason string plain
field AgentAction 1 agent agent string plain
field AgentAction 2 reason reason string plain
field QueueAction 1 queue queue string plain
field QueueAction 2 reason reason string plain
field EscalateAction 1 reason reason string plain
field EscalateAction 2 target target EscalationTarget optional
field EscalateAction 3 summary summary string plain
field ParkAction 1 reason reason string plain
field ParkAction 2 until until int64 plain
field SolutionAction 1 note note string plain
field SolutionAction 2 message message string plain
field UpdateAction 1 title title string optional
field UpdateAction 2 requester_name requesterName string optional
field UpdateAction 3 requester_address requesterAddress string optional
field UpdateAction 4 requester_phone requesterPhone string optional
field UpdateAction 5 priority priority Priority plain
field UpdateAction 6 fields fields NamedValue repeated
field GetRequest 1 case_id caseId string plain
field MarkSeenRequest 1 case_id caseId string plain
field MarkSeenRequest 2 through through uint64 plain
field MentionableRequest 1 case_id caseId string plain
field MentionableRequest 2 words words string plain
field MentionableResponse 1 people people Principal repeated
field ReadMentionRequest 1 case_id caseId string plain
field ReadMentionRequest 2 through through uint64 plain
field ListRequest 1 statuses statuses CaseStatus repeated
field ListRequest 2 queue queue string plain
field ListRequest 3 team team string plain
field ListRequest 4 owner owner string plain
field ListRequest 5 requester requester string plain
field ListRequest 6 tag tag string plain
field ListRequest 7 order order ListOrder plain
field ListRequest 8 page_size pageSize uint32 plain
field ListRequest 9 page_token pageToken string plain
field ListRequest 10 words words string plain
field ListRequest 11 priorities priorities Priority repeated
field ListRequest 12 changed_since changedSince int64 plain
field ListRequest 14 unread unread bool plain
field ListRequest 15 needs_help_from needsHelpFrom string plain
field ListRequest 70 channel channel Channel plain
field ListRequest 105 in_call inCall bool plain
field ListRequest 240 mentions_me mentionsMe bool plain
field CountRequest 1 lists lists ListRequest repeated
field CountResponse 1 counts counts uint64 repeated
field MailsRequest 1 page_size pageSize uint32 plain
field MailsRequest 2 page_token pageToken string plain
field MailsResponse 1 mails mails Delivery repeated
field MailsResponse 2 count count uint64 plain
field MailsResponse 3 next_page_token nextPageToken string plain
field RetryMailsRequest 1 case_id caseId string plain
field RetryMailsResponse 1 count count uint64 plain
field PreviewEmailRequest 1 case_id caseId string plain
field PreviewEmailRequest 2 entry entry uint64 plain
field PreviewEmailRequest 3 settings settings NamedValue repeated
field PreviewEmailRequest 4 queue queue string plain
field PreviewEmailRequest 320 acknowledgement acknowledgement bool plain
field PreviewEmailRequest 321 acknowledgement_text acknowledgementText string optional
field EmailPreview 1 from_name fromName string plain
field EmailPreview 2 from_address fromAddress string plain
field EmailPreview 3 to_name toName string plain
field EmailPreview 4 to_address toAddress string plain
field EmailPreview 5 subject subject string plain
field EmailPreview 6 text text string plain
field EmailPreview 7 html html string plain
field EmailPreview 8 attachments attachments Attachment repeated
field LookersResponse 1 names names string repeated
field ListResponse 1 cases cases Case repeated
field ListResponse 2 next_page_token nextPageToken string plain
field ListResponse 3 reach reach ListReach optional
field ListResponse 380 incomplete incomplete bool plain
field ListReach 1 ended ended bool plain
field ListReach 2 since since int64 plain
field HistoryRequest 1 case_id caseId string plain
field HistoryRequest 2 after_entry afterEntry uint64 plain
field HistoryRequest 3 page_size pageSize uint32 plain
field HistoryRequest 4 whole_texts wholeTexts bool plain
field HistoryRequest 5 page_token pageToken string plain
field HistoryResponse 1 entries entries Entry repeated
field HistoryResponse 3 next_page_token nextPageToken string plain
field VerifyRequest 1 case_id caseId string plain
field VerifyResponse 1 valid valid bool plain
field VerifyResponse 2 links links uint64 plain
field VerifyResponse 3 broken_version brokenVersion uint64 plain
field VerifyResponse 4 head head bytes plain
field VerifyResponse 5 erased erased uint64 plain
field GetRawRequest 1 case_id caseId string plain
field GetRawRequest 2 entry entry uint64 plain
field GetRawResponse 1 raw raw bytes plain
field WatchRequest 1 resume_token resumeToken string plain
field WatchRequest 2 from_start fromStart bool plain
field WatchRequest 3 case_id caseId string plain
field WatchRequest 4 list list ListRequest optional
field WatchRequest 5 gather_ms gatherMs uint32 plain
field WatchRequest 6 desk desk bool plain
field WatchRequest 95 hints hints bool plain
field WatchEvent 1 resume_token resumeToken string plain
field WatchEvent 2 case_id caseId string plain
field WatchEvent 3 version version uint64 plain
field WatchEvent 4 at at int64 plain
field WatchEvent 5 action action string plain
field WatchEvent 6 status status CaseStatus plain
field WatchEvent 7 owner owner string plain
field WatchEvent 8 actor actor string plain
field WatchEvent 9 gone gone bool plain
field WatchEvent 10 heartbeat heartbeat bool plain
field WatchEvent 11 queue queue string plain
field WatchEvent 12 team team string plain
field WatchEvent 13 before before WatchPlace optional
field WatchEvent 14 needs_your_help needsYourHelp bool plain
field WatchEvent 20 problems problems Problem repeated
field WatchEvent 95 hint hint ChatHint plain
field WatchEvent 96 actor_name actorName string plain
field WatchEvent 210 presence presence Presence plain
field WatchPlace 1 status status CaseStatus plain
field WatchPlace 2 owner owner string plain
field WatchPlace 3 queue queue string plain
field WatchPlace 4 team team string plain
field WatchPlace 5 needs_your_help needsYourHelp bool plain
field DeskRequest 1 lists lists ListRequest repeated
field DeskRequest 2 counts counts ListRequest repeated
field DeskRequest 3 principals principals bool plain
field DeskRequest 4 case_id caseId string plain
field DeskRequest 5 entries entries uint64 plain
field DeskRequest 6 customers_cases customersCases uint32 plain
field DeskRequest 70 per_queue perQueue ListRequest optional
field DeskRequest 210 views views bool plain
field DeskRequest 211 after_entry afterEntry uint64 plain
field DeskRequest 212 is_update isUpdate bool plain
field DeskResponse 1 counts counts uint64 repeated
field DeskResponse 2 waiting waiting QueueCount repeated
field DeskResponse 3 opened opened Case optional
field DeskResponse 4 viewers viewers string repeated
field DeskResponse 5 lists lists ListResponse repeated
field DeskResponse 6 history history HistoryResponse plain
field DeskResponse 7 customers_cases customersCases ListResponse plain
field DeskResponse 8 queues queues ListQueuesResponse optional
field DeskResponse 9 principals principals ListPrincipalsResponse plain
field DeskResponse 10 replies replies ListRepliesResponse plain
field DeskResponse 130 customer customer Customer optional
field DeskResponse 131 customers_case_count customersCaseCount uint64 plain
field DeskResponse 150 fields fields CustomField repeated
field DeskResponse 180 aids aids WritingAids optional
field DeskResponse 210 views views CountedView repeated
field DeskResponse 320 has_targets hasTargets bool plain
field DeskResponse 350 other_teams_case_count otherTeamsCaseCount uint64 plain
field WritingAids 1 has_articles hasArticles bool plain
field WritingAids 2 has_language_model hasLanguageModel bool plain
field QueueCount 1 queue queue string plain
field QueueCount 2 count count uint64 plain
field ForwardAction 1 to to string plain
field ForwardAction 2 text text string plain
field ForwardAction 3 entry entry uint64 plain
field UploadRequest 1 case_id caseId string plain
field UploadRequest 2 create_key createKey string plain
field UploadRequest 3 file_name fileName string plain
field UploadRequest 4 content content bytes plain
field UploadResponse 1 token token string plain
field GetFileRequest 1 case_id caseId string plain
field GetFileRequest 2 entry entry uint64 plain
field GetFileRequest 3 attachment attachment uint32 plain
field GetFileRequest 4 chunk chunk uint32 plain
field GetFileResponse 1 file file Attachment optional
field GetFileResponse 2 content content bytes plain
field GetFileResponse 3 more more bool plain
field GetFileResponse 4 viewable_type viewableType string plain
field Mailbox 1 address address string plain
field Mailbox 2 queue queue string plain
field Mailbox 3 imap imap string plain
field Mailbox 4 smtp smtp string plain
field Mailbox 5 user user string plain
field Mailbox 6 provider provider string plain
field Mailbox 7 connected_at connectedAt int64 plain
field Mailbox 8 problem problem string plain
field Mailbox 9 takes_tags takesTags bool plain
field Mailbox 10 smtp_user smtpUser string plain
field Mailbox 11 uses_relay usesRelay bool plain
field Mailbox 12 imports imports string plain
field Mailbox 13 inbox inbox InboxCounts plain
field InboxCounts 1 all all uint32 plain
field InboxCounts 2 unread unread uint32 plain
field InboxCounts 3 today today uint32 plain
field ImportMailboxRequest 1 address address string plain
field ImportMailboxRequest 2 imports imports string plain
field MailProvider 1 name name string plain
field MailProvider 2 authorize_url authorizeUrl string plain
field MailProvider 3 token_url tokenUrl string plain
field MailProvider 4 scopes scopes string plain
field MailProvider 5 imap imap string plain
field MailProvider 6 smtp smtp string plain
field MailProvider 7 client_id clientId string plain
field ListMailboxesResponse 1 mailboxes mailboxes Mailbox repeated
field ListMailboxesResponse 2 providers providers MailProvider repeated
field PutMailboxRequest 1 mailbox mailbox Mailbox plain
field PutMailboxRequest 2 password password string plain
field PutMailboxRequest 3 redirect_uri redirectUri string plain
field PutMailboxRequest 4 smtp_password smtpPassword string plain
field PutMailboxResponse 1 authorize_url authorizeUrl string plain
field PutMailboxResponse 2 inbox inbox InboxCounts plain
field AuthorizeRequest 1 code code string plain
field AuthorizeRequest 2 state state string plain
field PutProviderRequest 1 provider provider MailProvider plain
field PutProviderRequest 2 client_secret clientSecret string plain
field TestMailboxRequest 1 address address string plain
field TestMailboxRequest 2 reply_to replyTo string plain
field TestMailboxRequest 3 key key string plain
field TestMailboxResponse 1 steps steps TestStep repeated
field TestMailboxResponse 2 problem problem string plain
field TestMailboxResponse 3 done done bool plain
field TestStep 1 name name string plain
field TestStep 2 milliseconds milliseconds uint32 plain
field WelcomeResponse 1 company company string plain
field WelcomeResponse 2 emails_links emailsLinks bool plain
field WelcomeResponse 3 awaits_setup awaitsSetup bool plain
field WelcomeResponse 4 brand brand Brand plain
field SetUpRequest 1 idempotency_key idempotencyKey string plain
field SetUpRequest 2 secret secret string plain
field SetUpRequest 3 display_name displayName string plain
field SetUpRequest 4 email email string plain
field SetUpRequest 5 company company string plain
field SetUpRequest 6 language language string plain
field SetUpRequest 7 zone zone string plain
field SetUpRequest 8 queue_name queueName string plain
field RequestLinkRequest 1 email email string plain
field RequestLinkRequest 2 for_customer forCustomer bool plain
field RequestLinkRequest 4 language language string plain
reserved RequestLinkRequest browser_secret browserSecret
field DescribeLinkRequest 1 secret secret string plain
field LinkAccount 1 display_name displayName string plain
field LinkAccount 2 email email string plain
field OpenLinkRequest 1 idempotency_key idempotencyKey string plain
field OpenLinkRequest 2 secret secret string plain
reserved OpenLinkRequest browser_secret browserSecret
field SignInToken 1 token token string plain
field SuggestRequest 1 text text string plain
field SuggestRequest 2 case_id caseId string plain
field SuggestRequest 3 limit limit uint32 plain
field SuggestRequest 4 public_only publicOnly bool plain
field SuggestRequest 5 with_text withText bool plain
field Suggestions 1 articles articles Suggestion repeated
field Suggestions 3 scoring scoring Scoring plain
field Suggestions 5 question question string plain
field Suggestions 6 article_count articleCount uint32 plain
field Suggestion 1 id id string plain
field Suggestion 2 title title string plain
field Suggestion 3 version version uint64 plain
field Suggestion 4 language language string plain
field Suggestion 5 is_public isPublic bool plain
field Suggestion 6 is_sendable isSendable bool plain
field Suggestion 7 score score uint32 plain
field Suggestion 8 text text string plain
field Suggestion 9 is_sample isSample bool plain
field EvaluateRequest 1 questions questions KnownQuestion repeated
field KnownQuestion 1 text text string plain
field KnownQuestion 2 article article string plain
field EvaluateResponse 1 outcomes outcomes QuestionOutcome repeated
field EvaluateResponse 2 scoring scoring Scoring plain
field EvaluateResponse 4 article_count articleCount uint32 plain
field EvaluateResponse 5 has_endpoint hasEndpoint bool plain
field EvaluateResponse 6 embeddings_missing embeddingsMissing uint32 plain
field EvaluateResponse 7 endpoint_error endpointError string plain
field QuestionOutcome 1 has_article hasArticle bool plain
field QuestionOutcome 2 place place uint32 plain
field QuestionOutcome 3 is_offered isOffered bool plain
field DraftRequest 1 case_id caseId string plain
field DraftRequest 2 articles articles string repeated
field SummarizeRequest 1 case_id caseId string plain
field ModelText 1 text text string plain
field ModelText 2 parts parts TextPart repeated
field ModelText 3 sources sources DraftSource repeated
field ModelText 4 next_step nextStep TextPart repeated
field TextPart 1 text text string plain
field TextPart 2 is_unsupported isUnsupported bool plain
field TextPart 3 source source uint32 plain
field DraftSource 1 number number uint32 plain
field DraftSource 2 id id string plain
field DraftSource 3 title title string plain
field DraftSource 4 version version uint64 plain
field TestEndpointsResponse 1 endpoints endpoints EndpointTest repeated
field EndpointTest 1 setting setting string plain
field EndpointTest 2 error error string plain
field EndpointTest 3 milliseconds milliseconds uint32 plain
field AssistantReportRequest 1 days days uint32 plain
field AssistantListRequest 1 days days uint32 plain
field AssistantListRequest 2 page_size pageSize uint32 plain
field AssistantListRequest 3 page_token pageToken string plain
field AssistantReport 1 days days uint32 plain
field AssistantReport 2 handled handled uint64 plain
field AssistantReport 3 answered answered uint64 plain
field AssistantReport 4 resolved resolved uint64 plain
field AssistantReport 5 handed_over handedOver uint64 plain
field AssistantReport 6 ended ended uint64 plain
field AssistantReport 7 working working uint64 plain
field AssistantReport 8 hand_overs handOvers HandOverCount repeated
field AssistantReport 9 articles articles ArticleCounts repeated
field AssistantReport 14 queues queues string repeated
field AssistantReport 15 article_count articleCount uint32 plain
field AssistantReport 16 public_count publicCount uint32 plain
field AssistantReport 17 automatic_count automaticCount uint32 plain
field AssistantReport 18 sample_count sampleCount uint32 plain
field AssistantReport 370 acknowledged acknowledged uint64 plain
field HandOverCount 1 reason reason HandOverReason plain
field HandOverCount 2 count count uint64 plain
field ArticleCounts 1 id id string plain
field ArticleCounts 2 title title string plain
field ArticleCounts 3 answered answered uint64 plain
field ArticleCounts 4 resolved resolved uint64 plain
field ArticleCounts 5 handed_over handedOver uint64 plain
field ArticleCounts 6 inserted inserted uint64 plain
field ArticleCountsResponse 1 articles articles ArticleCounts repeated
field ArticleCountsResponse 2 next_page_token nextPageToken string plain
field AssistedCasesRequest 1 days days uint32 plain
field AssistedCasesRequest 2 kind kind AssistedKind plain
field AssistedCasesRequest 3 article article string plain
field AssistedCasesRequest 4 reason reason HandOverReason plain
field AssistedCasesRequest 5 page_token pageToken string plain
field AssistedCasesRequest 6 page_size pageSize uint32 plain
field AssistedCasesResponse 1 cases cases Case repeated
field AssistedCasesResponse 2 next_page_token nextPageToken string plain
field OpenQuestionsResponse 1 groups groups QuestionGroup repeated
field OpenQuestionsResponse 2 is_limited isLimited bool plain
field OpenQuestionsResponse 3 next_page_token nextPageToken string plain
field QuestionGroup 1 questions questions OpenQuestion repeated
field OpenQuestion 1 case_id caseId string plain
field OpenQuestion 2 entry entry uint64 plain
field OpenQuestion 3 text text string plain
field OpenQuestion 4 at at int64 plain
field OpenQuestion 5 was_answered wasAnswered bool plain
field NodeStatus 1 node_id nodeId uint64 plain
field NodeStatus 2 address address string plain
field NodeStatus 3 alive alive bool plain
field NodeStatus 4 peer_address peerAddress string plain
field NodeStatus 5 version_known versionKnown uint32 plain
field NodeStatus 6 drained drained bool plain
field NodeStatus 7 leaving leaving bool plain
field GroupStatus 1 group group uint32 plain
field GroupStatus 2 leader leader uint64 plain
field GroupStatus 3 term term uint64 plain
field GroupStatus 4 commit_index commitIndex uint64 plain
field GroupStatus 5 applied_index appliedIndex uint64 plain
field GroupStatus 6 checkpoint_index checkpointIndex uint64 plain
field GroupStatus 7 time time int64 plain
field GroupStatus 8 next_due_at nextDueAt int64 plain
field GroupStatus 9 cases_by_status casesByStatus uint64 repeated
field GroupStatus 10 voters voters uint64 repeated
field GroupStatus 11 learners learners uint64 repeated
field GroupStatus 12 held held bool plain
field StatusResponse 1 cluster_id clusterId string plain
field StatusResponse 2 node_id nodeId uint64 plain
field StatusResponse 3 nodes nodes NodeStatus repeated
field StatusResponse 4 groups groups GroupStatus repeated
field StatusResponse 5 coordinator coordinator uint64 plain
field StatusResponse 6 incarnation incarnation uint64 plain
field StatusResponse 7 version version string plain
field StatusResponse 8 shard_count shardCount uint32 plain
field StatusResponse 9 directory_version directoryVersion uint64 plain
field StatusResponse 10 log_bytes logBytes uint64 plain
field StatusResponse 11 uptime_ms uptimeMs uint64 plain
field StatusResponse 12 clock_step clockStep ClockStep optional
field StatusResponse 13 cluster_version clusterVersion uint32 plain
field StatusResponse 14 restore_stage restoreStage RestoreStage plain
field StatusResponse 15 problems problems Problem repeated
field ClockStep 1 time time int64 plain
field ClockStep 2 ahead_ms aheadMs int64 plain
field ClockStep 3 refused refused bool plain
field JudgeClockRequest 1 right right bool plain
field JudgeClockRequest 2 ahead_ms aheadMs int64 plain
field JudgeClockResponse 1 time time int64 plain
field Setting 1 name name string plain
field Setting 2 value value string plain
field Setting 3 default_value defaultValue string plain
field Setting 4 description description string plain
field GetSettingsResponse 1 settings settings Setting repeated
field SetSettingRequest 1 idempotency_key idempotencyKey string plain
field SetSettingRequest 2 name name string plain
field SetSettingRequest 3 value value string plain
field SetSettingResponse 1 setting setting Setting plain
field SetSettingsRequest 1 idempotency_key idempotencyKey string plain
field SetSettingsRequest 2 settings settings NamedValue repeated
field SetSettingsRequest 3 expected expected NamedValue repeated
field ChecksumsRequest 1 shards shards uint32 repeated
field ShardChecksum 1 shard shard uint32 plain
field ShardChecksum 2 applied_index appliedIndex uint64 plain
field ShardChecksum 3 checksum checksum bytes plain
field ChecksumsResponse 1 node_id nodeId uint64 plain
field ChecksumsResponse 2 shards shards ShardChecksum repeated
field VerifyReplicasRequest 1 watch_only watchOnly bool plain
field VerifyReplicasResponse 1 running running bool plain
field VerifyReplicasResponse 2 problems problems Problem repeated
field VerifyReplicasResponse 3 repaired repaired uint32 plain
field VerifyReplicasResponse 4 incomplete incomplete string repeated
field DrainNodeRequest 1 node_id nodeId uint64 plain
field DrainNodeRequest 2 undo undo bool plain
field DrainNodeResponse 1 groups_needing groupsNeeding uint32 plain
field DecommissionRequest 1 node node string plain
field DecommissionRequest 2 watch_only watchOnly bool plain
field ReadmitRequest 1 node node string plain
field DecommissionResponse 1 node_id nodeId uint64 plain
field DecommissionResponse 2 replicas replicas uint32 plain
field DecommissionResponse 3 removed removed bool plain
field NightsRequest 1 page_size pageSize uint32 plain
field NightsRequest 2 page_token pageToken string plain
field Night 1 number number uint64 plain
field Night 2 boundary boundary int64 plain
field Night 3 shards_done shardsDone uint32 plain
field Night 4 finished finished bool plain
field Night 5 erase_after_years eraseAfterYears uint32 plain
field NightsResponse 1 nights nights Night repeated
field NightsResponse 2 next_page_token nextPageToken string plain
field GroupLoad 1 group group uint32 plain
field GroupLoad 2 leader leader uint64 plain
field GroupLoad 3 leads leads bool plain
field GroupLoad 4 term term uint64 plain
field GroupLoad 5 commit_index commitIndex uint64 plain
field GroupLoad 6 applied_index appliedIndex uint64 plain
field GroupLoad 7 lags lags MemberLag repeated
field GroupLoad 8 store_bytes storeBytes uint64 plain
field GroupLoad 9 silent_ms silentMs int64 plain
field MemberLag 1 node_id nodeId uint64 plain
field MemberLag 2 entries entries uint64 plain
field LoadResponse 1 node_id nodeId uint64 plain
field LoadResponse 2 clock_ns clockNs uint64 plain
field LoadResponse 3 uptime_ms uptimeMs uint64 plain
field LoadResponse 4 objections objections string repeated
field LoadResponse 5 calls calls uint64 plain
field LoadResponse 6 calls_open callsOpen uint64 plain
field LoadResponse 7 connections connections uint64 plain
field LoadResponse 8 commands commands uint64 plain
field LoadResponse 9 commits commits uint64 plain
field LoadResponse 10 commit_ns commitNs uint64 plain
field LoadResponse 11 syncs syncs uint64 plain
field LoadResponse 12 sync_ns syncNs uint64 plain
field LoadResponse 13 log_bytes logBytes uint64 plain
field LoadResponse 14 disk_free_bytes diskFreeBytes uint64 plain
field LoadResponse 15 disk_size_bytes diskSizeBytes uint64 plain
field LoadResponse 16 resident_bytes residentBytes uint64 plain
field LoadResponse 17 processor_ms processorMs uint64 plain
field LoadResponse 18 groups groups GroupLoad repeated
field UpgradeRequest 1 idempotency_key idempotencyKey string plain
field UpgradeRequest 2 version version uint32 plain
field ListPublicArticlesRequest 1 page_size pageSize uint32 plain
field ListPublicArticlesRequest 2 page_token pageToken string plain
field SearchPublicArticlesRequest 1 text text string plain
field SearchPublicArticlesRequest 2 page_size pageSize uint32 plain
field SearchPublicArticlesRequest 3 page_token pageToken string plain
field ReadPublicArticleRequest 1 id id string plain
field PublicArticles 1 articles articles PublicArticle repeated
field PublicArticles 2 company company string plain
field PublicArticles 3 language language string plain
field PublicArticles 4 widget widget string plain
field PublicArticles 6 email email string plain
field PublicArticles 7 next_page_token nextPageToken string plain
field PublicArticles 232 brand brand Brand plain
field PublicArticle 1 id id string plain
field PublicArticle 2 title title string plain
field PublicArticle 3 language language string plain
field PublicArticle 4 excerpt excerpt string plain
field PublicArticle 5 text text string plain
field PublicArticle 6 is_sample isSample bool plain
field SubmitRequest 1 mail mail bytes optional contact
field SubmitRequest 2 chat chat bytes optional contact
field SubmitRequest 3 call call bytes optional contact
field SubmitRequest 4 queue queue string plain
field SubmitRequest 105 voicemail voicemail bytes plain
field SubmitResponse 1 case_id caseId string plain
field SubmitResponse 2 outcome outcome SubmitOutcome plain
field SubmitResponse 3 duplicate duplicate bool plain
field SubmitResponse 4 external_key externalKey string plain
field SubmitResponse 5 status status CaseStatus plain
field SubmitResponse 330 number number uint64 plain
field RefusedRequest 1 page_size pageSize uint32 plain
field RefusedRequest 2 page_token pageToken string plain
field RefusedMail 1 at at int64 plain
field RefusedMail 2 from from string plain
field RefusedMail 3 reason reason string plain
field RefusedResponse 1 mails mails RefusedMail repeated
field RefusedResponse 2 next_page_token nextPageToken string plain
field SamplesRequest 1 idempotency_key idempotencyKey string plain
field SamplesResponse 1 cases cases Case repeated
field Article 1 name name string plain
field Article 2 title title string plain
field Article 3 text text string plain
field Article 4 language language string plain
field Article 5 is_public isPublic bool plain
field Article 6 is_automatic isAutomatic bool plain
field Article 7 questions questions string repeated
field Article 8 version version uint64 plain
field Article 9 changed_by changedBy string plain
field Article 10 changed_by_name changedByName string plain
field Article 11 changed_at changedAt int64 plain
field Article 12 question_count questionCount uint32 plain
field Article 13 text_bytes textBytes uint32 plain
field GetArticleRequest 1 name name string plain
field GetArticleRequest 2 version version uint64 plain
field ListArticlesRequest 1 words words string plain
field ListArticlesResponse 1 articles articles Article repeated
field ArticleVersionsRequest 1 name name string plain
field ArticleVersionsRequest 2 page_size pageSize uint32 plain
field ArticleVersionsRequest 3 page_token pageToken string plain
field ArticleVersionsResponse 1 versions versions Article repeated
field ArticleVersionsResponse 2 next_page_token nextPageToken string plain
field PutArticleRequest 1 idempotency_key idempotencyKey string plain
field PutArticleRequest 2 article article Article plain
field PutArticleRequest 3 only_new onlyNew bool plain
field AddQuestionRequest 1 idempotency_key idempotencyKey string plain
field AddQuestionRequest 2 name name string plain
field AddQuestionRequest 3 question question string plain
field ArticleReceipt 1 version version uint64 plain
field DescribeWidgetRequest 1 widget widget string plain
field DescribeWidgetRequest 2 identity identity string plain
field WidgetFacts 1 name name string plain
field WidgetFacts 2 company company string plain
field WidgetFacts 4 greeting greeting string plain
field WidgetFacts 5 privacy_link privacyLink string plain
field WidgetFacts 6 sites sites string repeated
field WidgetFacts 7 replies_now repliesNow bool plain
field WidgetFacts 8 opens_at opensAt int64 plain
field WidgetFacts 9 email email string plain
field WidgetFacts 10 line_bytes_max lineBytesMax uint32 plain
field WidgetFacts 11 sends_email sendsEmail bool plain
field WidgetFacts 12 language language string plain
field WidgetFacts 13 signed_as signedAs string plain
field WidgetFacts 175 ai_agent aiAgent bool plain
field WidgetFacts 195 has_articles hasArticles bool plain
field WidgetFacts 232 brand brand Brand plain
field WidgetButtons 1 buttons buttons WidgetButton repeated
field WidgetButtons 2 brand brand Brand plain
field WidgetButton 1 name name string plain
field BeginRequest 1 widget widget string plain
field BeginRequest 2 key key string plain
field BeginRequest 3 text text string plain
field BeginRequest 4 name name string plain
field BeginRequest 5 address address string plain
field BeginRequest 6 identity identity string plain
field BeginRequest 7 form form bool plain
field BeginRequest 8 subject subject string plain
field BeginRequest 9 files files string repeated
field BeginRequest 10 language language string plain
field BeginRequest 11 page page string plain
field BeginRequest 12 honeypot honeypot bool plain
field ResumeChatRequest 1 widget widget string plain
field ResumeChatRequest 2 identity identity string plain
field ResumeChatRequest 3 guest_case guestCase string plain
field ResumeChatRequest 4 key key string plain
field UploadPermit 1 token token string plain
field SendLineRequest 1 idempotency_key idempotencyKey string plain
field SendLineRequest 2 text text string plain
field SendLineRequest 3 files files string repeated
field VisitorReceipt 1 case_id caseId string plain
field VisitorReceipt 2 version version uint64 plain
field VisitorReceipt 3 token token string plain
field VisitorReceipt 4 suspended suspended bool plain
field VisitorReceipt 240 signed_as signedAs string plain
field VisitorReceipt 330 number number uint64 plain
field grpc.health.v1.HealthCheckRequest 1 service service string plain
field grpc.health.v1.HealthCheckResponse 1 status status grpc.health.v1.HealthCheckResponse.ServingStatus plain
method /casecluster.v1.Backups/Create CreateBackupRequest BackupStatus
method /casecluster.v1.Backups/Status BackupRequest BackupStatus
method /casecluster.v1.Backups/Verify BackupRequest BackupStatus
method /casecluster.v1.Backups/CheckRescueFile RescueFileRequest BackupStatus
method /casecluster.v1.Backups/Stop BackupRequest BackupStatus
method /casecluster.v1.Backups/Open OpenRequest OpenResponse
method /casecluster.v1.Directory/PutPrincipal PutPrincipalRequest DirectoryReceipt
method /casecluster.v1.Directory/RemovePrincipal NameRequest DirectoryReceipt
method /casecluster.v1.Directory/ListPrincipals ListDirectoryRequest ListPrincipalsResponse
method /casecluster.v1.Directory/SetPresence SetPresenceRequest DirectoryReceipt
method /casecluster.v1.Directory/SetPreferences SetPreferencesRequest DirectoryReceipt
method /casecluster.v1.Directory/Here HereRequest HereResponse
method /casecluster.v1.Directory/Me MeRequest Principal
method /casecluster.v1.Directory/PutTeam PutTeamRequest DirectoryReceipt
method /casecluster.v1.Directory/RemoveTeam NameRequest DirectoryReceipt
method /casecluster.v1.Directory/ListTeams ListDirectoryRequest ListTeamsResponse
method /casecluster.v1.Directory/PutQueue PutQueueRequest DirectoryReceipt
method /casecluster.v1.Directory/RemoveQueue NameRequest DirectoryReceipt
method /casecluster.v1.Directory/ListQueues ListDirectoryRequest ListQueuesResponse
method /casecluster.v1.Directory/IssueToken IssueTokenRequest IssueTokenResponse
method /casecluster.v1.Directory/PutReply PutReplyRequest DirectoryReceipt
method /casecluster.v1.Directory/ListReplies ListDirectoryRequest ListRepliesResponse
method /casecluster.v1.Directory/PutView PutViewRequest DirectoryReceipt
method /casecluster.v1.Directory/RemoveView RemoveViewRequest DirectoryReceipt
method /casecluster.v1.Directory/ListViews ListViewsRequest ListViewsResponse
method /casecluster.v1.Directory/PutWidget PutWidgetRequest DirectoryReceipt
method /casecluster.v1.Directory/RemoveWidget NameRequest DirectoryReceipt
method /casecluster.v1.Directory/ListWidgets ListDirectoryRequest ListWidgetsResponse
method /casecluster.v1.Directory/NewSigningKey NewSigningKeyRequest NewSigningKeyResponse
method /casecluster.v1.Directory/SetLogo SetLogoRequest DirectoryReceipt
method /casecluster.v1.Directory/PutField PutFieldRequest DirectoryReceipt
method /casecluster.v1.Directory/RemoveField NameRequest DirectoryReceipt
method /casecluster.v1.Directory/ListFields ListDirectoryRequest ListFieldsResponse
method /casecluster.v1.Directory/BlockSender BlockedSenderRequest DirectoryReceipt
method /casecluster.v1.Directory/UnblockSender BlockedSenderRequest DirectoryReceipt
method /casecluster.v1.Directory/ListBlockedSenders ListDirectoryRequest ListBlockedSendersResponse
method /casecluster.v1.Directory/Board BoardRequest BoardResponse
method /casecluster.v1.Directory/RevokeToken NameRequest DirectoryReceipt
method /casecluster.v1.Directory/RotateTokenKey RotateTokenKeyRequest DirectoryReceipt
method /casecluster.v1.Directory/SignIn SignInRequest SignInResponse
method /casecluster.v1.Directory/SignOut SignOutRequest DirectoryReceipt
method /casecluster.v1.Directory/Invite InviteRequest InviteResponse
method /casecluster.v1.Directory/ListTokens ListDirectoryRequest ListTokensResponse
method /casecluster.v1.Directory/Changes ChangesRequest ChangesResponse
method /casecluster.v1.Directory/VerifyChanges VerifyChangesRequest VerifyChangesResponse
method /casecluster.v1.Directory/Restore RestoreRequest DirectoryReceipt
method /casecluster.v1.Triggers/List ListTriggersRequest ListTriggersResponse
method /casecluster.v1.Triggers/Put PutTriggerRequest DirectoryReceipt
method /casecluster.v1.Triggers/Remove NameRequest DirectoryReceipt
method /casecluster.v1.Triggers/Test TestTriggerRequest TestTriggerResponse
method /casecluster.v1.Webhooks/List ListWebhooksRequest ListWebhooksResponse
method /casecluster.v1.Webhooks/Put PutWebhookRequest DirectoryReceipt
method /casecluster.v1.Webhooks/Remove NameRequest DirectoryReceipt
method /casecluster.v1.Webhooks/Secret WebhookSecretRequest WebhookSecretResponse
method /casecluster.v1.Webhooks/Test WebhookRequest TestWebhookResponse
method /casecluster.v1.Webhooks/Deliveries WebhookRequest WebhookDeliveries
method /casecluster.v1.Webhooks/Skip SkipEventRequest DirectoryReceipt
method /casecluster.v1.Customers/Get GetCustomerRequest CustomerResponse
method /casecluster.v1.Customers/Find FindCustomersRequest FindCustomersResponse
method /casecluster.v1.Customers/List ListCustomersRequest ListCustomersResponse
method /casecluster.v1.Customers/Change ChangeCustomerRequest CustomerReceipt
method /casecluster.v1.Customers/Merge MergeCustomersRequest CustomerReceipt
method /casecluster.v1.Customers/UndoMerge UndoCustomerMergeRequest CustomerReceipt
method /casecluster.v1.Customers/Erase EraseCustomerRequest CustomerErasure
method /casecluster.v1.Cases/Create CreateRequest Receipt
method /casecluster.v1.Cases/Execute ExecuteRequest Receipt
method /casecluster.v1.Cases/Get GetRequest Case
method /casecluster.v1.Cases/List ListRequest ListResponse
method /casecluster.v1.Cases/Search SearchRequest SearchResponse
method /casecluster.v1.Cases/Count CountRequest CountResponse
method /casecluster.v1.Cases/Desk DeskRequest DeskResponse
method /casecluster.v1.Cases/Report ReportRequest CaseReport
method /casecluster.v1.Cases/ReportCases ReportCasesRequest ReportCasesResponse
method /casecluster.v1.Cases/History HistoryRequest HistoryResponse
method /casecluster.v1.Cases/Look GetRequest LookersResponse
method /casecluster.v1.Cases/MarkSeen MarkSeenRequest ChatResponse
method /casecluster.v1.Cases/Typing GetRequest ChatResponse
method /casecluster.v1.Cases/Mentionable MentionableRequest MentionableResponse
method /casecluster.v1.Cases/ReadMention ReadMentionRequest ReadMentionResponse
method /casecluster.v1.Cases/PreviewRedaction PreviewRedactionRequest RedactionPreview
method /casecluster.v1.Cases/Verify VerifyRequest VerifyResponse
method /casecluster.v1.Cases/GetRaw GetRawRequest GetRawResponse
method /casecluster.v1.Cases/Upload UploadRequest UploadResponse
method /casecluster.v1.Cases/GetFile GetFileRequest GetFileResponse
method /casecluster.v1.Cases/Mails MailsRequest MailsResponse
method /casecluster.v1.Cases/RetryMails RetryMailsRequest RetryMailsResponse
method /casecluster.v1.Cases/PreviewEmail PreviewEmailRequest EmailPreview
method /casecluster.v1.Mailboxes/List ListMailboxesRequest ListMailboxesResponse
method /casecluster.v1.Mailboxes/Put PutMailboxRequest PutMailboxResponse
method /casecluster.v1.Mailboxes/Authorize AuthorizeRequest PutMailboxResponse
method /casecluster.v1.Mailboxes/ChooseImports ImportMailboxRequest DirectoryReceipt
method /casecluster.v1.Mailboxes/Remove NameRequest DirectoryReceipt
method /casecluster.v1.Mailboxes/PutProvider PutProviderRequest DirectoryReceipt
method /casecluster.v1.Mailboxes/Test TestMailboxRequest TestMailboxResponse
method /casecluster.v1.Access/Welcome WelcomeRequest WelcomeResponse
method /casecluster.v1.Access/SetUp SetUpRequest SignInToken
method /casecluster.v1.Access/RequestLink RequestLinkRequest RequestLinkResponse
method /casecluster.v1.Access/DescribeLink DescribeLinkRequest LinkAccount
method /casecluster.v1.Access/OpenLink OpenLinkRequest SignInToken
method /casecluster.v1.Assistant/Suggest SuggestRequest Suggestions
method /casecluster.v1.Assistant/Evaluate EvaluateRequest EvaluateResponse
method /casecluster.v1.Assistant/DraftReply DraftRequest ModelText
method /casecluster.v1.Assistant/Summarize SummarizeRequest ModelText
method /casecluster.v1.Assistant/TestEndpoints TestEndpointsRequest TestEndpointsResponse
method /casecluster.v1.AssistantReports/Report AssistantReportRequest AssistantReport
method /casecluster.v1.AssistantReports/CountArticles AssistantListRequest ArticleCountsResponse
method /casecluster.v1.AssistantReports/ListCases AssistedCasesRequest AssistedCasesResponse
method /casecluster.v1.AssistantReports/ListQuestions AssistantListRequest OpenQuestionsResponse
method /casecluster.v1.Cluster/Status StatusRequest StatusResponse
method /casecluster.v1.Cluster/GetSettings GetSettingsRequest GetSettingsResponse
method /casecluster.v1.Cluster/SetSetting SetSettingRequest SetSettingResponse
method /casecluster.v1.Cluster/SetSettings SetSettingsRequest GetSettingsResponse
method /casecluster.v1.Cluster/Nights NightsRequest NightsResponse
method /casecluster.v1.Cluster/Checksums ChecksumsRequest ChecksumsResponse
method /casecluster.v1.Cluster/VerifyReplicas VerifyReplicasRequest VerifyReplicasResponse
method /casecluster.v1.Cluster/DrainNode DrainNodeRequest DrainNodeResponse
method /casecluster.v1.Cluster/DecommissionNode DecommissionRequest DecommissionResponse
method /casecluster.v1.Cluster/ReadmitNode ReadmitRequest DecommissionResponse
method /casecluster.v1.Cluster/Load LoadRequest LoadResponse
method /casecluster.v1.Cluster/JudgeClock JudgeClockRequest JudgeClockResponse
method /casecluster.v1.Cluster/Upgrade UpgradeRequest UpgradeResponse
method /casecluster.v1.Help/List ListPublicArticlesRequest PublicArticles
method /casecluster.v1.Help/Search SearchPublicArticlesRequest PublicArticles
method /casecluster.v1.Help/Read ReadPublicArticleRequest PublicArticles
method /casecluster.v1.Help/GetLogo GetLogoRequest Logo
method /casecluster.v1.Intake/Submit SubmitRequest SubmitResponse
method /casecluster.v1.Intake/Refused RefusedRequest RefusedResponse
method /casecluster.v1.Intake/AddSamples SamplesRequest SamplesResponse
method /casecluster.v1.Intake/ListSamples ListSamplesRequest SamplesResponse
method /casecluster.v1.Intake/RemoveSamples SamplesRequest SamplesResponse
method /casecluster.v1.Knowledge/Get GetArticleRequest Article
method /casecluster.v1.Knowledge/List ListArticlesRequest ListArticlesResponse
method /casecluster.v1.Knowledge/Versions ArticleVersionsRequest ArticleVersionsResponse
method /casecluster.v1.Knowledge/Put PutArticleRequest ArticleReceipt
method /casecluster.v1.Knowledge/AddQuestion AddQuestionRequest ArticleReceipt
method /casecluster.v1.Knowledge/Remove NameRequest DirectoryReceipt
method /casecluster.v1.Visitors/Describe DescribeWidgetRequest WidgetFacts
method /casecluster.v1.Visitors/Buttons WidgetButtonsRequest WidgetButtons
method /casecluster.v1.Visitors/Begin BeginRequest VisitorReceipt
method /casecluster.v1.Visitors/PrepareUploads BeginRequest UploadPermit
method /casecluster.v1.Visitors/Send SendLineRequest VisitorReceipt
method /casecluster.v1.Visitors/Resume ResumeChatRequest VisitorReceipt
method /casecluster.v1.Visitors/End EndChatRequest EndChatResponse
method /grpc.health.v1.Health/Check grpc.health.v1.HealthCheckRequest grpc.health.v1.HealthCheckResponse
"""###
