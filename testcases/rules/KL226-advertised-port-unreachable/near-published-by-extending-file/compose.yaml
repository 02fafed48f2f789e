services:
  bus:
    extends: { file: bus/compose.yaml, service: bus }
    ports: ["29094:9094"]
