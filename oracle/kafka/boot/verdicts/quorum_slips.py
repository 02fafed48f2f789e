"""Slips in dynamic quorums. The rules at the top of slips.py apply here, too."""

from case import CLUSTER_ID
from plans.design import DIRECTORY_IDS

from verdicts.draft import Draft, Host, need
from verdicts.slips import ADVERTISED, BOOTSTRAP, LEADER, RACE, VOTER_NAME

AUTO_JOIN = "controller.quorum.auto.join.enable"
STANDALONE = "--standalone"
JOINING = "--no-initial-controllers"


def edit_format(hosts: list[Host], old: str, new: str) -> None:
    for host in hosts:
        host.format_options = host.format_options.replace(old, new)


def advertise_controller(host: Host, address: str) -> None:
    others = host.settings.get(ADVERTISED)
    need("CONTROLLER" not in str(others))
    host.settings[ADVERTISED] = f"{others},CONTROLLER://{address}" if others else f"CONTROLLER://{address}"


def bind_to_loopback(host: Host) -> None:
    host.replace("listeners", f"{host.name}:9093", "localhost:9093")


def depends_on_first_leader(draft: Draft) -> None:
    if len(draft.founders) > 1:
        draft.undecided.append(LEADER)


# The lists of --initial-controllers


def wrong_id_in_one_list(draft: Draft) -> None:
    host, voter = draft.two(draft.founders)
    edit_format([host], f"{voter.id}@", "7@")


def wrong_id_in_all_lists(draft: Draft) -> None:
    edit_format(draft.founders, f"{draft.one(draft.founders).id}@", "7@")


def wrong_host_in_one_list(draft: Draft) -> None:
    host, voter = draft.two(draft.founders)
    edit_format([host], f"@{voter.name}:", "@localhost:")


def misspelt_hosts_in_all_lists(draft: Draft) -> None:
    edit_format(draft.founders, "@kafka-", "@kafka")
    draft.undecided.append(VOTER_NAME)


def only_localhost_in_all_lists(draft: Draft) -> None:
    for voter in draft.founders:
        edit_format(draft.founders, f"@{voter.name}:", "@localhost:")


def wrong_port_in_one_list(draft: Draft) -> None:
    host, voter = draft.two(draft.founders)
    edit_format([host], f"{voter.name}:9093", f"{voter.name}:19093")


def wrong_port_of_one_voter_in_all_lists(draft: Draft) -> None:
    voter = draft.one(draft.founders)
    edit_format(draft.founders, f"{voter.name}:9093", f"{voter.name}:19093")


def client_ports_in_all_lists(draft: Draft) -> None:
    edit_format(draft.founders, ":9093", ":9092")


def forget_last_voter(draft: Draft, hosts: list[Host]) -> None:
    last = draft.founders[-1]
    edit_format(hosts, f",{last.voter()}:{DIRECTORY_IDS[last.id - 1]}", "")


def one_list_forgets_a_node(draft: Draft) -> None:
    forget_last_voter(draft, [draft.one(draft.founders[:-1])])


def all_lists_forget_a_node(draft: Draft) -> None:
    forget_last_voter(draft, draft.founders)


def wrong_directory_id_in_one_list(draft: Draft) -> None:
    """In the node's own entry, which gives its directory the id."""
    host = draft.one(draft.founders)
    edit_format([host], DIRECTORY_IDS[host.id - 1], "t8Kc2VbNQe6xLw0ZrYp4Hg")


def other_directory_ids_in_each_list(draft: Draft) -> None:
    """As if `random-uuid` had run on each machine."""
    for host in draft.founders:
        for directory in DIRECTORY_IDS:
            edit_format([host], directory, f"d{host.id}{directory[2:]}")


# Founders


def second_standalone(draft: Draft) -> None:
    edit_format([draft.one(draft.joiners)], JOINING, STANDALONE)


def no_founder(draft: Draft) -> None:
    edit_format(draft.founders, STANDALONE, JOINING)


def founder_with_a_bad_value(draft: Draft) -> None:
    draft.one(draft.founders).settings["log.retention.hours"] = "7d"


# Bootstrap servers


def controllers_bootstrap_from_themselves(draft: Draft) -> None:
    for host in draft.one_or_all(draft.joiners or draft.founders):
        host.settings[BOOTSTRAP] = f"{host.name}:9093"


def leave_out_the_founder(draft: Draft, hosts: list[Host]) -> None:
    need(len(draft.joiners) > 1)
    for host in hosts:
        host.settings[BOOTSTRAP] = ",".join(f"{each.name}:9093" for each in draft.joiners)


def one_bootstrap_list_without_the_founder(draft: Draft) -> None:
    leave_out_the_founder(draft, [draft.one(draft.joiners + draft.pure_brokers)])


def all_bootstrap_lists_without_the_founder(draft: Draft) -> None:
    leave_out_the_founder(draft, draft.hosts)


def bootstrap_servers_with_the_port_of_the_brokers(draft: Draft) -> None:
    for host in draft.one_or_all(draft.joiners + draft.pure_brokers or draft.founders):
        host.replace(BOOTSTRAP, ":9093", ":9092")


# Addresses of controllers


def founder_advertises_a_wrong_port(draft: Draft) -> None:
    host = draft.one(draft.founders)
    advertise_controller(host, f"{host.name}:19093")
    depends_on_first_leader(draft)


def joiner_advertises_localhost(draft: Draft) -> None:
    advertise_controller(draft.one(draft.joiners), "localhost:9093")


def founder_bound_to_loopback(draft: Draft) -> None:
    bind_to_loopback(draft.one(draft.founders))
    depends_on_first_leader(draft)


def joiner_bound_to_loopback(draft: Draft) -> None:
    bind_to_loopback(draft.one(draft.joiners))


# Ids


def two_joiners_with_one_id(draft: Draft) -> None:
    first, second = draft.two(draft.joiners)
    second.settings["node.id"] = first.id
    # With auto join, each of them replaces the other as a voter.
    if AUTO_JOIN in first.settings:
        draft.undecided.append(RACE)


def another_cluster_id_on_a_founder(draft: Draft) -> None:
    edit_format([draft.one(draft.founders)], CLUSTER_ID, "Zk3vT8LwQ1u6dHc9xPa2Ng")


def another_cluster_id_on_a_joiner(draft: Draft) -> None:
    edit_format([draft.one(draft.joiners)], CLUSTER_ID, "b7WqE0sYRmKf4JtUo5Vn8A")
