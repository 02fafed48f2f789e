//! Each way to start the same compose files is checked, fixed and compared by itself.

use std::collections::BTreeMap;

use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::report::Report;
use kraftlint_checks::settings::Settings;
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;
use tempfile::TempDir;

use crate::harness::support::{Complaints, run, sample, scratch, trial};

type Files = BTreeMap<String, String>;

/// The settings of node `#` that a stage may replace.
const RIGHT: [(&str, &str); 7] = [
    ("KAFKA_NODE_ID", "#"),
    ("CLUSTER_ID", "dGhyZWUtb2Frcy1pbi1vbg"),
    ("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@oak1:9093,2@oak2:9093,3@oak3:9093"),
    ("KAFKA_LISTENERS", "PLAINTEXT://:9092,CONTROLLER://:9093"),
    ("KAFKA_INTER_BROKER_LISTENER_NAME", "PLAINTEXT"),
    ("KAFKA_MESSAGE_MAX_BYTES", "3000000"),
    ("KAFKA_LOG_DIRS", "/var/lib/kafka/data/a"),
];

/// The rule that must report the third node, if it has this value.
const FAULTS: [(&str, &str, &str); 6] = [
    ("KL101", "KAFKA_NODE_ID", "2"),
    ("KL116", "KAFKA_CONTROLLER_QUORUM_VOTERS", "2@oak2:9093,3@oak3:9093"),
    ("KL130", "CLUSTER_ID", "b3RoZXItY2x1c3Rlci1pZA"),
    ("KL117", "KAFKA_LISTENERS", "PLAINTEXT://:9092,CONTROLLER://:9094"),
    ("KL216", "KAFKA_INTER_BROKER_LISTENER_NAME", "CONTROLLER"),
    ("KL401", "KAFKA_MESSAGE_MAX_BYTES", "2000000"),
];

/// A file with commands, and its text for the stage `@`.
const COMMANDS: [(&str, &str); 7] = [
    ("notes.txt", ""),
    ("Makefile", "@:\n\tdocker compose -f compose.yml -f compose.@.yml up -d\n"),
    ("up.sh", "docker compose -f compose.yml -f \"compose.$1.yml\" up -d\n"),
    ("docs/start.md", "Run `docker-compose -f compose.yml -f compose.@.yml up`.\n"),
    ("up.ps1", "docker compose -f .\\compose.yml `\r\n  -f .\\compose.@.yml up\r\n"),
    ("justfile", "up stage:\n  docker compose -f compose.yml -f compose.{{stage}}.yml up\n"),
    ("swarm.sh", "docker stack deploy -c compose.yml -c compose.@.yml @\n"),
];

/// A repository as [`repository`] takes it, and the first node of each of its clusters.
const CLUSTERS: [(&str, &str); 14] = [
    ("prod=heap; up: prod", "oak1"),
    ("prod=heap", "oak1"),
    ("prod=limit", "oak1 base/oak1"),
    ("prod=heap; up:; live: prod", "oak1 prod/oak1"),
    ("prod=heap qa=heap", "prod/oak1 qa/oak1"),
    ("prod=heap qa=heap; live: prod", "prod/oak1 qa/oak1"),
    ("prod=heap override=limit", "oak1 prod/oak1"),
    ("north=moved south=kept", "north/oak1 south/oak1"),
    ("jvm=heap disk=moved", "oak1"),
    ("web=web db=db", "oak1"),
    ("web=web db=db; up:; a: web; b: db", "oak1"),
    ("prod=web qa=db; a: prod; b: qa", "prod/oak1 qa/oak1"),
    ("prod=heap qa=heap web=web; a: prod; b: qa", "prod/oak1 qa/oak1"),
    ("prod=image qa=image", "prod/oak1 qa/oak1"),
];

