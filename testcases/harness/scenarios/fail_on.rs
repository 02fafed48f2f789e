//! Only `fail-on = "never"` lets a change that loses data pass. A change that only passes because of `fail-on` says so, and no
//! summary suggests that way past a risk to data.

use libtest_mimic::Trial;
use tempfile::TempDir;

use crate::harness::support::{Complaints, run, scratch, trial};

const COMPOSE: &str =
    include_str!("../../rules/KL952-data-directory-changed/project-option/before/compose.yml");
const REASON: &str = "exit code is 0 only because fail-on is set to";

const COMMANDS: [&[&str]; 6] = [
    &["changes"],
    &["changes", "--brief"],
    &["changes", "--format", "concise"],
    &["changes", "--format", "markdown"],
    &["check"],
    &["check", "--format", "concise"],
];

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("gate::error lets no loss of data pass", loss_fails),
        trial("gate::a passing run says why", says_why),
        trial("gate::other runs do not", stays_silent),
        trial("gate::no offer beside a risk to data", no_offer),
    ]
}

fn loss_fails(c: &mut Complaints) {
    let shorter_retention = with_variable("KAFKA_LOG_RETENTION_HOURS: 1");
    for folder in [renamed_volume(), shorter_retention] {
        for command in COMMANDS {
            let (code, text) = compare(&folder, command, &["--fail-on", "error"]);
            c.check(code == 1 && !text.contains(REASON), || format!("{command:?}: {text}"));
        }

        run::write(folder.path(), "kraftlint.toml", "fail-on = 'error'\n");
        let (code, text) = compare(&folder, &["check"], &["--config", "kraftlint.toml"]);
        c.equal("exit code with the setting", &1, &code);
        c.has(&text, &["A change that loses data fails the run"]);
    }
}

fn says_why(c: &mut Complaints) {
    let with_authorizer = with_variable(
        "KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer\n      KAFKA_SUPER_USERS: User:ANONYMOUS",
    );
    for (folder, least) in [(with_authorizer, "error"), (renamed_volume(), "never")] {
        for command in COMMANDS {
            let (code, text) = compare(&folder, command, &["--fail-on", least]);
            // That is how a workflow writes its summary, before another command fails the job.
            let is_only_report = command.contains(&"markdown") && least == "never";
            let notes = text.matches(&format!("{REASON} {least}.")).count();
            c.check(code == 0 && notes == usize::from(!is_only_report), || format!("{command:?}: {text}"));
        }
    }
}

fn stays_silent(c: &mut Complaints) {
    let (harmful, harmless) = (renamed_volume(), change(&COMPOSE.replace("4.1.0", "4.1.1")));
    for command in COMMANDS {
        c.lacks(&compare(&harmful, command, &[]).1, &[REASON]);
        c.lacks(&compare(&harmless, command, &["--fail-on", "error"]).1, &[REASON]);
    }
}

fn no_offer(c: &mut Complaints) {
    let (code, text) = compare(&renamed_volume(), &["check"], &[]);
    c.check(code == 1 && text.contains("Warnings fail the run.") && !text.contains("--fail-on"), || {
        text.clone()
    });
}

fn renamed_volume() -> TempDir {
    change(&COMPOSE.replace(":-data}", ":-orders}").replace("\n  data:", "\n  orders:"))
}

fn with_variable(line: &str) -> TempDir {
    change(&COMPOSE.replace("    environment:\n", &format!("    environment:\n      {line}\n")))
}

fn change(later: &str) -> TempDir {
    let folder = scratch::new_folder();
    run::write(folder.path(), "before/compose.yml", COMPOSE);
    run::write(folder.path(), "after/compose.yml", later);
    folder
}

/// The exit code, and both outputs on one line.
fn compare(folder: &TempDir, command: &[&str], options: &[&str]) -> (i32, String) {
    let ran = run::run(folder.path(), &[command, &["--before", "before", "after"], options].concat());
    (ran.code, Vec::from_iter((ran.out + &ran.err).split_whitespace()).join(" "))
}
