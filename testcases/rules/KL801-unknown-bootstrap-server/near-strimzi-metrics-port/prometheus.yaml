apiVersion: v1
kind: ConfigMap
metadata:
  name: prometheus
data:
  prometheus.yml: |
    scrape_configs:
      - job_name: kafka
        static_configs:
          - targets: [bus-kafka-bootstrap:9404]
