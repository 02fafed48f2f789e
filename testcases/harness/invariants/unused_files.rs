//! A template, an example or a file in doubt beside containers removes none of their errors and warnings, adds none on their
//! lines, and changes none of their fingerprints. A copy that contradicts its container gets one warning.

use std::collections::BTreeSet;

use kraftlint_checks::diagnostic::{Diagnostic, Severity};
use kraftlint_checks::report::Report;
use kraftlint_model::{Model, Node, Platform};
use kraftlint_reading::source::path;
use libtest_mimic::Trial;

use crate::harness::support::invariant::{changed, invariant, same};
use crate::harness::support::subject::Subject;
use crate::harness::support::{Complaints, run, scratch, trial};

/// A file, with the id and the host of its broker.
const UNUSED: [(&str, &str, &str); 4] = [
    ("config/server.properties", "${NODE_ID}", "${HOST}"),
    ("server.example.properties", "1", "your.host.name"),
    ("docs/broker.properties", "1", "10.9.9.9"),
    ("config/extra.properties", "77", "extra"),
];

const SERVICE: &str = "  bus@:
    image: apache/kafka:4.1.0
    environment:
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_NODE_ID: @
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: VOTERS_OF_ALL
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus@:9092
      KAFKA_MESSAGE_MAX_BYTES: 1000000
";

const VOTERS: &str = "1@bus1:9093,2@bus2:9093,3@bus3:9093";

const COPY: &str = "\
cluster.id=Mx4tG0nVQ7e2rWb9ZyHcuA
node.id=3
process.roles=broker,controller
controller.quorum.voters=1@bus1:9093,2@bus2:9093,3@bus3:9093
controller.listener.names=CONTROLLER
inter.broker.listener.name=PLAINTEXT
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://bus3:9092
message.max.bytes=1000000
";

/// An edit of the copy, and the rule that it breaks.
const CONTRADICTIONS: [(&str, &str, &str); 7] = [
    ("node.id=3", "node.id=2", "KL101"),
    ("2@bus2:9093,", "", "KL116"),
    ("2@bus2:9093,", "2@bus2:9093,4@bus4:9093,", "KL116"),
    ("//:9093", "//:9094", "KL117"),
    ("Mx4tG0nVQ7e2rWb9ZyHcuA", "b7Kq1ZpdT0yVn3LxRw8HeQ", "KL130"),
    ("name=PLAINTEXT", "name=CONTROLLER", "KL216"),
    ("=1000000", "=8000000", "KL401"),
];

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let mut trials = invariant("unused_files", changes_nothing, subjects);
    trials.push(trial("unused_files::a copy that contradicts its container", contradicting_copy));
    trials.push(trial("unused_files::notes and copies that agree", harmless_files));
    trials.push(trial("unused_files::a file that may cure too few brokers", possible_cure));
    trials.push(trial("unused_files::a copy where each host has a project", copy_beside_hosts));
    trials.push(trial("unused_files::a broker beside the only container", broker_beside_single_container));
    trials.push(trial("unused_files::a file that the containers need", needed_file));
    trials.push(trial("unused_files::containers replace hosts", replaced_hosts));
    trials.push(trial("unused_files::a deleted file", deleted_file));
    trials
}

fn changes_nothing(subject: &Subject, c: &mut Complaints) {
    let names =
        Vec::from_iter(subject.files.iter().map(|(name, _)| name).filter(|name| !name.ends_with(".snap")));
    let [compose_file] = *Vec::from_iter(names.into_iter().filter(|name| *name != "case.toml")) else {
        return;
    };
    if !path::file_name(compose_file).contains("compose") || subject.roots != ["."] {
        return;
    }
    let (report, model) = kraftlint_engine::lint(&*subject.files, &subject.roots, &subject.settings);
    let Some(voters) = voters_of_project(&report, &model) else { return };

    for (name, id, host) in UNUSED {
        let mut files = changed(subject, |name, bytes| vec![(name.to_owned(), bytes.to_vec())]);
        files.insert(&path::join(path::parent(compose_file), name), broker(id, host, voters));
        same(name, &serious(&report, compose_file), &serious(&subject.lint_files(&files), compose_file), c);
    }
}

