/// An English text that is translated later, such as a label in a table.
package struct Phrase: Sendable {
    /// An English text with values, written as a string literal where it is used.
    ///
    /// `Deploy/Scripts/translations` finds the literals in the sources. Their `msgid` has `{1}`,
    /// `{2}` and so on for the interpolations.
    package struct Literal: ExpressibleByStringInterpolation, StringInterpolationProtocol, Sendable
    {
        package private(set) var id = ""
        package private(set) var values: [String] = []

        package init(stringLiteral text: String) { id = text }
        package init(stringInterpolation: Self) { self = stringInterpolation }
        package init(literalCapacity: Int, interpolationCount: Int) {}

        package mutating func appendLiteral(_ text: String) { id += text }

        package mutating func appendInterpolation(_ value: some CustomStringConvertible) {
            values.append(value.description)
            id += "{\(values.count)}"
        }
    }

    let literal: Literal
    let context: String?

    /// A `context` tells apart equal English texts that other languages translate
    /// differently, such as the status and the verb "Open".
    package init(_ literal: Literal, context: String? = nil) {
        self.literal = literal
        self.context = context
    }
}
