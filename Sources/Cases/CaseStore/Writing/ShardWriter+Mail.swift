import CaseModel
import Primitives
import ReplicaStore

/// Tracks outgoing emails to customers and their delivery results.
///
/// Before sending an email, a node must commit the attempt to the Raft log. A former leader cannot
/// commit, so it cannot start sending. Two nodes send the same email only if one crashed or was
/// partitioned during its attempt.
extension ShardWriter {
    /// Queues a delivery for each outgoing email of a command.
    func sendMails(
        of step: CaseStep,
        isAwaited: Bool,
        after count: UInt64
    ) throws(StoreError) {
        let now = memory.state.shardTime
        var number = count
        for event in step.events {
            number += 1
            guard let mail = event.outgoingMail?.mail else { continue }
            for copy in 0...UInt32(mail.allCopies.count) {
                let delivery = OutboxRow(
                    caseID: step.record.id,
                    entry: number,
                    copy: copy,
                    nextAt: copy == 0 ? now : now + StoreLimits.copyDelay,
                    since: now,
                    tries: 0,
                    isAwaited: isAwaited && copy == 0,
                    problem: ""
                )
                try writeRows { tables throws(StoreError) in try tables.deliveries.save(delivery) }
            }
            memory.state.nextDeliveryAt = min(memory.state.nextDeliveryAt ?? now, now)
        }
    }

    /// Grants a delivery attempt if the email is due and no other sender has begun the same
    /// attempt.
    func beginDelivery(
        _ id: CaseID,
        _ entry: UInt64,
        copy: UInt32,
        attempt: UInt32,
        lasting time: TimeSpan
    ) throws(StoreError) -> ShardResult {
        let now = memory.state.shardTime
        guard var delivery = try deliveries.find(id, entry, copy: copy),
            delivery.tries + 1 == attempt, delivery.nextAt <= now
        else { return try answer(false) }
        delivery.tries = attempt
        delivery.nextAt = now + time
        delivery.problem = ""
        try deliveries.save(delivery)
        return try answer(true)
    }

    /// Records the result of a delivery attempt. A success always counts. A failure is ignored if a
    /// newer attempt has begun.
    func endDelivery(
        _ result: DeliveryResult,
        _ changes: inout [FeedItem]
    ) throws(StoreError) -> ShardResult {
        guard
            var delivery = try deliveries.find(result.caseID, result.entry, copy: result.copy)
        else { return try answer(false) }
        var report = DeliveryReport(
            entry: delivery.entry,
            recipient: result.recipient,
            isAwaited: delivery.isAwaited,
            isAnswer: delivery.isAwaited
        )
        let action: CaseAction
        switch result.outcome {
        case .arrived where delivery.copy > 0:
            // Delivery to a CC recipient gets no history entry. The case waits only for delivery to
            // the customer.
            try deliveries.remove(delivery)
            return try answer(true)
        case .arrived: action = .delivered(report)
        case .postponed(let problem, let pause)
        where delivery.since + StoreLimits.deliveryTimeout > memory.state.shardTime + pause:
            guard delivery.tries == result.attempt else { return try answer(false) }
            #if CASECLUSTER_FAULTS
            if DeliberateFault.forgetsPostponedMail.isOn {
                try deliveries.remove(delivery)
                return try answer(true)
            }
            #endif
            delivery.nextAt = memory.state.shardTime + pause
            delivery.problem = problem
            try deliveries.save(delivery)
            return try answer(true)
        case .postponed(let reason, _), .refused(let reason):
            guard delivery.tries == result.attempt else { return try answer(false) }
            report.failure = reason
            action = .deliveryFailed(report)
        }
        try deliveries.remove(delivery)
        let isDone = try executeAsSystem(
            action,
            on: result.caseID,
            salt: result.salt,
            &changes
        )
        return try answer(isDone)
    }

    func allowAutomatic(
        _ address: String,
        perHour limit: UInt32,
        key: String
    ) throws(StoreError) -> ShardResult {
        let now = memory.state.shardTime
        return try answer(
            try AutomaticEmailTable(sql: sql).take(address, key: key, at: now, limit: limit)
        )
    }

    /// Records a refused incoming email. A redelivered email is recorded only once.
    func refuse(_ mail: RejectedEmailRecord, under key: String) throws(StoreError) -> ShardResult {
        let isNew = try RejectedEmailTable(sql: sql).add(
            mail,
            key: key,
            at: memory.state.shardTime,
            index: memory.state.appliedIndex
        )
        return try answer(isNew)
    }

    /// Schedules failed emails for an immediate retry. Attempts in flight are not affected.
    func retryDeliveries(of id: CaseID?, limit: Int) throws(StoreError) -> ShardResult {
        let now = memory.state.shardTime
        let failed = try deliveries.failed(of: id, after: now, limit: limit)
        for var delivery in failed {
            delivery.nextAt = now
            try deliveries.save(delivery)
        }
        memory.state.nextDeliveryAt = try deliveries.first()
        let next = try timers.first()
        return .swept(count: UInt32(failed.count), more: failed.count == limit, nextDueAt: next)
    }

    /// Encodes a yes or no, which `ShardRequest` reads.
    private func answer(_ isYes: Bool) throws(StoreError) -> ShardResult {
        memory.state.nextDeliveryAt = try deliveries.first()
        return .swept(count: isYes ? 1 : 0, more: false, nextDueAt: try timers.first())
    }
}
