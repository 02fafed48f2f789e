"""Stands in for docker, kubectl and helm: lets the real program render, and notes what the nodes would get."""

import argparse
import json
import os
import pathlib
import subprocess
import sys
from typing import Any

import yaml  # type: ignore[import-untyped]


def real(*command: str) -> str:
    variables = os.environ | {"PATH": os.environ["REAL_PATH"]}
    done = subprocess.run(command, check=False, env=variables, stdout=subprocess.PIPE, text=True)
    if done.returncode:
        sys.exit(done.returncode)
    return done.stdout


def docker(words: list[str]) -> object:
    if words[:1] != ["compose"] or "up" not in words:
        sys.exit("the command is not `docker compose up`")
    at = words.index("up")
    if not set(words[at + 1 :]) <= {"-d", "--wait"}:
        sys.exit("unknown option of `up`")

    project = json.loads(real("docker-compose", *words[1:at], "config", "--format=json"))
    nodes = {name: service for name, service in project["services"].items() if name.startswith("kafka")}
    for node in nodes.values():
        for mount in node.get("volumes", []):
            mount["content"] = content(mount, project)
    return [project["name"], project.get("networks"), nodes]


def content(mount: dict[str, Any], project: dict[str, Any]) -> object:
    if mount["type"] != "bind":
        return project["volumes"].get(mount.get("source"))
    file = pathlib.Path(mount["source"])
    if not file.is_file():
        return None
    return [line for line in file.read_text().splitlines() if not line.startswith("#")]


def kubectl(words: list[str]) -> object:
    # It only waits.
    if "rollout" in words:
        sys.exit(0)

    parser = argparse.ArgumentParser("kubectl", allow_abbrev=False)
    parser.add_argument("verb", choices=["apply"])
    parser.add_argument("--context")
    parser.add_argument("-k", required=True)
    options = parser.parse_args(words)
    return [options.context, objects(real("kubectl", "kustomize", options.k))]


def helm(words: list[str]) -> object:
    if words[:2] != ["upgrade", "--install"]:
        sys.exit("the command is not `helm upgrade --install`")

    rendered = real("helm", "template", *words[2:])
    namespace = words[words.index("--namespace") + 1] if "--namespace" in words else None
    return [os.environ.get("HELM_KUBECONTEXT"), namespace, objects(rendered)]


def objects(rendered: str) -> list[object]:
    """All but the console."""
    found = filter(None, yaml.safe_load_all(rendered))
    return [one for one in found if "console" not in str(one.get("metadata"))]


if __name__ == "__main__":
    given = {"docker": docker, "kubectl": kubectl, "helm": helm}[sys.argv[1]](sys.argv[2:])
    with pathlib.Path(os.environ["GIVEN"]).open("a") as notes:
        print(json.dumps(given, sort_keys=True), file=notes)
