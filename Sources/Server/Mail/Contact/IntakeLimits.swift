import CaseModel

/// The limits on incoming emails, chats and calls.
///
/// The limits on text, title, name, key and attachments equal those of a case, so an accepted
/// message can always be stored in a case.
package enum IntakeLimits {
    /// The maximum size of a raw email in bytes. It allows 25 MiB of attachments, which take 34.3
    /// MiB in base64.
    package static let mailBytesMax = RequestLimits.mailBytesMax
    /// The maximum size of a chat or call record. 2,000 ordinary messages need a tenth of this.
    package static let recordBytesMax = RequestLimits.recordBytesMax

    /// The maximum number of header fields read per email. Long delivery paths produce a few
    /// hundred.
    package static let headerFieldsMax = 1_000
    /// The work that one email may cause, in the units of `WorkBudget`: about a second. An email that
    /// needs more is not read, and becomes a case with its raw text attached.
    static let workMax = 1_000_000_000
    /// The additional work allowed for each byte, so that large attachments fit.
    static let workPerByte = 60
    /// The maximum size of all header fields that are kept, beside the first of each essential one.
    static let headerBytesMax = 256 * 1_024
    /// The maximum number of bytes read per header field, enough for hundreds of recipients.
    package static let headerFieldBytesMax = 64 * 1_024
    /// The maximum size of a subject or name before decoding.
    package static let headerWordBytesMax = 16 * 1_024
    /// The maximum nesting depth of multiparts. Mail programs use about five levels. Deeper content
    /// becomes one attachment.
    package static let mimeDepthMax = 32
    /// The maximum nesting depth of signed messages and Outlook envelopes. Each level needs another
    /// parsing pass.
    static let wrappingDepthMax = 4
    /// The maximum number of attached emails whose text and files are taken out. Further ones stay
    /// whole.
    static let attachedMailsMax = 10
    /// The maximum number of MIME parts to parse. Further parts remain in the raw email, and their
    /// number is recorded in `IncomingContact.details`.
    package static let partsMax = 256
    /// The maximum number of lines that look like MIME boundaries. A body with more is not parsed.
    /// The MIME library uses about 1 KiB per part, so 4 MiB of boundaries would use a gigabyte.
    package static let boundaryLinesMax = 5_000
    /// The maximum number of lines that look like part headers. A body with more is not parsed, to
    /// limit memory use.
    package static let headerLikeLinesMax = 50_000

    /// The maximum size of a stored message, in UTF-8 bytes. Longer text is truncated with a
    /// notice.
    package static let textBytesMax = 256 * 1_024
    /// The maximum number of plain text bytes to read. It exceeds `textBytesMax` because the text
    /// can shrink when blank lines are removed or a charset such as UTF-16 is converted to UTF-8.
    static let plainBytesMax = 4 * textBytesMax
    /// The maximum number of HTML bytes to read across all parts of an email. It is large because
    /// some senders embed images.
    static let markupBytesMax = 8 * 1_024 * 1_024
    /// The maximum number of consecutive empty lines in an email's text.
    package static let emptyLinesMax = 3
    /// The maximum size of the beginning that is shown of an email that is not read.
    static let unreadTextBytesMax = 8 * 1_024
    /// The maximum number of HTML tags to read per email. Long newsletters have about 10,000.
    static let tagsMax = 200_000
    /// The maximum size of a title, in UTF-8 bytes.
    package static let titleBytesMax = 1_024
    /// The maximum size of a name, address or file name, in UTF-8 bytes.
    package static let nameBytesMax = 320
    /// The maximum size in bytes of a Message-ID or other external key. It must fit on an email
    /// header line, which is limited to 998 bytes.
    package static let keyBytesMax = 900
    /// The maximum number of IDs kept from References and In-Reply-To. The first ID and the newest
    /// IDs are kept.
    package static let referencesMax = 100
    /// The maximum number of recipients considered when choosing a queue.
    package static let recipientsMax = 100
    /// The maximum number of address fields with the same name, and the maximum size of each (a few
    /// hundred addresses). These limits bound the parsing time, because the MIME library rescans a
    /// malformed list for every comma in it.
    static let addressFieldsMax = 4
    static let addressFieldBytesMax = 8 * 1_024
    /// The maximum number of colons in an address field, because each colon can start an address
    /// group (`name: a, b;`). Further colons are treated as white space.
    static let addressColonsMax = 64
    /// The maximum total size of the part headers that the MIME library parses. The library needs a
    /// few hundred bytes of memory per header parameter.
    static let partFieldsBytesMax = 512 * 1_024
    /// The maximum number of colons in one header of a MIME part or attached email. Each colon can
    /// start an address group (`name: a, b;`), and real email has only a few. If a header exceeds
    /// the limit, the email's body is not parsed.
    static let partFieldColonsMax = 200
    /// The maximum number of attachments listed for one incoming message.
    package static let attachmentsMax = 256

    package static let chatMessagesMax = 2_000
    /// The maximum size of a name field in a chat or call record, in UTF-8 bytes.
    package static let recordNameBytesMax = 320
    /// The maximum size of a recording's or link's URL.
    package static let urlBytesMax = HTMLEscape.urlBytesMax
    /// The longest accepted call duration: one week.
    package static let callSecondsMax: Int64 = 604_800

    /// The maximum number of `>` marks before a quoted line when HTML is converted to text. Deeper
    /// quotes are shown at this depth.
    static let quoteDepthMax = 16
    /// Quoted earlier emails are removed only from texts with at most this many lines. A longer
    /// text, such as a log, is kept whole.
    static let replyLinesMax = 20_000
    /// The maximum number of lines that an attribution ("On ... wrote:") may span.
    static let attributionLinesMax = 4
}

extension IntakeLimits {
    /// The most that all files of an email may hold. Each attached email is stored beside its own
    /// attachments, so deep nesting would multiply the size on disk.
    static func fileBytesMax(ofMail bytes: Int) -> Int { 3 * bytes + (64 << 10) }
}