/// Two revisions, and whether a node loses its data directory.
const CHANGES: [(&str, &str, bool); 20] = [
    ("prod=kept qa=kept", "prod=moved qa=kept", true),
    ("prod=kept qa=moved", "prod=moved qa=kept", true),
    ("prod=moved qa=kept", "live=kept qa=kept", true),
    ("", "prod=moved", true),
    ("", "prod=moved qa=kept", true),
    ("", "disk=moved; up: disk", true),
    ("; up:", "disk=moved; up: disk", true),
    ("; up:", "disk=moved; up:", true),
    ("disk=moved", "", true),
    ("prod=kept; up: prod", "prod=kept disk=moved; up: prod", true),
    ("prod=moved; up:; live: prod", "prod=moved; up:; live:", true),
    ("prod=moved; up:; live: prod", "; up:; ship:", true),
    ("disk=moved; up:; live: disk", "disk=web; up:; live: disk", true),
    ("disk=web; up:; live: disk", "disk=moved; up:; live: disk", true),
    ("; up:", "prod=moved; up:; live: prod", false),
    ("prod=kept qa=kept", "dev=moved prod=kept qa=kept", false),
    ("prod=moved qa=kept", "live=moved qa=kept", false),
    ("prod=moved", "prod=moved; up:; live: prod", false),
    ("prod=moved; up:; live: prod", "prod=moved", false),
    ("disk=moved jvm=heap", "disk=moved jvm=heap; a: disk; b: jvm", false),
];

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = vec![
        trial("stages::a shared line is reported once", shared_line),
        trial("stages::a guess gives no error", guesses),
        trial("stages::a fix spares other stages", fixes),
        trial("stages::an overlay for each host", hosts),
        trial("stages::variables of a script", variables),
        trial("stages::an overlay leaves a justfile", justfile),
        trial("stages::saved nodes", saved_nodes),
        trial("stages::profiles of a command", profiles),
        trial("stages::a command for the folder above", folder_above),
        trial("stages::a port that only an overlay of one host opens", optional_port),
        trial("stages::clients", clients),
        trial("stages::stored names", stored_names),
    ];
    for &(file, text) in sample::rows(&COMMANDS) {
        trials.push(trial(format!("stages::a healthy stage hides no fault: {file}"), move |c| {
            hides_no_fault(file, text, c)
        }));
    }
    for (files, names) in CLUSTERS {
        trials.push(trial(format!("stages::clusters of {files}"), move |c| {
            c.equal("first nodes", &names.to_owned(), &first_nodes(&lint(&repository(files))));
        }));
    }
    for &(before, after, is_lost) in sample::rows(&CHANGES) {
        trials.push(trial(format!("stages::from `{before}` to `{after}`"), move |c| {
            let [before, after] = [before, after].map(|files| on_disk(&repository(files)));
            let plan = run::run(after.path(), &["changes", "--before", before.path().to_str().unwrap()]);
            c.check(plan.out.contains("[KL952]") == is_lost && plan.code == i32::from(is_lost), || {
                plan.out + &plan.err
            });
        }));
    }
    trials
}

/// The three nodes, each with these `lines` and `values`.
fn services(lines: &str, values: &[(&str, &str)]) -> String {
    let values = String::from_iter(values.iter().map(|(name, value)| format!("      {name}: '{value}'\n")));
    let node = format!("  oak#:\n{lines}    environment:\n{values}");
    format!("services:\n{}", ["1", "2", "3"].map(|id| node.replace('#', id)).concat())
}

fn base() -> String {
    let fixed = [
        ("KAFKA_PROCESS_ROLES", "broker,controller"),
        ("KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER"),
        ("KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://oak#:9092"),
    ];
    let lines = "    image: apache/kafka:4.1.0\n    volumes: ['disk#:/var/lib/kafka/data']\n";
    format!(
        "name: wood\nvolumes: {{disk1: , disk2: , disk3: }}\n{}",
        services(lines, &[&fixed[..], &RIGHT].concat())
    )
}

/// `text` with another value for the last node.
fn with(text: &str, name: &str, value: &str) -> String {
    let (start, rest) = text.rsplit_once(&format!(" {name}: ")).unwrap();
    format!("{start} {name}: '{value}'\n{}", rest.split_once('\n').unwrap().1)
}

/// A base with overlays and targets of make. `prod=heap; up:; live: prod` has one overlay, and starts the base without and with it.
fn repository(description: &str) -> Files {
    let mut parts = description.split(';');
    let mut files = Files::from([("compose.yml".to_owned(), base())]);
    for (name, kind) in parts.next().unwrap().split(' ').filter_map(|overlay| overlay.split_once('=')) {
        let text = match kind {
            "heap" => services("", &[("KAFKA_HEAP_OPTS", "-Xmx2g")]),
            "image" => services("    image: apache/kafka:4.1.1\n", &[("KAFKA_HEAP_OPTS", "-Xmx2g")]),
            "limit" => services("", &[("KAFKA_MESSAGE_MAX_BYTES", "5000000")]),
            "kept" => services("", &RIGHT),
            "moved" => services("", &[("KAFKA_LOG_DIRS", "/var/lib/kafka/data/b")]),
            service => format!("services:\n  {service}: {{image: nginx, depends_on: [oak1]}}\n"),
        };
        files.insert(format!("compose.{name}.yml"), text);
    }
    for (target, overlays) in parts.filter_map(|target| target.trim().split_once(':')) {
        let options =
            String::from_iter(overlays.split_whitespace().map(|name| format!(" -f compose.{name}.yml")));
        *files.entry("Makefile".into()).or_default() +=
            &format!("{target}:\n\tdocker compose -f compose.yml{options} up -d\n");
    }
    files
}

