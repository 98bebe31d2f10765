// Written by Protocol/generate from casecluster/v1. Do not edit.

import CaseClient
import CaseLabels

extension Case: JSONConvertible {
    var json: JSONValue {
        [
            "id": idText,
            "version": version,
            "status": statusIfKnown.label,
            "title": title,
            "requester": requester,
            "is_unverified": isUnverified,
            "answers_to": JSONValue.optional(answersTo),
            "copies": copies,
            "channel": channel.label,
            "channel_info": channelInfo,
            "created_at": Times.json(createdAtMs),
            "updated_at": Times.json(updatedAtMs),
            "owner": JSONValue.optional(owner),
            "queue": JSONValue.optional(queue),
            "team": JSONValue.optional(team),
            "priority": priority.label,
            "tags": tags,
            "fields": fieldsByName,
            "links": links,
            "escalation": escalation,
            "help_calls": helpCalls,
            "parked_reason": JSONValue.optional(parkedReason),
            "external_wait": externalWait,
            "resolved_at": Times.json(resolvedAtMs),
            "due_at": Times.json(dueAtMs),
            "no_answer": noAnswer,
            "answer_due": Times.json(answerDueMs),
            "solution_due": Times.json(solutionDueMs),
            "closed_at": Times.json(closedAtMs),
            "archived_at": Times.json(archivedAtMs),
            "reopen_count": reopenCount,
            "survey": survey,
            "review": review,
            "senders": senders,
            "unread": unread,
            "mentions": JSONValue.optional(mentions),
            "entry_count": entryCount,
            "first_response_at": Times.json(firstResponseAtMs),
            "deliveries": deliveries,
            "draft": draft,
            "scheduled_reply": scheduledReply,
            "actions": actions,
            "is_sample": isSample,
            "spam": spam,
            "visitor": visitor,
            "call": call,
            "call_count": callCount,
            "needs_call_back": needsCallBack,
            "number": number
        ]
    }
}

extension Mention: JSONConvertible {
    var json: JSONValue {
        [
            "name": name,
            "by": by,
            "entry": entry,
            "at": Times.json(atMs)
        ]
    }
}

extension Requester: JSONConvertible {
    var json: JSONValue {
        [
            "principal": JSONValue.optional(principal),
            "name": JSONValue.optional(name),
            "address": JSONValue.optional(address),
            "phone": JSONValue.optional(phone)
        ]
    }
}

extension NamedValue: JSONConvertible {
    var json: JSONValue {
        [
            "name": name,
            "value": value
        ]
    }
}

extension CaseLink: JSONConvertible {
    var json: JSONValue {
        [
            "kind": kind.label,
            "id": caseIDText,
            "number": JSONValue.optional(number)
        ]
    }
}

extension Escalation: JSONConvertible {
    var json: JSONValue {
        [
            "by": by,
            "reason": reason,
            "target": target.text
        ]
    }
}

extension SupervisorAlert: JSONConvertible {
    var json: JSONValue {
        [
            "reason": reason.label,
            "since": Times.json(sinceMs)
        ]
    }
}

extension ExternalWait: JSONConvertible {
    var json: JSONValue {
        [
            "party": party,
            "reason": reason
        ]
    }
}

extension Survey: JSONConvertible {
    var json: JSONValue {
        [
            "rating": rating,
            "text": text
        ]
    }
}

extension Review: JSONConvertible {
    var json: JSONValue {
        [
            "mark": mark,
            "remarks": remarks
        ]
    }
}

extension Sender: JSONConvertible {
    var json: JSONValue {
        [
            "address": address,
            "kind": kind.label
        ]
    }
}

extension PendingDelivery: JSONConvertible {
    var json: JSONValue {
        [
            "case_id": caseIDText,
            "entry": entry,
            "copy": copy,
            "since": Times.json(sinceMs),
            "tries": tries,
            "next_at": Times.json(nextAtMs),
            "problem": JSONValue.optional(problem)
        ]
    }
}

