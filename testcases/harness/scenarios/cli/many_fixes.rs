//! `--fix` and `--diff` in a folder with several clusters.

use std::fs;
use std::path::{Path, PathBuf};

use super::Test;
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("fixes for more files than may be open, some of them harmful", more_than_may_be_open),
    ("fixes are written to the end after a signal", |c| interrupted("TERM", c)),
    ("fixes are written to the end after SIGHUP", |c| interrupted("HUP", c)),
    ("fixes are written to the end after SIGQUIT", |c| interrupted("QUIT", c)),
    ("fixes leave out ./folder/", excluded),
    ("a diff of files with CRLF applies", crlf),
];

/// Each is one node with a key in the wrong case. In every third, the right key would ask for too many replicas.
fn clusters(name: &str, count: usize, line_end: &str) -> PathBuf {
    let folder = empty(name);
    for at in 1..=count {
        let slip = if at % 3 == 0 { "Default.Replication.Factor=5" } else { "Num.Partitions=5" };
        let server = format!(
            "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@k{at}:9093\n{slip}\n\
             controller.listener.names=C\nlisteners=PLAINTEXT://k{at}:9092,C://:9093\nlog.dirs=/srv/kafka\n\
             offsets.topic.replication.factor=1\n"
        );
        run::write(&folder, format!("site{at}/server.properties"), server.replace('\n', line_end));
    }
    folder
}

fn is_fixed(folder: &Path, at: usize) -> bool {
    let text = fs::read_to_string(folder.join(format!("site{at}/server.properties"))).unwrap();
    text.contains("num.partitions") || text.contains("default.replication")
}

fn more_than_may_be_open(c: &mut Complaints) {
    let folder = clusters("many-fixes", 24, "\n");
    let output = run::limited(&folder, "-n 14", &["--fix", "--unsafe-fixes"]).output().unwrap();
    c.equal("left out", &8, &String::from_utf8_lossy(&output.stderr).matches("Skipped the fix").count());
    for at in 1..=24 {
        c.equal(&format!("site{at}"), &(at % 3 != 0), &is_fixed(&folder, at));
    }
}

/// The signal comes as soon as the first file has changed.
fn interrupted(signal: &str, c: &mut Complaints) {
    const COUNT: usize = 20;
    let folder = clusters(&format!("interrupted-fixes-{signal}"), COUNT, "\n");
    let script = r#"(while ! grep -qs num.partitions site1/server.properties; do kill -0 $$ || exit; done; kill -s "$1" $$) >/dev/null 2>&1 &
        ulimit -c 0
        exec "$0" --fix --unsafe-fixes --select KL501"#;
    run::sh()
        .current_dir(&folder)
        .args(["-c", script, env!("CARGO_BIN_EXE_kraftlint"), signal])
        .output()
        .unwrap();

    let unfixed = Vec::from_iter((1..=COUNT).filter(|at| at % 3 != 0 && !is_fixed(&folder, *at)));
    c.equal("sites that were left out", &Vec::new(), &unfixed);
}

fn excluded(c: &mut Complaints) {
    for settings in ["exclude = ['./site1/']", "[per-path-ignores]\n'./site1/*' = ['KL']"] {
        let folder = clusters("excluded-with-dot", 2, "\n");
        run::write(&folder, "kraftlint.toml", settings);
        run::run(&folder, &["--fix", "--unsafe-fixes"]);
        c.equal(settings, &[false, true], &[1, 2].map(|at| is_fixed(&folder, at)));
    }
}

fn crlf(c: &mut Complaints) {
    let folder = clusters("diff-with-crlf", 1, "\r\n");
    run::write(&folder, "fix.patch", run::run(&folder, &["--diff", "--unsafe-fixes"]).out);
    for arguments in [["init", "--quiet"], ["apply", "fix.patch"]] {
        run::git().current_dir(&folder).args(arguments).output().unwrap();
    }
    c.equal("it is fixed", &true, &is_fixed(&folder, 1));
}