/// The voter list of a project that has a broker, and whose first voters are two of its services on one port.
fn voters_of_project<'m>(report: &Report, model: &'m Model) -> Option<&'m str> {
    let [project] = &*model.deployments else { return None };
    let is_known = model.nodes.iter().all(|node| node.id().is_some() && node.process.is_some());
    let has_broker = model.nodes.iter().any(Node::is_broker);
    let list = model.nodes.iter().next()?.voters()?.0.value.known_str()?;

    let is_service =
        |voter: &str| project.processes.iter().any(|one| voter.ends_with(&format!("@{}:9093", one.name)));
    let is_inside = list.split(',').take(2).filter(|voter| is_service(voter)).count() == 2;
    let is_one_cluster = matches!(project.platform, Platform::Compose) && report.clusters.len() == 1;
    (is_one_cluster && is_known && has_broker && is_inside).then_some(list)
}

/// The errors and warnings in a file, with their fingerprints.
fn serious(report: &Report, file: &str) -> Vec<String> {
    let all = report.diagnostics.iter().flat_map(Diagnostic::with_notes);
    let own =
        all.filter(|one| one.severity > Severity::Info && report.sources.name(one.primary.span.file) == file);
    let described =
        own.map(|one| format!("{} at {}: {:x}", one.code.id(), one.primary.span.start, one.fingerprint));
    Vec::from_iter(BTreeSet::from_iter(described))
}

fn contradicting_copy(c: &mut Complaints) {
    let folder = scratch::new_folder();
    run::write(folder.path(), "compose.yml", compose());
    run::write(folder.path(), "server.properties", COPY.replace("2@bus2:9093,", ""));
    let ran = run::run(folder.path(), &["."]);
    c.has(&(ran.out + &ran.err), &["should form a cluster, but has 1 warning"]);

    for (old, new, code) in CONTRADICTIONS {
        for paths in [&["."][..], &[".", "server.properties"]] {
            let found = findings(&compose(), &[("server.properties", &COPY.replace(old, new))], paths);
            let is_right = matches!(found.as_slice(), [only] if only.starts_with("server.properties:")
                && only.contains(&format!("warning[{code}]"))
                && only.contains("compose.yml:"));
            c.check(is_right, || format!("{new} with {paths:?}: {found:?}"));
        }
    }
}

fn harmless_files(c: &mut Complaints) {
    let note = "process.roles=broker,controller\nnode.id=1\ncontroller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://:9092\n";
    let wrong = COPY.replace("node.id=3", "node.id=2");
    for files in [
        &[("server.properties", COPY)][..],
        &[("server.properties", &COPY.replace("//bus3", "//bus3.shop.internal"))],
        &[("server.properties", &COPY.replace("message.max.bytes=1000000\n", ""))],
        &[(
            "server.properties",
            &wrong.replace("node.id", "# kraftlint: ignore[KL101] it is a draft\nnode.id"),
        )],
        &[("docs/server.properties", &wrong)],
        &[("notes.txt", note)],
        &[("notes.txt", note), ("todo.txt", &note.replace("id=1", "id=2"))],
    ] {
        c.equal(&format!("{files:?}"), &Vec::new(), &findings(&compose(), files, &["."]));
    }
}

fn possible_cure(c: &mut Complaints) {
    let compose = compose()
        .replace("      KAFKA_MESSAGE", "      KAFKA_DEFAULT_REPLICATION_FACTOR: 4\n      KAFKA_MESSAGE");
    let file = broker("4", "bus4", VOTERS) + "message.max.bytes=1000000\ndefault.replication.factor=4\n";
    c.has(&findings(&compose, &[], &["."]).concat(), &["error[KL310]"]);
    c.has(&findings(&compose, &[("bus4.properties", &file)], &["."]).concat(), &["warning[KL310]"]);

    let declared = ("kraftlint.toml", "[[cluster]]\npaths = ['compose.yml', 'bus4.properties']\n");
    c.lacks(&findings(&compose, &[("bus4.properties", &file), declared], &["."]).concat(), &["KL310"]);
}

fn copy_beside_hosts(c: &mut Complaints) {
    let on_host = |id| {
        format!(
            "services:\n{}",
            service(id).replace("    environment", "    network_mode: host\n    environment")
        )
    };
    let hosts = [
        ("host1/compose.yml", on_host("1")),
        ("host2/compose.yml", on_host("2")),
        ("host3/compose.yml", on_host("3")),
    ];
    let with_copy = |name: &str, copy: &str| {
        let mut files = Vec::from_iter(hosts.iter().map(|(name, text)| (*name, text.as_str())));
        files.push((name, copy));
        findings("services: {}\n", &files, &["."]).concat()
    };

    for name in [
        "server.properties",
        "host3.properties",
        "server-9092.properties",
        "dc1-bus3.properties",
        "host3/server.properties",
    ] {
        c.lacks(&with_copy(name, COPY), &["KL101", "KL116"]);
        c.has(&with_copy(name, &COPY.replace("2@bus2:9093,", "")), &["warning[KL116]"]);
    }
    // It was copied for a further host, and not edited.
    for name in ["new-broker/server.properties", "host4.properties", "dc1-bus4-server.properties"] {
        c.has(&with_copy(name, COPY), &["[KL101]"]);
    }
}