extension PhoneCall: JSONConvertible {
    var json: JSONValue {
        [
            "id": id,
            "is_outbound": isOutbound,
            "state": state.label,
            "started_at": Times.json(startedAtMs),
            "answered_at": Times.json(answeredAtMs),
            "ended_at": Times.json(endedAtMs),
            "agent": JSONValue.optional(agent),
            "answering_number": JSONValue.optional(answeringNumber),
            "has_voicemail": hasVoicemail
        ]
    }
}

extension Passage: JSONConvertible {
    var json: JSONValue {
        [
            "entry": JSONValue.optional(entry),
            "author": JSONValue.optional(author),
            "staff_only": staffOnly,
            "text": plainText,
            "matches": matches
        ]
    }
}

extension Draft: JSONConvertible {
    var json: JSONValue {
        [
            "text": text,
            "by": by,
            "at": Times.json(atMs)
        ]
    }
}

extension ScheduledReply: JSONConvertible {
    var json: JSONValue {
        [
            "entry": entry,
            "author": author,
            "send_at": Times.json(sendAtMs),
            "is_draft": isDraft,
            "hold_reason": JSONValue.optional(holdReason.label),
            "resolves": resolves,
            "keep_open": keepOpen,
            "message": message
        ]
    }
}

extension ModelText: JSONConvertible {
    var json: JSONValue {
        [
            "text": text,
            "next_step": nextStepText,
            "unsupported": unsupported,
            "sources": sources,
            "parts": parts
        ]
    }
}

extension TextPart: JSONConvertible {
    var json: JSONValue {
        [
            "text": text,
            "is_unsupported": isUnsupported,
            "source": JSONValue.optional(source)
        ]
    }
}

extension DraftSource: JSONConvertible {
    var json: JSONValue {
        [
            "number": number,
            "id": id,
            "title": title,
            "version": version
        ]
    }
}

extension EndpointTest: JSONConvertible {
    var json: JSONValue {
        [
            "setting": setting,
            "milliseconds": milliseconds
        ]
    }
}

extension CaseEntry: JSONConvertible {
    var json: JSONValue {
        [
            "number": number,
            "version": version,
            "kind": kind.label,
            "at": Times.json(atMs),
            "author": author,
            "action": JSONValue.optional(action),
            "staff_only": staffOnly,
            "text": text
        ]
    }
}

extension Author: JSONConvertible {
    var json: JSONValue {
        [
            "type": type.label,
            "id": JSONValue.optional(id),
            "name": JSONValue.optional(name),
            "email": JSONValue.optional(email)
        ]
    }
}

extension ArticleUse: JSONConvertible {
    var json: JSONValue {
        [
            "article": article,
            "offered": offered,
            "suggested": suggested,
            "scoring": scoring.label
        ]
    }
}

extension PublicArticle: JSONConvertible {
    var json: JSONValue {
        [
            "id": id,
            "title": title,
            "text": text
        ]
    }
}

extension ArticleReference: JSONConvertible {
    var json: JSONValue {
        [
            "id": id,
            "title": JSONValue.optional(title),
            "version": JSONValue.optional(version)
        ]
    }
}

extension Attachment: JSONConvertible {
    var json: JSONValue {
        [
            "file_name": fileName,
            "media_type": mediaType,
            "bytes": byteCount,
            "sha256": sha256.description,
            "is_redacted": isRedacted
        ]
    }
}

extension Receipt: JSONConvertible {
    var json: JSONValue {
        [
            "id": caseIDText,
            "version": version,
            "status": statusIfKnown.label,
            "owner": JSONValue.optional(owner),
            "at": Times.json(atMs),
            "key": JSONValue.optional(idempotencyKey),
            "not_mentioned": JSONValue.optional(notMentioned),
            "blocked_sender": JSONValue.optional(blockedSender),
            "unblocked_sender": JSONValue.optional(unblockedSender),
            "number": number
        ]
    }
}

