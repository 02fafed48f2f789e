//! A new command that deletes a cluster's data fails a change, in any script or pipeline that then starts the cluster.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use libtest_mimic::Trial;
use regex::Regex;
use serde::Deserialize;
use serde_json::Value;

use crate::harness::support::{Complaints, run, sample, scratch, trial};

/// The text of each file, by its name. In an edit, the entry `finds` has the expected finding, and `plan` a part of the plan.
type Files = BTreeMap<String, String>;

#[derive(Deserialize)]
struct Table {
    clusters: BTreeMap<String, Files>,
    /// By the name of the test, and then by the cluster.
    edits: BTreeMap<String, BTreeMap<String, Vec<Files>>>,
}

/// A file, its text, and the file and the text of the comment that `--add-ignore` writes.
const ACCEPTED: &[(&str, &str, &str, &str)] = &[
    ("up.sh", "DC down\n«¦docker volume rm shop_data»\nDC up -d", "up.sh", "\n# kraftlint"),
    ("Makefile", "up:\n\tDC down «¦-v»\n\tDC up -d", "Makefile", "\n\t# kraftlint"),
    ("Jenkinsfile", "node {\n  sh 'DC down «¦-v»'\n  sh 'DC up -d'\n}", "Jenkinsfile", "\n  // kraftlint"),
    ("justfile", "up:\n  DC down «¦-v»\n  DC up -d", "justfile", "\n  # kraftlint"),
    ("shop.service", "[Service]\nExecStart=DC up\nExecStop=DC down «¦-v»", "shop.service", "\n# kraftlint"),
    (
        ".gitlab-ci.yml",
        "ship:\n  script:\n  - DC down «¦-v»\n  - DC up -d",
        ".gitlab-ci.yml",
        "\n  # kraftlint",
    ),
    (
        ".gitlab-ci.yml",
        "ship:\n  script: |\n    DC down «¦-v»\n    DC up -d",
        ".gitlab-ci.yml",
        "\n    # kraftlint",
    ),
    // Neither a string of Groovy nor JSON takes a comment, so it goes to the node.
    ("Jenkinsfile", "sh '''\n  DC down «¦-v»\n  DC up -d\n'''", "compose.yml", "\n  # kraftlint"),
    ("package.json", r#"{"scripts": {"up": "«¦DC down -v && »DC up -d"}}"#, "compose.yml", "\n  # kraftlint"),
];

/// The ways to compare the work tree with the last commit. The last one is that of the hook.
const COMPARISONS: [&str; 3] =
    ["changes", "--since HEAD", "changes --since HEAD --brief --tracked --allow-empty"];

fn table() -> Table {
    serde_yaml::from_str(include_str!("deleting_commands.yaml")).unwrap()
}

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = vec![
        trial("deleting::an ignore comment accepts the command", accepted),
        trial("deleting::a password on the line is masked", masked),
        trial("deleting::the help keeps a reset as it is", called_reset),
    ];
    for name in table().edits.into_keys() {
        trials.push(trial(format!("deleting::{name}"), move |c| replay(&name, c)));
    }
    trials
}

fn replay(name: &str, c: &mut Complaints) {
    let table = table();
    for (cluster, edits) in &table.edits[name] {
        for edit in sample::rows(edits) {
            let (folder, mut files) = (scratch::new_folder(), table.clusters[cluster].clone());
            files.extend(edit.clone());
            let (expected, in_plan) = (Vec::from_iter(files.remove("finds")), files.remove("plan"));
            write(&folder.path().join("before"), &files, "${1}");
            write(&folder.path().join("after"), &files, "${2}");

            let about = format!("{cluster}: {edit:?}");
            c.equal(&about, &expected, &findings(folder.path()));
            let plan = run::run(folder.path(), &["changes", "--before", "before", "after"]);
            c.equal(&format!("exit code of {about}"), &i32::from(!expected.is_empty()), &plan.code);
            c.check(in_plan.is_none_or(|part| plan.out.contains(&part)), || format!("{about}: {}", plan.out));
        }
    }
}

