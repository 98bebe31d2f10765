import CaseAPI

extension SystemState {
    /// Returns what a restore of this state takes back from `later`, and what decides who gets cases
    /// or articles: the names by their kind, such as "queues". An admin must check them, because a
    /// later change may be the harm that the restore undoes, or a precaution.
    package func undoneChanges(of later: SystemState) -> [String: [String]] {
        func changed<Item: DirectoryItem>(
            _ type: Item.Type,
            isSame: (Item?, Item?) -> Bool = { $0 == $1 }
        ) -> (String, [String]) {
            let names = (all(type) + later.all(type)).map(\.name).sortedOnce.filter {
                !isSame(item(type, named: $0), later.item(type, named: $0))
            }
            return (Item.directoryKind.plural.split(separator: " ").joined(separator: "_"), names)
        }
        let rows = ClusterSettings.rows.filter { $0.read(settings) != $0.read(later.settings) }
        let kinds = [
            ("settings", rows.map(\.description.name)),
            changed(WorkQueue.self), changed(Trigger.self), changed(WidgetRecord.self),
            changed(ArticleRecord.self), changed(BlockedSender.self),
            // A mailbox's record changes whenever it is read, so only its presence counts.
            changed(MailboxRecord.self) { ($0 == nil) == ($1 == nil) },
        ]
        return Dictionary(uniqueKeysWithValues: kinds.filter { !$0.1.isEmpty })
    }
}
