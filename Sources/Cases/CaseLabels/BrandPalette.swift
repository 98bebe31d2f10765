import CaseAPI
import Glibc

/// The colors that follow from the brand's, each as `#rrggbb`. Whatever the brand's color is, every
/// text has a contrast of at least 4.5 (WCAG 2, level AA).
package struct BrandPalette: Sendable {
    /// The darkest background of a link on a light page, and the lightest on a dark one.
    private static let lightGround = RGB(0xE6E6E6), darkGround = RGB(0x34363A)
    private static let black = RGB(0), white = RGB(0xFFFFFF)
    private static let contrastMin = 4.5

    /// The brand's own color. It is only ever a background.
    package let color: String
    /// Black or white, for text on `color`.
    package let ink: String
    /// The nearest shade of `color` that is readable on a light page.
    package let textOnLight: String
    /// The nearest tint of `color` that is readable on a dark page.
    package let textOnDark: String

    /// A text that is no color selects the usual one.
    package init(_ text: String) {
        color = Brand.canonicalColor(text) ?? Brand.usualColor
        let own = RGB(Int(color.dropFirst(), radix: 16) ?? 0)
        let isDark = own.contrast(with: Self.white) >= own.contrast(with: Self.black)
        ink = (isDark ? Self.white : Self.black).text
        textOnLight = Self.readable(own, on: Self.lightGround, towards: Self.black).text
        textOnDark = Self.readable(own, on: Self.darkGround, towards: Self.white).text
    }

    /// The custom properties that all public pages' styles build on. A gradient leads towards
    /// `--from-ink`, so that it only adds contrast.
    package var styles: String {
        let away = ink == Self.white.text ? Self.black : Self.white
        return """
            :root{--brand:\(color);--on-brand:\(ink);--from-ink:\(away.text);\
            --brand-text:light-dark(\(textOnLight),\(textOnDark))}

            """
    }

    private static func readable(_ color: RGB, on ground: RGB, towards end: RGB) -> RGB {
        for percent in stride(from: 0, to: 100, by: 2) {
            let mixed = color.mixed(with: end, percent: percent)
            if mixed.contrast(with: ground) >= contrastMin { return mixed }
        }
        return end
    }
}

extension Brand {
    package var palette: BrandPalette { BrandPalette(color) }
}

/// A color in sRGB.
private struct RGB: Sendable {
    /// Red, green and blue, each from 0 to 255.
    private var parts: [Int]

    init(_ value: Int) { parts = [16, 8, 0].map { (value >> $0) & 255 } }

    var text: String { "#" + parts.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined() }

    /// The relative luminance, from 0 to 1.
    var luminance: Double {
        let linear = parts.map { part -> Double in
            let share = Double(part) / 255
            return share <= 0.04045 ? share / 12.92 : pow((share + 0.055) / 1.055, 2.4)
        }
        let (red, green, blue) = (linear[0], linear[1], linear[2])
        return 0.2126 * red + 0.7152 * green + 0.0722 * blue
    }

    /// From 1 to 21.
    func contrast(with other: RGB) -> Double {
        let (own, others) = (luminance + 0.05, other.luminance + 0.05)
        return max(own, others) / min(own, others)
    }

    func mixed(with other: RGB, percent: Int) -> RGB {
        var mixed = self
        for index in parts.indices {
            mixed.parts[index] += (other.parts[index] - parts[index]) * percent / 100
        }
        return mixed
    }
}
