//! Discovery skips what the real git ignores, wherever the patterns and settings come from.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::{SOUND_NODE, Test, git};
use crate::harness::support::Complaints;
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, Ran, json};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("ignore rules: the global file, wherever it is", global_file),
    ("ignore rules: the nearer file takes precedence", precedence),
    ("ignore rules: core.ignoreCase", ignore_case),
    ("ignore rules: a linked work tree shares info/exclude", linked_work_tree),
    ("ignore rules: the global file hides nothing that is tracked, named or referred to", still_read),
    (
        "ignore rules: the global file hides no file of a script, no tracked folder and no typo",
        proves_nothing,
    ),
    ("ignore rules: without git, the global file hides nothing", without_git),
];

const FOLDERS: [&str; 4] = ["ash", "elm", "fir", "oak"];

/// A user with a home folder, and a repository that has an untracked node in each of the [`FOLDERS`].
struct User {
    home: PathBuf,
    work_tree: PathBuf,
    variables: Vec<(&'static str, PathBuf)>,
}

impl User {
    fn new(name: &str) -> User {
        let home = empty(&format!("ignore-rules-{name}"));
        let work_tree = home.join("project");
        write_nodes(&work_tree);
        git(&work_tree, &["init", "--quiet"]);
        // `git init` sets it on macOS and Windows. Elsewhere, `--unset` alone would fail.
        git(&work_tree, &["config", "core.ignoreCase", "false"]);
        git(&work_tree, &["config", "--unset", "core.ignoreCase"]);
        User { variables: vec![("HOME", home.clone())], home, work_tree }
    }

    fn run(&self, args: &[&str]) -> Ran {
        run::finish(run::command(&self.work_tree).envs(self.variables.clone()).args(args))
    }

    /// The folders whose nodes kraftlint reads.
    fn checked(&self, paths: &[&str]) -> BTreeSet<&'static str> {
        folders_in(&self.run(&[&["--show-files"], paths].concat()).err)
    }

    /// Both git and kraftlint must see the `expected` folders, and no others.
    fn sees(&self, what: &str, expected: &[&str], c: &mut Complaints) {
        let mut list = run::git();
        list.current_dir(&self.work_tree).envs(self.variables.clone());
        let listed = list.args(["ls-files", "--cached", "--others", "--exclude-standard"]).output().unwrap();
        let by_git = folders_in(&String::from_utf8_lossy(&listed.stdout));
        c.equal(&format!("git, {what}"), &BTreeSet::from_iter(expected.iter().copied()), &by_git);
        c.equal(what, &by_git, &self.checked(&[]));
    }
}

fn write_nodes(work_tree: &Path) {
    for name in FOLDERS {
        run::write(work_tree, format!("{name}/server.properties"), SOUND_NODE.replace("alpha", name));
    }
}

fn folders_in(listing: &str) -> BTreeSet<&'static str> {
    let listing = listing.to_lowercase();
    FOLDERS.into_iter().filter(|name| listing.contains(&format!("{name}/server.properties"))).collect()
}

fn global_file(c: &mut Complaints) {
    let mut user = User::new("global");
    run::write(&user.home, ".config/git/ignore", "ash/\n");
    user.sees("the default", &["elm", "fir", "oak"], c);

    run::write(&user.home, "xdg/git/ignore", "/elm\n");
    user.variables.push(("XDG_CONFIG_HOME", user.home.join("xdg")));
    user.sees("XDG_CONFIG_HOME", &["ash", "fir", "oak"], c);

    run::write(&user.home, "my ignores", "fir/*.properties\n");
    run::write(&user.home, ".gitconfig", "[include]\npath = more\n");
    run::write(&user.home, "more", "[Core]\nexcludesFile = \"~/my ignores\" # mine\n");
    user.sees("an included setting", &["ash", "elm", "oak"], c);

    run::write(&user.home, "other", "[core]\nexcludesFile =\n");
    user.variables.push(("GIT_CONFIG_GLOBAL", user.home.join("other")));
    user.sees("an empty setting", &FOLDERS, c);

    run::write(&user.work_tree, "ignores", "oak\n");
    git(&user.work_tree, &["config", "core.excludesFile", "ignores"]);
    user.sees("a setting of the repository", &["ash", "elm", "fir"], c);

    git(&user.work_tree, &["config", "core.excludesFile", "ash"]);
    c.equal("a folder has no patterns", &BTreeSet::from(FOLDERS), &user.checked(&[]));
}

