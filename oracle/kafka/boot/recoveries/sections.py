"""Does what the sections of KL975's page say, when a printed step names one. Their commands come from the page."""

import re

from changes.states import DATA
from changes.voters import KRAFT_VERSION, only
from rollout import Failed

from recoveries.advisor import quoted
from recoveries.broken import server
from recoveries.operator import Operator


def start_real_voters(operator: Operator) -> None:
    text, cluster = operator.advisor.read("Start the real voters"), operator.cluster
    voters = [node for node in cluster.nodes if cluster.has_role(node, "controller")]
    if "bootstrap.servers" in cluster.files[server("kafka-a")]:
        lists = {node: listed_directories(operator, node, text) for node in voters}
        real = lists["kafka-a"]
        cluster.halt([node for node in voters if lists[node] != real and len(lists[node]) == 1])
        voters = [node for node in voters if operator.directory_of(node) in real]

    down = [node for node in voters if cluster.is_down(node)]
    for node in down:
        cluster.command(node, f"cp -R {DATA} voter")
    cluster.resume(down)


def listed_directories(operator: Operator, node: str, text: str) -> list[str]:
    record = operator.cluster.command(node, quoted(text, "dump-log").replace("DIR", DATA))
    return re.findall(r'"voterDirectoryId":"([^"]+)"', record)


def copy_while_cut_off(operator: Operator, nodes: list[str]) -> None:
    operator.advisor.read("Copy from a separate quorum")
    for node in nodes:
        operator.cluster.put(only(node, operator.cluster.slip.before))
        with operator.cluster.cut_off(node):
            operator.cluster.resume([node])
            operator.copy_out([node])
            operator.cluster.halt([node])


def choose_keeper(operator: Operator, keeper: str, copy: str, serving: str) -> None:
    """The steps expect that `keeper` keeps the id, but it is not the one that serves."""
    text = operator.advisor.read("Which node keeps the id")
    if operator.has_older:
        take_id_back(operator, keeper)
        return

    def last_registered(node: str) -> str:
        """The lines of a log start with their time."""
        lines = operator.cluster.log(server(node)).splitlines()
        return max((line for line in lines if quoted(text, "registered") in line), default="")

    if (serving or max(keeper, copy, key=last_registered)) == copy:
        swap_ids(operator, keeper, copy)


def take_id_back(operator: Operator, older: str) -> None:
    cluster = operator.cluster
    cluster.halt([older])
    cluster.command(older, f"cp -R {DATA} older")
    operator.waiting = [older]
    if cluster.slip.writes:
        [election] = [quoted(later) for later in operator.steps if "leader-election" in later]
        operator.try_tool(election)
        operator.copy_out(["kafka-a"])
        operator.only_in_copy = {message for message in operator.copied if "/later-" in message}


def swap_ids(operator: Operator, one: str, other: str) -> None:
    files = operator.files = dict(operator.files)
    for node, number in (one, operator.id_of(other)), (other, operator.id_of(one)):
        files[server(node)] = re.sub(r"node\.id=\d+", f"node.id={number}", files[server(node)])
        for path, text in files.items():
            files[path] = re.sub(rf"\b{number}@kafka-\w", f"{number}@{node}", text)
    operator.steps = operator.advisor.help_again(files)


def empty_newer_voter(operator: Operator, older: str, newer: str) -> None:
    """For initial controllers of a dynamic quorum."""
    text, cluster = operator.advisor.read("Two nodes with one id"), operator.cluster
    if f"{older}:9092 (id:" not in operator.try_tool(quoted(text, "api-versions")):
        raise Failed("the older node does not serve", older)
    operator.note_offsets(text)
    cluster.halt([newer])
    operator.check_topics(text, operator.id_of(older))
    start_voter_empty(operator, newer)


def empty_finalized_voter(operator: Operator, node: str) -> None:
    """Before its steps, the help says to read `kraft.version`, and names this section for level 1."""
    cluster = operator.cluster
    if cluster.command("kafka-a", KRAFT_VERSION).split()[-1] != "1":
        raise Failed("the quorum is static", "")
    if cluster.command(node, quoted(operator.advisor.read("The check for messages"))):
        raise Failed("there are messages", "")
    operator.require_topics()
    cluster.halt([node])
    start_voter_empty(operator, node)


def start_voter_empty(operator: Operator, node: str) -> None:
    """For a dynamic quorum. The node has stopped."""
    text = operator.advisor.read("One node starts empty")
    move_aside(operator, [node], text)
    operator.format(node, text)
    operator.start([node])
    operator.remove_old_directories(text)
    operator.add_controller(node, text)
    operator.steps = []


def start_all_empty(operator: Operator) -> None:
    """For static voters that were never used."""
    text, cluster = operator.advisor.read("All nodes start empty"), operator.cluster
    find = quoted(operator.advisor.read("The check for messages"))
    if any(cluster.command(node, find) for node in cluster.nodes):
        raise Failed("there are messages", "")
    cluster.halt(cluster.nodes)
    move_aside(operator, cluster.nodes, text)
    operator.start(cluster.nodes)
    operator.steps = []


def move_aside(operator: Operator, nodes: list[str], text: str) -> None:
    for node in nodes:
        operator.cluster.command(node, quoted(text, "mkdir").replace("DIR", DATA))
    operator.moved += nodes
