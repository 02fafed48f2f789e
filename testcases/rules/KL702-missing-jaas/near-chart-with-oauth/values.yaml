image:
  repository: bitnamilegacy/kafka
sasl:
  enabledMechanisms: PLAIN,OAUTHBEARER
  oauthbearer:
    tokenEndpointUrl: https://login.example.org/token
    jwksEndpointUrl: https://login.example.org/keys
    expectedAudience: kafka
