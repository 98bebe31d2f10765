import Primitives

extension SLATarget {
    /// Reads a target as the settings spell it: `first_response 4h`, or for one priority
    /// `urgent first_response 30m`. Returns nil for other words. A node checks the time.
    public init?(text: String) {
        var words = text.split(separator: " ").map(String.init)
        self.init()
        if words.count == 3 {
            guard let named = Priority(label: words.removeFirst()) else { return nil }
            priority = named
        }
        guard words.count == 2, let named = SLAMetric(label: words[0].replacing("_", with: "-"))
        else { return nil }
        (metric, within) = (named, words[1])
    }

    /// The target as the settings spell it.
    public var text: String {
        [priority.label, metric?.word ?? "", within].filter { !$0.isEmpty }.joined(separator: " ")
    }
}

extension SLAMetric {
    /// The metric as JSON and the settings spell it, such as `first_response`.
    public var word: String { label.replacing("-", with: "_") }
}
