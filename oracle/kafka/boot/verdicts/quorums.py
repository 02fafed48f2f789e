"""From a seed to a dynamic quorum with up to two slips."""

import contextlib
from collections.abc import Callable
from random import Random

from case import RELEASES
from installation import minor
from plans.design import BROKER, COMBINED, CONFIG, CONTROLLER, HOSTS, Design, Node
from plans.draw import add_replication, single_node

from verdicts import quorum_slips as slips
from verdicts.draft import DoesNotFit, Draft, need
from verdicts.draw import make
from verdicts.recording import Drawn
from verdicts.slips import Slip, set_first_voters

# The roles of the nodes, and how often they are drawn.
SHAPES = {
    (COMBINED, COMBINED, COMBINED): 6,
    (CONTROLLER, CONTROLLER, CONTROLLER, BROKER): 3,
}
ADD_CONTROLLER = """\
#!/bin/sh
# Run this once, when the controller has caught up with the leader.
/opt/kafka_2.13-{release}/bin/kafka-metadata-quorum.sh --bootstrap-controller {founder}:9093 \\
    --command-config {config} add-controller
"""

# A way to found a quorum.
Way = Callable[[Design, Random], Draft]


def with_initial_controllers(design: Design, random: Random) -> Draft:
    design.founders = design.having(CONTROLLER)
    return Draft(design, random)


def standalone(design: Design, random: Random) -> Draft:
    design.founders = design.nodes[:1]
    draft = Draft(design, random)
    set_first_voters(draft.founders[0], slips.STANDALONE)
    return draft


def with_add_controller(design: Design, random: Random) -> Draft:
    draft = standalone(design, random)
    for host in draft.joiners:
        host.join_script = ADD_CONTROLLER.format(release=draft.release, founder=draft.founders[0].name, config=CONFIG)
    return draft


def with_auto_join(design: Design, random: Random) -> Draft:
    need(minor(design.release) >= (4, 2))
    draft = standalone(design, random)
    for host in draft.controllers:
        host.settings[slips.AUTO_JOIN] = "true"
    return draft


IN_LISTS: list[Slip] = [
    slips.wrong_id_in_one_list,
    slips.wrong_id_in_all_lists,
    slips.wrong_host_in_one_list,
    slips.misspelt_hosts_in_all_lists,
    slips.only_localhost_in_all_lists,
    slips.wrong_port_in_one_list,
    slips.wrong_port_of_one_voter_in_all_lists,
    slips.client_ports_in_all_lists,
    slips.one_list_forgets_a_node,
    slips.all_lists_forget_a_node,
    slips.wrong_directory_id_in_one_list,
    slips.other_directory_ids_in_each_list,
]
IN_ANY_QUORUM: list[Slip] = [
    slips.founder_with_a_bad_value,
    slips.controllers_bootstrap_from_themselves,
    slips.founder_advertises_a_wrong_port,
]
WITH_JOINERS: list[Slip] = [
    slips.second_standalone,
    slips.bootstrap_servers_with_the_port_of_the_brokers,
    slips.two_joiners_with_one_id,
]
FIRST_SLIPS: dict[Way, list[Slip]] = {
    with_initial_controllers: [*IN_ANY_QUORUM, *IN_LISTS],
    with_add_controller: [
        *IN_ANY_QUORUM,
        *WITH_JOINERS,
        slips.no_founder,
        slips.one_bootstrap_list_without_the_founder,
        slips.joiner_advertises_localhost,
        slips.founder_bound_to_loopback,
        slips.another_cluster_id_on_a_joiner,
    ],
    with_auto_join: [
        *IN_ANY_QUORUM,
        *WITH_JOINERS,
        slips.no_founder,
        slips.all_bootstrap_lists_without_the_founder,
        slips.joiner_advertises_localhost,
        slips.joiner_bound_to_loopback,
        slips.another_cluster_id_on_a_founder,
    ],
}
# None of them dooms each cluster, which would hide what the first slip does.
SECOND_SLIPS: list[Slip] = [
    slips.wrong_port_in_one_list,
    slips.controllers_bootstrap_from_themselves,
    slips.one_bootstrap_list_without_the_founder,
    slips.bootstrap_servers_with_the_port_of_the_brokers,
    slips.joiner_advertises_localhost,
    slips.joiner_bound_to_loopback,
    slips.another_cluster_id_on_a_joiner,
]
TURNS = [(way, first) for way, firsts in FIRST_SLIPS.items() for first in [None, *firsts]]


def draw(seed: int) -> Drawn:
    """Each way takes a turn without a slip, and one with each of its first slips."""
    random = Random(seed)
    way, first = TURNS[seed % len(TURNS)]
    others = [slip for slip in SECOND_SLIPS if slip is not first]
    more = int(random.random() < 0.3)

    while True:
        with contextlib.suppress(DoesNotFit):
            draft = way(cluster(random), random)
            chosen = [first, *random.sample(others, more)] if first else []
            made = [make(slip, draft) for slip in chosen]
            return Drawn(seed, draft.release, made, sorted(set(draft.undecided)), draft.files())


def cluster(random: Random) -> Design:
    design = single_node(random.choice(RELEASES))
    [shape] = random.choices(list(SHAPES), list(SHAPES.values()))
    design.nodes = [Node(HOSTS[number], number + 1, roles) for number, roles in enumerate(shape)]
    add_replication(design, random)
    return design
