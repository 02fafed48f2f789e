//! A script, a makefile or a pipeline that cures nothing changes no exit code, wherever the values of a compose file are.
//!
//! It holds for the cases of the six checks, and for those of the changes that lose data.

use std::path::Path;

use kraftlint_reading::source::{MemoryFiles, path};
use libtest_mimic::Trial;

use crate::harness::support::case::Case;
use crate::harness::support::{Complaints, run, sample, scratch};

const OF_SIX_CHECKS: [&str; 7] = ["KL101", "KL116", "KL117", "KL130", "KL216", "KL240", "KL401"];

/// It only passes because the earlier node cannot have started. A file that is absent here may have cured that fault.
const NEEDS_PROOF: &str = "KL950-node-id-changed/near-never-started";

/// Each is a file beside the compose file, with `UP` for the start.
const COMMANDS: [(&str, &str); 6] = [
    ("Makefile", "-include .env\nexport\n\nup:\n\tUP\n"),
    (
        "Makefile",
        "-include local.mk\nREGION ?= north\nexport\n\nup:\n\tUP\nlogin:\n\taws --profile ops sso login\n",
    ),
    ("start.sh", "#!/bin/bash\nset -a\n. ./.env\nset +a\nUP\n"),
    ("start.sh", "#!/bin/bash\n[ -f .env.local ] && . ./.env.local\nstart() {\n  UP\n}\nstart\n"),
    ("start.sh", "#!/bin/sh\nexport $(grep -v '^#' .env | xargs)\nUP\n"),
    (".gitlab-ci.yml", "build:\n  variables:\n    REGION: north\n  script:\n    - UP\n"),
];

#[derive(Debug, Clone, Copy, PartialEq)]
enum Place {
    WrittenOut,
    Default,
    EnvFile,
}

pub(super) fn trials(cases: &[Case]) -> Vec<Trial> {
    let is_chosen = |case: &&Case| {
        let code = case.rule.map_or("", |rule| rule.id());
        (OF_SIX_CHECKS.contains(&code) || ("KL950"..="KL962").contains(&code)) && case.name != NEEDS_PROOF
    };
    let one = |case: Case| (case.name.clone(), move |c: &mut Complaints| check(&case, c));
    sample::of_invariant("ordinary_commands", cases.iter().filter(is_chosen).cloned().map(one))
}

fn check(case: &Case, c: &mut Complaints) {
    let Some(files) = case.files().filter(has_plain_projects) else { return };
    for place in [Place::WrittenOut, Place::Default, Place::EnvFile] {
        let alone = exit_code(case, &files, place, None);
        for command in COMMANDS {
            let beside = exit_code(case, &files, place, Some(command));
            c.equal(&format!("{place:?} beside {command:?}"), &alone, &beside);
        }
    }
}

/// Whether a case has compose files with the usual name, and nothing else that says how they are started.
fn has_plain_projects(files: &MemoryFiles) -> bool {
    let is_plain = |name: &str| {
        is_main_file(name) || name.ends_with(".properties") || name.ends_with(".snap") || name == "case.toml"
    };
    files.iter().any(|(name, _)| is_main_file(name)) && files.iter().all(|(name, _)| is_plain(name))
}

fn is_main_file(name: &str) -> bool {
    matches!(path::file_name(name).trim_start_matches("docker-"), "compose.yml" | "compose.yaml")
}

fn exit_code(case: &Case, files: &MemoryFiles, place: Place, command: Option<(&str, &str)>) -> i32 {
    let folder = scratch::new_folder();
    // The name of the folder is that of the project.
    let top = folder.path().join("shop");
    for (name, bytes) in files.iter() {
        run::write(&top, name, bytes);
        if is_main_file(name) {
            write_project(&top.join(name), std::str::from_utf8(bytes).unwrap(), place, command);
        }
    }
    let mut args = vec!["--isolated"];
    args.extend(case.args.iter().map(String::as_str).filter(|word| *word != "--isolated"));
    run::run(&top, &args).code
}

fn write_project(file: &Path, text: &str, place: Place, command: Option<(&str, &str)>) {
    let folder = file.parent().unwrap();
    let (compose, env_file) = with_variables(text, place);
    run::write(folder, file.file_name().unwrap(), compose);
    if place == Place::EnvFile {
        run::write(folder, ".env", env_file);
    }
    if let Some((name, text)) = command {
        run::write(folder, name, text.replace("UP", "docker compose up -d"));
    }
}

/// The compose file with a variable for each plain setting of Kafka, and the env file that has their values.
fn with_variables(text: &str, place: Place) -> (String, String) {
    let (mut compose, mut env_file) = (String::new(), String::new());
    for (number, line) in text.lines().enumerate() {
        match (plain_setting(line), place) {
            (Some((key, value)), Place::Default) => {
                compose += &format!("{key}: ${{VALUE_{number}:-{value}}}\n")
            }
            (Some((key, value)), Place::EnvFile) => {
                compose += &format!("{key}: ${{VALUE_{number}}}\n");
                env_file += &format!("VALUE_{number}={value}\n");
            }
            _ => compose += &format!("{line}\n"),
        }
    }
    (compose, env_file)
}

/// The key with its indentation, and the value without its quotes.
fn plain_setting(line: &str) -> Option<(&str, &str)> {
    let (key, value) = line.split_once(": ")?;
    let value = value.trim().trim_matches(['"', '\'']);
    let is_for_kafka =
        key.trim_start().starts_with("KAFKA_") || matches!(key.trim_start(), "CLUSTER_ID" | "image");
    let is_plain = value.chars().all(|sign| sign.is_ascii_alphanumeric() || "@:/,._-".contains(sign));
    (is_for_kafka && is_plain && !value.is_empty()).then_some((key, value))
}
