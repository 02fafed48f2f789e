"""From a seed to a cluster with one or two slips."""

import contextlib
from random import Random

from case import RELEASES
from plans.design import BROKER, COMBINED, CONTROLLER, HOSTS, Design, Listener, Node
from plans.draw import add_replication, single_node
from rollout import machine_of

from verdicts.draft import DoesNotFit, Draft, need
from verdicts.recording import Drawn
from verdicts.slips import ONLY_ABOUT_CLIENTS, SLIPS, Slip

# The roles of the nodes, and how often they are drawn. The witness's three partitions cover up to three brokers.
SHAPES = {
    (COMBINED,): 3,
    (COMBINED, COMBINED): 2,
    (COMBINED, BROKER): 4,
    (CONTROLLER, BROKER): 3,
    (COMBINED, COMBINED, COMBINED): 8,
    (CONTROLLER, BROKER, BROKER): 4,
    (CONTROLLER, BROKER, BROKER, BROKER): 1,
    (CONTROLLER, CONTROLLER, CONTROLLER, BROKER): 1,
}


def draw(seed: int) -> Drawn:
    """The slips take turns at being the first, so that a few seeds cover all of them."""
    random = Random(seed)
    first = SLIPS[seed % len(SLIPS)]
    others = [slip for slip in SLIPS if slip is not first]
    more = int(random.random() < 0.35)

    while True:
        draft = Draft(cluster(random), random)
        with contextlib.suppress(DoesNotFit):
            slips = [make(slip, draft) for slip in [first, *random.sample(others, more)]]
            return Drawn(seed, draft.release, slips, sorted(set(draft.undecided)), draft.files())


def drop_irrelevant_reasons(drawn: Drawn) -> None:
    """If the other slip keeps a node out, the verdict does not depend on what clients can do."""
    if drawn.fate and drawn.fate.verdict() in ("fails", "partly"):
        drawn.undecided = [reason for reason in drawn.undecided if reason not in ONLY_ABOUT_CLIENTS]


def cluster(random: Random) -> Design:
    design = single_node(random.choice(RELEASES))
    [shape] = random.choices(list(SHAPES), list(SHAPES.values()))
    design.nodes = [Node(HOSTS[number], number + 1, roles) for number, roles in enumerate(shape)]
    add_replication(design, random)

    if random.random() < 0.5:
        design.inter_broker = Listener("INTERNAL", 9094)
        design.broker_listeners.append(design.inter_broker)
    if random.random() < 0.2:
        design.founders = design.having(CONTROLLER)
    return design


def make(slip: Slip, draft: Draft) -> str:
    """Returns the name of the slip, with the machines whose files it changed."""
    before = draft.files()
    slip(draft)
    changed = {machine_of(path) for path, text in draft.files().items() if text != before[path]}
    need(changed)
    return f"{slip.__name__.replace('_', ' ')} ({', '.join(sorted(changed))})"
