//! The commands in the plan of each case, pasted into `sh`. It finds no program, only stand-ins that print their arguments.
//!
//! Each command must have a line of its own, which `src/output/commands.rs` gives it.

use std::path::Path;

use libtest_mimic::Trial;

use crate::harness::support::case::Case;
use crate::harness::support::{Complaints, run, sample, scratch, trial};

const COMPOSE: &str =
    include_str!("../../rules/KL952-data-directory-changed/project-option/before/compose.yml");
const PROGRAMS: &str =
    "cat chmod chown docker find grep helm kraftlint kubectl mkdir mv sudo systemctl kafka";

pub(super) fn trials(cases: &[Case]) -> Vec<Trial> {
    let changes = cases.iter().filter(|case| case.args.iter().any(|word| word == "--before")).cloned();
    let of_case =
        |case: Case| (case.name.clone(), move |c: &mut Complaints| _ = paste_plan(c, case.on_disk()));

    let mut trials = vec![trial("pasted_commands::odd names", odd_names)];
    trials.extend(sample::of_invariant("pasted_commands", changes.map(of_case)));
    trials
}

fn odd_names(c: &mut Complaints) {
    for name in ["my  stack.yml", "it's $HOME; a. b&*.yml", "a`b`.yml"] {
        let folder = scratch::new_folder();
        run::write(&folder.path().join("before"), name, COMPOSE);
        run::write(&folder.path().join("after"), name, COMPOSE.replace("4.1.0", "4.1.1"));

        let word = if name.contains('`') { "COMPOSE_FILE" } else { name };
        let calls = paste_plan(c, folder.path());
        c.has(&calls, &[&format!("<compose><-f><{word}><up><-d><--no-deps><kafka>")]);
    }
}

/// Returns the arguments that the programs got.
fn paste_plan(c: &mut Complaints, folder: &Path) -> String {
    let args = ["changes", "--isolated", "--before", "before", "after"];
    let plan = run::finish(run::command(folder).env("COLUMNS", "60").args(args)).out;
    let (commands, prose): (Vec<_>, Vec<_>) =
        with_kinds(&plan).into_iter().partition(|(is_command, _)| *is_command);
    let prose = Vec::from_iter(prose.into_iter().map(|(_, line)| line)).join(" ");

    for code in prose.split('`').skip(1).step_by(2) {
        let is_to_run = code.contains(" --bootstrap-server ") || code.contains(" --no-deps");
        c.check(!is_to_run, || format!("`{code}` has no line of its own"));
    }

    let mut calls = String::new();
    for (_, command) in commands {
        for blank in command.split([' ', ':', '/']).filter(|word| is_blank(word)) {
            let in_words = matches!(blank, "ID" | "DIRECTORY_ID") && prose.contains("shows both ids");
            c.check(in_words || prose.contains(blank), || format!("nothing explains {blank} in `{command}`"));
        }
        let ran = shell(command);
        c.check(ran.code == 0 && ran.err.is_empty(), || format!("`{command}` fails: {}", ran.err));
        calls += &ran.out;
    }
    calls
}

/// Each line, and whether it is a command: it starts with a program, and follows a colon.
fn with_kinds(plan: &str) -> Vec<(bool, &str)> {
    let lines = plan.lines().map(str::trim);
    let is_command = |line: &str| {
        let program = program_of(line);
        line.contains(" -") && is_tool(program) || PROGRAMS.split(' ').any(|known| known == program)
    };
    lines
        .clone()
        .zip(lines.skip(1))
        .map(|(above, line)| (above.ends_with(':') && is_command(line), line))
        .collect()
}

/// The first word behind the variables of a command.
fn program_of(command: &str) -> &str {
    let has_variables = command.split_once('=').is_some_and(|(name, _)| is_blank(name));
    if has_variables && command.contains(" docker compose ") {
        return "docker";
    }
    command.split(' ').find(|word| !word.ends_with('=')).unwrap_or_default()
}

fn is_tool(word: &str) -> bool {
    word.rsplit('/').next().unwrap().starts_with("kafka-")
}

fn is_blank(word: &str) -> bool {
    word.len() > 1 && word.chars().all(|c| c.is_ascii_uppercase() || c == '_')
}

fn shell(command: &str) -> run::Ran {
    // A function cannot have the name of a tool.
    let program = program_of(command);
    let command = if is_tool(program) { command.replacen(program, "kafka", 1) } else { command.to_owned() };
    let stand_ins = PROGRAMS.split(' ').map(|name| format!("{name}() {{ printf '<%s>' \"$@\"; }}\n"));
    let script = format!("PATH=/nowhere\n{}{command}", String::from_iter(stand_ins));

    let folder = scratch::new_folder();
    run::finish(assert_cmd::Command::from(run::sh()).current_dir(folder.path()).args(["-euc", &script]))
}
