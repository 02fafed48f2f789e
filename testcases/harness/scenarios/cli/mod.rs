//! The behaviour of the command line: exit codes, streams, options, and what is written where.

mod closing;
mod commands;
mod completions;
mod credentials;
mod exit_codes;
mod explain;
mod first_steps;
mod fixing;
mod long_logs;
mod many_fixes;
mod named_folders;
mod output;
mod overwriting;
mod packages;
mod paths;
mod selection;
mod show;
mod standard_input;
mod unknown_patch;
mod upgrade;

use std::fs;
use std::path::{Path, PathBuf};

use crate::harness::invariants::transformations::{self, Kind, Shape};
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, Ran};
use crate::harness::support::{Test, trial};
use libtest_mimic::Trial;

/// A single node without errors or warnings.
const SERVER: &str = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@elm:9093\n\
    controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://elm:9092,CONTROLLER://elm:9093\n\
    log.dirs=/var/lib/kafka\noffsets.topic.replication.factor=1\n";

pub(super) fn trials() -> Vec<Trial> {
    let tests = [
        exit_codes::TESTS,
        output::TESTS,
        overwriting::TESTS,
        credentials::TESTS,
        long_logs::TESTS,
        selection::TESTS,
        fixing::TESTS,
        many_fixes::TESTS,
        paths::TESTS,
        named_folders::TESTS,
        standard_input::TESTS,
        commands::TESTS,
        show::TESTS,
        explain::TESTS,
        first_steps::TESTS,
        closing::TESTS,
        upgrade::TESTS,
        unknown_patch::TESTS,
        packages::TESTS,
        completions::TESTS,
    ];
    tests.iter().copied().flatten().map(|(name, test)| trial(format!("cli::{name}"), *test)).collect()
}

/// A folder with a cluster of three hosts.
pub(super) fn cluster(name: &str, slip: &str) -> PathBuf {
    let folder = empty(name);
    for (path, bytes) in transformations::files(&Shape::plain(Kind::Apache), slip).iter() {
        run::write(&folder, path, bytes);
    }
    folder
}

/// A folder with a key that can be fixed, CRLF line ends, and a secret next to the key.
fn mendable(name: &str) -> (PathBuf, String) {
    let folder = empty(name);
    let text = "# gr\u{fc}n\r\nnode.id=1\r\nprocess.roles=broker,controller\r\n\
        listeners=PLAINTEXT://:9092,CONTROLLER://:9093\r\ncontroller.listener.names=CONTROLLER\r\n\
        controller.quorum.voters=1@a:9093\r\nAdvertised.Listeners=PLAINTEXT://a:9092\r\n\
        offsets.topic.replication.factor=1\r\ntransaction.state.log.replication.factor=1\r\n\
        transaction.state.log.min.isr=1\r\nlog.dirs=/data\r\nssl.key.password=Pa55w0rdOfNobody"
        .to_owned();
    fs::write(folder.join("server.properties"), &text).unwrap();
    (folder, text)
}

/// Runs the program with `input` as its standard input.
fn piped(folder: &Path, args: &[&str], input: &str) -> Ran {
    run::finish(run::command(folder).args(args).write_stdin(input.to_owned()))
}
