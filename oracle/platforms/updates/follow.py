"""Takes the steps that kraftlint prints, and fills in what they leave to the reader."""

import contextlib
import re
import shlex

from .control_plane import ControlPlane, Refused
from .namespace import CLAIMS, Namespace, reason
from .plan import Action
from .recording import Json

WORKLOAD = re.compile(r"kind: (StatefulSet|Deployment)\nmetadata: \{name: (\w+)")
NAMED = re.compile(r"\b(?:statefulset|deployment)/\w+")


def workloads_in(revision: str) -> dict[str, str]:
    found = (WORKLOAD.search(document) for document in revision.split("---\n"))
    return {f"{one[1].lower()}/{one[2]}": one.string for one in found if one}


class Follower:
    def __init__(self, plane: ControlPlane, before: str, after: str) -> None:
        self.space = Namespace(plane, before)
        self.before, self.after = before, after
        # The workloads that the next `kubectl apply` is limited to.
        self.chosen: list[str] = []
        # Why the last `kubectl apply` failed. A later help may deal with that object.
        self.refusal = ""

    def follow(self, actions: list[Action]) -> Json:
        claims, pods = self.space.uids(CLAIMS), self.space.uids("pods")
        fault = ""
        try:
            for action in actions:
                self.take(action)
            self.space.settle()
        except (Refused, TimeoutError) as error:
            fault = reason(error)

        left = self.space.uids(CLAIMS)
        run = {
            "actions": [action.name for action in actions],
            "claims": len(claims),
            "lost": sorted(name for name, uid in claims.items() if left.get(name) != uid),
            "replaced": self.space.replaced_since(pods),
            "refused": self.refusal,
            "fault": fault,
        }
        return {key: value for key, value in run.items() if value}

    def take(self, action: Action) -> None:
        match shlex.split(action.name):
            case ["kubectl", *words]:
                self.run(words, action.sentence)
            case ["retain", "claims"]:
                self.before = self.before.replace("whenScaled: Delete", "whenScaled: Retain")
                self.after = self.after.replace("whenScaled: Delete", "whenScaled: Retain")
                self.space.apply(self.before)
            case ["lift", "the", "partition"]:
                self.after = self.after.replace("partition: 1", "partition: 0")
            case ["clear", "rollingUpdate"]:
                self.after = self.after.replace("{type: OnDelete}", "{type: OnDelete, rollingUpdate: null}")
            case ["scale", "back", "up"]:
                for name, text in workloads_in(self.after).items():
                    count = re.search(r"replicas: (\d+)", text)
                    self.space.kubectl("scale", name, f"--replicas={count[1] if count else 1}")
                self.space.settle()
            case ["apply", "all", "but", "the", "workloads"]:
                self.apply([one for one in self.after.split("---\n") if not WORKLOAD.search(one)])
            case ["choose", "a", "workload"]:
                self.chosen = NAMED.findall(action.sentence)
            case ["delete", "all", "pods"]:
                self.space.kubectl("delete", "pod", "--all")
                self.space.settle()
            case ["delete", "each", "pod"]:
                for pod in self.space.all("pods"):
                    self.space.kubectl("delete", "pod", pod)
                    # The controller may be stuck at another pod until that is deleted, too.
                    with contextlib.suppress(TimeoutError):
                        self.space.settle()
            case _:
                raise NotImplementedError(f"unknown action: {action}")

    def run(self, words: list[str], sentence: str) -> None:
        match words:
            case ["apply"] if "to Retain" in sentence or "all but the workloads" in sentence:
                pass  # The phrase has done it.
            case ["apply"]:
                self.apply([workloads_in(self.after)[name] for name in self.chosen] or [self.after])
                self.chosen = []
            case ["scale", count] if count.startswith("--replicas="):
                self.run(["scale", *self.space.workloads(), count], sentence)
            case ["scale", *_] | ["rollout", "restart", _, *_] | ["delete", "pod", *_]:
                self.space.kubectl(*words)
                self.space.settle()
            case ["rollout", "restart"]:
                self.run([*words, *self.space.workloads()], sentence)
            case ["rollout", "status", *_] | ["wait", *_]:
                self.space.settle()
                self.space.kubectl(*words, "--timeout=30s")
            case ["delete", *_]:
                self.space.kubectl(*words, "--timeout=90s")
            case ["patch", "pvc", first, *rest]:
                self.space.kubectl("patch", "pvc", *self.siblings(CLAIMS, first), *rest)
            case ["label", "pod", first, *rest, "KEY=VALUE"]:
                text = workloads_in(self.after)[f"statefulset/{first.rsplit('-', 1)[0]}"]
                labels = re.findall(r"matchLabels: \{(.*?)\}", text)[0].replace(": ", "=").split(", ")
                self.space.kubectl("label", "pod", *self.siblings("pods", first), *rest, *labels)
            case ["exec", *_] | ["get", *_]:
                pass  # These change no object, and no container runs.
            case _:
                raise NotImplementedError(f"unknown command `kubectl {shlex.join(words)}` in: {sentence}")

    def apply(self, documents: list[str]) -> None:
        try:
            self.space.apply("---\n".join(documents))
            self.refusal = ""
        except Refused as error:
            self.refusal = reason(error)
            return
        # The next help may speak of the deployed files.
        if documents == [self.after]:
            self.before = self.after

    def siblings(self, kind: str, first: str) -> list[str]:
        """A step for each pod only names the first."""
        return [name for name in self.space.all(kind) if name.rsplit("-", 1)[0] == first.rsplit("-", 1)[0]]
