services:
  shop:
    image: example/shop:2
    extra_hosts: ["host.docker.internal:host-gateway"]
    environment:
      KAFKA_BOOTSTRAP_SERVERS: host.docker.internal:9092
