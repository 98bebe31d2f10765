/// Classifies an email's sender by headers and structure, to decide whether the email is a delivery
/// report.
enum ReportSender {
    /// The address or format is used only by mail systems.
    case mailSystem
    /// The sender is a program, but not necessarily a mail server. The email's content decides
    /// whether it is a delivery report.
    case nobody
    /// The sender, such as a postmaster, could be a person or a mail system. The email counts as a
    /// delivery report only if it contains evidence such as status codes or a returned email.
    case office
    case person

    /// Classifies the sender. `comesBack` is true if the email was sent to the Return-Path address
    /// of one of our emails, which is used only for bounces.
    init(_ headers: HeaderBlock, _ root: MIMENode, comesBack: Bool) {
        if case .multipart("report", let type, _) = root {
            // Read receipts also use `multipart/report`, but they are not delivery reports.
            let isReport = type == nil || type == "delivery-status" || type == "feedback-report"
            self = isReport ? .mailSystem : .person
            return
        }
        let from = headers.keyword("from") ?? ""
        let path = headers.keyword("return-path")?.filter { !" <>".contains($0) }
        if headers.first("x-failed-recipients") != nil
            || Self.systems.contains(where: { from.contains($0) })
        {
            self = .mailSystem
            return
        }
        let isNullPath = path?.isEmpty == true || path?.hasPrefix("mailer-daemon") == true
        let isOffice = Self.offices.contains { from.contains($0) }
        if isNullPath, isOffice {
            self = .mailSystem
        } else if comesBack || !from.contains("@") || headers.first(Self.event) != nil {
            self = .nobody
        } else {
            // An empty Return-Path does not prove a bounce, because out-of-office replies have one
            // too. If there is a Reply-To header, a web form probably sent the email for a person.
            let isUnsure = isNullPath || isOffice
            self = isUnsure && headers.first("reply-to") == nil ? .office : .person
        }
    }

    private static let systems = ["mailer-daemon", "maildaemon"]
    /// The header that identifies an Amazon SNS notification, which SES uses for delivery events.
    private static let event = "x-amz-sns-message-id"
    /// Sender names that suggest an automatic bounce but do not prove it. A postmaster may be a
    /// person, and a parcel carrier may have a name like "Mail Delivery Service".
    private static let offices = [
        "postmaster@", "post_master@", "mail delivery s", "mail.delivery.s",
    ]
}