fn precedence(c: &mut Complaints) {
    let user = User::new("precedence");
    run::write(&user.home, ".config/git/ignore", "*.properties\n");
    run::write(&user.work_tree, ".git/info/exclude", "!ash/*\n!elm/*\n");
    run::write(&user.work_tree, ".gitignore", "elm/*\n");
    run::write(&user.work_tree, "fir/.gitignore", "!server.*\n");
    user.sees("all files", &["ash", "fir"], c);
}

fn ignore_case(c: &mut Complaints) {
    let user = User::new("case");
    run::write(&user.work_tree, ".gitignore", "Ash/\nOAK\n");
    run::write(&user.work_tree, "elm/.gitignore", "*.PROPERTIES\n");
    user.sees("by default", &FOLDERS, c);

    // The index keeps the old spelling of a folder that is renamed.
    std::fs::rename(user.work_tree.join("oak"), user.work_tree.join("Oak")).unwrap();
    git(&user.work_tree, &["add", "Oak"]);
    std::fs::rename(user.work_tree.join("Oak"), user.work_tree.join("oak")).unwrap();
    git(&user.work_tree, &["config", "core.ignoreCase", "true"]);
    user.sees("in any case", &["fir", "oak"], c);
}

fn linked_work_tree(c: &mut Complaints) {
    let mut user = User::new("linked");
    git(&user.work_tree, &["commit", "--quiet", "--allow-empty", "--message", "first"]);
    git(&user.work_tree, &["worktree", "add", "--quiet", "../linked"]);
    run::write(&user.work_tree, ".git/info/exclude", "elm/\n");
    user.work_tree = user.home.join("linked");
    write_nodes(&user.work_tree);
    user.sees("in the linked work tree", &["ash", "fir", "oak"], c);
}

fn still_read(c: &mut Complaints) {
    let mut user = User::new("still-read");
    run::write(&user.home, ".config/git/ignore", ".env\nash/\nelm/\nfir/\noak/\n");
    git(&user.work_tree, &["add", "ash"]);
    user.sees("a tracked file", &["ash"], c);
    c.equal("named", &BTreeSet::from(["elm", "fir"]), &user.checked(&["elm", "fir/server.properties"]));

    let compose = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n    \
                   volumes: [\"./${TREE}/server.properties:/mnt/shared/config/server.properties\"]\n";
    run::write(&user.work_tree, "compose.yml", compose);
    run::write(&user.work_tree, ".env", "TREE=oak\n");
    c.equal("referred to", &BTreeSet::from(["ash", "oak"]), &user.checked(&[]));

    user.work_tree = user.home.join("copy");
    write_nodes(&user.work_tree);
    c.equal("outside a work tree", &BTreeSet::from(FOLDERS), &user.checked(&[]));
}

fn proves_nothing(c: &mut Complaints) {
    let user = User::new("proves-nothing");
    run::write(&user.home, ".config/git/ignore", "build/\n*.env\n*.local.*\n");
    let kafka = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n    env_file: kafak.env\n    \
                 environment: {KAFKA_PROCESS_ROLES: broker}\n";
    for (file, text) in [
        ("app/package.json", "{}\n"),
        ("app/build/compose.yml", kafka),
        ("app/build/kafka.env", "KAFKA_NODE_ID=1\n"),
        ("Makefile", "up:\n\tkafka-server-start.sh used.local.properties\n"),
    ] {
        run::write(&user.work_tree, file, text);
    }
    git(&user.work_tree, &["add", "--force", "app", "Makefile"]);
    for name in ["used", "unused"] {
        run::write(&user.work_tree, format!("{name}.local.properties"), SOUND_NODE.replace("alpha", name));
    }

    let ran = user.run(&["--show-files", "--format", "concise"]);
    c.has(&ran.out, &["error[KL009]"]);
    c.has(&ran.err, &["used.local.properties"]);
    c.check(!ran.err.contains("unused.local"), || format!("a file that nothing uses is read: {}", ran.err));
}

fn without_git(c: &mut Complaints) {
    let mut user = User::new("without-git");
    run::write(&user.home, ".config/git/ignore", "elm/\n");
    run::write(&user.home, ".gitconfig", "[core]\nignoreCase = false\n");
    user.variables.push(("PATH", user.home.clone()));
    c.equal("nodes", &Some(4), &json(&user.run(&["--format", "json"])).0["summary"]["nodes"].as_u64());
}
