//! The hooks in clones that do not have everything.

use std::path::{Path, PathBuf};

use super::hooks::{CHANGES, CHECK, exit_codes, run_hook, three_hosts};
use super::{Test, commit, edit, git};
use crate::harness::support::Complaints;
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, Ran, refused};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("sparse: an unchanged checkout passes both hooks", unchanged),
    ("sparse: a change is judged with the files that are left out", changed),
    ("sparse: a partial clone only needs the files that a change touches", partial),
    ("sparse: a fault that a full checkout has is still reported", old_fault),
    ("sparse: the advice for a shallow clone gets the right commit", shallow),
];

const PARTIAL: [&str; 2] = ["--sparse", "--filter=blob:none"];

/// The hosts share an image and an env file, and there is a shop beside them.
fn origin(name: &str) -> PathBuf {
    let folder = three_hosts(&format!("sparse-{name}"));
    for host in 1..=3 {
        let common = "build: ../image\n    env_file: ../common/kafka.env";
        edit(&folder.join(format!("vm{host}/compose.yml")), "image: apache/kafka:3.9.0", common);
    }
    edit(&folder.join("vm3/compose.yml"), "services:\n", "services:\n  shop:\n    build: ../shop\n");
    run::write(&folder, "image/Dockerfile", "FROM apache/kafka:3.9.0\n");
    run::write(&folder, "common/kafka.env", "KAFKA_LOG_RETENTION_HOURS=500\n");
    run::write(&folder, "shop/Dockerfile", "FROM python:3\n");
    git(&folder, &["config", "uploadpack.allowFilter", "true"]);
    commit(&folder);
    folder
}

fn clone(origin: &Path, options: &[&str], folders: &str) -> PathBuf {
    let clone = empty(&format!("{}-clone", origin.file_name().unwrap().display()));
    git(&clone, &[&["clone", "--quiet"], options, &[&format!("file://{}", origin.display()), "."]].concat());
    if !folders.is_empty() {
        git(&clone, &Vec::from_iter(["sparse-checkout", "set"].into_iter().chain(folders.split(' '))));
    }
    clone
}

fn follow_advice(folder: &Path, refusal: &Ran) {
    let fetch = refusal.err.split('`').find(|part| part.starts_with("git ")).unwrap();
    run::sh().current_dir(folder).args(["-c", fetch]).output().unwrap();
}

fn unchanged(c: &mut Complaints) {
    let origin = origin("unchanged");
    for options in [&PARTIAL[..1], &PARTIAL] {
        for folders in ["shop", "vm1", "vm1 vm2 image common", "vm1 vm2 vm3"] {
            let clone = clone(&origin, options, folders);
            c.equal(&format!("{options:?} with {folders}"), &[0, 0], &exit_codes(&clone));
            c.equal("the plan", &"", &run_hook(&clone, CHANGES).out.as_str());
            for command in ["check", "changes"] {
                let ran = run::run(
                    &clone,
                    &[command, "--tracked", "--allow-empty", "--strict", "vm1", "vm2/compose.yml", "vm3"],
                );
                c.check(ran.code == 0, || {
                    format!("{command}, {options:?} with {folders}: {}{}", ran.out, ran.err)
                });
            }
        }
    }
}

fn changed(c: &mut Complaints) {
    let clone = clone(&origin("changed"), &["--sparse"], "vm1 vm2 vm3");
    edit(
        &clone.join("vm1/compose.yml"),
        "environment:",
        "environment:\n      KAFKA_LOG_RETENTION_HOURS: 300",
    );
    c.has(&run_hook(&clone, CHANGES).out, &["500 -> 300", "[KL962]"]);
    edit(&clone.join("vm1/compose.yml"), "NODE_ID: 1", "NODE_ID: 2");
    c.has(&run_hook(&clone, CHECK).out, &["[KL101]"]);

    commit(&clone);
    git(&clone, &["sparse-checkout", "set", "shop"]);
    c.has(
        &run::run(&clone, &["changes", "--since", "HEAD~1", "--allow-empty"]).out,
        &["vm1/compose.yml: changed outside", "needs review"],
    );
}

fn partial(c: &mut Complaints) {
    let clone = clone(&origin("partial"), &PARTIAL, "vm1 vm2 vm3 common");
    edit(&clone.join("common/kafka.env"), "500", "600");
    let ran = run_hook(&clone, CHANGES);
    refused(&ran, "image/Dockerfile", c);

    follow_advice(&clone, &ran);
    c.equal("without the image of the shop", &[0, 0], &exit_codes(&clone));
    c.has(&run_hook(&clone, CHANGES).out, &["500 -> 600", "shop/Dockerfile: not read"]);
}

fn old_fault(c: &mut Complaints) {
    let origin = origin("fault");
    edit(&origin.join("vm2/compose.yml"), "NODE_ID: 2", "NODE_ID: 1");
    commit(&origin);
    c.has(&run_hook(&clone(&origin, &["--sparse"], "vm1 vm2"), CHECK).out, &["[KL101]"]);
}

fn shallow(c: &mut Complaints) {
    let origin = origin("shallow");
    git(&origin, &["branch", "live"]);
    for (old, new) in [("500", "400"), ("400", "300")] {
        edit(&origin.join("common/kafka.env"), old, new);
        commit(&origin);
    }
    for revision in ["HEAD~2", "HEAD^^", "origin/live", "main~2"] {
        let clone = clone(&origin, &["--depth=1"], "");
        let ran = run::run(&clone, &["changes", "--since", revision]);
        follow_advice(&clone, &ran);
        let since = ran.err.split('`').find_map(|part| part.strip_prefix("--since ")).unwrap_or(revision);
        c.has(&run::run(&clone, &["changes", "--since", since]).out, &["500 -> 300"]);
    }
}
