/// A binary heap of events, ordered by simulated time. Events with equal times run in the order in
/// which they were scheduled.
///
/// Events cannot be cancelled, so each event must check whether it still applies when it runs.
struct EventQueue {
    /// The work that an event performs.
    typealias Action = () -> Void

    private struct Event {
        let time: Int64
        let number: UInt64
        let action: Action

        func isBefore(_ other: Event) -> Bool { (time, number) < (other.time, other.number) }
    }

    private var heap: [Event] = []
    private var planned: UInt64 = 0

    /// Schedules an action at `time`, in microseconds.
    mutating func add(at time: Int64, _ action: @escaping Action) {
        planned += 1
        heap.append(Event(time: time, number: planned, action: action))
        var position = heap.count - 1
        while position > 0 {
            let parent = (position - 1) / 2
            guard heap[position].isBefore(heap[parent]) else { break }
            heap.swapAt(position, parent)
            position = parent
        }
    }

    /// Removes and returns the earliest event.
    mutating func next() -> (time: Int64, action: Action)? {
        guard let first = heap.first, let last = heap.popLast() else { return nil }
        guard !heap.isEmpty else { return (first.time, first.action) }
        heap[0] = last
        var position = 0
        while true {
            var smallest = position
            for child in [2 * position + 1, 2 * position + 2] where child < heap.count {
                if heap[child].isBefore(heap[smallest]) { smallest = child }
            }
            guard smallest != position else { break }
            heap.swapAt(position, smallest)
            position = smallest
        }
        return (first.time, first.action)
    }
}
