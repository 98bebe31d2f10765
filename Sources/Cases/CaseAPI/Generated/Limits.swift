// Written by Protocol/generate from casecluster/v1. Do not edit.

import Primitives

/// The limits of requests' fields, from `Size` and `Items` in options.proto.
package enum RequestLimits {
    package static let languageBytesMax = 35
    package static let slugBytesMax = 64
    package static let articleNameBytesMax = 100
    package static let phraseBytesMax = 100
    package static let displayNameBytesMax = 256
    package static let wordsBytesMax = 256
    package static let nameBytesMax = 320
    package static let keyBytesMax = 1000
    package static let lineBytesMax = 1024
    package static let profileNoteBytesMax = 2000
    package static let urlBytesMax = 2048
    package static let valueBytesMax = 4096
    package static let savedReplyBytesMax = 8192
    package static let articleBytesMax = 65536
    package static let tokenBytesMax = 16384
    package static let textBytesMax = 262144
    package static let logoBytesMax = 262144
    package static let recordBytesMax = 1048576
    package static let imageBytesMax = 5242880
    package static let fileBytesMax = 26214400
    package static let mailBytesMax = 37748736
    package static let shortListMax = 32
    package static let listMax = 64
    package static let longListMax = 1024
    package static let deskListsMax = 2
    package static let suggestionsMax = 3
    package static let deskCountsMax = 10
    package static let stepsMax = 10
    package static let slaTargetsMax = 15
    package static let contactsMax = 16
    package static let copiesMax = 20
    package static let filesMax = 20
    package static let countsMax = 50
    package static let fieldsMax = 64
    package static let recipientsMax = 64
    package static let tagsMax = 64
    package static let alternativesMax = 100
    package static let bulkCasesMax = 100
    package static let choicesMax = 200
    package static let holidaysMax = 200
    package static let linksMax = 256
    package static let questionsMax = 1000
}

extension AddImageRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.content.count, "content", max: 5242880)
    }
}

extension AddQuestionRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.slug.utf8.count, "slug", max: 320)
        try LimitCheck.size(self.question.utf8.count, "question", max: 1024)
    }
}

extension AgentAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.agent.utf8.count, "agent", max: 320)
        try LimitCheck.size(self.reason.utf8.count, "reason", max: 262144)
    }
}

extension Article {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.slug.utf8.count, "slug", max: 100)
        try LimitCheck.size(self.title.utf8.count, "title", max: 256)
        try LimitCheck.size(self.text.utf8.count, "text", max: 65536)
        try LimitCheck.size(self.language.utf8.count, "language", max: 35)
        try LimitCheck.items(self.questions.count, "questions", max: 1000)
        try LimitCheck.sizes(self.questions, "questions", max: 1024) { $0.utf8.count }
        try LimitCheck.size(self.updatedBy.utf8.count, "updated_by", max: 320)
        try LimitCheck.size(self.updatedByName.utf8.count, "updated_by_name", max: 320)
        try LimitCheck.time(self.updatedAtMs, "updated_at")
        try LimitCheck.size(self.category.utf8.count, "category", max: 256)
        try LimitCheck.size(self.externalID.utf8.count, "external_id", max: 320)
    }
}

extension ArticleReference {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.slug.utf8.count, "slug", max: 320)
        try LimitCheck.size(self.title.utf8.count, "title", max: 1024)
    }
}

extension ArticleUse {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.message(self.article, "article")
        try LimitCheck.items(self.offered.count, "offered", max: 3)
        try LimitCheck.messages(self.offered, "offered")
        try LimitCheck.items(self.suggested.count, "suggested", max: 3)
        try LimitCheck.sizes(self.suggested, "suggested", max: 320) { $0.utf8.count }
    }
}

extension ArticleVersionsRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.slug.utf8.count, "slug", max: 320)
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
    }
}

extension AssignToMeAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.from.utf8.count, "from", max: 320)
    }
}

extension AssistantListRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
    }
}

extension AssistedCasesRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.article.utf8.count, "article", max: 100)
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
    }
}

extension Author {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.id.utf8.count, "id", max: 320)
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
        try LimitCheck.size(self.email.utf8.count, "email", max: 320)
    }
}

extension AuthorizeRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.code.utf8.count, "code", max: 16384)
        try LimitCheck.size(self.state.utf8.count, "state", max: 16384)
    }
}

extension BeginImportRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.source.utf8.count, "source", max: 320)
    }
}

extension BeginSingleSignOnRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.browserSecret.utf8.count, "browser_secret", max: 320)
        try LimitCheck.size(self.returnTo.utf8.count, "return_to", max: 1024)
    }
}

extension BlockedSender {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
        try LimitCheck.time(self.blockedAtMs, "blocked_at")
        try LimitCheck.size(self.blockedBy.utf8.count, "blocked_by", max: 320)
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
    }
}

extension Brand {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.color.utf8.count, "color", max: 320)
        try LimitCheck.size(self.logo.utf8.count, "logo", max: 2048)
        try LimitCheck.size(self.website.utf8.count, "website", max: 2048)
    }
}

extension BrowsePublicArticlesRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.category.utf8.count, "category", max: 1024)
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
    }
}

extension BulkCase {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
    }
}

extension BulkRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 320)
        try LimitCheck.items(self.cases.count, "cases", max: 100)
        try LimitCheck.messages(self.cases, "cases")
        switch self.action {
        case .reply(let value): try LimitCheck.message(value, "reply")
        case .macro(let value): try LimitCheck.message(value, "macro")
        case .note(let value): try LimitCheck.message(value, "note")
        case .update(let value): try LimitCheck.message(value, "update")
        case .assign(let value): try LimitCheck.message(value, "assign")
        case .resolve(let value): try LimitCheck.message(value, "resolve")
        case .close(let value): try LimitCheck.message(value, "close")
        case .delete(let value): try LimitCheck.message(value, "delete")
        default: break
        }
    }
}

extension CaseLink {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idText.utf8.count, "id", max: 320)
    }
}

extension ChecksumsRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.items(self.shards.count, "shards", max: 1024)
    }
}

extension CloseAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.notes.utf8.count, "notes", max: 262144)
    }
}

extension CountRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.items(self.lists.count, "lists", max: 50)
        try LimitCheck.messages(self.lists, "lists")
    }
}