fn edit(files: &mut Files, file: &str, name: &str, value: &str) {
    files.insert(file.to_owned(), with(&files[file], name, value));
}

fn lint(files: &Files) -> Report {
    let mut memory = MemoryFiles::default();
    files.iter().for_each(|(name, text)| memory.insert(name, text.as_str()));
    kraftlint_engine::lint(&memory, &[".".to_owned()], &Settings::new()).0
}

fn on_disk(files: &Files) -> TempDir {
    let folder = scratch::new_folder();
    files.iter().for_each(|(name, text)| run::write(folder.path(), name, text));
    folder
}

fn first_nodes(report: &Report) -> String {
    Vec::from_iter(report.clusters.iter().filter_map(|cluster| Some(cluster.nodes.first()?.name.as_str())))
        .join(" ")
}

/// The errors and warnings, as in `error KL101 compose.yml`.
fn faults(files: &Files) -> String {
    let report = lint(files);
    let serious = report.diagnostics.iter().filter(|found| found.severity > Severity::Info);
    let each = serious.map(|d| {
        format!("{} {} {}", d.severity.name(), d.code.id(), report.sources.name(d.primary.span.file))
    });
    Vec::from_iter(each).join(", ")
}

fn expect(files: &Files, expected: &str, c: &mut Complaints) {
    c.equal("faults", &expected.to_owned(), &faults(files));
}

fn hides_no_fault(file: &str, text: &str, c: &mut Complaints) {
    for (broken, healthy) in
        [("prod", "dev"), ("prod", "uat"), ("north", "east"), ("north", "west"), ("prod", "zone")]
    {
        let mut files = repository(&format!("{broken}=kept {healthy}=kept"));
        files.insert(file.to_owned(), [broken, healthy].map(|stage| text.replace('@', stage)).concat());
        // `docker stack deploy` rejects the key `name`.
        if text.contains("stack deploy") {
            files.insert("compose.yml".to_owned(), base().replace("name: wood\n", ""));
        }
        expect(&files, "", c);

        for (code, name, value) in FAULTS {
            let mut files = files.clone();
            edit(&mut files, &format!("compose.{broken}.yml"), name, value);
            c.has(&faults(&files), &[&format!("{code} compose.{broken}.yml")]);
        }
    }
}

fn shared_line(c: &mut Complaints) {
    let mut files = repository("prod=heap qa=heap uat=kept");
    edit(&mut files, "compose.yml", "KAFKA_NODE_ID", "2");
    expect(&files, "error KL101 compose.yml", c);
    let out = run::run(on_disk(&files).path(), &["--format", "concise"]).out;
    c.has(&out, &["(in the deployments prod and qa)"]);
}

fn guesses(c: &mut Complaints) {
    for (commands, expected) in [("", ""), ("; live: prod", ""), ("; up:", "error KL101 compose.yml")] {
        let mut files = repository(&format!("prod=kept{commands}"));
        edit(&mut files, "compose.yml", "KAFKA_NODE_ID", "2");
        expect(&files, expected, c);
    }
    // South may be meant to go on top.
    for (commands, severity) in [("", "warning"), ("; up: north", "error")] {
        let mut files = repository(&format!("north=kept south=kept{commands}"));
        edit(&mut files, "compose.north.yml", "KAFKA_NODE_ID", "2");
        expect(&files, &format!("{severity} KL101 compose.north.yml"), c);
    }
}

fn fixes(c: &mut Complaints) {
    let fixed_base = |files: &Files| {
        let folder = on_disk(files);
        run::run(folder.path(), &["--fix", "--unsafe-fixes"]);
        std::fs::read_to_string(folder.path().join("compose.yml")).unwrap()
    };
    for (others, overlay) in [("qa=heap", "compose.prod.yml"), ("", "compose.override.yml")] {
        let mut files = repository(others);
        let all = services("", &[("CLUSTER_ID", "b3RoZXItY2x1c3Rlci1pZA")]);
        files.insert(overlay.into(), all.split("  oak3").next().unwrap().to_owned());
        expect(&files, "error KL130 compose.yml", c);
        c.equal(overlay, &base(), &fixed_base(&files));
    }

    // One stage has the same fault, and the other one replaces the line.
    let mut files = repository("prod=heap qa=heap uat=kept");
    edit(&mut files, "compose.yml", "KAFKA_NODE_ID", "2");
    c.equal("the base", &base(), &fixed_base(&files));
}

