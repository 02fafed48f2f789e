services:
  registry:
    image: acme/consul:1
    environment: {BITNAMI_DEBUG: "true"}
    volumes: ["data:/bitnami/consul"]
volumes: {data: }