extension CreateBackupRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.message(self.target, "target")
        try LimitCheck.size(self.secret.utf8.count, "secret", max: 4096)
        try LimitCheck.size(self.key.utf8.count, "key", max: 4096)
        try LimitCheck.size(self.sessionToken.utf8.count, "session_token", max: 16384)
    }
}

extension CreateRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.title.utf8.count, "title", max: 1024)
        try LimitCheck.message(self.requester, "requester")
        try LimitCheck.items(self.channelInfo.count, "channel_info", max: 64)
        try LimitCheck.pairs(self.channelInfo, "channel_info") { $0.name }
        try LimitCheck.size(self.message.utf8.count, "message", max: 262144)
        try LimitCheck.size(self.queue.utf8.count, "queue", max: 320)
        try LimitCheck.items(self.tags.count, "tags", max: 64)
        try LimitCheck.sizes(self.tags, "tags", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.fields.count, "fields", max: 64)
        try LimitCheck.pairs(self.fields, "fields") { $0.name }
        try LimitCheck.items(self.links.count, "links", max: 256)
        try LimitCheck.messages(self.links, "links")
        try LimitCheck.items(self.attachments.count, "attachments", max: 20)
        try LimitCheck.sizes(self.attachments, "attachments", max: 16384) { $0.utf8.count }
        try LimitCheck.items(self.cc.count, "cc", max: 20)
        try LimitCheck.sizes(self.cc, "cc", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.bcc.count, "bcc", max: 20)
        try LimitCheck.sizes(self.bcc, "bcc", max: 320) { $0.utf8.count }
        try LimitCheck.size(self.externalID.utf8.count, "external_id", max: 320)
    }
}

extension CustomField {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 64)
        try LimitCheck.size(self.displayName.utf8.count, "display_name", max: 256)
        try LimitCheck.items(self.choices.count, "choices", max: 200)
        try LimitCheck.sizes(self.choices, "choices", max: 256) { $0.utf8.count }
    }
}

extension DecommissionRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.node.utf8.count, "node", max: 320)
    }
}

extension DescribeLinkRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.secret.utf8.count, "secret", max: 4096)
    }
}

extension DescribeWidgetRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.widget.utf8.count, "widget", max: 320)
        try LimitCheck.size(self.identity.utf8.count, "identity", max: 4096)
    }
}

extension DeskRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.items(self.lists.count, "lists", max: 2)
        try LimitCheck.messages(self.lists, "lists")
        try LimitCheck.items(self.counts.count, "counts", max: 10)
        try LimitCheck.messages(self.counts, "counts")
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
        try LimitCheck.message(self.perQueue, "per_queue")
    }
}

extension DraftRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
        try LimitCheck.items(self.articles.count, "articles", max: 3)
        try LimitCheck.sizes(self.articles, "articles", max: 320) { $0.utf8.count }
    }
}

extension EmailProvider {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 256)
        try LimitCheck.size(self.authorizeURL.utf8.count, "authorize_url", max: 2048)
        try LimitCheck.size(self.tokenURL.utf8.count, "token_url", max: 2048)
        try LimitCheck.size(self.scopes.utf8.count, "scopes", max: 4096)
        try LimitCheck.size(self.imap.utf8.count, "imap", max: 2048)
        try LimitCheck.size(self.smtp.utf8.count, "smtp", max: 2048)
        try LimitCheck.size(self.clientID.utf8.count, "client_id", max: 4096)
    }
}

extension EraseCustomerRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.customer.utf8.count, "customer", max: 320)
        try LimitCheck.size(self.reason.utf8.count, "reason", max: 1024)
    }
}

extension EscalateAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.reason.utf8.count, "reason", max: 262144)
        try LimitCheck.message(self.target, "target")
        try LimitCheck.size(self.summary.utf8.count, "summary", max: 262144)
    }
}

extension EscalationTarget {
    public func checkLimits() throws(RequestFault) {
        if case .queue(let value) = self { try LimitCheck.size(value.rawValue.utf8.count, "queue", max: 320) }
        if case .team(let value) = self { try LimitCheck.size(value.rawValue.utf8.count, "team", max: 320) }
    }
}

extension EvaluateRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.items(self.questions.count, "questions", max: 64)
        try LimitCheck.messages(self.questions, "questions")
    }
}

extension ExecuteRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
        try LimitCheck.items(self.cc.count, "cc", max: 20)
        try LimitCheck.sizes(self.cc, "cc", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.removeCc.count, "remove_cc", max: 20)
        try LimitCheck.sizes(self.removeCc, "remove_cc", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.attachments.count, "attachments", max: 20)
        try LimitCheck.sizes(self.attachments, "attachments", max: 16384) { $0.utf8.count }
        try LimitCheck.items(self.bcc.count, "bcc", max: 20)
        try LimitCheck.sizes(self.bcc, "bcc", max: 320) { $0.utf8.count }
        try LimitCheck.message(self.articles, "articles")
        switch self.action {
        case .reply(let value): try LimitCheck.message(value, "reply")
        case .sendLater(let value): try LimitCheck.message(value, "send_later")
        case .macro(let value): try LimitCheck.message(value, "macro")
        case .note(let value): try LimitCheck.message(value, "note")
        case .draft(let value): try LimitCheck.message(value, "draft")
        case .requestInfo(let value): try LimitCheck.message(value, "request_info")
        case .forward(let value): try LimitCheck.message(value, "forward")
        case .rate(let value): try LimitCheck.message(value, "rate")
        case .assign(let value): try LimitCheck.message(value, "assign")
        case .decline(let value): try LimitCheck.message(value, "decline")
        case .assignToMe(let value): try LimitCheck.message(value, "assign_to_me")
        case .escalate(let value): try LimitCheck.message(value, "escalate")
        case .transferToQueue(let value): try LimitCheck.message(value, "transfer_to_queue")
        case .transferToAgent(let value): try LimitCheck.message(value, "transfer_to_agent")
        case .reassign(let value): try LimitCheck.message(value, "reassign")
        case .park(let value): try LimitCheck.message(value, "park")
        case .waitOnThirdParty(let value): try LimitCheck.message(value, "wait_on_third_party")
        case .resolve(let value): try LimitCheck.message(value, "resolve")
        case .acceptSolution(let value): try LimitCheck.message(value, "accept_solution")
        case .rejectSolution(let value): try LimitCheck.message(value, "reject_solution")
        case .reopen(let value): try LimitCheck.message(value, "reopen")
        case .close(let value): try LimitCheck.message(value, "close")
        case .delete(let value): try LimitCheck.message(value, "delete")
        case .erase(let value): try LimitCheck.message(value, "erase")
        case .redact(let value): try LimitCheck.message(value, "redact")
        case .update(let value): try LimitCheck.message(value, "update")
        case .addTag(let value): try LimitCheck.message(value, "add_tag")
        case .removeTag(let value): try LimitCheck.message(value, "remove_tag")
        case .link(let value): try LimitCheck.message(value, "link")
        case .markSender(let value): try LimitCheck.message(value, "mark_sender")
        case .merge(let value): try LimitCheck.message(value, "merge")
        case .review(let value): try LimitCheck.message(value, "review")
        default: break
        }
    }
}

