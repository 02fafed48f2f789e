services:
  bus:
    extends: { file: parts.yaml, service: bus }
  ui:
    extends: { file: parts.yaml, service: ui }
