import WebPages

/// A 16 by 16 icon, drawn in the colour of the surrounding text.
enum Icon: String, CaseIterable {
    // Channels
    case mail, chat, call, web
    // Case states, each with a distinct shape
    case new, escalated, open, waiting, parked, solved, bin
    // Actions
    case search, plus, down, close, more, back, menu, check, move, up, undo, out, texts, merge,
        block
    // Writing
    case bold, italic, list, numbers, quote, heading, link, image, code, table
    // Navigation
    case filter, inbox, people, clock, dashboard, trend, gear, changes, person, book, at
    // Indicators
    case clip, eye, program, warning, bell, copy, lock

    /// Renders the icon. Without a `label`, screen readers ignore it, so pass one unless adjacent
    /// text has the same meaning.
    func html(_ label: String = "") -> HTML {
        label.isEmpty
            ? #"<i class="i i-\#(rawValue)"></i>"#
            : #"<i class="i i-\#(rawValue)" role="img" aria-label="\#(label)" title="\#(label)"></i>"#
    }

    /// The icons as CSS masks. They are part of the style sheet because the Content Security Policy
    /// forbids inline styles.
    static let styles = allCases.map { icon in
        let begin =
            "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16' fill='none' stroke='%23000' "
            + "stroke-width='1.5' stroke-linecap='round' stroke-linejoin='round'>"
        return
            ".i-\(icon.rawValue){--i:url(\"data:image/svg+xml,\(begin)\(icon.drawing)</svg>\")}\n"
    }.joined()

