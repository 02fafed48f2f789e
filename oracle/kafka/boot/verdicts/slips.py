"""Slips that people make. None says what Kafka makes of it, only whether the files can tell.

No slip may leave a listener without a host, or name an address outside the loopback network.
"""

import re
from collections.abc import Callable

from case import CLUSTER_ID
from plans.design import BROKER, COMBINED, CONTROLLER

from verdicts.draft import Draft, Host, need

VOTERS = "controller.quorum.voters"
BOOTSTRAP = "controller.quorum.bootstrap.servers"
ADVERTISED = "advertised.listeners"
PROTOCOLS = "listener.security.protocol.map"
OFFSETS_FACTOR = "offsets.topic.replication.factor"

LEADER = "it depends on which controller leads"
RACE = "it depends on which of two nodes with one id comes first"
VOTER_NAME = "the files do not say whether the name of a voter can be resolved"
ADVERTISED_NAME = "the files do not say whether an advertised name can be resolved"
CLIENT = "it depends on the machine that the client runs on"
ASKED = "it depends on which broker is asked to create the offsets topic"
ONLY_ABOUT_CLIENTS = {ADVERTISED_NAME, CLIENT, ASKED}

Slip = Callable[[Draft], None]
SLIPS: list[Slip] = []


def slip(function: Slip) -> Slip:
    SLIPS.append(function)
    return function


def depends_on_leader(draft: Draft) -> None:
    if len(draft.controllers) > 1:
        draft.undecided.append(LEADER)


def readdress_voter(hosts: list[Host], voter: Host, address: str) -> None:
    for host in hosts:
        host.replace(VOTERS, voter.voter(), f"{voter.id}@{address}")


def set_first_voters(host: Host, option: str) -> None:
    host.format_options = re.sub(r"--initial-controllers \S+", option, host.format_options).strip()


# Ids


@slip
def two_brokers_with_one_id(draft: Draft) -> None:
    first, second = draft.two(draft.pure_brokers)
    second.settings["node.id"] = first.id


@slip
def two_controllers_with_one_id(draft: Draft) -> None:
    first, second = draft.two(draft.controllers)
    second.settings["node.id"] = first.id
    if len(draft.controllers) > 2:
        draft.undecided.append(RACE)


@slip
def broker_with_the_id_of_a_controller(draft: Draft) -> None:
    draft.one(draft.pure_brokers).settings["node.id"] = draft.one(draft.controllers).id
    if draft.is_dynamic:
        depends_on_leader(draft)


@slip
def controller_id_that_no_voter_has(draft: Draft) -> None:
    draft.one(draft.controllers).settings["node.id"] = 7


@slip
def no_node_id(draft: Draft) -> None:
    draft.one(draft.hosts).settings["node.id"] = None


@slip
def leftover_broker_id(draft: Draft) -> None:
    draft.one(draft.brokers).settings["broker.id"] = 0


@slip
def another_cluster_id_on_a_controller(draft: Draft) -> None:
    need(len(draft.hosts) > 1)
    draft.one(draft.controllers).replace_everywhere(CLUSTER_ID, "Zk3vT8LwQ1u6dHc9xPa2Ng")


@slip
def another_cluster_id_on_a_broker(draft: Draft) -> None:
    draft.one(draft.pure_brokers).replace_everywhere(CLUSTER_ID, "b7WqE0sYRmKf4JtUo5Vn8A")


@slip
def a_cluster_id_for_each_node(draft: Draft) -> None:
    need(len(draft.hosts) > 1)
    for host in draft.hosts:
        host.replace_everywhere(CLUSTER_ID, f"h{host.id}Gd5RcXS9yLm2Bw7eKt0Q")


@slip
def a_name_as_cluster_id(draft: Draft) -> None:
    for host in draft.hosts:
        host.replace_everywhere(CLUSTER_ID, "orders-cluster")


# Static quorums


@slip
def each_controller_lists_only_itself(draft: Draft) -> None:
    need(not draft.is_dynamic and len(draft.controllers) > 1)
    for host in draft.controllers:
        host.settings[VOTERS] = host.voter()


@slip
def one_list_lacks_a_voter(draft: Draft) -> None:
    need(not draft.is_dynamic and len(draft.controllers) > 2)
    host = draft.one(draft.hosts)
    lacking = draft.one([each for each in draft.controllers if each is not host])
    host.settings[VOTERS] = ",".join(each.voter() for each in draft.controllers if each is not lacking)
    depends_on_leader(draft)


