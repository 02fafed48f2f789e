receivers:
  kafka:
    brokers: ["kafka:9092"]
    logs:
      topic: syslog
exporters:
  debug: {}
service:
  pipelines:
    logs:
      receivers: [kafka]
      exporters: [debug]
