#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

// The protocol's times are milliseconds since 1970, and 0 means "not set". Generated/Dates.swift
// offers them as dates.

extension Date {
    package init(milliseconds: Int64) {
        self.init(timeIntervalSince1970: Double(milliseconds) / 1_000)
    }

    /// The nearest millisecond, or the nearest end of the protocol's range.
    package var milliseconds: Int64 {
        let rounded = (timeIntervalSince1970 * 1_000).rounded()
        return Int64(exactly: rounded) ?? (rounded > 0 ? .max : .min)
    }
}

extension Date? {
    package init(milliseconds: Int64) {
        self = milliseconds == 0 ? .none : .some(Date(milliseconds: milliseconds))
    }

    package var milliseconds: Int64 { self?.milliseconds ?? 0 }
}
