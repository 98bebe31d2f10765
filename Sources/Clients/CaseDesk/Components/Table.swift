import WebPages

/// A table that scrolls sideways in a narrow window.
struct Table: Component {
    struct Column {
        let title: String
        /// True if the cells are aligned at their end, as numbers and buttons are.
        var isNumber = false
        /// True if only screen readers get the title.
        var isTitleHidden = false
    }

    /// The table's name for screen readers.
    let label: String
    let columns: [Column]
    let rows: [[HTML]]
    /// The sentence that stands in place of a table without rows.
    var empty = ""

    var html: HTML {
        guard !rows.isEmpty else {
            return empty.isEmpty ? .nothing : #"<p class="soft">\#(empty)</p>"#
        }
        func alignment(_ column: Column) -> HTML? { column.isNumber ? #" class="number""# : nil }
        let head = columns.map { column -> HTML in
            let title: HTML =
                column.isTitleHidden
                ? #"<span class="unseen">\#(column.title)</span>"# : "\(column.title)"
            return "<th\(alignment(column))>\(title)</th>"
        }
        let body = rows.map { row -> HTML in
            "<tr>\(zip(columns, row).map { "<td\(alignment($0))>\($1)</td>" as HTML })</tr>"
        }
        return """
            <div class="wide" role="group" tabindex="0" aria-label="\(label)"><table><thead><tr>\(head)</tr></thead>\
            <tbody>\(body)</tbody></table></div>
            """
    }
}
