//! The GitHub Action, the GitLab jobs and the workflows of the guide, as their files have them, on small repositories and with the program that is already built.

mod action;
mod expression;
mod github;
mod gitlab;
mod guide;

use std::path::{Path, PathBuf};
use std::{env, fs};

use libtest_mimic::Trial;
use serde_yaml::Value;

use crate::harness::support::run::{self, Ran};
use crate::harness::support::{case, child, folders, needs, trial};

pub(super) fn trials() -> Vec<Trial> {
    let tests = [action::TESTS, gitlab::TESTS, guide::TESTS].into_iter().flatten();
    let mut trials = Vec::from_iter(tests.map(|(name, test)| trial(format!("pipelines::{name}"), *test)));
    for (name, test) in action::WITH_HELM {
        trials.push(trial(format!("pipelines::{name}"), |c| {
            needs::program("helm");
            test(c);
        }));
    }
    trials
}

/// In place of a second build, `cargo install` links to the program, and records the call.
const CARGO: &str = r#"#!/bin/sh
echo "$*" >>"$HOME/builds"
root="$CARGO_HOME"
while [ $# -gt 0 ]; do
    [ "$1" != --root ] || root="$2"
    shift
done
mkdir -p "$root/bin" && ln -sf "$BUILT" "$root/bin/kraftlint"
"#;

/// A cluster with old findings. With [`NEW_VOLUME`], a node loses its data: KL952.
const CLUSTER: &str = "examples/three-hosts";
const NEW_VOLUME: &str = "sed -i s/data:/fresh:/ host1/compose.yml";

/// A machine of a CI service, in a folder.
struct Runner {
    home: PathBuf,
}

impl Runner {
    /// `origin` has `example` on `main`, with the tag `v1`, and the branch `change`, which has one more commit: what the script `change`
    /// does. `clone` only has that commit.
    fn new(name: &str, example: &str, change: &str) -> Runner {
        Runner::with_folder(name, ".", example, change)
    }

    /// The same, with the example in a folder of the repository.
    fn with_folder(name: &str, folder: &str, example: &str, change: &str) -> Runner {
        needs::bash();
        needs::gnu_tools();
        needs::symbolic_links();
        needs::program("git");
        let runner = Runner { home: folders::empty(&format!("pipeline-{}", name.replace(' ', "-"))) };
        run::write_program(&runner.home.join("bin"), "cargo", CARGO);

        let script = format!(
            r#"mkdir -p temp origin/{folder}
            cp -R "$EXAMPLE/." origin/{folder}
            cd origin
            git init --quiet --initial-branch main
            git add --all
            git commit --quiet --message before
            git tag --annotate --message first v1
            git checkout --quiet -b change
            (cd {folder}; {change}
            )
            git commit --quiet --all --allow-empty --message after
            git clone --quiet --depth=1 --no-tags "file://$PWD" ../clone"#
        );
        let ran = run::finish(runner.bash(".", &script).env("EXAMPLE", case::root().join(example)));
        assert_eq!(ran.code, 0, "{}", ran.err);
        runner
    }

    /// Starts again on a new machine, whose clone has `depth` commits of `reference`, or with 0 all. Only the cache is kept.
    fn check_out(&self, reference: &str, depth: u64) {
        let depth = if depth == 0 { String::new() } else { format!("--depth={depth}") };
        let script = format!(
            r#"rm -rf clone temp .cargo path
            mkdir temp clone
            cd clone
            git init --quiet
            git remote add origin "file://$HOME/origin"
            git fetch --quiet --no-tags {depth} origin {reference}
            git checkout --quiet FETCH_HEAD"#
        );
        self.ask(".", &script);
    }

    /// Puts `path` into the cache.
    fn save(&self, key: &str, path: &str) {
        self.copy(&self.resolve(path), &self.cached(key, path));
    }

    /// Whether the cache had `path` under this key.
    fn restore(&self, key: &str, path: &str) -> bool {
        let saved = self.cached(key, path);
        if !saved.exists() {
            return false;
        }
        self.copy(&saved, &self.resolve(path));
        true
    }

    /// The file or folder that a path of the cache names. A relative one starts in the clone.
    fn resolve(&self, path: &str) -> PathBuf {
        match path.strip_prefix("~/") {
            Some(rest) => self.home.join(rest),
            None => self.home.join("clone").join(path),
        }
    }

    fn cached(&self, key: &str, path: &str) -> PathBuf {
        self.home.join("cache").join(key).join(Path::new(path).file_name().unwrap())
    }

    /// Replaces `to` with a copy of `from`, and keeps links.
    fn copy(&self, from: &Path, to: &Path) {
        let script = r#"rm -rf "$TO"; mkdir -p "$(dirname "$TO")"; cp -RP "$FROM" "$TO""#;
        let ran = run::finish(self.bash("clone", script).env("FROM", from).env("TO", to));
        assert_eq!(ran.code, 0, "{}", ran.err);
    }

    /// The arguments of each call of cargo so far.
    fn builds(&self) -> Vec<String> {
        self.read("builds").lines().map(str::to_owned).collect()
    }

    /// A script that stops at its first error, as on both services.
    fn bash(&self, folder: impl AsRef<Path>, script: &str) -> assert_cmd::Command {
        let added = self.read("path");
        let mut path: Vec<PathBuf> = added.lines().map(PathBuf::from).collect();
        path.extend([self.home.join("bin"), self.home.join(".cargo/bin")]);
        // An installed kraftlint must not stand in for ours.
        path.extend(
            env::split_paths(&env::var_os("PATH").unwrap()).filter(|dir| !dir.join("kraftlint").exists()),
        );

        let mut command = assert_cmd::Command::from(child::command("bash"));
        command.args(["--noprofile", "--norc", "-eo", "pipefail", "-c", script]);
        command.current_dir(self.home.join(folder));
        command.env("PATH", env::join_paths(path).unwrap());
        command.env("HOME", &self.home).env("CARGO_HOME", self.home.join(".cargo"));
        command.env("BUILT", env!("CARGO_BIN_EXE_kraftlint"));
        command
    }

    /// What a script that must succeed prints.
    fn ask(&self, folder: &str, script: &str) -> String {
        let Ran { out, err, code } = run::finish(&mut self.bash(folder, script));
        assert_eq!(code, 0, "{script}: {err}");
        out.trim().to_owned()
    }

    /// The text of a file, which is empty if there is no such file.
    fn read(&self, file: &str) -> String {
        fs::read_to_string(self.home.join(file)).unwrap_or_default()
    }
}

fn definition(file: &str) -> Value {
    serde_yaml::from_str(&fs::read_to_string(case::root().join(file)).unwrap()).unwrap()
}

/// The keys and values of a mapping of strings, which may be missing.
fn pairs(mapping: &Value) -> impl Iterator<Item = (&str, &str)> {
    let entries = mapping.as_mapping().into_iter().flatten();
    entries.map(|(key, value)| (key.as_str().unwrap(), value.as_str().unwrap()))
}
