//! A command proves that a start exists, but not that it is the only one, nor that all of it was seen.

use libtest_mimic::Trial;
use tempfile::TempDir;

use crate::harness::support::{Complaints, run, sample, scratch, trial};

/// The broker has the id of the controller, unless `ASH_ID` or an overlay gives it its own.
const BASE: &str = "services:
  oak:
    image: apache/kafka:4.1.0
    environment: &node
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@oak:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://oak:9092,CONTROLLER://oak:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  ash:
    image: apache/kafka:4.1.0
    environment:
      <<: *node
      KAFKA_NODE_ID: ${ASH_ID:-1}
      KAFKA_PROCESS_ROLES: broker
      KAFKA_LISTENERS: PLAINTEXT://ash:9092
  web:
    image: nginx:1.27
";

const OVERLAY: (&str, &str) = ("ids.yml", "services:\n  ash:\n    environment: {KAFKA_NODE_ID: 2}");
const WEB: (&str, &str) = ("web.yml", "services:\n  web:\n    environment: {MODE: quiet}");
const VALUES: (&str, &str) = ("site.vars", "ASH_ID=2");
const WRONG_VALUES: (&str, &str) = ("site.vars", "ASH_ID=1");
const UP: (&str, &str) = ("up.sh", "DC up -d");
const WORKFLOW: &str = ".github/workflows/main.yml";

/// Files with `DC` for `docker compose`.
type Files = &'static [(&'static str, &'static str)];

/// With these files beside the base, that fault is not proved.
const QUIET: &[Files] = &[
    &[WRONG_VALUES, ("up.sh", "set -a; . ./site.vars; set +a\nASH_ID=2\nDC up -d")],
    &[WRONG_VALUES, ("up.sh", "set -a; . ./site.vars; . /etc/host.vars\nDC up -d")],
    &[(".env", "ASH_ID=2"), WRONG_VALUES, ("up.sh", "set -a; . ./site.vars\nunset ASH_ID\nDC up -d")],
    &[(".env", "ASH_ID=2"), ("Makefile", "export ASH_ID := 1\nunexport ASH_ID\nup:\n\tDC up -d")],
    &[(
        WORKFLOW,
        "on: push\nenv: {ASH_ID: 1}\njobs:\n  up:\n    steps:\n      - run: echo ASH_ID=2 >>$GITHUB_ENV\n      - run: DC up -d",
    )],
    &[OVERLAY, ("Makefile", "export COMPOSE_FILE = compose.yml:ids.yml\nup:\n\tDC up -d")],
    &[OVERLAY, ("Makefile", "up:\n\tDC up -d\nlive: export COMPOSE_FILE = compose.yml:ids.yml\nlive: up")],
    &[OVERLAY, ("up.sh", "export COMPOSE_FILE=\"compose.yml:$1.yml\"\nDC up -d")],
    &[OVERLAY, ("up.sh", "ln -sf \"$1.yml\" compose.override.yml\nDC up -d")],
    &[OVERLAY, ("up.sh", ". /etc/shop/settings\nDC up -d")],
    &[OVERLAY, UP, (".envrc", "export COMPOSE_FILE=compose.yml:ids.yml")],
    &[OVERLAY, ("justfile", "export COMPOSE_FILE := \"compose.yml:ids.yml\"\nup:\n  DC up -d")],
    &[OVERLAY, ("up.ps1", "$env:COMPOSE_FILE = \"compose.yml;ids.yml\"\nDC up -d")],
    &[OVERLAY, ("README.md", "```\nexport COMPOSE_FILE=\"compose.yml:ids.yml\"\nDC up -d\n```")],
    &[
        OVERLAY,
        (".gitlab-ci.yml", "variables: {COMPOSE_FILE: 'compose.yml:ids.yml'}\nship:\n  script: [DC up -d]"),
    ],
    &[OVERLAY, WEB, ("README.md", "`DC -f compose.yml -f web.yml ps`")],
    &[
        OVERLAY,
        WEB,
        ("up.sh", "DC -f compose.yml -f ids.yml up -d\nDC -f compose.yml -f web.yml run --no-deps web"),
    ],
    &[VALUES, ("up.sh", "set -a\n. ./site.vars\nDC up -d")],
    &[VALUES, ("up.sh", "if [ -f site.vars ]; then\nset -a\n. ./site.vars\nfi\nDC up -d")],
    &[VALUES, ("Makefile", "include site.vars\nexport\nup:\n\tDC up -d")],
    &[("site.env", "ASH_ID=2"), ("up.sh", "export $(grep -v '^#' site.env | xargs)\nDC up -d")],
    &[("up.sh", "set -a\n. /etc/shop.env\nDC up -d")],
    &[("Makefile", "ASH_ID := 2\nexport ASH_ID\nup:\n\tDC up -d")],
    &[(WORKFLOW, "jobs:\n a:\n  runs-on: self-hosted\n  env: {ASH_ID: 2}\n  steps:\n  - run: DC up -d")],
];

