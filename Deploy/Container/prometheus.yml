# For monitoring.yaml.
rule_files: [alerts.yml]
scrape_configs:
  - job_name: casecluster
    scrape_interval: 10s
    scrape_timeout: 5s
    static_configs:
      - targets: ["node1:7490", "node2:7490", "node3:7490"]
