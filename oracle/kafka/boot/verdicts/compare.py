"""Compares the verdicts of any build of kraftlint with the recording, as testcases/harness/oracles/verdicts.rs does."""

import collections
import json
import pathlib
import subprocess
import tempfile

from verdicts.recording import Drawn

CAUTIOUS = ("at-risk", "unknown")


def verdicts(kraftlint: pathlib.Path, folder: str, *options: str) -> list[str]:
    command = [str(kraftlint.resolve()), "--isolated", "--fail-on", "never", "--format", "json", *options, "."]
    report = json.loads(subprocess.run(command, check=True, cwd=folder, stdout=subprocess.PIPE).stdout)
    return [cluster.get("verdict") or "nothing" for cluster in report["clusters"] if cluster["nodes"]]


def ask(kraftlint: pathlib.Path, cluster: Drawn) -> str:
    with tempfile.TemporaryDirectory() as folder:
        cluster.write_files(pathlib.Path(folder))
        said = verdicts(kraftlint, folder)
        # After some slips, only the user knows that the nodes belong together.
        if len(said) > 1:
            said = verdicts(kraftlint, folder, "--one-cluster")
    return ", ".join(said)


def compare(kraftlint: pathlib.Path, clusters: list[Drawn], most_cautious: int) -> bool:
    """Prints each mismatch and the figures. True if the build passes."""
    decided = collections.Counter[str]()
    undecided = collections.Counter[str]()
    for cluster in clusters:
        assert cluster.fate
        truth, said = cluster.fate.verdict(), ask(kraftlint, cluster)
        result = "same" if said == truth else "cautious" if said in CAUTIOUS else "different"
        (undecided if cluster.undecided else decided)[result] += 1
        if said != truth:
            excuse = "".join(f"; {reason}" for reason in cluster.undecided)
            print(f"{cluster}\n    Kafka: {truth}, kraftlint: {said}{excuse}")

    for title, counts in ("The files decide", decided), ("They do not decide", undecided):
        figures = f"{counts['same']} the same, {counts['different']} different, {counts['cautious']} at-risk or unknown"
        print(f"{title} {counts.total()} clusters: {figures}")
    return not decided["different"] and decided["cautious"] <= most_cautious
