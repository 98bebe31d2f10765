import CaseDelivery
import CaseModel

/// The party whose word a contact is, on a case that exists.
///
/// A mail's From is a claim, and a case's number is on every mail: neither proves that somebody belongs to a case. An answer to
/// a mail of ours does, since its Message-ID can't be guessed.
enum Speaker: Equatable {
    /// The case's customer: their address is in From, and the centre's mail server does not call it forged.
    case customer
    /// Another person, who answers a mail of ours or is marked as a participant: moves the case as the customer does.
    case correspondent
    /// The customer at an address that staff have marked as theirs: moves the case, and gives no access.
    case otherAddress
    /// Another person, who only names the case: its owner sees it, and nothing moves.
    case stranger
    /// A machine, or the centre itself: a note.
    case nobody

    /// Decides it for one contact and one case.
    /// - Parameters:
    ///   - contact: as it was read.
    ///   - text: the part of it that is new to the case.
    ///   - record: the case.
    ///   - names: those that the directory knows the sender by.
    ///   - answersOurs: the contact names a mail of ours about the case, with the part that can't be guessed.
    ///   - isOurs: it comes from the address of a queue.
    ///   - isContinued: a call or chat that the case has begun with, and that has gone on.
    init(
        of contact: IncomingContact,
        saying text: String,
        on record: CaseRecord,
        names: [PrincipalID],
        answersOurs: Bool,
        isOurs: Bool,
        isContinued: Bool
    ) {
        let isRelayed = contact.writtenFrom != contact.sender.address.value
        // A call's record may be completed long after the hang-up: nobody has called again.
        let isRecord = isContinued && contact.channel == .call
        if isRecord || isOurs && !isRelayed || !contact.hasCustomersWord(in: text) {
            self = .nobody
        } else if isContinued {
            // A chat that goes on is still its requester's, whatever staff have learned of the visitor meanwhile.
            self = .customer
        } else if contact.isOwnWord, names.contains(record.requester.principal) {
            self = .customer
        } else {
            // A chat's visitor can type any address.
            let isTheirs =
                contact.isOwnWord && (contact.channel == .email || contact.sender.isVerified)
            self =
                switch record.kind(ofSender: contact.writtenFrom) {
                case .machine: .nobody
                case .customer where isTheirs: .otherAddress
                case .participant where isTheirs: .correspondent
                default: answersOurs ? .correspondent : .stranger
                }
        }
    }
}

extension IncomingContact {
    /// True for a mail whose sender can't be who it says: the centre's mail server calls From forged, or From names nobody
    /// or several.
    var isForged: Bool { origin.map { $0.proof == .forged || $0.from.isEmpty } ?? false }

    /// Whether the sender speaks for themselves: not in a mail that is forged, or that a form or a group has sent.
    var isOwnWord: Bool { !isForged && writtenFrom == sender.address.value }

    /// The address that a contact came from: of a form's mail the form's, and not the person's whom it names.
    var writtenFrom: String {
        guard let origin, !origin.from.isEmpty else { return sender.address.value }
        return origin.from
    }
}
