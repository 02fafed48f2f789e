image: {repository: bitnamilegacy/kafka}
global: {security: {allowInsecureImages: true}}
overrideConfiguration:
  log.retention.ms: "604_800_000"
