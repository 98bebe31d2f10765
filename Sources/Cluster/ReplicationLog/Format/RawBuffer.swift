import Glibc

/// Memory that is allocated once and used for many batches or reads.
final class RawBuffer {
    let bytes: UnsafeMutableRawBufferPointer

    /// Allocates `count` zeroed bytes.
    init(count: Int) {
        precondition(count > 0)
        let start = UnsafeMutableRawPointer.allocate(byteCount: count, alignment: 4096)
        memset(start, 0, count)  // `initializeMemory` sets one byte at a time in a debug build.
        bytes = UnsafeMutableRawBufferPointer(start: start, count: count)
    }

    deinit { bytes.deallocate() }

    var count: Int { bytes.count }

    /// Returns a read-only view of a byte range.
    func slice(_ start: Int, _ count: Int) -> UnsafeRawBufferPointer {
        UnsafeRawBufferPointer(rebasing: bytes[start..<start + count])
    }

    /// Returns a writable view of a byte range.
    func region(_ start: Int, _ count: Int) -> UnsafeMutableRawBufferPointer {
        UnsafeMutableRawBufferPointer(rebasing: bytes[start..<start + count])
    }

    func put(_ value: some FixedWidthInteger, at offset: Int) {
        bytes.storeBytes(of: value.littleEndian, toByteOffset: offset, as: type(of: value))
    }

    func put(_ data: [UInt8], at offset: Int) {
        guard !data.isEmpty else { return }
        region(offset, data.count).copyBytes(from: data)
    }

    func clear(_ start: Int, _ count: Int) {
        guard count > 0 else { return }
        region(start, count).initializeMemory(as: UInt8.self, repeating: 0)
    }
}

extension UnsafeRawBufferPointer {
    func word32(at offset: Int) -> UInt32 {
        UInt32(littleEndian: loadUnaligned(fromByteOffset: offset, as: UInt32.self))
    }

    func word64(at offset: Int) -> UInt64 {
        UInt64(littleEndian: loadUnaligned(fromByteOffset: offset, as: UInt64.self))
    }

    func part(_ start: Int, _ count: Int) -> UnsafeRawBufferPointer {
        UnsafeRawBufferPointer(rebasing: self[start..<start + count])
    }

    /// The offset just past the last non-zero byte, or 0 if all bytes are zero.
    var lastUsed: Int {
        var end = count
        while end >= 8, end % 8 == 0, word64(at: end - 8) == 0 { end -= 8 }
        while end > 0, self[end - 1] == 0 {
            end -= 1
            while end >= 8, end % 8 == 0, word64(at: end - 8) == 0 { end -= 8 }
        }
        return end
    }
}
