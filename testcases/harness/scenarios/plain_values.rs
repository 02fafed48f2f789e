//! What a command may do to a value in `.env` or a default, to a Spring profile and to an example of an env file.

use libtest_mimic::Trial;
use serde_json::Value;
use tempfile::TempDir;

use crate::harness::support::{Complaints, run, scratch, trial};

pub(super) type Files<'f> = &'f [(&'f str, &'f str)];

const NODE: &str = "  kafka@N@:
    image: apache/kafka:4.1.0
    volumes: ['${DATA:-/srv/kafka}/@N@:/var/lib/kafka/data']
    environment:
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_NODE_ID: @ID@
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka@N@:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
";

/// A file with `DC` for `docker compose`, and the severity of a duplicate id in `.env` and in a default.
const SEVERITIES: &[(&str, &str, &str, &str)] = &[
    ("Makefile", "up:\n\tDC up -d", "error", "error"),
    ("Makefile", "up:\n\tDC up -d\ndemo:\n\tID3=3 DC up -d", "error", "error"),
    ("Makefile", "-include .env\nexport\nup:\n\tDC up -d", "error", "error"),
    ("up.sh", "set -a\n. ./.env\nDC up -d", "error", "error"),
    ("up.sh", "ID3=3\nDC up -d", "error", "error"),
    ("up.sh", "DC up -d\nexport ID3=3", "error", "error"),
    (
        "up.sh",
        "log() { echo; }\nci() { export ID3=3; }\nup() {\n  log\n  DC up -d\n}\n\"$@\"",
        "error",
        "error",
    ),
    ("Makefile", "-include local.mk\nexport\nup:\n\tDC up -d", "error", "warning"),
    ("up.sh", "set -a\n[ -f local.env ] && . ./local.env\nDC up -d", "error", "warning"),
    ("up.sh", "set -a\n. /etc/shop/live.env\nDC up -d", "error", "info"),
    ("Makefile", "demo:\n\tID3=3 DC up -d", "warning", "warning"),
    (".gitlab-ci.yml", "build:\n  variables: {ID3: '3'}\n  script: DC up -d", "warning", "warning"),
    ("deploy.sh", "ID3=3 DC up -d", "warning", "none"),
];

const EXAMPLE: &str = "\
KAFKA_NODE_ID=1
KAFKA_PROCESS_ROLES=broker,controller
KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka:9093
KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093
KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:9092
KAFKA_LOG_DIRS=/var/lib/kafka/data
KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1
KAFKA_LOG_RETENTION_HOURS=720
CLUSTER_ID=Mx4tG0nVQ7e2rWb9ZyHcuA
";
const WITH_ENV_FILE: &str = "\
name: shop
services:
  kafka: {image: 'apache/kafka:4.1.0', env_file: .env, volumes: ['data:/var/lib/kafka/data']}
volumes: {data: {}}
";

const RESOURCES: &str = "shop/src/main/resources";
const LIMIT: &str = "spring.kafka.producer.properties.max.request.size=8000000\n";

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("plain_values::severities", severities),
        trial("plain_values::a harmful edit of a replaced value", replaced_value_is_edited),
        trial("plain_values::the plain start takes nothing from the known one", known_start_stays),
        trial("plain_values::a default of make beside a file that was not read", default_of_make),
        trial("plain_values::the user's start is not doubted", given_start),
        trial("plain_values::a script that sources itself", script_sources_itself),
        trial("plain_values::spring profiles", spring_profiles),
        trial("plain_values::a spring profile may name the same broker", profile_with_other_name),
        trial("plain_values::spring files and keys", spring_files_and_keys),
        trial("plain_values::placeholders in an example", placeholders),
        trial("plain_values::an edited example", edited_example),
        trial("plain_values::a missing .env raises no hint", missing_env_file),
        trial("plain_values::rows that are not ok", rows),
        trial("plain_values::included from above", included_from_above),
        trial("plain_values::a dropped overlay", dropped_overlay),
        trial("plain_values::an overlay that leaves COMPOSE_FILE", overlay_leaves_list),
        trial("plain_values::a new Java agent", java_agent),
    ]
}