extension Spam: JSONConvertible {
    var json: JSONValue {
        [
            "reason": reason.label,
            "source": JSONValue.optional(source)
        ]
    }
}

extension BlockedSender: JSONConvertible {
    var json: JSONValue {
        [
            "name": name,
            "blocked_at": Times.json(blockedAtMs),
            "blocked_by": blockedBy,
            "case_id": JSONValue.optional(caseIDText)
        ]
    }
}

extension WatchEvent: JSONConvertible {
    var json: JSONValue {
        [
            "token": resumeToken,
            "id": caseIDText,
            "version": version,
            "at": Times.json(atMs),
            "action": JSONValue.optional(action),
            "status": JSONValue.optional(status.label),
            "owner": JSONValue.optional(owner),
            "actor": JSONValue.optional(actor),
            "gone": gone
        ]
    }
}

extension Statistics: JSONConvertible {
    var json: JSONValue {
        [
            "created": created,
            "resolved": resolved,
            "closed": closed,
            "reopened": reopened,
            "thanks": thanks,
            "solved_at_once": solvedAtOnce,
            "surveys": surveys,
            "ratings": ratings,
            "satisfied": satisfied,
            "promised": promised,
            "in_time": inTime,
            "waiting": waiting,
            "open": open,
            "pending": pending,
            "first_answers": firstAnswer.count,
            "first_answer_average_ms": firstAnswer.averageMs,
            "first_answer_median_ms": firstAnswer.medianMs,
            "first_answer_p90_ms": firstAnswer.p90Ms,
            "solution_average_ms": solution.averageMs,
            "solution_median_ms": solution.medianMs,
            "solution_p90_ms": solution.p90Ms,
            "resolved_by_ai": resolvedByAI,
            "replies": replies,
            "missed_calls": missedCalls,
            "reviews": reviews,
            "review_ratings": reviewRatings,
            "first_answer_business_average_ms": firstAnswerBusiness.averageMs,
            "first_answer_business_median_ms": firstAnswerBusiness.medianMs,
            "first_answer_business_p90_ms": firstAnswerBusiness.p90Ms,
            "solution_business_average_ms": solutionBusiness.averageMs,
            "solution_business_median_ms": solutionBusiness.medianMs,
            "solution_business_p90_ms": solutionBusiness.p90Ms
        ]
    }
}

extension CountedCase: JSONConvertible {
    var json: JSONValue {
        [
            "id": caseIDText,
            "number": JSONValue.optional(number),
            "title": JSONValue.optional(title),
            "status": JSONValue.optional(status.label),
            "customer": JSONValue.optional(customer),
            "is_erased": isErased,
            "at": Times.json(atMs),
            "queue": queue,
            "team": team,
            "agent": JSONValue.optional(agent),
            "channel": channel.label,
            "target": JSONValue.optional(target.label),
            "is_met": isMet,
            "rating": JSONValue.optional(rating),
            "comment": JSONValue.optional(comment),
            "duration_ms": durationMs,
            "business_ms": businessMs
        ]
    }
}

extension AssistantReport: JSONConvertible {
    var json: JSONValue {
        [
            "days": days,
            "handled": handled,
            "answered": answered,
            "resolved": resolved,
            "handed_over": handedOver,
            "ended": ended,
            "working": working,
            "acknowledged": acknowledged,
            "hand_overs": handOvers,
            "articles": articles,
            "queues": queues,
            "article_count": articleCount,
            "public_count": publicCount,
            "automatic_count": automaticCount
        ]
    }
}

extension HandOverCount: JSONConvertible {
    var json: JSONValue {
        [
            "reason": reason.label,
            "count": count
        ]
    }
}

extension ArticleCounts: JSONConvertible {
    var json: JSONValue {
        [
            "id": id,
            "title": JSONValue.optional(title),
            "answered": answered,
            "resolved": resolved,
            "handed_over": handedOver,
            "inserted": inserted
        ]
    }
}

