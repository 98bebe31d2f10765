import Primitives
import RPC
import RPCServer

extension ServiceContext {
    /// Returns the name under which limits count a caller without a token: an IPv4 address, or the
    /// /64 of an IPv6 address. For a call of this node's web server, it is the browser's.
    func callerNetwork(_ call: RPCContext) -> String {
        call.peer.host?.quotaName ?? "unknown"
    }
}
