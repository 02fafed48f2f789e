image:
  repository: bitnamilegacy/kafka
  tag: 3.4.1
sasl:
  enabledMechanisms: PLAIN