fn broker_beside_single_container(c: &mut Complaints) {
    let compose = format!("services:\n{}", service("1").replace(VOTERS, "1@bus1:9093"));
    let found = findings(&compose, &[("bus4.properties", &broker("4", "bus4", "1@bus1:9093"))], &["."]);
    let port = Vec::from_iter(found.iter().filter(|finding| finding.contains("KL240")));
    let is_right =
        matches!(*port, [only] if only.starts_with("bus4.properties:") && only.contains("warning["));
    c.check(is_right, || format!("{found:?}"));
}

fn needed_file(c: &mut Complaints) {
    let two = format!("services:\n{}{}", service("1"), service("2"));
    let other_id = |text: &str| text.replacen("Mx4tG0nVQ7e2rWb9ZyHcuA", "b7Kq1ZpdT0yVn3LxRw8HeQ", 1);
    c.has(&findings(&two, &[("bus3.properties", &other_id(COPY))], &["."]).concat(), &["warning[KL130]"]);
    c.has(&findings(&other_id(&two), &[("bus3.properties", COPY)], &["."]).concat(), &["error[KL130]"]);
}

fn replaced_hosts(c: &mut Complaints) {
    let folder = scratch::new_folder();
    for id in ["1", "2", "3"] {
        let settings = COPY.replace("id=3", &format!("id={id}")).replace("//bus3", &format!("//bus{id}"));
        for side in ["before", "after"] {
            run::write(
                folder.path(),
                format!("{side}/bus{id}/server.properties"),
                settings.clone() + "log.dirs=/srv/kafka\n",
            );
        }
        let service = service(id).replace("    environment", "    network_mode: host\n    environment");
        run::write(folder.path(), format!("after/bus{id}/compose.yml"), format!("services:\n{service}"));
    }
    let plan = run::run(folder.path(), &["changes", "--before", "before", "after"]).out;
    c.has(&plan, &["[KL952]"]);
    c.lacks(&plan, &["Added:"]);

    // The names of services are not those of machines.
    for id in ["1", "2", "3"] {
        std::fs::remove_file(folder.path().join(format!("after/bus{id}/compose.yml"))).unwrap();
    }
    run::write(folder.path(), "after/dev/compose.yml", compose());
    c.lacks(&run::run(folder.path(), &["changes", "--before", "before", "after"]).out, &["[KL952]"]);
}

fn deleted_file(c: &mut Complaints) {
    let folder = scratch::new_folder();
    run::write(folder.path(), "before/compose.yml", compose());
    run::write(folder.path(), "before/bus4.properties", broker("4", "bus4", VOTERS));
    run::write(folder.path(), "after/compose.yml", compose());
    let plan = run::run(folder.path(), &["changes", "--before", "before", "after"]).out;
    c.has(&plan, &["help: If no node ran with its file, there is nothing to do", "--add-ignore"]);
}

fn broker(id: &str, host: &str, voters: &str) -> String {
    format!(
        "node.id={id}\nprocess.roles=broker\ncontroller.quorum.voters={voters}\ncontroller.listener.names=CONTROLLER\n\
         listeners=PLAINTEXT://:9092\nadvertised.listeners=PLAINTEXT://{host}:9092\nlog.dirs=/srv/kafka\n"
    )
}

fn service(id: &str) -> String {
    SERVICE.replace('@', id).replace("VOTERS_OF_ALL", VOTERS)
}

fn compose() -> String {
    format!("services:\n{}", ["1", "2", "3"].map(service).concat())
}

/// One line for each error and warning.
fn findings(compose: &str, files: &[(&str, &str)], paths: &[&str]) -> Vec<String> {
    let folder = scratch::new_folder();
    run::write(folder.path(), "compose.yml", compose);
    for (name, text) in files {
        run::write(folder.path(), name, text);
    }
    let out = run::run(folder.path(), &[&["--format=concise"], paths].concat()).out;
    out.lines().filter(|line| !line.contains(" info[")).map(str::to_owned).collect()
}
