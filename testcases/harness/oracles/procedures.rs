//! Real clusters have followed what the helps and plans say about voters, ids and logins. For a new or changed
//! procedure, add a case to `oracle/kafka/boot/changes`, record it, and name it here.

use std::collections::BTreeSet;

use libtest_mimic::Trial;
use serde_json::Value;

use super::{recorded, recoveries};
use crate::harness::support::case::{self, Case};
use crate::harness::support::view::text;
use crate::harness::support::{Complaints, run, trial};

/// A rule, the `MARKS` in one of its helps, and the recordings that follow that help.
const PROCEDURES: &[(&str, &str, &[&str])] = &[
    ("KL710", "users", &["scram-user-created-before-full-stop"]),
    ("KL956", "remove status", &["controller-added-and-removed"]),
    ("KL958", "reassign unregister", &["broker-replaced", "broker-emptied-and-role-removed"]),
    (
        "KL961",
        "listener drop",
        &["inter-broker-all-stopped", "controller-all-stopped", "controller-in-three-rolls-after-finalizing"],
    ),
    ("KL961", "second-user", &["plain-second-user", "scram-second-user"]),
    ("KL965", "users", &["scram-clients-after-format", "scram-user-created-before-full-stop"]),
    ("KL975", "mirror empty", &["repair-of-both-ids", "repair-of-a-broker-id", "dead-controller-replaced"]),
    ("KL975", "lag empty format remove status add", &["repair-of-a-dynamic-voter"]),
    ("KL975", "mirror empty copy-back", &["repair-of-separate-quorums"]),
    ("KL975", "lag", &["repair-of-a-voter-list"]),
];

/// The pages with a fixed procedure, and the recordings that follow it.
const PAGES: &[(&str, &[&str])] = &[
    ("KL950-node-id-changed", &["broker-replaced"]),
    ("KL952-data-directory-changed", &["directories-of-static-voters", "late-topic-in-dropped-directory"]),
    ("KL953-metadata-log-moved", &["directories-of-dynamic-voters", "late-topic-beside-metadata-log"]),
    ("KL954-new-directory-not-formatted", &["directories-of-static-voters", "log-dir-appended-in-rolls"]),
    (
        "KL956-voters-changed",
        &[
            "late-topic-on-future-controllers",
            "late-topic-while-voters-grow",
            "voters-one-to-three-by-promotion",
            "voters-promoted-after-upgrade",
            "voters-to-dynamic-after-upgrade",
            "voters-to-dynamic-and-moved",
        ],
    ),
    (
        "KL961-listener-breaks-rolling-restart",
        &[
            "inter-broker-in-three-rolls",
            "scram-in-three-rolls",
            "controller-in-three-rolls-on-4",
            "controller-in-three-rolls-dynamic",
            "controller-in-three-rolls-after-finalizing",
            "controller-hosts-after-finalizing",
            "initial-controllers-in-third-roll",
        ],
    ),
    ("KL970-data-left-behind", &["dead-controller-replaced"]),
];

/// What a help tells Kafka to do, and the words that show it. What the platform does is left out.
const MARKS: &[(&str, &str)] = &[
    ("add", "add-controller"),
    ("copy-back", "copy the topics back"),
    ("drop", "remove the old one"),
    ("elect", "leader-election"),
    ("empty", "to a backup"),
    ("format", " format --"),
    ("lag", "describe --replication"),
    ("listener", "add the new listener"),
    ("mirror", "to another cluster"),
    ("reassign", "--execute"),
    ("remove", "remove-controller"),
    ("second-user", "second user"),
    ("status", "describe --status"),
    ("unregister", " unregister "),
    ("users", "--entity-type users"),
];

pub(super) fn trials() -> Vec<Trial> {
    vec![trial("procedures::helps", helps), trial("procedures::pages", pages)]
}

fn pages(c: &mut Complaints) {
    let recordings = recorded::cases("changes");
    for (rule, names) in PAGES {
        let page = std::fs::read_to_string(case::root().join(format!("rules/{rule}.md"))).unwrap();
        let (_, advice) = page.split_once("## What to do").unwrap();
        // `repairs::` covers the sections of KL952 before this one.
        let advice = advice.rsplit("### Drop one of several directories").next().unwrap();
        check_followed(c, advice, &recordings, names);
    }
}