fn severities(c: &mut Complaints) {
    let wrong_default = cluster().replace("${ID3:-3}", "${ID3:-2}");
    for (name, text, in_env_file, in_default) in SEVERITIES {
        let folder = written(&[("compose.yml", &cluster()), (".env", "ID3=2\n"), (name, text)]);
        c.equal(&format!(".env beside {text:?}"), in_env_file, &severity(&folder, "KL101", &[]).as_str());

        let folder = written(&[("compose.yml", &wrong_default), (name, text)]);
        c.equal(&format!("a default beside {text:?}"), in_default, &severity(&folder, "KL101", &[]).as_str());

        let folder = written(&[("compose.yml", &cluster()), (".env", "ID3=3\n"), (name, text)]);
        c.equal(&format!("healthy beside {text:?}"), &0, &run::run(folder.path(), &["."]).code);
    }
}

fn replaced_value_is_edited(c: &mut Complaints) {
    let same = [("compose.yml", &*cluster()), ("Makefile", "demo:\n\tDATA=/tmp/demo DC up -d")];
    let ran = plan(&same, &[(".env", "DATA=/srv/kafka")], &[(".env", "DATA=/mnt/kafka")]);
    c.equal("exit code", &1, &ran.code);
    c.has(&words(&ran.out), &["warning[KL952]", "overrides this value"]);

    let ran = plan(&same, &[(".env", "DATA=/srv/kafka")], &[(".env", "DATA=/srv/kafka\nTHEME=dark")]);
    c.has(&ran.out, &["nothing to do"]);

    // That is how a link to `.env` looks.
    let compose = cluster().replace("      KAFKA_LOG", "      KAFKA_BROKER_RACK: ${RACK}\n      KAFKA_LOG");
    let [old, new] = ["RACK=north", "RACK='north'"].map(|text| [(".env", text), ("scripts/.env", text)]);
    c.has(&plan(&[("compose.yml", &compose)], &old, &new).out, &["nothing to do"]);
}

fn known_start_stays(c: &mut Complaints) {
    let compose =
        cluster().replace("      KAFKA_LOG", "      KAFKA_DEFAULT_REPLICATION_FACTOR: 5\n      KAFKA_LOG");
    let folder = written(&[("compose.yml", &compose), ("deploy.sh", "ID3=3 DC up -d")]);
    run::run(folder.path(), &["baseline", "create"]);
    write(&folder, "", &[(".env", "ID3=2")]);
    let with_baseline = run::run(folder.path(), &["--baseline", "kraftlint-baseline.json"]).out;
    c.has(&with_baseline, &["warning[KL101]"]);
    c.lacks(&with_baseline, &["KL310"]);

    let in_full = words(&run::run(folder.path(), &["--no-baseline"]).out);
    c.has(&in_full, &["error[KL310]"]);
    c.lacks(&in_full, &["Leave it unchanged"]);

    let same = [("compose.yml", &*cluster()), ("deploy.sh", "ID3=3 DC up -d")];
    c.has(&plan(&same, &[(".env", "ID3=2")], &[(".env", "")]).out, &["nothing to do"]);
}

fn default_of_make(c: &mut Complaints) {
    let makefile = |line| format!("include ../common.mk\n{line}\nexport\nup:\n\tDC up -d");
    let folder = written(&[("compose.yml", &cluster()), ("Makefile", &makefile("ID3 ?= 2"))]);
    c.equal("a check", &"warning", &severity(&folder, "KL101", &[]).as_str());

    let (old, new) = (makefile("DATA ?= /srv/one"), makefile("DATA ?= /srv/two"));
    c.has(
        &plan(&[("compose.yml", &cluster())], &[("Makefile", &old)], &[("Makefile", &new)]).out,
        &["[KL952]"],
    );
}

fn given_start(c: &mut Complaints) {
    let compose = cluster().replace("${ID3:-3}", "${ID3:-2}");
    let folder = written(&[("compose.yml", &compose), ("up.sh", "set -a\n. /etc/shop/live.env\nDC up -d")]);
    c.equal("with -f", &"error", &severity(&folder, "KL101", &["-f", "compose.yml"]).as_str());
}

fn script_sources_itself(c: &mut Complaints) {
    let script = format!("set -a\n{}DC up -d", ". ./up.sh\n".repeat(200));
    let folder = written(&[("compose.yml", &cluster()), ("up.sh", &script)]);
    c.equal("exit code", &0, &run::run(folder.path(), &["."]).code);
}