@slip
def all_lists_lack_a_voter(draft: Draft) -> None:
    need(not draft.is_dynamic and len(draft.controllers) > 1)
    for host in draft.hosts:
        host.settings[VOTERS] = ",".join(each.voter() for each in draft.controllers[:-1])


@slip
def broker_among_the_voters(draft: Draft) -> None:
    broker, last = draft.one(draft.pure_brokers), draft.controllers[-1]
    for host in draft.hosts:
        host.replace(VOTERS, last.voter(), f"{last.voter()},{broker.voter()}")


@slip
def voter_without_an_id(draft: Draft) -> None:
    for host in draft.one_or_all(draft.hosts):
        host.replace(VOTERS, "1@", "")


@slip
def wrong_voter_id_on_a_broker(draft: Draft) -> None:
    draft.one(draft.pure_brokers).replace(VOTERS, "1@", "0@")
    depends_on_leader(draft)


@slip
def wrong_port_of_one_voter(draft: Draft) -> None:
    voter = draft.one(draft.controllers)
    readdress_voter(draft.one_or_all(draft.hosts), voter, f"{voter.name}:19093")
    depends_on_leader(draft)


@slip
def voters_with_the_client_port(draft: Draft) -> None:
    for host in draft.hosts:
        host.replace(VOTERS, ":9093", ":9092")


@slip
def misspelt_voter_host(draft: Draft) -> None:
    voter = draft.one(draft.controllers)
    readdress_voter(draft.one_or_all(draft.hosts), voter, f"{voter.name.replace('-', '')}:9093")
    draft.undecided.append(VOTER_NAME)


@slip
def voters_on_localhost_on_a_broker(draft: Draft) -> None:
    broker = draft.one(draft.pure_brokers)
    for voter in draft.controllers:
        readdress_voter([broker], voter, "localhost:9093")


@slip
def voter_with_the_host_of_a_broker(draft: Draft) -> None:
    readdress_voter(draft.hosts, draft.one(draft.controllers), f"{draft.one(draft.pure_brokers).name}:9093")
    depends_on_leader(draft)


@slip
def bootstrap_servers_in_a_static_quorum(draft: Draft) -> None:
    need(not draft.is_dynamic)
    servers = ",".join(f"{each.name}:9093" for each in draft.controllers)
    draft.one(draft.pure_brokers).settings |= {VOTERS: None, BOOTSTRAP: servers}


@slip
def voters_in_another_order(draft: Draft) -> None:
    need(not draft.is_dynamic)
    draft.one(draft.hosts).settings[VOTERS] = ", ".join(each.voter() for each in reversed(draft.controllers))


# Dynamic quorums


@slip
def each_controller_standalone(draft: Draft) -> None:
    need(len(draft.controllers) > 1)
    for host in draft.controllers:
        set_first_voters(host, "--standalone")


@slip
def no_initial_controllers_anywhere(draft: Draft) -> None:
    for host in draft.controllers:
        set_first_voters(host, "--no-initial-controllers")


@slip
def format_without_a_quorum_option(draft: Draft) -> None:
    set_first_voters(draft.one(draft.controllers), "")


@slip
def bootstrap_servers_with_the_client_port(draft: Draft) -> None:
    draft.one(draft.pure_brokers).replace(BOOTSTRAP, ":9093", ":9092")


@slip
def voters_on_a_broker_of_a_dynamic_quorum(draft: Draft) -> None:
    need(draft.is_dynamic)
    voters = ",".join(each.voter() for each in draft.controllers)
    broker = draft.one(draft.pure_brokers)
    broker.settings |= {VOTERS: voters, BOOTSTRAP: None}
    broker.replace_everywhere(" --no-initial-controllers", "")


# Roles and listeners


@slip
def wrong_roles(draft: Draft) -> None:
    draft.one(draft.hosts).settings["process.roles"] = draft.random.choice([BROKER, CONTROLLER, COMBINED])


@slip
def no_roles(draft: Draft) -> None:
    draft.one(draft.hosts).settings["process.roles"] = None


@slip
def no_controller_listener_names(draft: Draft) -> None:
    for host in draft.one_or_all(draft.hosts):
        host.settings["controller.listener.names"] = None


@slip
def controller_listener_on_another_port(draft: Draft) -> None:
    need(not draft.is_dynamic)
    hosts = draft.one_or_all(draft.controllers)
    for host in hosts:
        host.replace("listeners", ":9093", ":9095")
    if hosts != draft.controllers:
        depends_on_leader(draft)


@slip
def controller_listeners_on_localhost(draft: Draft) -> None:
    need(not draft.is_dynamic)
    for host in draft.controllers:
        host.replace("listeners", f"{host.name}:9093", "localhost:9093")


