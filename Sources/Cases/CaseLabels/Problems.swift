import CaseAPI
import Translations

extension Problem {
    /// The problem with its `summary`, which is not stored.
    package var summarized: Problem {
        var problem = self
        problem.summary = headline(.english)
        return problem
    }

    /// A sentence without a full stop that says what is wrong. `reason`
    /// says why.
    package func headline(_ t: Language) -> String {
        switch kind {
        case .mailbox:
            t("The mailbox \(subject) has a problem")
        case .relay where reason == Self.noSender:
            t("No queue has an email address, so replies wait")
        case .relay where subject.isEmpty:
            t("The relay sends no email, so replies wait")
        case .relay:
            t("The mailbox \(subject) sends no email, so replies wait")
        case .backup: t("The backup has a problem")
        case .objectStorage: t("The object storage has a problem")
        case .disk:
            t("The disk of node \(node) is short of space")
        case .certificate:
            t("A certificate of node \(node) needs attention")
                + (subject.isEmpty ? "" : " (\(subject))")
        case .nodeDown: t("Node \(node) is down")
        case .queueWithoutAgents:
            t("The queue \(subject) has no agents")
        case .searchIndex: t("Node \(node) can't update its search index")
        case .embeddings: t("The embedding model has a problem")
        case .languageModel: t("The language model has a problem")
        case .webhook: t("The webhook \(subject) is failing")
        case .webhookSetAside: t("The webhook \(subject) has refused events")
        case .triggerLimit: t("Triggers have stopped on case \(subject)")
        case .damagedData where node == 0:
            t("The nodes' copies of the data differ") + " (\(subject))"
        case .damagedData: t("Some data on node \(node) is damaged") + " (\(subject))"
        case .suspendedCases: t("Messages from chat or web form wait for review")
        case nil: t("There is a problem")
        }
    }
}

extension TestStep {
    /// The display name of this test step.
    package func words(_ t: Language) -> String {
        switch step {
        case "signed-in": t("Signed in to the mailbox")
        case "sent": t("Sent")
        case "arrived": t("Arrived")
        case "tags":
            t("Takes name+tag@ addresses, so all bounces find their case")
        case "no-tags":
            t("Takes no name+tag@ addresses, so a few bounces may miss their case")
        case "case":
            t("Became a case: an agent's answer will reach you")
        default: step
        }
    }
}
