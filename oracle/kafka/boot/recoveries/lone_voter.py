"""Follows the sections of KL975's page for a voter that lists only itself. The disks decide which one applies."""

import re

from changes.states import DATA
from rollout import Failed

from recoveries.advisor import quoted
from recoveries.broken import BACKUP, server, until
from recoveries.operator import Operator
from recoveries.sections import copy_while_cut_off

FIRST_SECTION = "A voter that lists only itself"
# The names of topics, by their ids.
Topics = dict[str, str]


def repair(operator: Operator) -> None:
    text, cluster = operator.advisor.read(FIRST_SECTION), operator.cluster
    [lone] = [node for node in cluster.nodes if re.search(r"voters=[^,]+?\n", cluster.files[server(node)])]
    others = [node for node in cluster.nodes if node != lone and cluster.has_role(node, "controller")]
    own = topics_on_disk(operator, lone, text)
    lists = [topics for node in others if (topics := topics_on_disk(operator, node, text))]

    is_majority = 2 * len(lists) > len(others) + 1
    if not is_majority and all(topics.keys() <= own.keys() for topics in lists):
        join_lone_voter(operator, lone, others)
    elif not is_majority or any(topics != lists[0] for topics in lists):
        raise Failed("no row fits", str(lists))
    elif own.keys() <= lists[0].keys() and lone not in cluster.acknowledged:
        rejoin_others(operator, lone, others)
    else:
        copy_and_rejoin(operator, lone, others, own, lists[0])
    operator.steps = []


def topics_on_disk(operator: Operator, node: str, text: str) -> Topics:
    [command] = re.findall(r"```sh\n(.*)\n```", text)
    output = operator.cluster.command(node, command.replace("DIR", DATA))
    return {number: name for name, number in re.findall(r'"name":"([^"]*)","topicId":"([^"]*)"', output)}


def stray_partitions(operator: Operator, node: str) -> list[str]:
    return re.findall(r"(\S+)\.\w+-stray", operator.cluster.command(node, f"ls {DATA}"))


def is_misled(operator: Operator, broker: str, other_voter: str) -> bool:
    """Whether the disk of a broker without the controller role shows that it has followed the lone voter."""
    text = operator.advisor.read(FIRST_SECTION)
    has_other_topics = topics_on_disk(operator, broker, text) != topics_on_disk(operator, other_voter, text)
    return has_other_topics or bool(stray_partitions(operator, broker))


def on_disk(command: str) -> str:
    return command.replace("DIR", DATA).replace("BACKUP", "backup")


def rejoin_others(operator: Operator, lone: str, others: list[str], moves: tuple[str, ...] = ()) -> None:
    """`moves` are further commands for the step that moves the metadata log."""
    text, cluster = operator.advisor.read("The other voters have served the topics"), operator.cluster
    brokers = [node for node in cluster.nodes if not cluster.has_role(node, "controller")]
    cluster.halt([lone])
    misled = [node for node in brokers if is_misled(operator, node, others[0])]
    cluster.halt(misled)
    cluster.resume([node for node in others if cluster.is_down(node)])
    leaders = [[operator.id_of(node)] for node in others]
    describe = quoted(text, "--status")
    if not any(cluster.has_role(node, "broker") for node in others):
        describe = describe.replace("--bootstrap-server kafka-a:9092", f"--bootstrap-controller {others[0]}:9093")

    def without_leader() -> str:
        status = operator.try_tool(describe)
        return "" if re.findall(r"LeaderId:\s+(\d+)", status) in leaders else status or "no answer"

    until("no leader", without_leader)
    for command in quoted(text, "mv "), *moves:
        cluster.command(lone, on_disk(command))
    for node in misled:
        cluster.command(node, on_disk(quoted(text, "mv ")))
        for partition in stray_partitions(operator, node):
            cluster.command(node, on_disk(quoted(text, "mv -T")).replace("TOPIC-PARTITION", partition))
    operator.moved += [lone, *misled]
    operator.start([lone])
    operator.start([node for node in brokers if cluster.is_down(node)])


def join_lone_voter(operator: Operator, lone: str, others: list[str]) -> None:
    text, cluster = operator.advisor.read("Only the lone voter has the topics"), operator.cluster
    cluster.halt(others)
    for node in others:
        cluster.command(node, on_disk(quoted(text, "mv ")))
    if cluster.is_down(lone):
        cluster.resume([lone])

    describe = quoted(text, "--replication").replace("kafka-a", lone)
    for node in others:
        cluster.put({server(node): operator.files[server(node)]})
        cluster.resume([node])
        wait_until_caught_up(operator, node, describe)
    operator.restart(cluster.nodes)


def wait_until_caught_up(operator: Operator, node: str, describe: str) -> None:
    wanted = operator.id_of(node), "0"
    until("does not follow", lambda: "" if wanted in [(row.id, row.lag) for row in operator.rows(describe)] else node)


def copy_and_rejoin(operator: Operator, lone: str, others: list[str], own: Topics, of_others: Topics) -> None:
    text, cluster = operator.advisor.read("Each side has topics of its own"), operator.cluster
    lacking = {name for number, name in own.items() if number not in of_others}
    # A user knows which topics the clients have written to.
    on_both_sides = {message.split("/")[0] for message in cluster.acknowledged[lone]} - lacking
    cluster.halt([lone])
    with cluster.only_topics(lacking | on_both_sides):
        copy_while_cut_off(operator, [lone])

    move = quoted(text, "mv ").replace("PARTITION", "[0-9]")
    rejoin_others(operator, lone, others, tuple(move.replace("TOPIC", name) for name in sorted(on_both_sides)))
    back = {message for message in operator.copied if message.split("/")[0] in lacking}
    with cluster.only_topics(lacking):
        cluster.mirror(BACKUP, "kafka-a", back)
    operator.only_in_copy = (cluster.acknowledged[lone] & operator.copied) - back
