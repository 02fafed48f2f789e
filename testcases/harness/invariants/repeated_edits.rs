//! Memory grows with the input: a script may edit its file again and again. A text that doubles meets a limit.

use std::path::Path;

use libtest_mimic::Trial;

use crate::harness::support::invariant::invariant;
use crate::harness::support::subject::Subject;
use crate::harness::support::{Complaints, needs, run, sample, scratch, trial};

const TIMES: usize = 30;

/// 200 MB, in KiB. Measuring would not work: the peak of a child process includes the memory of its parent.
const MOST_MEMORY: &str = "-d 195000";

const EDITING: [&str; 6] = ["sed ", ">>", "tee ", "envsubst", "perl -", "awk "];

const SERVER: &str =
    include_str!("../../rules/KL952-data-directory-changed/relative/before/server.properties");
const COMPOSE: &str =
    include_str!("../../rules/KL952-data-directory-changed/project-option/before/compose.yml");

/// A line of a script that edits the file `$F`, and the limit that must be named.
const GROWING: [(&str, &str); 6] = [
    ("sed -i \"s|=|=$A|; s|=x|=|; s|^log.dirs=.*|&/$A|\" $F", ""),
    ("sed -i \"/^log.dirs/a log.dirs=/$A\" $F", "128 KiB"),
    ("sed -i 's|^log.dirs.*|&&|' $F", "128 KiB"),
    ("cat $F $F > /tmp/twice.properties; mv /tmp/twice.properties $F", "128 KiB"),
    ("A=$A$A", ""),
    ("LIST=(\"${LIST[@]}\" \"${LIST[@]}\")", ""),
];

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let edits = |subject: &&Subject| subject.files.iter().any(|(_, bytes)| lines(bytes).any(is_editing));
    let mut trials = invariant("repeated_edits", in_case, subjects.iter().filter(edits));

    let growing = GROWING
        .map(|(line, limit)| trial(format!("repeated_edits::{line}"), move |c| in_script(line, limit, c)));
    trials.extend(sample::of(growing));
    trials.push(trial("repeated_edits::an env file", in_env_file));
    trials
}

fn lines(bytes: &[u8]) -> impl Iterator<Item = &str> {
    std::str::from_utf8(bytes).unwrap_or_default().split_inclusive('\n')
}

fn is_editing(line: &str) -> bool {
    EDITING.iter().any(|sign| line.contains(sign)) && line.ends_with('\n') && !line.contains("<<")
}

fn in_case(subject: &Subject, c: &mut Complaints) {
    let folder = scratch::new_folder();
    for (name, bytes) in subject.files.iter() {
        let text =
            String::from_iter(lines(bytes).map(|line| line.repeat(if is_editing(line) { TIMES } else { 1 })));
        run::write(folder.path(), name, if text.is_empty() { bytes } else { text.as_bytes() });
    }
    check(folder.path(), c);
}

fn in_script(line: &str, limit: &str, c: &mut Complaints) {
    let folder = scratch::new_folder();
    let edits = format!("{line}\n").repeat(TIMES);
    let script = format!(
        "A=x\nLIST=(x)\nF=/etc/kafka/server.properties\ncp server.properties $F\n{edits}kafka-server-start.sh $F\n"
    );
    run::write(folder.path(), "install.sh", script);
    run::write(folder.path(), "server.properties", SERVER);
    let out = check(folder.path(), c);
    c.has(&out, &[limit]);
}

fn in_env_file(c: &mut Complaints) {
    let folder = scratch::new_folder();
    run::write(folder.path(), "compose.yml", COMPOSE);
    run::write(folder.path(), ".env", format!("DATA=x\n{}", "DATA=$DATA$DATA\n".repeat(TIMES)));
    let out = check(folder.path(), c);
    c.has(&out, &["1 MiB"]);
}

/// Returns the findings.
fn check(folder: &Path, c: &mut Complaints) -> String {
    needs::linux();
    let options = ["--isolated", "--allow-empty", "--hints", "--format=concise"];
    let ran = run::limited(folder, MOST_MEMORY, &options).output().unwrap();
    c.check(matches!(ran.status.code(), Some(0 | 1)), || {
        format!("{}: {}", ran.status, String::from_utf8_lossy(&ran.stderr))
    });
    String::from_utf8_lossy(&ran.stdout).into_owned()
}
