import CaseAPI
import CaseDirectory
import CaseKnowledge
import CaseModel
import Primitives

extension SystemState {
    /// True if the queue has the AI agent switched on, and there is an article that it may offer.
    func assistantServes(_ id: QueueID) -> Bool {
        queue(id)?.hasAssistant == true && articleTotals.offerCount > 0
    }
}

extension CaseMessage {
    /// The code of the language in which a visitor reads the page, if a first message has it.
    var language: String? { interaction?.info.first { $0.name == "language" }?.value }
}

extension NewCase {
    /// Joins a subject and its text. A subject that was taken from the text is not repeated.
    static func question(titled subject: String, _ text: String) -> String {
        text.hasPrefix(subject.dropLast()) ? text : subject + "\n" + text
    }
}

extension ServiceContext {
    /// Lets the built-in AI agent look at a case that is about to be created, after its triggers.
    ///
    /// An email gets the articles for its acknowledgement. A chat becomes the AI agent's
    /// only if that has something to say, so any other case stays New. `text` is the customer's own
    /// words, and `language` a code or nil.
    func consultAssistant(on new: inout NewCase, saying text: String, language: String?) async {
        let state = system.machine.state
        guard state.assistantServes(new.queue.id), !new.isSample, new.spam == nil,
            new.priority != .urgent, new.triggerRun?.noAssistant != true
        else { return }
        let isChat = !new.chatWidget.isEmpty
        if !isChat, HandOverRequest.all(in: text).contains(.urgent) {
            return new.priority = .urgent
        }
        let chat = AgentConversation([.visitors(text)])
        let articles: [ArticleReference]
        do {
            articles = try await articlesToOffer(for: isChat ? chat.question : text, in: language)
        } catch {
            return  // People get the case without articles, which must never delay it.
        }
        guard isChat else {
            new.offer = ArticleUse(offered: articles)
            return
        }
        switch chat.decide(matches: articles.map(\.slug)) {
        case .handOver(.requested(.urgent)): new.priority = .urgent
        case .handOver(.noMatch): new.offer = ArticleUse()
        case .handOver: break
        case .offer, .askForQuestion, .askWhetherItHelped:
            new.assistantLimit = state.settings.aiChatWait
        }
    }

    /// Returns the articles that the AI agent may offer for a customer's words, best first. A sample
    /// article's promises are made up, so only a sample's customer gets them.
    func articlesToOffer(
        for text: String,
        in language: String?,
        toSample: Bool = false
    ) async throws -> [ArticleReference] {
        guard !text.isEmpty else { return [] }
        let found = try await suggest(
            text,
            to: .customers,
            language: language ?? "",
            limit: AgentConversation.articlesMax
        )
        let state = system.machine.state
        return found.articles.compactMap { state.article($0.slug) }
            .filter { $0.isPublic && (toSample ? $0.aiApproved : $0.mayBeOffered) }
            .map { ArticleReference(slug: $0.name, title: $0.title, version: $0.version) }
    }
}