fn spring_profiles(c: &mut Complaints) {
    let (off, prod) = (("README", ""), ("Makefile", "dev:\n\tDC up -d\nprod:\n\tPROFILE=prod DC up -d"));
    for (variable, common, other, expected) in [
        ("SPRING_PROFILES_ACTIVE: dev", "", off, "none"),
        ("SPRING_PROFILES_ACTIVE: '${PROFILE}'", "", (".env", "PROFILE=dev"), "none"),
        ("SPRING_PROFILES_ACTIVE: '${PROFILE:-dev}'", "", off, "warning"),
        ("SPRING_PROFILES_ACTIVE: '${PROFILE:-dev}'", "", prod, "warning"),
        ("THEME: dark", "spring.profiles.active=dev", off, "warning"),
    ] {
        let folder = with_application(variable, common, "application-prod.properties", &[other]);
        c.equal(
            &format!("{variable} {common} {other:?}"),
            &expected,
            &severity(&folder, "KL401", &[]).as_str(),
        );
    }
}

fn spring_files_and_keys(c: &mut Complaints) {
    for common in [
        "spring.config.import=classpath:application-kafka.properties",
        "spring.kafka.streams.properties.producer.max.request.size=8000000",
    ] {
        let folder =
            with_application("SPRING_PROFILES_ACTIVE: dev", common, "application-kafka.properties", &[]);
        c.equal(common, &"warning", &severity(&folder, "KL401", &[]).as_str());
    }
}

fn placeholders(c: &mut Complaints) {
    for (old, new, code) in [
        ("=/var/lib/kafka/data", "=/path/to/data", 0),
        ("broker,controller", "broker|controller", 0),
        ("//kafka:9092", "//hostname:port", 0),
        ("1@kafka:9093", "id@host:port", 0),
        ("1@kafka:9093", "1@kafka:9093,2@second:9093,3@third:9093", 0),
        ("1@kafka:9093", "1@kafka:9094", 1),
    ] {
        let folder = written(&[("compose.yml", WITH_ENV_FILE), (".env.example", &EXAMPLE.replace(old, new))]);
        let ran = run::run(folder.path(), &["."]);
        c.check(ran.code == code, || format!("{new}: {}", ran.out));
    }
}

fn edited_example(c: &mut Complaints) {
    for (old, new, code) in [
        ("Mx4tG0nVQ7e2rWb9ZyHcuA", "b7Kq1ZpdT0yVn3LxRw8HeQ", 0),
        ("HOURS=720", "HOURS=1", 0),
        ("KAFKA_LOG_RETENTION_HOURS=720\n", "", 0),
        ("1@kafka:9093", "1@kafka:9094", 1),
    ] {
        let edited = EXAMPLE.replace(old, new);
        let folder = revisions(
            &[("compose.yml", WITH_ENV_FILE)],
            &[(".env.example", EXAMPLE)],
            &[(".env.example", &edited)],
        );
        let ran = run::run(folder.path(), &["--before", "before", "after"]);
        c.check(ran.code == code, || format!("{old} to {new}: {}", ran.out));
    }
}

fn missing_env_file(c: &mut Complaints) {
    let voters = "1@kafka1:9093,2@kafka2:9093,3@kafka3:9093";
    let compose = cluster().replace(voters, "${VOTERS}\n      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1");
    for env_file in [format!("VOTERS={voters}"), String::new()] {
        let folder = written(&[("compose.yml", &compose), (".env", &env_file)]);
        c.equal(&env_file, &"info", &severity(&folder, "KL313", &[]).as_str());
    }
}

