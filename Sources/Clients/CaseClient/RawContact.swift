import CaseAPI
import Foundation

/// An incoming mail, chat or call that has not been parsed yet. The limit is 36 MiB for a mail and
/// 1 MiB for a chat or call.
public enum RawContact: Sendable, Hashable {
    /// A message as RFC 5322 bytes.
    case mail([UInt8])
    /// A web chat as JSON (Protocol/Specs/intake.md).
    case chat([UInt8])
    /// A call record as JSON (Protocol/Specs/intake.md).
    case call([UInt8])

    /// The maximum size in bytes. This is the limit for a mail; a chat or call has a lower one.
    public static let bytesMax = 36 << 20

    var wire: SubmitRequest.Contact {
        switch self {
        case .mail(let bytes): .mail(bytes)
        case .chat(let bytes): .chat(bytes)
        case .call(let bytes): .call(bytes)
        }
    }
}
