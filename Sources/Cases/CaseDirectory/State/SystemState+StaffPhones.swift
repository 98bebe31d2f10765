import CaseModel
import Primitives

extension SystemState {
    /// Returns the agent or supervisor who has this phone, spelled as in `DirectoryEntry.phones`.
    package func staff(withPhone phone: String) -> DirectoryEntry? {
        staffByPhone[TextKey(phone)].flatMap(principal)
    }

    /// Returns the agent or supervisor whom a phone system means. It looks among the phones, then
    /// the names, then the display names, ignoring letter case.
    /// - Returns: nil if there is no such person, or if several have that name.
    package func staff(calledBy texts: [String]) -> DirectoryEntry? {
        let texts = texts.filter { !$0.isEmpty }.map { $0.lowercased() }
        if let found = texts.lazy.compactMap(staff(withPhone:)).first { return found }
        guard !texts.isEmpty else { return nil }
        let people = owners.filter(\.role.isPerson)
        for spelling in [\DirectoryEntry.name, \.title] {
            let found = people.filter { texts.contains($0[keyPath: spelling].lowercased()) }
            if found.count == 1 { return found.first }
        }
        return nil
    }
}