fn rows(c: &mut Complaints) {
    let compose = cluster().replace("Mx4tG0nVQ7e2rWb9ZyHcuA", "${CLUSTER}");
    let summary = |folder: &TempDir| words(&run::run(folder.path(), &["."]).err);
    c.lacks(&summary(&written(&[("compose.yml", &compose)])), &["ok cluster id"]);
    let script = "export CLUSTER=$(cat /etc/shop/id)\nDC up -d";
    c.has(&summary(&written(&[("compose.yml", &compose), ("up.sh", script)])), &["ok cluster id"]);

    for (rule, row) in [("ufw deny 9093/tcp", "? controller port"), ("ufw deny 23", "ok controller port")] {
        let folder = written(&[("firewall.sh", rule)]);
        for id in 1..=3 {
            let settings = format!(
                "node.id={id}\nprocess.roles=controller\nlisteners=CONTROLLER://:9093\ncontroller.listener.names=CONTROLLER\n\
                 controller.quorum.voters=1@10.6.0.1:9093,2@10.6.0.2:9093,3@10.6.0.3:9093\nlog.dirs=/srv/kafka\n"
            );
            run::write(folder.path(), format!("host{id}/server.properties"), settings);
        }
        c.has(&summary(&folder), &[row]);
    }
}

fn included_from_above(c: &mut Complaints) {
    let below = cluster().replace("    volumes:", "    networks: [backend]\n    volumes:");
    for (above, expected) in [
        ("include: [kafka/compose.yml]\nnetworks:\n  backend:", "none"),
        ("include:\n  - path: ./kafka/compose.yml\n  - networks.yml", "none"),
        ("include: [kafka/compose.yml]\nnetworks:\n  frontend:", "error"),
        ("include: [kafka/compose.yml]\nvolumes:\n  backend:", "error"),
        ("include: [kafka/compose.yml, db/compose.yml]", "error"),
        ("include: [kafka/compose.yml, db/compose.yml, shared/all.yml]", "none"),
        ("include: [kafka/compose.yml, '${EXTRA}']", "none"),
        ("services: {web: {image: nginx}}\nnetworks:\n  backend:", "error"),
    ] {
        let folder = written(&[
            ("compose.yml", above),
            ("kafka/compose.yml", &below),
            ("db/compose.yml", "services: {backend: {image: postgres}}"),
            ("shared/all.yml", "include: [networks.yml]"),
            ("shared/networks.yml", "networks: {backend: {}}"),
            (".git/HEAD", ""),
        ]);
        c.equal(above, &expected, &severity(&folder, "KL010", &["kafka"]).as_str());
    }

    // Outside a work tree, the file above is not read.
    let folder = written(&[("compose.yml", "include: [kafka/compose.yml]"), ("kafka/compose.yml", &below)]);
    c.equal("unread", &"none", &severity(&folder, "KL010", &["kafka"]).as_str());
    c.has(
        &words(&run::run(folder.path(), &["kafka"]).err),
        &["cannot tell", "may include this file, was not read", "a folder that contains both files"],
    );
    c.lacks(&words(&run::run(folder.path(), &["."]).err), &["was not read"]);
}

fn dropped_overlay(c: &mut Complaints) {
    let base = format!("name: shop\n{}  web: {{image: web}}\n", cluster());
    let overlay =
        |mode| format!("services:\n  web:\n    environment: {{MODE: {mode}, KAFKA_SERVERS: 'kafka1:9092'}}");
    let target = |mode| format!("{mode}:\n\tDC -f compose.yml -f compose.{mode}.yml up -d\n");
    let ran = plan(
        &[("compose.yml", &base), ("compose.prod.yml", &overlay("prod"))],
        &[("compose.dev.yml", &overlay("dev")), ("Makefile", &(target("prod") + &target("dev")))],
        &[("Makefile", &target("prod"))],
    );
    c.lacks(&ran.out, &["KL970"]);
    c.has(&words(&ran.out), &["Another `docker compose` command uses the same container"]);
}

fn overlay_leaves_list(c: &mut Complaints) {
    let disk = "services:\n  kafka1:\n    volumes: ['/mnt/fast:/var/lib/kafka/data']";
    for (env_file, script) in [("live.env", "DC --env-file live.env up -d"), (".env", "")] {
        let ran = plan(
            &[("compose.yml", &cluster()), ("compose.fast.yml", disk), ("deploy.sh", script)],
            &[(env_file, "COMPOSE_FILE=compose.yml:compose.fast.yml")],
            &[(env_file, "COMPOSE_FILE=compose.yml")],
        );
        c.has(&ran.out, &["[KL952]"]);
    }
}