extension ExportCustomerRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.customer.utf8.count, "customer", max: 320)
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
    }
}

extension FileToImport {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.token.utf8.count, "token", max: 16384)
        try LimitCheck.size(self.contentType.utf8.count, "content_type", max: 320)
        try LimitCheck.size(self.contentID.utf8.count, "content_id", max: 1000)
    }
}

extension FinishSingleSignOnRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.state.utf8.count, "state", max: 4096)
        try LimitCheck.size(self.code.utf8.count, "code", max: 4096)
        try LimitCheck.size(self.error.utf8.count, "error", max: 320)
        try LimitCheck.size(self.browserSecret.utf8.count, "browser_secret", max: 320)
    }
}

extension ForwardAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.to.utf8.count, "to", max: 320)
        try LimitCheck.size(self.text.utf8.count, "text", max: 262144)
    }
}

extension GetArticleRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.slug.utf8.count, "slug", max: 320)
    }
}

extension GetAttachmentRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
    }
}

extension GetCustomerRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.customer.utf8.count, "customer", max: 320)
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
        try LimitCheck.size(self.externalID.utf8.count, "external_id", max: 320)
    }
}

extension GetImageRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.path.utf8.count, "path", max: 320)
    }
}

extension GetOriginalEmailRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
    }
}

extension GetRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
    }
}

extension HeartbeatRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
    }
}

extension IdentityProvider {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.issuer.utf8.count, "issuer", max: 2048)
        try LimitCheck.size(self.clientID.utf8.count, "client_id", max: 320)
        try LimitCheck.size(self.displayName.utf8.count, "display_name", max: 256)
        try LimitCheck.size(self.hostedDomain.utf8.count, "hosted_domain", max: 320)
    }
}

extension ImportCaseRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.source.utf8.count, "source", max: 320)
        try LimitCheck.size(self.id.utf8.count, "id", max: 1000)
        try LimitCheck.size(self.title.utf8.count, "title", max: 262144)
        try LimitCheck.message(self.requester, "requester")
        try LimitCheck.items(self.channelInfo.count, "channel_info", max: 64)
        try LimitCheck.pairs(self.channelInfo, "channel_info") { $0.name }
        try LimitCheck.time(self.createdAtMs, "created_at")
        try LimitCheck.time(self.updatedAtMs, "updated_at")
        try LimitCheck.time(self.resolvedAtMs, "resolved_at")
        try LimitCheck.time(self.closedAtMs, "closed_at")
        try LimitCheck.size(self.assignee.utf8.count, "assignee", max: 320)
        try LimitCheck.size(self.queue.utf8.count, "queue", max: 320)
        try LimitCheck.items(self.tags.count, "tags", max: 1024)
        try LimitCheck.sizes(self.tags, "tags", max: 4096) { $0.utf8.count }
        try LimitCheck.items(self.fields.count, "fields", max: 64)
        try LimitCheck.pairs(self.fields, "fields") { $0.name }
        try LimitCheck.items(self.links.count, "links", max: 256)
        try LimitCheck.messages(self.links, "links")
        try LimitCheck.items(self.cc.count, "cc", max: 1024)
        try LimitCheck.sizes(self.cc, "cc", max: 320) { $0.utf8.count }
        try LimitCheck.message(self.satisfactionRating, "satisfaction_rating")
        try LimitCheck.size(self.externalID.utf8.count, "external_id", max: 320)
        try LimitCheck.items(self.threadIds.count, "thread_ids", max: 64)
        try LimitCheck.sizes(self.threadIds, "thread_ids", max: 1000) { $0.utf8.count }
        try LimitCheck.time(self.firstResponseAtMs, "first_response_at")
    }
}

extension ImportCustomerRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.source.utf8.count, "source", max: 320)
        try LimitCheck.size(self.id.utf8.count, "id", max: 1000)
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
        try LimitCheck.size(self.company.utf8.count, "company", max: 320)
        try LimitCheck.size(self.language.utf8.count, "language", max: 35)
        try LimitCheck.items(self.identities.count, "identities", max: 16)
        try LimitCheck.sizes(self.identities, "identities", max: 320) { $0.utf8.count }
        try LimitCheck.size(self.externalID.utf8.count, "external_id", max: 320)
        try LimitCheck.items(self.notes.count, "notes", max: 64)
        try LimitCheck.sizes(self.notes, "notes", max: 262144) { $0.utf8.count }
    }
}

extension ImportEmailRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.email.count, "email", max: 37748736)
        try LimitCheck.size(self.threadCaseID.utf8.count, "thread_case_id", max: 320)
        try LimitCheck.time(self.sentAtMs, "sent_at")
        try LimitCheck.items(self.ownAddresses.count, "own_addresses", max: 64)
        try LimitCheck.sizes(self.ownAddresses, "own_addresses", max: 320) { $0.utf8.count }
        try LimitCheck.size(self.queue.utf8.count, "queue", max: 320)
        try LimitCheck.size(self.assignee.utf8.count, "assignee", max: 320)
    }
}

extension ImportMailboxRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.email.utf8.count, "email", max: 320)
        try LimitCheck.size(self.imports.utf8.count, "imports", max: 320)
    }
}

extension ImportMessagesRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
        try LimitCheck.items(self.messages.count, "messages", max: 64)
        try LimitCheck.messages(self.messages, "messages")
    }
}

