receivers:
  kafka:
    logs:
      topic: syslog
exporters:
  debug: {}
service:
  pipelines:
    logs:
      receivers: [kafka]
      exporters: [debug]
