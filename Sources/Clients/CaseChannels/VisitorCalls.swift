import CaseClient
import HTTP1Transport

extension CaseCallOptions {
    /// The options of a call for the browser whose request this task handles. The node limits
    /// visitors by that browser's address.
    static func forVisitor(token: String? = nil) -> CaseCallOptions {
        var options = CaseCallOptions(token: token)
        options.sender = HTTP1Connection.current?.senderAddress
        return options
    }
}
