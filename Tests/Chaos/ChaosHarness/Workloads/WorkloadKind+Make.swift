extension WorkloadKind {
    /// Creates a new workload of this kind.
    func make(_ options: ChaosOptions) -> any Workload {
        switch self {
        case .register: RegisterLoad()
        case .append: AppendLoad()
        case .create: CreateLoad(goal: options.cases)
        case .lifecycle: LifecycleLoad()
        case .timers: TimerLoad()
        case .feed: FeedLoad()
        }
    }
}