fn helps(c: &mut Complaints) {
    let recordings = recorded::cases("changes");
    let has_procedures = |code: &str| PROCEDURES.iter().any(|(own, ..)| *own == code);
    let cases = case::all();
    let cases =
        cases.iter().filter(|case| !case.clean && case.rule.is_some_and(|rule| has_procedures(rule.id())));

    // An image runs the format step by itself.
    let with_images = |marks: String| [marks.replace(" format", ""), marks];
    let recovered =
        Vec::from_iter(recoveries::procedures().iter().flat_map(|steps| with_images(marks(steps))));
    let mut printed = BTreeSet::new();
    for (code, help) in cases.flat_map(findings).filter(|(code, _)| has_procedures(code)) {
        let marks = marks(&help);
        match PROCEDURES.iter().find(|(own, steps, _)| *own == code && *steps == marks) {
            Some((.., names)) => check_followed(c, &help, &recordings, names),
            None if recovered.contains(&marks) && code == "KL975" => {}
            None => c.check(!is_numbered(&help), || format!("no recording for {code} {marks:?}: {help}")),
        }
        printed.insert(format!("{code} {marks}"));
    }

    for (code, marks, _) in PROCEDURES {
        c.check(printed.contains(&format!("{code} {marks}")), || format!("no case prints {code} {marks:?}"));
    }
}

/// The code and the help of each.
fn findings(case: &Case) -> Vec<(String, String)> {
    let report: Value = serde_json::from_str(&run::case(case, "json").out).unwrap();
    let all = report["diagnostics"].as_array().unwrap().iter();
    all.map(|found| (text(&found["code"]).to_owned(), text(&found["help"]).to_owned())).collect()
}

fn is_numbered(help: &str) -> bool {
    help.contains(" 1. ") && help.contains(" 2. ")
}

fn marks(help: &str) -> String {
    let help = help.to_lowercase();
    let found =
        BTreeSet::from_iter(MARKS.iter().filter_map(|(name, words)| Some((help.find(words)?, *name))));
    Vec::from_iter(found.into_iter().map(|(_, name)| name)).join(" ")
}

/// The recordings with these `names` lost no message, and ran each command of Kafka that the `advice` has.
pub(super) fn check_followed(c: &mut Complaints, advice: &str, recordings: &[Value], names: &[&str]) {
    let mut scripts = Vec::new();
    for name in names {
        let Some(recording) = recordings.iter().find(|recording| recording["name"] == *name) else {
            c.add(format!("{name} is not recorded"));
            continue;
        };
        for step in recording["steps"].as_array().unwrap() {
            c.check(step["outcome"]["works"] == true, || format!("{name} fails: {}", step["outcome"]));
            scripts.extend(["by_hand", "then"].iter().filter_map(|key| step[key].as_array()).flatten());
            scripts.extend(step["files"].as_object().unwrap().values().chain([&step["show"]]));
        }
    }

    let lines = Vec::from_iter(scripts.into_iter().filter_map(Value::as_str).flat_map(str::lines));
    let quoted = advice.split('`').skip(1).step_by(2);
    for command in
        quoted.filter(|words| words.contains("--bootstrap-server") || words.contains("kafka-storage"))
    {
        let words = fixed_words(command);
        let has_run = lines.iter().any(|line| words.iter().all(|word| line.contains(word)));
        c.check(has_run, || format!("none of {names:?} has run {words:?}"));
    }
}

/// The tool, its actions and its options, without their values and the file for a login.
fn fixed_words(command: &str) -> Vec<&str> {
    let mut words = command.split(' ').skip_while(|word| word.ends_with('='));
    let tool = words.next().unwrap().rsplit('/').next().unwrap();

    let (mut fixed, mut follows_option) = (vec![tool], false);
    for word in words {
        let is_option = word.starts_with('-');
        if (is_option || !follows_option) && word != "--command-config" {
            fixed.push(word);
        }
        follows_option = is_option;
    }
    fixed
}
