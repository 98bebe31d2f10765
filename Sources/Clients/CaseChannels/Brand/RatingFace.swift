import WebPages

/// The face for a satisfaction rating, in the chat and on the customer's page. Its mouth goes from
/// sad at 1 to glad at 5.
package struct RatingFace: Component {
    private let rating: Int

    package init(_ rating: Int) { self.rating = rating }

    package var html: HTML {
        let (height, bend) = (17.6 - 0.8 * Double(rating), Double(rating - 3) * 2.5)
        let mouth = "M8 \(height)q4 \(bend) 8 0"
        return """
            <svg viewBox="0 0 24 24" aria-hidden="true"><circle cx="12" cy="12" r="11"/>\
            <path d="M9 8.5v1.5M15 8.5v1.5\(mouth)"/></svg>
            """
    }
}