/// Each new error and warning, as its rule and the text that it points to.
fn findings(folder: &Path) -> Vec<String> {
    let ran = run::run(folder, &["--format=json", "--before", "before", "after"]);
    let report: Value = serde_json::from_str(&ran.out).unwrap();

    let mut found = Vec::new();
    for finding in report["diagnostics"].as_array().unwrap().iter().filter(|one| one["severity"] != "info") {
        let label = &finding["labels"][0];
        let text = fs::read_to_string(folder.join(label["file"].as_str().unwrap())).unwrap();
        let [start, end] = ["start", "end"].map(|key| usize::try_from(label[key].as_u64().unwrap()).unwrap());
        found.push(format!("{} {}", finding["code"].as_str().unwrap(), &text[start..end]));
    }
    found
}

fn accepted(c: &mut Complaints) {
    for (file, text, commented, comment) in sample::rows(ACCEPTED) {
        let (folder, mut files) = (scratch::new_folder(), table().clusters["volume"].clone());
        files.insert((*file).to_owned(), (*text).to_owned());
        write(folder.path(), &files, "${1}");
        for command in ["init -q", "add .", "-c user.name=a -c user.email=a@example.org commit -q -m first"] {
            assert!(
                run::git().current_dir(folder.path()).args(command.split(' ')).status().unwrap().success()
            );
        }
        write(folder.path(), &files, "${2}");

        let codes = || COMPARISONS.map(|line| run::run(folder.path(), &Vec::from_iter(line.split(' '))).code);
        c.equal(&format!("exit codes for {text:?}"), &[1; 3], &codes());
        run::run(folder.path(), &["--since", "HEAD", "--add-ignore=on purpose"]);
        let written = fs::read_to_string(folder.path().join(commented)).unwrap();
        c.has(&written, &[&format!("{comment}: ignore[KL974] on purpose\n")]);
        c.equal(&format!("exit codes with a comment for {text:?}"), &[0; 3], &codes());
    }
}

fn masked(c: &mut Complaints) {
    let command = "sshpass -p tiger ssh box DC down «¦-v»; PASSWORD=sesame ssh box DC up -d";
    let texts = [
        ("Jenkinsfile", format!("sh '{command}'")),
        ("justfile", format!("up:\n  {command}")),
        ("package.json", format!(r#"{{"scripts": {{"up": "{command}"}}}}"#)),
    ];
    for (file, text) in texts {
        let (folder, mut files) = (scratch::new_folder(), table().clusters["volume"].clone());
        files.insert(file.to_owned(), text);
        write(&folder.path().join("before"), &files, "${1}");
        write(&folder.path().join("after"), &files, "${2}");

        let out = run::run(folder.path(), &["changes", "--before", "before", "after"]).out;
        c.has(&out, &["[KL974]", "down -v"]);
        c.lacks(&out, &["sesame", "tiger"]);
    }
}

fn called_reset(c: &mut Complaints) {
    let (folder, mut files) = (scratch::new_folder(), table().clusters["volume"].clone());
    files.insert("Makefile".to_owned(), "clean:\n\tDC down -v\n\nship: «¦clean»\n\tDC up -d".to_owned());
    write(&folder.path().join("before"), &files, "${1}");
    write(&folder.path().join("after"), &files, "${2}");

    let out = run::run(folder.path(), &["changes", "--before", "before", "after"]).out;
    let words = Vec::from_iter(out.split_whitespace()).join(" ");
    c.has(&words, &["Makefile:4:1 (the deploy runs it here)", "leave it as it is"]);
    c.lacks(&words, &["Remove this option"]);
}

/// Writes one revision. `side` is the group of the pattern that has its text.
fn write(folder: &Path, files: &Files, side: &str) {
    let edit = Regex::new("«([^¦]*)¦([^»]*)»").unwrap();
    for (name, text) in files {
        let text = edit
            .replace_all(text, side)
            .replace("DC", "docker compose")
            .replace("CONFIGS", "/opt/kafka/bin/kafka-configs.sh --alter --bootstrap-server")
            .replace("TOPICS", "/opt/kafka/bin/kafka-topics.sh --bootstrap-server");
        if !text.is_empty() {
            run::write(folder, name.replace("WORKFLOW", ".github/workflows/main.yml"), text + "\n");
        }
    }
}
