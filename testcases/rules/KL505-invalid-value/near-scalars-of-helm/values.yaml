image: {repository: bitnamilegacy/kafka}
global: {security: {allowInsecureImages: true}}
overrideConfiguration:
  auto.create.topics.enable: off
  log.retention.ms: 604_800_000
  log.segment.bytes: 1e9
  num.io.threads: 0x10
  num.partitions: 0o10
