extension WorkloadKind {
    /// Creates a new workload of this kind.
    func make() -> any Workload {
        switch self {
        case .register: RegisterLoad()
        case .append: AppendLoad()
        case .create: CreateLoad()
        case .lifecycle: LifecycleLoad()
        case .timers: TimerLoad()
        case .feed: FeedLoad()
        }
    }
}
