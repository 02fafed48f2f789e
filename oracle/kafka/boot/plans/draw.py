"""From a seed to a cluster that works, and one to three edits of it."""

import copy
from random import Random

from shapes import factors

from plans.design import BROKER, COMBINED, CONTROLLER, HOSTS, RELEASES, Design, Listener, Node
from plans.edits import AUTHORIZER, EDITS
from plans.recording import Drawn, difference

# The roles of the nodes, and how often they are drawn.
SHAPES = {
    (COMBINED, COMBINED, COMBINED): 12,
    (COMBINED,): 3,
    (COMBINED, BROKER): 1,
    (CONTROLLER, BROKER, BROKER): 2,
    (CONTROLLER, CONTROLLER, CONTROLLER, BROKER, BROKER): 2,
}


def seed_range(text: str) -> range:
    first, _, last = text.partition("-")
    return range(int(first), int(last or first) + 1)


def draw(seed: int) -> Drawn:
    random = Random(seed)
    before = cluster(random, RELEASES[seed % len(RELEASES)])
    count = random.randint(1, 3)

    after = before
    edits: list[str] = []
    for edit in random.sample(EDITS, len(EDITS)):
        edited = copy.deepcopy(after)
        edit(edited, random)
        if edited.files() != after.files():
            after = edited
            edits.append(edit.__name__.replace("_", " "))
        if len(edits) == count:
            break
    return Drawn(seed, before.release, edits, client=before.client(), files=difference(before.files(), after.files()))


def single_node(release: str) -> Design:
    listener = Listener("CLIENT", 9092)
    return Design(release, [Node(HOSTS[0], 1, COMBINED)], [listener], [Listener("CONTROLLER", 9093)], listener, {})


def cluster(random: Random, release: str) -> Design:
    design = single_node(release)
    [shape] = random.choices(list(SHAPES), list(SHAPES.values()))
    design.nodes = [Node(HOSTS[number], number + 1, roles) for number, roles in enumerate(shape)]
    add_replication(design, random)
    add_listeners(design, random)

    if random.random() < 0.25:
        design.founders = design.having(CONTROLLER)
    if random.random() < 0.15:
        design.directories.append("second")
    if random.random() < 0.15:
        design.settings |= AUTHORIZER
    design.has_client_file = random.random() < 0.5
    return design


def add_replication(design: Design, random: Random) -> None:
    fitting = factors(len(design.having(BROKER)))
    design.broker_settings = {key: value for key, value in fitting.items() if key.startswith(("offsets", "trans"))}
    # The others keep Kafka's default of one replica.
    if random.random() < 0.9:
        design.settings = {key: fitting[key] for key in ("default.replication.factor", "min.insync.replicas")}


def add_listeners(design: Design, random: Random) -> None:
    if random.random() < 0.7:
        design.inter_broker = Listener("INTERNAL", 9094)
        design.broker_listeners.append(design.inter_broker)
    if random.random() < 0.25:
        design.broker_listeners.append(Listener("SPARE", 9095))
    if random.random() < 0.15:
        design.controller_listeners.append(Listener("STANDBY", 9096))

    [protocol] = random.choices(["PLAINTEXT", "SASL_PLAINTEXT", "SSL"], [5, 4, 1])
    for listener in design.listeners():
        if random.random() < 0.75:
            listener.protocol = protocol
    if random.random() < 0.25:
        design.broker_listeners[0].mechanisms = ["SCRAM-SHA-256"]
