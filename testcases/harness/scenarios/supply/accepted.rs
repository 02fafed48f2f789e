//! A gap can be accepted, so that `--strict` only fails on new ones. The answer stays "not known".

use std::path::Path;

use libtest_mimic::Trial;

use super::{STRICT, TERRAFORM, answers, edit, files, form, private_image, report};
use crate::harness::support::{Complaints, run, trial};

const ADD_COMMENTS: &[&str] = &["--strict", "--select", "KL903", "--add-ignore=checked at deployment"];

/// Hides the limit of the broker, in each of the gaps below.
const NEW_GAP: [&str; 2] = ["\"6000000\"", "\"${limit}\""];

/// Each has the form `compose`, with these slots hidden.
fn gaps() -> Vec<(&'static str, String, &'static [&'static str])> {
    let beside = |text: &str| form("compose") + text;
    vec![
        ("a value", form("compose"), &["id"]),
        ("a value that only --strict asks for", form("compose"), &["port"]),
        ("a private image", private_image("compose"), &[]),
        ("Terraform", beside(TERRAFORM), &[]),
        (
            "a chart",
            beside("=== shop/Chart.yaml\napiVersion: v2\nname: shop\ndependencies:\n  - name: kafka\n"),
            &[],
        ),
        ("an inventory", beside("=== inventory/live\n[kafka]\nelm1\n"), &[]),
        ("an env file", beside("=== hosts/elm1.env\nKAFKA_NODE_ID=4\n"), &[]),
        ("a template", beside("=== other/server.properties.tmpl\nnode.id=$ID\nprocess.roles=broker\n"), &[]),
    ]
}

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = vec![
        trial("supply::a baseline accepts a gap in JSON", in_json),
        trial("supply::a comment leaves user_data alone", above_user_data),
    ];
    for (name, text, hidden) in gaps() {
        trials.push(trial(format!("supply::accept {name}"), move |c| {
            let folder = files(&format!("comment for {name}"), &text, hidden);
            accept(&folder, ADD_COMMENTS, &[], c);

            let folder = files(&format!("baseline for {name}"), &text, hidden);
            by_baseline(&folder, c);
        }));
    }
    trials
}

fn in_json(c: &mut Complaints) {
    let json = "=== kafka.json\n{\"apiVersion\": \"v1\", \"env\": [\"KAFKA_NODE_ID=1\", \"KAFKA_PROCESS_ROLES=broker\"]}";
    by_baseline(&files("json", &(form("compose") + json), &[]), c);
}

/// Terraform may replace a machine whose `user_data` has changed.
fn above_user_data(c: &mut Complaints) {
    let folder = files("comment above user_data", &(form("compose") + TERRAFORM), &[]);
    run::run(&folder, ADD_COMMENTS);

    let text = std::fs::read_to_string(folder.join("main.tf")).unwrap();
    let (above, value) = text.split_once("user_data").unwrap();
    c.has(above, &["# kraftlint: ignore[KL903]"]);
    c.lacks(value, &["kraftlint"]);
}

fn by_baseline(folder: &Path, c: &mut Complaints) {
    accept(folder, &["baseline", "create", "--strict"], &["--baseline", "kraftlint-baseline.json"], c);
}

fn accept(folder: &Path, command: &[&str], args: &[&str], c: &mut Complaints) {
    let strict = |args: &[&str]| run::run(folder, &[args, STRICT, &["--fail-on", "error"]].concat());
    let open = |args| answers(&report(folder, args)).filter(|answer| answer["status"] == "unknown").count();

    let (before, open_before) = (strict(&[]), open(&[]));
    c.equal("with the gap", &1, &before.code);
    let help = Vec::from_iter(before.err.split_whitespace()).join(" ");
    c.has(&help, &["`# kraftlint: ignore[KL903] REASON`", "`kraftlint baseline create --strict"]);

    run::run(folder, command);
    let after = strict(args);
    c.check(after.code == 0, || format!("{command:?} has left\n{}", after.out));
    c.equal("answers that are not known", &open_before, &open(args));
    c.lacks(&run::run(folder, &[args, &["--hints"]].concat()).out, &["KL901"]);

    edit(folder, "compose.yml", NEW_GAP[0], NEW_GAP[1]);
    c.has(&strict(args).out, &["error[KL903]", "message.max.bytes of b7"]);
}