    private var drawing: String {
        switch self {
        case .clip: line("M11.5 5v5.5a3.5 3.5 0 0 1-7 0V4a2.2 2.2 0 0 1 4.4 0v6.3a1 1 0 0 1-2 0V5")
        case .code: line("M5.5 4.5 2 8l3.5 3.5M10.5 4.5 14 8l-3.5 3.5")
        case .table: line("M2 3h12v10H2zM2 6.5h12M2 9.75h12M8 3v10")
        case .image: line("M2 3h12v10H2zM2.5 11.5 6 8l3 3 2-2 2.5 2.5M10.5 6h.01")
        case .mail: line("M2 4.5h12v8H2zM2.5 5 8 9.2 13.5 5")
        case .chat:
            line(
                "M3 3.5h10a1 1 0 0 1 1 1v6a1 1 0 0 1-1 1H8l-3.5 2.5v-2.5H3a1 1 0 0 1-1-1v-6a1 1 0 0 1 1-1z"
            )
        case .call:
            line(
                "M4 2.5h2l1 3-1.5 1.2a8 8 0 0 0 3.8 3.8L10.5 9l3 1v2a1.5 1.5 0 0 1-1.6 1.5"
                    + "A10.6 10.6 0 0 1 2.5 4.1 1.5 1.5 0 0 1 4 2.5z"
            )
        case .web:
            line(
                "M8 14A6 6 0 1 0 8 2a6 6 0 0 0 0 12zM2 8h12M8 2c2 2 2.4 4 2.4 6S10 12 8 14c-2-2-2.4-4-2.4-6S6 4 8 2"
            )
        case .new: ring(4.5, " fill='%23000' stroke='none'")
        case .escalated: ring(6) + line("M8 11V5.5M5.5 7.7 8 5.2l2.5 2.5")
        case .open:
            ring(4.5) + "<path d='M8 3.5a4.5 4.5 0 0 1 0 9z' fill='%23000' stroke='none'/>"
        case .waiting: ring(4.5)
        case .parked: ring(4.5) + line("M6.8 6.5v3M9.2 6.5v3")
        case .solved: ring(5.5) + line("M5.7 8.2 7.3 9.8 10.4 6.4")
        case .bell:
            line(
                "M8 2.5a4 4 0 0 0-4 4c0 3.5-1.5 4.5-1.5 5h11c0-.5-1.5-1.5-1.5-5a4 4 0 0 0-4-4zM6.8 13.6h2.4"
            )
        case .bin: line("M3 4.5h10M6 4.5V3h4v1.5M4.3 4.5l.6 9h6.2l.6-9M6.8 7v4M9.2 7v4")
        case .block: ring(5.5) + line("M4.1 4.1l7.8 7.8")
        case .search: line("M7 12A5 5 0 1 0 7 2a5 5 0 0 0 0 10zM10.7 10.7 14 14")
        case .plus: line("M8 3v10M3 8h10")
        case .down: line("M4.5 6.5 8 10l3.5-3.5")
        case .close: line("M4 4l8 8M12 4l-8 8")
        case .more: "<path d='M3.5 8h.01M8 8h.01M12.5 8h.01' stroke-width='2'/>"
        case .back: line("M9.5 4.5 6 8l3.5 3.5")
        case .menu: line("M2.5 4.5h11M2.5 8h11M2.5 11.5h11")
        case .check: line("M3 8.5 6.5 12 13 4.5")
        case .move: line("M3 8h9M8.5 4.5 12 8l-3.5 3.5")
        case .up: line("M8 13V3.5M4 7.5l4-4 4 4")
        case .undo: line("M5.5 3 2.5 6l3 3M2.5 6H10a3.5 3.5 0 0 1 0 7H6")
        case .merge: line("M4 2.5V6c0 2 4 2 4 5v2.5M12 2.5V6c0 2-4 2-4 5")
        case .out: line("M9 3H3.5v10H9M6.5 8h7.5M11 5l3 3-3 3")
        case .texts: line("M3 4h10M3 8h10M3 12h6")
        case .bold: line("M5 3h3.5a2.5 2.5 0 0 1 0 5H5zM5 8h4.2a2.5 2.5 0 0 1 0 5H5z")
        case .list: line("M6 4h7.5M6 8h7.5M6 12h7.5M3 4h.01M3 8h.01M3 12h.01")
        case .italic: line("M7 3h5M4 13h5M9.5 3l-3 10")
        case .numbers: line("M7.5 4h6M7.5 8h6M7.5 12h6M2.5 3.3l1-.8v4M2.3 9.8c2-1.5 3 .7 0 3.2h2.4")
        case .quote: line("M3 3v10M6.5 4.5h7M6.5 8h7M6.5 11.5h4")
        case .heading: line("M4 3v10M12 3v10M4 8h8")
        case .link:
            line(
                "M7 9a2.5 2.5 0 0 0 3.6 0l2-2A2.5 2.5 0 0 0 9 3.4l-.6.6"
                    + "M9 7a2.5 2.5 0 0 0-3.6 0l-2 2A2.5 2.5 0 0 0 7 12.6l.6-.6"
            )
        case .filter: line("M2.5 4.5h11M4.5 8h7M6.5 11.5h3")
        case .inbox: line("M2 9l2-5.5h8L14 9v4H2zM2 9h3.5L6.5 11h3L10.5 9H14")
        case .people:
            line(
                "M6 8a2.5 2.5 0 1 0 0-5 2.5 2.5 0 0 0 0 5zM1.5 13a4.5 4.5 0 0 1 9 0M10.5 3.2a2.5 2.5 0 0 1 0 4.6"
                    + "M12.3 9.7A4.5 4.5 0 0 1 14.5 13"
            )
        case .clock: line("M8 14A6 6 0 1 0 8 2a6 6 0 0 0 0 12zM8 4.8V8l2.2 1.5")
        case .dashboard: line("M3 13V8M6.3 13V3M9.7 13V6M13 13V9.5")
        case .trend: line("M2.5 2.5v11h11M5 10l3-3.5 2 2 3.5-4")
        case .gear:
            line(
                "M8 10a2 2 0 1 0 0-4 2 2 0 0 0 0 4zM8 2v1.7M8 12.3V14M2 8h1.7M12.3 8H14M3.8 3.8 5 5M11 11l1.2 1.2"
                    + "M12.2 3.8 11 5M5 11l-1.2 1.2"
            )
        case .changes: line("M6 4h7.5M6 8h7.5M6 12h7.5M3 4h.01M3 8h.01M3 12h.01")
        case .person: line("M8 8a2.7 2.7 0 1 0 0-5.4A2.7 2.7 0 0 0 8 8zM3 13.5a5 5 0 0 1 10 0")
        case .eye:
            line(
                "M1.5 8S4 3.5 8 3.5 14.5 8 14.5 8 12 12.5 8 12.5 1.5 8 1.5 8zM8 9.7a1.7 1.7 0 1 0 0-3.4 1.7 1.7 0 0 0 0 3.4z"
            )
        case .program: line("M8 2.5 9.4 6.6 13.5 8 9.4 9.4 8 13.5 6.6 9.4 2.5 8l4.1-1.4z")
        case .book:
            line(
                "M8 4.5c-1.5-1.2-3.5-1.5-6-1.5v9.5c2.5 0 4.5.3 6 1.5 1.5-1.2 3.5-1.5 6-1.5V3c-2.5 0-4.5.3-6 1.5zV14"
            )
        case .at: ring(2.4) + line("M10.4 5.6v3.2a1.8 1.8 0 0 0 3.6 0V8a6 6 0 1 0-2.4 4.8")
        case .lock: line("M3.5 7.5h9v6h-9zM5.5 7.5V5a2.5 2.5 0 0 1 5 0v2.5")
        case .copy: line("M5.5 5.5h8v8h-8zM10.5 3V2.5h-8v8H3")
        case .warning: line("M8 2.5 14 13H2zM8 6.5v3M8 11.3h.01")
        }
    }

    private func line(_ path: String) -> String { "<path d='\(path)'/>" }

    private func ring(_ radius: Double, _ more: String = "") -> String {
        "<circle cx='8' cy='8' r='\(radius)'\(more)/>"
    }
}
