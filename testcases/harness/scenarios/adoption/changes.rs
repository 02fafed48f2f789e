//! `kraftlint changes`, and what `--since` needs for it.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::{Test, commit, edit, git, told};
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, refused};
use crate::harness::support::{Complaints, case};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("changes: another spelling or place is no change", no_change),
    ("changes: the same duration in another unit is no change", same_duration),
    ("changes: controllers restart first", rolling),
    ("changes: nodes come and go", come_and_go),
    ("changes: when stopping all nodes helps", full_stop),
    ("changes: a comment accepts one change", accepted),
    ("changes: secrets only show as changed", secrets),
    ("changes: the verdict says what is unknown", unknown),
    ("changes: before the first commit", first_commit),
    ("changes: with a mistake", mistakes),
    ("changes: another order of the inventory", reordered),
    ("changes: a project in the working directory has its name", unnamed_project),
    ("changes: a role of two inventories", shared_role),
];

const VOTERS: &str = "controller.quorum.voters=2@k2:9093,3@k3:9093,4@k4:9093";

/// Node 1 is only a broker.
fn node(id: u32) -> String {
    let (roles, own) = match id {
        2..=4 => ("broker,controller", format!(",CONTROLLER://k{id}:9093")),
        _ => ("broker", String::new()),
    };
    format!(
        "process.roles={roles}\nnode.id={id}\n{VOTERS}\ncontroller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://k{id}:9092{own}\n\
         log.dirs=/var/lib/kafka\nlog.retention.hours=48\n"
    )
}

fn files(name: &str) -> PathBuf {
    let folder = empty(&format!("changes-{name}"));
    (1..=4).for_each(|id| run::write(&folder, format!("prod/k{id}.properties"), node(id)));
    git(&folder, &["init", "--quiet"]);
    folder
}

fn repository(name: &str) -> PathBuf {
    let folder = files(name);
    commit(&folder);
    folder
}

fn edit_all(folder: &Path, old: &str, new: &str) {
    for id in 1..=4 {
        let path = folder.join(format!("prod/k{id}.properties"));
        fs::write(&path, fs::read_to_string(&path).unwrap().replace(old, new)).unwrap();
    }
}

/// The plan in JSON, which must fit its schema.
pub(super) fn plan(folder: &Path, args: &[&str]) -> Value {
    let ran = run::run(folder, &[&["changes", "--format", "json"], args].concat());
    let plan = serde_json::from_str(&ran.out).unwrap_or_else(|_| panic!("no JSON: {}", ran.err));
    let schema = fs::read_to_string(case::root().join("dist/changes.schema.json")).unwrap();
    jsonschema::validate(&serde_json::from_str(&schema).unwrap(), &plan).unwrap();
    plan
}

fn no_change(c: &mut Complaints) {
    let folder = repository("none");
    edit_all(&folder, "log.retention.hours=48", "# two days\nlog.retention.minutes = 2880");
    edit_all(&folder, "2@k2:9093,3@k3:9093", "3@k3:9093,2@k2:9093");
    git(&folder, &["mv", "prod", "live"]);
    let ran = run::run(&folder, &["changes"]);
    c.equal("exit code", &0, &ran.code);
    c.has(&ran.out, &["No changes to 1 cluster with 4 nodes.", "Verdict: nothing to do"]);
}

fn unnamed_project(c: &mut Complaints) {
    let case = case::root().join("testcases/rules/KL952-data-directory-changed/volume-renamed");
    let unnamed = |side: &str| {
        fs::read_to_string(case.join(side).join("compose.yml")).unwrap().replace("name: orders\n", "")
    };
    let folder = empty("changes-shop");
    git(&folder, &["init", "--quiet"]);
    run::write(&folder, "compose.yml", unnamed("before"));
    commit(&folder);
    run::write(&folder, "compose.yml", unnamed("after"));

    let ran = run::run(&folder, &["changes"]);
    c.equal("exit code", &1, &ran.code);
    c.has(&ran.out, &["KL952", "changes-shop_", "Verdict: manual steps first"]);
}

