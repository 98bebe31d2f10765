import CaseModel
import Primitives

extension UserRecord: DirectoryItem {
    package static let directoryKind = DirectoryKind(
        subject: .user,
        plural: "users",
        countMax: SystemLimits.usersMax
    )
    /// The `linkedAccount` of a command that ends the link to the identity provider.
    package static let unlinking = "\0"
    package var name: String { id.rawValue }

    package mutating func validate(in state: SystemState) throws(SystemRefusal) {
        try state.checkUserID(id, field: "user.name")
        try IDText.checkTitle(title, field: "user.display_name")
        try Validation.size(
            signature.utf8,
            max: SystemLimits.signatureBytesMax,
            field: "user.signature"
        )
        guard role != .system else {
            throw .invalid(field: "user.role", reason: "is the coordinator's own")
        }
        for (field, isAllowed) in [
            ("user.teams", teams.isEmpty || role.mayNameTeams),
            ("user.queues", queues.isEmpty || role == .aiAgent),
            (contactsField(contacts.first), contacts.isEmpty || role == .requester),
            ("user.skills", skills.isEmpty || role.mayOwn),
            ("user.case_limit", caseLimit == 0 || role.mayOwn),
            ("user.admin", !hasAdminPermission || role.hasTeams),
            ("user.phones", phones.isEmpty || role.mayOwn),
            ("user.email_notifications", !hasEmailNotifications || role.isPerson),
            ("user.email", email.isEmpty || role.hasTeams || role == .admin),
        ] where !isAllowed {
            throw .invalid(field: field, reason: "does not go with the role \(role)")
        }
        guard caseLimit <= SystemLimits.caseLimitMax else {
            throw .invalid(
                field: "user.case_limit",
                reason: "takes 0 to \(SystemLimits.caseLimitMax)"
            )
        }
        teams = try state.references(
            teams.map(\.rawValue),
            to: TeamRecord.self,
            field: "user.teams"
        ).map { TeamID($0) }
        queues = try state.references(
            queues.map(\.rawValue),
            to: WorkQueue.self,
            field: "user.queues"
        ).map { QueueID($0) }
        skills = try Validation.skills(skills, field: "user.skills")
        contacts = try Validation.contacts(
            contacts,
            max: SystemLimits.contactsMax,
            field: contactsField(contacts.first)
        )
        for contact in contacts {
            if let assignee = state.userID(ofContact: contact), assignee != id {
                throw .exists(field: contactsField(contact), id: assignee.rawValue)
            }
        }
        if !email.isEmpty { try validateEmail(in: state) }
        try validatePhones(in: state)
    }

    /// The field of the request that a contact came from.
    private func contactsField(_ contact: String?) -> String {
        contact?.utf8.starts(with: "tel:".utf8) == true ? "user.phones" : "user.emails"
    }

    private mutating func validatePhones(in state: SystemState) throws(SystemRefusal) {
        let field = "user.phones"
        phones = phones.sortedOnce
        guard phones.count <= SystemLimits.staffPhonesMax else {
            throw .invalid(field: field, reason: "takes at most \(SystemLimits.staffPhonesMax)")
        }
        for phone in phones {
            guard (1...SystemLimits.staffPhoneBytesMax).contains(phone.utf8.count),
                phone.utf8.allSatisfy({ (33...126).contains($0) })
            else { throw .invalid(field: field, reason: "is not a phone number or an extension") }
            if let other = state.staff(withPhone: phone), TextKey(other.name) != TextKey(name) {
                throw .exists(field: field, id: other.name)
            }
        }
    }

    private mutating func validateEmail(in state: SystemState) throws(SystemRefusal) {
        let field = "user.email"
        guard let uri = ContactURI.mail(email), let address = ContactURI.address(in: uri) else {
            throw .invalid(field: field, reason: "is not an email address")
        }
        email = address
        if let other = state.staff(withEmail: email), TextKey(other.name) != TextKey(name) {
            throw .exists(field: field, id: other.name)
        }
        // A sign-in link that is sent to such an address would become a case.
        if let reader = state.reader(ofEmail: email) {
            throw .inUse(field: field, id: email, by: reader)
        }
    }
}
