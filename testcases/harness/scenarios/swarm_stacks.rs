//! A project that a script deploys with `docker stack deploy` is treated as a stack of Swarm.

use libtest_mimic::Trial;

use super::plain_values::{Files, cluster, plan, severity, words, written};
use crate::harness::support::{Complaints, run, trial};

const DEPLOY: &str = "docker stack deploy -c compose.yml shop";

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("stacks::when .env counts", dotenv),
        trial("stacks::a finding says that .env was not read", skipped_variable),
        trial("stacks::variables from the caller", variables_from_caller),
        trial("stacks::a guide that starts Compose reads .env", compose_in_guide),
        trial("stacks::what only Compose accepts", compose_only),
        trial("stacks::a file that the command does not get", other_file),
        trial("stacks::the output of docker compose config", output_of_compose),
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
    let rows: [(&str, String, Files<'_>, &str); 23] = [
        ("deploy.sh", script(""), &[], "error"),
        ("deploy.sh", script(". ./.env\n"), &[], "error"),
        (
            "deploy.sh",
            script(""),
            &[("README.md", "Copy `.env.example` to `.env`, and run deploy.sh.")],
            "error",
        ),
        ("Makefile", script("deploy:\n\t"), &[], "error"),
        ("deploy.sh", DEPLOY.replace("deploy", "up"), &[], "error"),
        ("deploy.sh", DEPLOY.replace("-c ", "-c="), &[], "error"),
        ("deploy.sh", DEPLOY.replace("compose.yml", "<(envsubst < compose.yml)"), &[], "error"),
        ("deploy.sh", "docker stack deploy -c - shop < compose.yml".to_owned(), &[], "error"),
        ("deploy.sh", "cat compose.yml | docker stack deploy -c - shop".to_owned(), &[], "error"),
        ("deploy.sh", "envsubst < compose.yml | docker stack deploy -c - shop".to_owned(), &[], "error"),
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

/// The default would repeat an id, and the value in `.env` is not for the stack.
fn variables_from_caller(c: &mut Complaints) {
    let compose = cluster().replace("${ID3:-3}", "${ID3:-2}");
    let workflow = "on: push\njobs:\n  deploy:\n    steps:\n    - env: {ID3: '${{ vars.ID3 }}'}\n      run: ";
    for (file, lead, expected) in [
        ("deploy.sh", ": \"${ID3:?}\"\n", "none"),
        ("deploy.sh", "[ -z \"$ID3\" ] && exit 1\n", "none"),
        ("deploy.sh", "set -eu\nlogger \"$ID3\"\n", "none"),
        ("Makefile", "ifndef ID3\n$(error no id)\nendif\ndeploy:\n\t", "none"),
        (".github/workflows/deploy.yml", workflow, "none"),
        ("deploy.sh", "[ -n \"$ID3\" ] && logger given\n", "error"),
        ("deploy.sh", ": \"${OTHER:?}\"\n", "error"),
        ("deploy.sh", "# : \"${ID3:?}\"\n", "error"),
        ("deploy.sh", ". ./.env\n: \"${ID3:?}\"\n", "error"),
    ] {
        let folder =
            written(&[("compose.yml", &compose), (".env", "ID3=3"), (file, &format!("{lead}{DEPLOY}"))]);
        c.equal(lead, &expected, &severity(&folder, "KL101", &[]).as_str());
    }
}

fn compose_in_guide(c: &mut Complaints) {
    let guide = ("README.md", "```sh\nDC up -d\n```");
    let folder = written(&[("compose.yml", &cluster()), (".env", "ID3=2"), ("deploy.sh", DEPLOY), guide]);
    c.equal("KL101", &"error", &severity(&folder, "KL101", &[]).as_str());
}

/// `docker stack config` rejects or misreads each overlay that expects a warning, and accepts the others.
fn compose_only(c: &mut Complaints) {
    let service = |keys: &str| format!("services: {{shop: {{image: shop, {keys}}}}}");
    for (overlay, expected) in [
        ("version: '2.4'\nservices: {shop: {image: shop}}".to_owned(), "warning"),
        ("version: '3.8'\nservices: {shop: {image: shop}}".to_owned(), "none"),
        (service("profiles: [tools]"), "warning"),
        (service("platform: linux/amd64"), "warning"),
        (service("pull_policy: always"), "warning"),
        (service("extends: {file: compose.yml, service: kafka1}"), "warning"),
        (service("x-owner: sales, restart: always, depends_on: [kafka1]"), "none"),
        (service("labels: {public: true}"), "warning"),
        (service("environment: {A: no, B: 'true', C: 1}"), "none"),
        (service("env_file: [{path: shop.env, required: false}]"), "warning"),
        (service("ports: [{target: 80, published: '80'}]"), "warning"),
        (service("ports: [{target: 80, published: '${PORT:-80}'}]"), "none"),
        (service("ports: [{target: 80, host_ip: 127.0.0.1}]"), "warning"),
        (service("ports: !override ['80:80']"), "warning"),
        (service("deploy: {resources: {limits: {cpus: 0.5}}}"), "warning"),
        (service("deploy: {resources: {limits: {cpus: '0.5'}}}"), "none"),
        (service("command: 'run ${DEBUG:+-v}'"), "warning"),
        (service("command: 'run ${A:-${B:-1}}'"), "warning"),
        (service("command: 'run $$(date) $${A:+1} ${B:-a+b}'"), "none"),
    ] {
        let script = ("deploy.sh", "docker stack deploy -c compose.yml -c shop.yml shop");
        let folder = written(&[("compose.yml", &cluster()), ("shop.yml", &overlay), script]);
        c.equal(&overlay, &expected, &severity(&folder, "KL638", &[]).as_str());
    }
}

/// The file has a top-level `name`, which only matters if the command gets this file unchanged.
fn other_file(c: &mut Complaints) {
    for (file, script, expected) in [
        ("deploy.sh", DEPLOY.to_owned(), "warning"),
        ("deploy.sh", format!("sed -i '/^name:/d' compose.yml\n{DEPLOY}"), "none"),
        ("deploy.sh", DEPLOY.replace("compose.yml", "/tmp/compose.yml"), "none"),
        ("deploy.sh", DEPLOY.replace("compose.yml", "\"$1\""), "none"),
        ("deploy.sh", format!("scp stack.yml prod:compose.yml\nssh prod {DEPLOY}"), "none"),
        ("justfile", format!("deploy:\n    cd swarm && {DEPLOY}"), "none"),
    ] {
        let folder = written(&[("compose.yml", &format!("name: shop\n{}", cluster())), (file, &script)]);
        c.equal(&script, &expected, &severity(&folder, "KL638", &[]).as_str());
    }
}

fn output_of_compose(c: &mut Complaints) {
    for (script, expected) in [
        ("docker stack deploy -c <(DC config) shop", "warning"),
        ("DC config > out.yml\ndocker stack deploy -c out.yml shop", "warning"),
        ("DC config > out.yml\nsed -i 1d out.yml\ndocker stack deploy -c out.yml shop", "none"),
        ("docker stack deploy -c <(DC config | sed 1d) shop", "none"),
        ("docker-compose config | docker stack deploy -c - shop", "none"),
        ("DC config -q\ndocker stack deploy -c compose.yml shop", "none"),
    ] {
        let folder = written(&[("compose.yml", &cluster()), ("deploy.sh", script)]);
        c.equal(script, &expected, &severity(&folder, "KL638", &[]).as_str());
    }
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
