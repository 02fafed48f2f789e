//! The commands that kraftlint prints for itself, pasted into `sh`.

use std::fs;
use std::path::Path;

use super::hooks::{CHANGES, run_hook, three_hosts};
use super::{SOUND_NODE, commit, edit, git, sound_repository};
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, Ran, refused};
use crate::harness::support::{Complaints, Test};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("own commands: accept a change", accept),
    ("own commands: accept deletions", deletions),
    ("own commands: the steps of a harmless commit", steps_after_commit),
    ("own commands: no secrets", secrets),
    ("own commands: take back a commit", take_back),
    ("own commands: baselines", baselines),
    ("own commands: all clusters", all_clusters),
    ("own commands: after an error", after_errors),
    ("own commands: the example", example),
];

/// A folder whose name needs quotes.
const ODD: &str = "it's $my prod";

/// Runs the first command that has `word`. It must be on one line.
fn paste(folder: &Path, ran: &Ran, word: &str) -> Ran {
    let text = format!("{}{}", ran.out, ran.err);
    let mut commands = text
        .lines()
        .map(str::trim)
        .chain(text.split('`'))
        .filter(|part| part.starts_with("kraftlint ") || part.starts_with("gzip "));
    let command =
        commands.find(|command| command.contains(word)).unwrap_or_else(|| panic!("no {word} in {text}"));
    assert!(!command.contains('\n'), "{command}");
    shell(folder, command)
}

fn shell(folder: &Path, command: &str) -> Ran {
    let mut sh = assert_cmd::Command::from(run::sh());
    sh.current_dir(folder).env("PROGRAM", env!("CARGO_BIN_EXE_kraftlint"));
    run::finish(sh.args(["-c", &format!("kraftlint() {{ \"$PROGRAM\" \"$@\"; }}; {command}")]))
}

fn accept(c: &mut Complaints) {
    for earlier in [&["--since", "HEAD~0", "--tracked"][..], &["--before", "old copy"]] {
        let folder = sound_repository("own-accept", &[ODD, "other"]);
        let [own, other] = [ODD, "other"].map(|place| folder.join(place).join("server.properties"));
        run::write(&folder, "old copy/server.properties", fs::read(&own).unwrap());
        edit(&own, "=100", "=10\nNum.Partitions=3");
        edit(&other, "=100", "=10");

        let ran = run::run(&folder, &[&["changes", "--brief", "--extend-select=KL5", ODD], earlier].concat());
        c.has(&paste(&folder, &ran, " check").out, &["warning[KL501]"]);
        c.has(&paste(&folder, &ran, "--add-ignore").err, &["ignore comments for 1 finding"]);
        c.has(&paste(&folder, &ran, " changes").out, &["Accepted with an ignore comment", "warning[KL501]"]);
        c.lacks(&fs::read_to_string(other).unwrap(), &["ignore"]);
        refused(&run::run(&folder, &["changes", "--add-ignore=why"]), "only `check` has", c);
    }
}

fn deletions(c: &mut Complaints) {
    let folder = sound_repository("own-deletions", &["a b/shop", "a b/mail", "a b/logs"]);
    git(&folder, &["rm", "-r", "a b/shop", "a b/mail"]);
    paste(&folder, &run::run(&folder, &["changes", "a b"]), "--add-ignore");
    c.equal("exit code", &0, &run::run(&folder, &["--since", "HEAD", "a b"]).code);
}

fn steps_after_commit(c: &mut Complaints) {
    let folder = three_hosts("own-steps");
    for host in 1..=3 {
        edit(
            &folder.join(format!("vm{host}/compose.yml")),
            "    network_mode",
            "    restart: always\n    network_mode",
        );
    }
    let hook = run_hook(&folder, CHANGES);
    c.has(
        &hook.out,
        &[
            "\n  restart: not set -> always\n\nVerdict: rolling restart\n",
            "are offline while their broker restarts.\nTo see the steps, run:\n",
        ],
    );
    c.equal("lines", &7, &hook.out.lines().count());

    // Most people only read the hook's output once the commit is made.
    commit(&folder);
    c.has(&paste(&folder, &hook, " changes").out, &["vm1/compose.yml:4 and 2 more", "docker compose up -d"]);
}

