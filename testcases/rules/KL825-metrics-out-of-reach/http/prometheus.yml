scrape_configs:
  - job_name: kafka
    static_configs:
      - targets: ["kafka:9999"]
