// Written by Protocol/generate from grpc/health.proto. Do not edit.

import Primitives

/// An empty name asks about the server as a whole.
package struct HealthCheckRequest: Hashable, Sendable, CallMessage {
    /// A service's full name. Leave it out for the whole node.
    package var service: String = ""

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.service)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.service = try reader.plain(1)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "service"] }
}

/// The health of a node or of one service.
package struct HealthCheckResponse: Hashable, Sendable, CallMessage {
    /// Whether a node or service takes calls.
    package enum ServingStatus: UInt8, ProtoEnumeration {
        package typealias RawValue = UInt8

        /// It takes calls.
        case serving = 1
        /// It is starting, stopping or not ready.
        case notServing = 2
        /// There is no such service. Only a gRPC watch gets this value.
        case serviceUnknown = 3

        package var label: String {
            switch self {
            case .serving: "serving"
            case .notServing: "not-serving"
            case .serviceUnknown: "service-unknown"
            }
        }
    }

    /// Whether calls are served.
    package var status: HealthCheckResponse.ServingStatus?

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.optional(1, self.status)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.status = try reader.known(1)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "status"] }
}

/// The methods of `grpc.health.v1.Health`.
package enum HealthMethods {
    package static let check = ProtocolMethod<HealthCheckRequest, HealthCheckResponse>(path: "/grpc.health.v1.Health/Check")
    package static let watch = ProtocolMethod<HealthCheckRequest, HealthCheckResponse>(path: "/grpc.health.v1.Health/Watch")
}
