import CaseLabels
import Translations

/// A chart's vertical axis. It begins at zero, and has round steps.
struct ChartAxis {
    let unit: MetricUnit
    /// The distance between grid lines.
    let step: Double
    /// The value of the highest grid line.
    let top: Double
    /// The seconds in the unit that labels a time axis. 1 for other axes.
    private let scale: Double

    init(_ unit: MetricUnit, highest: Double) {
        self.unit = unit
        let scales: [Double] = unit == .seconds ? [86_400, 3_600, 60] : []
        scale = scales.first { highest > 2 * $0 } ?? 1
        switch unit {
        case .percent: (step, top) = (25, 100)
        case .rating: (step, top) = (1, 5)
        case .count, .average, .seconds:
            // The smallest of 1, 2, 5, 10, 20… with which five steps reach the highest value.
            let least = highest / scale / 5
            var power = 1.0
            while least > power * 5 { power *= 10 }
            step = scale * ([power, power * 2].first { $0 >= least } ?? power * 5)
            top = step * max(1, (highest / step).rounded(.up))
        }
    }

    var marks: [Double] { Array(stride(from: 0, through: top, by: step)) }

    func label(_ value: Double, _ t: Language) -> String {
        let number = Int(value / scale)
        return switch (unit, scale) {
        case (.percent, _): t("\(number)%")
        case (.seconds, 86_400): t("\(number) d")
        case (.seconds, 3_600): t("\(number) h")
        case (.seconds, 60): t("\(number) min")
        case (.seconds, _): t("\(number) s")
        default: "\(number)"
        }
    }
}
