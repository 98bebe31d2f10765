import Primitives
import RPC

/// Implements `grpc.reflection.v1` and its older alias `v1alpha`. It describes the server's
/// services, so that generic tools can call them.
package struct ReflectionService: Sendable {
    private typealias Answer = ServerReflectionResponse.MessageResponse

    private let known: [ProtocolFile]

    /// Adds both versions of `ServerReflectionInfo`, which describe `files`.
    package static func register(describing files: [ProtocolFile], in router: inout RPCRouter) {
        let service = ReflectionService(known: files)
        for version in ["v1", "v1alpha"] {
            router.stream("/grpc.reflection.\(version).ServerReflection/ServerReflectionInfo") {
                call in
                Task { await service.serve(call) }
            }
        }
    }

    private func serve(_ call: StreamCall) async {
        do throws(RPCStatus) {
            for try await bytes in call.messages {
                var response = ServerReflectionResponse()
                response.originalRequest = try ServerReflectionRequest(request: bytes)
                response.validHost = response.originalRequest.host
                response.messageResponse = answer(response.originalRequest.messageRequest)
                try await call.writer.send(response.encodedBytes)
            }
            call.writer.finish()
        } catch {
            call.writer.finish(error)
        }
    }

    private func answer(_ question: ServerReflectionRequest.MessageRequest?) -> Answer {
        switch question {
        case .listServices:
            let names = known.flatMap(\.services).sorted()
            let services = names.map { name in ServiceResponse.with { $0.name = name } }
            return .listServicesResponse(.with { $0.service = services })
        case .fileByFilename(let name):
            return files(name) { $0.name == name }
        case .fileContainingSymbol(let symbol):
            return files(symbol) { $0.declares(symbol) }
        case .fileContainingExtension(let wanted):
            return files(wanted.containingType) { file in
                file.extensions.contains { $0 == (wanted.containingType, wanted.extensionNumber) }
            }
        case .allExtensionNumbersOfType(let type):
            guard known.contains(where: { $0.declares(type) }) else {
                return refusal(.notFound, "\(type) is not known")
            }
            var numbers = ExtensionNumberResponse.with { $0.baseTypeName = type }
            let extensions = known.flatMap(\.extensions).filter { $0.type == type }
            numbers.extensionNumber = extensions.map(\.number).sorted()
            return .allExtensionNumbersResponse(numbers)
        case nil:
            return refusal(.invalidArgument, "no question")
        }
    }

    /// Returns the first file that matches, followed by its transitive imports.
    private func files(_ asked: String, where matches: (ProtocolFile) -> Bool) -> Answer {
        guard let first = known.first(where: matches) else {
            return refusal(.notFound, "\(asked) is not known")
        }
        var (files, done) = ([first], 0)
        while done < files.count {
            let missing = Set(files[done].imports).subtracting(files.map(\.name))
            files += known.filter { missing.contains($0.name) }
            done += 1
        }
        let descriptors = files.compactMap { Hex.decode($0.hex) }
        return .fileDescriptorResponse(.with { $0.fileDescriptorProto = descriptors })
    }

    private func refusal(_ code: RPCStatusCode, _ message: String) -> Answer {
        var error = ErrorResponse()
        (error.errorCode, error.errorMessage) = (Int32(code.rawValue), message)
        return .errorResponse(error)
    }
}

/// A `.proto` file that reflection describes.
package struct ProtocolFile: Sendable {
    package let name: String
    package let imports: [String]
    /// The full names of the file's top-level messages, enumerations and extensions.
    package let symbols: [String]
    /// The full names of the file's services.
    package let services: [String]
    package let extensions: [(type: String, number: Int32)]
    /// The file's `google.protobuf.FileDescriptorProto`, in hexadecimal.
    package let hex: String

    package init(
        name: String,
        imports: [String],
        symbols: [String],
        services: [String],
        extensions: [(type: String, number: Int32)],
        hex: String
    ) {
        (self.name, self.imports, self.symbols) = (name, imports, symbols)
        (self.services, self.extensions, self.hex) = (services, extensions, hex)
    }

    /// True if the symbol is a top-level declaration of this file, or lies inside one.
    fileprivate func declares(_ symbol: String) -> Bool {
        (symbols + services).contains { symbol == $0 || symbol.hasPrefix($0 + ".") }
    }
}
