"""One cluster of Kafka in Kubernetes. No container runs: pods are marked as ready, and claims as bound."""

import contextlib
import re
import secrets
import time

from .control_plane import ControlPlane, Refused
from .recording import Json

CLAIMS = "persistentvolumeclaims"
WORKLOADS = ("statefulsets", "deployments")
PATIENCE = 90


class Namespace:
    def __init__(self, plane: ControlPlane, revision: str) -> None:
        plane.need()
        self.plane = plane
        self.name = f"n{secrets.token_hex(6)}"
        plane.ask("POST", "/api/v1/namespaces", {"metadata": {"name": self.name}})
        self.apply(revision)
        self.settle()

    def path(self, kind: str) -> str:
        return f"/{'apis/apps' if kind in WORKLOADS else 'api'}/v1/namespaces/{self.name}/{kind}"

    def all(self, kind: str) -> dict[str, Json]:
        return {one["metadata"]["name"]: one for one in self.plane.ask("GET", self.path(kind))["items"]}

    def workloads(self) -> dict[str, Json]:
        return {f"{kind[:-1]}/{name}": one for kind in WORKLOADS for name, one in self.all(kind).items()}

    def uids(self, kind: str) -> dict[str, str]:
        """The pod of a Deployment has the name of its role."""
        found = {}
        for name, one in self.all(kind).items():
            labels = one["metadata"].get("labels", {})
            if "deletionTimestamp" not in one["metadata"]:
                found[labels["role"] if "pod-template-hash" in labels else name] = one["metadata"]["uid"]
        return found

    def kubectl(self, *words: str, given: str = "") -> str:
        return self.plane.kubectl(["-n", self.name, *words], given)

    def apply(self, revision: str) -> None:
        self.kubectl("apply", "-f", "-", given=revision.removeprefix("==> kafka.yaml\n"))

    def settle(self) -> None:
        """Waits until the controllers have nothing left to do."""
        deadline, calm = time.monotonic() + PATIENCE, 0
        while calm < 2:
            time.sleep(0.3)
            pods, claims, workloads = self.all("pods"), self.all(CLAIMS), self.workloads()
            self.mark(pods, claims)

            owners = {one["metadata"]["uid"] for one in [*pods.values(), *workloads.values()]}
            is_collecting = any(is_garbage(claim, owners) for claim in claims.values())
            is_done = all(is_rolled_out(one, pods) for one in workloads.values())
            calm = calm + 1 if is_done and not is_collecting else 0
            if not is_done:
                self.check_events()
            if time.monotonic() > deadline:
                raise TimeoutError("the rollout does not end")

    def check_events(self) -> None:
        """The server accepts some StatefulSets whose pods it refuses."""
        events = self.plane.ask("GET", self.path("events") + "?fieldSelector=reason=FailedCreate")
        for event in events["items"]:
            if "is invalid" in event["message"]:
                raise Refused(event["message"])

    def mark(self, pods: dict[str, Json], claims: dict[str, Json]) -> None:
        for name, pod in pods.items():
            if pod["status"]["phase"] == "Pending":
                ready = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
                self.set_status("pods", name, ready)
        for name, claim in claims.items():
            if claim["status"]["phase"] == "Pending":
                self.set_status(CLAIMS, name, {"phase": "Bound", "capacity": claim["spec"]["resources"]["requests"]})

    def set_status(self, kind: str, name: str, status: Json) -> None:
        # It may be gone by now.
        with contextlib.suppress(Refused):
            self.plane.ask("PATCH", f"{self.path(kind)}/{name}/status", {"status": status})

    def replaced_since(self, old: dict[str, str]) -> list[str]:
        return sorted(name for name, uid in self.uids("pods").items() if old.get(name, uid) != uid)


def is_garbage(claim: Json, existing: set[str]) -> bool:
    owners = {owner["uid"] for owner in claim["metadata"].get("ownerReferences", [])}
    return bool(owners) and not owners & existing


def is_rolled_out(workload: Json, pods: dict[str, Json]) -> bool:
    metadata, spec, status = workload["metadata"], workload["spec"], workload["status"]
    own = [pod for name, pod in pods.items() if name.startswith(metadata["name"])]
    counts = {len(own), status.get("replicas", 0), status.get("readyReplicas", 0)}
    if status.get("observedGeneration") != metadata["generation"] or counts != {spec["replicas"]}:
        return False

    strategy = spec.get("updateStrategy", {})
    due = spec["replicas"] - strategy.get("rollingUpdate", {}).get("partition", 0)
    return bool(strategy.get("type") == "OnDelete" or status.get("updatedReplicas", 0) >= due)


def reason(error: Exception) -> str:
    """Without the patch and the namespace, which differs in each run."""
    found = re.search(r"(is invalid|is forbidden|quantities must).*", str(error), re.DOTALL)
    text = " ".join((found[0] if found else str(error)).split())
    return re.sub(r"\bn[0-9a-f]{12}\b", "NS", text)[:100]


def judge(plane: ControlPlane, before: str, after: str) -> Json:
    """What a plain `kubectl apply` does."""
    space = Namespace(plane, before)
    pods = space.uids("pods")
    try:
        space.apply(after)
        space.settle()
    except Refused as error:
        return {"refused": reason(error)}
    return {"replaced": space.replaced_since(pods)}
