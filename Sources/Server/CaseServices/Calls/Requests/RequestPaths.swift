import CaseAPI
import CaseJSON
import Primitives
import RPC
import RPCServer

extension RPCStatus {
    /// Returns the failure with the whole path to its field, as the caller wrote it. The rules name
    /// a field by itself, such as `queue`, since many calls lead to one rule.
    package func withFieldPath(in call: UnaryCall) -> RPCStatus {
        // This process has just encoded the detail.
        guard let bytes = metadata.bytes(ErrorDetail.trailer),
            var detail = try? ErrorDetail(response: bytes), !detail.field.isEmpty,
            let method = APISchema.shared.methods[call.context.path], !method.isInternal,
            let path = method.request.path(to: detail.field, in: call.message),
            path != detail.field
        else { return self }
        // A setting's name says more to a person than `value`.
        let isNamed = path != "value" && message.hasPrefix("\(detail.field): ")
        let text = isNamed ? path + String(message.dropFirst(detail.field.count)) : message
        detail.field = path
        return RPCStatus(WireError(code: code.rawValue, message: text, detail: detail))
    }
}