extension QuestionGroup: JSONConvertible {
    var json: JSONValue {
        [
            "questions": questions
        ]
    }
}

extension OpenQuestion: JSONConvertible {
    var json: JSONValue {
        [
            "case_id": caseIDText,
            "entry": entry,
            "text": text,
            "at": Times.json(atMs),
            "was_answered": wasAnswered
        ]
    }
}

extension BoardResponse: JSONConvertible {
    var json: JSONValue {
        [
            "agents": agents,
            "waiting": lines
        ]
    }
}

extension BoardAgent: JSONConvertible {
    var json: JSONValue {
        [
            "name": name,
            "presence": presence.label,
            "in_hand": inHand,
            "maximum": maximum
        ]
    }
}

extension BoardLine: JSONConvertible {
    var json: JSONValue {
        [
            "queue": queue,
            "team": JSONValue.optional(team),
            "count": waiting,
            "oldest_at": Times.json(oldestAtMs),
            "obstacle": JSONValue.optional(obstacleText)
        ]
    }
}

extension Customer: JSONConvertible {
    var json: JSONValue {
        [
            "id": id,
            "version": version,
            "name": JSONValue.optional(name),
            "company": JSONValue.optional(company),
            "language": JSONValue.optional(language),
            "identities": identities,
            "addresses": addresses,
            "phones": phones,
            "notes": notes,
            "merges": merges,
            "history": history,
            "crm_link": JSONValue.optional(crmLink)
        ]
    }
}

extension ListedCustomer: JSONConvertible {
    var json: JSONValue {
        [
            "id": customer.id,
            "name": JSONValue.optional(customer.name),
            "company": JSONValue.optional(customer.company),
            "addresses": customer.addresses,
            "phones": customer.phones,
            "case_count": caseCount,
            "last_contact_at": Times.json(lastContactAtMs),
            "is_unverified": isUnverified
        ]
    }
}

extension CustomerEvent: JSONConvertible {
    var json: JSONValue {
        [
            "field": field,
            "from": JSONValue.optional(from),
            "to": JSONValue.optional(to),
            "by": by,
            "at": Times.json(atMs)
        ]
    }
}

extension CustomerNote: JSONConvertible {
    var json: JSONValue {
        [
            "number": number,
            "text": text,
            "by": by,
            "at": Times.json(atMs)
        ]
    }
}

extension CustomerMerge: JSONConvertible {
    var json: JSONValue {
        [
            "number": number,
            "name": JSONValue.optional(name),
            "identities": identities,
            "by": by,
            "at": Times.json(atMs)
        ]
    }
}

extension CustomerReceipt: JSONConvertible {
    var json: JSONValue {
        [
            "id": id,
            "version": version
        ]
    }
}

extension CustomerErasure: JSONConvertible {
    var json: JSONValue {
        [
            "erased": erased,
            "other_cases": otherCases,
            "mailboxes": mailboxes,
            "has_backup": hasBackup,
            "requesters": requesters
        ]
    }
}

extension SubmitResponse: JSONConvertible {
    var json: JSONValue {
        [
            "id": caseIDText,
            "outcome": outcome.label,
            "duplicate": duplicate,
            "key": externalKey,
            "status": status.label,
            "number": JSONValue.optional(number)
        ]
    }
}

extension VisitorReceipt: JSONConvertible {
    var json: JSONValue {
        [
            "id": caseIDText,
            "version": version,
            "token": JSONValue.optional(token),
            "suspended": suspended,
            "number": JSONValue.optional(number)
        ]
    }
}

extension Visitor: JSONConvertible {
    var json: JSONValue {
        [
            "widget": widget,
            "signed_as": JSONValue.optional(signedAs)
        ]
    }
}

extension RefusedMail: JSONConvertible {
    var json: JSONValue {
        [
            "at": Times.json(atMs),
            "from": JSONValue.optional(from),
            "reason": reason
        ]
    }
}

