#!/usr/bin/env python3
"""Runs the client constructors of each Kafka release. See README.md.

    clients.py ask FILE.jsonl   answer your own cases, one per line: {"kind":"producer","props":{…}}
    clients.py record           write testcases/oracle/kafka/clients.jsonl: generated cases, and the releases that reject them
"""

import json
import sys

import ask
import client_cases
import jars
from recordings import Case, Recording
from releases import known, ranges
from saving import save

RELEASES = known()


def properties(props):
    """The property file with `props`."""
    def written(text, is_key):
        out = []
        for i, c in enumerate(text):
            if c in "\\\n\r\t":
                out.append({"\\": "\\\\", "\n": "\\n", "\r": "\\r", "\t": "\\t"}[c])
            elif c == " " and (i == 0 or is_key) or is_key and c in "=:#!":
                out.append("\\" + c)
            else:
                out.append(c if 31 < ord(c) < 127 else f"\\u{ord(c):04x}")
        return "".join(out)
    return "".join(f"{written(key, True)}={written(value, False)}\n" for key, value in props.items())


def run(command):
    jars.run(command, "Cannot create the certificates")


def prepare():
    """Creates certificates, unless they already exist."""
    pems = client_cases.PEMS
    if not (pems / "key-pkcs1.pem").exists():
        pems.mkdir(parents=True, exist_ok=True)
        new = ["openssl", "req", "-x509", "-nodes", "-days", "36500", "-subj", "/CN=example"]
        rsa, ec = str(pems / "key-rsa.pem"), str(pems / "key-ec.pem")
        run([*new, "-newkey", "rsa:2048", "-keyout", rsa, "-out", str(pems / "cert-rsa.pem")])
        run([*new, "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-keyout", ec, "-out", str(pems / "cert-ec.pem")])
        lock = ["openssl", "pkcs8", "-topk8", "-in", rsa, "-passout", "pass:changeit"]
        run([*lock, "-v1", "PBE-SHA1-3DES", "-out", str(pems / "key-encrypted.pem")])
        run([*lock, "-v2", "aes256", "-out", str(pems / "key-aes.pem")])
        run(["openssl", "rsa", "-in", rsa, "-traditional", "-out", str(pems / "key-pkcs1.pem")])


def ask_all(cases, releases=RELEASES):
    """[{release: None or error}], with one JVM per release."""
    answers = []
    for release in releases:
        answers.append(ask.clients(release, cases))
        print(f"{release}: {sum(a is None for a in answers[-1])} of {len(cases)} taken", file=sys.stderr)
    return [dict(zip(releases, each)) for each in zip(*answers)]


def refused(answer):
    return [release for release in RELEASES if answer[release] is not None]


def record():
    """The first of all cases with the same key, the same releases and the same kind of error."""
    cases = client_cases.RELATED + client_cases.some_singles(1) + list(client_cases.mixtures(1, 1200))
    kept = {}
    for number, ((kind, props), answer) in enumerate(zip(cases, ask_all(cases))):
        # The private key of whoever runs this must not become a test.
        is_own = "PRIVATE KEY" in str(props) and (kind, props) not in client_cases.RELATED
        if is_own or client_cases.hangs_on_the_machine(props, answer) or client_cases.is_only_loaded(props):
            continue
        where = refused(answer)
        error = next((answer[release].split(":")[0] for release in where), "")
        keys = [key for key in props if key != "bootstrap.servers"]
        first = keys[0] if keys else "bootstrap.servers"
        # One key represents all keys with the same type and bounds; a case with related settings only represents itself.
        case = number if (kind, props) in client_cases.RELATED else (kind, first, error, len(keys) < 2)
        kept.setdefault((case, tuple(where)), Case({"kind": kind, "file": properties(props)}, set(where)))
    recording = Recording("clients", list(kept.values()))
    save({recording.path: recording.text(RELEASES)})
    print(f"{recording.path.name}: {len(kept)} cases", file=sys.stderr)


def answer_file(path):
    cases = [(case["kind"], case["props"]) for case in map(json.loads, open(path, encoding="utf-8"))]
    for (kind, props), answer in zip(cases, ask_all(cases)):
        where = refused(answer)
        print(json.dumps({"kind": kind, "props": props, "refused": ranges(where, RELEASES),
                          "error": answer[where[0]] if where else None}, ensure_ascii=False))


if __name__ == "__main__":
    prepare()
    match sys.argv[1:]:
        case ["ask", file]:
            answer_file(file)
        case ["record"]:
            record()
        case _:
            sys.exit(__doc__)