/// With these, it is.
const PROVED: &[Files] = &[
    &[OVERLAY, UP],
    &[VALUES, ("up.sh", ". ./site.vars\nDC up -d")],
    &[VALUES, ("up.sh", "set -a\n. ./site.vars\nsudo DC up -d")],
    &[("up.sh", "export ASH_ID=2\nssh box 'DC up -d'")],
    &[("up.sh", "(export ASH_ID=2)\nDC up -d")],
    &[("up.sh", ". venv/bin/activate\nDC up -d")],
    &[("Makefile", "ASH_ID := 2\nup:\n\tDC up -d")],
    &[OVERLAY, ("Makefile", "a:\n\tDC up -d\nb:\n\tCOMPOSE_FILE=compose.yml:ids.yml DC up -d")],
];

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("start_proof::quiet", |c| sample::rows(QUIET).for_each(|files| check(files, false, c))),
        trial("start_proof::proved", |c| sample::rows(PROVED).for_each(|files| check(files, true, c))),
        trial("start_proof::a guide starts any folder", any_folder),
        trial("start_proof::an included file is started alone", included),
        trial("start_proof::a plan only has the files of a command", files_of_plan),
        trial("start_proof::a loaded env file is one stage", loaded_stage),
    ]
}

fn folder_with(files: &[(&str, &str)]) -> TempDir {
    let folder = scratch::new_folder();
    for (name, text) in files {
        run::write(folder.path(), name, text.replace("DC ", "docker compose ") + "\n");
    }
    folder
}

fn findings(files: &[(&str, &str)]) -> String {
    run::run(folder_with(files).path(), &["--format", "concise"]).out
}

fn check(files: Files, is_proved: bool, c: &mut Complaints) {
    let found = findings(&[&[("compose.yml", BASE)], files].concat());
    let is_right = if is_proved {
        found.contains("error[KL115]")
    } else {
        !found.contains("error[") && !found.contains("warning[")
    };
    c.check(is_right, || format!("{files:?}: {found}"));
}

fn any_folder(c: &mut Complaints) {
    let own = ("mq/README.md", "`DC -f compose.yml -f ids.yml up -d`");
    let files = [("mq/compose.yml", BASE), ("mq/ids.yml", OVERLAY.1), own];
    c.lacks(&findings(&files), &["KL115"]);
    let general = ("README.md", "```\ncd <service>\nDC up -d\n```");
    c.has(&findings(&[&files[..], &[general]].concat()), &["error[KL115]"]);
}

fn included(c: &mut Complaints) {
    let files =
        [("compose.yml", "include: [mq/compose.yml]"), (".env", "ASH_ID=2"), ("mq/compose.yml", BASE)];
    c.lacks(&findings(&files), &["KL115"]);
    c.has(&findings(&[&files[..], &[("up.sh", "DC -f mq/compose.yml up -d")]].concat()), &["error[KL115]"]);
}

/// The plan for a new release of Kafka.
fn plan(files: &[(&str, &str)]) -> String {
    let folder = scratch::new_folder();
    for (side, release) in [("before", "4.1.0"), ("after", "4.1.1")] {
        for (name, text) in files {
            let text =
                text.replace("DC ", "docker compose ").replace("4.1.0", release).replace(":-1}", ":-2}");
            run::write(&folder.path().join(side), name, text + "\n");
        }
    }
    run::run(folder.path(), &["changes", "--before", "before", "after"]).out
}

fn files_of_plan(c: &mut Complaints) {
    let added = ("db.yml", "services:\n  db: {image: 'postgres:17', depends_on: [oak]}");
    let targets =
        ("Makefile", "a:\n\tDC -f compose.yml -f web.yml up -d\nb:\n\tDC -f compose.yml -f db.yml up -d");
    let printed = plan(&[("compose.yml", BASE), WEB, added, targets]);
    c.has(&printed, &["docker compose -f compose.yml -f "]);
    c.lacks(&printed, &["web.yml -f db.yml", "db.yml -f web.yml"]);

    let printed =
        plan(&[("mq/compose.yml", BASE), ("up.sh", "DC -f mq/compose.yml --project-directory . up -d")]);
    c.has(&printed, &["docker compose -f compose.yml --project-directory .. up"]);
}

fn loaded_stage(c: &mut Complaints) {
    let up = ("up.sh", "env $(cat prod.env) DC -p live up -d");
    let printed = plan(&[("compose.yml", BASE), ("prod.env", "ASH_ID=3"), up]);
    c.has(&printed, &["docker compose -p live up"]);
    c.equal("plans", &1, &printed.matches("Verdict").count());
}
