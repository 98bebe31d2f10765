import NIOPosix
import Synchronization

/// Tells a chat's worker when its line has reached the other side.
final class ChatDeliveries: Sendable {
    /// A place where a line shows.
    enum Place: Hashable, Sendable {
        /// The strip of an offer, at any desk.
        case ring
        case desk(Int)
        case frame(Int)
    }

    struct Arrival: Sendable {
        /// The number of the desk or frame.
        let listener: Int
        let event: String
    }

    private struct Key: Hashable {
        let marker: Marker
        let place: Place
    }

    private let expected = Mutex<[Key: AsyncStream<Arrival>.Continuation]>([:])

    /// Runs `send`, and returns once the line has arrived.
    /// - Throws: the error of `send`, or a refusal if the line takes longer than
    ///   `SimulatedBrowsers.timeout`.
    func expect<Sent>(
        _ marker: Marker,
        at place: Place,
        after send: () async throws -> Sent
    ) async throws -> (sent: Sent, arrival: Arrival) {
        let (key, (arrivals, arrived)) = (
            Key(marker: marker, place: place), AsyncStream<Arrival>.makeStream()
        )
        expected.withLock { $0[key] = arrived }
        let timer = MultiThreadedEventLoopGroup.singleton.any()
            .scheduleTask(in: SimulatedBrowsers.timeout) { arrived.finish() }
        defer {
            timer.cancel()
            expected.withLock { $0[key] = nil }
        }
        let sent = try await send()
        for await arrival in arrivals { return (sent, arrival) }
        throw WebConnection.Refusal(
            description: "line \(marker.sequence) of chat \(marker.worker) did not reach \(place)"
        )
    }

    /// Notes the benchmark's lines that an event of a stream holds.
    func take(_ event: String, at place: Place, by listener: Int) {
        for marker in Marker.all(in: event) {
            expected.withLock { $0[Key(marker: marker, place: place)] }?
                .yield(Arrival(listener: listener, event: event))
        }
    }
}

extension Marker {
    /// Returns the markers of the texts that stand in a piece of HTML or JSON.
    static func all(in text: String) -> [Marker] {
        text.utf8.split { $0 == UInt8(ascii: ">") || $0 == UInt8(ascii: "\"") }.compactMap { part in
            // A list's row has the author's name before the text.
            let words = part.split(separator: UInt8(ascii: ":")).last?.drop { $0 == 0x20 }
            guard let words, words.starts(with: "casebench ".utf8) else { return nil }
            return Marker(String(decoding: words, as: UTF8.self))
        }
    }
}