extension InviteRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
        try LimitCheck.size(self.language.utf8.count, "language", max: 35)
    }
}

extension IssueTokenRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.user.utf8.count, "user", max: 320)
        try LimitCheck.size(self.lifetime.utf8.count, "lifetime", max: 320)
        try LimitCheck.size(self.name.utf8.count, "name", max: 256)
    }
}

extension KnownQuestion {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.text.utf8.count, "text", max: 262144)
        try LimitCheck.size(self.article.utf8.count, "article", max: 320)
    }
}

extension ListArchiveRunsRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
    }
}

extension ListArticlesRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.query.utf8.count, "query", max: 262144)
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
    }
}

extension ListAuditLogRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
    }
}

extension ListCustomersRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.query.utf8.count, "query", max: 256)
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
        try LimitCheck.time(self.updatedSinceMs, "updated_since")
    }
}

extension ListDirectoryRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
    }
}

extension ListEntriesRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
    }
}

extension ListOutboxRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
    }
}

extension ListPublicArticlesRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
        try LimitCheck.size(self.externalID.utf8.count, "external_id", max: 320)
    }
}

extension ListRejectedRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
    }
}

extension ListRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.items(self.statuses.count, "statuses", max: 32)
        try LimitCheck.size(self.queue.utf8.count, "queue", max: 320)
        try LimitCheck.size(self.team.utf8.count, "team", max: 320)
        try LimitCheck.size(self.assignee.utf8.count, "assignee", max: 320)
        try LimitCheck.size(self.requester.utf8.count, "requester", max: 320)
        try LimitCheck.size(self.tag.utf8.count, "tag", max: 320)
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
        try LimitCheck.items(self.priorities.count, "priorities", max: 32)
        try LimitCheck.time(self.updatedSinceMs, "updated_since")
        try LimitCheck.size(self.alerted.utf8.count, "alerted", max: 320)
        try LimitCheck.size(self.query.utf8.count, "query", max: 256)
        try LimitCheck.size(self.externalID.utf8.count, "external_id", max: 320)
    }
}

extension MacroAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 256)
        try LimitCheck.size(self.text.utf8.count, "text", max: 262144)
        try LimitCheck.items(self.addTags.count, "add_tags", max: 64)
        try LimitCheck.sizes(self.addTags, "add_tags", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.removeTags.count, "remove_tags", max: 64)
        try LimitCheck.sizes(self.removeTags, "remove_tags", max: 320) { $0.utf8.count }
        try LimitCheck.size(self.queue.utf8.count, "queue", max: 320)
    }
}

extension Mailbox {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.email.utf8.count, "email", max: 320)
        try LimitCheck.size(self.queue.utf8.count, "queue", max: 320)
        try LimitCheck.size(self.imap.utf8.count, "imap", max: 2048)
        try LimitCheck.size(self.smtp.utf8.count, "smtp", max: 2048)
        try LimitCheck.size(self.user.utf8.count, "user", max: 320)
        try LimitCheck.size(self.provider.utf8.count, "provider", max: 320)
        try LimitCheck.time(self.connectedAtMs, "connected_at")
        try LimitCheck.size(self.error.utf8.count, "error", max: 262144)
        try LimitCheck.size(self.smtpUser.utf8.count, "smtp_user", max: 320)
        try LimitCheck.size(self.imports.utf8.count, "imports", max: 320)
    }
}

extension MarkSeenRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
    }
}

extension MentionableRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
        try LimitCheck.size(self.query.utf8.count, "query", max: 320)
    }
}

extension MergeAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.intoText.utf8.count, "into", max: 320)
    }
}

extension MergeCustomersRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.customer.utf8.count, "customer", max: 320)
        try LimitCheck.size(self.other.utf8.count, "other", max: 320)
    }
}

extension MessageToImport {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.id.utf8.count, "id", max: 1000)
        try LimitCheck.time(self.createdAtMs, "created_at")
        try LimitCheck.message(self.author, "author")
        try LimitCheck.size(self.text.utf8.count, "text", max: 26214400)
        try LimitCheck.size(self.html.utf8.count, "html", max: 26214400)
        try LimitCheck.items(self.attachments.count, "attachments", max: 1024)
        try LimitCheck.messages(self.attachments, "attachments")
        try LimitCheck.size(self.originalEmail.count, "original_email", max: 37748736)
        try LimitCheck.size(self.messageID.utf8.count, "message_id", max: 1000)
        try LimitCheck.items(self.to.count, "to", max: 1024)
        try LimitCheck.sizes(self.to, "to", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.cc.count, "cc", max: 1024)
        try LimitCheck.sizes(self.cc, "cc", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.bcc.count, "bcc", max: 1024)
        try LimitCheck.sizes(self.bcc, "bcc", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.interaction.count, "interaction", max: 64)
        try LimitCheck.pairs(self.interaction, "interaction") { $0.name }
    }
}

extension NameRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
    }
}

extension NamedValue {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
        try LimitCheck.size(self.value.utf8.count, "value", max: 4096)
    }
}

extension NewSigningKeyRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.widget.utf8.count, "widget", max: 320)
    }
}

extension OpenLinkRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.secret.utf8.count, "secret", max: 4096)
    }
}

extension ParkAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.reason.utf8.count, "reason", max: 262144)
        try LimitCheck.time(self.untilMs, "until")
    }
}

extension PreviewEmailRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
        try LimitCheck.items(self.settings.count, "settings", max: 64)
        try LimitCheck.pairs(self.settings, "settings") { $0.name }
        try LimitCheck.size(self.queue.utf8.count, "queue", max: 320)
        try LimitCheck.size(self.acknowledgementText?.utf8.count ?? 0, "acknowledgement_text", max: 4096)
    }
}

extension PreviewRedactionRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
        try LimitCheck.items(self.words.count, "words", max: 32)
        try LimitCheck.sizes(self.words, "words", max: 1024) { $0.utf8.count }
    }
}

extension Problem {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.subject.utf8.count, "subject", max: 1024)
        try LimitCheck.size(self.reason.utf8.count, "reason", max: 262144)
        try LimitCheck.size(self.summary.utf8.count, "summary", max: 262144)
    }
}

extension PutArticleRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.message(self.article, "article")
        try LimitCheck.size(self.renameFrom.utf8.count, "rename_from", max: 320)
    }
}