@slip
def another_controller_listener_name_on_a_broker(draft: Draft) -> None:
    draft.one(draft.pure_brokers).replace_everywhere("CONTROLLER", "QUORUM")


@slip
def two_listeners_on_one_port(draft: Draft) -> None:
    draft.one(draft.brokers).replace("listeners", ":9094", ":9092")


@slip
def client_listener_on_localhost(draft: Draft) -> None:
    for host in draft.one_or_all(draft.brokers):
        host.replace("listeners", f"{host.name}:9092", "localhost:9092")


@slip
def another_inter_broker_listener_name(draft: Draft) -> None:
    need(len(draft.brokers) > 1)
    draft.one(draft.brokers).replace_everywhere(draft.inter_broker.name, "BROKER")


@slip
def listener_without_a_protocol(draft: Draft) -> None:
    for host in draft.one_or_all(draft.brokers):
        host.replace(PROTOCOLS, "CLIENT:PLAINTEXT,", "")


@slip
def tls_to_the_controllers_on_a_broker(draft: Draft) -> None:
    draft.one(draft.pure_brokers).replace(PROTOCOLS, "CONTROLLER:PLAINTEXT", "CONTROLLER:SSL")


@slip
def unused_protocol(draft: Draft) -> None:
    for host in draft.one_or_all(draft.hosts):
        host.settings[PROTOCOLS] = f"{host.settings[PROTOCOLS]},EXTERNAL:SASL_SSL"


# Advertised addresses


@slip
def localhost_advertised(draft: Draft) -> None:
    for host in draft.brokers:
        for key in "listeners", ADVERTISED:
            host.replace(key, f"{host.name}:9092", "localhost:9092")
    if len(draft.brokers) == 1:
        draft.undecided.append(CLIENT)


@slip
def wildcard_advertised(draft: Draft) -> None:
    for host in draft.one_or_all(draft.brokers):
        host.replace(ADVERTISED, host.name, "0.0.0.0")


@slip
def address_of_another_broker_advertised(draft: Draft) -> None:
    first, second = draft.two(draft.brokers)
    second.replace(ADVERTISED, second.name, first.name)


@slip
def wrong_port_advertised(draft: Draft) -> None:
    for host in draft.one_or_all(draft.brokers):
        host.replace(ADVERTISED, f":{draft.inter_broker.port}", ":29092")


@slip
def misspelt_host_advertised(draft: Draft) -> None:
    draft.one(draft.brokers).replace(ADVERTISED, "kafka-", "kafak-")
    draft.undecided.append(ADVERTISED_NAME)


@slip
def nothing_advertised(draft: Draft) -> None:
    for host in draft.one_or_all(draft.brokers):
        host.settings[ADVERTISED] = None


# Replication


@slip
def offsets_factor_left_out(draft: Draft) -> None:
    for host in draft.brokers:
        host.settings[OFFSETS_FACTOR] = None


@slip
def offsets_factor_above_the_brokers(draft: Draft) -> None:
    hosts = draft.one_or_all(draft.brokers)
    for host in hosts:
        host.settings[OFFSETS_FACTOR] = len(draft.brokers) + 1
    if hosts != draft.brokers:
        draft.undecided.append(ASKED)


@slip
def default_factor_above_the_brokers(draft: Draft) -> None:
    for host in draft.hosts:
        host.settings["default.replication.factor"] = len(draft.brokers) + 1


@slip
def min_isr_above_the_factor(draft: Draft) -> None:
    for host in draft.hosts:
        host.settings["min.insync.replicas"] = len(draft.brokers) + 1


@slip
def min_isr_of_all_brokers(draft: Draft) -> None:
    for host in draft.hosts:
        host.settings["min.insync.replicas"] = len(draft.brokers)


@slip
def transaction_factor_left_out(draft: Draft) -> None:
    for host in draft.brokers:
        host.settings["transaction.state.log.replication.factor"] = None


# Other settings


@slip
def bad_value(draft: Draft) -> None:
    values = {"log.retention.hours": "7d", "num.partitions": "3 # per topic", "auto.create.topics.enable": "yes"}
    key = draft.random.choice(list(values))
    for host in draft.one_or_all(draft.hosts):
        host.settings[key] = values[key]


@slip
def misspelt_key(draft: Draft) -> None:
    for host in draft.one_or_all(draft.hosts):
        host.settings["log.retention.hour"] = 48


@slip
def leftover_zookeeper_setting(draft: Draft) -> None:
    for host in draft.one_or_all(draft.brokers):
        host.settings["zookeeper.connect"] = "zookeeper:2181"
