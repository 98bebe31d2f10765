import CaseLabels
import Foundation
import TestTraits
import Testing

@Suite(.short) struct BrandPaletteTests {
    /// WCAG 2, written apart from the product's.
    private func contrast(_ first: String, _ second: String) -> Double {
        func luminance(_ color: String) -> Double {
            let value = Int(color.dropFirst(), radix: 16) ?? 0
            var sum = 0.05
            for (shift, weight) in [(16, 0.2126), (8, 0.7152), (0, 0.0722)] {
                let part = Double((value >> shift) & 255) / 255
                let linear: Double =
                    part <= 0.04045 ? part / 12.92 : pow((part + 0.055) / 1.055, 2.4)
                sum += weight * linear
            }
            return sum
        }
        let ratio = luminance(first) / luminance(second)
        return max(ratio, 1 / ratio)
    }

    @Test func everyColorGivesReadableTextOnItselfAndOnLightAndDarkPages() {
        let digits = ["0", "3", "5", "7", "9", "c", "f"]
        for red in digits {
            for green in digits {
                for blue in digits {
                    let palette = BrandPalette(red + green + blue)
                    let pairs = [
                        (palette.ink, palette.color), (palette.textOnLight, "#ffffff"),
                        (palette.textOnLight, "#ebebeb"), (palette.textOnDark, "#101113"),
                        (palette.textOnDark, "#34363a"),
                    ]
                    #expect(pairs.allSatisfy { contrast($0.0, $0.1) >= 4.5 }, "\(palette.styles)")
                }
            }
        }
    }

    @Test func aReadableColorStaysAndAnythingElseIsTheUsualOne() {
        #expect(BrandPalette("#0B1F4D").textOnLight == "#0b1f4d")
        #expect(BrandPalette("fd0").textOnDark == "#ffdd00")
        #expect(BrandPalette("#fff;}x").color == "#2257c4")
    }
}
