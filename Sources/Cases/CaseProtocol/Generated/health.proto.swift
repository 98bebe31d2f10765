// Written by Protocol/generate from grpc/health.proto. Do not edit.

import CaseDirectory
import CaseModel
import Primitives

/// An empty name asks about the server as a whole.
public struct PBHealthCheckRequest: Hashable, Sendable, CallMessage {
    public var service: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.service)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.service = try reader.plain(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "service"] }
}

public struct PBHealthCheckResponse: Hashable, Sendable, CallMessage {
    public enum ServingStatus: UInt8, ProtoEnumeration {
        public typealias RawValue = UInt8

        case serving = 1
        case notServing = 2
        /// Answered by Watch only; Check answers NOT_FOUND instead.
        case serviceUnknown = 3

        public var label: String {
            switch self {
            case .serving: "serving"
            case .notServing: "not-serving"
            case .serviceUnknown: "service-unknown"
            }
        }
    }

    public var status: PBHealthCheckResponse.ServingStatus?

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.optional(1, self.status)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.status = try reader.known(1)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "status"] }
}

/// The methods of `grpc.health.v1.Health`.
package enum HealthMethods {
    package static let check = ProtocolMethod<PBHealthCheckRequest, PBHealthCheckResponse>(path: "/grpc.health.v1.Health/Check")
    package static let watch = ProtocolMethod<PBHealthCheckRequest, PBHealthCheckResponse>(path: "/grpc.health.v1.Health/Watch")
}
