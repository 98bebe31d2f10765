import CaseClient
import CaseModel
import Translations
import WebPages

/// The form with which staff start a case: by an email to the customer, or with an internal note.
struct NewCaseForm: Sendable {
    private(set) var form: Form
    let isEmail: Bool
    private var copies: CcFields?
    private let fields: [CustomField]

    /// An empty form.
    init(_ t: Language, isEmail: Bool, fields: [CustomField]) {
        form = Form(t)
        (self.isEmail, self.fields) = (isEmail, fields)
    }

    /// Checks a submission.
    init(_ t: Language, _ values: FormValues, isEmail: Bool, queues: [Queue], fields: [CustomField])
    {
        form = Form(t, values)
        (self.isEmail, self.fields) = (isEmail, fields)
        for field in fields {
            let typed = form[Self.input(of: field)]
            if typed.utf8.count > CaseLimits.fieldValueBytesMax || field.value(from: typed) == nil {
                form.reject(Self.input(of: field), field.advice(t))
            }
        }
        _ = form.required("text")
        let address = isEmail ? form.required("address") : form["address"]
        if !address.isEmpty { form.reject(malformed: address, in: "address") }
        guard isEmail else {
            if address.isEmpty, form["name"].isEmpty, form["phone"].isEmpty {
                form.reject("name", t("Enter the customer's name, email or phone number."))
            }
            return
        }
        _ = form.required("title")
        form.reject(own: [address], of: queues, in: "address")
        copies = CcFields(&form)
        copies?.rejectOwn(of: queues, in: &form)
    }

    var customFields: [Field] { fields.map { $0.field(Self.input(of: $0), in: form) } }

    private static func input(of field: CustomField) -> String { "field.\(field.name)" }

    /// Fills in the customer whom a link's query names.
    mutating func address(to query: FormValues) {
        for name in ["name", "address"] { form.values[name] = query[name] }
    }

    /// Rejects an email that could not leave, because no queue has an address to send from.
    mutating func requireSender(among queues: [Queue]) {
        guard isEmail, !queues.contains(where: \.hasEmail) else { return }
        form.reject("", form.t("Email is not set up yet. An admin connects a mailbox in Settings."))
    }

    func request(assignToMe: Bool) -> CreateRequest {
        .with {
            $0.title = form["title"]
            $0.message = form.values["text"]
            $0.queue = form["queue"]
            $0.requester = .init(name: form["name"], email: form["address"], phone: form["phone"])
            $0.fields = fields.map { NamedValue($0.name, form[Self.input(of: $0)]) }
                .filter { !$0.value.isEmpty }
            $0.attachments = form.values.files
            $0.assignToMe = assignToMe
            $0.send = isEmail
            if isEmail { $0.channel = .email }
            ($0.cc, $0.bcc) = (copies?.cc ?? [], copies?.bcc ?? [])
        }
    }

    mutating func reject(_ error: CaseClientError) {
        guard !CcFields.reject(error, in: &form) else { return }
        form.reject(
            error,
            fields: [
                "message": "text", "attachments": "text", "requester": "name", "email": "address",
            ]
        )
    }
}

extension Queue {
    var hasEmail: Bool { addresses.contains { $0.contains("@") } }
}
