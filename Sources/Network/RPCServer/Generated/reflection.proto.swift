// Written by Protocol/generate from grpc/reflection.proto. Do not edit.

import Primitives

package struct ServerReflectionRequest: Hashable, Sendable, CallMessage {
    package enum MessageRequest: Hashable, Sendable {
        /// The file of this name.
        case fileByFilename(String)
        /// The file that declares this message, enum, service or method (full name).
        case fileContainingSymbol(String)
        /// The file that declares this extension.
        case fileContainingExtension(ExtensionRequest)
        /// The numbers of all extensions of this message type.
        case allExtensionNumbersOfType(String)
        /// The names of all services; the text does not matter.
        case listServices(String)
    }

    package var messageRequest: MessageRequest?
    /// The name that the client used for this host; not looked at.
    package var host: String = ""

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        switch self.messageRequest {
        case .fileByFilename(let value): writer.put(3, value)
        case .fileContainingSymbol(let value): writer.put(4, value)
        case .fileContainingExtension(let value): writer.put(5, value)
        case .allExtensionNumbersOfType(let value): writer.put(6, value)
        case .listServices(let value): writer.put(7, value)
        case nil: break
        }
        writer.plain(1, self.host)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.host = try reader.plain(1)
        _ = try reader.reaches(3)
        switch reader.field {
        case 3: self.messageRequest = .fileByFilename(try reader.take())
        case 4: self.messageRequest = .fileContainingSymbol(try reader.take())
        case 5: self.messageRequest = .fileContainingExtension(try reader.take())
        case 6: self.messageRequest = .allExtensionNumbersOfType(try reader.take())
        case 7: self.messageRequest = .listServices(try reader.take())
        default: break
        }
        try reader.endOneOf([3, 4, 5, 6, 7])
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "host", 3: "file_by_filename", 4: "file_containing_symbol", 5: "file_containing_extension", 6: "all_extension_numbers_of_type", 7: "list_services"] }
}

package struct ExtensionRequest: Hashable, Sendable, CallMessage {
    package var containingType: String = ""
    package var extensionNumber: Int32 = 0

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.extensionNumber)
        writer.plain(1, self.containingType)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.containingType = try reader.plain(1)
        self.extensionNumber = try reader.plain(2)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "containing_type", 2: "extension_number"] }
}

package struct ServerReflectionResponse: Hashable, Sendable, CallMessage {
    package enum MessageResponse: Hashable, Sendable {
        case fileDescriptorResponse(FileDescriptorResponse)
        case allExtensionNumbersResponse(ExtensionNumberResponse)
        case listServicesResponse(ListServiceResponse)
        case errorResponse(ErrorResponse)
    }

    package var messageResponse: MessageResponse?
    package var validHost: String = ""
    package var originalRequest: ServerReflectionRequest = .init()

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        switch self.messageResponse {
        case .fileDescriptorResponse(let value): writer.put(4, value)
        case .allExtensionNumbersResponse(let value): writer.put(5, value)
        case .listServicesResponse(let value): writer.put(6, value)
        case .errorResponse(let value): writer.put(7, value)
        case nil: break
        }
        writer.unlessEmpty(2, self.originalRequest)
        writer.plain(1, self.validHost)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.validHost = try reader.plain(1)
        if let value: ServerReflectionRequest = try reader.optional(2) { self.originalRequest = value }
        _ = try reader.reaches(4)
        switch reader.field {
        case 4: self.messageResponse = .fileDescriptorResponse(try reader.take())
        case 5: self.messageResponse = .allExtensionNumbersResponse(try reader.take())
        case 6: self.messageResponse = .listServicesResponse(try reader.take())
        case 7: self.messageResponse = .errorResponse(try reader.take())
        default: break
        }
        try reader.endOneOf([4, 5, 6, 7])
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "valid_host", 2: "original_request", 4: "file_descriptor_response", 5: "all_extension_numbers_response", 6: "list_services_response", 7: "error_response"] }
}

/// Serialised google.protobuf.FileDescriptorProto messages: the file and what it imports.
package struct FileDescriptorResponse: Hashable, Sendable, CallMessage {
    package var fileDescriptorProto: [[UInt8]] = []

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.fileDescriptorProto)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.fileDescriptorProto = try reader.repeated(1)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "file_descriptor_proto"] }
}

package struct ExtensionNumberResponse: Hashable, Sendable, CallMessage {
    package var baseTypeName: String = ""
    package var extensionNumber: [Int32] = []

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(2, self.extensionNumber)
        writer.plain(1, self.baseTypeName)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.baseTypeName = try reader.plain(1)
        self.extensionNumber = try reader.repeated(2)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "base_type_name", 2: "extension_number"] }
}

package struct ListServiceResponse: Hashable, Sendable, CallMessage {
    package var service: [ServiceResponse] = []

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.repeated(1, self.service)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.service = try reader.repeated(1)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "service"] }
}

package struct ServiceResponse: Hashable, Sendable, CallMessage {
    package var name: String = ""

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(1, self.name)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.name = try reader.plain(1)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "name"] }
}

package struct ErrorResponse: Hashable, Sendable, CallMessage {
    /// A gRPC status code.
    package var errorCode: Int32 = 0
    package var errorMessage: String = ""

    package init() {}

    package func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.errorMessage)
        writer.plain(1, self.errorCode)
    }

    package init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.errorCode = try reader.plain(1)
        self.errorMessage = try reader.plain(2)
    }

    package static var fieldNames: KeyValuePairs<UInt64, String> { [1: "error_code", 2: "error_message"] }
}

/// The methods of `grpc.reflection.v1.ServerReflection`.
package enum ServerReflectionMethods {
    package static let serverReflectionInfo = ProtocolMethod<ServerReflectionRequest, ServerReflectionResponse>(path: "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo")
}
