//! A plan accounts for every difference, and only doubts what has changed.
//!
//! Each text in `systems/` has several files, which begin with `==> path`. A mark at the end of a line says
//! what an edit of that line must give; without one, nodes must restart or a rule must object.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use serde_json::{Value, json};

use super::Test;
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, case, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("differences: each line of a compose project", |c| each_line("compose", c)),
    ("differences: each line of docker run", |c| each_line("docker-run", c)),
    ("differences: each line of manifests", |c| each_line("manifests", c)),
    ("differences: each line of Bitnami's values", |c| each_line("bitnami", c)),
    ("differences: each line for Strimzi", |c| each_line("strimzi", c)),
    ("differences: each line for Confluent's operator", |c| each_line("confluent", c)),
    ("differences: each line of what is not read", |c| each_line("unread", c)),
    ("differences: each has its place", places),
    ("differences: a binary file, and one that moves", binary_file),
    ("differences: a folder beyond the limit", large_folder),
    ("differences: content alone restarts nothing by itself", unnoticed),
    ("differences: a folder of env files for each role", role_folders),
];

/// Every secret in the systems begins with this.
const SECRET: &str = "hush";

struct System {
    folder: PathBuf,
    /// The lines of each file, with their marks.
    files: BTreeMap<String, Vec<String>>,
}

impl System {
    /// Writes the same files for both revisions.
    fn new(name: &str, test: &str) -> System {
        let path = case::root().join(format!("testcases/harness/scenarios/adoption/systems/{name}.txt"));
        let mut system =
            System { folder: empty(&format!("differences-{name}-{test}")), files: BTreeMap::new() };
        for file in fs::read_to_string(path).unwrap().split("==> ").skip(1) {
            let mut lines = file.lines().map(str::to_owned);
            system.files.insert(lines.next().unwrap(), lines.collect());
        }

        for (file, lines) in &system.files {
            system.write(&format!("before/{file}"), lines);
            system.write(&format!("after/{file}"), lines);
        }
        system
    }

    fn write(&self, path: &str, lines: &[String]) {
        let text: String = lines.iter().flat_map(|line| [split_mark(line).0, "\n"]).collect();
        run::write(&self.folder, path, text);
    }

    fn replace(&self, file: &str, old: &str, new: &str) {
        super::edit(&self.folder.join("after").join(file), old, new);
    }

    fn output(&self, format: &str) -> String {
        run::run(&self.folder, &["changes", "--isolated", "--format", format, "--before", "before", "after"])
            .out
    }

    fn plan(&self) -> Value {
        serde_json::from_str(&self.output("json")).unwrap()
    }
}

fn split_mark(line: &str) -> (&str, &str) {
    line.split_once("  <- ").unwrap_or((line, "restart"))
}

/// The line with another last digit or letter; `None` if it has no value.
fn edited(line: &str) -> Option<String> {
    if line.ends_with(':') {
        return None;
    }
    let at = line.rfind(|c: char| c.is_ascii_alphanumeric())?;
    let other = match line.as_bytes()[at] {
        b'9' => '8',
        digit @ b'0'..=b'8' => char::from(digit + 1),
        _ => 'q',
    };
    Some(format!("{}{other}{}", &line[..at], &line[at + 1..]))
}

fn outcome(plan: &Value) -> &'static str {
    let has = |key: &str| plan["clusters"].as_array().unwrap().iter().any(|one| one[key] != json!([]));
    if has("restarts") || has("removed") || plan["verdict"] == "manual-steps" {
        return "restart";
    }
    if plan["certain"] == false {
        return "doubt";
    }
    if has("changes") || has("added") { "no restart" } else { "nothing" }
}

fn each_line(name: &str, c: &mut Complaints) {
    let system = System::new(name, "lines");
    for (file, lines) in &system.files {
        let path = format!("after/{file}");
        for (at, line) in lines.iter().enumerate() {
            let (line, mark) = split_mark(line);
            let Some(edited) = edited(line) else { continue };
            system.write(&path, &[&lines[..at], &[edited], &lines[at + 1..]].concat());

            let plan = system.plan();
            let found = outcome(&plan);
            if mark != "something" || found == "nothing" {
                c.equal(&format!("{file}:{} `{}`", at + 1, line.trim()), &mark, &found);
            }
            c.lacks(&plan.to_string(), &[SECRET]);
        }
        system.write(&path, lines);
    }

    for (file, lines) in system.files.iter().filter(|(file, _)| file.ends_with("ml") || file.ends_with(".sh"))
    {
        system.write(
            &format!("after/{file}"),
            &[&lines[..1], &["# reviewed".to_owned()], &lines[1..]].concat(),
        );
    }
    c.equal("comments", &"nothing", &outcome(&system.plan()));
}

