scrape_configs:
  - job_name: kafka
    static_configs:
      - targets: ["exporter:9308"]