fn secrets(c: &mut Complaints) {
    let folder = sound_repository("own-secrets", &["prod"]);
    edit(&folder.join("prod/server.properties"), "=100", "=10");
    let variables =
        "--env PASSWORD=hunter --env X=sesame --env KS=987654 --env URL=http://a:tiger@b --env TAG=3.9.1";
    for start in ["state", "changes", "changes --format markdown", "--since HEAD --format json", "shwo"] {
        let ran = shell(&folder, &format!("kraftlint {start} {variables}"));
        let text = ran.out + &ran.err;
        c.lacks(&text, &["hunter", "sesame", "987654", "tiger"]);
        c.has(&text, &["--env 'TAG=3.9.1'", "PASSWORD,"]);
    }
}

fn take_back(c: &mut Complaints) {
    let folder = sound_repository("own-take-back", &["prod"]);
    let file = folder.join("prod/server.properties");
    git(&folder, &["checkout", "-b", "longer"]);
    edit(&file, "=100", "=200");
    commit(&folder);
    edit(&file, "=200", "=100");

    let hook = || run::run(&folder, &["changes", "--since", "HEAD", "--brief", "--tracked"]);
    let ran = hook();
    c.has(&ran.out, &["KL962", "assumes that HEAD is running", "--no-verify"]);
    c.has(&paste(&folder, &ran, "main...").out, &["nothing to do"]);

    git(&folder, &["branch", "--force", "main"]);
    c.lacks(&hook().out, &["--no-verify"]);
}

fn baselines(c: &mut Complaints) {
    let folder = empty("own-baselines");
    run::write(&folder.join(ODD), "server.properties", format!("{SOUND_NODE}Num.Partitions=3\n"));
    run::write(&folder.join(ODD), "kraftlint.toml", "baseline = 'known.json'");
    for args in [&["--baseline=-a b.json", ODD][..], &[]] {
        paste(&folder, &run::run(&folder, args), "create");
        c.equal("exit code", &0, &run::run(&folder, args).code);
    }

    let again = run::run(&folder, &["baseline", "create", ODD]);
    c.has(&paste(&folder, &again, "update").err, &["known.json", "0 added, 0 removed"]);
}

fn all_clusters(c: &mut Complaints) {
    let folder = empty("own-show");
    for i in 0..12 {
        let node = SOUND_NODE.replace("alpha", &format!("h{i}")).replace("id=1", "id=2");
        run::write(&folder.join(ODD), format!("c{i}/server.properties"), node);
    }
    run::write(&folder, "elsewhere/server.properties", SOUND_NODE);

    let ran = run::run(&folder, &[ODD, "--strict", "--kafka-version=3.9.1"]);
    let shown = paste(&folder, &ran, " show").out;
    c.has(&shown, &["c11", "3.9.1"]);
    c.lacks(&shown, &["elsewhere"]);
}

fn after_errors(c: &mut Complaints) {
    let folder = empty("own-errors");
    run::write(&folder.join(ODD), "server.properties", SOUND_NODE.replace("id=1", "id=2"));
    run::write(&folder, "elsewhere/server.properties", "node.id=x\nprocess.roles=broker\n");
    shell(&folder, "mkdir saved; echo '[2025-01-01 10:00:00,000] INFO fine' | gzip >'a b.log.gz'");

    for (args, word, answer) in [
        (&["shwo", ODD][..], " show", "node.id"),
        (&["explain", "something odd has happened", ODD], "kraftlint", "error["),
        (&["explain", "a b.log.gz", ODD], "gzip", "your files"),
        (&["--state", "saved", ODD], " state", "kafka-state"),
    ] {
        let next = paste(&folder, &run::run(&folder, args), word);
        let text = next.out + &next.err;
        c.has(&text, &[answer]);
        c.lacks(&text, &["elsewhere/"]);
    }
}

fn example(c: &mut Complaints) {
    let folder = empty("own-example");
    for name in [ODD, "show", "-x", "`a`"] {
        let said = run::run(&folder, &["example", "--", name]).err;
        c.has(&shell(&folder, said.lines().last().unwrap()).out, &["error[KL101]"]);
    }
}
