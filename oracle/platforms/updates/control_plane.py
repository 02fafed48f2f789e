"""etcd, the API server and the controller manager, on loopback and with a kubeconfig of their own."""

import contextlib
import http.client
import json
import os
import pathlib
import secrets
import socket
import ssl
import subprocess
import tempfile
import threading
import time

from .recording import Json

HOST = "127.0.0.1"


class Refused(Exception):
    """What the server or kubectl has answered."""


def free_ports(count: int) -> list[int]:
    with contextlib.ExitStack() as stack:
        return [stack.enter_context(socket.create_server((HOST, 0))).getsockname()[1] for _ in range(count)]


class ControlPlane:
    """It starts when it is first needed, and stops with the `stack`."""

    def __init__(self, stack: contextlib.ExitStack) -> None:
        self.stack = stack
        self.folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.variables = {"PATH": os.environ["PATH"], "HOME": str(self.folder)}
        self.token = secrets.token_hex(16)
        self.port = 0
        self.lock = threading.Lock()
        self.thread = threading.local()

    def need(self) -> None:
        with self.lock:
            if not self.port:
                self.start()

    def start(self) -> None:
        self.port, *others = free_ports(3)
        client, peer = (f"http://{HOST}:{port}" for port in others)
        server = f"https://{HOST}:{self.port}"
        self.write_credentials(server)

        self.spawn(
            f"etcd --data-dir etcd --unsafe-no-fsync --listen-client-urls {client} --advertise-client-urls {client} "
            f"--listen-peer-urls {peer} --initial-advertise-peer-urls {peer} --initial-cluster default={peer}"
        )
        self.spawn(
            f"kube-apiserver --etcd-servers {client} --bind-address {HOST} --advertise-address {HOST} "
            f"--secure-port {self.port} --endpoint-reconciler-type none --cert-dir certs --token-auth-file tokens.csv "
            "--authorization-mode RBAC --service-account-key-file sa.key --service-account-signing-key-file sa.key "
            f"--service-account-issuer {server} --service-cluster-ip-range 10.96.0.0/16 "
            "--disable-admission-plugins ServiceAccount,MutatingAdmissionWebhook,ValidatingAdmissionWebhook"
        )
        self.wait_until_ready()
        self.spawn(
            f"kube-controller-manager --kubeconfig config --master {server} --secure-port 0 --leader-elect=false "
            "--kube-api-qps 500 --controllers statefulset,deployment,replicaset,garbagecollector,pvc-protection"
        )

        for name, is_default in ("standard", "true"), ("fast", "false"):
            metadata = {"name": name, "annotations": {"storageclass.kubernetes.io/is-default-class": is_default}}
            body = {"metadata": metadata, "provisioner": "example.org/none", "allowVolumeExpansion": True}
            self.ask("POST", "/apis/storage.k8s.io/v1/storageclasses", body)

    def write_credentials(self, server: str) -> None:
        subprocess.run(["openssl", "genrsa", "-out", "sa.key", "2048"], check=True, cwd=self.folder)
        (self.folder / "tokens.csv").write_text(f"{self.token},oracle,1,system:masters\n")
        config = {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [
                {"name": "own", "cluster": {"server": server, "certificate-authority": "certs/apiserver.crt"}}
            ],
            "users": [{"name": "own", "user": {"token": self.token}}],
            "contexts": [{"name": "own", "context": {"cluster": "own", "user": "own"}}],
            "current-context": "own",
        }
        (self.folder / "config").write_text(json.dumps(config))

    def spawn(self, command: str) -> None:
        with (self.folder / "log").open("a") as log:
            process = subprocess.Popen(command.split(), cwd=self.folder, env=self.variables, stdout=log, stderr=log)
        self.stack.callback(process.wait)
        self.stack.callback(process.kill)

    def wait_until_ready(self) -> None:
        for _ in range(180):
            time.sleep(1)
            with contextlib.suppress(Refused):
                self.kubectl(["get", "--raw", "/readyz"])
                return
        raise RuntimeError((self.folder / "log").read_text()[-2000:])

    def ask(self, method: str, path: str, body: Json | None = None) -> Json:
        # The server closes a connection that is idle for long.
        if time.monotonic() > getattr(self.thread, "expiry", 0):
            context = ssl.create_default_context(cafile=self.folder / "certs/apiserver.crt")
            self.thread.connection = http.client.HTTPSConnection(HOST, self.port, context=context)
        self.thread.expiry = time.monotonic() + 30

        form = "merge-patch+json" if method == "PATCH" else "json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": f"application/{form}"}
        self.thread.connection.request(method, path, json.dumps(body) if body else None, headers)
        response = self.thread.connection.getresponse()
        answer: Json = json.load(response)
        if response.status >= 400:
            raise Refused(answer["message"])
        return answer

    def kubectl(self, words: list[str], given: str = "") -> str:
        command = ["kubectl", "--kubeconfig", "config", *words]
        done = subprocess.run(
            command, check=False, cwd=self.folder, env=self.variables, input=given, capture_output=True, text=True
        )
        if done.returncode:
            raise Refused(done.stderr.strip())
        return done.stdout
