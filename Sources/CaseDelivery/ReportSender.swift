/// Classifies a mail's sender by headers and structure, to decide whether the mail is a delivery
/// report.
enum ReportSender {
    /// The address or format is used only by mail systems.
    case mailSystem
    /// The sender is a machine, but not necessarily a mail system. The content decides whether the
    /// mail is a report.
    case nobody
    /// The sender may be a person, such as a postmaster. The mail is a report only if it contains
    /// technical evidence.
    case office
    case person

    /// `comesBack` is true if the mail was sent to the bounce address (Return-Path) of one of our
    /// mails. That address is used nowhere else.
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
            // An empty return path is inconclusive, because out-of-office replies have one too. A
            // Reply-To header suggests a web form sending for a person.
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
