rule_files: [alerts.yml]
scrape_configs:
  - job_name: casecluster
    scrape_interval: 10s
    scrape_timeout: 5s
    static_configs:
      - targets: ["case1:7490", "case2:7490", "case3:7490"]
