import CaseModel
import Primitives

/// Reads libFuzzer's input as each of the most deeply nested messages, with each strictness.
@_cdecl("LLVMFuzzerTestOneInput")
func fuzz(_ start: UnsafePointer<UInt8>, _ count: Int) -> Int32 {
    let bytes = Array(UnsafeBufferPointer(start: start, count: count))
    read(CaseCommand.self, bytes)
    read(CaseAction.self, bytes)
    read(CaseEvent.self, bytes)
    read(CaseRecord.self, bytes)
    return 0
}

private func read<Message: ProtoMessage>(_: Message.Type, _ bytes: [UInt8]) {
    for origin in [ProtoReader.Origin.node, .request, .response] {
        // A refusal is a correct answer. The fuzzer looks for traps, slow inputs and large allocations.
        _ = try? ProtoReader.read(bytes, from: origin) { reader throws(ProtoDecodingError) in
            try Message(fields: &reader)
        }
    }
}
