image:
  repository: bitnamilegacy/kafka
sasl:
  client:
    users: [shop, audit]
    passwords: "tulipsinmay;rosesinjune"