extension PutBlockedSenderRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.message(self.sender, "sender")
        try LimitCheck.size(self.renameFrom.utf8.count, "rename_from", max: 320)
    }
}

extension PutFieldRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.message(self.field, "field")
        try LimitCheck.size(self.renameFrom.utf8.count, "rename_from", max: 320)
    }
}

extension PutIdentityProviderRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.message(self.provider, "provider")
        try LimitCheck.size(self.clientSecret.utf8.count, "client_secret", max: 4096)
    }
}

extension PutMailboxRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.message(self.mailbox, "mailbox")
        try LimitCheck.size(self.password.utf8.count, "password", max: 4096)
        try LimitCheck.size(self.redirectUri.utf8.count, "redirect_uri", max: 2048)
        try LimitCheck.size(self.smtpPassword.utf8.count, "smtp_password", max: 4096)
        try LimitCheck.size(self.renameFrom.utf8.count, "rename_from", max: 320)
    }
}

extension PutProviderRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.message(self.provider, "provider")
        try LimitCheck.size(self.clientSecret.utf8.count, "client_secret", max: 4096)
        try LimitCheck.size(self.renameFrom.utf8.count, "rename_from", max: 320)
    }
}

extension PutQueueRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.message(self.queue, "queue")
        try LimitCheck.size(self.renameFrom.utf8.count, "rename_from", max: 320)
    }
}

extension PutSavedReplyRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.message(self.savedReply, "saved_reply")
        try LimitCheck.size(self.renameFrom.utf8.count, "rename_from", max: 320)
    }
}

extension PutTeamRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.message(self.team, "team")
        try LimitCheck.size(self.renameFrom.utf8.count, "rename_from", max: 320)
    }
}

extension PutTriggerRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.message(self.trigger, "trigger")
        try LimitCheck.size(self.renameFrom.utf8.count, "rename_from", max: 320)
    }
}

extension PutUserRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.message(self.user, "user")
        try LimitCheck.size(self.renameFrom.utf8.count, "rename_from", max: 320)
    }
}

extension PutViewRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.message(self.view, "view")
        try LimitCheck.size(self.renameFrom.utf8.count, "rename_from", max: 320)
    }
}

extension PutWebhookRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.message(self.webhook, "webhook")
        try LimitCheck.size(self.renameFrom.utf8.count, "rename_from", max: 320)
    }
}

extension PutWidgetRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.message(self.widget, "widget")
        try LimitCheck.size(self.renameFrom.utf8.count, "rename_from", max: 320)
    }
}

extension QuestionAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.text.utf8.count, "text", max: 262144)
    }
}

extension Queue {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
        try LimitCheck.size(self.team.utf8.count, "team", max: 320)
        try LimitCheck.size(self.displayName.utf8.count, "display_name", max: 256)
        try LimitCheck.items(self.addresses.count, "addresses", max: 64)
        try LimitCheck.sizes(self.addresses, "addresses", max: 320) { $0.utf8.count }
        try LimitCheck.size(self.acknowledgement.utf8.count, "acknowledgement", max: 4096)
        try LimitCheck.size(self.signature.utf8.count, "signature", max: 4096)
        try LimitCheck.items(self.skills.count, "skills", max: 32)
        try LimitCheck.sizes(self.skills, "skills", max: 320) { $0.utf8.count }
        try LimitCheck.size(self.acceptTimeout.utf8.count, "accept_timeout", max: 320)
        try LimitCheck.items(self.slaTargets.count, "sla_targets", max: 15)
        try LimitCheck.messages(self.slaTargets, "sla_targets")
        try LimitCheck.size(self.businessHours.utf8.count, "business_hours", max: 1024)
        try LimitCheck.items(self.holidays.count, "holidays", max: 200)
        try LimitCheck.sizes(self.holidays, "holidays", max: 320) { $0.utf8.count }
        try LimitCheck.size(self.timeZone.utf8.count, "time_zone", max: 320)
        try LimitCheck.size(self.unassignAfter.utf8.count, "unassign_after", max: 320)
        try LimitCheck.size(self.remindAfter.utf8.count, "remind_after", max: 320)
        try LimitCheck.size(self.reminder.utf8.count, "reminder", max: 1024)
        try LimitCheck.size(self.noReplyTimeout.utf8.count, "no_reply_timeout", max: 320)
        try LimitCheck.items(self.supervisors.count, "supervisors", max: 32)
        try LimitCheck.sizes(self.supervisors, "supervisors", max: 320) { $0.utf8.count }
    }
}

extension QueueAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.queue.utf8.count, "queue", max: 320)
        try LimitCheck.size(self.reason.utf8.count, "reason", max: 262144)
    }
}

extension ReadMentionRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
    }
}

extension ReadPublicArticleRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.slug.utf8.count, "slug", max: 320)
    }
}

extension ReadmitRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.node.utf8.count, "node", max: 320)
    }
}

extension ReasonAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.reason.utf8.count, "reason", max: 262144)
    }
}

extension ReassignAllRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.assignee.utf8.count, "assignee", max: 320)
        try LimitCheck.size(self.to.utf8.count, "to", max: 320)
        try LimitCheck.size(self.reason.utf8.count, "reason", max: 262144)
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
    }
}

extension RedactAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.items(self.words.count, "words", max: 32)
        try LimitCheck.sizes(self.words, "words", max: 1024) { $0.utf8.count }
    }
}

extension RemoveIdentityProviderRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
    }
}

extension RemoveViewRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
    }
}

extension ReplyAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.text.utf8.count, "text", max: 262144)
    }
}

extension ReportCasesRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.message(self.report, "report")
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
    }
}

extension ReportRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.firstDay.utf8.count, "first_day", max: 320)
        try LimitCheck.size(self.lastDay.utf8.count, "last_day", max: 320)
        try LimitCheck.size(self.queue.utf8.count, "queue", max: 320)
        try LimitCheck.size(self.team.utf8.count, "team", max: 320)
        try LimitCheck.size(self.agent.utf8.count, "agent", max: 320)
        try LimitCheck.size(self.tag.utf8.count, "tag", max: 320)
        try LimitCheck.items(self.seriesBy.count, "series_by", max: 32)
    }
}

