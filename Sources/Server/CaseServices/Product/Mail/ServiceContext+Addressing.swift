import CaseAPI
import CaseDirectory
import CaseModel
import Primitives

// Emails address a customer by the name and in the language of their profile.
extension ServiceContext {
    /// Returns the details of a customer's profile. They are empty if there is none.
    func profileDetails(of customer: UserID) async -> ProfileDetails {
        do {
            return try await profiles(of: [customer]).first?.details ?? ProfileDetails()
        } catch {
            // A shard can't be read. A missing name or language must not hold up a case or an email.
            return ProfileDetails()
        }
    }

    /// Returns the email in the language of the customer's profile, if that has one. No other
    /// recipient learns anything of the profile.
    func inProfilesLanguage(_ message: OutboundMessage) async -> OutboundMessage {
        guard message.forwarded == nil, message.recipient == message.record.requester.email else {
            return message
        }
        var message = message
        let language = await profileDetails(of: message.record.requester.identity).language
        if !language.isEmpty { message.language = language }
        return message
    }

    /// Words a new case's acknowledgement.
    /// - Parameters:
    ///   - template: a trigger's text. Nil selects the queue's.
    ///   - new: the case.
    ///   - greeting: used unless the customer's profile has a name.
    ///   - language: a code, used unless the profile has a language.
    /// - Returns: the text, in which the shard still fills in `{number}`.
    func acknowledgementText(
        _ template: String? = nil,
        for new: NewCase,
        greeting: Greeting = Greeting(),
        language: String?
    ) async -> String {
        let state = system.machine.state
        // The text becomes a public entry, which must tell a stranger nothing of the profile.
        var profile = ProfileDetails()
        if !new.isUnverified { profile = await profileDetails(of: new.requester.identity) }
        return AutomaticText.acknowledgementText(
            template ?? state.rules(of: new.queue.id).acknowledgement,
            to: profile.name.isEmpty ? greeting : Greeting(profile.name),
            from: state.companyName(for: new.queue.id),
            state.language(preferring: profile.language.isEmpty ? language : profile.language)
        )
    }
}
