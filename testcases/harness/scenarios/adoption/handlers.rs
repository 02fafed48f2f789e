//! Handlers and comments in templates, as `oracle/ansible/handlers` has recorded them.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::{Test, commit, edit, git, told};
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, json};
use crate::harness::support::{Complaints, case};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("handlers: a plan has the restarts that Ansible makes", restarts),
    ("handlers: --add-ignore restarts nothing", ignores),
    ("handlers: a plan warns of restarts at the same time", serial),
    ("handlers: an unknown one makes the plan uncertain", unknown),
    ("handlers: a removed broker is accepted in the inventory", removed_broker),
    ("handlers: both forms of a comment work above one line", both_forms),
];

const TEMPLATE: &str = "server.properties.j2";

fn recorded() -> Vec<Value> {
    let lines = fs::read_to_string(case::root().join("testcases/oracle/ansible/handlers.jsonl")).unwrap();
    lines.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

fn write(folder: &Path, files: &Value) {
    for (name, text) in files.as_object().unwrap() {
        run::write(folder, name, text.as_str().unwrap());
    }
}

fn repository(test: &str, project: &Value) -> PathBuf {
    let folder = empty(&format!("handlers-{test}"));
    git(&folder, &["init", "--quiet"]);
    write(&folder, &project["files"]);
    commit(&folder);
    folder
}

/// The plan on one line.
fn plan(folder: &Path) -> String {
    Vec::from_iter(run::run(folder, &["changes"]).out.split_whitespace()).join(" ")
}

fn is_for_ignore(project: &Value) -> bool {
    project["name"].as_str().unwrap().starts_with("ignore")
}

fn restarts(c: &mut Complaints) {
    for project in recorded().iter().filter(|project| !is_for_ignore(project)) {
        let folder = repository("restarts", project);
        write(&folder, &project["edited"]);
        let expected = if project["restarts"] == true {
            "Verdict: rolling restart 1."
        } else {
            "Verdict: nothing to do"
        };
        c.has(&format!("{}: {}", project["name"], plan(&folder)), &[expected]);
    }
}

fn ignores(c: &mut Complaints) {
    for project in recorded().iter().filter(|project| is_for_ignore(project)) {
        let (folder, name) = (repository("ignores", project), project["name"].as_str().unwrap());
        let (left, files) = if project["restarts"] == true { ("KL501", "files") } else { ("", "edited") };
        c.equal(name, &left, &told(&folder, &["--select", "KL501,KL901", "--add-ignore=known"]).as_str());
        for (file, text) in project[files].as_object().unwrap() {
            c.equal(name, &text.as_str().unwrap(), &fs::read_to_string(folder.join(file)).unwrap().as_str());
        }
        c.has(&format!("{name}: {}", plan(&folder)), &["Verdict: nothing to do"]);
    }
}

/// Four brokers, whose controller is elsewhere.
fn brokers(test: &str) -> PathBuf {
    let folder = repository(test, &recorded()[0]);
    run::write(
        &folder,
        "hosts",
        "[kafka]\nash id=2\nfir id=3\noak id=4\nyew id=5\n[kafka:vars]\nout=/etc/kafka\n",
    );
    edit(&folder.join(TEMPLATE), "broker,controller", "broker");
    edit(
        &folder.join(TEMPLATE),
        "elm.example.net:9092,CONTROLLER://elm.example.net:9093",
        "{{ inventory_hostname }}:9092",
    );
    commit(&folder);
    folder
}

fn serial(c: &mut Complaints) {
    let folder = brokers("serial");
    edit(&folder.join(TEMPLATE), "log.dirs", "num.io.threads=9\nlog.dirs");
    c.has(&plan(&folder), &["The handler at site.yml:4 restarts Kafka", "at the same time"]);

    edit(&folder.join("site.yml"), "  tasks", "  serial: 1\n  tasks");
    c.has(&plan(&folder), &["The handler at site.yml:5 restarts Kafka"]);
    c.lacks(&plan(&folder), &["at the same time"]);
}

fn unknown(c: &mut Complaints) {
    for handler in ["command: /opt/bin/bounce", "systemd: {name: bus, state: restarted}"] {
        let folder = brokers("unknown");
        edit(&folder.join("site.yml"), "systemd: {name: kafka, state: restarted}", handler);
        commit(&folder);
        edit(&folder.join(TEMPLATE), "log.dirs", "# ours\nlog.dirs");
        c.has(&plan(&folder), &["server.properties.j2:6", "may restart Kafka", "Verdict: needs review"]);
    }
}

fn removed_broker(c: &mut Complaints) {
    const CHECK: [&str; 4] = ["--select", "KL958", "--since", "HEAD"];
    let folder = brokers("removed");
    let template = fs::read_to_string(folder.join(TEMPLATE)).unwrap();
    edit(&folder.join("hosts"), "yew id=5\n", "");

    let found = json(&run::run(&folder, &[&CHECK[..], &["--format", "json"]].concat()));
    c.equal(
        "the fingerprint in baselines",
        &Some("9ec05f1831f97f67"),
        &found.diagnostics()[0]["fingerprint"].as_str(),
    );
    edit(&folder.join(TEMPLATE), "process.roles", "# kraftlint: ignore[KL958] moved\nprocess.roles");
    c.equal("with a comment in the template", &"", &told(&folder, &CHECK).as_str());
    run::write(&folder, TEMPLATE, &template);

    c.equal("accepted", &"", &told(&folder, &[&CHECK[..], &["--add-ignore=moved"]].concat()).as_str());
    c.equal("the template", &template, &fs::read_to_string(folder.join(TEMPLATE)).unwrap());
    c.has(&plan(&folder), &["Verdict: no restart"]);
}

fn both_forms(c: &mut Complaints) {
    let folder = brokers("both-forms");
    let lines = "# kraftlint: ignore[KL501]\n{# kraftlint: ignore[KL502] #}\nnum.io.thraeds=9\nlog.dirs";
    edit(&folder.join(TEMPLATE), "log.dirs", lines);
    c.equal("only the second is unused", &"KL901", &told(&folder, &["--select", "KL50,KL901"]).as_str());

    edit(&folder.join(TEMPLATE), "thraeds", "threads");
    commit(&folder);
    run::run(&folder, &["--select", "KL50,KL901", "--fix"]);
    c.has(&plan(&folder), &["Verdict: nothing to do"]);
    run::run(&folder, &["--select", "KL50,KL901", "--fix", "--unsafe-fixes"]);
    c.lacks(&fs::read_to_string(folder.join(TEMPLATE)).unwrap(), &["{#", "kraftlint"]);
}
