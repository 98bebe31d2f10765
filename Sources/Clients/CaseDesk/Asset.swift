import HTTPTypes
import Hummingbird
import NIOCore

/// A static file used by the pages. Its URL contains a content hash, so browsers can cache it
/// forever.
struct Asset: Sendable {
    static let style: Asset = {
        let bytes = minified(PackageResources.console_css) + Array(Icon.styles.utf8)
        return Asset("/assets/\(hash(bytes))/console.css", "text/css", bytes)
    }()

    /// The styles of all other pages, which an agent's first page need not wait for.
    static let pagesStyle: Asset = {
        let bytes = minified(PackageResources.pages_css)
        return Asset("/assets/\(hash(bytes))/pages.css", "text/css", bytes)
    }()

    /// The JavaScript modules, with the entry point first. They import each other by name, so they
    /// share one folder named after the hash of all of them.
    static let scripts: [Asset] = {
        let modules = [
            ("console", PackageResources.console_js), ("alerts", PackageResources.alerts_js),
            ("drafts", PackageResources.drafts_js), ("files", PackageResources.files_js),
            ("keys", PackageResources.keys_js),
            ("list", PackageResources.list_js), ("presence", PackageResources.presence_js),
            ("regions", PackageResources.regions_js),
            ("sending", PackageResources.sending_js), ("stream", PackageResources.stream_js),
            ("times", PackageResources.times_js), ("visits", PackageResources.visits_js),
        ]
        let folder = hash(modules.flatMap(\.1))
        return modules.map { name, source in
            Asset(
                "/assets/\(folder)/\(name).js",
                "text/javascript",
                minified(source, tightAround: "()&")
            )
        }
    }()

    static let all = [style, pagesStyle] + scripts

    /// The markup that loads the scripts. It preloads all modules in parallel instead of waiting
    /// for their imports.
    static let loading: HTML = """
        \(scripts.dropFirst().map { #"<link rel="modulepreload" href="\#($0.path)">"# as HTML })\
        <script type="module" src="\(scripts[0].path)"></script>
        """

    let path: String
    private let type: String
    private let bytes: [UInt8]

    private init(_ path: String, _ type: String, _ bytes: [UInt8]) {
        self.path = path
        self.type = type
        self.bytes = bytes
    }

    /// Removes comment lines, indentation and spaces around punctuation. This keeps the web UI's
    /// initial download under 100 kB.
    private static func minified(_ source: [UInt8], tightAround more: String = "") -> [UInt8] {
        let (space, quote, newline) = (UInt8(ascii: " "), UInt8(ascii: "\""), UInt8(ascii: "\n"))
        let (opaque, tight, afterTight) = (
            Set("`'\\/".utf8), Set("{};,=|?\(more)".utf8), Set("{};,=|?:\(more)".utf8)
        )
        var output: [UInt8] = []
        for line in source.split(separator: newline).map({ $0.drop { $0 == space } }) {
            let isComment =
                line.starts(with: "//".utf8)
                || line.starts(with: "/*".utf8) && line.last == UInt8(ascii: "/")
            guard !isComment, let last = line.last else { continue }
            // Do not minify a line that may contain a template literal, a regular expression or a
            // comment.
            guard opaque.isDisjoint(with: line) else {
                output += line + [newline]
                continue
            }
            var isQuoted = false
            for (byte, next) in zip(line, line.dropFirst() + [newline]) {
                if byte == quote { isQuoted.toggle() }
                let isSpare =
                    byte == space && !isQuoted
                    && (tight.contains(next) || afterTight.contains(output.last ?? 0))
                if !isSpare { output.append(byte) }
            }
            if !"{;,".utf8.contains(last) { output.append(newline) }
        }
        return output
    }

    /// Returns the FNV-1a hash in base 36.
    private static func hash(_ bytes: [UInt8]) -> String {
        let hash = bytes.reduce(UInt64(0xcbf2_9ce4_8422_2325)) {
            ($0 ^ UInt64($1)) &* 0x100_0000_01b3
        }
        return String(hash, radix: 36)
    }

    var response: Response {
        Response(
            status: .ok,
            headers: [
                .contentType: "\(type); charset=utf-8",
                .cacheControl: "public, max-age=31536000, immutable",
            ],
            body: ResponseBody(byteBuffer: ByteBuffer(bytes: bytes))
        )
    }
}
