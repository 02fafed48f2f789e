x-common: &common
  KAFKA_CFG_PROCESS_ROLES: broker,controller
  KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
  KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@a:9093,2@b:9093
services:
  a: {image: "acme/queue:1", environment: {<<: *common, KAFKA_CFG_NODE_ID: 1}}
  b: {image: "acme/queue:1", environment: {<<: *common, KAFKA_CFG_NODE_ID: 2}}