extension RequestLinkRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.email.utf8.count, "email", max: 320)
        try LimitCheck.size(self.language.utf8.count, "language", max: 35)
    }
}

extension Requester {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.identity.rawValue.utf8.count, "identity", max: 320)
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
        try LimitCheck.size(self.email.utf8.count, "email", max: 320)
        try LimitCheck.size(self.phone.utf8.count, "phone", max: 320)
    }
}

extension RequireSingleSignOnRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
    }
}

extension RescueFileRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.content.utf8.count, "content", max: 1048576)
    }
}

extension ResendEventRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
        try LimitCheck.size(self.eventID.utf8.count, "event_id", max: 320)
    }
}

extension ResolveAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.note.utf8.count, "note", max: 262144)
        try LimitCheck.size(self.message.utf8.count, "message", max: 262144)
    }
}

extension RestoreRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.subject.utf8.count, "subject", max: 320)
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
    }
}

extension ResumeChatRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.widget.utf8.count, "widget", max: 320)
        try LimitCheck.size(self.identity.utf8.count, "identity", max: 4096)
        try LimitCheck.size(self.guestCase.utf8.count, "guest_case", max: 320)
        try LimitCheck.size(self.guestKey.utf8.count, "guest_key", max: 320)
    }
}

extension RetryOutboxRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
    }
}

extension Review {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.comment.utf8.count, "comment", max: 4096)
    }
}

extension RotateTokenKeyRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
    }
}

extension SLATarget {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.within.utf8.count, "within", max: 320)
    }
}

extension SamplesRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
    }
}

extension SatisfactionRating {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.text.utf8.count, "text", max: 262144)
    }
}

extension SavedReply {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 256)
        try LimitCheck.size(self.text.utf8.count, "text", max: 8192)
        try LimitCheck.items(self.addTags.count, "add_tags", max: 10)
        try LimitCheck.sizes(self.addTags, "add_tags", max: 256) { $0.utf8.count }
        try LimitCheck.items(self.removeTags.count, "remove_tags", max: 10)
        try LimitCheck.sizes(self.removeTags, "remove_tags", max: 256) { $0.utf8.count }
        try LimitCheck.size(self.queue.utf8.count, "queue", max: 320)
    }
}

extension SavedView {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 256)
        try LimitCheck.items(self.statuses.count, "statuses", max: 32)
        try LimitCheck.size(self.queue.utf8.count, "queue", max: 320)
        try LimitCheck.size(self.assignee.utf8.count, "assignee", max: 320)
        try LimitCheck.size(self.tag.utf8.count, "tag", max: 320)
        try LimitCheck.size(self.query.utf8.count, "query", max: 256)
    }
}

extension SearchCustomersRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.query.utf8.count, "query", max: 256)
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
    }
}

extension SearchPublicArticlesRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.query.utf8.count, "query", max: 262144)
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
    }
}

extension SearchRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.query.utf8.count, "query", max: 262144)
        try LimitCheck.size(self.pageToken.utf8.count, "page_token", max: 16384)
    }
}

extension SendLaterAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.text.utf8.count, "text", max: 262144)
        try LimitCheck.time(self.sendAtMs, "send_at")
    }
}

extension SendMessageRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.text.utf8.count, "text", max: 262144)
        try LimitCheck.items(self.attachments.count, "attachments", max: 20)
        try LimitCheck.sizes(self.attachments, "attachments", max: 16384) { $0.utf8.count }
    }
}

extension Sender {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.email.utf8.count, "email", max: 320)
    }
}

extension SetLogoRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.content.count, "content", max: 262144)
    }
}

extension SetPreferencesRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.displayName?.utf8.count ?? 0, "display_name", max: 256)
        try LimitCheck.size(self.signature?.utf8.count ?? 0, "signature", max: 4096)
        try LimitCheck.size(self.language?.utf8.count ?? 0, "language", max: 35)
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
    }
}

extension SetPresenceRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
    }
}

extension SetSettingRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
        try LimitCheck.size(self.value.utf8.count, "value", max: 4096)
    }
}

extension SetSettingsRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.items(self.settings.count, "settings", max: 64)
        try LimitCheck.pairs(self.settings, "settings") { $0.name }
        try LimitCheck.items(self.expected.count, "expected", max: 64)
        try LimitCheck.pairs(self.expected, "expected") { $0.name }
    }
}

extension SetStorageRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.message(self.target, "target")
        try LimitCheck.size(self.secret.utf8.count, "secret", max: 4096)
        try LimitCheck.size(self.sessionToken.utf8.count, "session_token", max: 16384)
    }
}

extension SetUpRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.secret.utf8.count, "secret", max: 4096)
        try LimitCheck.size(self.displayName.utf8.count, "display_name", max: 256)
        try LimitCheck.size(self.email.utf8.count, "email", max: 320)
        try LimitCheck.size(self.company.utf8.count, "company", max: 320)
        try LimitCheck.size(self.language.utf8.count, "language", max: 35)
        try LimitCheck.size(self.timeZone.utf8.count, "time_zone", max: 320)
        try LimitCheck.size(self.queueName.utf8.count, "queue_name", max: 320)
    }
}

extension SignInRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
    }
}

extension SignOutRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
    }
}

extension SkipEventRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
        try LimitCheck.size(self.eventID.utf8.count, "event_id", max: 320)
    }
}

extension StartRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.widget.utf8.count, "widget", max: 320)
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 320)
        try LimitCheck.size(self.text.utf8.count, "text", max: 262144)
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
        try LimitCheck.size(self.email.utf8.count, "email", max: 320)
        try LimitCheck.size(self.identity.utf8.count, "identity", max: 4096)
        try LimitCheck.size(self.subject.utf8.count, "subject", max: 320)
        try LimitCheck.items(self.attachments.count, "attachments", max: 20)
        try LimitCheck.sizes(self.attachments, "attachments", max: 16384) { $0.utf8.count }
        try LimitCheck.size(self.language.utf8.count, "language", max: 1024)
        try LimitCheck.size(self.page.utf8.count, "page", max: 262144)
    }
}

extension StorageTarget {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.location.utf8.count, "location", max: 4096)
        try LimitCheck.size(self.endpoint.utf8.count, "endpoint", max: 2048)
        try LimitCheck.size(self.region.utf8.count, "region", max: 320)
        try LimitCheck.size(self.accessKey.utf8.count, "access_key", max: 4096)
    }
}

