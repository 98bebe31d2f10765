# Alerts for a Prometheus job named "casecluster" that scrapes every 10 seconds; see README.md.
# critical: customers are affected, or are about to be. warning: it can wait for the morning.
groups:
  - name: casecluster-nodes
    interval: 10s
    rules:
      - alert: CaseClusterDown
        expr: absent(up{job="casecluster"} == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No node answers Prometheus."
          description: Open the desk. If it works, check the scrape job "casecluster" and --operations-listen-host. If not, start the nodes.
          runbook: Deploy/Guide/runbooks/README.md

      - alert: CaseClusterNoQuorum
        expr: count by (job) (max by (job, group) (casecluster_group_leader) == 0)
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} groups have no leader, so their cases can be neither read nor changed."
          description: Bring back a majority of the nodes, or the network between them. Delete no data directory.
          runbook: Deploy/Guide/runbooks/lost-quorum.md

      - alert: CaseClusterNodeDown
        expr: |
          max_over_time(up{job="casecluster"}[1m]) == 0 and max_over_time(scrape_duration_seconds[1m]) < 4
          unless last_over_time(casecluster_node_drained[4h]) == 1
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: "The node at {{ $labels.instance }} is not running."
          description: Read the last lines of its log, and start it. Stop no other node meanwhile.
          runbook: Deploy/Guide/runbooks/lost-node.md

      - alert: CaseClusterNodeSilent
        expr: |
          max_over_time(up{job="casecluster"}[1m]) == 0 and max_over_time(scrape_duration_seconds[1m]) >= 4
          unless last_over_time(casecluster_node_drained[4h]) == 1
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: "The node at {{ $labels.instance }} is frozen, or its machine is unreachable."
          description: Check the machine, its memory and its network. If the process hangs, kill and start it.
          runbook: Deploy/Guide/runbooks/lost-node.md

      - alert: CaseClusterCrashLoop
        expr: changes(process_start_time_seconds{job="casecluster"}[10m]) >= 3
        labels: {severity: warning}
        annotations:
          summary: "The node at {{ $labels.instance }} has restarted {{ $value }} times in ten minutes."
          description: Look up its exit code, and search the kernel's log for the out-of-memory killer.
          runbook: Deploy/Guide/runbooks/README.md

      - alert: CaseClusterPartition
        expr: |
          count by (job, peer) (casecluster_peer_up == 0)
          and on (job, peer) label_replace(casecluster_node_info, "peer", "$1", "node", "(.*)")
        for: 45s
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.peer }} runs, but other nodes can't connect to it."
          description: Check the firewall for its peer port (7410), its address in casectl cluster status, and its certificate.
          runbook: Deploy/Guide/runbooks/new-addresses.md

      - alert: CaseClusterNodeNotReady
        expr: casecluster_node_ready == 0 unless casecluster_node_drained == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The node at {{ $labels.instance }} runs, but is not ready for calls."
          description: Run casenode health on its machine, which prints the reasons.
          runbook: Deploy/Guide/runbooks/README.md

      - alert: CaseClusterDrainForgotten
        expr: casecluster_node_drained == 1
        for: 4h
        labels: {severity: warning}
        annotations:
          summary: "The node at {{ $labels.instance }} has been drained for four hours."
          description: Run casectl node undrain if the maintenance is over.
          runbook: Deploy/Guide/operations/running.md#maintenance

      - alert: CaseClusterClockOff
        expr: abs(casecluster_clock_offset_seconds) > 1 or casecluster_clock_ahead_seconds > 0 or casecluster_clock_behind_seconds > 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} is off by {{ $value | humanizeDuration }}."
          description: Repair the machine's time synchronisation. A single node may wait for casectl clock confirm or refuse.
          runbook: Deploy/Guide/operations/running.md#how-it-fails

      - alert: CaseClusterCertificateExpiring
        expr: casecluster_certificate_left_seconds > 0 < 30 * 86400 < casecluster_certificate_lifetime_seconds / 3
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.file }} on {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."
          description: Get a new certificate from its issuer, and copy it to the node. It needs no restart.
          runbook: Deploy/Guide/runbooks/expired-certificate.md

      - alert: CaseClusterCertificateExpired
        expr: casecluster_certificate_left_seconds <= 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.file }} on {{ $labels.instance }} has expired, so new connections fail."
          description: Get a new certificate from its issuer, and copy it to the node. Restart no node before that.
          runbook: Deploy/Guide/runbooks/expired-certificate.md

  - name: casecluster-capacity
    interval: 10s
    rules:
      - alert: CaseClusterDiskNearlyFull
        expr: casecluster_disk_free_bytes / casecluster_disk_size_bytes < 0.1 unless casecluster_log_full == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} has {{ $value | humanizePercentage }} left."
          description: Enlarge it. The other nodes hold the same data, so check theirs too.
          runbook: Deploy/Guide/runbooks/full-disk.md

      - alert: CaseClusterReplicaDamaged
        expr: max by (job, damaged_node) (casecluster_replicas_damaged) > 0
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.damaged_node }} has a damaged file, or rows that differ from the other replicas."
          description: Run casectl cluster verify, which repairs files. If the problem stays, replace that node before any other.
          runbook: Deploy/Guide/runbooks/corrupted-file.md#damage-on-a-running-node

      - alert: CaseClusterDiskFull
        expr: max_over_time(casecluster_log_full[30s]) == 1
        for: 40s
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full or hangs, so the node takes no writes."
          description: Enlarge it, or remove files outside the data directory. The node resumes by itself.
          runbook: Deploy/Guide/runbooks/full-disk.md

      - alert: CaseClusterDiskSlow
        expr: rate(casecluster_log_sync_seconds_sum[30s]) / rate(casecluster_log_sync_seconds_count[30s]) > 0.1
        for: 50s
        labels: {severity: warning}
        annotations:
          summary: "A sync takes {{ $value | humanizeDuration }} on the disk of {{ $labels.instance }}."
          description: Drain the node. Look for a failing disk, a throttled volume or another busy program.
          runbook: Deploy/Guide/operations/running.md#maintenance

      - alert: CaseClusterOverloaded
        expr: sum by (job) (rate(casecluster_calls_total{code="RESOURCE_EXHAUSTED"}[1m])) > 1
        for: 70s
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} calls a second are told to wait."
          description: Look at casectl cluster top. If the nodes are idle, one caller exceeds staff-rate or requester-rate.
          runbook: Deploy/Guide/operations/sizing.md

      - alert: CaseClusterTokensRefused
        expr: sum by (job) (rate(casecluster_calls_total{code="UNAUTHENTICATED"}[1m])) > 0.2
        for: 70s
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} calls a second have no valid token."
          description: Check in casectl token list and casectl audit list whether a program's token has expired or was revoked.
          runbook: Deploy/Guide/operations/running.md#credentials

  - name: casecluster-email
    interval: 10s
    rules:
      - alert: CaseClusterRelayDown
        expr: |
          sum by (job) (increase(casecluster_email_relay_failures_total[2m])) > 0
          and max by (job) (casecluster_email_oldest_waiting_seconds) > 60
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: "Emails to customers do not leave, because the relay is unreachable or refuses the sign-in."
          description: casectl email list shows the reason. Each email is tried again for two days.
          runbook: Deploy/Guide/mail.md#answers

      - alert: CaseClusterEmailWaiting
        expr: max by (job) (max_over_time(casecluster_email_oldest_waiting_seconds[30s])) > 3600
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "An email to a customer has waited for {{ $value | humanizeDuration }}."
          description: casectl email list shows the reason. Remove the cause, and run casectl email retry.
          runbook: Deploy/Guide/mail.md#answers

      - alert: CaseClusterOutgoingEmailRejected
        expr: |
          sum by (job) (increase(casecluster_emails_total{outcome="rejected"}[15m])) > 4
          > sum by (job) (increase(casecluster_emails_total{outcome="accepted"}[15m])) / 4
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "The relay rejects more than a fifth of the emails to customers for good."
          description: Read the relay's reason in its log or on the cases, which are back with their assignees.
          runbook: Deploy/Guide/mail.md#answers

      - alert: CaseClusterMailboxFailing
        expr: min by (job) (casecluster_mailboxes_failing) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} mailboxes can't be read, so their emails become no cases."
          description: casectl mailbox list shows the reason. After a change of password, connect the mailbox again. Its emails stay in the inbox.
          runbook: Deploy/Guide/mail.md#connecting-a-mailbox

      - alert: CaseClusterWebhookFailing
        expr: min by (job) (casecluster_webhooks_failing) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} webhooks can't deliver their events."
          description: casectl webhook list shows the reason. Failing events wait for the receiver; those that are set aside need casectl webhook resend or skip.
          runbook: Deploy/Guide/webhooks.md#when-the-receiver-fails

      - alert: CaseClusterIncomingEmailRejected
        expr: sum by (job) (increase(casecluster_mailbox_problems_total{kind="rejected"}[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: "An email in a mailbox became no case."
          description: casectl intake rejected shows the reason. The email is in the mailbox's folder Rejected.
          runbook: Deploy/Guide/mail.md#connecting-a-mailbox

  - name: casecluster-cases
    interval: 10s
    rules:
      - alert: CaseClusterCaseUnassigned
        expr: max by (job, queue) (max_over_time(casecluster_case_oldest_unassigned_seconds[30s])) > 3 * 86400
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "A case without an assignee entered the queue {{ $labels.queue }} {{ $value | humanizeDuration }} ago."
          description: Tell the team's supervisor. casectl dashboard says why no agent gets it.
          runbook: Deploy/Guide/assignment.md

      - alert: CaseClusterArchiveRunOverdue
        expr: max by (job) (casecluster_archive_run_last_finished) == max by (job) (casecluster_archive_run_last_finished offset 26h)
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "No archive run has finished for more than a day."
          description: Look at casectl cluster archive-runs, and for a shard without a leader in casectl cluster status.
          runbook: Deploy/Guide/operations/running.md#monitoring

      - alert: CaseClusterRetentionShortened
        expr: |
          min by (job) (casecluster_erase_after_years > 0 and (min_over_time(casecluster_erase_after_years[7d]) == 0
          or max_over_time(casecluster_erase_after_years[7d]) > casecluster_erase_after_years))
        labels: {severity: warning}
        annotations:
          summary: "Cases closed more than {{ $value }} years ago will be erased for good within about a week."
          description: If that is intended, silence this alert. If not, correct the setting erase-after now. casectl audit list says who changed it.
          runbook: Deploy/Guide/operations/running.md#erasing-old-cases

  - name: casecluster-backup
    interval: 10s
    rules:
      - alert: CaseClusterNoBackup
        expr: max by (job) (casecluster_backup_age_seconds) < 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The cluster has no backup."
          description: Run casectl backup create. A restored cluster needs a new one.
          runbook: Deploy/Guide/operations/backup.md#starting-it

      - alert: CaseClusterBackupFailing
        expr: max by (job) (casecluster_backup_age_seconds) > 45 or max by (job) (casecluster_backup_failing) == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "The backup is behind, or a node can't write to it."
          description: casectl backup status names the node and the reason.
          runbook: Deploy/Guide/operations/backup.md#checking-it

      - alert: CaseClusterBackupDrillFailed
        expr: max by (job) (casecluster_backup_drill_failed) == 1
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: "The backup could not be restored in its last drill."
          description: Read the reason in casectl backup status, and repeat casectl backup verify once it is mended.
          runbook: Deploy/Guide/operations/backup.md#checking-it

      - alert: CaseClusterObjectStorageFailing
        expr: max by (job) (casecluster_object_storage_failing) == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "The object storage can't be used, so older attachments can't be opened."
          description: casectl storage status names the reason.
          runbook: Deploy/Guide/operations/object-storage.md#when-the-bucket-fails

      - alert: CaseClusterNotOpened
        expr: min by (job) (casecluster_restored_not_open) == 1
        for: 30m
        labels: {severity: critical}
        annotations:
          summary: "The restored cluster sends no email and fires no timer."
          description: Run casectl cluster open.
          runbook: Deploy/Guide/operations/backup.md#restoring
