//! A command counts the same in a script, a Makefile and both kinds of pipeline.
//!
//! Each line of `origins.txt` has a form, and a command that changes its answers or doubts.

use libtest_mimic::Trial;
use serde_json::Value;

use super::{form, write};
use crate::harness::support::{Complaints, run, trial};

/// Each file up to its command.
const ORIGINS: [&str; 4] = [
    "up.sh\n",
    "Makefile\nup:\n\t",
    ".github/workflows/up.yml\non: push\njobs:\n  up:\n    steps:\n      - run: |\n          ",
    ".gitlab-ci.yml\nup:\n  script:\n    - |\n      ",
];

/// These only start a Kafka on the runner.
const THROWAWAY: [&str; 3] = [
    "kafka-storage.sh format -t Tq8vB1mXR3a5sYc0WzJduQ -c b7/server.properties",
    "ssh gate true; docker exec mq kafka-storage.sh format -t Tq8vB1mXR3a5sYc0WzJduQ -c mq.properties",
    "docker run -d --name b7 -p 9092:9092 apache/kafka:4.1.0",
];

pub(super) fn trials() -> Vec<Trial> {
    let lines = include_str!("origins.txt").lines().enumerate();
    lines
        .map(|(at, line)| trial(format!("answers::origins::{line}"), move |c| try_each(at, line, c)))
        .chain([trial("answers::origins::throwaway".to_owned(), try_throwaway)])
        .collect()
}

/// No finding comes, and that of the producer stays.
fn try_throwaway(c: &mut Complaints) {
    let findings = |files: &str| {
        let folder = write("origins-throwaway", files, "limit", &[]);
        let out = run::run(&folder, &["--format", "github"]).out;
        let is_serious = |line: &&str| line.starts_with("::error") || line.starts_with("::warning");
        Vec::from_iter(out.lines().filter(is_serious).map(str::to_owned))
    };
    for base in ["properties", "compose"].map(form) {
        let before = findings(&base);
        c.check(!before.is_empty(), || "the fault was not found".to_owned());
        for pipeline in &ORIGINS[2..] {
            for command in THROWAWAY {
                c.equal(command, &before, &findings(&format!("{base}=== {pipeline}{command}\n")));
            }
        }
    }
}

fn try_each(number: usize, line: &str, c: &mut Complaints) {
    let (base, command) = line.split_once(": ").unwrap();
    let base = match base {
        "nothing" => "\n".to_owned(),
        "unformatted" => form("properties").replace("kafka-storage.sh format -t \"«cluster»\"", "true"),
        name => form(name),
    };
    let with = |file: &str| result(number, &format!("{base}=== {file}\n"));

    let results = ORIGINS.map(|origin| {
        let dollar = if origin.starts_with("Makefile") { "$$" } else { "$" };
        with(&format!("{origin}{}", command.replace('$', dollar)))
    });
    c.check(results[0] != with("up.sh\ntrue"), || "the command changes nothing".to_owned());
    for (origin, result) in ORIGINS.iter().zip(&results) {
        c.equal(origin, &results[0], result);
    }
}

/// The verdict, the answers and the doubts, without their places.
fn result(number: usize, files: &str) -> Vec<String> {
    let folder = write(&format!("origins-{number}"), files, "", &[]);
    let shown: Value = serde_json::from_str(&run::run(&folder, &["show", "--format", "json"]).out).unwrap();
    let cluster = &shown["clusters"][0];

    let rows = [&cluster["answers"], &shown["doubts"]].into_iter().filter_map(Value::as_array).flatten();
    let fields =
        rows.flat_map(|row| ["status", "reason", "about", "subject", "workload"].map(|key| &row[key]));
    // The name of a node begins with the folder of its file.
    let text = |field: &Value| field.to_string().replace(".github/workflows/", "");
    fields.chain([&cluster["verdict"]]).filter(|field| !field.is_null()).map(text).collect()
}
