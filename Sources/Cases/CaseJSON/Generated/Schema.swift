// Written by Protocol/generate from casecluster/v1. Do not edit.


let schemaTable = ###"""
enum CaseStatus 1 new 2 escalated 3 assigned 4 open 5 parked 6 pending 7 resolved 8 closed 9 archived 10 deleted
enum Role 1 requester 2 agent 3 supervisor 4 reviewer 5 ai_agent 6 admin 7 system 8 intake 9 integration
enum ListOrder 1 newest 2 oldest 3 queue 4 updated 5 due 6 active_first 7 work
enum Priority 1 low 2 normal 3 high 4 urgent
enum SLAMetric 1 first_response 2 next_response 3 resolution
enum WorkStage 1 unassigned 2 to_answer 3 offered 4 to_follow_up 5 pending 6 parked 7 done
enum CaseChannel 1 email 2 chat 3 phone 4 api 5 web_form
enum LinkKind 1 follow_up_of 2 related_to 3 followed_up_by 4 merged_into 5 merged_from
enum SpamReason 1 trigger 2 blocked_sender 3 marked 4 suspended 5 honeypot 6 automatic_reply
enum HandOverReason 1 asked_for_person 2 urgent 3 legal 4 no_match 6 tried_twice 7 email_reply 8 no_reply 9 rejected 11 unavailable 12 taken_over 13 other 15 timeout 17 left
enum SenderKind 1 other 2 customer 3 participant 4 automated
enum HoldReason 1 cancelled 2 new_message 3 new_assignee 4 other_reply 5 new_recipient 6 case_ended 7 merged 8 author_removed 9 refused 10 mailbox_unread 11 restored
enum ReplyState 1 sent 2 seen 3 emailed 4 no_email
enum ChatHint 1 typing 2 left 3 back 4 seen
enum CallState 1 ringing 2 answered 3 ended 4 missed
enum Scoring 1 lexical 2 hybrid
enum AlertReason 1 response_overdue 2 resolution_overdue 3 urgent 4 trigger
enum TriggerRefusal 1 case_ended 2 escalated 3 unsuitable_agent 4 too_many 5 outdated 6 no_address 7 email_limit 8 sender 9 already_sent 10 restored 11 third_party
enum EntryKind 1 created 2 reply 3 note 4 status 5 assignment 6 field 7 interaction 8 rating 9 erased 10 delivery 15 draft 16 review 145 redaction 150 scheduled_reply 17 sla 18 alert
enum AuthorType 1 customer 2 third_party 3 agent 4 ai_agent 5 integration 6 system
enum RestoreStage 1 closed 2 opening 3 read_only
enum ProblemKind 1 mailbox 2 relay 3 backup 4 disk 5 certificate 6 node_down 7 queue_without_agents 8 search_index 9 embeddings 10 language_model 11 webhook 12 object_storage 15 damaged_data 17 suspended_cases 50 webhook_set_aside 140 trigger_limit
enum Presence 1 available 2 away 3 offline
enum FieldKind 1 text 2 number 3 choice 4 date
enum UnassignedReason 1 no_agents 2 skills 3 unavailable 4 full 5 offers 6 declined 7 kept_for_chat 8 unaccepted 9 chats_only
enum NotSentReason 1 no_email 2 no_mailbox 3 no_public_url 4 sending_failed 5 cluster_closed
enum TokenKind 1 access 2 node 3 sign_in 4 session
enum SingleSignOnRefusal 1 expired 2 unavailable 3 denied 4 invalid_answer 5 unverified_email 6 not_invited 7 other_account
enum TriggerWhen 1 created 2 customer_replied 3 agent_replied 4 updated 5 rated 6 overdue 7 time_in_status
enum ChangedValue 1 status 2 queue 3 assignee 4 priority 5 tags 6 fields
enum WebhookFormat 1 json 2 text 3 teams
enum ReportInterval 1 hour 2 day 3 week 4 month
enum Dimension 1 queue 2 team 3 agent 4 channel 5 tag
enum ReportCount 1 created 2 resolved 3 closed 4 reopened 5 resolved_by_ai 6 first_contact 7 first_responses 8 no_reply_needed 9 sla_targets 10 sla_met 11 sla_missed 12 ratings 13 satisfied 14 dissatisfied 15 replies 16 missed_calls 17 reviews 18 unassigned 19 open 20 pending 21 backlog
enum ReportTarget 1 first_response 2 next_response 3 resolution
enum BulkOutcome 1 done 2 refused 3 failed 4 unknown
enum ErrorCode 3 invalid_argument 5 not_found 6 already_exists 7 permission_denied 8 resource_exhausted 9 failed_precondition 10 aborted 14 unavailable 16 unauthenticated
enum AssistedKind 1 answered 2 resolved 3 handed_over 4 inserted 5 handled 6 working 7 ended 8 acknowledged
enum ImportOutcome 1 created 2 updated 3 unchanged 4 erased 5 needs_files 6 refused
enum SubmitOutcome 1 created 2 replied 3 attached 4 follow_up 5 rejected 6 ignored
enum grpc.health.v1.HealthCheckResponse.ServingStatus 1 serving 2 not_serving 3 service_unknown
message NamedValue
message Requester
message Visitor
message Spam
message CaseLink
message Escalation
message ArticleReference
message ArticleUse
message EscalationTarget
message ThirdPartyWait
message SatisfactionRating
message Sender
message Review
message Case
message Mention
message ScheduledReply
message LiveChat
message PhoneCall
message RefusedAction
message SupervisorAlert
message Draft
message LastMessage
message Delivery
message Attachment
message Author
message Entry
message ChatMessage
message Receipt
message ErrorDetail
message StorageTarget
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
message ListViewsResponse
message CountedView
message User
message MeRequest
message PutUserRequest
message HeartbeatRequest
message HeartbeatResponse
message SetPresenceRequest
message ListAuditLogRequest
message ListAuditLogResponse
message AuditEvent
message FieldChange
message VerifyAuditLogRequest
message VerifyAuditLogResponse
message RestoreRequest
message NameRequest
message DirectoryReceipt
message ListDirectoryRequest
message ListUsersResponse
message Team
message PutTeamRequest
message ListTeamsResponse
message Queue
message SLATarget
message SavedReply
message PutSavedReplyRequest
message ListSavedRepliesResponse
message Widget
message PutWidgetRequest
message ListWidgetsResponse
message CustomField
message PutFieldRequest
message ListFieldsResponse
message BlockedSender
message PutBlockedSenderRequest
message ListBlockedSendersResponse
message NewSigningKeyRequest
message NewSigningKeyResponse
message GetDashboardRequest
message Dashboard
message AgentLoad
message QueueBacklog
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
message Mailbox
message InboxCounts
message ImportMailboxRequest
message EmailProvider
message ListMailboxesResponse
message ListProvidersResponse
message PutMailboxRequest
message PutMailboxResponse
message AuthorizeRequest
message PutProviderRequest
message TestMailboxRequest
message TestMailboxResponse
message TestStep
message IdentityProvider
message GetSingleSignOnRequest
message SingleSignOnStatus
message PutIdentityProviderRequest
message RemoveIdentityProviderRequest
message RequireSingleSignOnRequest
message BeginSingleSignOnRequest
message BeginSingleSignOnResponse
message FinishSingleSignOnRequest
message FinishSingleSignOnResponse
message Trigger
message ListTriggersResponse
message PutTriggerRequest
message TestTriggerRequest
message TestTriggerResponse
message CountDueResponse
message WebhookNamesRequest
message WebhookNamesResponse
message TriggerMatch
message Customer
message CustomerEvent
message CustomerNote
message CustomerMerge
message GetCustomerRequest
message CustomerResponse
message SearchCustomersRequest
message SearchCustomersResponse
message ListCustomersRequest
message ListCustomersResponse
message UpdateCustomerRequest
message MergeCustomersRequest
message UndoCustomerMergeRequest
message CustomerReceipt
message ExportCustomerRequest
message CustomerExport
message ExportedCase
message ExportedAttachment
message EraseCustomerRequest
message CustomerErasure
message Webhook
message WebhookEvent
message WebhookChange
message WebhookCustomer
message PreviousValues
message PreviousRequester
message WebhookDelivery
message ListWebhooksResponse
message PutWebhookRequest
message WebhookRequest
message WebhookSecretRequest
message WebhookSecretResponse
message TestWebhookResponse
message WebhookDeliveries
message ResendEventRequest
message ResendEventResponse
message SkipEventRequest
message ReportRequest
message CaseReport
message Metrics
message Durations
message ReportCasesRequest
message ReportCasesResponse
message CountedCase
message SearchRequest
message SearchResponse
message SearchHit
message Passage
message TextRun
message CreateRequest
message ExecuteRequest
message EmptyAction
message ReplyAction
message SendLaterAction
message SendNowAction
message CancelSendAction
message RedactAction
message PreviewRedactionRequest
message RedactionPreview
message RedactionExcerpt
message SplitAction
message MergeAction
message UndoMergeAction
message AssignToMeAction
message TextAction
message CloseAction
message NoReplyNeededAction
message MacroAction
message TagAction
message QuestionAction
message ReasonAction
message AgentAction
message QueueAction
message EscalateAction
message ParkAction
message ResolveAction
message UpdateAction
message BulkRequest
message BulkCase
message BulkResponse
message BulkCaseResult
message BulkError
message ReassignAllRequest
message ReassignAllResponse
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
message ListOutboxRequest
message ListOutboxResponse
message RetryOutboxRequest
message RetryOutboxResponse
message PreviewEmailRequest
message EmailPreview
message Viewers
message ListResponse
message SearchProgress
message ListEntriesRequest
message ListEntriesResponse
message VerifyCaseAuditLogRequest
message VerifyCaseAuditLogResponse
message GetOriginalEmailRequest
message GetOriginalEmailResponse
message WatchRequest
message WatchEvent
message PreviousState
message DeskRequest
message DeskResponse
message WritingAids
message QueueCount
message ForwardAction
message UploadAttachmentRequest
message UploadAttachmentResponse
message GetAttachmentRequest
message GetAttachmentResponse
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
message ClockJump
message ConfirmClockRequest
message ConfirmClockResponse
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
message ListArchiveRunsRequest
message ArchiveRun
message ListArchiveRunsResponse
message LoadRequest
message GroupLoad
message MemberLag
message LoadResponse
message UpgradeRequest
message UpgradeResponse
message Article
message GetArticleRequest
message ListArticlesRequest
message ListArticlesResponse
message ArticleVersionsRequest
message ArticleVersionsResponse
message PutArticleRequest
message AddQuestionRequest
message ArticleReceipt
message AddImageRequest
message AddImageResponse
message GetImageRequest
message ImageChunk
message ListPublicArticlesRequest
message BrowsePublicArticlesRequest
message SearchPublicArticlesRequest
message ReadPublicArticleRequest
message PublicArticles
message PublicCategory
message ArticleHeading
message PublicArticle
message BeginImportRequest
message BeginImportResponse
message ImportCaseRequest
message ImportCaseResponse
message ImportMessagesRequest
message MessageToImport
message FileToImport
message ImportMessagesResponse
message ImportResult
message ImportCustomerRequest
message ImportCustomerResponse
message ImportEmailRequest
message ImportEmailResponse
message SubmitRequest
message SubmitResponse
message ListRejectedRequest
message RejectedEmail
message ListRejectedResponse
message SamplesRequest
message ListSamplesRequest
message SamplesResponse
message SetStorageRequest
message StorageRequest
message StorageStatus
message DescribeWidgetRequest
message WidgetInfo
message WidgetButtonsRequest
message WidgetButtons
message WidgetButton
message StartRequest
message ResumeChatRequest
message EndChatRequest
message EndChatResponse
message UploadPermit
message SendMessageRequest
message VisitorReceipt
message grpc.health.v1.HealthCheckRequest
message grpc.health.v1.HealthCheckResponse
field NamedValue 1 name string required
field NamedValue 2 value string nullable
field Requester 1 identity string nullable
field Requester 2 name string nullable
field Requester 3 email string nullable
field Requester 4 phone string nullable
field Visitor 1 widget string required
field Visitor 2 signed_as string nullable
field Spam 1 reason SpamReason required
field Spam 2 source string nullable
field CaseLink 1 kind LinkKind required
field CaseLink 2 id case required
field CaseLink 3 entry uint64 nullable read-only
field CaseLink 330 number uint64 nullable read-only
field Escalation 1 author string required
field Escalation 2 reason string required
field Escalation 3 target EscalationTarget
field Escalation 190 cause HandOverReason optional nullable
field ArticleReference 1 slug string required
field ArticleReference 2 title string nullable read-only
field ArticleReference 3 version uint64 nullable
field ArticleUse 1 article ArticleReference optional nullable
field ArticleUse 2 offered ArticleReference list
field ArticleUse 3 suggested string list
field ArticleUse 5 scoring Scoring optional nullable
field EscalationTarget 1 queue string optional nullable oneof=target
field EscalationTarget 2 team string optional nullable oneof=target
field EscalationTarget 3 supervisor bool optional oneof=target
field ThirdPartyWait 1 party string required
field ThirdPartyWait 2 reason string nullable
field SatisfactionRating 1 rating uint32 required
field SatisfactionRating 2 text string nullable
field Sender 1 email string required
field Sender 2 kind SenderKind required
field Review 1 rating uint32 required
field Review 2 comment string nullable
field Case 1 id case
field Case 330 number uint64
field Case 420 url string nullable
field Case 2 version uint64
field Case 3 status CaseStatus required
field Case 4 title string required
field Case 5 requester Requester
field Case 6 channel CaseChannel required
field Case 7 channel_info map
field Case 8 created_at time
field Case 9 updated_at time
field Case 10 assignee string nullable
field Case 11 queue string nullable
field Case 12 team string nullable
field Case 13 priority Priority required
field Case 14 tags string list
field Case 15 fields map
field Case 16 links CaseLink list
field Case 17 escalation Escalation optional nullable
field Case 18 parked_reason string nullable
field Case 19 third_party_wait ThirdPartyWait optional nullable
field Case 34 waiting_on_customer bool
field Case 20 resolved_at time nullable
field Case 21 next_timer_at time nullable
field Case 22 closed_at time nullable
field Case 23 archived_at time nullable
field Case 24 reopen_count uint32
field Case 25 satisfaction_rating SatisfactionRating optional nullable
field Case 26 entry_count uint64
field Case 27 first_response_at time nullable
field Case 28 deliveries Delivery list
field Case 29 last_message LastMessage optional nullable
field Case 30 actions string list
field Case 31 reply_to string nullable
field Case 45 unreachable bool
field Case 46 has_unread_feedback bool
field Case 44 cc string list
field Case 32 response_due_at time nullable
field Case 33 resolution_due_at time nullable
field Case 40 queued_at time nullable
field Case 54 alerts SupervisorAlert list
field Case 41 draft Draft optional nullable
field Case 50 reply_timed_out bool
field Case 310 is_rejected bool
field Case 55 senders Sender list
field Case 56 review Review optional nullable
field Case 71 assignee_name string nullable
field Case 80 is_sample bool
field Case 81 spam Spam optional nullable
field Case 90 visitor Visitor optional nullable
field Case 95 chat LiveChat optional nullable
field Case 105 call PhoneCall optional nullable
field Case 106 call_count uint32
field Case 107 needs_call_back bool
field Case 140 is_merged bool
field Case 150 scheduled_reply ScheduledReply optional nullable
field Case 340 is_unverified bool
field Case 240 mentions Mention list
field Case 440 external_id string nullable
field Mention 1 name string required
field Mention 2 author string required
field Mention 3 entry uint64
field Mention 4 created_at time
field ScheduledReply 1 entry uint64
field ScheduledReply 2 author string required
field ScheduledReply 3 send_at time
field ScheduledReply 4 is_draft bool
field ScheduledReply 5 hold_reason HoldReason nullable
field ScheduledReply 6 resolves bool
field ScheduledReply 7 keep_open bool
field ScheduledReply 8 message Entry optional nullable
field LiveChat 1 widget string required
field LiveChat 2 is_live bool
field LiveChat 3 seen_through uint64
field LiveChat 4 has_left bool
field LiveChat 340 has_email bool
field PhoneCall 1 id string required
field PhoneCall 2 is_outbound bool
field PhoneCall 3 state CallState nullable
field PhoneCall 4 started_at time
field PhoneCall 5 answered_at time nullable
field PhoneCall 6 ended_at time nullable
field PhoneCall 7 agent string nullable
field PhoneCall 8 answering_number string nullable
field PhoneCall 9 has_voicemail bool
field RefusedAction 1 action string required
field RefusedAction 2 reason TriggerRefusal required
field SupervisorAlert 1 reason AlertReason required
field SupervisorAlert 2 since time
field Draft 1 text string required
field Draft 2 author string required
field Draft 3 created_at time
field LastMessage 1 text string required
field LastMessage 2 from string nullable
field LastMessage 3 from_customer bool
field LastMessage 4 created_at time
field LastMessage 5 from_name string nullable
field Delivery 1 entry uint64
field Delivery 2 attempts uint32
field Delivery 3 next_at time nullable
field Delivery 4 error string nullable
field Delivery 5 case_id case
field Delivery 6 since time
field Delivery 7 recipient uint32
field Attachment 1 file_name string required
field Attachment 2 content_type string required
field Attachment 3 size uint64
field Attachment 4 sha256 hex nullable
field Attachment 145 is_redacted bool
field Attachment 420 url string nullable
field Author 1 type AuthorType required
field Author 2 id string nullable
field Author 3 name string nullable
field Author 4 email string nullable
field Author 5 by_link bool
field Entry 1 number uint64
field Entry 2 version uint64
field Entry 3 kind EntryKind required
field Entry 4 created_at time
field Entry 420 author Author
field Entry 7 action string nullable
field Entry 8 internal bool
field Entry 9 text string required
field Entry 205 plain_text string optional nullable
field Entry 10 field string nullable
field Entry 11 old_value string nullable
field Entry 12 new_value string nullable
field Entry 421 entry uint64 nullable
field Entry 422 attachment uint32 nullable
field Entry 13 attachments Attachment list
field Entry 423 channel CaseChannel nullable
field Entry 424 message_id string nullable
field Entry 425 to string list
field Entry 426 cc string list
field Entry 427 bcc string list
field Entry 428 sender_verified bool optional nullable
field Entry 429 is_reply bool optional nullable
field Entry 430 mentioned string list
field Entry 431 not_mentioned string list
field Entry 14 interaction map
field Entry 15 has_original_email bool
field Entry 26 chat ChatMessage list
field Entry 27 html string nullable
field Entry 28 arrived_at time nullable
field Entry 95 reply_state ReplyState nullable
field Entry 105 call PhoneCall optional nullable
field Entry 145 is_redacted bool
field Entry 190 articles ArticleUse optional nullable
field Entry 340 is_unverified bool
field Entry 191 hand_over HandOverReason nullable
field Entry 330 other_number uint64 nullable
field Entry 440 via string nullable
field Entry 441 via_name string nullable
field Entry 155 refused_actions RefusedAction list
field ChatMessage 1 created_at time nullable
field ChatMessage 2 name string required
field ChatMessage 3 role Role nullable
field ChatMessage 4 text string required
field Receipt 1 id case
field Receipt 2 version uint64
field Receipt 3 status CaseStatus required
field Receipt 4 assignee string nullable
field Receipt 5 created_at time
field Receipt 6 idempotency_key string nullable
field Receipt 240 not_mentioned string list
field Receipt 7 blocked_sender string nullable
field Receipt 8 unblocked_sender string nullable
field Receipt 460 unchanged bool
field Receipt 330 number uint64
field ErrorDetail 1 kind string nullable
field ErrorDetail 2 field string nullable
field ErrorDetail 3 current_version uint64
field ErrorDetail 4 outcome_unknown bool
field ErrorDetail 7 retry_after_ms uint32
field ErrorDetail 20 limit uint32
field StorageTarget 1 location string required
field StorageTarget 2 endpoint string nullable
field StorageTarget 3 region string nullable
field StorageTarget 4 access_key string nullable
field CreateBackupRequest 1 target StorageTarget required
field CreateBackupRequest 2 secret string nullable
field CreateBackupRequest 3 key string nullable
field CreateBackupRequest 4 keep_ms int64
field CreateBackupRequest 5 encrypt bool optional nullable
field CreateBackupRequest 6 session_token string nullable
field RescueFileRequest 1 content string required
field BackupDrill 1 started_at time nullable
field BackupDrill 2 finished_at time nullable
field BackupDrill 3 shards uint32
field BackupDrill 4 cases uint64
field BackupDrill 5 error string nullable
field BackupDrill 6 found_damage bool
field BackupDrill 7 completed string nullable
field BackupDrill 8 objects uint64
field BackupProblem 1 node_id uint64
field BackupProblem 2 reason string required
field BackupStatus 1 target StorageTarget optional nullable
field BackupStatus 2 encrypted bool
field BackupStatus 3 keep_ms int64
field BackupStatus 4 requested_at time nullable
field BackupStatus 5 groups uint32
field BackupStatus 6 groups_copied uint32
field BackupStatus 7 restorable_from time nullable
field BackupStatus 8 restorable_until time nullable
field BackupStatus 9 problems BackupProblem list
field BackupStatus 10 drill_requested_at time nullable
field BackupStatus 11 drill BackupDrill
field BackupStatus 12 verified_at time nullable
field BackupStatus 13 gap_from time nullable
field BackupStatus 14 gap_until time nullable
field BackupStatus 15 damaged_before time nullable
field BackupStatus 16 age_ms int64
field BackupStatus 20 lost_attachments string list
field BackupStatus 400 drill_running bool
field OpenRequest 1 dry_run bool
field OpenRequest 2 send_waiting bool
field OpenResponse 1 stage RestoreStage nullable
field OpenResponse 2 restored_to time nullable
field OpenResponse 3 waiting_emails uint64
field OpenResponse 4 new_emails uint64
field OpenResponse 5 held_timers uint64
field OpenResponse 6 mailboxes string list
field Brand 1 color string nullable
field Brand 2 logo string nullable
field Brand 3 website string nullable
field SetLogoRequest 1 idempotency_key string nullable
field SetLogoRequest 2 content bytes
field Logo 1 path string nullable
field Logo 2 content_type string nullable
field Logo 3 content bytes
field Problem 1 kind ProblemKind optional nullable
field Problem 2 subject string nullable
field Problem 3 node uint64 nullable
field Problem 4 reason string nullable
field Problem 400 summary string nullable
field SavedView 1 name string required
field SavedView 2 shared bool
field SavedView 3 statuses CaseStatus list
field SavedView 4 priority Priority optional nullable
field SavedView 5 queue string nullable
field SavedView 6 assignee string nullable
field SavedView 7 tag string nullable
field SavedView 8 channel CaseChannel optional nullable
field SavedView 9 query string nullable
field SavedView 10 order ListOrder optional nullable
field PutViewRequest 1 idempotency_key string nullable
field PutViewRequest 2 view SavedView required
field PutViewRequest 3 create_only bool
field PutViewRequest 5 rename_from string nullable
field RemoveViewRequest 1 idempotency_key string nullable
field RemoveViewRequest 2 name string required
field RemoveViewRequest 3 shared bool
field ListViewsResponse 1 views SavedView list
field ListViewsResponse 2 next_page_token string nullable
field ListViewsResponse 3 directory_version uint64
field CountedView 1 view SavedView
field CountedView 2 count uint64 optional nullable
field User 1 name string required
field User 2 role Role required
field User 3 display_name string nullable
field User 4 teams string list
field User 5 queues string list
field User 6 emails string list
field User 7 phones string list
field User 8 presence Presence nullable read-only
field User 10 case_limit uint32 nullable
field User 11 skills string list
field User 21 available bool read-only
field User 22 availability_set_by string nullable read-only
field User 23 availability_set_at time nullable read-only
field User 50 admin bool
field User 51 email string nullable
field User 240 email_notifications bool
field User 241 language string nullable
field User 226 signature string nullable
field User 60 single_sign_on_linked bool optional nullable
field PutUserRequest 1 idempotency_key string nullable
field PutUserRequest 2 user User required
field PutUserRequest 3 create_only bool
field PutUserRequest 4 directory_version uint64
field PutUserRequest 5 rename_from string nullable
field HeartbeatRequest 1 case_id case nullable
field SetPresenceRequest 1 idempotency_key string nullable
field SetPresenceRequest 2 name string nullable
field SetPresenceRequest 3 presence Presence required
field ListAuditLogRequest 2 page_size uint32
field ListAuditLogRequest 3 page_token string nullable
field ListAuditLogResponse 1 events AuditEvent list
field ListAuditLogResponse 2 next_page_token string nullable
field AuditEvent 1 number uint64
field AuditEvent 2 created_at time
field AuditEvent 3 author string nullable
field AuditEvent 4 role Role nullable
field AuditEvent 5 origin string nullable
field AuditEvent 6 subject string required
field AuditEvent 7 name string nullable
field AuditEvent 8 fields FieldChange list
field AuditEvent 9 removed bool
field AuditEvent 75 added bool
field AuditEvent 76 display_name string nullable
field AuditEvent 77 token Token optional nullable
field FieldChange 1 name string required
field FieldChange 2 old_value string nullable
field FieldChange 3 new_value string nullable
field VerifyAuditLogResponse 1 count uint64
field VerifyAuditLogResponse 2 head hex nullable
field VerifyAuditLogResponse 3 broken uint64 nullable
field VerifyAuditLogResponse 400 valid bool
field RestoreRequest 1 idempotency_key string nullable
field RestoreRequest 2 subject string required
field RestoreRequest 3 name string required
field NameRequest 1 idempotency_key string nullable
field NameRequest 2 name string required
field DirectoryReceipt 1 directory_version uint64
field ListDirectoryRequest 1 page_token string nullable
field ListDirectoryRequest 2 page_size uint32
field ListDirectoryRequest 3 name string nullable
field ListUsersResponse 1 users User list
field ListUsersResponse 2 next_page_token string nullable
field ListUsersResponse 3 directory_version uint64
field Team 1 name string required
field Team 2 display_name string nullable
field PutTeamRequest 1 idempotency_key string nullable
field PutTeamRequest 2 team Team required
field PutTeamRequest 3 create_only bool
field PutTeamRequest 4 directory_version uint64
field PutTeamRequest 5 rename_from string nullable
field ListTeamsResponse 1 teams Team list
field ListTeamsResponse 2 next_page_token string nullable
field ListTeamsResponse 3 directory_version uint64
field Queue 1 name string required
field Queue 2 team string required
field Queue 3 display_name string nullable
field Queue 4 addresses string list
field Queue 5 keep_open bool
field Queue 6 send_acknowledgement bool optional nullable
field Queue 320 acknowledgement string nullable
field Queue 7 signature string nullable
field Queue 8 skills string list
field Queue 9 accept_timeout string nullable
field Queue 10 ai_first bool
field Queue 11 sla_targets SLATarget list
field Queue 480 no_sla bool
field Queue 12 business_hours string nullable
field Queue 13 holidays string list
field Queue 14 time_zone string nullable
field Queue 15 alert_when_overdue bool optional nullable
field Queue 16 unassign_after string nullable
field Queue 20 ai_auto_reply bool
field Queue 21 remind_after string nullable
field Queue 22 reminder string nullable
field Queue 23 no_reply_timeout string nullable
field Queue 26 supervisors string list
field Queue 170 ai_agent bool
field Queue 310 chats_only bool
field SLATarget 1 metric SLAMetric required
field SLATarget 2 priority Priority optional nullable
field SLATarget 3 within string required
field SavedReply 1 name string required
field SavedReply 2 text string nullable
field SavedReply 3 add_tags string list
field SavedReply 4 remove_tags string list
field SavedReply 5 priority Priority optional nullable
field SavedReply 6 queue string nullable
field SavedReply 7 status CaseStatus optional nullable
field PutSavedReplyRequest 1 idempotency_key string nullable
field PutSavedReplyRequest 2 saved_reply SavedReply required
field PutSavedReplyRequest 3 create_only bool
field PutSavedReplyRequest 4 directory_version uint64
field PutSavedReplyRequest 5 rename_from string nullable
field ListSavedRepliesResponse 1 saved_replies SavedReply list
field ListSavedRepliesResponse 2 next_page_token string nullable
field ListSavedRepliesResponse 3 directory_version uint64
field Widget 1 name string required
field Widget 2 queue string nullable
field Widget 3 sites string list
field Widget 5 greeting string nullable
field Widget 6 privacy_link string nullable
field Widget 7 key_created_at time nullable read-only
field PutWidgetRequest 1 idempotency_key string nullable
field PutWidgetRequest 2 widget Widget required
field PutWidgetRequest 3 create_only bool
field PutWidgetRequest 4 directory_version uint64
field PutWidgetRequest 5 rename_from string nullable
field ListWidgetsResponse 1 widgets Widget list
field ListWidgetsResponse 2 next_page_token string nullable
field ListWidgetsResponse 3 directory_version uint64
field CustomField 1 name string required
field CustomField 2 display_name string nullable
field CustomField 3 kind FieldKind optional nullable
field CustomField 4 choices string list
field CustomField 5 position uint32
field PutFieldRequest 1 idempotency_key string nullable
field PutFieldRequest 2 field CustomField required
field PutFieldRequest 3 create_only bool
field PutFieldRequest 4 directory_version uint64
field PutFieldRequest 5 rename_from string nullable
field ListFieldsResponse 1 fields CustomField list
field ListFieldsResponse 2 next_page_token string nullable
field ListFieldsResponse 3 directory_version uint64
field BlockedSender 1 name string required
field BlockedSender 2 blocked_at time read-only
field BlockedSender 3 blocked_by string nullable read-only
field BlockedSender 4 case_id case nullable read-only
field PutBlockedSenderRequest 1 idempotency_key string nullable
field PutBlockedSenderRequest 2 sender BlockedSender required
field PutBlockedSenderRequest 3 create_only bool
field PutBlockedSenderRequest 5 rename_from string nullable
field ListBlockedSendersResponse 1 senders BlockedSender list
field ListBlockedSendersResponse 2 next_page_token string nullable
field ListBlockedSendersResponse 3 directory_version uint64
field NewSigningKeyRequest 1 widget string required
field NewSigningKeyResponse 1 key string nullable
field Dashboard 1 agents AgentLoad list
field Dashboard 2 queues QueueBacklog list
field AgentLoad 1 name string required
field AgentLoad 2 presence Presence nullable
field AgentLoad 3 active_cases uint32
field AgentLoad 4 case_limit uint32
field QueueBacklog 1 queue string required
field QueueBacklog 2 team string nullable
field QueueBacklog 3 unassigned uint32
field QueueBacklog 4 oldest_at time nullable
field QueueBacklog 5 reason UnassignedReason nullable
field PutQueueRequest 1 idempotency_key string nullable
field PutQueueRequest 2 queue Queue required
field PutQueueRequest 3 create_only bool
field PutQueueRequest 4 directory_version uint64
field PutQueueRequest 5 rename_from string nullable
field ListQueuesResponse 1 queues Queue list
field ListQueuesResponse 2 next_page_token string nullable
field ListQueuesResponse 3 directory_version uint64
field IssueTokenRequest 1 idempotency_key string nullable
field IssueTokenRequest 2 user string required
field IssueTokenRequest 3 lifetime string nullable
field IssueTokenRequest 4 single_use bool
field IssueTokenRequest 5 name string nullable
field IssueTokenResponse 1 token_id string required
field IssueTokenResponse 2 secret string nullable
field IssueTokenResponse 3 expires_at time nullable
field InviteRequest 1 name string required
field InviteRequest 2 language string nullable
field InviteRequest 3 without_email bool
field InviteResponse 1 emailed bool
field InviteResponse 2 not_sent_reason NotSentReason nullable
field InviteResponse 3 secret string nullable
field InviteResponse 4 link string nullable
field InviteResponse 5 expires_at time nullable
field SignInRequest 1 idempotency_key string nullable
field SignInResponse 1 secret string nullable
field SignInResponse 2 expires_at time nullable
field SignOutRequest 1 idempotency_key string nullable
field RotateTokenKeyRequest 1 idempotency_key string nullable
field Token 1 id string required
field Token 2 user string required
field Token 3 created_at time
field Token 4 expires_at time nullable
field Token 5 revoked bool
field Token 6 kind TokenKind required
field Token 7 name string nullable
field ListTokensResponse 1 tokens Token list
field ListTokensResponse 2 next_page_token string nullable
field ListTokensResponse 3 directory_version uint64
field SetupProgress 1 mailbox bool
field SetupProgress 2 signature bool
field SetupProgress 3 public_url bool
field SetupProgress 4 business_hours bool
field SetupProgress 5 sla bool
field SetupProgress 6 teammates bool
field SetupProgress 7 backup bool
field SetupProgress 8 chat bool
field SetupProgress 9 form bool
field SetupProgress 10 articles bool
field SetPreferencesRequest 1 idempotency_key string nullable
field SetPreferencesRequest 2 display_name string optional nullable cleared-by-null
field SetPreferencesRequest 3 signature string optional nullable cleared-by-null
field SetPreferencesRequest 4 language string optional nullable cleared-by-null
field SetPreferencesRequest 5 email_notifications bool optional nullable
field SetPreferencesRequest 6 name string nullable
field Mailbox 1 email string required
field Mailbox 2 queue string nullable
field Mailbox 3 imap string nullable
field Mailbox 4 smtp string nullable
field Mailbox 5 user string nullable
field Mailbox 6 provider string nullable
field Mailbox 7 connected_at time nullable read-only
field Mailbox 8 error string nullable read-only
field Mailbox 9 plus_addressing bool read-only
field Mailbox 10 smtp_user string nullable
field Mailbox 11 uses_relay bool
field Mailbox 12 imports string nullable
field Mailbox 13 inbox InboxCounts read-only
field InboxCounts 1 all uint32
field InboxCounts 2 unread uint32
field InboxCounts 3 today uint32
field InboxCounts 4 remaining uint32
field ImportMailboxRequest 1 email string required
field ImportMailboxRequest 2 imports string required
field EmailProvider 1 name string required
field EmailProvider 2 authorize_url string nullable
field EmailProvider 3 token_url string nullable
field EmailProvider 4 scopes string nullable
field EmailProvider 5 imap string nullable
field EmailProvider 6 smtp string nullable
field EmailProvider 7 client_id string nullable
field ListMailboxesResponse 1 mailboxes Mailbox list
field ListMailboxesResponse 2 next_page_token string nullable
field ListMailboxesResponse 3 directory_version uint64
field ListProvidersResponse 1 providers EmailProvider list
field ListProvidersResponse 2 next_page_token string nullable
field ListProvidersResponse 3 directory_version uint64
field PutMailboxRequest 1 mailbox Mailbox required
field PutMailboxRequest 2 password string nullable
field PutMailboxRequest 3 redirect_uri string nullable
field PutMailboxRequest 4 smtp_password string nullable
field PutMailboxRequest 5 create_only bool
field PutMailboxRequest 6 rename_from string nullable
field PutMailboxResponse 1 authorize_url string nullable
field PutMailboxResponse 2 inbox InboxCounts
field AuthorizeRequest 1 code string required
field AuthorizeRequest 2 state string required
field PutProviderRequest 1 provider EmailProvider required
field PutProviderRequest 2 client_secret string nullable
field PutProviderRequest 3 create_only bool
field PutProviderRequest 4 rename_from string nullable
field TestMailboxRequest 1 email string required
field TestMailboxRequest 2 reply_to string required
field TestMailboxRequest 3 key string required
field TestMailboxResponse 1 steps TestStep list
field TestMailboxResponse 2 error string nullable
field TestMailboxResponse 3 done bool
field TestStep 1 step string required
field TestStep 2 milliseconds uint32
field IdentityProvider 1 issuer string required
field IdentityProvider 2 client_id string required
field IdentityProvider 3 display_name string nullable
field IdentityProvider 4 hosted_domain string nullable
field IdentityProvider 5 is_required bool read-only
field IdentityProvider 6 secret_in_body bool read-only
field SingleSignOnStatus 1 provider IdentityProvider optional nullable
field SingleSignOnStatus 2 redirect_url string nullable
field SingleSignOnStatus 3 may_require bool
field PutIdentityProviderRequest 1 provider IdentityProvider required
field PutIdentityProviderRequest 2 client_secret string nullable
field RemoveIdentityProviderRequest 1 idempotency_key string nullable
field RequireSingleSignOnRequest 1 idempotency_key string nullable
field RequireSingleSignOnRequest 2 is_required bool
field BeginSingleSignOnRequest 1 browser_secret string required
field BeginSingleSignOnRequest 2 return_to string nullable
field BeginSingleSignOnResponse 1 authorize_url string nullable
field FinishSingleSignOnRequest 1 state string nullable
field FinishSingleSignOnRequest 2 code string nullable
field FinishSingleSignOnRequest 3 error string nullable
field FinishSingleSignOnRequest 4 browser_secret string nullable
field FinishSingleSignOnResponse 1 token string nullable
field FinishSingleSignOnResponse 2 refusal SingleSignOnRefusal nullable
field FinishSingleSignOnResponse 3 return_to string nullable
field FinishSingleSignOnResponse 4 is_test bool
field FinishSingleSignOnResponse 5 detail string nullable
field FinishSingleSignOnResponse 6 claims map
field Trigger 1 name string nullable
field Trigger 2 position uint32
field Trigger 3 disabled bool
field Trigger 5 when TriggerWhen optional nullable
field Trigger 6 changes ChangedValue list
field Trigger 7 hours uint32 nullable
field Trigger 8 business_hours bool
field Trigger 9 include_due bool
field Trigger 10 from string list
field Trigger 11 to string list
field Trigger 12 channels CaseChannel list
field Trigger 13 words string list
field Trigger 14 header string nullable
field Trigger 15 header_value string nullable
field Trigger 16 companies string list
field Trigger 17 outside_hours bool
field Trigger 160 statuses CaseStatus list
field Trigger 161 not_statuses CaseStatus list
field Trigger 162 queues string list
field Trigger 163 not_queues string list
field Trigger 164 assignees string list
field Trigger 165 not_assignees string list
field Trigger 166 priorities Priority list
field Trigger 167 not_priorities Priority list
field Trigger 168 tags string list
field Trigger 169 not_tags string list
field Trigger 170 field_values map
field Trigger 171 not_field_values map
field Trigger 172 not_companies string list
field Trigger 173 ratings uint32 list
field Trigger 174 not_ratings uint32 list
field Trigger 30 queue string nullable
field Trigger 31 priority Priority optional nullable
field Trigger 32 add_tags string list
field Trigger 33 fields map
field Trigger 34 saved_reply string nullable
field Trigger 35 no_acknowledgement bool
field Trigger 36 no_ai_agent bool
field Trigger 37 trash bool
field Trigger 38 remove_tags string list
field Trigger 39 assignee string nullable
field Trigger 40 note string nullable
field Trigger 41 alert_supervisors bool
field Trigger 42 webhook string nullable
field ListTriggersResponse 1 triggers Trigger list
field ListTriggersResponse 2 next_page_token string nullable
field ListTriggersResponse 3 directory_version uint64
field PutTriggerRequest 1 idempotency_key string nullable
field PutTriggerRequest 2 trigger Trigger required
field PutTriggerRequest 3 create_only bool
field PutTriggerRequest 4 directory_version uint64
field PutTriggerRequest 5 rename_from string nullable
field TestTriggerRequest 1 trigger Trigger required
field TestTriggerResponse 1 matches TriggerMatch list
field TestTriggerResponse 2 tested uint32
field CountDueResponse 1 count uint32
field WebhookNamesResponse 1 names string list
field TriggerMatch 1 id case
field TriggerMatch 2 title string required
field TriggerMatch 3 from string nullable
field TriggerMatch 4 created_at time
field TriggerMatch 5 number uint64
field Customer 1 id string required
field Customer 2 version uint64
field Customer 3 name string nullable
field Customer 4 company string nullable
field Customer 5 language string nullable
field Customer 6 identities string list
field Customer 7 emails string list
field Customer 8 phones string list
field Customer 9 notes CustomerNote list
field Customer 10 merges CustomerMerge list
field Customer 11 crm_link string nullable
field Customer 350 history CustomerEvent list
field Customer 440 external_id string nullable
field Customer 441 created_at time nullable
field Customer 442 updated_at time nullable
field Customer 443 case_count uint64 optional nullable
field Customer 444 last_contact_at time nullable
field Customer 445 is_unverified bool
field CustomerEvent 1 field string required
field CustomerEvent 2 old_value string nullable
field CustomerEvent 3 new_value string nullable
field CustomerEvent 4 author Author required
field CustomerEvent 6 created_at time
field CustomerNote 1 number uint64
field CustomerNote 2 text string required
field CustomerNote 3 author Author required
field CustomerNote 5 created_at time
field CustomerMerge 1 number uint64
field CustomerMerge 2 name string nullable
field CustomerMerge 3 identities string list
field CustomerMerge 4 author Author required
field CustomerMerge 6 created_at time
field GetCustomerRequest 1 customer string nullable
field GetCustomerRequest 2 page_size uint32
field GetCustomerRequest 3 page_token string nullable
field GetCustomerRequest 4 with_deleted bool
field GetCustomerRequest 440 external_id string nullable
field CustomerResponse 1 customer Customer
field CustomerResponse 2 cases Case list
field CustomerResponse 3 next_page_token string nullable
field CustomerResponse 4 case_count uint64
field CustomerResponse 350 other_teams_case_count uint64
field SearchCustomersRequest 1 query string required
field SearchCustomersRequest 2 page_size uint32
field SearchCustomersRequest 4 page_token string nullable
field SearchCustomersRequest 3 profiles_only bool
field SearchCustomersResponse 1 customers Customer list
field SearchCustomersResponse 2 next_page_token string nullable
field ListCustomersRequest 1 query string nullable
field ListCustomersRequest 2 page_size uint32
field ListCustomersRequest 3 page_token string nullable
field ListCustomersRequest 440 updated_since time nullable
field ListCustomersResponse 1 customers Customer list
field ListCustomersResponse 2 next_page_token string nullable
field UpdateCustomerRequest 1 idempotency_key string nullable
field UpdateCustomerRequest 2 customer string nullable
field UpdateCustomerRequest 3 expected_version uint64 optional nullable
field UpdateCustomerRequest 4 name string optional nullable cleared-by-null
field UpdateCustomerRequest 5 company string optional nullable cleared-by-null
field UpdateCustomerRequest 6 language string optional nullable cleared-by-null
field UpdateCustomerRequest 7 add_identities string list
field UpdateCustomerRequest 8 remove_identities string list
field UpdateCustomerRequest 9 add_note string nullable
field UpdateCustomerRequest 10 remove_note uint64
field UpdateCustomerRequest 440 external_id string optional nullable cleared-by-null
field MergeCustomersRequest 1 idempotency_key string nullable
field MergeCustomersRequest 2 customer string required
field MergeCustomersRequest 3 other string required
field UndoCustomerMergeRequest 1 idempotency_key string nullable
field UndoCustomerMergeRequest 2 customer string required
field UndoCustomerMergeRequest 3 number uint64
field CustomerReceipt 1 id string required
field CustomerReceipt 2 version uint64
field CustomerReceipt 3 unchanged bool
field ExportCustomerRequest 1 customer string required
field ExportCustomerRequest 2 page_token string nullable
field ExportCustomerRequest 3 page_size uint32
field CustomerExport 1 customer Customer
field CustomerExport 2 case_count uint64
field CustomerExport 3 cases ExportedCase list
field CustomerExport 4 next_page_token string nullable
field ExportedCase 1 case Case
field ExportedCase 2 entries Entry list
field ExportedCase 3 attachments ExportedAttachment list
field ExportedAttachment 1 entry uint64
field ExportedAttachment 2 attachment uint32
field ExportedAttachment 3 file_name string required
field ExportedAttachment 4 offset uint64
field ExportedAttachment 5 content bytes required
field EraseCustomerRequest 1 customer string required
field EraseCustomerRequest 2 reason string nullable
field CustomerErasure 1 customer string nullable
field CustomerErasure 2 erased uint64
field CustomerErasure 3 remaining uint64
field CustomerErasure 4 done bool
field CustomerErasure 5 other_cases string list
field CustomerErasure 6 mailboxes string list
field CustomerErasure 7 has_backup bool
field CustomerErasure 8 requesters string list
field Webhook 1 name string required
field Webhook 2 url string required
field Webhook 3 user string nullable
field Webhook 4 events string list
field Webhook 5 format WebhookFormat nullable
field Webhook 6 paused bool
field Webhook 7 error string nullable read-only
field Webhook 8 secret_renewed_at time nullable read-only
field Webhook 9 last_skipped string nullable read-only
field Webhook 10 header_name string nullable
field Webhook 11 header_value string nullable
field Webhook 12 header_updated_at time nullable read-only
field Webhook 13 set_aside_count uint32 read-only
field WebhookEvent 1 id string required
field WebhookEvent 2 type string required
field WebhookEvent 3 timestamp time
field WebhookEvent 4 text string required
field WebhookEvent 5 data WebhookChange optional nullable
field WebhookChange 1 case_id case nullable
field WebhookChange 330 number uint64 nullable
field WebhookChange 16 external_id string nullable
field WebhookChange 2 version uint64
field WebhookChange 3 types string list
field WebhookChange 4 action string nullable
field WebhookChange 5 actor string nullable
field WebhookChange 6 status CaseStatus nullable
field WebhookChange 8 case Case optional nullable
field WebhookChange 9 entries Entry list
field WebhookChange 11 customer WebhookCustomer optional nullable
field WebhookChange 12 profile Customer optional nullable
field WebhookChange 13 previous PreviousValues optional nullable
field WebhookChange 14 merged_into string nullable
field WebhookChange 155 triggers string list
field WebhookChange 15 merged_from WebhookCustomer optional nullable
field WebhookChange 10 truncated bool
field WebhookCustomer 1 id string required
field WebhookCustomer 2 external_id string nullable
field WebhookCustomer 3 name string nullable
field WebhookCustomer 4 company string nullable
field PreviousValues 1 status CaseStatus nullable
field PreviousValues 2 assignee string nullable
field PreviousValues 3 queue string nullable
field PreviousValues 4 team string nullable
field PreviousValues 5 priority Priority nullable
field PreviousValues 6 title string nullable
field PreviousValues 7 tags string list
field PreviousValues 8 fields map
field PreviousValues 9 requester PreviousRequester
field PreviousValues 10 external_id string nullable
field PreviousValues 11 name string nullable
field PreviousValues 12 company string nullable
field PreviousValues 13 language string nullable
field PreviousValues 14 identities string list
field PreviousRequester 1 identity string nullable
field PreviousRequester 2 name string nullable
field PreviousRequester 3 email string nullable
field PreviousRequester 4 phone string nullable
field WebhookDelivery 1 event_id string nullable
field WebhookDelivery 2 type string nullable
field WebhookDelivery 3 case_id string nullable
field WebhookDelivery 4 created_at time required
field WebhookDelivery 5 attempt uint32
field WebhookDelivery 6 status uint32 nullable
field WebhookDelivery 7 error string nullable
field WebhookDelivery 8 customer_id string nullable
field WebhookDelivery 9 refusals uint32
field WebhookDelivery 330 case_number uint64 nullable
field ListWebhooksResponse 1 webhooks Webhook list
field ListWebhooksResponse 2 next_page_token string nullable
field ListWebhooksResponse 3 directory_version uint64
field PutWebhookRequest 1 idempotency_key string nullable
field PutWebhookRequest 2 webhook Webhook required
field PutWebhookRequest 3 create_only bool
field PutWebhookRequest 4 directory_version uint64
field PutWebhookRequest 5 rename_from string nullable
field WebhookRequest 1 name string required
field WebhookSecretRequest 1 name string required
field WebhookSecretRequest 2 renew bool
field WebhookSecretResponse 1 secret string required
field TestWebhookResponse 1 delivery WebhookDelivery
field WebhookDeliveries 1 latest WebhookDelivery list
field WebhookDeliveries 2 failing WebhookDelivery list
field WebhookDeliveries 3 waiting uint64
field WebhookDeliveries 4 set_aside WebhookDelivery list
field ResendEventRequest 1 name string required
field ResendEventRequest 2 event_id string required
field ResendEventResponse 1 delivery WebhookDelivery optional nullable
field SkipEventRequest 1 idempotency_key string nullable
field SkipEventRequest 2 name string required
field SkipEventRequest 3 event_id string required
field ReportRequest 1 first_day string nullable
field ReportRequest 2 last_day string nullable
field ReportRequest 3 days uint32
field ReportRequest 4 interval ReportInterval nullable
field ReportRequest 5 group_by Dimension nullable
field ReportRequest 6 queue string nullable
field ReportRequest 7 team string nullable
field ReportRequest 8 agent string nullable
field ReportRequest 9 channel CaseChannel nullable
field ReportRequest 10 tag string nullable
field ReportRequest 11 series_by Dimension list
field CaseReport 1 first_day string required
field CaseReport 2 last_day string required
field CaseReport 3 time_zone string nullable
field CaseReport 4 interval ReportInterval nullable
field CaseReport 5 total Metrics
field CaseReport 6 series Metrics list
field CaseReport 7 groups Metrics list
field CaseReport 8 busiest_hours uint64 list
field CaseReport 9 now Metrics
field Metrics 1 day string nullable
field Metrics 2 queue string nullable
field Metrics 3 team string nullable
field Metrics 4 agent string nullable
field Metrics 5 channel CaseChannel nullable
field Metrics 6 created uint64
field Metrics 7 resolved uint64
field Metrics 8 closed uint64
field Metrics 9 reopened uint64
field Metrics 10 first_contact_resolutions uint64
field Metrics 11 rating_count uint64
field Metrics 12 rating_sum uint64
field Metrics 13 first_response_time Durations
field Metrics 14 resolution_time Durations
field Metrics 15 sla_targets uint64
field Metrics 16 sla_met uint64
field Metrics 17 unassigned uint64
field Metrics 18 open uint64
field Metrics 19 pending uint64
field Metrics 20 no_reply_needed uint64
field Metrics 190 resolved_by_ai uint64
field Metrics 21 tag string nullable
field Metrics 22 hour uint32
field Metrics 23 satisfied uint64
field Metrics 24 replies uint64
field Metrics 25 missed_calls uint64
field Metrics 26 reviews uint64
field Metrics 27 review_rating_sum uint64
field Metrics 28 first_response_business_time Durations
field Metrics 29 resolution_business_time Durations
field Durations 1 count uint64
field Durations 2 average_ms uint64
field Durations 3 median_ms uint64
field Durations 4 p90_ms uint64
field ReportCasesRequest 1 report ReportRequest
field ReportCasesRequest 2 count ReportCount required
field ReportCasesRequest 3 without_agent bool
field ReportCasesRequest 4 weekday uint32
field ReportCasesRequest 5 hour uint32 optional nullable
field ReportCasesRequest 6 occurrence uint32
field ReportCasesRequest 7 page_size uint32
field ReportCasesRequest 8 page_token string nullable
field ReportCasesResponse 1 cases CountedCase list
field ReportCasesResponse 2 next_page_token string nullable
field ReportCasesResponse 3 total uint64
field CountedCase 1 id case nullable
field CountedCase 2 number uint64 nullable
field CountedCase 3 title string nullable
field CountedCase 4 status CaseStatus nullable
field CountedCase 5 customer string nullable
field CountedCase 6 is_erased bool
field CountedCase 7 counted_at time
field CountedCase 8 local_time string nullable
field CountedCase 9 queue string nullable
field CountedCase 10 team string nullable
field CountedCase 11 agent string nullable
field CountedCase 12 channel CaseChannel nullable
field CountedCase 13 target ReportTarget nullable
field CountedCase 14 is_met bool
field CountedCase 15 rating uint32 nullable
field CountedCase 16 comment string nullable
field CountedCase 17 duration_ms uint64 optional nullable
field CountedCase 18 business_ms uint64 optional nullable
field SearchRequest 1 query string required
field SearchRequest 2 page_size uint32
field SearchRequest 3 page_token string nullable
field SearchResponse 1 hits SearchHit list
field SearchResponse 2 next_page_token string nullable
field SearchResponse 3 searched_since time nullable
field SearchResponse 4 incomplete bool
field SearchResponse 5 indexed_since time nullable
field SearchResponse 6 parts_limited bool
field SearchResponse 8 unknown_filters string list
field SearchResponse 9 customers Customer list
field SearchResponse 10 words string nullable
field SearchResponse 11 suggested_filters string list
field SearchResponse 12 unsupported string list
field SearchHit 1 case Case
field SearchHit 2 title TextRun list
field SearchHit 3 passages Passage list
field Passage 1 entry uint64 nullable
field Passage 2 author string nullable
field Passage 3 internal bool
field Passage 4 parts TextRun list
field Passage 5 is_note bool
field Passage 400 text string required
field Passage 401 matches string list
field TextRun 1 text string required
field TextRun 2 is_match bool
field CreateRequest 1 idempotency_key string nullable
field CreateRequest 2 title string nullable
field CreateRequest 3 requester Requester optional nullable
field CreateRequest 4 channel CaseChannel nullable
field CreateRequest 5 channel_info map
field CreateRequest 6 message string required
field CreateRequest 7 queue string nullable
field CreateRequest 8 priority Priority nullable
field CreateRequest 9 tags string list
field CreateRequest 10 fields map
field CreateRequest 11 links CaseLink list
field CreateRequest 12 assign_to_me bool
field CreateRequest 13 attachments string list
field CreateRequest 14 send bool
field CreateRequest 60 cc string list
field CreateRequest 61 bcc string list
field CreateRequest 440 external_id string nullable
field ExecuteRequest 1 idempotency_key string nullable
field ExecuteRequest 2 case_id case required
field ExecuteRequest 3 expected_version uint64 optional nullable
field ExecuteRequest 460 seen_version uint64 optional nullable
field ExecuteRequest 4 cc string list
field ExecuteRequest 5 remove_cc string list
field ExecuteRequest 6 attachments string list
field ExecuteRequest 7 replace_cc bool
field ExecuteRequest 65 keep_open bool
field ExecuteRequest 60 bcc string list
field ExecuteRequest 190 articles ArticleUse optional nullable
field ExecuteRequest 191 hand_over HandOverReason nullable
field ExecuteRequest 10 reply ReplyAction optional nullable oneof=action
field ExecuteRequest 54 send_later SendLaterAction optional nullable oneof=action
field ExecuteRequest 55 send_now SendNowAction optional nullable oneof=action
field ExecuteRequest 56 cancel_send CancelSendAction optional nullable oneof=action
field ExecuteRequest 44 macro MacroAction optional nullable oneof=action
field ExecuteRequest 11 note TextAction optional nullable oneof=action
field ExecuteRequest 43 draft TextAction optional nullable oneof=action
field ExecuteRequest 18 request_info QuestionAction optional nullable oneof=action
field ExecuteRequest 52 forward ForwardAction optional nullable oneof=action
field ExecuteRequest 34 rate SatisfactionRating optional nullable oneof=action
field ExecuteRequest 12 assign AgentAction optional nullable oneof=action
field ExecuteRequest 13 accept EmptyAction optional nullable oneof=action
field ExecuteRequest 14 decline ReasonAction optional nullable oneof=action
field ExecuteRequest 15 assign_to_me AssignToMeAction optional nullable oneof=action
field ExecuteRequest 16 escalate EscalateAction optional nullable oneof=action
field ExecuteRequest 26 transfer_to_queue QueueAction optional nullable oneof=action
field ExecuteRequest 27 transfer_to_agent AgentAction optional nullable oneof=action
field ExecuteRequest 28 reassign AgentAction optional nullable oneof=action
field ExecuteRequest 48 undo_transfer EmptyAction optional nullable oneof=action
field ExecuteRequest 47 dismiss_alert EmptyAction optional nullable oneof=action
field ExecuteRequest 17 park ParkAction optional nullable oneof=action
field ExecuteRequest 19 wait_on_third_party ThirdPartyWait optional nullable oneof=action
field ExecuteRequest 20 resume EmptyAction optional nullable oneof=action
field ExecuteRequest 21 resolve ResolveAction optional nullable oneof=action
field ExecuteRequest 45 no_reply_needed NoReplyNeededAction optional nullable oneof=action
field ExecuteRequest 22 accept_solution TextAction optional nullable oneof=action
field ExecuteRequest 23 reject_solution ReasonAction optional nullable oneof=action
field ExecuteRequest 46 mark_read EmptyAction optional nullable oneof=action
field ExecuteRequest 24 reopen ReasonAction optional nullable oneof=action
field ExecuteRequest 25 close CloseAction optional nullable oneof=action
field ExecuteRequest 42 withdraw EmptyAction optional nullable oneof=action
field ExecuteRequest 29 delete ReasonAction optional nullable oneof=action
field ExecuteRequest 39 mark_spam EmptyAction optional nullable oneof=action
field ExecuteRequest 40 restore EmptyAction optional nullable oneof=action
field ExecuteRequest 41 erase ReasonAction optional nullable oneof=action
field ExecuteRequest 57 redact RedactAction optional nullable oneof=action
field ExecuteRequest 30 update UpdateAction optional nullable oneof=action
field ExecuteRequest 31 add_tag TagAction optional nullable oneof=action
field ExecuteRequest 32 remove_tag TagAction optional nullable oneof=action
field ExecuteRequest 33 link CaseLink optional nullable oneof=action
field ExecuteRequest 49 mark_sender Sender optional nullable oneof=action
field ExecuteRequest 50 split SplitAction optional nullable oneof=action
field ExecuteRequest 58 merge MergeAction optional nullable oneof=action
field ExecuteRequest 59 undo_merge UndoMergeAction optional nullable oneof=action
field ExecuteRequest 51 review Review optional nullable oneof=action
field ReplyAction 1 text string required
field ReplyAction 2 from_customer bool
field SendLaterAction 1 text string required
field SendLaterAction 2 send_at time required
field SendLaterAction 3 resolves bool
field SendNowAction 1 entry uint64
field CancelSendAction 1 entry uint64
field CancelSendAction 2 discard bool
field RedactAction 1 entry uint64
field RedactAction 2 attachment uint32
field RedactAction 3 words string list
field PreviewRedactionRequest 1 case_id case required
field PreviewRedactionRequest 2 words string list required
field RedactionPreview 1 matches uint32
field RedactionPreview 2 originals uint32
field RedactionPreview 3 excerpts RedactionExcerpt list
field RedactionExcerpt 1 case_id case
field RedactionExcerpt 2 entry uint64
field RedactionExcerpt 3 text TextRun list
field SplitAction 1 entry uint64 required
field MergeAction 1 into case required
field AssignToMeAction 1 from string nullable
field TextAction 1 text string nullable
field CloseAction 1 notes string nullable
field MacroAction 1 name string nullable
field MacroAction 2 text string nullable
field MacroAction 3 add_tags string list
field MacroAction 4 remove_tags string list
field MacroAction 5 priority Priority nullable
field MacroAction 6 queue string nullable
field MacroAction 7 status CaseStatus nullable
field TagAction 1 tag string required
field QuestionAction 1 text string required
field ReasonAction 1 reason string nullable
field AgentAction 1 agent string required
field AgentAction 2 reason string nullable
field QueueAction 1 queue string required
field QueueAction 2 reason string nullable
field EscalateAction 1 reason string nullable
field EscalateAction 2 target EscalationTarget optional nullable required
field EscalateAction 3 summary string nullable
field ParkAction 1 reason string nullable
field ParkAction 2 until time nullable
field ResolveAction 1 note string nullable
field ResolveAction 2 message string nullable
field UpdateAction 1 title string optional nullable cleared-by-null
field UpdateAction 2 requester_name string optional nullable cleared-by-null
field UpdateAction 3 requester_email string optional nullable cleared-by-null
field UpdateAction 4 requester_phone string optional nullable cleared-by-null
field UpdateAction 5 priority Priority nullable
field UpdateAction 6 fields map
field UpdateAction 440 external_id string optional nullable cleared-by-null
field UpdateAction 460 add_tags string list
field UpdateAction 461 remove_tags string list
field UpdateAction 462 queue string nullable
field UpdateAction 463 assignee string optional nullable cleared-by-null
field BulkRequest 1 idempotency_key string nullable
field BulkRequest 2 cases BulkCase list required
field BulkRequest 3 keep_open bool
field BulkRequest 10 reply TextAction optional nullable oneof=action
field BulkRequest 11 macro MacroAction optional nullable oneof=action
field BulkRequest 12 note TextAction optional nullable oneof=action
field BulkRequest 13 update UpdateAction optional nullable oneof=action
field BulkRequest 14 assign AgentAction optional nullable oneof=action
field BulkRequest 15 assign_to_me EmptyAction optional nullable oneof=action
field BulkRequest 16 resolve ResolveAction optional nullable oneof=action
field BulkRequest 17 close CloseAction optional nullable oneof=action
field BulkRequest 18 mark_spam EmptyAction optional nullable oneof=action
field BulkRequest 19 delete ReasonAction optional nullable oneof=action
field BulkRequest 20 restore EmptyAction optional nullable oneof=action
field BulkCase 1 case_id case required
field BulkCase 2 seen_version uint64 optional nullable
field BulkCase 3 expected_version uint64 optional nullable
field BulkResponse 1 results BulkCaseResult list
field BulkCaseResult 1 case_id string required
field BulkCaseResult 2 outcome BulkOutcome required
field BulkCaseResult 3 receipt Receipt optional nullable
field BulkCaseResult 4 error BulkError optional nullable
field BulkError 1 code ErrorCode required
field BulkError 2 message string required
field BulkError 3 kind string required
field BulkError 4 field string nullable
field ReassignAllRequest 1 assignee string required
field ReassignAllRequest 2 to string nullable
field ReassignAllRequest 3 reason string nullable
field ReassignAllRequest 4 page_token string nullable
field ReassignAllResponse 1 results BulkCaseResult list
field ReassignAllResponse 2 next_page_token string nullable
field GetRequest 1 case_id case required
field MarkSeenRequest 1 case_id case required
field MarkSeenRequest 2 through uint64
field MentionableRequest 1 case_id case required
field MentionableRequest 2 query string nullable
field MentionableResponse 1 people User list
field ReadMentionRequest 1 case_id case required
field ReadMentionRequest 2 through uint64
field ListRequest 1 statuses CaseStatus list
field ListRequest 2 queue string nullable
field ListRequest 3 team string nullable
field ListRequest 4 assignee string nullable
field ListRequest 5 requester string nullable
field ListRequest 6 tag string nullable
field ListRequest 7 order ListOrder nullable
field ListRequest 8 page_size uint32
field ListRequest 9 page_token string nullable
field ListRequest 11 priorities Priority list
field ListRequest 14 has_unread_feedback bool
field ListRequest 12 updated_since time nullable
field ListRequest 15 alerted string nullable
field ListRequest 10 query string nullable
field ListRequest 70 channel CaseChannel nullable
field ListRequest 105 in_call bool
field ListRequest 240 mentions_me bool
field ListRequest 440 external_id string nullable
field CountRequest 1 lists ListRequest list required
field CountResponse 1 counts uint64 list
field ListOutboxRequest 1 page_size uint32
field ListOutboxRequest 2 page_token string nullable
field ListOutboxResponse 1 emails Delivery list
field ListOutboxResponse 2 count uint64
field ListOutboxResponse 3 next_page_token string nullable
field RetryOutboxRequest 1 case_id case nullable
field RetryOutboxResponse 1 count uint64
field PreviewEmailRequest 1 case_id case nullable
field PreviewEmailRequest 2 entry uint64
field PreviewEmailRequest 3 settings map
field PreviewEmailRequest 4 queue string nullable
field PreviewEmailRequest 320 acknowledgement bool
field PreviewEmailRequest 321 acknowledgement_text string optional nullable cleared-by-null
field EmailPreview 1 from_name string nullable
field EmailPreview 2 from_email string nullable
field EmailPreview 3 to_name string nullable
field EmailPreview 4 to_email string nullable
field EmailPreview 5 subject string required
field EmailPreview 6 text string required
field EmailPreview 7 html string required
field EmailPreview 8 attachments Attachment list
field Viewers 1 names string list
field ListResponse 1 cases Case list
field ListResponse 2 next_page_token string nullable
field ListResponse 3 search_progress SearchProgress optional nullable
field ListResponse 380 incomplete bool
field SearchProgress 1 ended bool
field SearchProgress 2 since time nullable
field ListEntriesRequest 1 case_id case required
field ListEntriesRequest 3 page_size uint32
field ListEntriesRequest 5 page_token string nullable
field ListEntriesRequest 4 include_quoted bool
field ListEntriesResponse 1 entries Entry list
field ListEntriesResponse 3 next_page_token string nullable
field VerifyCaseAuditLogRequest 1 case_id case required
field VerifyCaseAuditLogResponse 1 valid bool
field VerifyCaseAuditLogResponse 2 links uint64
field VerifyCaseAuditLogResponse 3 broken_version uint64 nullable
field VerifyCaseAuditLogResponse 4 head hex nullable
field VerifyCaseAuditLogResponse 5 erased uint64
field GetOriginalEmailRequest 1 case_id case required
field GetOriginalEmailRequest 2 entry uint64 required
field GetOriginalEmailResponse 1 content bytes
field WatchRequest 1 resume_token string nullable
field WatchRequest 2 from_start bool
field WatchRequest 3 case_id case nullable
field WatchRequest 4 list ListRequest optional nullable
field WatchRequest 5 batch_ms uint32
field WatchRequest 95 hints bool
field WatchEvent 1 resume_token string nullable
field WatchEvent 2 id case nullable
field WatchEvent 3 version uint64
field WatchEvent 4 created_at time nullable
field WatchEvent 5 action string nullable
field WatchEvent 6 status CaseStatus nullable
field WatchEvent 7 assignee string nullable
field WatchEvent 8 actor string nullable
field WatchEvent 9 removed bool
field WatchEvent 10 heartbeat bool
field WatchEvent 11 queue string nullable
field WatchEvent 12 team string nullable
field WatchEvent 14 alerts_you bool
field WatchEvent 13 before PreviousState optional nullable
field WatchEvent 95 hint ChatHint nullable
field WatchEvent 96 actor_name string nullable
field PreviousState 1 status CaseStatus nullable
field PreviousState 2 assignee string nullable
field PreviousState 3 queue string nullable
field PreviousState 4 team string nullable
field PreviousState 5 alerts_you bool
field DeskRequest 1 lists ListRequest list
field DeskRequest 2 counts ListRequest list
field DeskRequest 3 users bool
field DeskRequest 4 case_id case nullable
field DeskRequest 5 entries uint64
field DeskRequest 6 customers_cases uint32
field DeskRequest 70 per_queue ListRequest optional nullable
field DeskRequest 210 views bool
field DeskRequest 211 after_entry uint64
field DeskRequest 212 is_update bool
field DeskResponse 1 counts uint64 list
field DeskResponse 2 unassigned QueueCount list
field DeskResponse 3 opened Case optional nullable
field DeskResponse 4 viewers string list
field DeskResponse 5 lists ListResponse list
field DeskResponse 6 history ListEntriesResponse
field DeskResponse 7 customers_cases ListResponse
field DeskResponse 8 queues ListQueuesResponse optional nullable
field DeskResponse 9 users ListUsersResponse
field DeskResponse 10 replies ListSavedRepliesResponse
field DeskResponse 130 customer Customer optional nullable
field DeskResponse 131 customers_case_count uint64
field DeskResponse 350 other_teams_case_count uint64
field DeskResponse 150 fields CustomField list
field DeskResponse 180 aids WritingAids optional nullable
field DeskResponse 210 views CountedView list
field DeskResponse 320 has_targets bool
field WritingAids 1 has_articles bool
field WritingAids 2 has_language_model bool
field QueueCount 1 queue string nullable
field QueueCount 2 count uint64
field ForwardAction 1 to string required
field ForwardAction 2 text string required
field ForwardAction 3 entry uint64
field UploadAttachmentRequest 1 case_id case nullable
field UploadAttachmentRequest 2 create_key string nullable
field UploadAttachmentRequest 3 file_name string required
field UploadAttachmentRequest 4 content bytes required
field UploadAttachmentResponse 1 token string required
field GetAttachmentRequest 1 case_id case required
field GetAttachmentRequest 2 entry uint64 required
field GetAttachmentRequest 3 attachment uint32 required
field GetAttachmentRequest 4 chunk uint32
field GetAttachmentResponse 1 attachment Attachment optional nullable
field GetAttachmentResponse 2 content bytes
field GetAttachmentResponse 3 more bool
field GetAttachmentResponse 4 viewable_type string nullable
field WelcomeResponse 1 company string nullable
field WelcomeResponse 2 emails_links bool
field WelcomeResponse 3 awaits_setup bool
field WelcomeResponse 4 brand Brand
field WelcomeResponse 5 single_sign_on string nullable
field WelcomeResponse 6 requires_single_sign_on bool
field SetUpRequest 1 idempotency_key string nullable
field SetUpRequest 2 secret string required
field SetUpRequest 3 display_name string required
field SetUpRequest 4 email string required
field SetUpRequest 5 company string required
field SetUpRequest 6 language string nullable
field SetUpRequest 7 time_zone string nullable
field SetUpRequest 8 queue_name string nullable
field RequestLinkRequest 1 email string required
field RequestLinkRequest 2 for_customer bool
field RequestLinkRequest 4 language string nullable
field DescribeLinkRequest 1 secret string required
field LinkAccount 1 display_name string nullable
field LinkAccount 2 email string nullable
field OpenLinkRequest 1 idempotency_key string nullable
field OpenLinkRequest 2 secret string required
field SignInToken 1 token string nullable
field SuggestRequest 1 text string nullable
field SuggestRequest 2 case_id case nullable
field SuggestRequest 3 limit uint32
field SuggestRequest 4 public_only bool
field SuggestRequest 5 with_text bool
field Suggestions 1 articles Suggestion list
field Suggestions 3 scoring Scoring nullable
field Suggestions 5 question string nullable
field Suggestions 6 article_count uint32
field Suggestion 1 slug string required
field Suggestion 2 title string required
field Suggestion 3 version uint64
field Suggestion 4 language string nullable
field Suggestion 5 public bool
field Suggestion 6 ai_approved bool
field Suggestion 7 score uint32
field Suggestion 8 text string nullable
field Suggestion 9 is_sample bool
field EvaluateRequest 1 questions KnownQuestion list
field KnownQuestion 1 text string required
field KnownQuestion 2 article string nullable
field EvaluateResponse 1 outcomes QuestionOutcome list
field EvaluateResponse 2 scoring Scoring nullable
field EvaluateResponse 4 article_count uint32
field EvaluateResponse 5 has_endpoint bool
field EvaluateResponse 6 embeddings_missing uint32
field EvaluateResponse 7 endpoint_error string nullable
field QuestionOutcome 1 has_article bool
field QuestionOutcome 2 rank uint32
field QuestionOutcome 3 is_offered bool
field DraftRequest 1 case_id case required
field DraftRequest 2 articles string list
field SummarizeRequest 1 case_id case required
field ModelText 1 text string required
field ModelText 2 parts TextPart list
field ModelText 3 sources DraftSource list
field ModelText 4 next_step_parts TextPart list
field ModelText 400 next_step string nullable
field ModelText 401 unsupported string list
field TextPart 1 text string required
field TextPart 2 is_unsupported bool
field TextPart 3 source uint32 nullable
field DraftSource 1 number uint32
field DraftSource 2 slug string required
field DraftSource 3 title string required
field DraftSource 4 version uint64
field TestEndpointsResponse 1 endpoints EndpointTest list
field EndpointTest 1 setting string required
field EndpointTest 2 error string nullable
field EndpointTest 3 milliseconds uint32
field AssistantReportRequest 1 days uint32
field AssistantListRequest 1 days uint32
field AssistantListRequest 2 page_size uint32
field AssistantListRequest 3 page_token string nullable
field AssistantReport 1 days uint32
field AssistantReport 2 handled uint64
field AssistantReport 3 answered uint64
field AssistantReport 4 resolved uint64
field AssistantReport 5 handed_over uint64
field AssistantReport 6 ended uint64
field AssistantReport 7 working uint64
field AssistantReport 8 hand_overs HandOverCount list
field AssistantReport 9 articles ArticleCounts list
field AssistantReport 14 queues string list
field AssistantReport 15 article_count uint32
field AssistantReport 16 public_count uint32
field AssistantReport 17 ai_approved_count uint32
field AssistantReport 18 sample_count uint32
field AssistantReport 370 acknowledged uint64
field HandOverCount 1 reason HandOverReason nullable
field HandOverCount 2 count uint64
field ArticleCounts 1 slug string required
field ArticleCounts 2 title string nullable
field ArticleCounts 3 answered uint64
field ArticleCounts 4 resolved uint64
field ArticleCounts 5 handed_over uint64
field ArticleCounts 6 inserted uint64
field ArticleCountsResponse 1 articles ArticleCounts list
field ArticleCountsResponse 2 next_page_token string nullable
field AssistedCasesRequest 1 days uint32
field AssistedCasesRequest 2 kind AssistedKind required
field AssistedCasesRequest 3 article string nullable
field AssistedCasesRequest 4 reason HandOverReason nullable
field AssistedCasesRequest 6 page_size uint32
field AssistedCasesRequest 5 page_token string nullable
field AssistedCasesResponse 1 cases Case list
field AssistedCasesResponse 2 next_page_token string nullable
field OpenQuestionsResponse 1 groups QuestionGroup list
field OpenQuestionsResponse 2 is_limited bool
field OpenQuestionsResponse 3 next_page_token string nullable
field QuestionGroup 1 questions OpenQuestion list
field OpenQuestion 1 case_id case
field OpenQuestion 2 entry uint64
field OpenQuestion 3 text string required
field OpenQuestion 4 created_at time
field OpenQuestion 5 was_answered bool
field NodeStatus 1 node_id uint64
field NodeStatus 2 address string required
field NodeStatus 3 alive bool
field NodeStatus 4 peer_address string required
field NodeStatus 5 version_known uint32
field NodeStatus 6 drained bool
field NodeStatus 7 leaving bool
field GroupStatus 1 group uint32
field GroupStatus 2 leader uint64 nullable
field GroupStatus 3 term uint64
field GroupStatus 4 commit_index uint64
field GroupStatus 5 applied_index uint64
field GroupStatus 6 checkpoint_index uint64
field GroupStatus 7 time time nullable
field GroupStatus 8 next_due_at time nullable
field GroupStatus 9 cases_by_status uint64 list
field GroupStatus 10 voters uint64 list
field GroupStatus 11 learners uint64 list
field GroupStatus 12 held bool
field StatusResponse 1 cluster_id string required
field StatusResponse 2 node_id uint64
field StatusResponse 3 nodes NodeStatus list
field StatusResponse 4 groups GroupStatus list
field StatusResponse 5 coordinator uint64 nullable
field StatusResponse 6 incarnation uint64
field StatusResponse 7 version string required
field StatusResponse 8 shard_count uint32
field StatusResponse 9 directory_version uint64
field StatusResponse 10 log_bytes uint64
field StatusResponse 11 uptime_ms uint64
field StatusResponse 12 clock_jump ClockJump optional nullable
field StatusResponse 13 cluster_version uint32
field StatusResponse 400 stage string required
field StatusResponse 15 problems Problem list
field ClockJump 1 time time
field ClockJump 2 ahead_ms int64
field ClockJump 3 refused bool
field ClockJump 4 machine_time time
field ConfirmClockRequest 1 confirm bool
field ConfirmClockRequest 2 ahead_ms int64 required
field ConfirmClockResponse 1 time time
field Setting 1 name string required
field Setting 2 value string required
field Setting 3 default string required
field Setting 4 description string required
field GetSettingsResponse 1 settings Setting list
field SetSettingRequest 1 idempotency_key string nullable
field SetSettingRequest 2 name string required
field SetSettingRequest 3 value string required
field SetSettingResponse 1 setting Setting
field SetSettingsRequest 1 idempotency_key string nullable
field SetSettingsRequest 2 settings map
field SetSettingsRequest 3 expected map
field ChecksumsRequest 1 shards uint32 list
field ShardChecksum 1 shard uint32
field ShardChecksum 2 applied_index uint64
field ShardChecksum 3 checksum hex nullable
field ChecksumsResponse 1 node_id uint64
field ChecksumsResponse 2 shards ShardChecksum list
field VerifyReplicasRequest 1 watch_only bool
field VerifyReplicasResponse 1 running bool
field VerifyReplicasResponse 2 problems Problem list
field VerifyReplicasResponse 3 repaired uint32
field VerifyReplicasResponse 4 incomplete string list
field DrainNodeRequest 1 node_id uint64 required
field DrainNodeRequest 2 undo bool
field DrainNodeResponse 1 groups_needing uint32
field DecommissionRequest 1 node string required
field DecommissionRequest 2 watch_only bool
field ReadmitRequest 1 node string required
field DecommissionResponse 1 node_id uint64
field DecommissionResponse 2 replicas uint32
field DecommissionResponse 3 removed bool
field ListArchiveRunsRequest 1 page_size uint32
field ListArchiveRunsRequest 2 page_token string nullable
field ArchiveRun 1 number uint64
field ArchiveRun 2 boundary time
field ArchiveRun 3 shards_done uint32
field ArchiveRun 4 finished bool
field ArchiveRun 5 erase_after_years uint32 nullable
field ListArchiveRunsResponse 1 runs ArchiveRun list
field ListArchiveRunsResponse 2 next_page_token string nullable
field GroupLoad 1 group uint32
field GroupLoad 2 leader uint64
field GroupLoad 3 leads bool
field GroupLoad 4 term uint64
field GroupLoad 5 commit_index uint64
field GroupLoad 6 applied_index uint64
field GroupLoad 7 lags MemberLag list
field GroupLoad 8 store_bytes uint64
field GroupLoad 9 silent_ms int64
field MemberLag 1 node_id uint64
field MemberLag 2 entries uint64
field LoadResponse 1 node_id uint64
field LoadResponse 2 clock_ns quoted
field LoadResponse 3 uptime_ms uint64
field LoadResponse 4 not_ready_reasons string list
field LoadResponse 5 calls uint64
field LoadResponse 6 calls_open uint64
field LoadResponse 7 connections uint64
field LoadResponse 8 commands uint64
field LoadResponse 9 commits uint64
field LoadResponse 10 commit_ns quoted
field LoadResponse 11 syncs uint64
field LoadResponse 12 sync_ns quoted
field LoadResponse 13 log_bytes uint64
field LoadResponse 14 disk_free_bytes uint64
field LoadResponse 15 disk_size_bytes uint64
field LoadResponse 16 resident_bytes uint64
field LoadResponse 17 processor_ms uint64
field LoadResponse 18 groups GroupLoad list
field UpgradeRequest 1 idempotency_key string nullable
field UpgradeRequest 2 version uint32 required
field Article 1 slug string required
field Article 2 title string required
field Article 3 text string nullable
field Article 4 language string nullable
field Article 5 public bool
field Article 6 ai_approved bool
field Article 7 questions string list
field Article 8 version uint64
field Article 9 updated_by string nullable read-only
field Article 10 updated_by_name string nullable read-only
field Article 11 updated_at time read-only
field Article 12 question_count uint32 read-only
field Article 13 text_bytes uint32 read-only
field Article 100 category string nullable
field Article 101 position uint32
field Article 102 external_id string nullable
field GetArticleRequest 1 slug string required
field GetArticleRequest 2 version uint64
field ListArticlesRequest 1 query string nullable
field ListArticlesRequest 2 page_size uint32
field ListArticlesRequest 3 page_token string nullable
field ListArticlesResponse 1 articles Article list
field ListArticlesResponse 2 next_page_token string nullable
field ListArticlesResponse 3 directory_version uint64
field ArticleVersionsRequest 1 slug string required
field ArticleVersionsRequest 2 page_size uint32
field ArticleVersionsRequest 3 page_token string nullable
field ArticleVersionsResponse 1 versions Article list
field ArticleVersionsResponse 2 next_page_token string nullable
field PutArticleRequest 1 idempotency_key string nullable
field PutArticleRequest 2 article Article required
field PutArticleRequest 3 create_only bool
field PutArticleRequest 5 rename_from string nullable
field AddQuestionRequest 1 idempotency_key string nullable
field AddQuestionRequest 2 slug string required
field AddQuestionRequest 3 question string required
field ArticleReceipt 1 version uint64
field AddImageRequest 1 content bytes required
field AddImageResponse 1 path string required
field GetImageRequest 1 path string required
field GetImageRequest 2 chunk uint32
field ImageChunk 1 content bytes
field ImageChunk 2 more bool
field ImageChunk 3 size uint32
field ListPublicArticlesRequest 1 page_size uint32
field ListPublicArticlesRequest 2 page_token string nullable
field ListPublicArticlesRequest 3 external_id string nullable
field BrowsePublicArticlesRequest 1 category string nullable
field BrowsePublicArticlesRequest 2 page_size uint32
field BrowsePublicArticlesRequest 3 page_token string nullable
field SearchPublicArticlesRequest 1 query string required
field SearchPublicArticlesRequest 2 page_size uint32
field SearchPublicArticlesRequest 3 page_token string nullable
field ReadPublicArticleRequest 1 slug string required
field PublicArticles 1 articles PublicArticle list
field PublicArticles 7 next_page_token string nullable
field PublicArticles 2 company string nullable
field PublicArticles 3 language string nullable
field PublicArticles 4 widget string nullable
field PublicArticles 6 email string nullable
field PublicArticles 232 brand Brand
field PublicArticles 100 categories PublicCategory list
field PublicArticles 101 breadcrumb PublicCategory list
field PublicArticles 102 public_url string nullable
field PublicCategory 1 slug string required
field PublicCategory 2 name string required
field PublicCategory 3 article_count uint32
field PublicCategory 4 articles PublicArticle list
field ArticleHeading 1 text string required
field ArticleHeading 2 anchor string required
field PublicArticle 1 slug string required
field PublicArticle 2 title string required
field PublicArticle 3 language string nullable
field PublicArticle 4 excerpt string nullable
field PublicArticle 5 text string required
field PublicArticle 6 is_sample bool
field PublicArticle 100 category string nullable
field PublicArticle 101 updated_at time
field PublicArticle 102 html string nullable
field PublicArticle 103 headings ArticleHeading list
field BeginImportRequest 1 source string required
field BeginImportRequest 2 highest_number uint64
field ImportCaseRequest 1 source string required
field ImportCaseRequest 2 id string required
field ImportCaseRequest 3 number uint64
field ImportCaseRequest 4 status CaseStatus required
field ImportCaseRequest 5 title string nullable
field ImportCaseRequest 6 requester Requester
field ImportCaseRequest 7 channel CaseChannel nullable
field ImportCaseRequest 8 channel_info map
field ImportCaseRequest 9 created_at time required
field ImportCaseRequest 10 updated_at time nullable
field ImportCaseRequest 11 resolved_at time nullable
field ImportCaseRequest 12 closed_at time nullable
field ImportCaseRequest 13 assignee string nullable
field ImportCaseRequest 14 queue string nullable
field ImportCaseRequest 15 priority Priority nullable
field ImportCaseRequest 16 tags string list
field ImportCaseRequest 17 fields map
field ImportCaseRequest 18 links CaseLink list
field ImportCaseRequest 19 cc string list
field ImportCaseRequest 20 satisfaction_rating SatisfactionRating optional nullable
field ImportCaseRequest 22 external_id string nullable
field ImportCaseRequest 23 thread_ids string list
field ImportCaseRequest 24 is_unverified bool
field ImportCaseRequest 25 first_response_at time nullable
field ImportCaseResponse 1 id case
field ImportCaseResponse 2 number uint64
field ImportCaseResponse 3 outcome ImportOutcome nullable
field ImportCaseResponse 4 warnings string list
field ImportMessagesRequest 1 case_id case required
field ImportMessagesRequest 2 messages MessageToImport list
field MessageToImport 1 id string required
field MessageToImport 2 kind EntryKind required
field MessageToImport 3 internal bool
field MessageToImport 4 created_at time required
field MessageToImport 5 author Author
field MessageToImport 6 text string nullable
field MessageToImport 7 is_markdown bool
field MessageToImport 8 html string nullable
field MessageToImport 9 attachments FileToImport list
field MessageToImport 10 original_email bytes
field MessageToImport 19 has_original_email bool
field MessageToImport 11 channel CaseChannel nullable
field MessageToImport 12 message_id string nullable
field MessageToImport 13 to string list
field MessageToImport 14 cc string list
field MessageToImport 15 bcc string list
field MessageToImport 16 interaction map
field MessageToImport 17 sender_verified bool
field MessageToImport 18 is_redacted bool
field FileToImport 1 token string nullable
field FileToImport 2 content_type string nullable
field FileToImport 3 content_id string nullable
field FileToImport 4 is_redacted bool
field ImportMessagesResponse 1 results ImportResult list
field ImportResult 1 outcome ImportOutcome nullable
field ImportResult 2 warnings string list
field ImportCustomerRequest 1 source string required
field ImportCustomerRequest 2 id string required
field ImportCustomerRequest 3 name string nullable
field ImportCustomerRequest 4 company string nullable
field ImportCustomerRequest 5 language string nullable
field ImportCustomerRequest 6 identities string list
field ImportCustomerRequest 7 external_id string nullable
field ImportCustomerRequest 8 notes string list
field ImportCustomerResponse 1 id string nullable
field ImportCustomerResponse 2 outcome ImportOutcome nullable
field ImportCustomerResponse 3 warnings string list
field ImportEmailRequest 1 email bytes required
field ImportEmailRequest 2 thread_case_id string nullable
field ImportEmailRequest 3 sent_at time nullable
field ImportEmailRequest 4 own_addresses string list
field ImportEmailRequest 5 queue string nullable
field ImportEmailRequest 6 live bool
field ImportEmailRequest 7 assignee string nullable
field ImportEmailRequest 8 dry_run bool
field ImportEmailResponse 1 case_id case nullable
field ImportEmailResponse 2 outcome ImportOutcome nullable
field ImportEmailResponse 3 is_own bool
field ImportEmailResponse 4 status CaseStatus nullable
field SubmitRequest 1 email bytes optional nullable oneof=contact
field SubmitRequest 2 chat bytes optional nullable oneof=contact
field SubmitRequest 3 call bytes optional nullable oneof=contact
field SubmitRequest 4 queue string nullable
field SubmitRequest 105 voicemail bytes
field SubmitResponse 1 id case nullable
field SubmitResponse 2 outcome SubmitOutcome nullable
field SubmitResponse 3 duplicate bool
field SubmitResponse 4 external_key string nullable
field SubmitResponse 5 status CaseStatus nullable
field SubmitResponse 330 number uint64 nullable
field ListRejectedRequest 1 page_size uint32
field ListRejectedRequest 2 page_token string nullable
field RejectedEmail 1 created_at time
field RejectedEmail 2 from string nullable
field RejectedEmail 3 reason string required
field ListRejectedResponse 1 emails RejectedEmail list
field ListRejectedResponse 2 next_page_token string nullable
field SamplesRequest 1 idempotency_key string nullable
field SamplesResponse 1 cases Case list
field SetStorageRequest 1 target StorageTarget required
field SetStorageRequest 2 secret string nullable
field SetStorageRequest 3 session_token string nullable
field SetStorageRequest 4 move_after_ms int64
field SetStorageRequest 5 accept_missing bool
field StorageStatus 1 target StorageTarget optional nullable
field StorageStatus 2 moving bool
field StorageStatus 3 move_after_ms int64
field StorageStatus 4 objects uint64
field StorageStatus 5 moved_bytes uint64
field StorageStatus 6 local_bytes uint64
field StorageStatus 7 deletions_waiting uint64
field StorageStatus 8 problem string nullable
field DescribeWidgetRequest 1 widget string required
field DescribeWidgetRequest 2 identity string nullable
field WidgetInfo 1 name string required
field WidgetInfo 2 company string nullable
field WidgetInfo 232 brand Brand
field WidgetInfo 4 greeting string nullable
field WidgetInfo 5 privacy_link string nullable
field WidgetInfo 6 sites string list
field WidgetInfo 7 replies_now bool
field WidgetInfo 8 opens_at time nullable
field WidgetInfo 9 email string nullable
field WidgetInfo 10 message_bytes_max uint32
field WidgetInfo 11 sends_email bool
field WidgetInfo 12 language string nullable
field WidgetInfo 13 signed_as string nullable
field WidgetInfo 175 ai_agent bool
field WidgetInfo 195 has_articles bool
field WidgetButtons 1 buttons WidgetButton list
field WidgetButtons 2 brand Brand
field WidgetButton 1 name string nullable
field StartRequest 1 widget string required
field StartRequest 2 idempotency_key string
field StartRequest 3 text string nullable
field StartRequest 4 name string nullable
field StartRequest 5 email string nullable
field StartRequest 6 identity string nullable
field StartRequest 7 form bool
field StartRequest 8 subject string nullable
field StartRequest 9 attachments string list
field StartRequest 10 language string nullable
field StartRequest 11 page string nullable
field StartRequest 12 honeypot bool
field ResumeChatRequest 1 widget string required
field ResumeChatRequest 2 identity string nullable
field ResumeChatRequest 3 guest_case string nullable
field ResumeChatRequest 4 guest_key string nullable
field UploadPermit 1 token string nullable
field SendMessageRequest 1 idempotency_key string nullable
field SendMessageRequest 2 text string nullable
field SendMessageRequest 3 attachments string list
field VisitorReceipt 1 id case
field VisitorReceipt 2 version uint64
field VisitorReceipt 3 token string nullable
field VisitorReceipt 4 suspended bool
field VisitorReceipt 330 number uint64 nullable
field VisitorReceipt 240 signed_as string nullable
field grpc.health.v1.HealthCheckRequest 1 service string nullable
field grpc.health.v1.HealthCheckResponse 1 status grpc.health.v1.HealthCheckResponse.ServingStatus nullable
method /casecluster.v1.Backups/Create CreateBackupRequest BackupStatus public
method /casecluster.v1.Backups/Status BackupRequest BackupStatus public
method /casecluster.v1.Backups/Verify BackupRequest BackupStatus public
method /casecluster.v1.Backups/CheckRescueFile RescueFileRequest BackupStatus public
method /casecluster.v1.Backups/Stop BackupRequest BackupStatus public
method /casecluster.v1.Backups/Open OpenRequest OpenResponse public
method /casecluster.v1.Directory/PutUser PutUserRequest DirectoryReceipt public
method /casecluster.v1.Directory/RemoveUser NameRequest DirectoryReceipt public
method /casecluster.v1.Directory/ListUsers ListDirectoryRequest ListUsersResponse public
method /casecluster.v1.Directory/SetPresence SetPresenceRequest DirectoryReceipt public
method /casecluster.v1.Directory/SetPreferences SetPreferencesRequest DirectoryReceipt public
method /casecluster.v1.Directory/Heartbeat HeartbeatRequest HeartbeatResponse internal
method /casecluster.v1.Directory/Me MeRequest User public
method /casecluster.v1.Directory/PutTeam PutTeamRequest DirectoryReceipt public
method /casecluster.v1.Directory/RemoveTeam NameRequest DirectoryReceipt public
method /casecluster.v1.Directory/ListTeams ListDirectoryRequest ListTeamsResponse public
method /casecluster.v1.Directory/PutQueue PutQueueRequest DirectoryReceipt public
method /casecluster.v1.Directory/RemoveQueue NameRequest DirectoryReceipt public
method /casecluster.v1.Directory/ListQueues ListDirectoryRequest ListQueuesResponse public
method /casecluster.v1.Directory/IssueToken IssueTokenRequest IssueTokenResponse public
method /casecluster.v1.Directory/PutSavedReply PutSavedReplyRequest DirectoryReceipt public
method /casecluster.v1.Directory/RemoveSavedReply NameRequest DirectoryReceipt public
method /casecluster.v1.Directory/ListSavedReplies ListDirectoryRequest ListSavedRepliesResponse public
method /casecluster.v1.Directory/PutView PutViewRequest DirectoryReceipt public
method /casecluster.v1.Directory/RemoveView RemoveViewRequest DirectoryReceipt public
method /casecluster.v1.Directory/ListViews ListDirectoryRequest ListViewsResponse public
method /casecluster.v1.Directory/PutWidget PutWidgetRequest DirectoryReceipt public
method /casecluster.v1.Directory/RemoveWidget NameRequest DirectoryReceipt public
method /casecluster.v1.Directory/ListWidgets ListDirectoryRequest ListWidgetsResponse public
method /casecluster.v1.Directory/NewSigningKey NewSigningKeyRequest NewSigningKeyResponse public
method /casecluster.v1.Directory/SetLogo SetLogoRequest DirectoryReceipt public
method /casecluster.v1.Directory/PutField PutFieldRequest DirectoryReceipt public
method /casecluster.v1.Directory/RemoveField NameRequest DirectoryReceipt public
method /casecluster.v1.Directory/ListFields ListDirectoryRequest ListFieldsResponse public
method /casecluster.v1.Directory/PutBlockedSender PutBlockedSenderRequest DirectoryReceipt public
method /casecluster.v1.Directory/RemoveBlockedSender NameRequest DirectoryReceipt public
method /casecluster.v1.Directory/ListBlockedSenders ListDirectoryRequest ListBlockedSendersResponse public
method /casecluster.v1.Directory/GetDashboard GetDashboardRequest Dashboard public
method /casecluster.v1.Directory/RevokeToken NameRequest DirectoryReceipt public
method /casecluster.v1.Directory/RotateTokenKey RotateTokenKeyRequest DirectoryReceipt public
method /casecluster.v1.Directory/SignIn SignInRequest SignInResponse internal
method /casecluster.v1.Directory/SignOut SignOutRequest DirectoryReceipt internal
method /casecluster.v1.Directory/Invite InviteRequest InviteResponse public
method /casecluster.v1.Directory/ListTokens ListDirectoryRequest ListTokensResponse public
method /casecluster.v1.Directory/ListAuditLog ListAuditLogRequest ListAuditLogResponse public
method /casecluster.v1.Directory/VerifyAuditLog VerifyAuditLogRequest VerifyAuditLogResponse public
method /casecluster.v1.Directory/Restore RestoreRequest DirectoryReceipt public
method /casecluster.v1.Mailboxes/List ListDirectoryRequest ListMailboxesResponse public
method /casecluster.v1.Mailboxes/Put PutMailboxRequest PutMailboxResponse public
method /casecluster.v1.Mailboxes/Authorize AuthorizeRequest PutMailboxResponse public
method /casecluster.v1.Mailboxes/ChooseImports ImportMailboxRequest DirectoryReceipt public
method /casecluster.v1.Mailboxes/Remove NameRequest DirectoryReceipt public
method /casecluster.v1.Mailboxes/ListProviders ListDirectoryRequest ListProvidersResponse public
method /casecluster.v1.Mailboxes/PutProvider PutProviderRequest DirectoryReceipt public
method /casecluster.v1.Mailboxes/RemoveProvider NameRequest DirectoryReceipt public
method /casecluster.v1.Mailboxes/Test TestMailboxRequest TestMailboxResponse public
method /casecluster.v1.SingleSignOn/Get GetSingleSignOnRequest SingleSignOnStatus public
method /casecluster.v1.SingleSignOn/Put PutIdentityProviderRequest DirectoryReceipt public
method /casecluster.v1.SingleSignOn/Remove RemoveIdentityProviderRequest DirectoryReceipt public
method /casecluster.v1.SingleSignOn/Require RequireSingleSignOnRequest DirectoryReceipt public
method /casecluster.v1.SingleSignOn/Test BeginSingleSignOnRequest BeginSingleSignOnResponse internal
method /casecluster.v1.Triggers/List ListDirectoryRequest ListTriggersResponse public
method /casecluster.v1.Triggers/Put PutTriggerRequest DirectoryReceipt public
method /casecluster.v1.Triggers/Remove NameRequest DirectoryReceipt public
method /casecluster.v1.Triggers/Test TestTriggerRequest TestTriggerResponse public
method /casecluster.v1.Triggers/CountDue TestTriggerRequest CountDueResponse public
method /casecluster.v1.Triggers/WebhookNames WebhookNamesRequest WebhookNamesResponse internal
method /casecluster.v1.Customers/Get GetCustomerRequest CustomerResponse public
method /casecluster.v1.Customers/Search SearchCustomersRequest SearchCustomersResponse public
method /casecluster.v1.Customers/List ListCustomersRequest ListCustomersResponse public
method /casecluster.v1.Customers/Update UpdateCustomerRequest CustomerReceipt public
method /casecluster.v1.Customers/Merge MergeCustomersRequest CustomerReceipt public
method /casecluster.v1.Customers/UndoMerge UndoCustomerMergeRequest CustomerReceipt public
method /casecluster.v1.Customers/Export ExportCustomerRequest CustomerExport public
method /casecluster.v1.Customers/Erase EraseCustomerRequest CustomerErasure public
method /casecluster.v1.Webhooks/List ListDirectoryRequest ListWebhooksResponse public
method /casecluster.v1.Webhooks/Put PutWebhookRequest DirectoryReceipt public
method /casecluster.v1.Webhooks/Remove NameRequest DirectoryReceipt public
method /casecluster.v1.Webhooks/Secret WebhookSecretRequest WebhookSecretResponse public
method /casecluster.v1.Webhooks/Test WebhookRequest TestWebhookResponse public
method /casecluster.v1.Webhooks/Deliveries WebhookRequest WebhookDeliveries public
method /casecluster.v1.Webhooks/Resend ResendEventRequest ResendEventResponse public
method /casecluster.v1.Webhooks/Skip SkipEventRequest DirectoryReceipt public
method /casecluster.v1.Cases/Create CreateRequest Receipt public
method /casecluster.v1.Cases/Execute ExecuteRequest Receipt public
method /casecluster.v1.Cases/Bulk BulkRequest BulkResponse public
method /casecluster.v1.Cases/ReassignAll ReassignAllRequest ReassignAllResponse public
method /casecluster.v1.Cases/Get GetRequest Case public
method /casecluster.v1.Cases/List ListRequest ListResponse public
method /casecluster.v1.Cases/Search SearchRequest SearchResponse public
method /casecluster.v1.Cases/Count CountRequest CountResponse public
method /casecluster.v1.Cases/Desk DeskRequest DeskResponse internal
method /casecluster.v1.Cases/Report ReportRequest CaseReport public
method /casecluster.v1.Cases/ReportCases ReportCasesRequest ReportCasesResponse public
method /casecluster.v1.Cases/ListEntries ListEntriesRequest ListEntriesResponse public
method /casecluster.v1.Cases/View GetRequest Viewers internal
method /casecluster.v1.Cases/MarkSeen MarkSeenRequest ChatResponse internal
method /casecluster.v1.Cases/Typing GetRequest ChatResponse internal
method /casecluster.v1.Cases/Mentionable MentionableRequest MentionableResponse internal
method /casecluster.v1.Cases/ReadMention ReadMentionRequest ReadMentionResponse public
method /casecluster.v1.Cases/PreviewRedaction PreviewRedactionRequest RedactionPreview public
method /casecluster.v1.Cases/VerifyAuditLog VerifyCaseAuditLogRequest VerifyCaseAuditLogResponse public
method /casecluster.v1.Cases/GetOriginalEmail GetOriginalEmailRequest GetOriginalEmailResponse public
method /casecluster.v1.Cases/UploadAttachment UploadAttachmentRequest UploadAttachmentResponse public
method /casecluster.v1.Cases/GetAttachment GetAttachmentRequest GetAttachmentResponse public
method /casecluster.v1.Cases/ListOutbox ListOutboxRequest ListOutboxResponse public
method /casecluster.v1.Cases/RetryOutbox RetryOutboxRequest RetryOutboxResponse public
method /casecluster.v1.Cases/PreviewEmail PreviewEmailRequest EmailPreview public
method /casecluster.v1.Access/Welcome WelcomeRequest WelcomeResponse internal
method /casecluster.v1.Access/SetUp SetUpRequest SignInToken internal
method /casecluster.v1.Access/RequestLink RequestLinkRequest RequestLinkResponse internal
method /casecluster.v1.Access/DescribeLink DescribeLinkRequest LinkAccount internal
method /casecluster.v1.Access/OpenLink OpenLinkRequest SignInToken internal
method /casecluster.v1.Access/BeginSingleSignOn BeginSingleSignOnRequest BeginSingleSignOnResponse internal
method /casecluster.v1.Access/FinishSingleSignOn FinishSingleSignOnRequest FinishSingleSignOnResponse internal
method /casecluster.v1.Assistant/Suggest SuggestRequest Suggestions public
method /casecluster.v1.Assistant/Evaluate EvaluateRequest EvaluateResponse public
method /casecluster.v1.Assistant/DraftReply DraftRequest ModelText public
method /casecluster.v1.Assistant/Summarize SummarizeRequest ModelText public
method /casecluster.v1.Assistant/TestEndpoints TestEndpointsRequest TestEndpointsResponse public
method /casecluster.v1.AssistantReports/Report AssistantReportRequest AssistantReport public
method /casecluster.v1.AssistantReports/CountArticles AssistantListRequest ArticleCountsResponse public
method /casecluster.v1.AssistantReports/ListCases AssistedCasesRequest AssistedCasesResponse public
method /casecluster.v1.AssistantReports/ListQuestions AssistantListRequest OpenQuestionsResponse public
method /casecluster.v1.Cluster/Status StatusRequest StatusResponse public
method /casecluster.v1.Cluster/GetSettings GetSettingsRequest GetSettingsResponse public
method /casecluster.v1.Cluster/SetSetting SetSettingRequest SetSettingResponse public
method /casecluster.v1.Cluster/SetSettings SetSettingsRequest GetSettingsResponse public
method /casecluster.v1.Cluster/ListArchiveRuns ListArchiveRunsRequest ListArchiveRunsResponse public
method /casecluster.v1.Cluster/Checksums ChecksumsRequest ChecksumsResponse public
method /casecluster.v1.Cluster/VerifyReplicas VerifyReplicasRequest VerifyReplicasResponse public
method /casecluster.v1.Cluster/DrainNode DrainNodeRequest DrainNodeResponse public
method /casecluster.v1.Cluster/DecommissionNode DecommissionRequest DecommissionResponse public
method /casecluster.v1.Cluster/ReadmitNode ReadmitRequest DecommissionResponse public
method /casecluster.v1.Cluster/Load LoadRequest LoadResponse public
method /casecluster.v1.Cluster/ConfirmClock ConfirmClockRequest ConfirmClockResponse public
method /casecluster.v1.Cluster/Upgrade UpgradeRequest UpgradeResponse public
method /casecluster.v1.Articles/Get GetArticleRequest Article public
method /casecluster.v1.Articles/List ListArticlesRequest ListArticlesResponse public
method /casecluster.v1.Articles/Versions ArticleVersionsRequest ArticleVersionsResponse public
method /casecluster.v1.Articles/Put PutArticleRequest ArticleReceipt public
method /casecluster.v1.Articles/AddQuestion AddQuestionRequest ArticleReceipt public
method /casecluster.v1.Articles/Remove NameRequest DirectoryReceipt public
method /casecluster.v1.Articles/AddImage AddImageRequest AddImageResponse public
method /casecluster.v1.Articles/GetImage GetImageRequest ImageChunk public
method /casecluster.v1.HelpCenter/List ListPublicArticlesRequest PublicArticles public
method /casecluster.v1.HelpCenter/Browse BrowsePublicArticlesRequest PublicArticles public
method /casecluster.v1.HelpCenter/Search SearchPublicArticlesRequest PublicArticles public
method /casecluster.v1.HelpCenter/Read ReadPublicArticleRequest PublicArticles public
method /casecluster.v1.HelpCenter/GetLogo GetLogoRequest Logo public
method /casecluster.v1.HelpCenter/GetImage GetImageRequest ImageChunk internal
method /casecluster.v1.Imports/Begin BeginImportRequest BeginImportResponse public
method /casecluster.v1.Imports/PutCase ImportCaseRequest ImportCaseResponse public
method /casecluster.v1.Imports/AddMessages ImportMessagesRequest ImportMessagesResponse public
method /casecluster.v1.Imports/PutCustomer ImportCustomerRequest ImportCustomerResponse public
method /casecluster.v1.Imports/AddEmail ImportEmailRequest ImportEmailResponse public
method /casecluster.v1.Intake/Submit SubmitRequest SubmitResponse public
method /casecluster.v1.Intake/ListRejected ListRejectedRequest ListRejectedResponse public
method /casecluster.v1.Intake/AddSamples SamplesRequest SamplesResponse internal
method /casecluster.v1.Intake/ListSamples ListSamplesRequest SamplesResponse internal
method /casecluster.v1.Intake/RemoveSamples SamplesRequest SamplesResponse internal
method /casecluster.v1.Storage/Set SetStorageRequest StorageStatus public
method /casecluster.v1.Storage/Status StorageRequest StorageStatus public
method /casecluster.v1.Storage/Stop StorageRequest StorageStatus public
method /casecluster.v1.Visitors/Describe DescribeWidgetRequest WidgetInfo public
method /casecluster.v1.Visitors/Buttons WidgetButtonsRequest WidgetButtons internal
method /casecluster.v1.Visitors/Start StartRequest VisitorReceipt public
method /casecluster.v1.Visitors/PrepareUploads StartRequest UploadPermit public
method /casecluster.v1.Visitors/Send SendMessageRequest VisitorReceipt public
method /casecluster.v1.Visitors/Resume ResumeChatRequest VisitorReceipt public
method /casecluster.v1.Visitors/End EndChatRequest EndChatResponse public
method /grpc.health.v1.Health/Check grpc.health.v1.HealthCheckRequest grpc.health.v1.HealthCheckResponse public
"""###