extension SubmitRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.queue.utf8.count, "queue", max: 320)
        try LimitCheck.size(self.voicemail.count, "voicemail", max: 26214400)
        switch self.contact {
        case .email(let value): try LimitCheck.size(value.count, "email", max: 37748736)
        case .chat(let value): try LimitCheck.size(value.count, "chat", max: 1048576)
        case .call(let value): try LimitCheck.size(value.count, "call", max: 1048576)
        default: break
        }
    }
}

extension SuggestRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.text.utf8.count, "text", max: 262144)
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
    }
}

extension SummarizeRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
    }
}

extension TagAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.tag.utf8.count, "tag", max: 320)
    }
}

extension Team {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
        try LimitCheck.size(self.displayName.utf8.count, "display_name", max: 256)
    }
}

extension TestMailboxRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.email.utf8.count, "email", max: 320)
        try LimitCheck.size(self.replyTo.utf8.count, "reply_to", max: 320)
        try LimitCheck.size(self.key.utf8.count, "key", max: 1000)
    }
}

extension TestTriggerRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.message(self.trigger, "trigger")
    }
}

extension TextAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.text.utf8.count, "text", max: 262144)
    }
}

extension ThirdPartyWait {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.party.utf8.count, "party", max: 320)
        try LimitCheck.size(self.reason.utf8.count, "reason", max: 262144)
    }
}

extension Trigger {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 256)
        try LimitCheck.items(self.changes.count, "changes", max: 32)
        try LimitCheck.items(self.from.count, "from", max: 100)
        try LimitCheck.sizes(self.from, "from", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.to.count, "to", max: 100)
        try LimitCheck.sizes(self.to, "to", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.channels.count, "channels", max: 32)
        try LimitCheck.items(self.words.count, "words", max: 100)
        try LimitCheck.sizes(self.words, "words", max: 100) { $0.utf8.count }
        try LimitCheck.size(self.header.utf8.count, "header", max: 100)
        try LimitCheck.size(self.headerValue.utf8.count, "header_value", max: 100)
        try LimitCheck.items(self.companies.count, "companies", max: 100)
        try LimitCheck.sizes(self.companies, "companies", max: 256) { $0.utf8.count }
        try LimitCheck.items(self.statuses.count, "statuses", max: 32)
        try LimitCheck.items(self.notStatuses.count, "not_statuses", max: 32)
        try LimitCheck.items(self.queues.count, "queues", max: 100)
        try LimitCheck.sizes(self.queues, "queues", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.notQueues.count, "not_queues", max: 100)
        try LimitCheck.sizes(self.notQueues, "not_queues", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.assignees.count, "assignees", max: 100)
        try LimitCheck.sizes(self.assignees, "assignees", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.notAssignees.count, "not_assignees", max: 100)
        try LimitCheck.sizes(self.notAssignees, "not_assignees", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.priorities.count, "priorities", max: 32)
        try LimitCheck.items(self.notPriorities.count, "not_priorities", max: 32)
        try LimitCheck.items(self.tags.count, "tags", max: 100)
        try LimitCheck.sizes(self.tags, "tags", max: 256) { $0.utf8.count }
        try LimitCheck.items(self.notTags.count, "not_tags", max: 100)
        try LimitCheck.sizes(self.notTags, "not_tags", max: 256) { $0.utf8.count }
        try LimitCheck.items(self.fieldValues.count, "field_values", max: 10)
        try LimitCheck.pairs(self.fieldValues, "field_values") { $0.name }
        try LimitCheck.items(self.notFieldValues.count, "not_field_values", max: 10)
        try LimitCheck.pairs(self.notFieldValues, "not_field_values") { $0.name }
        try LimitCheck.items(self.notCompanies.count, "not_companies", max: 100)
        try LimitCheck.sizes(self.notCompanies, "not_companies", max: 256) { $0.utf8.count }
        try LimitCheck.items(self.ratings.count, "ratings", max: 32)
        try LimitCheck.items(self.notRatings.count, "not_ratings", max: 32)
        try LimitCheck.size(self.queue.utf8.count, "queue", max: 320)
        try LimitCheck.items(self.addTags.count, "add_tags", max: 10)
        try LimitCheck.sizes(self.addTags, "add_tags", max: 256) { $0.utf8.count }
        try LimitCheck.items(self.fields.count, "fields", max: 10)
        try LimitCheck.pairs(self.fields, "fields") { $0.name }
        try LimitCheck.size(self.savedReply.utf8.count, "saved_reply", max: 320)
        try LimitCheck.items(self.removeTags.count, "remove_tags", max: 10)
        try LimitCheck.sizes(self.removeTags, "remove_tags", max: 256) { $0.utf8.count }
        try LimitCheck.size(self.assignee.utf8.count, "assignee", max: 320)
        try LimitCheck.size(self.note.utf8.count, "note", max: 2000)
        try LimitCheck.size(self.webhook.utf8.count, "webhook", max: 320)
    }
}

extension UndoCustomerMergeRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.customer.utf8.count, "customer", max: 320)
    }
}

extension UpdateAction {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.title?.utf8.count ?? 0, "title", max: 1024)
        try LimitCheck.size(self.requesterName?.utf8.count ?? 0, "requester_name", max: 320)
        try LimitCheck.size(self.requesterEmail?.utf8.count ?? 0, "requester_email", max: 320)
        try LimitCheck.size(self.requesterPhone?.utf8.count ?? 0, "requester_phone", max: 320)
        try LimitCheck.items(self.fields.count, "fields", max: 64)
        try LimitCheck.pairs(self.fields, "fields") { $0.name }
        try LimitCheck.size(self.externalID?.utf8.count ?? 0, "external_id", max: 320)
        try LimitCheck.items(self.addTags.count, "add_tags", max: 64)
        try LimitCheck.sizes(self.addTags, "add_tags", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.removeTags.count, "remove_tags", max: 64)
        try LimitCheck.sizes(self.removeTags, "remove_tags", max: 320) { $0.utf8.count }
        try LimitCheck.size(self.queue.utf8.count, "queue", max: 320)
        try LimitCheck.size(self.assignee?.utf8.count ?? 0, "assignee", max: 320)
    }
}