fn places(c: &mut Complaints) {
    let system = System::new("manifests", "places");
    system.replace("kafka.yaml", "Seconds: 60", "Seconds: 90");
    system.replace("kafka.yaml", "      priorityClassName: high\n", "");
    system.replace("kafka.yaml", "-Xmx1g", "-Xmx2g");
    system.replace("around.yaml", "maxUnavailable: 1", "maxUnavailable: 2");

    let text = [
        "terminationGracePeriodSeconds: 60 -> 90 (after/kafka.yaml:14)",
        "(was at after/kafka.yaml:15)",
        "PodDisruptionBudget kafka spec.maxUnavailable: 1 -> 2 (after/around.yaml:15, no restart)",
    ];
    c.has(&system.output("text"), &text);
    c.has(&system.output("markdown"), &["kafka.yaml:14"]);

    let plan = system.plan();
    let schema = fs::read_to_string(case::root().join("dist/changes.schema.json")).unwrap();
    jsonschema::validate(&serde_json::from_str(&schema).unwrap(), &plan).unwrap();
    let changes = plan["clusters"][0]["changes"].as_array().unwrap();
    c.equal("each is listed once", &4, &changes.len());
    c.equal(
        "place",
        &json!({"file": "after/around.yaml", "line": 15, "revision": "after"}),
        &changes[0]["place"],
    );
    c.equal("certain", &json!(true), &plan["certain"]);
}

fn binary_file(c: &mut Complaints) {
    let system = System::new("compose", "binary");
    run::write(&system.folder, "before/tls/trust.jks", b"\xfe\xed\xfe\xed\0\0\0\x02\n#1");
    run::write(&system.folder, "after/tls/trust.jks", b"\xfe\xed\xfe\xed\0\0\0\x02\n#1");
    fs::rename(system.folder.join("after/tls"), system.folder.join("after/keys")).unwrap();
    system.replace("compose.yml", "./tls:/etc", "./keys:/etc");
    system.replace("compose.yml", "./tls:/out", "./keys:/out");
    // The content is the same, but Compose hashes the path.
    let changes = system.plan()["clusters"][0]["changes"].clone();
    c.equal("moved", &json!(["service definition", null]), &json!([changes[0]["key"], changes[1]]));

    run::write(&system.folder, "after/keys/trust.jks", b"\xfe\xed\xfe\xed\0\0\0\x02\n#2");
    c.has(&system.output("text"), &["mount /etc/tls/trust.jks: changed (after/keys/trust.jks)"]);
}

fn large_folder(c: &mut Complaints) {
    let system = System::new("compose", "large");
    (0..2001).for_each(|number| run::write(&system.folder, format!("after/tls/{number}.pem"), ""));
    c.has(&system.output("text"), &["mount /etc/tls was not compared: it has more than 2000 files"]);
}

fn unnoticed(c: &mut Complaints) {
    let system = System::new("compose", "unnoticed");
    system.replace("store.txt", "store", "other");
    c.has(&system.output("json"), &["--force-recreate"]);
    system.replace("kafka.env", "KAFKA_LOG", "KAFKA_NUM_IO_THREADS=12\nKAFKA_LOG");
    c.lacks(&system.output("json"), &["--force-recreate"]);

    let system = System::new("manifests", "unnoticed");
    system.replace("config.yaml", "KAFKA_LOG", "KAFKA_NUM_IO_THREADS: '12', KAFKA_LOG");
    c.has(&system.output("json"), &["rollout restart"]);
    system.replace("kafka.yaml", "-Xmx1g", "-Xmx2g");
    c.lacks(&system.output("json"), &["rollout restart"]);
}

/// They are one cluster, and each broker only reads its own key store.
fn role_folders(c: &mut Complaints) {
    let system = System::new("roles", "folders");
    // Env files that git ignores are not read, and the repository around this folder ignores it.
    super::git(&system.folder, &["init", "--quiet"]);
    system.replace("brokers/tls/b2.pem", "key", "renewed");
    let plan = system.plan();
    c.equal("certain", &json!(true), &plan["certain"]);
    c.equal("restarts", &json!(["brokers/b2/kafka"]), &plan["clusters"][0]["restarts"]);
}