extension Mailbox: JSONConvertible {
    var json: JSONValue {
        [
            "address": address,
            "queue": queue,
            "imap": imap,
            "smtp": smtp,
            "user": user,
            "provider": JSONValue.optional(provider),
            "connected_at": Times.json(connectedAtMs),
            "takes_tags": takesTags,
            "smtp_user": JSONValue.optional(smtpUser),
            "uses_relay": usesRelay,
            "imports": importState,
            "inbox": inbox,
            "problem": JSONValue.optional(problem)
        ]
    }
}

extension EmailPreview: JSONConvertible {
    var json: JSONValue {
        [
            "from_name": fromName,
            "from_address": fromAddress,
            "to_name": toName,
            "to_address": toAddress,
            "subject": subject,
            "text": text,
            "html": html
        ]
    }
}

extension InboxCounts: JSONConvertible {
    var json: JSONValue {
        [
            "all": all,
            "unread": unread,
            "today": today
        ]
    }
}

extension TestStep: JSONConvertible {
    var json: JSONValue {
        [
            "step": name,
            "milliseconds": milliseconds
        ]
    }
}

extension Principal: JSONConvertible {
    var json: JSONValue {
        [
            "name": name,
            "role": role.label,
            "presence": JSONValue.optional(presence.label),
            "takes_cases": takesCases,
            "display_name": JSONValue.optional(displayName),
            "teams": teams,
            "queues": queues,
            "addresses": addresses,
            "phones": phones,
            "maximum": JSONValue.optional(maximum),
            "skills": skills,
            "admin": admin,
            "email": JSONValue.optional(email),
            "email_notifications": JSONValue.optional(emailNotifications),
            "language": JSONValue.optional(language),
            "signature": JSONValue.optional(signature)
        ]
    }
}

extension InviteResponse: JSONConvertible {
    var json: JSONValue {
        [
            "emailed": emailed,
            "obstacle": JSONValue.optional(obstacle.label),
            "secret": JSONValue.optional(secret),
            "link": JSONValue.optional(link),
            "expires_at": Times.json(expiresAtMs)
        ]
    }
}

extension Team: JSONConvertible {
    var json: JSONValue {
        [
            "name": name,
            "display_name": JSONValue.optional(displayName)
        ]
    }
}

extension Queue: JSONConvertible {
    var json: JSONValue {
        [
            "name": name,
            "team": team,
            "display_name": JSONValue.optional(displayName),
            "addresses": addresses,
            "keep_open": keepOpen,
            "acknowledges": acknowledges,
            "signature": JSONValue.optional(signature),
            "skills": skills,
            "chats_only": chatsOnly,
            "offer_time": offerTime,
            "ai_agent": aiAgent,
            "ai_first": aiFirst,
            "ai_sends_unseen": aiSendsUnseen,
            "service_levels": serviceLevels,
            "hours": JSONValue.optional(hours),
            "holidays": holidays,
            "zone": JSONValue.optional(zone),
            "calls_for_help": callsForHelp,
            "helpers": helpers,
            "absent_time": absentTime,
            "remind_after": JSONValue.optional(remindAfter),
            "reminder": JSONValue.optional(reminder),
            "silence_after": JSONValue.optional(silenceAfter),
            "acknowledgement": JSONValue.optional(acknowledgement)
        ]
    }
}

extension Token: JSONConvertible {
    var json: JSONValue {
        [
            "id": tokenID,
            "principal": principal,
            "kind": kind.label,
            "created_at": Times.json(createdAtMs),
            "expires_at": Times.json(expiresAtMs),
            "revoked": revoked,
            "name": JSONValue.optional(name)
        ]
    }
}

extension Webhook: JSONConvertible {
    var json: JSONValue {
        [
            "name": name,
            "url": url,
            "account": JSONValue.optional(principal),
            "events": events,
            "text_only": textOnly,
            "paused": paused,
            "problem": JSONValue.optional(problem),
            "secret_renewed_at": Times.json(secretRenewedAtMs)
        ]
    }
}

