# Tests for "promtool test rules", of the alerts that are meant to take longer than Tests/EndToEnd/Operations/test_alerts.py waits.
rule_files: [../../../Deploy/Monitoring/alerts.yml]
evaluation_interval: 10m
tests:
  - interval: 10m
    input_series:
      - {series: 'up{job="casecluster"}', values: 1+0x170}
      - {series: 'casecluster_node_ready{instance="a"}', values: 0+0x170}
      - {series: 'casecluster_node_ready{instance="b"}', values: 0+0x170}
      - {series: 'casecluster_node_drained{instance="b"}', values: 1+0x170}
      - {series: 'casecluster_archive_run_last_finished{job="stuck"}', values: 5+0x170}
      - {series: 'casecluster_archive_run_last_finished{job="sound"}', values: 5+0x150 6+0x19}
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 28h
        exp_samples:
          - {labels: '{alertname="CaseClusterNodeNotReady", instance="a"}', value: 1}
          - {labels: '{alertname="CaseClusterDrainForgotten", instance="b"}', value: 1}
          - {labels: '{alertname="CaseClusterArchiveRunOverdue", job="stuck"}', value: 1}
