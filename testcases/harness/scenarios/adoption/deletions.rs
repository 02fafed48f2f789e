//! Findings about what only the earlier files have, and the list that accepts them.

use std::fs;
use std::path::PathBuf;

use super::{Test, commit, edit, git, told};
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, case, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("deletions: every format shows the earlier place, without secrets", formats),
    ("deletions: the printed line accepts one, once", printed_line),
    ("deletions: --add-ignore works with any PATH", add_ignore),
    ("deletions: --add-ignore works without git", without_git),
    ("deletions: a topic counts without its cluster", lone_topic),
    ("deletions: the nodes of Strimzi keep their ids", kept_ids),
];

const LIST: &str = ".kraftlint-deletions";

fn of_case(path: &str) -> String {
    fs::read_to_string(case::root().join("testcases/rules").join(path)).unwrap()
}

fn compose() -> String {
    of_case("KL970-data-left-behind/cluster-deleted/before/compose.yml")
}

fn repository(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = empty(&format!("deletions-{name}"));
    for (path, text) in files {
        run::write(&folder, path, text);
    }
    git(&folder, &["init", "--quiet"]);
    commit(&folder);
    folder
}

fn formats(c: &mut Complaints) {
    let text = compose().replace("  kafka:\n", "  kafka: # password=Zq7wHush\n");
    let folder = repository("formats", &[("compose.yml", &text)]);
    fs::remove_file(folder.join("compose.yml")).unwrap();

    let of_check = "full concise json github gitlab sarif junit checkstyle rdjson markdown html";
    for (command, formats) in [("check", of_check), ("changes", "text json markdown")] {
        for format in formats.split(' ') {
            let ran = run::run(&folder, &[command, "--since", "HEAD", "--format", format]);
            c.equal(&format!("exit code of {command} as {format}"), &1, &ran.code);
            c.has(&ran.out, &["KL970", "compose.yml"]);
            // These two only have the path, which must be the real one.
            if !["gitlab", "checkstyle"].contains(&format) {
                c.has(&ran.out, &["before"]);
            }
            c.lacks(&ran.out, &["Zq7w"]);
        }
    }
    c.has(&run::run(&folder, &["changes"]).out, &["3 |   kafka:\n", "Verdict: manual steps first"]);
}

fn printed_line(c: &mut Complaints) {
    let folder = repository("line", &[("dev/compose.yml", &compose()), ("prod/compose.yml", &compose())]);
    let delete = |stage: &str| fs::remove_dir_all(folder.join(stage)).unwrap();
    let new = || told(&folder, &["--since", "HEAD"]);

    delete("dev");
    c.has(&run::run(&folder, &["changes"]).out, &["`KL970 dev/kafka: REASON`", LIST]);
    run::write(&folder, LIST, "KL970 dev/kafka: not used\n");
    c.equal("accepted", &String::new(), &new());

    delete("prod");
    c.equal("another cluster", &"KL970".to_owned(), &new());

    run::write(&folder, "dev/compose.yml", compose());
    commit(&folder);
    delete("dev");
    c.equal("the next deletion", &"KL970".to_owned(), &new());
}

fn add_ignore(c: &mut Complaints) {
    for (number, path) in [".", "sites", "sites/prod", "sites/prod/compose.yml"].into_iter().enumerate() {
        let folder = repository(&format!("path-{number}"), &[("sites/prod/compose.yml", &compose())]);
        fs::remove_dir_all(folder.join("sites/prod")).unwrap();

        let ran = run::run(&folder, &["--since", "HEAD", "--add-ignore=not used", path]);
        c.has(&ran.err, &["Accepted 1 deletion"]);
        for later in [".", "sites", path] {
            let code = run::run(&folder, &["--since", "HEAD", later]).code;
            c.equal(&format!("accepted for {path}, checked for {later}"), &0, &code);
        }
    }
}

fn without_git(c: &mut Complaints) {
    let folder = empty("deletions-copy");
    run::write(&folder, "old/compose.yml", compose());
    run::write(&folder, "new/README.md", "");

    let ran = run::run(&folder, &["--before", "old", "new", "--add-ignore=not used"]);
    c.equal("exit code", &0, &ran.code);
    c.has(&fs::read_to_string(folder.join("new").join(LIST)).unwrap(), &["KL970 kafka: not used\n"]);
}

fn lone_topic(c: &mut Complaints) {
    let topic = of_case("KL971-topic-removed/fewer-partitions/before/topics.yaml");
    let folder = repository("topic", &[("topics.yaml", &topic)]);
    edit(&folder.join("topics.yaml"), "invoices", "bills");
    c.has(&run::run(&folder, &["changes"]).out, &["KL971", "manual steps first"]);

    run::run(&folder, &["--since", "HEAD", "--add-ignore=it was empty"]);
    c.equal("accepted", &0, &run::run(&folder, &["changes"]).code);
}

fn kept_ids(c: &mut Complaints) {
    let annotated = "  annotations: {strimzi.io/next-node-ids: \"[1-9]\"}\n  labels:";
    let cluster = of_case("KL971-topic-removed/fewer-partitions/before/kafka.yaml");
    let folder = repository("ids", &[("kafka.yaml", &cluster.replace("  labels:", annotated))]);

    edit(&folder.join("kafka.yaml"), "[1-9]", "[21-29]");
    c.has(&run::run(&folder, &["changes"]).out, &["nothing to do"]);
    edit(&folder.join("kafka.yaml"), "replicas: 3", "replicas: 4");
    c.has(&run::run(&folder, &["changes"]).out, &["Added: ledger-nodes-21 (id 21)\n"]);
}
