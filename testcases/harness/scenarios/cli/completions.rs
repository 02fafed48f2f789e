//! What a shell completes.

use std::fs;
use std::path::PathBuf;
use std::process::Stdio;

use super::Test;
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, child, needs, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("completions in bash", completions_in_bash),
    ("completions in zsh", completions_in_zsh),
    ("completions in fish", completions_in_fish),
];

/// What a shell completes after it has loaded our script.
fn completed(shell: &str, ask: &str, c: &mut Complaints) {
    needs::unix();
    needs::program(shell);
    let folder = empty(&format!("completions-{shell}"));
    let script = run::run(&folder, &["completions", shell]).out;
    fs::write(folder.join("script"), script).unwrap();
    fs::write(folder.join("some.yml"), "").unwrap();
    let program = PathBuf::from(env!("CARGO_BIN_EXE_kraftlint"));
    let path = std::env::join_paths(
        [program.parent().unwrap().to_owned()]
            .into_iter()
            .chain(std::env::split_paths(&std::env::var_os("PATH").unwrap())),
    );
    for (line, expected) in [
        ("kraftlint expl", &["explain"][..]),
        ("kraftlint --isolated sho", &["show"]),
        ("kraftlint show --compose-p", &["--compose-profile"]),
        ("kraftlint --select KL90", &["KL901", "KL902", "KL903", "KL904"]),
        ("kraftlint explain KL90", &["KL901", "KL902", "KL903", "KL904"]),
        ("kraftlint show so", &["some.yml"]),
    ] {
        let mut command = child::command(shell);
        // Nobody's own settings.
        command.args(match shell {
            "bash" => &["--noprofile", "--norc"][..],
            "zsh" => &["-f"],
            _ => &["--no-config"],
        });
        let words: Vec<&str> = line.split(' ').collect();
        command.arg("-c").arg(ask).current_dir(&folder).env("PATH", path.as_ref().unwrap());
        command.env("LINE", line).env("WORD", words.last().unwrap()).env("HOME", &folder);
        let output = command.stdin(Stdio::null()).output().unwrap();
        let out = String::from_utf8_lossy(&output.stdout).into_owned();
        let mut found: Vec<&str> =
            out.lines().map(|l| l.split(['\t', ':']).next().unwrap()).filter(|l| !l.is_empty()).collect();
        found.sort_unstable();
        let err = String::from_utf8_lossy(&output.stderr);
        c.check(found == expected, || format!("{line}: expected {expected:?}, got {found:?}{err}"));
    }
}

fn completions_in_bash(c: &mut Complaints) {
    needs::bash();
    let ask = "source ./script; COMP_WORDS=($LINE); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _kraftlint kraftlint \"$WORD\"; \
               printf '%s\\n' \"${COMPREPLY[@]}\"";
    completed("bash", ask, c);
}

/// The completion system of zsh needs a terminal: what it would be given is printed.
fn completions_in_zsh(c: &mut Complaints) {
    let ask = "compdef() {}; _describe() { print -l -- \"${(@P)argv[-1]}\" }; _files() { print -l -- $PREFIX*(N) }; \
               source ./script; words=(${=LINE}) CURRENT=$#words PREFIX=$WORD; _kraftlint";
    completed("zsh", ask, c);
}

fn completions_in_fish(c: &mut Complaints) {
    completed("fish", "source ./script; complete -C \"$LINE\"", c);
}
