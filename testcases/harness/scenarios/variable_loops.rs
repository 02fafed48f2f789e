//! Start scripts that turn the output of `env` into settings.

use std::fs;

use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, run, trial};
use libtest_mimic::Trial;

const DOCKERFILE: &str = "FROM eclipse-temurin:21-jre
RUN curl -fsS https://archive.apache.org/dist/kafka/4.1.0/kafka_2.13-4.1.0.tgz | tar xz -C /srv --strip-components=1
ENV PATH=/srv/bin:$PATH
COPY start.sh /
CMD [\"bash\", \"/start.sh\"]
";

const COMPOSE: &str = "services:
  mq:
    build: .
    environment:
      TZ: UTC
      MQ_PROCESS_ROLES: broker,controller
      MQ_NODE_ID: 1
      MQ_CONTROLLER_QUORUM_VOTERS: 1@mq:9093
      MQ_CONTROLLER_LISTENER_NAMES: RAFT
      MQ_LISTENERS: INNER://mq:9092,RAFT://:9093
      MQ_LISTENER_SECURITY_PROTOCOL_MAP: INNER:PLAINTEXT,RAFT:PLAINTEXT
      MQ_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      MQ_INTER_BROKER_LISTENER_NAME: BETWEEN
";

const START: &str = r#"#!/bin/bash
F=/tmp/server.properties
: > $F
put() { echo "$(echo "${1#MQ_}" | tr A-Z_ a-z.)=$2" >> $F; }
LOOP
kafka-storage.sh format -g -t Zm9yZXN0LW9mLW5vZGVzMQ -c $F
exec kafka-server-start.sh $F
"#;

const FOLLOWED: &str = r#"env | grep ^MQ_ | while IFS== read -r n v; do put "$n" "$v"; done
printenv | grep -E '^(MQ|BUS)_' | grep -v _OPTS= | sort | while IFS='=' read n v; do put "$n" "$v"; done
env | while IFS== read -r n v; do case $n in MQ_*) put "$n" "$v";; esac; done
env | while IFS= read -r l || [ -n "$l" ]; do [[ $l == MQ_* ]] || continue; put "${l%%=*}" "${l#*=}"; done
env | grep ^MQ_ | while read -r l; do put "$(echo "$l" | cut -d= -f1)" "$(echo "$l" | cut -d= -f2-)"; done
env | sed -n 's/^MQ_//p' | while IFS== read -r n v; do n=${n,,}; echo "${n//_/.}=$v"; done > $F
env | grep ^MQ_ | sed 's/^MQ_//' | while IFS== read -r n v; do put "$n" "$v"; done
env | awk -F= '{print $1}' | grep ^MQ_ | while read -r n; do put "$n" "$(printenv "$n")"; done
env | grep -o '^MQ_[^=]*' | while read -r n; do put "$n" "${!n}"; done
while IFS== read -r n v; do if [[ $n =~ ^MQ_ ]]; then put "$n" "$v"; fi; done < <(env)
all() { while IFS== read -r n v; do put "$n" "$v"; done < <(env | grep ^MQ_ || true); }; all
while IFS== read -r n v; do put "$n" "$v"; done <<< "$(env | grep ^MQ_)"
for n in $(env | grep ^MQ_ | cut -d= -f1); do put "$n" "${!n}"; done
for l in `env | grep ^MQ_`; do put "${l%%=*}" "${l#*=}"; done
MQ_BROKER_ID=7; for n in $(compgen -e MQ_); do put "$n" "${!n}"; done"#;

const NOT_FOLLOWED: &str = r#"env | grep ^MQ_ | head -n 3 | while IFS== read -r n v; do put "$n" "$v"; done
env | grep ^MQ_ | while IFS== read -r n v && [ "$v" != RAFT ]; do put "$n" "$v"; done
env MQ_INTER_BROKER_LISTENER_NAME=INNER | grep ^MQ_ | while IFS== read -r n v; do put "$n" "$v"; done
. /run/more; env | grep ^MQ_ | while IFS== read -r n v; do put "$n" "$v"; done
[ -f /x ] && export MQ_BROKER_ID=7; env | grep ^MQ_ | while IFS== read -r n v; do put "$n" "$v"; done"#;

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("variable_loops::usual spellings are followed", followed),
        trial("variable_loops::others stay unknown", not_followed),
        trial("variable_loops::an unknown value only hides its own key", unknown_value),
    ]
}

fn findings(test: &str, lines: &str, listener: &str) -> String {
    let folder = empty(test);
    fs::write(folder.join("Dockerfile"), DOCKERFILE).unwrap();
    fs::write(folder.join("compose.yml"), COMPOSE.replace("BETWEEN", listener)).unwrap();
    fs::write(folder.join("start.sh"), START.replace("LOOP", lines)).unwrap();
    format!("{lines}\n{}", run::run(&folder, &["--hints", "--format", "concise"]).out)
}

fn followed(c: &mut Complaints) {
    for lines in FOLLOWED.lines() {
        c.has(&findings("followed-loops", lines, "RAFT"), &["compose.yml:13:", "error[KL216]"]);
        c.lacks(&findings("followed-loops", lines, "INNER"), &["error[", "warning[", "KL903"]);
    }
}

fn not_followed(c: &mut Complaints) {
    for lines in NOT_FOLLOWED.lines() {
        let found = findings("unknown-loops", lines, "RAFT");
        c.has(&found, &["KL903"]);
        c.lacks(&found, &["error["]);
    }
}

fn unknown_value(c: &mut Complaints) {
    for name in ["${l%%=*}", "$(echo \"$l\" | cut -d= -f1)"] {
        let lines = format!(
            "export MQ_BROKER_RACK=$(date)\nenv | grep ^MQ_ | while read -r l; do put \"{name}\" \"${{l#*=}}\"; done"
        );
        let found = findings("loop-with-unknown-value", &lines, "RAFT");
        c.has(&found, &["error[KL216]", "broker.rack of mq is only known when"]);
        c.lacks(&found, &["some settings"]);
    }
}
