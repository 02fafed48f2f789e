"""The Compose projects and their edits."""

from .draw import Design, Option

PROJECT = """==> .env
TAG=<image>
==> kafka.env
CLUSTER_ID=Zk3vQ1mXR0uYb7Tn2cWd5A
<env-file>
<moved-variable>
==> <folder>/log4j2.yaml
Configuration: {status: <mounted-file>}
==> compose.yml
<comment>
name: shop
x-settings: &settings
  KAFKA_PROCESS_ROLES: <roles>
  KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:<controller-port>
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_CONTROLLER_QUORUM_VOTERS: @VOTERS
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: <quotes>
  KAFKA_LOG_DIRS: /var/lib/kafka/data<log-dirs>
  <shared-variable>
volumes: {data-1: {}, data-2: {}, data-3: {}}
services:
  web:
    image: nginx:<neighbour>
  kafka-1:
    image: <registry>apache/kafka:${TAG}
    env_file: kafka.env
    environment:
      <<: *settings
      <variable-order>
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1:9092
      <variable>
      <moved-variable 1>
      <variable-order 1>
    ports: [<ports>]
    volumes:
      <mount-order>
      - <volume>
      - ./<folder>/log4j2.yaml:/etc/logging.yaml:ro
      <mount-order 1>
    healthcheck: {test: <health-test>, interval: <interval>}
    <attach>
    <command>
    <depends>
    <deploy>
    <develop>
    <labels>
    <memory>
    <networks>
    <option>
    <pull>
    <switch>
"""

OTHER = """
  kafka-@N:
    image: apache/kafka:${TAG}
    env_file: kafka.env
    environment:
      <<: *settings
      KAFKA_NODE_ID: @N
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-@N:9092
    volumes: ['data-@N:/var/lib/kafka/data']
"""


def project(size: int) -> str:
    voters = ",".join(f"{n}@kafka-{n}:<controller-port>" for n in range(1, size + 1))
    return PROJECT.replace("@VOTERS", voters) + "".join(OTHER.replace("@N", str(n)) for n in range(2, size + 1))


DATA = "/var/lib/kafka/data"
CLOCK = "- /etc/localtime:/etc/localtime:ro"

OPTIONS: dict[str, list[Option]] = {
    "attach": ["", "attach: false", "attach: true"],
    "command": ["", "command: /etc/kafka/docker/run", "command: [/etc/kafka/docker/run]"],
    "comment": ["", "# reviewed", "x-owner: data"],
    "controller-port": ["9093", "9095"],
    "depends": ["", "depends_on: [web]", "depends_on: {web: {condition: service_started}}"],
    "deploy": ["", "deploy: {replicas: 1}", "deploy: {}", "scale: 1"],
    "develop": ["", "develop: {watch: [{path: ./kafka.env, action: restart}]}"],
    "env-file": ["", "# tuning", "KAFKA_NUM_IO_THREADS=8", "KAFKA_NUM_IO_THREADS=12"],
    "folder": ["config", "logging"],
    "health-test": ["nc -z localhost 9092", "[CMD-SHELL, nc -z localhost 9092]", "[CMD, nc, -z, localhost, '9092']"],
    "image": ["4.1.0", "4.1.1"],
    "interval": ["60s", "1m", "10s"],
    "labels": ["labels: {team: data}", "labels: [team=data]", "labels: {team: shop}"],
    "log-dirs": ["", "/", "/log"],
    "memory": ["mem_limit: 2g", "mem_limit: 2048m", "mem_limit: 3g", "deploy: {resources: {limits: {memory: 2g}}}"],
    "mount-order": [CLOCK, ("", CLOCK)],
    "mounted-file": ["INFO", "WARN"],
    "moved-variable": [
        "KAFKA_NUM_PARTITIONS=3",
        ("KAFKA_NUM_PARTITIONS=3", "KAFKA_NUM_PARTITIONS: 3"),
        ("", "KAFKA_NUM_PARTITIONS: 3"),
    ],
    "neighbour": ["1.27", "1.28"],
    "networks": ["", "networks: [default]", "networks: {default: {}}", "networks: {default: {aliases: [bus]}}"],
    "option": ["", "restart: always", "hostname: kafka-1", "container_name: kafka-1", "x-note: first", "user: '1000'"],
    "ports": [
        "'9092:9092', '9404:9404'",
        "'9404:9404', '9092:9092'",
        "'9092:9092/tcp', '9404:9404'",
        "{target: 9092, published: '9092'}, '9404:9404'",
        "'127.0.0.1:9092:9092', '9404:9404'",
    ],
    "pull": ["", "pull_policy: always"],
    "quotes": ["1", "'1'", "${COPIES:-1}"],
    "registry": ["", "docker.io/"],
    "roles": ["broker,controller", "controller,broker"],
    "shared-variable": ["", "KAFKA_LOG_RETENTION_HOURS: 168", "KAFKA_LOG_RETENTION_MINUTES: 10080"],
    "switch": ["", "privileged: false", "init: false", "tty: true", "cap_add: []"],
    "variable": ["", "KAFKA_NUM_NETWORK_THREADS: 3", "KAFKA_NUM_NETWORK_THREADS: 6", "TZ: UTC"],
    "variable-order": ["KAFKA_HEAP_OPTS: -Xmx1g", ("", "KAFKA_HEAP_OPTS: -Xmx1g")],
    "volume": [
        f"data-1:{DATA}",
        f"data-1:{DATA}:rw",
        f"data-1:{DATA}/",
        f"{{type: volume, source: data-1, target: {DATA}}}",
        f"{{type: volume, source: data-1, target: {DATA}, volume: {{}}}}",
    ],
}

MISTAKES: dict[str, list[Option]] = {
    "depends": ["depends_on: [database]"],
    "interval": ["10"],
    "networks": ["networks: [backend]"],
    "option": ["restart_policy: always"],
    "ports": ["'9092:90920'"],
    "volume": [f"data-9:{DATA}"],
}

DESIGN = Design(
    {"one node": project(1), "three nodes": project(3)},
    OPTIONS,
    MISTAKES,
    traits=[],
    favourites=["memory", "ports", "volume"],
)
