import CZlib
import Foundation
import Hummingbird
import NIOCore

/// The style sheet and the script of some pages. Their URLs hold a hash of their content, so
/// browsers keep them for ever.
package struct Assets: Sendable {
    /// A text that is compressed once, and sent many times.
    package struct File: Sendable {
        package let path: String
        private let type: String
        private let plain: ByteBuffer
        private let gzipped: ByteBuffer?

        /// The file's path is `folder/HASH/name`. `type` is a media type, such as `text/css`.
        package init(_ name: String, in folder: String, type: String, _ text: String) {
            let bytes = Array(text.utf8)
            path = "\(folder)/\(String(crc32(0, bytes, uInt(bytes.count)), radix: 36))/\(name)"
            self.type = type
            plain = ByteBuffer(bytes: bytes)
            gzipped = gzip(bytes).map { ByteBuffer(bytes: $0) }
        }

        package func response(
            to request: Request,
            cacheControl: String = "public, max-age=31536000, immutable"
        ) -> Response {
            let gzipped =
                request.headers[.acceptEncoding]?.contains("gzip") == true ? gzipped : nil
            var response = Response(
                status: .ok,
                headers: [
                    .contentType: "\(type); charset=utf-8",
                    .cacheControl: cacheControl,
                    .vary: "Accept-Encoding",
                ],
                body: ResponseBody(byteBuffer: gzipped ?? plain)
            )
            if gzipped != nil { response.headers[.contentEncoding] = "gzip" }
            return response
        }
    }

    /// Selects the `.css` and `.js` files among a module's embedded files. A debug build reads them
    /// from the module's folder in or beside `CASECLUSTER_DESK_SOURCES`, so that a change needs no
    /// new build.
    package static func sources(_ embedded: [String: String], of module: String) -> [String: String]
    {
        var files = embedded
        #if DEBUG
        if let desk = ProcessInfo.processInfo.environment["CASECLUSTER_DESK_SOURCES"] {
            let folder = "\(desk)/../\(module)"
            files = [:]
            for case let path as String in FileManager.default.enumerator(atPath: folder)?
                .allObjects ?? []
            {
                // Folders can't be read as text, and are left out.
                files[path] = try? String(contentsOfFile: "\(folder)/\(path)", encoding: .utf8)
            }
        }
        #endif
        return files.filter { $0.key.hasSuffix(".css") || $0.key.hasSuffix(".js") }
    }

    private let style: File
    private let script: File

    /// Joins the files of `sources` whose paths begin with one of `prefixes`, in that order, into
    /// `folder/HASH/name.css` and `.js`. `styles` follows the style sheets.
    package init(
        _ name: String,
        in folder: String,
        prefixes: [String],
        of sources: [String: String],
        styles: String = ""
    ) {
        let paths = prefixes.flatMap { start in sources.keys.filter { $0.hasPrefix(start) }.sorted()
        }
        let sheets = paths.filter { $0.hasSuffix(".css") }.compactMap { sources[$0] }
        let sheet = Self.withoutComments(sheets.joined()) + styles
        style = File("\(name).css", in: folder, type: "text/css", sheet)
        let bundle = ScriptBundle(of: paths.filter { $0.hasSuffix(".js") }, in: sources)
        assert(bundle.errors.isEmpty, "\(bundle.errors)")
        script = File("\(name).js", in: folder, type: "text/javascript", bundle.text)
    }

    /// Leaves out a style sheet's comments and indentation, which are an eighth of it as sent.
    package static func withoutComments(_ sheet: String) -> String {
        var (kept, isComment) = ([UInt8](), false)
        var rest = Array(sheet.utf8)[...]
        while let byte = rest.popFirst() {
            // The two bytes are "*/" within a comment, and "/*" outside.
            if byte == (isComment ? 42 : 47), rest.first == (isComment ? 47 : 42) {
                isComment.toggle()
                rest.removeFirst()
            } else if !isComment, byte > 32 || (kept.last ?? 10) != 10 {
                kept.append(byte)
            }
        }
        return String(decoding: kept, as: UTF8.self)
    }

    /// The URLs of the two files, for a script that loads them on demand.
    package var paths: (style: String, script: String) { (style.path, script.path) }

    package var styleLink: HTML { #"<link rel="stylesheet" href="\#(style.path)">"# }

    package var links: HTML {
        #"\#(styleLink)<script type="module" src="\#(script.path)"></script>"#
    }

    /// - Throws: 404 if none of `assets` has a file at the request's path.
    package static func response(
        to request: Request,
        from assets: some Sequence<Assets>
    ) throws -> Response {
        let files = assets.lazy.flatMap { [$0.style, $0.script] }
        guard let file = files.first(where: { $0.path == request.uri.path }) else {
            throw HTTPError(.notFound)
        }
        return file.response(to: request)
    }
}

/// Compresses `bytes` in the format of RFC 1952. Returns nil if zlib has no memory.
/// `level` is from 1, the fastest, to 9.
package func gzip(_ bytes: [UInt8], level: Int32 = 9) -> [UInt8]? {
    // zlib keeps the stream's address, and 16 more window bits select the gzip header.
    withUnsafeTemporaryAllocation(of: z_stream.self, capacity: 1) { memory in
        guard let stream = memory.baseAddress else { return nil }
        stream.initialize(to: z_stream())
        let size = Int32(MemoryLayout<z_stream>.size)
        guard deflateInit2_(stream, level, Z_DEFLATED, 15 + 16, 8, 0, ZLIB_VERSION, size) == Z_OK
        else { return nil }
        defer { deflateEnd(stream) }
        var input = bytes
        var output = [UInt8](repeating: 0, count: Int(deflateBound(stream, uLong(bytes.count))))
        let status = input.withUnsafeMutableBufferPointer { input in
            output.withUnsafeMutableBufferPointer { output in
                (stream.pointee.next_in, stream.pointee.avail_in) = (
                    input.baseAddress, uInt(input.count)
                )
                (stream.pointee.next_out, stream.pointee.avail_out) = (
                    output.baseAddress, uInt(output.count)
                )
                return deflate(stream, Z_FINISH)
            }
        }
        return status == Z_STREAM_END ? Array(output.prefix(Int(stream.pointee.total_out))) : nil
    }
}