fn java_agent(c: &mut Complaints) {
    let compose = cluster().replace("image: apache/kafka:4.1.0", "build: .");
    let dockerfile =
        |options| format!("FROM apache/kafka:4.1.0\nCOPY audit.jar /opt/\nENV KAFKA_OPTS=\"{options}\"");
    for (options, needs_review) in [("-Dsite=south", false), ("-Dsite=north -javaagent:/opt/audit.jar", true)]
    {
        let (old, new) = (dockerfile("-Dsite=north"), dockerfile(options));
        let ran = plan(
            &[("compose.yml", &compose), ("audit.jar", "PK")],
            &[("Dockerfile", &old)],
            &[("Dockerfile", &new)],
        );
        c.check(ran.out.contains("needs review") == needs_review, || ran.out.clone());
    }
}

fn profile_with_other_name(c: &mut Complaints) {
    let rows = [
        ("kafka1:9092", "kafka1.shop.test", "error"),
        ("kafka1:9092", "events.shop.test", "none"),
        ("10.7.0.1:9092", "events.shop.test", "error"),
    ];
    for (advertised, host, expected) in rows {
        let profile = format!(
            "spring.kafka.bootstrap-servers={host}:9092\nspring.kafka.producer.properties.max.request.size=6000000"
        );
        let folder = written(&[
            ("compose.yml", &cluster().replace("kafka1:9092", advertised)),
            ("app/src/main/resources/application.properties", "spring.application.name=app"),
            ("app/src/main/resources/application-prod.properties", &profile),
        ]);
        let gap = severity(&folder, "KL903", &["--strict"]);
        c.equal(&format!("{host} beside {advertised}"), &expected, &gap.as_str());
    }
}

pub(super) fn cluster() -> String {
    let nodes = [("1", "1"), ("2", "2"), ("3", "${ID3:-3}")];
    format!(
        "services:\n{}",
        nodes.map(|(number, id)| NODE.replace("@N@", number).replace("@ID@", id)).concat()
    )
}

/// The cluster and a Spring application with this `variable`, whose file `with_limit` has a limit that is too high.
fn with_application(variable: &str, common: &str, with_limit: &str, others: Files<'_>) -> TempDir {
    let folder = written(others);
    let files = [
        (
            "compose.yml".to_owned(),
            format!("{}  shop:\n    build: shop\n    environment: {{{variable}}}", cluster()),
        ),
        (
            "shop/Dockerfile".to_owned(),
            "FROM eclipse-temurin:21\nCOPY target/shop.jar /\nCMD [\"java\", \"-jar\", \"/shop.jar\"]"
                .to_owned(),
        ),
        (
            format!("{RESOURCES}/application.properties"),
            format!("spring.kafka.bootstrap-servers=kafka1:9092\n{common}"),
        ),
        (format!("{RESOURCES}/{with_limit}"), LIMIT.to_owned()),
    ];
    for (name, text) in files {
        run::write(folder.path(), name, text + "\n");
    }
    folder
}

pub(super) fn written(files: Files<'_>) -> TempDir {
    let folder = scratch::new_folder();
    write(&folder, "", files);
    folder
}

fn write(folder: &TempDir, below: &str, files: Files<'_>) {
    for (name, text) in files {
        run::write(&folder.path().join(below), name, text.replace("DC ", "docker compose ") + "\n");
    }
}

pub(super) fn revisions(same: Files<'_>, before: Files<'_>, after: Files<'_>) -> TempDir {
    let folder = scratch::new_folder();
    for (side, own) in [("before", before), ("after", after)] {
        write(&folder, side, same);
        write(&folder, side, own);
    }
    folder
}

pub(super) fn plan(same: Files<'_>, before: Files<'_>, after: Files<'_>) -> run::Ran {
    run::run(revisions(same, before, after).path(), &["changes", "--before", "before", "after"])
}

/// That of the first finding of a rule, or "none".
pub(super) fn severity(folder: &TempDir, code: &str, args: &[&str]) -> String {
    let ran = run::run(folder.path(), &[&["--format=json"], args].concat());
    let report: Value = serde_json::from_str(&ran.out).unwrap();
    let found = report["diagnostics"].as_array().unwrap().iter().find(|finding| finding["code"] == code);
    found.map_or("none", |finding| finding["severity"].as_str().unwrap()).to_owned()
}

pub(super) fn words(text: &str) -> String {
    Vec::from_iter(text.split_whitespace()).join(" ")
}
