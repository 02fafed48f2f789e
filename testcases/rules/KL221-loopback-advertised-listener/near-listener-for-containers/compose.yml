services:
  ui:
    image: obsidiandynamics/kafdrop:4.1.0
    extra_hosts: ["host.docker.internal:host-gateway"]
    environment:
      KAFKA_BROKERCONNECT: host.docker.internal:9094
