import Foundation

/// A CSS selector. libxml2 has only XPath, and the browser tests and style sheets speak CSS.
///
/// It knows `tag`, `*`, `#id`, `.class`, `[name]`, `[name=value]` (also `^=`, `$=`, `*=`), the
/// combinators space, `>` and `+`, lists, `:not()`, `:is()`, `:has()`, `:first-child`, and
/// Playwright's `:has-text()`. Anything else is a mistake in the test, and stops it.
struct Selector {
    private typealias Test = (Element) -> Bool

    let matches: (Element) -> Bool

    init(_ text: String) {
        var parser = Parser(rest: text[...])
        matches = parser.list()
        parser.require(parser.rest.isEmpty)
    }

    private struct Parser {
        var rest: Substring

        mutating func list() -> Test {
            var choices = [chain()]
            while skip(",") { choices.append(chain()) }
            return { [choices] element in choices.contains { $0(element) } }
        }

        func require(_ holds: Bool) { precondition(holds, "unknown selector: \(rest.base)") }

        private mutating func chain() -> Test {
            var test = compound()
            while let next = rest.first, next != ",", next != ")" {
                let (isChild, isSibling) = (skip(">"), skip("+"))
                let (left, right) = (test, compound())
                test = { element in
                    guard right(element), let near = isSibling ? element.previous : element.parent
                    else { return false }
                    if isChild || isSibling { return left(near) }
                    return sequence(first: near) { $0.parent }.contains(where: left)
                }
            }
            return test
        }

        private mutating func compound() -> Test {
            var tests: [Test] = []
            _ = skip(" ")
            while let next = rest.first, !" >+,)".contains(next) { tests.append(simple()) }
            _ = skip(" ")
            require(!tests.isEmpty)
            return { [tests] element in tests.allSatisfy { $0(element) } }
        }

        private mutating func simple() -> Test {
            if skip("*") { return { _ in true } }
            if skip("[") { return attribute() }
            if skip(":") { return pseudoClass() }
            let (isID, isClass, name) = (skip("#"), skip("."), word())
            if isID { return { $0["id"] == name } }
            if isClass {
                return { $0["class"]?.components(separatedBy: " ").contains(name) == true }
            }
            return { $0.tag == name }
        }

        private mutating func attribute() -> Test {
            let name = word()
            if skip("]") { return { $0[name] != nil } }
            let (begins, ends, contains) = (skip("^"), skip("$"), skip("*"))
            require(skip("="))
            let value = argument(until: "]")
            if begins { return { $0[name]?.hasPrefix(value) == true } }
            if ends { return { $0[name]?.hasSuffix(value) == true } }
            if contains { return { $0[name]?.contains(value) == true } }
            return { $0[name] == value }
        }

        private mutating func pseudoClass() -> Test {
            if skip("first-child") { return { $0.previous == nil } }
            if skip("has-text(") {
                let words = argument(until: ")")
                return { $0.text.contains(words) }
            }
            let name = word()
            require(["not", "is", "has"].contains(name) && skip("("))
            let inner = list()
            require(skip(")"))
            if name == "has" { return { $0.all("*").contains(where: inner) } }
            return { inner($0) == (name == "is") }
        }

        private mutating func argument(until end: Character) -> String {
            let isQuoted = skip("'")
            let value = take { $0 != (isQuoted ? "'" : end) }
            require(skip(isQuoted ? "'\(end)" : "\(end)"))
            return value
        }

        private mutating func word() -> String {
            let word = take { $0.isLetter || $0.isNumber || $0 == "-" || $0 == "_" }
            require(!word.isEmpty)
            return word
        }

        private mutating func take(while holds: (Character) -> Bool) -> String {
            let taken = rest.prefix(while: holds)
            rest = rest[taken.endIndex...]
            return String(taken)
        }

        private mutating func skip(_ text: String) -> Bool {
            guard rest.hasPrefix(text) else { return false }
            rest = rest.dropFirst(text.count)
            return true
        }
    }
}
