//! The six answers: one cluster in every form, with each founding fault, and with random values hidden.
//!
//! The first line of a file in `forms/` is how that form writes an unknown value. Each `=== NAME` starts a
//! file, in which `«slot»` stands for a value. A form lacks the slots that its operator or chart fills.
//!
//! A check never holds for a cluster with its fault, whichever values are hidden.

mod guard;
mod known;
mod origins;
mod output;
mod rows;
mod sizes;

use std::fs;
use std::path::PathBuf;

use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, case, needs, run, sample, trial};

struct Slot {
    name: &'static str,
    sound: &'static str,
    wrong: &'static str,
    /// The check that the wrong value breaks.
    check: &'static str,
}

const SLOTS: [Slot; 7] = [
    Slot { name: "id", sound: "7", wrong: "1", check: "node-ids" },
    Slot { name: "voter", sound: "2", wrong: "5", check: "voters" },
    Slot {
        name: "cluster",
        sound: "Mx4tG0nVQ7e2rWb9ZyHcuA",
        wrong: "Tq8vB1mXR3a5sYc0WzJduQ",
        check: "cluster-id",
    },
    Slot { name: "port", sound: "9093", wrong: "9095", check: "controller-port" },
    Slot { name: "limit", sound: "6000000", wrong: "2000000", check: "message-sizes" },
    Slot { name: "inter", sound: "DATA", wrong: "QUORUM", check: "controller-listener" },
    Slot { name: "names", sound: "QUORUM", wrong: "DATA", check: "controller-listener" },
];

const FORMS: [&str; 10] = [
    "properties",
    "compose",
    "env-files",
    "docker-run",
    "ansible",
    "cp-ansible",
    "manifests",
    "bitnami",
    "strimzi",
    "confluent-operator",
];

/// The tool that renders the manifests if this file is beside them.
const RENDERED: [(&str, &str); 2] = [
    ("helm", "=== Chart.yaml\napiVersion: v2\nname: bus\nversion: 1.0.0\n"),
    ("kustomize", "=== kustomization.yaml\nnamespace: shop\nresources: [templates/kafka.yaml]\n"),
];

pub(super) fn trials() -> Vec<Trial> {
    let tables = [guard::trials(), origins::trials(), sizes::trials(), rows::trials(), forms()];
    tables.into_iter().flat_map(sample::of).chain(output::trials()).chain(known::trials()).collect()
}

fn forms() -> Vec<Trial> {
    let mut all = Vec::new();
    for name in FORMS {
        all.push(trial(format!("answers::{name}"), move |c| try_faults(name, &form(name), c)));
    }
    for (tool, file) in RENDERED {
        all.push(trial(format!("answers::{tool}"), move |c| {
            needs::program(tool);
            try_faults(tool, &(form("manifests") + file), c);
        }));
    }
    all
}

pub(crate) fn form(name: &str) -> String {
    fs::read_to_string(case::root().join(format!("testcases/harness/invariants/answers/forms/{name}.txt")))
        .unwrap()
}

/// Writes the files with one `wrong` slot, and some that are `hidden`.
pub(crate) fn write(name: &str, form: &str, wrong: &str, hidden: &[&str]) -> PathBuf {
    let (unknown, files) = form.split_once('\n').unwrap();
    let mut files = files.to_owned();
    for slot in &SLOTS {
        let value = match slot.name {
            name if hidden.contains(&name) => &unknown.replace("NAME", name),
            name if name == wrong => slot.wrong,
            _ => slot.sound,
        };
        files = files.replace(&format!("«{}»", slot.name), value);
    }

    let folder = empty(&format!("answers-{name}"));
    // Otherwise the .gitignore of this project would cover the inventories.
    fs::create_dir(folder.join(".git")).unwrap();
    for (file, text) in files.split("=== ").filter_map(|part| part.split_once('\n')) {
        run::write(&folder, file, text);
    }
    folder
}

fn try_faults(name: &str, form: &str, c: &mut Complaints) {
    let report = |wrong: &str, hidden: &[&str]| -> Value {
        let ran = run::run(&write(name, form, wrong, hidden), &["--render", "--strict", "--format", "json"]);
        serde_json::from_str(&ran.out).unwrap()
    };

    let sound = report("", &[]);
    c.equal("the gaps of a sound cluster", &Value::Array(Vec::new()), &sound["unread"]);
    let mut seed = 53;

    for slot in &SLOTS {
        let answer = answer_to(slot.check, &sound);
        if !form.contains(&format!("«{}»", slot.name)) {
            c.check(is(&answer, &["holds", "not-applicable"]), || format!("sound: {answer}"));
            continue;
        }
        c.check(is(&answer, &["holds"]), || format!("sound {}: {answer}", slot.name));

        let answer = answer_to(slot.check, &report(slot.name, &[]));
        c.check(is(&answer, &["broken"]), || format!("wrong {}: {answer}", slot.name));

        let random = (0..sample::size(10)).map(|_| some_slots(&mut seed));
        for hidden in random.chain([vec![slot.name]]) {
            let report = report(slot.name, &hidden);
            let answer = answer_to(slot.check, &report);
            let is_unread = answer.is_null() && report["summary"]["unread"].as_u64() > Some(0);
            c.check(is_unread || is(&answer, &["broken", "unknown"]), || {
                format!("wrong {} without {hidden:?}: {answer}", slot.name)
            });
        }
    }
}

/// About a third of them.
fn some_slots(seed: &mut u64) -> Vec<&'static str> {
    let mut chosen = Vec::new();
    for slot in &SLOTS {
        *seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        if (*seed >> 33).is_multiple_of(3) {
            chosen.push(slot.name);
        }
    }
    chosen
}

/// If the nodes fall apart into several clusters, the worst answer.
fn answer_to(check: &str, report: &Value) -> Value {
    let clusters = report["clusters"].as_array().unwrap();
    let all = clusters.iter().flat_map(|cluster| cluster["answers"].as_array().unwrap());
    let own = all.filter(|answer| answer["check"] == check);
    own.max_by_key(|answer| (is(answer, &["broken"]), is(answer, &["unknown"]))).cloned().unwrap_or_default()
}

fn is(answer: &Value, statuses: &[&str]) -> bool {
    statuses.iter().any(|status| answer["status"] == *status)
}
