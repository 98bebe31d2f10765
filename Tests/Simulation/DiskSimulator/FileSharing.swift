/// The state shared by all connections to one file: SQLite's file locks, and the shared-memory WAL
/// index with its own locks. A crash resets this state.
///
/// The rules follow SQLite's documentation of `xLock` and `xShmLock`. Each lock holder is
/// identified by a number.
package final class FileSharing {
    /// The lock levels, with SQLite's numeric values.
    package enum Level: Int32, Comparable {
        case none = 0
        case shared = 1
        case reserved = 2
        case pending = 3
        case exclusive = 4

        package static func < (left: Level, right: Level) -> Bool { left.rawValue < right.rawValue }
    }

    /// The number of lock slots for `xShmLock`.
    package static let slotCount = 8

    private var levels: [(holder: UInt64, level: Level)] = []
    private var slots = [Slot](repeating: Slot(), count: slotCount)
    private(set) var regions: [UnsafeMutableRawBufferPointer] = []

    private struct Slot {
        var exclusive: UInt64?
        var shared: Set<UInt64> = []
    }

    deinit { for region in regions { region.deallocate() } }

    // MARK: The file's lock

    package func level(of holder: UInt64) -> Level {
        levels.first { $0.holder == holder }?.level ?? .none
    }

    /// Upgrades a holder's lock. Returns false if another holder has a conflicting lock.
    package func lock(_ wanted: Level, by holder: UInt64) -> Bool {
        let own = level(of: holder)
        guard wanted > own else { return true }
        let others = levels.filter { $0.holder != holder }.map(\.level)
        switch wanted {
        case .none: return true
        case .shared:
            guard !others.contains(where: { $0 >= .pending }) else { return false }
            set(.shared, for: holder)
        case .reserved, .pending:
            guard !others.contains(where: { $0 >= .reserved }) else { return false }
            set(wanted, for: holder)
        case .exclusive:
            guard !others.contains(where: { $0 >= .reserved }) else { return false }
            // A pending lock blocks new readers while the existing readers finish.
            set(others.isEmpty ? .exclusive : .pending, for: holder)
            return others.isEmpty
        }
        return true
    }

    /// Downgrades a holder's lock.
    package func unlock(_ wanted: Level, by holder: UInt64) {
        if level(of: holder) > wanted { set(wanted, for: holder) }
    }

    /// Whether any connection holds a reserved or stronger lock.
    package var isReserved: Bool { levels.contains { $0.level >= .reserved } }

    private func set(_ level: Level, for holder: UInt64) {
        levels.removeAll { $0.holder == holder }
        if level > .none { levels.append((holder, level)) }
    }

    // MARK: Shared memory

    /// Returns a shared-memory region. If it does not exist, creates it if `mayExtend` is true and
    /// otherwise returns nil.
    package func region(_ index: Int, bytes: Int, mayExtend: Bool) -> UnsafeMutableRawPointer? {
        while mayExtend, regions.count <= index {
            let fresh = UnsafeMutableRawBufferPointer.allocate(byteCount: bytes, alignment: 16)
            fresh.initializeMemory(as: UInt8.self, repeating: 0)
            regions.append(fresh)
        }
        return index < regions.count ? regions[index].baseAddress : nil
    }

    /// Takes all of SQLite's shared-memory locks (slots) in `range`. Takes none and returns false
    /// if one conflicts with another holder.
    package func lockSlots(_ range: Range<Int>, exclusively: Bool, by holder: UInt64) -> Bool {
        for index in range {
            if let assignee = slots[index].exclusive, assignee != holder { return false }
            if exclusively, slots[index].shared.contains(where: { $0 != holder }) { return false }
        }
        for index in range {
            if exclusively {
                slots[index].exclusive = holder
            } else {
                slots[index].shared.insert(holder)
            }
        }
        return true
    }

    package func unlockSlots(_ range: Range<Int>, by holder: UInt64) {
        for index in range {
            if slots[index].exclusive == holder { slots[index].exclusive = nil }
            slots[index].shared.remove(holder)
        }
    }

    /// Releases all locks of a connection that closes.
    package func leave(_ holder: UInt64) {
        unlockSlots(0..<Self.slotCount, by: holder)
        set(.none, for: holder)
    }
}
