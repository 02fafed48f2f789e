services:
  agent:
    image: otel/opentelemetry-collector:0.115.0
    ports: ['4318:4318']
  store:
    image: grafana/tempo:2.6.1
    ports: ['4318:4318']
