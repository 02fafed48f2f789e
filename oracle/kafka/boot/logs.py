"""Finds the line in a log that says most."""

import pathlib
import re

from installation import TARGET

# Why a login failed.
CERTAIN = re.compile(
    r"trustAnchors|PKIX path|No subject alternative|No name matching|fatal alert: |invalid credentials|Invalid username"
)
# Noise, which many clusters have that work.
DULL = re.compile(
    r"could not be established|Performing controller activation|UNKNOWN_TOPIC|disconnected|JMX|AppInfo|deprecated|were supplied but|plugin.discovery"
    r"|Ignored unknown|preferIPv4|telemetry|LEADER_NOT_AVAILABLE|NOT_COORDINATOR|jaas|JAAS|No meta.properties|cluster.id=",
)
# What Kafka only logs as information.
TELLING_INFO = re.compile(
    r"Unable to register|match the local key|INCONSISTENT_|INVALID_VOTER|Fencing broker|Failed authentication|Invalid receive"
    r"|SASL handshake|INVALID_REPLICATION_FACTOR|NotEnoughReplicas|Shrinking ISR"
)
# What a node logs when it drops its metadata, drops messages, or creates an empty one.
LOSS = [
    re.compile(r"Truncated to offset 0 from Fetch"),
    re.compile(r"marked stray|Deleted log for partition|due to log retention"),
    re.compile(r"Created log for partition"),
]
EXCEPTION = re.compile(r"(?:Caused by: |Exception in thread \S+ )?([\w.$]+(?:Exception|Error|Fault)\b.*)")


def telling(log: str) -> str:
    """Why a login failed, or else the first error with its deepest exception, or the first warning that is no noise."""
    found: dict[str, str] = {}
    lines = log.splitlines()
    reason = next(filter(CERTAIN.search, lines), "")
    if reason:
        return re.sub(r"^\[[^]]*] \w+ |^Caused by: | \([\w.$]+\)$", "", reason)
    for number, line in enumerate(lines):
        match = re.match(r"\[[^]]*] (FATAL|ERROR|WARN|INFO) (.*)", line)
        if match:
            level, text = match.groups()
            if DULL.search(text) or (level == "INFO" and not TELLING_INFO.search(text)):
                continue
            text = re.sub(r" \([\w.$]+\)$", "", text)
        elif EXCEPTION.match(line) and number == 0 or line.startswith("Exception in thread"):
            level, text = "ERROR", line
        else:
            continue
        causes = []
        for following in lines[number + 1 : number + 80]:
            if following.startswith("["):
                break
            cause = EXCEPTION.match(following)
            if cause:
                causes.append(cause.group(1))
        found.setdefault("ERROR" if level == "FATAL" else level, f"{text} < {causes[-1]}" if causes else text)
    return found.get("ERROR") or found.get("INFO") or found.get("WARN") or ""


def loss(log: str) -> str:
    """The line that shows that data was given up, or that a partition started again from nothing."""
    line = next((line for sign in LOSS for line in log.splitlines() if sign.search(line)), "")
    return re.sub(r"^\[[^]]*] \w+ | \([\w.$]+\)$", "", line)


def last_line(output: str) -> str:
    lines = [line for line in output.splitlines() if line.strip() and not line.startswith(("SLF4J", "\t", "["))]
    return lines[-1].strip() if lines else "no output"


def shorten(text: str, root: pathlib.Path) -> str:
    """A line without what is different at each run or on each machine. `root` has the folders of the machines."""
    text = re.sub(rf"{re.escape(str(root))}/[\w-]+/data", "/var/lib/kafka", text)
    text = text.replace(str(root), "").replace(str(TARGET / "stores"), "/etc/kafka/secrets")
    text = re.sub(r"(127\.0\.1\.\d+):\d{5}\b", r"\1:PORT", text)
    text = re.sub(r"^%\d\|.*?/bootstrap: | \(after \d+ms.*", "", text)
    text = re.sub(r"org\.apache\.kafka\.(\w+\.)*", "", text)
    return re.sub(r"\s+", " ", text).strip()[:300]
