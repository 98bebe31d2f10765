import WebPages

/// A large number with its name and a note. It belongs into a `<dl class="figures">`.
struct MetricTile: Component {
    let title: String
    let value: String
    var note = HTML.nothing
    /// The page or the section behind the number.
    var link: String?
    var isBad = false

    /// Renders a number in a table or a sentence, as a link to its cases if it has one.
    static func number(_ text: String, link: String?) -> HTML {
        guard let link else { return "\(text)" }
        return #"<a class="tally" href="\#(link)">\#(text)</a>"#
    }

    var html: HTML {
        let number: HTML =
            link.map { #"<a href="\#($0)" aria-label="\#(title): \#(value)">\#(value)</a>"# }
            ?? "\(value)"
        return """
            <div><dt>\(title)</dt><dd\(isBad ? #" class="late""# : HTML.nothing)>\(number)</dd><dd class="soft">\(note)</dd></div>
            """
    }
}
