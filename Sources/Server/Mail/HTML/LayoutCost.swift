/// Decides whether a browser can lay out sanitized HTML without freezing the reader's tab.
package enum LayoutCost {
    /// The maximum nesting depth of elements.
    static let depthMax = 60
    /// The maximum nesting depth of tables. A browser measures a table again for each one around
    /// it. Newsletters use up to ten.
    private static let tableDepthMax = 12
    /// The maximum number of elements, and of pictures among them.
    private static let elementsMax = 12_000
    private static let picturesMax = 300
    /// The maximum number of slots (rows times columns) in all tables. One cell can span thousands.
    private static let slotsMax = 40_000
    /// The maximum size of one block's text outside ASCII. A browser orders the right-to-left runs
    /// of a block in time that grows with the square of their number.
    private static let blockBytesMax = 16 << 10
    private static let blocks: Set = ["div", "li", "td", "th", "pre", "blockquote"]

    private struct Table {
        var rows = 0
        var columns = 0
        var columnsOfRow = 0
        /// The cells that reach into later rows, and push those rows' cells to the side.
        var reaching: [(lastRow: Int, columns: Int)] = []
    }

    /// Whether `html`, which `CleanHTML` has written, is within the limits. Takes linear time.
    package static func isAffordable(_ html: String) -> Bool {
        var tables: [Table] = []
        var (depth, elements, pictures, slots, blockBytes) = (0, 0, 0, 0, 0)
        // The leading empty tag makes the text before the first tag count too.
        for piece in Array("<>\(html)".utf8).split(
            separator: UInt8(ascii: "<"),
            omittingEmptySubsequences: false
        ).dropFirst() {
            let tag = piece.prefix { $0 != UInt8(ascii: ">") }
            let name = String(decoding: tag.prefix { $0 != 32 }, as: UTF8.self)
            if blocks.contains(name) { blockBytes = 0 }
            blockBytes += piece.count { $0 >= 0x80 }
            guard blockBytes <= blockBytesMax else { return false }
            if name.hasPrefix("/") {
                depth -= 1
                if name == "/table", let table = tables.popLast() {
                    slots += table.rows * table.columns
                }
                continue
            }
            elements += 1
            if name == "img" { pictures += 1 } else if name != "br", name != "hr" { depth += 1 }
            if name == "table" { tables.append(Table()) }
            if let last = tables.indices.last { note(name, tag, in: &tables[last]) }
            let open = tables.last.map { $0.rows * $0.columns } ?? 0
            // A cell adds up to three elements at once, and the quoted history one.
            guard depth <= depthMax + 4, tables.count <= tableDepthMax, elements <= elementsMax,
                pictures <= picturesMax, slots + open <= slotsMax
            else { return false }
        }
        return true
    }

    private static func note(_ name: String, _ tag: ArraySlice<UInt8>, in table: inout Table) {
        if name == "tr" {
            table.rows += 1
            table.reaching.removeAll { [row = table.rows] in $0.lastRow < row }
            table.columnsOfRow = table.reaching.reduce(0) { $0 + $1.columns }
        } else if name == "td" || name == "th" {
            let (columns, rows) = (max(1, span("colspan=\"", in: tag)), span("rowspan=\"", in: tag))
            table.columnsOfRow += columns
            table.columns = max(table.columns, table.columnsOfRow)
            // A span of zero reaches to the end of the table.
            if rows != 1 {
                table.reaching.append((rows == 0 ? .max : table.rows + rows - 1, columns))
            }
        }
    }

    private static func span(_ attribute: String, in tag: ArraySlice<UInt8>) -> Int {
        guard tag.count > 2, let range = tag.firstRange(of: Array(attribute.utf8)) else { return 1 }
        let digits = tag[range.upperBound...].prefix(6).prefix(while: ASCII.isDigit)
        return Int(String(decoding: digits, as: UTF8.self)) ?? 1
    }
}
