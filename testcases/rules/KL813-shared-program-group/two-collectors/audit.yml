receivers:
  kafka:
    brokers: ["kafka:9092"]
    logs:
      topic: syslog
exporters:
  file:
    path: /audit.json
service:
  pipelines:
    logs:
      receivers: [kafka]
      exporters: [file]
