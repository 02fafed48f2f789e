receivers:
  otlp:
    protocols:
      grpc:
exporters:
  kafka:
    protocol_version: 2.1.0
    brokers: [kafka:9094]
    auth:
      plain_text:
        username: app
        password: s3cr3tpw
service:
  pipelines:
    traces:
      receivers: [otlp]
      exporters: [kafka]
