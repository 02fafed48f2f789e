//! Commands and options: their order, their names and their help.

use std::fs;
use std::path::{Path, PathBuf};

use super::{Test, cluster};
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, json, refused};
use crate::harness::support::view::View;
use crate::harness::support::{Complaints, case};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("check is the default", default_command),
    ("options before a command", options_first),
    ("help and version as commands", help_commands),
    ("a mistyped command", mistyped),
    ("a path named like a later command", later_commands),
    ("the variable with the cluster id is explained", cluster_id),
    ("example", example),
    ("--version", version),
    ("--help", help),
    ("-h fits on one screen", short_help),
];

fn default_command(c: &mut Complaints) {
    let folder = cluster("default-command", "KL101");
    let all = ["", "check", "check .", "."].map(|args| {
        let args: Vec<&str> = args.split_whitespace().chain(["--format", "json"]).collect();
        run::run(&folder, &args).out
    });
    c.check(all[0].contains("KL101"), || all[0].clone());
    c.check(all.iter().all(|out| *out == all[0]), || "the same, asked in four ways, differs".to_owned());
}

fn options_first(c: &mut Complaints) {
    let folder = cluster("options-first", "KL101");
    for (first, usual) in [
        (&["--isolated", "show", "host1"][..], &["show", "--isolated", "host1"][..]),
        (&["--kafka-version", "4.0", "show", "host1"], &["show", "--kafka-version", "4.0", "host1"]),
        (&["--color=never", "rules"], &["rules"]),
        (&["--help", "upgrade"], &["upgrade", "--help"]),
    ] {
        let (first_ran, ran) = (run::run(&folder, first), run::run(&folder, usual));
        c.equal(&format!("output of {first:?}"), &ran.out, &first_ran.out);
        c.equal(&format!("exit code of {first:?}"), &0, &first_ran.code);
    }
    let ran = run::run(&folder, &["--isolated", "baseline", "create"]);
    c.check(ran.code == 0 && folder.join("kraftlint-baseline.json").exists(), || ran.err.clone());
    // As in the first release, where only the first word was a command.
    fs::rename(folder.join("host1"), folder.join("show")).unwrap();
    let path = json(&run::run(&folder, &["--format", "json", "show"]));
    c.equal("nodes below the path", &Some(1), &path.0["summary"]["nodes"].as_u64());
}

fn help_commands(c: &mut Complaints) {
    let folder = empty("help-commands");
    for (command, usual) in [
        (&["help"][..], &["--help"][..]),
        (&["help", "show"], &["show", "--help"]),
        (&["help", "baseline", "create"], &["baseline", "create", "--help"]),
        (&["version"], &["--version"]),
    ] {
        let (ran, usual) = (run::run(&folder, command), run::run(&folder, usual));
        c.equal(&format!("output of {command:?}"), &usual.out, &ran.out);
        c.equal(&format!("exit code of {command:?}"), &0, &ran.code);
    }
    refused(&run::run(&folder, &["help", "shwo"]), "did you mean `show`?", c);
    refused(&run::run(&folder, &["help", "KL101"]), "did you mean `kraftlint explain KL101`?", c);
}

fn mistyped(c: &mut Complaints) {
    let folder = empty("mistyped");
    for (args, meant) in [
        (&["shwo"][..], "kraftlint show"),
        (&["explian", "KL101"], "kraftlint explain"),
        (&["--isolated", "shwo", "."], "kraftlint show"),
        (&["verison"], "kraftlint version"),
        (&["KL101"], "kraftlint explain KL101"),
        (&["log.dirs"], "kraftlint explain log.dirs"),
        (&["rule", "KL101"], "`kraftlint explain KL101`"),
        (&["rule"], "`kraftlint rules`"),
        (&["--exit-zero"], "--fail-on never"),
        (&["--json"], "`--format json`"),
        (&["fix"], "kraftlint --fix"),
        (&["baseline", "craete"], "create"),
        (&["baseline"], "create, update or prune"),
    ] {
        refused(&run::run(&folder, args), meant, c);
    }
    refused(&run::run(&folder, &["no-such-folder"]), "no-such-folder: it does not exist\n", c);
    fs::write(folder.join("shwo"), "").unwrap();
    c.equal("exit code of an empty file with that name", &3, &run::run(&folder, &["shwo"]).code);

    // Git refuses to work in the checkout around the folder if another user owns that.
    let commit = "-c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit --quiet --allow-empty --message first";
    for command in ["init --quiet", commit] {
        assert!(run::git().current_dir(&folder).args(command.split(' ')).status().unwrap().success());
    }
    refused(&run::run(&folder, &["changes", "main"]), "--since main", c);
}

