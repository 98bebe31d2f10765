"""Writes casectl's JSON output for the messages of casecluster/v1. Types, labels and times come from the .proto files.

usage: swift_json.py [--check]

KEYS lists each message's keys in their order. Scripts rely on them: add keys, but never rename or remove one.
    name            the field of that name
    key=a.b         the field b of the field a
    key=@property   a Swift property that casectl computes
    name?           null instead of an empty text or 0
An int64 is a time, unless its key ends in _ms. `Message.property` names a second form of a message.
"""
import sys

from swift_text import block, generated, listed, source, write
from swift_types import PB, TYPES

KEYS = {
    "Case": """id version status title requester is_unverified answers_to? copies channel channel_info created_at updated_at owner? queue? team?
        priority tags fields=@fieldsByName links escalation help_calls parked_reason? external_wait resolved_at due_at
        no_answer answer_due solution_due closed_at archived_at reopen_count survey review senders unread mentions? entry_count
        first_response_at deliveries draft scheduled_reply actions is_sample spam visitor call call_count needs_call_back number""",
    "Mention": "name by entry at",
    "Requester": "principal? name? address? phone?",
    "NamedValue": "name value",
    "CaseLink": "kind id=case_id number?",
    "Escalation": "by reason target=@target.text",
    "HelpCall": "reason since",
    "ExternalWait": "party reason",
    "Survey": "rating text",
    "Review": "mark remarks",
    "Sender": "address kind",
    "Delivery": "case_id entry copy since tries next_at problem?",
    "PhoneCall": "id is_outbound state started_at answered_at ended_at agent? answering_number? has_voicemail",
    "Passage": "entry? author? staff_only text=@plainText matches=@matches",
    "Draft": "text by at",
    "ScheduledReply": "entry author send_at is_draft hold_reason? resolves keep_open message",
    "ModelText": "text next_step=@nextStepText unsupported=@unsupported sources parts",
    "TextPart": "text is_unsupported source?",
    "DraftSource": "number id title version",
    "EndpointTest": "setting milliseconds",
    "Entry": "number version kind at author action? staff_only text",
    "Author": "type id? name? email?",
    "ArticleUse": "article offered suggested scoring",
    "PublicArticle": "id title text",
    "ArticleReference": "id title? version?",
    "Attachment": "file_name media_type bytes=byte_count sha256=@sha256.description is_redacted",
    "Receipt": "id=case_id version status owner? at key=idempotency_key? not_mentioned? blocked_sender? unblocked_sender? number",
    "Spam": "reason source?",
    "BlockedSender": "name blocked_at blocked_by case_id?",
    "WatchEvent": "token=resume_token id=case_id version at action? status? owner? actor? gone",
    "Figures": """created resolved closed reopened thanks solved_at_once surveys ratings satisfied promised in_time waiting open pending
        first_answers=first_answer.count first_answer_average_ms=first_answer.average_ms first_answer_median_ms=first_answer.median_ms
        first_answer_p90_ms=first_answer.p90_ms solution_average_ms=solution.average_ms solution_median_ms=solution.median_ms
        solution_p90_ms=solution.p90_ms resolved_by_ai replies missed_calls reviews review_ratings
        first_answer_business_average_ms=first_answer_business.average_ms first_answer_business_median_ms=first_answer_business.median_ms
        first_answer_business_p90_ms=first_answer_business.p90_ms solution_business_average_ms=solution_business.average_ms
        solution_business_median_ms=solution_business.median_ms solution_business_p90_ms=solution_business.p90_ms""",
    "CountedCase": """id=case_id number? title? status? customer? is_erased at queue team agent? channel target? is_met rating? comment?
        duration_ms business_ms""",
    "AssistantReport": """days handled answered resolved handed_over ended working acknowledged hand_overs articles
        queues article_count public_count automatic_count""",
    "HandOverCount": "reason count",
    "ArticleCounts": "id title? answered resolved handed_over inserted",
    "QuestionGroup": "questions",
    "OpenQuestion": "case_id entry text at was_answered",
    "BoardResponse": "agents waiting=lines",
    "BoardAgent": "name presence in_hand maximum",
    "BoardLine": "queue team? count=waiting oldest_at obstacle=@obstacleText?",

    "Customer": "id version name? company? language? identities addresses phones notes merges history crm_link?",
    "ListedCustomer": """id=customer.id name=customer.name? company=customer.company? addresses=customer.addresses phones=customer.phones
        case_count last_contact_at is_unverified""",
    "CustomerEvent": "field from? to? by at",
    "CustomerNote": "number text by at",
    "CustomerMerge": "number name? identities by at",
    "CustomerReceipt": "id version",
    "CustomerErasure": "erased other_cases mailboxes has_backup requesters",

    "SubmitResponse": "id=case_id outcome duplicate key=external_key status number?",
    "VisitorReceipt": "id=case_id version token? suspended number?",
    "Visitor": "widget signed_as?",
    "RefusedMail": "at from? reason",
    "Mailbox": "address queue imap smtp user provider? connected_at takes_tags smtp_user? uses_relay imports=@importState inbox problem?",
    "EmailPreview": "from_name from_address to_name to_address subject text html",
    "InboxCounts": "all unread today",
    "TestStep": "step=name milliseconds",

    "Principal": "name role presence? takes_cases display_name? teams queues addresses phones maximum? skills admin email? email_notifications? language? signature?",
    "InviteResponse": "emailed obstacle? secret? link? expires_at",
    "Team": "name display_name?",
    "Queue": """name team display_name? addresses keep_open acknowledges signature? skills chats_only offer_time ai_agent ai_first ai_sends_unseen
        service_levels hours? holidays zone? calls_for_help helpers absent_time remind_after? reminder? silence_after? acknowledgement?""",
    "Token": "id=token_id principal kind created_at expires_at revoked name?",
    "Webhook": "name url account=principal? events text_only paused problem? secret_renewed_at",
    "WebhookDelivery": "event_id type case_id? at attempt status? problem?",
    "WebhookDeliveries": "waiting failing latest",
    "Reply": """name text add_tags=steps.add_tags remove_tags=steps.remove_tags priority=steps.priority queue=steps.queue?
        status=steps.status""",
    "SavedView": "name shared statuses priority queue? owner? tag? channel words? order",
    "Article.whole": "name title language? public=is_public automatic=is_automatic version changed_by? changed_at questions text",
    "Article": "name title language? public=is_public automatic=is_automatic version changed_by? changed_at question_count text_bytes",
    "Widget": "name queue sites greeting? privacy_link? key_made_at",
    "CustomField": "name display_name? kind choices position",
    "Trigger": """position name disabled from to channels words header? header_value? companies outside_hours queue? priority? tags
        fields acknowledgement? no_acknowledgement no_ai_agent trash""",
    "TriggerMatch": "id=case_id number created_at from title",
    "TestTriggerResponse": "tested matches",
    "Setting": "name value default=default_value description",
    "DirectoryChange": "number at by role origin? subject name? removed fields",
    "FieldChange": "name before? after?",

    "StatusResponse": """cluster_id node_id version uptime_ms coordinator? incarnation shard_count directory_version
        stage=@restoreStage.name log_bytes clock_step problems nodes groups""",
    "NodeStatus": "node_id address peer_address alive drained leaving",
    "NodeStatus.versions": "node_id version_known alive",
    "GroupStatus": "group leader? term commit_index applied_index checkpoint_index time next_due_at cases_by_status voters learners held",
    "Problem": "kind? subject? node? summary=@summary reason",
    "Night": "number boundary shards_done finished erase_after_years?",
    "BackupStatus": """target=@target?.location? encrypted keep_ms=keep restorable_from restorable_until problems gap_from gap_until
        damaged_before lost_files verified_at drill_running=@isDrilling drill_cases=drill.cases drill_problem=drill.problem?
        drill_completed=drill.completed?""",
    "VerifyReplicasResponse": "repaired problems incomplete",
    "BackupProblem": "node_id=@node.rawValue reason",
}


