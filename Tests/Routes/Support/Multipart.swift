/// A body of the type `multipart/form-data`.
struct Multipart {
    private static let boundary = "----a-boundary"
    static let headers = ["Content-Type": "multipart/form-data; boundary=\(boundary)"]

    private var parts: [UInt8] = []

    var bytes: [UInt8] { parts + Array("--\(Self.boundary)--\r\n".utf8) }

    mutating func add(_ name: String, _ content: [UInt8], fileName: String? = nil) {
        let file =
            fileName.map { "; filename=\"\($0)\"\r\nContent-Type: application/octet-stream" } ?? ""
        parts +=
            "--\(Self.boundary)\r\nContent-Disposition: form-data; name=\"\(name)\"\(file)\r\n\r\n"
            .utf8
        parts += content
        parts += "\r\n".utf8
    }
}