fn hosts(c: &mut Complaints) {
    let base = base().split("  oak2").next().unwrap().replace("  oak1:", "  kafka:\n    network_mode: host");
    let mut files = Files::from([("compose.yml".to_owned(), base)]);
    for id in 1..=3 {
        let values =
            format!("KAFKA_NODE_ID: {id}\n      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://oak{id}:9092");
        files.insert(
            format!("compose.oak{id}.yml"),
            format!("services:\n  kafka:\n    environment:\n      {values}\n"),
        );
    }
    c.equal("first nodes", &"oak1/kafka".to_owned(), &first_nodes(&lint(&files)));
    expect(&files, "", c);

    edit(&mut files, "compose.oak3.yml", "KAFKA_NODE_ID", "2");
    expect(&files, "error KL101 compose.oak3.yml", c);
}

fn variables(c: &mut Complaints) {
    let scripts = [
        ("export THIRD=2\ndocker compose up", "error KL101 up.sh"),
        ("THIRD=2 docker compose up", "error KL101 up.sh"),
        ("THIRD=2\ndocker compose up", ""),
        ("export THIRD=2\nsudo docker compose up", ""),
        ("export THIRD=2\nunset THIRD\ndocker compose up", ""),
        ("THIRD=2 docker compose up oak1", ""),
        ("THIRD=2 docker compose logs", ""),
    ];
    for (script, expected) in scripts {
        let mut files = repository("");
        edit(&mut files, "compose.yml", "KAFKA_NODE_ID", "${THIRD:-3}");
        files.insert("up.sh".into(), format!("{script}\n"));
        c.equal(script, &expected.to_owned(), &faults(&files));
    }
}

fn justfile(c: &mut Complaints) {
    let [before, after] = ["-f compose.disk.yml", ""].map(|overlay| {
        let folder = on_disk(&repository("disk=moved"));
        run::write(folder.path(), "justfile", format!("up:\n  docker compose -f compose.yml {overlay} up\n"));
        folder
    });
    c.has(
        &run::run(after.path(), &["changes", "--before", before.path().to_str().unwrap()]).out,
        &["[KL952]"],
    );
}

/// Their folders name no stage.
fn saved_nodes(c: &mut Complaints) {
    let mut files = repository("dev=heap prod=heap");
    for id in 1..=3 {
        let cluster = if id == 3 { "b3RoZXItY2x1c3Rlci1pZA" } else { RIGHT[1].1 };
        files.insert(
            format!("kraftlint-nodes/oak{id}/meta.properties"),
            format!("version=1\nnode.id={id}\ncluster.id={cluster}\n"),
        );
    }
    let report = lint(&files);
    let errors = report.diagnostics.iter().filter(|found| found.severity == Severity::Error);
    c.equal("the node at fault", &Some("prod/oak3"), &errors.flat_map(|found| found.at_fault()).next());
}

fn profiles(c: &mut Complaints) {
    let broker = "  ash#:\n    extends: oak1\n    profiles: [p#]\n    volumes: ['/srv/#:/var/lib/kafka/data']\n    environment:\n      \
                  KAFKA_NODE_ID: 7\n      KAFKA_PROCESS_ROLES: broker\n      KAFKA_LISTENERS: PLAINTEXT://:9092\n      \
                  KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://ash#:9092\n";
    let compose = base() + &broker.replace('#', "1") + &broker.replace('#', "2");
    for (commands, is_fault) in [
        ("DC --profile p1 --profile p2 up", true),
        ("COMPOSE_PROFILES=p1,p2 DC up", true),
        ("DC --profile p1 up\nDC --profile p2 up\nDC --profile p1 --profile p2 down", false),
    ] {
        let files =
            [("compose.yml", compose.clone()), ("README.md", commands.replace("DC", "docker compose"))];
        let found = faults(&files.map(|(name, text)| (name.to_owned(), text)).into());
        c.equal(commands, &is_fault, &found.contains("KL101"));
    }
}

