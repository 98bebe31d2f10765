/// Iterates over the lines of a multipart body, and distinguishes part headers from content. It is
/// as lenient as `HeaderBlock`.
struct PartLines: Sequence, IteratorProtocol {
    enum Kind {
        /// A boundary line, which ends the previous part and may start a new one.
        case boundary
        /// The first line of a field.
        case field
        /// A correctly indented continuation line of a field.
        case folded
        /// A parameter that continues the previous field but lacks the required indentation.
        case unfolded
        /// The empty line between fields and content.
        case endOfFields
        case content
    }

    private let body: ArraySlice<UInt8>
    private var marks: [[UInt8]]
    private var position: Int
    private var isInFields = false
    private var previous: ArraySlice<UInt8>
    private var fieldStart: Int
    /// The current part's raw Content-Type, or nil if none has been read yet.
    private(set) var contentType: ArraySlice<UInt8>?

    init(_ body: ArraySlice<UInt8>, boundary: [UInt8]) {
        self.body = body
        marks = [Self.dashes + boundary]
        position = body.startIndex
        fieldStart = position
        previous = body.prefix(0)
    }

    /// Returns the next line, including its line ending, and its kind.
    mutating func next() -> (line: ArraySlice<UInt8>, kind: Kind)? {
        guard position < body.endIndex else { return nil }
        let end = body[position...].firstIndex(of: 10).map { $0 + 1 } ?? body.endIndex
        let line = body[position..<end]
        let kind = kind(of: line)
        switch kind {
        case .boundary: contentType = nil
        case .field, .endOfFields: endField()
        case .folded, .unfolded, .content: break
        }
        if kind == .field || kind == .boundary { fieldStart = kind == .field ? position : end }
        isInFields = kind != .endOfFields && kind != .content
        previous = line
        position = end
        return (line, kind)
    }

    private func kind(of line: ArraySlice<UInt8>) -> Kind {
        if line.starts(with: Self.dashes), marks.contains(where: line.starts) { return .boundary }
        guard isInFields else { return .content }
        if line.allSatisfy({ $0 == 10 || $0 == 13 }) { return .endOfFields }
        if line.allSatisfy(ASCII.isBlank),
            HeaderBlock.isText(body[line.endIndex...].prefix { $0 != 10 })
        {
            return .endOfFields
        }
        if HeaderBlock.isParameter(line, behind: previous) { return .unfolded }
        return line.first.map(ASCII.isBlank) == true ? .folded : .field
    }

    /// Finishes a header field. For Content-Type, records the value and its MIME boundary, if any.
    private mutating func endField() {
        let field = body[fieldStart..<position]
        guard field.count <= IntakeLimits.headerFieldBytesMax,
            field.prefix(Self.typeName.count).map(ASCII.lowercased) == Self.typeName
        else { return }
        contentType = field.dropFirst(Self.typeName.count)
        let inner = EncodedParameter.written("boundary", in: field.filter { $0 != 10 && $0 != 13 })
        if let inner, marks.count < IntakeLimits.mimeDepthMax { marks.append(Self.dashes + inner) }
    }

    private static let dashes = Array("--".utf8)
    private static let typeName = Array("content-type".utf8)
}
