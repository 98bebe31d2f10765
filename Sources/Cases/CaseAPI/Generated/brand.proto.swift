// Written by Protocol/generate from casecluster/v1/brand.proto. Do not edit.

import Primitives

/// The look that goes with the company's name. Anybody may know it.
public struct Brand: Hashable, Sendable, CallMessage {
    /// The setting `brand-color`, as `#rrggbb` in lower case.
    public var color: String = ""
    /// The logo's path at the desk, such as `/brand/logo/1f0c6e2a9b3d4c5e`. Each logo has a path of
    /// its own. Null if there is no logo.
    public var logo: String = ""
    /// The setting `website`: the company's own site, an `http` or `https` URL.
    public var website: String = ""

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.website)
        writer.plain(2, self.logo)
        writer.plain(1, self.color)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.color = try reader.plain(1)
        self.logo = try reader.plain(2)
        self.website = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "color", 2: "logo", 3: "website"] }
}

/// Replaces or removes the logo.
public struct SetLogoRequest: Hashable, Sendable, CallMessage {
    /// Makes retries safe: the same request with the same key takes effect once.
    public var idempotencyKey: String = ""
    /// A PNG, JPEG, GIF or WebP file of at most 256 KiB. Empty removes the logo, if there is one.
    public var content: [UInt8] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(2, self.content)
        writer.plain(1, self.idempotencyKey)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.idempotencyKey = try reader.plain(1)
        self.content = try reader.plain(2)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "idempotency_key", 2: "content"] }
}

/// Has no fields.
public struct GetLogoRequest: Hashable, Sendable, CallMessage {
    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
    }
}

/// The company's logo. If there is none, `path` is null.
public struct Logo: Hashable, Sendable, CallMessage {
    /// The same as `Brand.logo`.
    public var path: String = ""
    /// The type that the file's first bytes show, such as `image/png`.
    public var contentType: String = ""
    /// The file.
    public var content: [UInt8] = []

    public init() {}

    public func writeFields(to writer: inout ProtoWriter) {
        writer.plain(3, self.content)
        writer.plain(2, self.contentType)
        writer.plain(1, self.path)
    }

    public init(fields reader: inout ProtoReader) throws(ProtoDecodingError) {
        self.path = try reader.plain(1)
        self.contentType = try reader.plain(2)
        self.content = try reader.plain(3)
    }

    public static var fieldNames: KeyValuePairs<UInt64, String> { [1: "path", 2: "content_type", 3: "content"] }
}
