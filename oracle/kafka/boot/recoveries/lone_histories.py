"""What a static quorum has been through when its third voter lists only itself."""

import time

from changes.states import NEW, OLD, cluster, formats, voters
from changes.voters import only

from recoveries.broken import SETTLE, Broken, server, until
from recoveries.slips import ALL, VOTERS, Slip, three

LONE = "kafka-c"
OTHERS = ["kafka-a", "kafka-b"]
# Each start raises the epoch of the lone voter, until it is above that of the others.
MOST_STARTS = 4


class AfterCleanStop(Broken):
    """The voter leaves a healthy cluster, which gets more messages and another topic. It comes back with the slip."""

    replicas = 3

    def run_with_slip(self) -> None:
        self.prepare()
        self.put(self.slip.after)
        self.resume(self.nodes)
        self.topics = {"orders": self.replicas}
        self.fill_all("kafka-a", "healthy")
        self.leave()
        # Until the voter is fenced, a new topic could get a replica on it.
        self.fill_all("kafka-a", "without")
        self.topics |= {"payments": 2}
        self.fill_all("kafka-a", "meanwhile")
        self.put(self.slip.before)
        self.take_over()

    def leave(self) -> None:
        self.halt([LONE])

    def fill_all(self, broker: str, label: str) -> None:
        """Waits until every partition takes messages."""
        until("no topic", lambda: self.ask(broker, "create").error)
        until("writes fail", lambda: self.ask(broker, "write", f"{label}-first").error)
        self.fill(broker, label)

    def take_over(self) -> None:
        """Starts the lone voter until it has crashed the others."""
        for _ in range(MOST_STARTS):
            self.halt([LONE])
            self.resume([LONE])
            time.sleep(2 * SETTLE)
            if all(self.is_down(node) for node in self.nodes if node != LONE):
                return
        raise RuntimeError("the lone voter does not crash the others")


class AfterCrash(AfterCleanStop):
    """The voter is killed, so its metadata log still says that its replicas are in sync."""

    def leave(self) -> None:
        self.stop(server(LONE))


class BothHaveTopics(AfterCrash):
    """After the takeover, clients create a topic on the lone voter, and write to these topics there."""

    written_alone = frozenset({"returns"})

    def run_with_slip(self) -> None:
        super().run_with_slip()
        self.topics |= {"returns": 1}
        with self.only_topics(set(self.written_alone)):
            self.fill_all(LONE, "alone")


class BothWroteToOneTopic(BothHaveTopics):
    """This was only possible on 3.9.2. On 4.3.1, the lone voter did not take messages for the old topic."""

    written_alone = frozenset({"returns", "orders"})


class BrokerFollows(AfterCleanStop):
    """The lone voter crashes two controllers and two brokers. One broker starts again, and follows it."""

    replicas = 2

    def run_with_slip(self) -> None:
        super().run_with_slip()
        self.resume(["kafka-a"])


class OthersNeverRan(Broken):
    """The other voters are formatted, but only the lone voter has been started."""

    def run_with_slip(self) -> None:
        self.prepare()
        self.put(self.slip.before)
        for node in OTHERS:
            self.command(node, self.files[f"{node}/format.sh"])
        self.resume([LONE])
        self.fill(LONE, "alone")


def slip(history: str, release: str, copies: int) -> Slip:
    right = three(copies=copies)
    wrong = right | only(LONE, three({VOTERS: voters(3)}, copies=copies))
    return Slip(f"lone voter: {history}/{release}", release, wrong, voters(*ALL), right)


def with_separate_roles(release: str) -> Slip:
    right = formats(cluster(controllers=(2, 3, 4), brokers=(1, 5), copies=2))
    wrong = right | formats(cluster(controllers=(3,)))
    return Slip(f"lone voter: a broker follows it/{release}", release, wrong, voters(2, 3, 4), right)


# With one copy as the default, min.insync.replicas is 1, so the lone voter takes messages by itself.
BOOTS = [
    (slip(history, release, copies), kind)
    for history, copies, kind in (
        ("after a clean stop", 3, AfterCleanStop),
        ("after a crash", 3, AfterCrash),
        ("the others have never run", 1, OthersNeverRan),
        ("both sides have topics", 1, BothHaveTopics),
    )
    for release in (OLD, NEW)
] + [(slip("both sides wrote to one topic", OLD, 1), BothWroteToOneTopic)]
BOOTS += [(with_separate_roles(release), BrokerFollows) for release in (OLD, NEW)]
LONE_SLIPS = [slip for slip, _ in BOOTS]
HISTORIES: dict[str, type[Broken]] = {slip.name: kind for slip, kind in BOOTS}
