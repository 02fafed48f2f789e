"""Healthy clusters with messages, the mistakes that they get, and the repairs whose plans are followed."""

import dataclasses
from collections.abc import Callable

from changes.states import DATA, NEW, OLD, voters
from recoveries.broken import Broken
from recoveries.slips import Slip, three
from recoveries.was_healthy import WasHealthy, with_units

from repairs.containers import Containers, History
from repairs.project import Project, healthy

# If an old disk meets a new quorum, the damage depends on timing.
BOOTS_OF_A_RACE = 3


@dataclasses.dataclass(frozen=True)
class Repair:
    slip: Slip
    # Gives the cluster in a network.
    cluster: Callable[[int], Broken]
    boots: int = 1


def with_compose(name: str, before: Project, history: History, boots: int = 1) -> Repair:
    slip = Slip(f"{name}/{before.release}", before.release, before.files(), "", history.repair.files())
    return Repair(slip, lambda network: Containers(slip, history, network), boots)


def undone(name: str, right: Project, wrong: Project, boots: int = 1) -> Repair:
    return with_compose(name, wrong, History((right, wrong), right), boots)


def of_disks(right: Project) -> list[Repair]:
    renamed = right.with_volumes("kafka-data-1", "kafka-data-2", "kafka-data-3")
    in_container = right.with_variables(KAFKA_LOG_DIRS=None)
    with_log_dir, misspelt = (
        in_container.with_variables(KAFKA_LOG_DIR=DATA),
        in_container.with_variables(KAFKA_LOGS_DIR=DATA),
    )
    return [
        undone("volumes put back", right, renamed, BOOTS_OF_A_RACE),
        undone("misspelt log.dir", with_log_dir, misspelt, BOOTS_OF_A_RACE),
        undone("own volume again", right, right.with_volumes("data-1", "data-2", "data-2")),
        with_compose("data copied to a volume", in_container, History((in_container,), right, is_copied=True)),
        with_compose("move onto empty volumes", right, History((right,), renamed)),
    ]


def of_addresses(right: Project) -> list[Repair]:
    misspelt = right.with_variables(KAFKA_CONTROLLER_QUORUM_VOTERS=voters(1, 2, 3).replace("kafka-", "kafka_"))
    on_localhost = right.with_variables(KAFKA_ADVERTISED_LISTENERS="PLAINTEXT://localhost:9092")
    tuned = right.with_variables(KAFKA_NUM_IO_THREADS="3")
    return [
        undone("port published again", right.on_three_hosts(9092, 9093), right.on_three_hosts(9092)),
        undone("voter names corrected", right, misspelt),
        undone("localhost no longer advertised", right, on_localhost),
        with_compose("repair of files that were never deployed", misspelt, History((right,), tuned)),
    ]


def on_hosts(release: str) -> Repair:
    right, elsewhere = (with_units(files, release) for files in (three(), three({"log.dirs": "/var/lib/kafka/other"})))
    slip = Slip(f"log.dirs put back on all hosts/{release}", release, elsewhere, "", right, healthy=right)
    return Repair(slip, lambda network: WasHealthy(slip, network))


REPAIRS = [
    repair
    for release in (OLD, NEW)
    for repair in (*of_disks(healthy(release)), *of_addresses(healthy(release)), on_hosts(release))
]
