import CaseModel
import Primitives
import ReplicaStore

/// The content of a part of a stored file, after a check of its digest.
package enum FileContent: Hashable, Sendable {
    case intact([UInt8])
    /// This replica's bytes have changed. Another replica may have the right ones.
    case damaged
    /// The bytes are in the bucket.
    case moved(StoredObject)
    case missing

    /// The bytes, if they are intact.
    package var bytes: [UInt8]? { if case .intact(let bytes) = self { bytes } else { nil } }
    /// The object, if the bytes have moved.
    package var object: StoredObject? { if case .moved(let object) = self { object } else { nil } }
}

extension FilePart {
    /// Returns the digest in a chunk's row. The file's own digest would not do, because a download
    /// reads one chunk at a time. It also covers the row's key.
    static func digest(
        ofChunk bytes: [UInt8],
        _ number: UInt64,
        of file: SHA256Digest
    ) -> SHA256Digest {
        var input = file.bytes
        withUnsafeBytes(of: number.bigEndian) { input.append(contentsOf: $0) }
        input += SHA256Digest(hashing: bytes).bytes
        return SHA256Digest(hashing: input)
    }
}

/// Reads attachments and original messages. SQLite has no checksums, so every read checks a digest.
extension ShardReader {
    /// Reads a part of a stored file. The caller must have checked that the user may see the file.
    package func content(of part: FilePart) throws(StoreError) -> FileContent {
        let found: FileContent?
        switch part {
        case .chunk(let file, let number):
            let select = "SELECT digest, bytes FROM chunks WHERE file = ? AND number = ?"
            found = try sql.first(select, file.bytes, number) { row -> FileContent? in
                let bytes = row.bytes(1)
                let digest = FilePart.digest(ofChunk: bytes, number, of: file)
                return digest.bytes == row.bytes(0) ? .intact(bytes) : .damaged
            }
        case .original(let id, let digest):
            let select = "SELECT message FROM raw WHERE case_id = ? AND digest = ?"
            found = try sql.first(select, id, digest.bytes) { row -> FileContent? in
                let bytes = row.bytes(0)
                return SHA256Digest(hashing: bytes) == digest ? .intact(bytes) : .damaged
            }
        }
        if let found { return found }
        return try ObjectTable(sql: sql).find(part).map(FileContent.moved) ?? .missing
    }

    /// Returns a case's first attachment with this content. Its number in the entry counts from 1.
    package func attachment(
        ofFile digest: [UInt8],
        in id: CaseID
    ) throws(StoreError) -> (name: String, number: Int, entry: UInt64)? {
        var after: UInt64 = 0
        while true {
            let page = try entries(of: id, after: after, limit: .max, includeStaff: true)
            for entry in page {
                let files = entry.event.interaction?.attachments ?? []
                if let index = files.firstIndex(where: { $0.sha256.bytes == digest }) {
                    return (files[index].fileName, index + 1, entry.number)
                }
            }
            guard let last = page.last else { return nil }
            after = last.number
        }
    }

    /// Returns the size of an article's image in bytes, or nil if the file is no such image.
    package func size(ofImage file: SHA256Digest) throws(StoreError) -> Int? {
        let select = "SELECT sum(length(bytes)) \(Self.imageChunks) AND file = ?"
        let size = try sql.first(select, file.bytes) { Int($0.bits(0)) }
        return size == 0 ? nil : size
    }

    /// Returns the bytes of all images of articles. A smaller chunk counts as `chunkBytesMin`.
    package func sizeOfImages(chunkBytesMin: Int) throws(StoreError) -> UInt64 {
        let select = "SELECT sum(max(length(bytes), ?)) \(Self.imageChunks)"
        return try sql.first(select, chunkBytesMin) { $0.bits(0) } ?? 0
    }

    /// Returns all images of articles. `isKept` is false for one that is on its way out.
    package func images() throws(StoreError) -> [(file: SHA256Digest, isKept: Bool)] {
        let select = "SELECT file, at = ? FROM file_uses WHERE case_id = ? ORDER BY file"
        return try sql.all(select, Timestamp.distantFuture, AttachmentTable.imageHolder) {
            (file: try Self.digest($0.bytes(0)), isKept: $0.bits(1) == 1)
        }
    }

    private static let imageChunks =
        "FROM file_uses JOIN chunks USING (file) WHERE case_id = \(AttachmentTable.imageHolder)"

    fileprivate func damagedParts() throws(StoreError) -> [FilePart] {
        var parts: [FilePart] = []
        let chunks = try sql.statement("SELECT file, number, digest, bytes FROM chunks")
        defer { chunks.reset() }
        while parts.count < StoreLimits.damagedPartsMax, try chunks.step() {
            let (file, number) = (try Self.digest(chunks.bytes(0)), chunks.bits(1))
            let digest = FilePart.digest(ofChunk: chunks.bytes(3), number, of: file)
            if digest.bytes != chunks.bytes(2) { parts.append(.chunk(file: file, number: number)) }
        }
        let originals = try sql.statement("SELECT case_id, digest, message FROM raw")
        defer { originals.reset() }
        while parts.count < StoreLimits.damagedPartsMax, try originals.step() {
            let digest = try Self.digest(originals.bytes(1))
            guard SHA256Digest(hashing: originals.bytes(2)) != digest else { continue }
            parts.append(.original(caseID: try originals.caseID(0), digest: digest))
        }
        return parts
    }

    static func digest(_ bytes: [UInt8]) throws(StoreError) -> SHA256Digest {
        guard let digest = SHA256Digest(bytes: bytes) else {
            throw .corrupt(detail: "a file's digest has another length")
        }
        return digest
    }

    /// Says where a part's file is, for the operator. It leaves out the file's name, because reports
    /// outlast an erasure, and go to admins who may not read cases.
    package func describe(_ part: FilePart) throws(StoreError) -> String {
        switch part {
        case .original(let id, _): return "an original message of case \(id)"
        case .chunk(let file, _):
            let select = "SELECT case_id FROM file_uses WHERE file = ? AND case_id > 0 ORDER BY 1"
            let cases = try sql.all(select, file.bytes) { try $0.caseID(0) }
            guard let id = cases.first else {
                return try size(ofImage: file) == nil
                    ? "an upload that no case uses" : "the image \(ArticleImage.path(of: file))"
            }
            let place = try attachment(ofFile: file.bytes, in: id)
                .map { "attachment \($0.number) in entry \($0.entry)" }
            let others = cases.count > 1 ? " (and of \(cases.count - 1) more)" : ""
            return "\(place ?? "an attachment") of case \(id)\(others)"
        }
    }
}

extension ShardStore {
    /// Checks the digests of all attachments and original messages. Reads them all, in one snapshot.
    /// - Returns: at most `StoreLimits.damagedPartsMax` parts.
    package func damagedFiles() throws(StoreError) -> [DamagedFile] {
        try file.read(ageMax: file.configuration.snapshotAgeMax) { db throws(StoreError) in
            let reader = ShardReader(db: db)
            var found: [DamagedFile] = []
            for part in try reader.damagedParts() {
                found.append(DamagedFile(part: part, name: try reader.describe(part)))
            }
            return found
        }
    }
}

extension [DamagedFile] {
    /// The files' names in order, once for each file.
    package var names: [String] { Set(map(\.name)).sorted() }
}
