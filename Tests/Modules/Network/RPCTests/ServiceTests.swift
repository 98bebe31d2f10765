import NIOCore
import Primitives
import RPC
import RPCServer
import TestTraits
import Testing

/// Tests the health and reflection services, and calls with protobuf messages.
@Suite(.short, .timeLimit(.minutes(1)))
struct ServiceTests {
    private typealias HealthRequest = HealthCheckRequest
    private typealias HealthResponse = HealthCheckResponse
    private typealias Question = ServerReflectionRequest
    private typealias Answer = ServerReflectionResponse

    private func run(
        _ fill: (inout RPCRouter) throws -> Void,
        _ body: (RPCClient, RPCServer) async throws -> Void
    ) async throws {
        var router = RPCRouter()
        try fill(&router)
        try await Harness.run(router: router) { try await body($0.client, $0.server) }
    }

    private func request(_ service: String) throws -> [UInt8] {
        var request = HealthRequest()
        request.service = service
        return request.encodedBytes
    }

    @Test func health() async throws {
        let health = HealthService()
        health.set("", serving: true)
        try await run({ health.register(in: &$0) }) { client, server in
            let check = "/grpc.health.v1.Health/Check"
            var request = HealthRequest()
            let serving = try await client.unary(check, request, HealthResponse.self)
            #expect(serving.status == .serving)
            health.set("", serving: false)
            let stopped = try await client.unary(check, request, HealthResponse.self)
            #expect(stopped.status == .notServing)
            request.service = "nobody"
            let unknown = request
            let missing = await status {
                try await client.unary(check, unknown, HealthResponse.self)
            }
            #expect(missing?.code == .notFound)
            #expect(
                try await client.unary(check, [0x12, 0x01, 0x78]).message == stopped.encodedBytes
            )
            let nonsense = await status { try await client.unary(check, [0xff, 0xff]) }
            #expect(nonsense?.code == .invalidArgument)
        }
    }

    @Test func healthWatch() async throws {
        let health = HealthService()
        try await run({ health.register(in: &$0) }) { client, server in
            let watch = client.serverStream(
                "/grpc.health.v1.Health/Watch",
                try request("case.Cases")
            )
            var messages = watch.messages.makeAsyncIterator()
            func next() async throws -> HealthResponse.ServingStatus? {
                try HealthResponse(response: try #require(try await messages.next())).status
            }
            #expect(try await next() == .serviceUnknown)
            health.set("case.Cases", serving: true)
            #expect(try await next() == .serving)
            health.set("case.Cases", serving: true)
            health.set("other", serving: true)
            health.set("case.Cases", serving: false)
            #expect(try await next() == .notServing)
            health.shutDown()
            #expect(try await next() == .notServing)
            let ended = await status { try await watch.messages.first { _ in true } }
            #expect(ended?.code == .unavailable)
        }
    }

    /// A file whose descriptor holds only its name.
    private func file(
        _ name: String,
        imports: [String] = [],
        symbols: [String] = [],
        services: [String] = [],
        extends type: String? = nil
    ) -> ProtocolFile {
        ProtocolFile(
            name: name,
            imports: imports,
            symbols: symbols,
            services: services,
            extensions: type.map { [($0, Int32(51_001))] } ?? [],
            hex: Hex.encode([10, UInt8(name.utf8.count)] + name.utf8)
        )
    }

    @Test(arguments: ["v1", "v1alpha"])
    func reflection(version: String) async throws {
        let options = ["options.proto", "descriptor.proto"]
        let known = [
            file(options[1], symbols: ["google.protobuf.FileOptions"]),
            file(options[0], imports: [options[1]], extends: "google.protobuf.FileOptions"),
            file("model.proto", imports: [options[0]]),
            file(
                "intake.proto",
                imports: ["model.proto"],
                symbols: ["t.SubmitRequest"],
                services: ["t.Intake"]
            ),
        ]
        try await run({ ReflectionService.register(describing: known, in: &$0) }) { client, _ in
            let call = client.stream(
                "/grpc.reflection.\(version).ServerReflection/ServerReflectionInfo"
            )
            var messages = call.messages.makeAsyncIterator()
            func ask(_ question: Question.MessageRequest) async throws -> Answer.MessageResponse? {
                let request = Question.with { $0.messageRequest = question }
                try await call.writer.send(request.encodedBytes)
                let answer = try Answer(response: try #require(try await messages.next()))
                #expect(answer.originalRequest == request)
                return answer.messageResponse
            }
            func files(_ question: Question.MessageRequest) async throws -> [String] {
                guard case .fileDescriptorResponse(let found) = try await ask(question) else {
                    return []
                }
                // A file's name is its first field.
                return try found.fileDescriptorProto.map { file in
                    try ProtoReader.read(file, from: .response) {
                        reader throws(ProtoDecodingError) in
                        try reader.plain(1)
                    }
                }
            }
            guard case .listServicesResponse(let list) = try await ask(.listServices("*")) else {
                throw RPCStatus(.notFound, "no services")
            }
            #expect(list.service.map(\.name) == ["t.Intake"])
            let intake = ["intake.proto", "model.proto"] + options
            for symbol in ["Intake", "Intake.Submit", "SubmitRequest.queue"] {
                #expect(
                    try await files(.fileContainingSymbol("t." + symbol)) == intake
                )
            }
            #expect(try await files(.fileByFilename(options[0])) == options)
            guard
                case .errorResponse(let missing) = try await ask(.fileContainingSymbol("no.Such")),
                case .allExtensionNumbersResponse(let numbers) = try await ask(
                    .allExtensionNumbersOfType("google.protobuf.FileOptions")
                )
            else { throw RPCStatus(.notFound, "an answer of another kind") }
            #expect(missing.errorCode == 5 && numbers.extensionNumber == [51_001])
            var extending = ExtensionRequest()
            (extending.containingType, extending.extensionNumber) = (numbers.baseTypeName, 51_001)
            #expect(try await files(.fileContainingExtension(extending)) == options)
            call.writer.finish()
            #expect(try await messages.next() == nil)
        }
    }

    /// A protobuf handler's task ends with its call, and unexpected errors reveal no details to the
    /// client.
    @Test func messageHandlers() async throws {
        struct Odd: Error { let secret = "secret" }
        try await run({ router in
            router.unary("/t/Task", HealthRequest.self, HealthResponse.self) { request, context in
                if request.service == "odd" { throw Odd() }
                if request.service == "status" { throw RPCStatus(.outOfRange, "far") }
                var response = HealthResponse()
                response.status = .serving
                return response
            }
        }) { client, _ in
            var request = HealthRequest()
            let response = try await client.unary("/t/Task", request, HealthResponse.self)
            #expect(response.status == .serving)
            for (service, expected) in [
                ("odd", RPCStatus(.internalError, "the handler failed")),
                ("status", RPCStatus(.outOfRange, "far")),
            ] {
                request.service = service
                let failing = request
                let failed = await status {
                    try await client.unary("/t/Task", failing, HealthResponse.self)
                }
                #expect(failed == expected)
            }
        }
    }
}
