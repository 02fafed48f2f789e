"""The listeners between brokers and those of the controllers."""

import re
from collections.abc import Callable, Iterable
from typing import NamedTuple

from change import Change, Files, Step
from login import INITIAL, NODE, login
from shapes import Settings

from changes.states import NEW, OLD, cluster, dynamic, formats, single, triple, voters
from changes.voters import FINALIZE, KRAFT_VERSION, QUORUM


class Listener(NamedTuple):
    name: str
    port: int
    protocol: str = "PLAINTEXT"


CLIENTS = Listener("PLAINTEXT", 9092)
BROKERS = Listener("BROKERS", 9091)
CONTROLLER = Listener("CONTROLLER", 9093)
SASL = "SASL_PLAINTEXT"
# What replaces either of them on the safe way: another name, port and protocol.
SECURE = Listener("SECURE", 9094, SASL)


def addresses(listeners: Iterable[Listener]) -> str:
    return ",".join(f"{each.name}://{{host}}:{each.port}" for each in listeners)


def listening(brokers: list[Listener], controllers: list[Listener]) -> Settings:
    """Settings for these listeners, of which the nodes use the first of each kind."""
    every = [CLIENTS, *brokers, *controllers]
    settings: dict[str, object] = {
        "listeners": addresses(every),
        "listener.security.protocol.map": ",".join(f"{each.name}:{each.protocol}" for each in every),
        "inter.broker.listener.name": brokers[0].name,
        "controller.listener.names": ",".join(each.name for each in controllers),
        "controller.quorum.voters": voters(1, 2, 3, port=controllers[0].port),
    }
    for each in every:
        if each.protocol == SASL:
            user = "controller" if each in controllers else "inter.broker"
            settings |= {"sasl.enabled.mechanisms": "PLAIN", f"sasl.mechanism.{user}.protocol": "PLAIN"}
            settings |= login(f'{NODE} user_node="one"', listener=each.name.lower())
    return settings


def between_brokers(*listeners: Listener) -> Files:
    return triple(listening(list(listeners), [CONTROLLER]))


def of_controllers(*listeners: Listener) -> Files:
    return triple(listening([BROKERS], list(listeners)))


def of_dynamic_controllers(*listeners: Listener, initial: Listener = CONTROLLER) -> Files:
    """`initial` is the listener whose port `--initial-controllers` has."""
    files = triple(listening([BROKERS], list(listeners)), dynamic(1, 2, 3, port=listeners[0].port))
    option = INITIAL.strip().replace(f":{CONTROLLER.port}:", f":{initial.port}:")
    return formats(files, f"--ignore-formatted {option}")


def alone(listener: Listener) -> Files:
    return single(listening([BROKERS], [listener]), {"controller.quorum.voters": voters(1, port=listener.port)})


def of_separate_controllers(*listeners: Listener) -> Files:
    """Three controllers and a broker. Each listens only for its own role."""
    settings = listening([BROKERS], list(listeners))
    of_controller = {"listeners": addresses(listeners), "inter.broker.listener.name": None}
    controllers = cluster(settings, of_controller, controllers=(1, 2, 3))
    return controllers | cluster(settings, {"listeners": addresses([CLIENTS, BROKERS])}, brokers=(4,))


def second_controller_listener(
    name: str, release: str, who: str, state: Callable[..., Files], show: str = ""
) -> Change:
    rolls = [Step(state(CONTROLLER, SECURE), "rolling", show=show)]
    rolls += [Step(state(*each), "rolling") for each in ([SECURE, CONTROLLER], [SECURE])]
    return Change(
        name,
        f"{who} get another port and protocol in three rolls (add a listener, switch, remove), and survive a full stop.",
        release,
        state(CONTROLLER),
        [*rolls, Step(state(SECURE), "all")],
    )


def hosts_renamed() -> Change:
    new = triple()
    old = {path: re.sub(r"(kafka-\w):9093", r"\1.old:9093", text) for path, text in new.items()}
    hosts = f"{QUORUM} describe --status | grep '^CurrentVoters' | grep -o 'CONTROLLER://[a-z.-]*' | sort"
    return Change(
        "controller-hosts-after-finalizing",
        "The voters of a finalized quorum get new host names in one roll; the old names only stop working after it.",
        NEW,
        old,
        [
            Step(old, "none", (FINALIZE,), show=f"{KRAFT_VERSION}; {hosts}"),
            Step(new, "rolling", show=hosts),
            Step(new, "all", ("sed -i '/[.]old$/d' ../*/hosts",)),
        ],
    )


START = between_brokers(BROKERS)
MOVED = CONTROLLER._replace(port=9095)
RECORDED = f"{QUORUM} describe --status | grep '^CurrentVoters' | grep -o 'SECURE://[a-z-]*' | sort"

