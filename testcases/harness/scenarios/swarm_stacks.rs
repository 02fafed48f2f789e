//! A project that a script deploys with `docker stack deploy` is treated as a stack of Swarm.

use libtest_mimic::Trial;

use super::plain_values::{Files, cluster, plan, severity, words, written};
use crate::harness::support::{Complaints, run, trial};

const DEPLOY: &str = "docker stack deploy -c compose.yml shop";

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("stacks::when .env counts", dotenv),
        trial("stacks::a finding says that .env was not read", skipped_variable),
        trial("stacks::the commands of a plan", commands),
        trial("stacks::the command is in a justfile or a makefile", other_callers),
        trial("stacks::a new command restarts no service", added_command),
        trial("stacks::a project that Compose starts too", also_with_compose),
        trial("stacks::a new task loses an unnamed volume", unnamed_volume),
    ]
}

/// Only `.env` keeps the third node from having the id of the second.
fn dotenv(c: &mut Complaints) {
    let compose = cluster().replace("${ID3:-3}", "${ID3:-2}");
    let script = |lead: &str| format!("{lead}{DEPLOY}");
    let rows: [(&str, String, Files<'_>, &str); 17] = [
        ("deploy.sh", script(""), &[], "error"),
        ("deploy.sh", script(". ./.env\n"), &[], "error"),
        (
            "deploy.sh",
            script(""),
            &[("README.md", "Copy `.env.example` to `.env`, and run deploy.sh.")],
            "error",
        ),
        ("Makefile", script("deploy:\n\t"), &[], "error"),
        ("deploy.sh", script("set -a\n. ./.env\n"), &[], "none"),
        ("deploy.sh", script("export $(grep -v '^#' .env | xargs)\n"), &[], "none"),
        ("deploy.sh", script("env $(cat .env) "), &[], "none"),
        ("Makefile", script("include .env\nexport\ndeploy:\n\t"), &[], "none"),
        ("deploy.sh", script(""), &[("Makefile", "include .env\nexport\ndeploy:\n\t./deploy.sh")], "none"),
        ("deploy.sh", script(""), &[(".envrc", "dotenv")], "none"),
        ("deploy.sh", "DC config | docker stack deploy -c - shop".to_owned(), &[], "none"),
        ("deploy.sh", script("#!/bin/bash -a\n. ./.env\n"), &[], "none"),
        ("deploy.sh", script(""), &[("mise.toml", "[env]\n_.file = '.env'")], "none"),
        ("Makefile", script("include env.mk\ndeploy:\n\t"), &[("env.mk", "include .env\nexport")], "none"),
        ("Makefile", script("LOAD = set -a && . ./.env\ndeploy:\n\t$(LOAD) && "), &[], "none"),
        (
            ".gitlab-ci.yml",
            script("before_script: [set -a, . ./.env]\ndeploy:\n  script:\n  - "),
            &[],
            "none",
        ),
        ("deploy.sh", script(""), &[("dev.sh", "set -a\n. ./.env\nnpm start")], "error"),
    ];
    for (file, text, others, expected) in rows {
        let folder =
            written(&[&[("compose.yml", &*compose), (".env", "ID3=3"), (file, &text)], others].concat());
        c.equal(&format!("{text:?} beside {others:?}"), &expected, &severity(&folder, "KL101", &[]).as_str());
    }
}

fn skipped_variable(c: &mut Complaints) {
    let report = |reference: &str, script: &str| {
        let compose = cluster().replace("${ID3:-3}", reference);
        let folder = written(&[("compose.yml", &compose), (".env", "ID3=3"), ("deploy.sh", script)]);
        let ran = run::run(folder.path(), &["."]);
        words(&(ran.out + &ran.err))
    };
    c.has(&report("${ID3:-2}", DEPLOY), &["error[KL101]", "does not read .env, which sets ID3"]);

    let load = "set -a; . ./.env; set +a";
    c.has(&report("${ID3}", DEPLOY), &["warning[KL008]", load]);
    c.has(&report("${ID3}", &format!("{load}\n{DEPLOY}")), &["should form", "No problems found"]);
}

fn plan_for_upgrade(others: Files<'_>) -> String {
    let compose =
        cluster().replace("      KAFKA_LOG", "      KAFKA_NUM_IO_THREADS: ${THREADS:-8}\n      KAFKA_LOG");
    let newer = compose.replace("4.1.0", "4.1.1");
    words(&plan(others, &[("compose.yml", &compose)], &[("compose.yml", &newer)]).out)
}

fn commands(c: &mut Complaints) {
    for (script, step) in [
        (DEPLOY.to_owned(), DEPLOY.to_owned()),
        (format!("export THREADS=4\n{DEPLOY}"), format!("THREADS=4 {DEPLOY}")),
        (format!("set -a\n. ./.env\n{DEPLOY}"), "after you export the variables of ./.env".to_owned()),
        (DEPLOY.replace("shop", "\"$1\""), "Replace STACK".to_owned()),
        ("DC config | docker stack deploy -c - shop".to_owned(), "deploy.sh:1 does".to_owned()),
        (DEPLOY.replace("compose.yml", "<(DC config)"), "deploy.sh:1 does".to_owned()),
        (format!("dotenv {DEPLOY}"), "after you export the variables of .env".to_owned()),
        ("envsubst < compose.yml | docker stack deploy -c - shop".to_owned(), "deploy.sh:1 does".to_owned()),
    ] {
        let printed = plan_for_upgrade(&[("deploy.sh", &script), (".env", "THREADS=6")]);
        c.has(&printed, &["rolling restart", &step]);
        c.lacks(&printed, &["docker compose"]);
    }
}

fn other_callers(c: &mut Complaints) {
    let with_target =
        "out.yml:\n\tDC config > out.yml\ndeploy: out.yml\n\tdocker stack deploy -c out.yml shop";
    for (file, text, step) in [
        ("justfile", &*format!("deploy:\n    {DEPLOY}"), "justfile:2 does"),
        ("Makefile", with_target, "Makefile:4 does"),
        ("Makefile", &format!("test:\n\tDC up -d\ndeploy:\n\t{DEPLOY}"), DEPLOY),
    ] {
        let printed = plan_for_upgrade(&[(file, text)]);
        c.has(&printed, &[step]);
        c.lacks(&printed, &["docker compose"]);
    }
}

fn added_command(c: &mut Complaints) {
    let (compose, up) = (cluster(), ("Makefile", "up:\n\tDC up -d"));
    let ran = plan(&[("compose.yml", &compose), ("deploy.sh", DEPLOY)], &[], &[up]);
    c.lacks(&ran.out, &["restart"]);
}

fn also_with_compose(c: &mut Complaints) {
    let scripts = [("deploy.sh", DEPLOY), ("Makefile", "up:\n\tDC up -d"), (".env", "ID3=3")];
    c.has(
        &plan_for_upgrade(&scripts),
        &["docker compose up -d --no-deps kafka1", "deploy.sh:1 also deploys these files to Swarm"],
    );

    let compose = cluster().replace("${ID3:-3}", "${ID3:-2}");
    let folder = written(&[&scripts[..], &[("compose.yml", &*compose)]].concat());
    c.equal("KL101", &"none", &severity(&folder, "KL101", &[]).as_str());
}

/// The image declares a volume below the mount. Compose passes it on to the next container, but Swarm does not.
fn unnamed_volume(c: &mut Complaints) {
    let compose = cluster().replace(":/var/lib/kafka/data']", ":/var/lib/kafka']");
    let newer = compose.replace("4.1.0", "4.1.1");
    for (script, is_erased) in [(DEPLOY, true), ("DC up -d", false)] {
        let ran = plan(&[("deploy.sh", script)], &[("compose.yml", &compose)], &[("compose.yml", &newer)]);
        c.check(ran.out.contains("[KL974]") == is_erased, || ran.out.clone());
    }
}