fn same_duration(c: &mut Complaints) {
    let folder = empty("changes-same-duration");
    let compose = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n    stop_grace_period: 90s\n";
    run::write(&folder, "compose.yml", compose);
    git(&folder, &["init", "--quiet"]);
    commit(&folder);
    for (duration, is_same) in [("1m30s", true), ("90000ms", true), ("1m29s1000ms", true), ("90001ms", false)]
    {
        run::write(&folder, "compose.yml", compose.replace("90s", duration));
        let plan = run::run(&folder, &["changes"]).out;
        c.check(plan.contains("Verdict: nothing to do") == is_same, || format!("{duration}: {plan}"));
    }
}

fn rolling(c: &mut Complaints) {
    let folder = repository("rolling");
    edit_all(&folder, "hours=48", "hours=72");
    let plan = plan(&folder, &[]);
    c.equal("verdict", &json!(["rolling-restart", true]), &json!([plan["verdict"], plan["certain"]]));
    let cluster = &plan["clusters"][0];
    let steps = [2, 3, 4, 1]
        .map(|id| json!({"action": "restart", "nodes": [format!("prod/k{id}")], "outages": ["clients"]}));
    c.equal("steps", &json!(steps), &cluster["steps"]);
    let change = &cluster["changes"][0];
    let values = json!([change["key"], change["before"]["value"], change["after"]["value"]]);
    c.equal("change", &json!(["log.retention.hours", "48", "72"]), &values);
    c.has(
        &run::run(&folder, &["changes", "--format", "markdown"]).out,
        &[
            "`48` → `72`",
            "prod/k4 (id 4), prod/k1 (id 1).",
            "3. Update the node: install",
            "Topics with one replica",
        ],
    );
}

fn come_and_go(c: &mut Complaints) {
    let folder = repository("come-and-go");
    run::write(&folder, "prod/k5.properties", node(5));
    let added = plan(&folder, &[]);
    c.equal(
        "added",
        &json!(["no-restart", ["prod/k5"]]),
        &json!([added["verdict"], added["clusters"][0]["added"]]),
    );
    commit(&folder);
    fs::remove_file(folder.join("prod/k5.properties")).unwrap();
    c.equal("a deleted file", &"KL958".to_owned(), &told(&folder, &["--since", "HEAD"]));
    c.equal("verdict", &json!("manual-steps"), &plan(&folder, &[])["verdict"]);
    c.equal("exit code", &1, &run::run(&folder, &["changes"]).code);
    fs::remove_dir_all(folder.join("prod")).unwrap();
    c.has(&run::run(&folder, &["changes", "prod"]).out, &["removed from the files"]);
}

fn full_stop(c: &mut Complaints) {
    let folder = repository("full-stop");
    edit_all(&folder, ":9093", ":9095");
    c.equal("static voters", &json!("stop-all"), &plan(&folder, &[])["verdict"]);
    edit_all(
        &folder,
        &VOTERS.replace("9093", "9095"),
        "controller.quorum.bootstrap.servers=k2:9095,k3:9095,k4:9095",
    );
    commit(&folder);
    edit_all(&folder, ":9095", ":9093");
    c.equal("a dynamic quorum", &json!("manual-steps"), &plan(&folder, &[])["verdict"]);
}

fn accepted(c: &mut Complaints) {
    let folder = repository("accepted");
    let (file, new) = (folder.join("prod/k1.properties"), || told(&folder, &["--since", "HEAD"]));
    edit(&file, "/var/lib/kafka", "/srv/kafka");
    c.equal("moved", &"KL952".to_owned(), &new());
    refused(&run::run(&folder, &["--since", "HEAD", "--add-ignore"]), "describe how you made it safe", c);
    run::run(&folder, &["--since", "HEAD", "--add-ignore=copied the files"]);
    c.equal("accepted", &String::new(), &new());
    c.has(
        &run::run(&folder, &["changes"]).out,
        &["Accepted with an ignore comment", "Verdict: rolling restart"],
    );
    commit(&folder);
    c.equal("a later run", &String::new(), &(new() + &told(&folder, &["--select", "KL9"])));
    edit(&file, "/srv/kafka", "/data/kafka");
    c.equal("the next change", &"KL952".to_owned(), &new());
}

