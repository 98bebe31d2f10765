/// Helpers for tests that inspect a disk or corrupt its stored data.
extension SimulatedDisk {
    /// Returns a copy of the disk that contains only the synced data.
    package func durableCopy() -> SimulatedDisk { Self.holding(durableNames.mapValues(\.durable)) }

    private static func holding(_ files: [String: [UInt8]]) -> SimulatedDisk {
        let disk = SimulatedDisk()
        for (path, bytes) in files {
            let twin = Inode()
            twin.durable = bytes
            twin.current = bytes
            disk.names[path] = twin
        }
        disk.durableNames = disk.names
        return disk
    }

    /// Returns a file's current contents.
    package func bytes(_ path: String) -> [UInt8] { names[path]?.current ?? [] }

    /// Flips one bit in the synced data of a file that is not in use.
    package func flipBit(_ bit: Int, ofByte offset: Int, in path: String) {
        guard let inode = names[path], offset < inode.durable.count else { return }
        inode.durable[offset] ^= 1 << UInt8(bit & 7)
        inode.current = inode.durable
    }

    /// Returns a copy of the disk in which all current data is durable.
    package func copy() -> SimulatedDisk { Self.holding(names.mapValues(\.current)) }

    /// Durably replaces a file's contents.
    package func replace(_ path: String, with bytes: [UInt8]) {
        guard let inode = names[path] else { return }
        inode.current = bytes
        inode.durable = bytes
    }

    /// Durably removes a file.
    package func drop(_ path: String) {
        names[path] = nil
        durableNames[path] = nil
    }

    /// Durably renames a file.
    package func move(_ path: String, to newPath: String) {
        names[newPath] = names.removeValue(forKey: path)
        durableNames = names
    }
}
