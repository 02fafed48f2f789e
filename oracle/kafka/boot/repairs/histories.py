"""What a healthy cluster on hosts goes through before its change is planned. `before` is the earlier revision of that change."""

import shutil
import time

from changes.voters import FINALIZE
from recoveries.broken import SETTLE

from repairs.hosts import Hosts

FIRST_TWO = ["kafka-a", "kafka-b"]
# More than a healthy cluster has had by the time of the mistake.
ELECTIONS = 6


def never_deployed(_: Hosts) -> None:
    """The cluster still runs with its first files."""


def deployed(cluster: Hosts) -> None:
    cluster.restart_together(cluster.slip.before)


def one_node_fails(cluster: Hosts) -> None:
    cluster.crash_nodes(["kafka-c"])


def all_nodes_fail(cluster: Hosts) -> None:
    cluster.crash_nodes(cluster.nodes)


def deployed_on_third(cluster: Hosts) -> None:
    """After its restart, the node leads no replicated partition, so it looks healthy."""
    cluster.restart_together(cluster.slip.before, ["kafka-c"])


def deployed_on_two(cluster: Hosts) -> None:
    cluster.restart_together(cluster.slip.before, ["kafka-b", "kafka-c"])


def disk_dies(cluster: Hosts) -> None:
    """The node whose directory changes loses its old one."""
    [node] = [node for node in cluster.nodes if len(set(cluster.directories(node))) > 1]
    cluster.crash_nodes([node])
    shutil.rmtree(cluster.directories(node)[0])
    cluster.keep_only_replicated()


def disk_is_given_up(cluster: Hosts) -> None:
    """The node still runs when it gets the empty disk."""
    cluster.keep_only_replicated()


def disk_dies_after_upgrade(cluster: Hosts) -> None:
    """Finalizing makes the quorum dynamic, although its files have a voter list."""
    cluster.command("kafka-a", FINALIZE)
    time.sleep(SETTLE)
    disk_dies(cluster)


def new_quorum(cluster: Hosts) -> None:
    cluster.leave_quorum()
    deployed(cluster)


def new_quorum_with_topics(cluster: Hosts) -> None:
    new_quorum(cluster)
    cluster.write_messages("later")


def new_quorum_of_two(cluster: Hosts) -> None:
    """The third node keeps its directory, and is started twice beside the new quorum."""
    cluster.leave_quorum()
    cluster.halt(cluster.nodes)
    # With a lower epoch, the new quorum would elect the third node, whose log then overwrites its own.
    for _ in range(ELECTIONS):
        cluster.restart_together(cluster.slip.before, FIRST_TWO)
    cluster.topics["payments"] = 2
    cluster.write_messages("later")
    for _ in range(2):
        cluster.restart_together(cluster.slip.before, ["kafka-c"])
    cluster.earlier_messages = {one for one in cluster.earlier_messages if one.startswith("payments/")}


def joins_with_strays(cluster: Hosts, nodes: list[str]) -> None:
    """Without its metadata log, a node follows the new quorum, and puts its earlier partitions aside."""
    cluster.halt(nodes)
    for node in nodes:
        shutil.rmtree(cluster.directories(node)[0] / "__cluster_metadata-0")
    cluster.restart_together(cluster.slip.before, nodes)


def third_node_with_strays(cluster: Hosts) -> None:
    new_quorum_of_two(cluster)
    joins_with_strays(cluster, ["kafka-c"])


def brokers_with_strays(cluster: Hosts) -> None:
    """Only the controllers have got other directories."""
    new_quorum(cluster)
    joins_with_strays(cluster, FIRST_TWO)
    cluster.write_messages("later")


def rolled_out(cluster: Hosts) -> None:
    moved = [node for node in cluster.nodes if cluster.log_dir(node, cluster.slip.before).name != "data"]
    cluster.roll_out(cluster.slip.before, moved, replaces_voters=bool(cluster.slip.added))
    cluster.topics["refunds"] = 3
    cluster.write_messages("later")


def rolled_out_and_stopped(cluster: Hosts) -> None:
    rolled_out(cluster)
    cluster.halt(cluster.nodes)


def copied_while_stopped(cluster: Hosts) -> None:
    cluster.halt(cluster.nodes)
    cluster.copy_to_new_directories()


def copied_while_serving(cluster: Hosts) -> None:
    cluster.copy_to_new_directories()
    cluster.write_messages("later")


def copy_has_run(cluster: Hosts) -> None:
    copied_while_stopped(cluster)
    on_first_disks = cluster.messages()
    cluster.restart_together(cluster.slip.after)
    cluster.write_messages("on-the-copy")
    cluster.acknowledged = {"kafka-a": on_first_disks}
    deployed(cluster)
    cluster.write_messages("later")


def leftover(cluster: Hosts) -> None:
    """A first try at the move was undone, so the new directories have an empty quorum."""
    cluster.restart_together(cluster.slip.after)
    deployed(cluster)


def leftover_with_topics(cluster: Hosts) -> None:
    cluster.leave_quorum()
    on_first_disks = cluster.earlier_messages
    cluster.restart_together(cluster.slip.after)
    cluster.write_messages("left-over")
    cluster.leave_quorum()
    cluster.acknowledged = {"kafka-a": on_first_disks}
    deployed(cluster)