def value(message, key, path):
    """The Swift expression for the field at `path`."""
    if path.startswith("@"):
        return path[1:]
    names = []
    for name in path.split("."):
        field = next((f for f in message.fields if f.described.name == name), None) or sys.exit(f"{message.swift}: has no field {name}")
        names.append(field.name)
        message = field.target
    expression = ".".join(names)
    if field.described.type == PB.TYPE_INT64 and not key.endswith("_ms"):
        return f"Times.json({expression})"
    label = ".map(\\.label)" if field.described.label == PB.LABEL_REPEATED else ".label"
    return expression + label * (field.described.type == PB.TYPE_ENUM)


def extension(name, keys):
    name, _, form = name.partition(".")
    message, members = TYPES[f".casecluster.v1.{name}"], []
    for item in keys.split():
        key, _, path = item.removesuffix("?").partition("=")
        expression = value(message, key, path or key)
        members.append(f'"{key}": ' + (f"JSONValue.optional({expression})" if item.endswith("?") else expression))
    head = f"extension {message.swift}{'' if form else ': JSONConvertible'} {{"
    return block(head, block(f"var {form or 'json'}: JSONValue {{", listed("[", members, "]")))


write([(generated("casectl", "JSON"), source("casecluster/v1", ["CaseClient", "CaseLabels"], [extension(*row) for row in KEYS.items()]))])