fn secrets(c: &mut Complaints) {
    let folder = files("secrets");
    edit_all(&folder, "log.dirs", "ssl.key.password=Zq7wOld\nacme.salt=zqxjOld\nlog.dirs");
    commit(&folder);
    edit_all(&folder, "Old", "New");
    for format in ["text", "json", "markdown"] {
        let out = run::run(&folder, &["changes", "--format", format]).out;
        c.has(&out, &["ssl.key.password", "acme.salt"]);
        c.lacks(&out, &["Zq7w", "zqxj"]);
    }
}

fn unknown(c: &mut Complaints) {
    let folder = repository("unknown");
    let provider = "config.providers=env\nconfig.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider";
    edit_all(&folder, "log.dirs", &format!("num.io.threads=${{env:THREADS}}\n{provider}\nlog.dirs"));
    c.equal("certain", &json!(false), &plan(&folder, &[])["certain"]);
    c.has(&run::run(&folder, &["changes"]).out, &["but needs review", "num.io.threads"]);
}

fn first_commit(c: &mut Complaints) {
    let ran = run::run(&files("first"), &["changes"]);
    c.equal("exit code", &0, &ran.code);
    c.has(&ran.out, &[": new", "Added: k1 (id 1)"]);
}

fn mistakes(c: &mut Complaints) {
    let folder = repository("mistakes");
    refused(&run::run(&folder, &["changes", "--since", "mian"]), "this clone has no revision `mian`", c);
    refused(&run::run(&folder, &["changes", "--since", "HEAD~1..HEAD"]), "not a range", c);
    refused(&run::run(&folder, &["changes", "--before", "gone"]), "there is no folder gone", c);
    refused(&run::run(&folder, &["changes", "main"]), "if it is a git revision, write `--since main`", c);
    let clone = empty("changes-shallow");
    edit_all(&folder, "hours=48", "hours=72");
    commit(&folder);
    git(&clone, &["clone", "--quiet", "--depth=1", &format!("file://{}", folder.display()), "."]);
    refused(&run::run(&clone, &["changes", "--since", "HEAD~1"]), "this clone is shallow", c);
}

/// A template that counts the hosts gives them other ids.
fn reordered(c: &mut Complaints) {
    let folder = empty("changes-reordered");
    let template = format!(
        "process.roles=broker\nnode.id={{{{ groups.brokers.index(inventory_hostname) + 11 }}}}\n{VOTERS}\n\
         controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://{{{{ inventory_hostname }}}}:9092\nlog.dirs=/var/lib/kafka\n"
    );
    run::write(&folder, "server.properties.j2", template);
    run::write(
        &folder,
        "site.yml",
        "- hosts: brokers\n  tasks:\n    - template: src=server.properties.j2 dest=/etc/kafka/\n",
    );
    run::write(&folder, "hosts", "[brokers]\nfir\nelm\noak\n");
    git(&folder, &["init", "--quiet"]);
    commit(&folder);
    edit(&folder.join("hosts"), "fir\nelm", "elm\nfir");
    let ran = run::run(&folder, &["changes"]);
    c.equal("exit code", &1, &ran.code);
    c.has(&ran.out, &["node-id-changed", "fir", "elm"]);
}

/// Each cluster gets its own verdict.
fn shared_role(c: &mut Complaints) {
    let (example, folder) = (case::root().join("examples/ansible"), empty("changes-shared-role"));
    for file in case::files_below(&example) {
        run::write(&folder, file.strip_prefix(&example).unwrap(), fs::read(&file).unwrap());
    }
    edit(&folder.join("inventories/production/hosts.ini"), "13 kafka_node_id=2", "13 kafka_node_id=3");
    git(&folder, &["init", "--quiet"]);
    commit(&folder);
    edit(&folder.join("roles/kafka/defaults/main.yml"), "4.1.0", "4.0.0");
    let out = run::run(&folder, &["changes"]).out;
    c.has(&out, &["10.0.1.11:9092", "10.0.2.11:9092"]);
    c.lacks(&out, &["rolling restart"]);
    commit(&folder);
    edit(&folder.join("roles/kafka/templates/server.properties.j2"), "replicas=2", "replicas=two");
    c.lacks(&run::run(&folder, &["changes"]).out, &["rolling restart"]);
}
