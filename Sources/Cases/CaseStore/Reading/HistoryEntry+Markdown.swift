import CaseModel
import CommonMark

extension HistoryEntry {
    /// The entry's message, parsed. Nil unless the help desk has written it.
    ///
    /// Only readers call this. Replicated apply must not depend on the version of a library.
    package var markdown: Markdown? {
        event.markdown(by: role).map {
            Markdown(message: $0, images: event.interaction?.attachments.imageNames ?? [])
        }
    }
}
