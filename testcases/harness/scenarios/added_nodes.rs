//! A plan has a node that is added on a host formatted first, unless something does that at each start.

use libtest_mimic::Trial;

use crate::harness::support::{Complaints, run, sample, scratch, trial};

const FORMAT: &str =
    "/opt/kafka/bin/kafka-storage.sh format -g -t Mx4tG0nVQ7e2rWb9ZyHcuA -c /etc/kafka/server.properties";
const START: &str = "/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties";

type Files = &'static [(&'static str, &'static str)];

/// The files of each host with `FORMAT` and `START` for these commands, and the step for the added one. A path with `/` in front is shared.
const ON_HOSTS: &[(Files, &str)] = &[
    (&[], "install the files, format the storage with the cluster's id, and start Kafka"),
    (
        &[("format.sh", "FORMAT")],
        "run after/b/format.sh on the new host to format the storage, and start Kafka",
    ),
    (
        &[("/format.sh", "FORMAT")],
        "run after/format.sh on the new host to format the storage, and start Kafka",
    ),
    (
        &[("format.sh", "FORMAT"), ("kafka.service", "[Service]\nExecStart=START")],
        "run after/b/format.sh on the new host to format the storage, and",
    ),
    (
        &[("install.sh", "FORMAT\nSTART"), ("kafka.service", "[Service]\nExecStart=START")],
        "format only the new storage, with the cluster's id and the other options in after/b/install.sh:1, and",
    ),
    // These would harm the nodes that run, or give the new one another id.
    (&[("format.sh", "rm -rf /var/lib/kafka/*\nFORMAT")], "the other options in after/b/format.sh:2, and"),
    (&[("format.sh", "FORMAT\nssh a systemctl stop kafka")], "the other options in after/b/format.sh:1, and"),
    (&[("/format.sh", "for host in a b; do\nssh $host FORMAT\ndone")], "with the cluster's id"),
    (
        &[("format.sh", "kafka-storage.sh format -t $(kafka-storage.sh random-uuid) -c server.properties")],
        "with the cluster's id",
    ),
    // A start does not get to these.
    (&[("Makefile", "init:\n\tFORMAT\nstart:\n\tSTART")], "the other options in after/b/Makefile:2, and"),
    (
        &[("run.sh", "case $1 in\ninit) FORMAT;;\nstart) START;;\nesac")],
        "the other options in after/b/run.sh:2, and",
    ),
    // At each start.
    (
        &[("start.sh", "[ -f /var/lib/kafka/meta.properties ] || FORMAT\nexec START")],
        "install the new files, and start Kafka",
    ),
    (&[("start.sh", "FORMAT\nexec START")], "install the new files, and start Kafka"),
    (
        &[("format.sh", "FORMAT"), ("start.sh", "./format.sh\nexec START")],
        "install the new files, and start Kafka",
    ),
    (&[("kafka.service", "[Service]\nExecStartPre=FORMAT\nExecStart=START")], "install the new files, and"),
    (
        &[
            ("format.sh", "FORMAT"),
            ("kafka.service", "[Service]\nExecStartPre=/opt/format.sh\nExecStart=START"),
        ],
        "install the new files, and",
    ),
    (
        &[
            ("/format.sh", "FORMAT"),
            ("/kafka.service", "[Service]\nExecStartPre=/opt/format.sh\nExecStart=START"),
        ],
        "install the new files, and",
    ),
];

/// Further tasks of a playbook, and the end of the step for the added host.
const IN_PLAYBOOKS: &[(&str, &str)] = &[
    ("", "no meta.properties in the data directory, format the storage with the cluster's id."),
    ("- command: FORMAT", "`--limit b`, and check that Kafka starts."),
    ("- template: {src: format.sh.j2, dest: /opt/format.sh}", "If that leaves no meta.properties"),
];

pub(super) fn trials() -> Vec<Trial> {
    vec![trial("added_nodes::on hosts", on_hosts), trial("added_nodes::in playbooks", in_playbooks)]
}

fn on_hosts(c: &mut Complaints) {
    for (files, step) in sample::rows(ON_HOSTS) {
        let plan = plan(|side, hosts| {
            for (host, id) in hosts.iter().zip(1..) {
                let roles = if id == 1 { "broker,controller" } else { "broker" };
                let controller = if id == 1 { ",CONTROLLER://:9093" } else { "" };
                run::write(
                    &side.join(host),
                    "server.properties",
                    properties(&id.to_string(), roles, host, controller),
                );
                for (name, text) in *files {
                    let path = name.strip_prefix('/').map_or(format!("{host}/{name}"), str::to_owned);
                    run::write(side, path, filled(text));
                }
            }
        });
        c.check(plan.contains(step), || format!("{files:?}: {plan}"));
    }
}

fn in_playbooks(c: &mut Complaints) {
    for (tasks, step) in IN_PLAYBOOKS {
        let plan = plan(|side, hosts| {
            let lines =
                ["a id=1 kinds=broker,controller more=,CONTROLLER://:9093\n", "b id=2 kinds=broker more=\n"];
            run::write(side, "inventory.ini", format!("[kafka]\n{}", lines[..hosts.len()].concat()));
            let settings = properties("{{ id }}", "{{ kinds }}", "{{ inventory_hostname }}", "{{ more }}");
            run::write(side, "templates/server.properties.j2", settings);
            run::write(side, "templates/format.sh.j2", filled("FORMAT"));
            let first = "- template: {src: server.properties.j2, dest: /etc/kafka/server.properties}";
            run::write(side, "site.yml", filled(&format!("- hosts: kafka\n  tasks:\n  {first}\n  {tasks}")));
        });
        c.check(plan.contains(step), || format!("{tasks:?}: {plan}"));
    }
}

fn filled(text: &str) -> String {
    text.replace("FORMAT", FORMAT).replace("START", START) + "\n"
}

fn properties(id: &str, roles: &str, host: &str, more_listeners: &str) -> String {
    format!(
        "process.roles={roles}\nnode.id={id}\ncontroller.quorum.voters=1@a:9093\nlisteners=PLAINTEXT://:9092{more_listeners}\n\
         advertised.listeners=PLAINTEXT://{host}:9092\ncontroller.listener.names=CONTROLLER\nlog.dirs=/var/lib/kafka\n\
         offsets.topic.replication.factor=1\ntransaction.state.log.replication.factor=1\ntransaction.state.log.min.isr=1\n"
    )
}

/// The plan that adds the host `b` to the host `a`, on one line.
fn plan(write: impl Fn(&std::path::Path, &[&str])) -> String {
    // An inventory that git ignores is not read.
    let folder = scratch::new_folder();
    write(&folder.path().join("before"), &["a"]);
    write(&folder.path().join("after"), &["a", "b"]);

    let ran = run::run(
        folder.path(),
        &["changes", "--isolated", "--select", "KL95", "--before", "before", "after"],
    );
    assert!(ran.out.contains("Verdict"), "{}", ran.err);
    Vec::from_iter(ran.out.split_whitespace()).join(" ")
}
