import Hummingbird
import NIOCore
import Primitives
import Translations

/// HTML markup. Interpolated values are escaped unless they are `HTML` themselves.
///
/// There is no template engine, so that each page is a compiler-checked function of its data.
/// A list of 50 cases renders in 0.25 ms.
package struct HTML: ExpressibleByStringInterpolation, Sendable {
    package private(set) var text: String

    package init(stringLiteral value: String) { text = value }

    package init(stringInterpolation: StringInterpolation) { text = stringInterpolation.text }

    package static let nothing: HTML = ""

    package struct StringInterpolation: StringInterpolationProtocol {
        fileprivate var text = ""

        package init(literalCapacity: Int, interpolationCount: Int) {
            text.reserveCapacity(literalCapacity + interpolationCount * 24)
        }

        package mutating func appendLiteral(_ literal: String) { text += literal }
        package mutating func appendInterpolation(_ markup: HTML) { text += markup.text }
        package mutating func appendInterpolation(_ markup: [HTML]) {
            for part in markup { text += part.text }
        }
        package mutating func appendInterpolation(_ markup: HTML?) { text += markup?.text ?? "" }
        package mutating func appendInterpolation(_ component: some Component) {
            text += component.html.text
        }
        package mutating func appendInterpolation(_ id: CaseID) { text += id.description }
        package mutating func appendInterpolation(_ number: CaseNumber) {
            text += number.description
        }
        package mutating func appendInterpolation(_ number: some BinaryInteger) {
            text += "\(number)"
        }

        package mutating func appendInterpolation(_ value: String) {
            for scalar in GraphemeClusters.shortened(value).unicodeScalars {
                switch scalar {
                case "&": text += "&amp;"
                case "<": text += "&lt;"
                case ">": text += "&gt;"
                case "\"": text += "&quot;"
                case "'": text += "&#39;"
                default: text.unicodeScalars.append(scalar)
                }
            }
        }
    }
}

extension Response {
    /// Creates the response that shows a page.
    package init(_ page: HTML, status: HTTPResponse.Status = .ok) {
        self.init(
            status: status,
            headers: [.contentType: "text/html; charset=utf-8"],
            body: ResponseBody(byteBuffer: ByteBuffer(string: page.text))
        )
    }
}

/// A value that can stand in markup as it is: `"<main>\(table)</main>"`.
package protocol Component {
    var html: HTML { get }
}

extension HTML {
    /// An English sentence with markup among its values. See `Phrase.Literal`.
    package struct Sentence: ExpressibleByStringInterpolation, StringInterpolationProtocol {
        fileprivate var literal: Phrase.Literal = ""

        package init(stringLiteral text: String) { appendLiteral(text) }
        package init(stringInterpolation: Self) { self = stringInterpolation }
        package init(literalCapacity: Int, interpolationCount: Int) {}

        package mutating func appendLiteral(_ text: String) { literal.appendLiteral(text) }
        package mutating func appendInterpolation(_ markup: HTML) {
            literal.appendInterpolation(markup.text)
        }
        package mutating func appendInterpolation(_ text: String) {
            appendInterpolation("\(text)" as HTML)
        }
        package mutating func appendInterpolation(_ number: some BinaryInteger) {
            literal.appendInterpolation(number)
        }
    }
}

extension Language {
    /// Translates a sentence that has markup, such as a time or a link, among its values. The
    /// sentence itself is escaped, so a catalogue can't add markup.
    package func markup(_ sentence: HTML.Sentence) -> HTML {
        let text: HTML = "\(translation(of: sentence.literal.id))"
        return HTML(stringLiteral: Self.fill(text.text, with: sentence.literal.values))
    }
}
