import CaseClient
import CaseModel
import Translations
import WebPages

/// The addresses that an agent has typed into the fields Cc and Bcc.
struct CcFields: Sendable {
    /// A longer field can't hold `CaseLimits.copiesMax` addresses with their names.
    private static let bytesMax = 8 << 10

    let cc: [String]
    let bcc: [String]

    /// Reads both fields, and rejects them if they hold anything but addresses, or too many.
    /// `others` are the Cc recipients that the message has already.
    init(_ form: inout Form, besides others: [String] = []) {
        cc = Self.read("cc", &form)
        bcc = Self.read("bcc", &form)
        if Set((others + cc + bcc).map { $0.lowercased() }).count > CaseLimits.copiesMax {
            form.reject(bcc.isEmpty ? "cc" : "bcc", Self.tooMany(form.t))
        }
    }

    /// Rejects the addresses of `queues`, as the cluster would.
    func rejectOwn(of queues: [Queue], in form: inout Form) {
        form.reject(own: cc, of: queues, in: "cc")
        form.reject(own: bcc, of: queues, in: "bcc")
    }

    /// Puts the cluster's refusal of a recipient beside its field. Returns false for other errors.
    static func reject(_ error: CaseClientError, in form: inout Form) -> Bool {
        let name = error.fieldName
        guard ["cc", "bcc"].contains(name) else { return false }
        // The form has checked the syntax, so a request is invalid only for an address of ours.
        let isOwn = error.kind == .invalid && !error.refused
        form.reject(name, isOwn ? form.t.ownAddress : form.t.refusal(error, namesField: false))
        return true
    }

    static func html(_ form: Form) -> HTML {
        let attributes: HTML =
            #"inputmode="email" autocapitalize="off" spellcheck="false" \#(Completion.list.attributes)"#
        return """
            \(form.field("cc", form.t("Cc"), attributes: attributes))\
            \(form.field("bcc", form.t("Bcc"), attributes: attributes))
            """
    }

    private static func tooMany(_ t: Language) -> String {
        t("Cc and Bcc can have at most \(CaseLimits.copiesMax) addresses together.")
    }

    private static func read(_ name: String, _ form: inout Form) -> [String] {
        guard form[name].utf8.count <= bytesMax else {
            form.reject(name, tooMany(form.t))
            return []
        }
        let found = addresses(in: form[name])
        for address in found { form.reject(malformed: address, in: name) }
        return found
    }

    /// Splits a list as mail programs write it: `a@x.se; "Ek, Bo" <b@x.se>, c@x.se d@x.se`.
    private static func addresses(in text: String) -> [String] {
        var isQuoted = false
        let parts = text.utf8.split { byte in
            if byte == UInt8(ascii: "\"") { isQuoted.toggle() }
            return !isQuoted && ",;".utf8.contains(byte)
        }
        return parts.flatMap { part -> [String] in
            let words = part.split { $0 <= 32 }.map { String(decoding: $0, as: UTF8.self) }
            let bracketed = words.filter { $0.hasPrefix("<") && $0.hasSuffix(">") }
            return bracketed.isEmpty ? words : bracketed.map { String($0.dropFirst().dropLast()) }
        }
    }
}

extension Form {
    /// Rejects a field whose address can't receive email. A domain without a dot is a typing error.
    mutating func reject(malformed address: String, in name: String) {
        let labels = address.utf8.drop { $0 != UInt8(ascii: "@") }.dropFirst()
            .split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
        if ContactURI.mail(address) == nil || labels.count < 2 || labels.contains(where: \.isEmpty)
        {
            reject(name, t("“\(String(address.prefix(80)))” is not an email address."))
        }
    }

    /// Rejects a field that has a queue's address: an email to it would come back as a case.
    mutating func reject(own addresses: [String], of queues: [Queue], in name: String) {
        let own = Set(queues.flatMap(\.addresses).compactMap { ContactURI.normalized($0) })
        for uri in addresses.compactMap({ ContactURI.mail($0) })
        where own.contains(uri) || own.contains(ContactURI.withoutTag(uri) ?? uri) {
            reject(name, t.ownAddress)
        }
    }
}

extension Language {
    fileprivate var ownAddress: String {
        self("An email can't go to one of our own support addresses.")
    }
}