fn cluster_id(c: &mut Complaints) {
    let folder = empty("explain-cluster-id");
    c.has(&run::run(&folder, &["explain", "CLUSTER_ID"]).out, &["The id of the cluster", "KL130"]);
    c.lacks(&run::run(&folder, &["explain", "INCONSISTENT_CLUSTER_ID"]).out, &["The id of the cluster"]);
}

fn later_commands(c: &mut Complaints) {
    let folder = cluster("later-commands", "KL101");
    for name in ["help", "version", "example", "lsp"] {
        fs::rename(folder.join("host1"), folder.join(name)).unwrap();
        for args in [&[name, "--format", "json"][..], &["--format", "json", name, "host2"]] {
            let ran = run::run(&folder, args);
            let nodes = View::parse(&ran.out).and_then(|view| view.0["summary"]["nodes"].as_u64());
            c.check(nodes.is_some_and(|n| n > 0), || format!("{args:?}: {}{}", ran.out, ran.err));
        }
        fs::rename(folder.join(name), folder.join("host1")).unwrap();
    }
}

fn example(c: &mut Complaints) {
    let folder = empty("example");
    let ran = run::run(&folder, &["example"]);
    c.equal("exit code", &0, &ran.code);
    // It says what to do next, and that works.
    let next = ran.err.lines().find_map(|line| line.trim().strip_prefix("kraftlint ")).unwrap_or_default();
    let next = run::run(&folder, &[next]);
    let source = case::root().join("examples/three-hosts");
    let checkout = run::run(source.parent().unwrap(), &["three-hosts"]);
    c.equal("what the example shows", &checkout.out, &next.out);
    c.equal("its exit code", &1, &next.code);
    let names = |folder: &Path| -> Vec<PathBuf> {
        case::files_below(folder).iter().map(|path| path.strip_prefix(folder).unwrap().to_owned()).collect()
    };
    c.equal("files", &names(&source), &names(&folder.join("three-hosts")));
    fs::write(folder.join("three-hosts/host1/compose.yml"), "mine").unwrap();
    refused(&run::run(&folder, &["example"]), "three-hosts already exists", c);
    c.equal(
        "my file",
        &"mine",
        &fs::read_to_string(folder.join("three-hosts/host1/compose.yml")).unwrap().as_str(),
    );
    c.equal("exit code with a name", &0, &run::run(&folder, &["example", "a/b c"]).code);
    c.check(folder.join("a/b c/host3/compose.yml").exists(), || "nothing was written to `a/b c`".to_owned());
}

fn version(c: &mut Complaints) {
    let (folder, short) = (empty("version"), concat!("kraftlint ", env!("CARGO_PKG_VERSION")));
    c.equal("-V", &format!("{short}\n"), &run::run(&folder, &["-V"]).out);

    let mut git = run::git();
    git.args(["--git-dir=.git", "rev-parse", "--short=9", "HEAD"]).current_dir(case::root());
    let expected = match String::from_utf8_lossy(&git.output().unwrap().stdout).trim() {
        "" => format!("{short}\n"),
        commit => format!("{short} ({commit})\n"),
    };
    let ran = run::run(&folder, &["--version"]);
    c.equal("--version", &expected, &ran.out);
    c.equal("exit code", &0, &ran.code);
}

fn help(c: &mut Complaints) {
    let folder = empty("help");
    let mut out = String::new();
    for args in [
        &["--help"][..],
        &["show", "--help"],
        &["explain", "--help"],
        &["upgrade", "--help"],
        &["rules", "--help"],
    ] {
        let ran = run::run(&folder, args);
        c.equal("exit code", &0, &ran.code);
        c.equal("standard error", &"", &ran.err.as_str());
        // Does not depend on the width of the terminal, if there is one.
        out.push_str(&format!("$ kraftlint {}\n{}\n", args.join(" "), ran.out));
    }
    let settings = run::snapshots_in(&case::root().join("testcases/cli"));
    settings.bind(|| insta::assert_snapshot!("help", out));
}

fn short_help(c: &mut Complaints) {
    let folder = empty("short-help");
    for (args, wanted) in
        [(&["-h"][..], "--fix"), (&["changes", "-h"], "--before"), (&["upgrade", "-h"], "--to")]
    {
        let ran = run::run(&folder, args);
        c.check(ran.code == 0 && ran.out.lines().count() <= 24, || format!("{}{}", ran.out, ran.err));
        c.has(&ran.out, &[wanted, "--help` lists all"]);
        c.lacks(&ran.out, &["--stdin-filename"]);
    }
}