extension UpdateCustomerRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
        try LimitCheck.size(self.customer.utf8.count, "customer", max: 320)
        try LimitCheck.size(self.name?.utf8.count ?? 0, "name", max: 320)
        try LimitCheck.size(self.company?.utf8.count ?? 0, "company", max: 320)
        try LimitCheck.size(self.language?.utf8.count ?? 0, "language", max: 35)
        try LimitCheck.items(self.addIdentities.count, "add_identities", max: 16)
        try LimitCheck.sizes(self.addIdentities, "add_identities", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.removeIdentities.count, "remove_identities", max: 16)
        try LimitCheck.sizes(self.removeIdentities, "remove_identities", max: 320) { $0.utf8.count }
        try LimitCheck.size(self.addNote.utf8.count, "add_note", max: 2000)
        try LimitCheck.size(self.externalID?.utf8.count ?? 0, "external_id", max: 320)
    }
}

extension UpgradeRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.idempotencyKey.utf8.count, "idempotency_key", max: 1000)
    }
}

extension UploadAttachmentRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
        try LimitCheck.size(self.createKey.utf8.count, "create_key", max: 1000)
        try LimitCheck.size(self.fileName.utf8.count, "file_name", max: 4096)
        try LimitCheck.size(self.content.count, "content", max: 26214400)
    }
}

extension User {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
        try LimitCheck.size(self.displayName.utf8.count, "display_name", max: 256)
        try LimitCheck.items(self.teams.count, "teams", max: 64)
        try LimitCheck.sizes(self.teams, "teams", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.queues.count, "queues", max: 64)
        try LimitCheck.sizes(self.queues, "queues", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.emails.count, "emails", max: 16)
        try LimitCheck.sizes(self.emails, "emails", max: 320) { $0.utf8.count }
        try LimitCheck.items(self.phones.count, "phones", max: 16)
        try LimitCheck.sizes(self.phones, "phones", max: 320) { $0.utf8.count }
        try LimitCheck.size(self.onlyCase.utf8.count, "only_case", max: 320)
        try LimitCheck.items(self.skills.count, "skills", max: 32)
        try LimitCheck.sizes(self.skills, "skills", max: 320) { $0.utf8.count }
        try LimitCheck.size(self.company.utf8.count, "company", max: 320)
        try LimitCheck.message(self.brand, "brand")
        try LimitCheck.size(self.draftKey.count, "draft_key", max: 16384)
        try LimitCheck.size(self.availabilitySetBy.utf8.count, "availability_set_by", max: 320)
        try LimitCheck.time(self.availabilitySetAtMs, "availability_set_at")
        try LimitCheck.items(self.problems.count, "problems", max: 1024)
        try LimitCheck.messages(self.problems, "problems")
        try LimitCheck.size(self.email.utf8.count, "email", max: 320)
        try LimitCheck.time(self.sessionRenewedUntilMs, "session_renewed_until")
        try LimitCheck.size(self.language.utf8.count, "language", max: 35)
        try LimitCheck.size(self.signature.utf8.count, "signature", max: 4096)
    }
}

extension VerifyCaseAuditLogRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
    }
}

extension WatchRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.resumeToken.utf8.count, "resume_token", max: 16384)
        try LimitCheck.size(self.caseIDText.utf8.count, "case_id", max: 320)
        try LimitCheck.message(self.list, "list")
    }
}

extension Webhook {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 256)
        try LimitCheck.size(self.url.utf8.count, "url", max: 2048)
        try LimitCheck.size(self.user.utf8.count, "user", max: 320)
        try LimitCheck.items(self.events.count, "events", max: 32)
        try LimitCheck.sizes(self.events, "events", max: 320) { $0.utf8.count }
        try LimitCheck.size(self.error.utf8.count, "error", max: 262144)
        try LimitCheck.time(self.secretRenewedAtMs, "secret_renewed_at")
        try LimitCheck.size(self.lastSkipped.utf8.count, "last_skipped", max: 320)
        try LimitCheck.size(self.headerName.utf8.count, "header_name", max: 64)
        try LimitCheck.size(self.headerValue.utf8.count, "header_value", max: 4096)
        try LimitCheck.time(self.headerUpdatedAtMs, "header_updated_at")
    }
}

extension WebhookRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
    }
}

extension WebhookSecretRequest {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 320)
    }
}

extension Widget {
    public func checkLimits() throws(RequestFault) {
        try LimitCheck.size(self.name.utf8.count, "name", max: 64)
        try LimitCheck.size(self.queue.utf8.count, "queue", max: 320)
        try LimitCheck.items(self.sites.count, "sites", max: 32)
        try LimitCheck.sizes(self.sites, "sites", max: 320) { $0.utf8.count }
        try LimitCheck.size(self.greeting.utf8.count, "greeting", max: 1024)
        try LimitCheck.size(self.privacyLink.utf8.count, "privacy_link", max: 1024)
        try LimitCheck.time(self.keyCreatedAtMs, "key_created_at")
    }
}

extension BlockedSender {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension BulkCase {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension BulkRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        for index in self.cases.indices { self.cases[index].visitCaseIDs(visit) }
    }
}

extension CaseLink {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.idText)
    }
}

extension CreateRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        for index in self.links.indices { self.links[index].visitCaseIDs(visit) }
    }
}

extension DeskRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension DraftRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension ExecuteRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
        if case .link(var value)? = self.action {
            value.visitCaseIDs(visit)
            self.action = .link(value)
        }
        if case .merge(var value)? = self.action {
            value.visitCaseIDs(visit)
            self.action = .merge(value)
        }
    }
}

extension GetAttachmentRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension GetOriginalEmailRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension GetRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension HeartbeatRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension ImportCaseRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        for index in self.links.indices { self.links[index].visitCaseIDs(visit) }
    }
}

extension ImportMessagesRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension ListEntriesRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension MarkSeenRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension MentionableRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension MergeAction {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.intoText)
    }
}

extension PreviewEmailRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension PreviewRedactionRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension ReadMentionRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension RetryOutboxRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension SuggestRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension SummarizeRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension UploadAttachmentRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension VerifyCaseAuditLogRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}

extension WatchRequest {
    public mutating func visitCaseIDs(_ visit: (inout String) -> Void) {
        visit(&self.caseIDText)
    }
}