extension WebhookDelivery: JSONConvertible {
    var json: JSONValue {
        [
            "event_id": eventID,
            "type": type,
            "case_id": JSONValue.optional(caseID),
            "at": Times.json(at),
            "attempt": attempt,
            "status": JSONValue.optional(status),
            "problem": JSONValue.optional(problem)
        ]
    }
}

extension WebhookDeliveries: JSONConvertible {
    var json: JSONValue {
        [
            "waiting": waiting,
            "failing": failing,
            "latest": latest
        ]
    }
}

extension SavedReply: JSONConvertible {
    var json: JSONValue {
        [
            "name": name,
            "text": text,
            "add_tags": steps.addTags,
            "remove_tags": steps.removeTags,
            "priority": steps.priority.label,
            "queue": JSONValue.optional(steps.queue),
            "status": steps.status.label
        ]
    }
}

extension SavedView: JSONConvertible {
    var json: JSONValue {
        [
            "name": name,
            "shared": shared,
            "statuses": statuses.map(\.label),
            "priority": priority.label,
            "queue": JSONValue.optional(queue),
            "owner": JSONValue.optional(owner),
            "tag": JSONValue.optional(tag),
            "channel": channel.label,
            "words": JSONValue.optional(words),
            "order": order.label
        ]
    }
}

extension Article {
    var whole: JSONValue {
        [
            "name": name,
            "title": title,
            "language": JSONValue.optional(language),
            "public": isPublic,
            "automatic": isAutomatic,
            "version": version,
            "changed_by": JSONValue.optional(changedBy),
            "changed_at": Times.json(changedAtMs),
            "questions": questions,
            "text": text
        ]
    }
}

extension Article: JSONConvertible {
    var json: JSONValue {
        [
            "name": name,
            "title": title,
            "language": JSONValue.optional(language),
            "public": isPublic,
            "automatic": isAutomatic,
            "version": version,
            "changed_by": JSONValue.optional(changedBy),
            "changed_at": Times.json(changedAtMs),
            "question_count": questionCount,
            "text_bytes": textBytes
        ]
    }
}

extension Widget: JSONConvertible {
    var json: JSONValue {
        [
            "name": name,
            "queue": queue,
            "sites": sites,
            "greeting": JSONValue.optional(greeting),
            "privacy_link": JSONValue.optional(privacyLink),
            "key_made_at": Times.json(keyMadeAtMs)
        ]
    }
}

extension CustomField: JSONConvertible {
    var json: JSONValue {
        [
            "name": name,
            "display_name": JSONValue.optional(displayName),
            "kind": kind.label,
            "choices": choices,
            "position": position
        ]
    }
}

extension Trigger: JSONConvertible {
    var json: JSONValue {
        [
            "position": position,
            "name": name,
            "disabled": disabled,
            "from": from,
            "to": to,
            "channels": channels.map(\.label),
            "words": words,
            "header": JSONValue.optional(header),
            "header_value": JSONValue.optional(headerValue),
            "companies": companies,
            "outside_hours": outsideHours,
            "queue": JSONValue.optional(queue),
            "priority": JSONValue.optional(priority.label),
            "tags": tags,
            "fields": fields,
            "acknowledgement": JSONValue.optional(acknowledgement),
            "no_acknowledgement": noAcknowledgement,
            "no_ai_agent": noAIAgent,
            "trash": trash
        ]
    }
}

extension TriggerMatch: JSONConvertible {
    var json: JSONValue {
        [
            "id": caseIDText,
            "number": number,
            "created_at": Times.json(createdAtMs),
            "from": from,
            "title": title
        ]
    }
}

extension TestTriggerResponse: JSONConvertible {
    var json: JSONValue {
        [
            "tested": tested,
            "matches": matches
        ]
    }
}

