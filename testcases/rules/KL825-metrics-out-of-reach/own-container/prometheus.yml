scrape_configs:
  - job_name: kafka
    static_configs:
      - targets: ["localhost:7071"]