CASES = [
    Change(
        "inter-broker-protocol",
        "The inter-broker listener gets SASL in one rolling restart.",
        NEW,
        START,
        [Step(between_brokers(BROKERS._replace(protocol=SASL)), "rolling")],
    ),
    Change(
        "inter-broker-name",
        "The inter-broker listener gets another name in one rolling restart.",
        OLD,
        START,
        [Step(between_brokers(BROKERS._replace(name="INTERNAL")), "rolling")],
    ),
    Change(
        "inter-broker-port",
        "The inter-broker listener gets another port in one rolling restart.",
        OLD,
        START,
        [Step(between_brokers(BROKERS._replace(port=9095)), "rolling")],
    ),
    Change(
        "inter-broker-in-three-rolls",
        "The brokers get another listener name, port and protocol in three rolling restarts: add, switch, remove.",
        NEW,
        START,
        [Step(between_brokers(*each), "rolling") for each in ([BROKERS, SECURE], [SECURE, BROKERS], [SECURE])],
    ),
    Change(
        "inter-broker-all-stopped",
        "The inter-broker listener gets another name, port and protocol while all nodes are stopped.",
        NEW,
        START,
        [Step(between_brokers(SECURE), "all")],
    ),
    Change(
        "controller-port",
        "Three static voters get another port in one rolling restart.",
        NEW,
        START,
        [Step(of_controllers(MOVED), "rolling")],
    ),
    Change(
        "controller-protocol",
        "The controller listener of three static voters gets SASL in one rolling restart.",
        OLD,
        START,
        [Step(of_controllers(CONTROLLER._replace(protocol=SASL)), "rolling")],
    ),
    Change(
        "controller-name",
        "The controller listener of three static voters gets another name in one rolling restart.",
        OLD,
        START,
        [Step(of_controllers(CONTROLLER._replace(name="QUORUM")), "rolling")],
    ),
    Change(
        "controller-name-dynamic",
        "The controller listener of three dynamic voters gets another name in one rolling restart.",
        NEW,
        of_dynamic_controllers(CONTROLLER),
        [Step(of_dynamic_controllers(CONTROLLER._replace(name="QUORUM")), "rolling")],
    ),
    Change(
        "controller-port-single",
        "The controller listener of the only node gets another port.",
        NEW,
        alone(CONTROLLER),
        [Step(alone(MOVED), "all")],
    ),
    Change(
        "controller-all-stopped",
        "Three static voters get another port, and then another protocol, each while all nodes are stopped.",
        NEW,
        START,
        [Step(of_controllers(MOVED), "all"), Step(of_controllers(MOVED._replace(protocol=SASL)), "all")],
    ),
    Change(
        "controller-all-stopped-dynamic",
        "The three voters of a dynamic quorum get another port while all nodes are stopped.",
        NEW,
        of_dynamic_controllers(CONTROLLER),
        [Step(of_dynamic_controllers(MOVED), "all")],
    ),
    second_controller_listener("controller-in-three-rolls", OLD, "Static voters", of_controllers),
    second_controller_listener("controller-in-three-rolls-on-4", NEW, "Static voters", of_controllers),
    second_controller_listener(
        "controller-in-three-rolls-dynamic", NEW, "Dynamic voters", of_dynamic_controllers, RECORDED
    ),
    second_controller_listener("controller-in-three-rolls-dynamic-on-3", OLD, "Dynamic voters", of_dynamic_controllers),
    second_controller_listener(
        "controller-in-three-rolls-separate", NEW, "Three controllers and a broker", of_separate_controllers
    ),
    Change(
        "controller-in-three-rolls-after-finalizing",
        "Finalizing makes a quorum with a voter list dynamic; its voters then get another listener in three rolls.",
        NEW,
        START,
        [
            Step(START, "none", (KRAFT_VERSION, FINALIZE), show=KRAFT_VERSION),
            Step(of_controllers(CONTROLLER, SECURE), "rolling", show=RECORDED),
            Step(of_controllers(SECURE, CONTROLLER), "rolling"),
            Step(of_controllers(SECURE), "rolling"),
        ],
    ),
    hosts_renamed(),
    Change(
        "initial-controllers-in-third-roll",
        "Dynamic voters switch to their second listener; the roll that removes the first also edits the format step.",
        NEW,
        of_dynamic_controllers(CONTROLLER, SECURE),
        [
            Step(of_dynamic_controllers(SECURE, CONTROLLER), "rolling"),
            Step(of_dynamic_controllers(SECURE, initial=SECURE), "rolling"),
        ],
    ),
]
