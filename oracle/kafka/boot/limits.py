"""Sizes and times that are accepted, but with which nodes or clients do not work."""

from case import Case, properties
from shapes import one, pair, three, two_brokers

A, B = "kafka-a/server.properties", "kafka-b/server.properties"
PRODUCER = "app/producer.properties"


def large_record(size: int, limit: int, compression: str) -> dict[str, str]:
    """A producer with this limit sends one record. The broker accepts messages of 1 MiB, and requests of 2 MB."""
    settings = {"max.request.size": limit, "compression.type": compression, "record.bytes": size}
    producer = properties({"bootstrap.servers": "kafka-a:9092", **settings})
    return one({"socket.request.max.bytes": 2_000_000}) | {PRODUCER: producer}


CASES = [
    Case(
        "record-above-broker",
        "a record above message.max.bytes",
        large_record(1_500_000, 1_900_000, "none"),
        f"KL401 {PRODUCER}",
        releases=("4.3.1",),
    ),
    Case(
        "record-above-socket",
        "a record above socket.request.max.bytes",
        large_record(3_000_000, 4_000_000, "none"),
        f"KL403 {PRODUCER}",
        releases=("4.3.1",),
    ),
    Case(
        "record-above-socket-compressed",
        "a record that only fits both limits of the broker once it is compressed",
        large_record(3_000_000, 4_000_000, "gzip"),
        releases=("4.3.1",),
    ),
    Case(
        "record-above-producer-compressed",
        "a record that only fits max.request.size once it is compressed",
        large_record(3_000_000, 1_000_000, "gzip"),
        releases=("4.3.1",),
        unseen="it depends on what clients send",
    ),
    Case(
        "heartbeat-slow-session-long",
        "a slow heartbeat, for which the controller waits",
        pair({}, {"broker.session.timeout.ms": 60000}, {"broker.heartbeat.interval.ms": 12000}),
    ),
    Case("requests-small", "requests may have 1000 bytes", one({"socket.request.max.bytes": 1000}), f"KL403 {A}"),
    Case(
        "messages-small",
        "messages may have 50 bytes",
        one({"message.max.bytes": 50}),
        unseen="it depends on what clients send",
    ),
    Case("connections-one", "one connection for each address", one({"max.connections.per.ip": 1}), f"KL321 {A}"),
    Case("connections-few", "ten connections in all", one({"max.connections": 10})),
    Case(
        "fetch-timeout-short",
        "controllers that give up their leader after 50 ms",
        three({"controller.quorum.fetch.timeout.ms": 50}),
        f"KL405 {A}",
    ),
    Case(
        "request-timeout-short",
        "controllers that wait 20 ms for an answer",
        three({"controller.quorum.request.timeout.ms": 20}),
    ),
    Case("lag-time-short", "replicas that may lag by 600 ms", two_brokers({"replica.lag.time.max.ms": 600})),
    Case(
        "group-session-max",
        "no consumer may have the default session",
        one({"group.max.session.timeout.ms": 30000}),
        f"KL412 {A}",
    ),
    Case(
        "group-session-min",
        "a minimum for sessions above the default",
        one({"group.min.session.timeout.ms": 60000}),
        f"KL412 {A}",
    ),
    Case(
        "transaction-max",
        "transactions may take less than the default",
        one({"transaction.max.timeout.ms": 30000}),
        f"KL412 {A}",
    ),
    Case("group-size-one", "groups of a single consumer", one({"group.max.size": 1})),
    Case("idle-short", "connections that are closed after a second", pair({"connections.max.idle.ms": 1000})),
    Case(
        "queue-one",
        "a queue for one request, and one thread",
        one({"queued.max.requests": 1, "num.io.threads": 1, "num.network.threads": 1}),
    ),
]
