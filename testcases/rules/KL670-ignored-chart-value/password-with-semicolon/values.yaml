image:
  repository: bitnamilegacy/kafka
sasl:
  client:
    users: [shop, audit]
    passwords: ["tulips;inmay", rosesinjune]
