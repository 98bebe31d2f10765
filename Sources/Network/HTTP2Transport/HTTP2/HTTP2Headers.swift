import CNghttp2

/// A list of HTTP/2 header fields. When sending, it holds only the fields that vary between calls;
/// `StaticHeaders` holds the rest.
package struct HTTP2Headers: Sendable, Equatable {
    package struct Field: Sendable, Equatable {
        /// The name in lower case.
        package let name: String
        /// The value. Invalid UTF-8 bytes have been replaced.
        package let value: String
    }

    /// The fields in wire order.
    package private(set) var fields: [Field] = []

    /// The list was longer than `HTTP2Limits.headerListBytesMax`; the rest was dropped.
    package internal(set) var isTruncated = false

    /// Whether the sender ended the stream with this header list.
    package internal(set) var endsStream = false

    package init() {}

    /// Adds a field. HTTP/2 requires `name` to be in lower case.
    package mutating func append(_ name: String, _ value: String) {
        assert(!name.utf8.contains { $0 >= 65 && $0 <= 90 }, "upper case in a header name")
        fields.append(Field(name: name, value: value))
    }

    /// Returns the value of the first field with this name.
    package subscript(name: String) -> String? {
        for field in fields where field.name == name { return field.value }
        return nil
    }
}

/// Header fields that never change, sent without a copy.
///
/// `@unchecked Sendable`: the memory is written once here, never again and never freed.
package struct StaticHeaders: @unchecked Sendable {
    let vectors: UnsafeBufferPointer<nghttp2_nv>

    /// Creates a list from literals. Its memory is never freed, so store it in a `static let`.
    package init(_ fields: [(StaticString, StaticString)]) {
        let memory = UnsafeMutableBufferPointer<nghttp2_nv>.allocate(capacity: fields.count)
        let flags = UInt8(
            NGHTTP2_NV_FLAG_NO_COPY_NAME.rawValue | NGHTTP2_NV_FLAG_NO_COPY_VALUE.rawValue
        )
        for (index, field) in fields.enumerated() {
            precondition(field.0.hasPointerRepresentation && field.1.hasPointerRepresentation)
            memory.initializeElement(
                at: index,
                to: nghttp2_nv(
                    name: UnsafeMutablePointer(mutating: field.0.utf8Start),
                    value: UnsafeMutablePointer(mutating: field.1.utf8Start),
                    namelen: field.0.utf8CodeUnitCount,
                    valuelen: field.1.utf8CodeUnitCount,
                    flags: flags
                )
            )
        }
        vectors = UnsafeBufferPointer(memory)
    }

    package static let none = StaticHeaders([])
}

/// Builds nghttp2's header array. Each connection has one encoder, so that its buffers are reused.
struct HeaderEncoder {
    private var bytes: [UInt8] = []
    private var vectors: [nghttp2_nv] = []

    /// Calls `body` with all fields. The pointers are valid only during the call. HTTP/2 requires
    /// pseudo-headers first, so the order is: pseudo-headers of `headers`, `fixed`, then the rest
    /// of `headers`.
    mutating func encode<Result>(
        _ fixed: StaticHeaders,
        _ headers: HTTP2Headers,
        _ body: (UnsafePointer<nghttp2_nv>?, Int) -> Result
    ) -> Result {
        if headers.fields.isEmpty { return body(fixed.vectors.baseAddress, fixed.vectors.count) }
        let pseudoCount = headers.fields.prefix { $0.name.utf8.first == 0x3a }.count
        bytes.removeAll(keepingCapacity: true)
        // Iterate by index to avoid the reference counting caused by copying a field.
        for index in headers.fields.indices {
            bytes.append(contentsOf: headers.fields[index].name.utf8)
            bytes.append(contentsOf: headers.fields[index].value.utf8)
        }
        // Move `vectors` into a local, because the closure must not access `self` while `bytes` is
        // borrowed.
        var vectors = self.vectors
        self.vectors = []
        vectors.removeAll(keepingCapacity: true)
        defer { self.vectors = vectors }
        return bytes.withUnsafeMutableBufferPointer { bytes in
            var offset = 0
            for index in headers.fields.indices {
                if index == pseudoCount { vectors.append(contentsOf: fixed.vectors) }
                let nameBytes = headers.fields[index].name.utf8.count
                let valueBytes = headers.fields[index].value.utf8.count
                vectors.append(
                    nghttp2_nv(
                        name: bytes.baseAddress.map { $0 + offset },
                        value: bytes.baseAddress.map { $0 + offset + nameBytes },
                        namelen: nameBytes,
                        valuelen: valueBytes,
                        flags: UInt8(NGHTTP2_NV_FLAG_NONE.rawValue)
                    )
                )
                offset += nameBytes + valueBytes
            }
            if pseudoCount == headers.fields.count { vectors.append(contentsOf: fixed.vectors) }
            return vectors.withUnsafeBufferPointer { body($0.baseAddress, $0.count) }
        }
    }
}
