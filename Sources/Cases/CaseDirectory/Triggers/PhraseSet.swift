/// Finds any number of phrases in a text, as whole words and ignoring case.
///
/// It is an Aho-Corasick automaton over words, so a search takes one pass, whatever the phrases.
/// It uses Unicode's tables, and must therefore never run in replicated apply.
package struct PhraseSet: Sendable {
    private struct Edge: Hashable {
        let node: Int32
        let word: UInt64
    }

    private struct Node {
        /// The node of the longest proper suffix that begins a phrase.
        var fallback: Int32 = 0
        /// The owners of the phrases that end here.
        var owners: [Int] = []
    }

    private var edges: [Edge: Int32] = [:]
    private var nodes = [Node()]

    /// A search reports a phrase by its `owner`. A phrase without words is never found.
    package init(_ phrases: [(text: String, owner: Int)]) {
        var byDepth: [[(edge: Edge, child: Int32)]] = []
        for (text, owner) in phrases {
            var (node, depth): (Int32, Int) = (0, 0)
            Self.forEachWord(in: text) { word in
                let edge = Edge(node: node, word: word)
                if depth == byDepth.count { byDepth.append([]) }
                node = edges[edge] ?? Int32(nodes.count)
                if node == nodes.count {
                    edges[edge] = node
                    nodes.append(Node())
                    byDepth[depth].append((edge, node))
                }
                depth += 1
            }
            if node != 0 { nodes[Int(node)].owners.append(owner) }
        }
        for (edge, child) in byDepth.dropFirst().joined() {
            nodes[Int(child)].fallback = next(after: nodes[Int(edge.node)].fallback, edge.word)
        }
    }

    /// Returns whether the text has a word, so that it can be found as a phrase.
    package static func hasWord(_ text: String) -> Bool {
        var hasWord = false
        forEachWord(in: text) { _ in hasWord = true }
        return hasWord
    }

    /// Calls `found` once for each phrase that one of the texts contains.
    package func search(_ texts: [String], found: (_ owner: Int) -> Void) {
        guard !edges.isEmpty else { return }
        var isReported = [Bool](repeating: false, count: nodes.count)
        for text in texts {
            var node: Int32 = 0
            Self.forEachWord(in: text) { word in
                node = next(after: node, word)
                var suffix = Int(node)
                while suffix != 0, !isReported[suffix] {
                    isReported[suffix] = true
                    for owner in nodes[suffix].owners { found(owner) }
                    suffix = Int(nodes[suffix].fallback)
                }
            }
        }
    }

    private func next(after start: Int32, _ word: UInt64) -> Int32 {
        var node = start
        while true {
            if let child = edges[Edge(node: node, word: word)] { return child }
            guard node != 0 else { return 0 }
            node = nodes[Int(node)].fallback
        }
    }

    /// Passes the FNV-1a hash of each word in lower case. A hash stands for its word: a sender who
    /// computes a collision gains nothing over writing the word.
    private static func forEachWord(in text: String, _ body: (UInt64) -> Void) {
        let empty: UInt64 = 0xCBF2_9CE4_8422_2325
        var hash = empty
        func add(_ value: UInt32) { hash = (hash ^ UInt64(value)) &* 0x100_0000_01B3 }
        func end() {
            if hash != empty { body(hash) }
            hash = empty
        }
        for scalar in text.unicodeScalars {
            switch scalar.value {
            case 0x30...0x39, 0x61...0x7A, 0xDF...0xF6, 0xF8...0xFF: add(scalar.value)
            case 0x41...0x5A, 0xC0...0xD6, 0xD8...0xDE: add(scalar.value | 0x20)
            case ..<0x80: end()
            case 0x3C2: add(0x3C3)  // Greek has two small sigmas for one capital.
            // Thai, Japanese and Chinese put no spaces between words, so each letter counts as one.
            case 0xE00...0xEFF, 0x3040...0x30FF, 0x3400...0x9FFF:
                end()
                add(scalar.value)
                end()
            default:
                let properties = scalar.properties
                switch properties.generalCategory {
                case .uppercaseLetter, .titlecaseLetter:
                    add(properties.lowercaseMapping.unicodeScalars.first?.value ?? scalar.value)
                case .lowercaseLetter, .modifierLetter, .otherLetter, .decimalNumber, .spacingMark,
                    .nonspacingMark:
                    // An emoji's variation selector is a mark too, but no part of the next word.
                    if !properties.isVariationSelector { add(scalar.value) }
                case .format: break  // A soft hyphen is invisible, and does not divide its word.
                default: end()
                }
            }
        }
        end()
    }
}
