import CZlib
import Foundation
import Hummingbird
import NIOCore
import Synchronization

/// The style sheet and the script of an area's pages. Their URLs hold a hash of their content, so
/// browsers keep them for ever.
struct Assets: Sendable {
    private struct File: Sendable {
        let path: String
        let type: String
        let plain: ByteBuffer
        let gzipped: ByteBuffer?

        init(_ name: String, type: String, _ text: String) {
            let bytes = Array(text.utf8)
            path = "/assets/\(String(crc32(0, bytes, uInt(bytes.count)), radix: 36))/\(name)"
            self.type = type
            plain = ByteBuffer(bytes: bytes)
            gzipped = gzip(bytes).map { ByteBuffer(bytes: $0) }
        }
    }

    /// The module's `.css` and `.js` files by their paths. A debug build reads them at its start from
    /// the folder that `CASECLUSTER_DESK_SOURCES` names, so that a change needs no new build.
    static let sources: [String: String] = {
        var files = embeddedFiles
        #if DEBUG
        if let folder = ProcessInfo.processInfo.environment["CASECLUSTER_DESK_SOURCES"] {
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
    }()

    /// Holds at most one entry for each area.
    private static let made = Mutex<[[String]: Assets]>([:])

    private let style: File
    private let script: File

    static func of(_ folders: [String]) -> Assets {
        if let assets = made.withLock({ $0[folders] }) { return assets }
        let assets = Assets(folders)
        made.withLock { $0[folders] = assets }
        return assets
    }

    private init(_ folders: [String]) {
        let paths = folders.flatMap { folder in
            Self.sources.keys.filter { $0.hasPrefix("\(folder)/") }.sorted()
        }
        let sheets = paths.filter { $0.hasSuffix(".css") }.compactMap { Self.sources[$0] }
        style = File("desk.css", type: "text/css", sheets.joined() + Icon.styles)
        let bundle = ScriptBundle(of: paths.filter { $0.hasSuffix(".js") }, in: Self.sources)
        assert(bundle.errors.isEmpty, "\(bundle.errors)")
        script = File("desk.js", type: "text/javascript", bundle.text)
    }

    var styleLink: HTML { #"<link rel="stylesheet" href="\#(style.path)">"# }

    var links: HTML { #"\#(styleLink)<script type="module" src="\#(script.path)"></script>"# }

    /// - Throws: 404 if no area has a file at the request's path.
    static func response(to request: Request) throws -> Response {
        let files = Area.all.lazy.map(\.assets).flatMap { [$0.style, $0.script] }
        guard let file = files.first(where: { $0.path == request.uri.path }) else {
            throw HTTPError(.notFound)
        }
        let gzipped =
            request.headers[.acceptEncoding]?.contains("gzip") == true ? file.gzipped : nil
        var response = Response(
            status: .ok,
            headers: [
                .contentType: "\(file.type); charset=utf-8",
                .cacheControl: "public, max-age=31536000, immutable",
                .vary: "Accept-Encoding",
            ],
            body: ResponseBody(byteBuffer: gzipped ?? file.plain)
        )
        if gzipped != nil { response.headers[.contentEncoding] = "gzip" }
        return response
    }
}

/// Compresses `bytes` in the format of RFC 1952. Returns nil if zlib has no memory.
private func gzip(_ bytes: [UInt8]) -> [UInt8]? {
    // zlib keeps the stream's address, and 16 more window bits select the gzip header.
    withUnsafeTemporaryAllocation(of: z_stream.self, capacity: 1) { memory in
        guard let stream = memory.baseAddress else { return nil }
        stream.initialize(to: z_stream())
        let size = Int32(MemoryLayout<z_stream>.size)
        guard deflateInit2_(stream, 9, Z_DEFLATED, 15 + 16, 8, 0, ZLIB_VERSION, size) == Z_OK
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
