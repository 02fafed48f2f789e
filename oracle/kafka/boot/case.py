"""A case: a small cluster as files, and what became of it."""

import dataclasses

CLUSTER_ID = "rN4mB0oQTk2kq0a7hQx1Yw"
SERVER_FILES = ("server.properties", "controller.properties", "broker.properties", "format.sh")
# What a client without any settings can do.
ANYONE = "any client"
RELEASES = ("3.9.2", "4.3.1")


@dataclasses.dataclass(frozen=True)
class Outcome:
    """What real Kafka did. Everything works if all nodes run and all clients work."""

    nodes: dict[str, str]
    clients: dict[str, str]
    log: str

    def works(self) -> bool:
        return set(self.nodes.values()) <= {"runs", "switched off"} and set(self.clients.values()) <= {"works"}

    def recorded(self) -> dict[str, object]:
        """Without what says nothing: the clients that work, and the servers' log if only one client fails."""
        record: dict[str, object] = {"works": self.works(), "nodes": self.nodes}
        failed = {name: answer for name, answer in self.clients.items() if answer != "works"}
        if failed:
            record["clients"] = failed
        if self.log and not self.works() and (ANYONE in failed or "stopped" in self.nodes.values()):
            record["log"] = self.log
        return record


@dataclasses.dataclass(frozen=True)
class Case:
    """Files of machines (see machines.py), and what kraftlint must find if the cluster does not work."""

    name: str
    about: str
    files: dict[str, str]
    # `CODE FILE`; empty if the cluster works with each release.
    fault: str = ""
    releases: tuple[str, ...] = RELEASES
    # Why kraftlint cannot see the fault, if that is so.
    unseen: str = ""
    # Machines that are switched off before the clients are asked again.
    stopped: tuple[str, ...] = ()

    def servers(self) -> dict[str, str]:
        return {path: text for path, text in self.files.items() if path.split("/")[-1] in SERVER_FILES}

    def bootstrap(self) -> str:
        """Where any client can connect without a login: port 9092 of the first broker."""
        return next(f"{path.split('/')[0]}:9092" for path, text in self.files.items() if "process.roles=broker" in text)

    def clients(self) -> dict[str, str]:
        return {path: text for path, text in self.files.items() if path.split("/")[-1] not in SERVER_FILES}

    def has_program(self) -> bool:
        """True if the property files belong to a script, which names them."""
        return any(path.endswith(".sh") for path in self.clients())


def properties(settings: dict[str, object]) -> str:
    """A property file; settings that are None are left out."""
    return "".join(f"{key}={value}\n" for key, value in settings.items() if value is not None)