/// Its own folder has a `compose.yml` too.
fn folder_above(c: &mut Complaints) {
    let mut files = repository("");
    let shop = "services:\n  shop: {image: shop, environment: [KAFKA_BOOTSTRAP_SERVERS=oak1:9092]}\n";
    files.insert("shop/compose.yml".into(), shop.into());
    expect(&files, "warning KL801 shop/compose.yml", c);

    files.insert("shop/notes.md".into(), "docker compose -f compose.yml -f shop/compose.yml up\n".into());
    expect(&files, "", c);
}

fn optional_port(c: &mut Complaints) {
    let first = base()
        .split("  oak2")
        .next()
        .unwrap()
        .replace("  oak1:", "  kafka:\n    ports: [PORTS]")
        .replace(":9093,", ".test:9093,");
    let mut files = Files::new();
    for (id, ports) in [("1", "'9092:9092'"), ("2", "'9092-9093:9092-9093'"), ("3", "'9092-9093:9092-9093'")]
    {
        let own = first
            .replace("@oak3", "@oak3.test")
            .replace("//oak1", &format!("//oak{id}.test"))
            .replace("PORTS", ports);
        files.insert(format!("oak{id}/compose.yml"), with(&own, "KAFKA_NODE_ID", id));
    }
    files.insert("oak1/compose.open.yml".into(), "services:\n  kafka: {ports: ['9093:9093']}\n".into());
    expect(&files, "warning KL240 oak1/compose.yml", c);

    files.insert("oak1/up.sh".into(), "docker compose -f compose.yml -f compose.open.yml up\n".into());
    expect(&files, "", c);

    // An overlay for debugging does not show that the host never runs without it.
    let overlay = files.remove("oak1/compose.open.yml").unwrap();
    files.insert("oak1/compose.debug.yml".into(), overlay);
    files.insert("oak1/up.sh".into(), "docker compose -f compose.yml -f compose.debug.yml up\n".into());
    expect(&files, "error KL240 oak1/compose.yml", c);
}

fn clients(c: &mut Complaints) {
    let cases = [
        ("producer", 6_000_000, "error"),
        ("producer", 4_000_000, "warning"),
        ("prod/producer", 4_000_000, ""),
        ("qa/producer", 4_000_000, "error"),
    ];
    for (name, size, severity) in cases {
        let mut files = repository("prod=limit qa=heap");
        files.insert(
            format!("{name}.properties"),
            format!("bootstrap.servers=oak1:9092\nmax.request.size={size}\n"),
        );
        c.equal(name, &severity, &faults(&files).split(' ').next().unwrap());
    }
}

/// They were written while all three files were one project.
fn stored_names(c: &mut Complaints) {
    let mut files = repository("prod=heap qa=heap");
    edit(&mut files, "compose.yml", "KAFKA_NODE_ID", "2");
    let files = Files::from_iter(files.into_iter().map(|(name, text)| (format!("mq/{name}"), text)));
    let folder = on_disk(&files);
    let kraftlint = |arguments: &str| run::run(folder.path(), &Vec::from_iter(arguments.split(' ')));

    c.has(&kraftlint("show --node mq/oak2").out, &["mq/prod/oak2", "mq/qa/oak2"]);
    run::write(folder.path(), "known.json", BASELINE);
    c.equal("with the baseline", &0, &kraftlint("--baseline known.json").code);

    run::write(folder.path(), "kraftlint.toml", "[[cluster]]\nname = 'wood'\npaths = ['mq']\n");
    c.has(&kraftlint(".").err, &["Found 1 error", "wood/prod", "wood/qa"]);
    run::write(folder.path(), "kraftlint.toml", "[per-node-ignores]\n'mq/oak3' = ['KL101']\n");
    c.equal("with the ignore", &0, &kraftlint(".").code);

    // This overlay was a project of its own, and had the plain names.
    run::write(folder.path(), "mq/compose.prod.yml", &repository("prod=image")["compose.prod.yml"]);
    run::write(folder.path(), "kraftlint.toml", "[per-node-ignores]\n'mq/compose.yml:oak3' = ['KL101']\n");
    c.equal("with the name of its file", &0, &kraftlint(".").code);
}

/// From d0a51bf.
const BASELINE: &str = r#"{"version": 1, "findings": [{"code": "KL101", "file": "mq/compose.yml", "node": "oak3", "key": "node.id",
    "nodes": ["oak2", "oak3"], "severity": "error", "fingerprint": "51f93bdbecf204ec"}]}"#;