extension Setting: JSONConvertible {
    var json: JSONValue {
        [
            "name": name,
            "value": value,
            "default": defaultValue,
            "description": description
        ]
    }
}

extension DirectoryChange: JSONConvertible {
    var json: JSONValue {
        [
            "number": number,
            "at": Times.json(atMs),
            "by": by,
            "role": role.label,
            "origin": JSONValue.optional(origin),
            "subject": subject,
            "name": JSONValue.optional(name),
            "removed": removed,
            "fields": fields
        ]
    }
}

extension FieldChange: JSONConvertible {
    var json: JSONValue {
        [
            "name": name,
            "before": JSONValue.optional(before),
            "after": JSONValue.optional(after)
        ]
    }
}

extension StatusResponse: JSONConvertible {
    var json: JSONValue {
        [
            "cluster_id": clusterID,
            "node_id": nodeID,
            "version": version,
            "uptime_ms": uptimeMs,
            "coordinator": JSONValue.optional(coordinator),
            "incarnation": incarnation,
            "shard_count": shardCount,
            "directory_version": directoryVersion,
            "stage": restoreStage.name,
            "log_bytes": logBytes,
            "clock_step": clockStep,
            "problems": problems,
            "nodes": nodes,
            "groups": groups
        ]
    }
}

extension NodeStatus: JSONConvertible {
    var json: JSONValue {
        [
            "node_id": nodeID,
            "address": address,
            "peer_address": peerAddress,
            "alive": alive,
            "drained": drained,
            "leaving": leaving
        ]
    }
}

extension NodeStatus {
    var versions: JSONValue {
        [
            "node_id": nodeID,
            "version_known": versionKnown,
            "alive": alive
        ]
    }
}

extension GroupStatus: JSONConvertible {
    var json: JSONValue {
        [
            "group": group,
            "leader": JSONValue.optional(leader),
            "term": term,
            "commit_index": commitIndex,
            "applied_index": appliedIndex,
            "checkpoint_index": checkpointIndex,
            "time": Times.json(timeMs),
            "next_due_at": Times.json(nextDueAtMs),
            "cases_by_status": casesByStatus,
            "voters": voters,
            "learners": learners,
            "held": held
        ]
    }
}

extension Problem: JSONConvertible {
    var json: JSONValue {
        [
            "kind": JSONValue.optional(kind.label),
            "subject": JSONValue.optional(subject),
            "node": JSONValue.optional(node),
            "summary": summary,
            "reason": reason
        ]
    }
}

extension Night: JSONConvertible {
    var json: JSONValue {
        [
            "number": number,
            "boundary": Times.json(boundaryMs),
            "shards_done": shardsDone,
            "finished": finished,
            "erase_after_years": JSONValue.optional(eraseAfterYears)
        ]
    }
}

extension BackupStatus: JSONConvertible {
    var json: JSONValue {
        [
            "target": JSONValue.optional(target?.location),
            "encrypted": encrypted,
            "keep_ms": keep,
            "restorable_from": Times.json(restorableFromMs),
            "restorable_until": Times.json(restorableUntilMs),
            "problems": problems,
            "gap_from": Times.json(gapFromMs),
            "gap_until": Times.json(gapUntilMs),
            "damaged_before": Times.json(damagedBeforeMs),
            "lost_files": lostFiles,
            "verified_at": Times.json(verifiedAtMs),
            "drill_running": isDrilling,
            "drill_cases": drill.cases,
            "drill_problem": JSONValue.optional(drill.problem),
            "drill_completed": JSONValue.optional(drill.completed)
        ]
    }
}

extension VerifyReplicasResponse: JSONConvertible {
    var json: JSONValue {
        [
            "repaired": repaired,
            "problems": problems,
            "incomplete": incomplete
        ]
    }
}

extension BackupProblem: JSONConvertible {
    var json: JSONValue {
        [
            "node_id": node.rawValue,
            "reason": reason
        ]
    }
}
