import CaseModel
import CommonMark
import Mail

/// Parses libFuzzer's input as a mail, a chat, a call and a reply's markup.
@_cdecl("LLVMFuzzerTestOneInput")
func fuzz(_ start: UnsafePointer<UInt8>, _ count: Int) -> Int32 {
    let bytes = Array(UnsafeBufferPointer(start: start, count: count))
    // A refusal is a correct answer. The fuzzer looks for traps, slow inputs and large allocations.
    _ = try? ChatParser.parse(bytes)
    _ = try? CallParser.parse(bytes)
    let source = String(decoding: bytes, as: UTF8.self)
    let start = Markdown(startOfMessage: String(source.prefix(160)))
    for text in [Markdown(source), Markdown(message: source, images: ["a"]), start] {
        _ = (text.html(), text.plainText(), text.excerpt())
    }
    _ = Markdown.rewriting(Markdown.unwrapped(source)) { $0.isImage ? "" : "/help/a" }
    _ = Markdown(Markdown.converting(html: source).text).html(hasAnchors: true)
    var centre = MailSetup()
    centre.masksCardNumbers = true
    guard let (contact, _) = try? MailParser.parse(bytes, centre: centre, keptBytesMax: 2_048)
    else {
        return 0
    }
    for text in [contact.text, contact.fullText, contact.html] {
        precondition(text.utf8.count <= IntakeLimits.textBytesMax, "a case can store the text")
    }
    precondition(
        contact.attachments.allSatisfy { contact.files[$0.digest] != nil },
        "no file is lost"
    )
    return 0
}
