"""The users with which brokers and clients log in."""

from change import Change, Files, Step
from login import PLAIN, SCRAM, login

from changes.states import BOOTSTRAP, NEW, cluster, formats

SHA = "SCRAM-SHA-512"
USERS = f"kafka-configs.sh {BOOTSTRAP} --alter --entity-type users"


def create(user: str, password: str) -> str:
    return f"{USERS} --entity-name {user} --add-config '{SHA}=[password={password}]'"


def tries(*logins: tuple[str, str]) -> str:
    """A command that says which of these users and passwords are let in."""
    lines = []
    for user, password in logins:
        entry = f'sasl.jaas.config={SCRAM} username="{user}" password="{password}";'
        tool = "kafka-topics.sh --bootstrap-server kafka-a:9091 --command-config login --list"
        lines.append(f"printf '%s\\n' security.protocol=SASL_PLAINTEXT sasl.mechanism={SHA} '{entry}' > login")
        lines.append(f"echo {user}/{password}: $({tool} 2>&1 | grep -oE '^orders|invalid credentials' | sort -u)")
    return "\n".join(lines)


def brokers(*mechanisms: str, user: str = "node", accepted: tuple[str, ...] = ("node",), count: int = 2) -> Files:
    """Brokers that accept these mechanisms, and use the first. With PLAIN, they let the `accepted` users in."""
    own = f'username="{user}" password="one"'
    settings: dict[str, object] = {
        "inter.broker.listener.name": "BROKERS",
        "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,BROKERS:SASL_PLAINTEXT",
        "sasl.enabled.mechanisms": ",".join(mechanisms),
        "sasl.mechanism.inter.broker.protocol": mechanisms[0],
        "controller.quorum.voters": "1@kafka-a:9093",
    }
    if "PLAIN" in mechanisms:
        settings |= login(own + "".join(f' user_{name}="one"' for name in accepted), PLAIN, "brokers")
    if SHA in mechanisms:
        settings |= login(own, SCRAM, "brokers", SHA.lower())

    listeners = "PLAINTEXT://{host}:9092,BROKERS://{host}:9091"
    first = cluster(settings, {"listeners": listeners + ",CONTROLLER://{host}:9093"}, both=(1,), copies=count)
    return first | cluster(settings, {"listeners": listeners}, brokers=tuple(range(2, count + 1)), copies=count)


def with_users(files: Files, **passwords: str) -> Files:
    options = [f"--add-scram '{SHA}=[name={user},password={password}]'" for user, password in passwords.items()]
    return formats(files, " ".join(["--ignore-formatted", *options]))


WITH_PLAIN = with_users(brokers("PLAIN"))
WITH_SCRAM = with_users(brokers(SHA), node="one")
AS_SECOND = with_users(brokers(SHA, user="second"), second="one")
FOR_CLIENTS = brokers("PLAIN", SHA, count=1)
MORE_CLIENTS = with_users(FOR_CLIENTS, shop="two", billing="one")
CLIENTS = tries(("shop", "one"), ("shop", "two"), ("billing", "one"))
BOTH = ("node", "second")

CASES = [
    Change(
        "scram-user-created-before-full-stop",
        "The user of the brokers is created while they use PLAIN; then all stop, and start with SCRAM.",
        NEW,
        WITH_PLAIN,
        [Step(WITH_PLAIN, "none", (create("node", "one"),)), Step(WITH_SCRAM, "all")],
    ),
    Change(
        "scram-user-only-in-format",
        "All brokers stop, and start with SCRAM in place of PLAIN; only the format step has their user.",
        NEW,
        WITH_PLAIN,
        [Step(WITH_SCRAM, "all")],
    ),
    Change(
        "scram-in-three-rolls",
        "The user of the brokers is created; then SCRAM replaces PLAIN in three rolls: add, switch, remove.",
        NEW,
        brokers("PLAIN"),
        [
            Step(brokers("PLAIN", SHA), "rolling", (create("node", "one"),)),
            Step(brokers(SHA, "PLAIN"), "rolling"),
            Step(brokers(SHA), "rolling"),
        ],
    ),
    Change(
        "scram-second-user",
        "A second user is created, the brokers switch to it in a rolling restart, and the first is deleted.",
        NEW,
        WITH_SCRAM,
        [
            Step(AS_SECOND, "rolling", (create("second", "one"),)),
            Step(AS_SECOND, "none", (f"{USERS} --entity-name node --delete-config {SHA}",)),
        ],
    ),
    Change(
        "scram-clients-after-format",
        "The format step gets a new user and a new password; then kafka-configs sets both.",
        NEW,
        with_users(FOR_CLIENTS, shop="one"),
        [
            Step(MORE_CLIENTS, "all", show=CLIENTS),
            Step(MORE_CLIENTS, "none", (create("shop", "two"), create("billing", "one")), show=CLIENTS),
        ],
    ),
    Change(
        "plain-second-user",
        "Brokers with PLAIN get another user in three rolls: add, switch, remove.",
        NEW,
        brokers("PLAIN"),
        [
            Step(brokers("PLAIN", accepted=BOTH), "rolling"),
            Step(brokers("PLAIN", user="second", accepted=BOTH), "rolling"),
            Step(brokers("PLAIN", user="second", accepted=("second",)), "rolling"),
        ],
    ),
]
