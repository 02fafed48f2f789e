//! Two clusters share a line in each way that Compose has. A fix or a help for one changes no value of the other,
//! and a change that both need is still offered.

use std::collections::BTreeMap;

use kraftlint_checks::diagnostic::{Code, Diagnostic};
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;

use crate::harness::support::subject::Subject;
use crate::harness::support::{Complaints, links, run, sample, scratch, trial};

type Files = BTreeMap<String, String>;
type Variables = BTreeMap<&'static str, String>;

/// A mistake of dev in a line that is right for prod.
#[derive(Clone, Copy)]
struct Fault {
    name: &'static str,
    code: Code,
    nodes: usize,
    /// The variable on the shared line, with its value. Without one, the fix adds a line.
    shared: Option<(&'static str, &'static str)>,
    /// The value with which the first two nodes replace it.
    replaced: Option<&'static str>,
    voter_port: u16,
}

const LISTENERS: &str = "PLAINTEXT://:9092,CONTROLLER://:9093";
const REPLICAS: Fault = Fault {
    name: "replicas",
    code: Code::KL310,
    nodes: 1,
    shared: Some(("KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR", "3")),
    replaced: None,
    voter_port: 9093,
};
const DEFAULT_REPLICAS: Fault = Fault { name: "default replicas", shared: None, ..REPLICAS };
const FAULTS: [Fault; 6] = [
    REPLICAS,
    DEFAULT_REPLICAS,
    Fault {
        name: "cluster id",
        code: Code::KL130,
        nodes: 3,
        shared: Some(("CLUSTER_ID", "dGhyZWUtb2Frcy1pbi1vbg")),
        replaced: Some("b3RoZXItY2x1c3Rlci1pZA"),
        ..REPLICAS
    },
    Fault {
        name: "port",
        code: Code::KL117,
        nodes: 3,
        shared: Some(("KAFKA_LISTENERS", LISTENERS)),
        replaced: Some("PLAINTEXT://:9092,CONTROLLER://:9094"),
        voter_port: 9094,
    },
    Fault {
        name: "size",
        code: Code::KL401,
        nodes: 3,
        shared: Some(("KAFKA_MESSAGE_MAX_BYTES", "2000000")),
        replaced: Some("5000000"),
        ..REPLICAS
    },
    Fault { name: "two brokers", nodes: 2, ..REPLICAS },
];

/// What prod is like: healthy, or with the same fault as dev.
const HEALTHY: Fault = Fault { nodes: 3, replaced: None, ..REPLICAS };

/// Writes dev and prod.
type Way = fn(&Cluster, &Cluster) -> Files;

const WAYS: [(&str, Way); 16] = [
    ("env_file", env_file),
    ("env_file and lists", env_file_and_lists),
    ("a variable of .env", dotenv),
    ("extends of another file", extends_file),
    ("extends in one file", extends_service),
    ("an anchor in two profiles", anchor_in_profiles),
    ("an anchor in two clusters", anchor),
    ("a mounted file", mounted_file),
    ("prod is an overlay of dev", overlay),
    ("an overlay in another folder", overlay_elsewhere),
    ("both are overlays", two_overlays),
    ("both include a base", include),
    ("prod extends dev", extends_dev),
    ("prod merges the variables of dev", merges_dev),
    ("stages by env files", env_stages),
    ("stages by env files, with a default", env_stages_with_default),
];

/// A way, a PATH or options that hide prod, and whether prod can only be read in a git work tree.
const PARTS: [(&str, &str, bool); 10] = [
    ("prod is an overlay of dev", "compose.yml", false),
    ("prod is an overlay of dev", "-f compose.yml", false),
    ("prod is an overlay of dev", "--exclude compose.prod.yml --exclude Makefile", false),
    ("an anchor in two profiles", "--compose-profile ash", false),
    ("env_file", "--exclude prod", false),
    ("env_file", "dev", true),
    ("a mounted file", "dev", true),
    ("prod extends dev", "dev", true),
    ("an overlay in another folder", "dev", true),
    ("both include a base", "base/compose.yml", true),
];

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = vec![trial("advice::shared line::only prod gets a higher minimum", raises_minimum)];
    trials.push(trial("advice::shared line::a link", link));
    for (name, way) in WAYS {
        for &fault in sample::rows(&FAULTS).filter(|fault| can_have(name, fault)) {
            let title = format!("advice::shared line::{name}: {}", fault.name);
            trials.push(trial(title, move |c| spares_prod(way, fault, c)));
        }
        for &fault in sample::rows(&[REPLICAS, DEFAULT_REPLICAS]) {
            let title = format!("advice::shared line::{name}: {} of both", fault.name);
            trials.push(trial(title, move |c| fixes_both(way, fault, c)));
        }
    }
    for &(way, arguments, needs_git) in sample::rows(&PARTS) {
        let title = format!("advice::shared line::{way}, with {arguments}");
        trials.push(trial(title, move |c| spares_unchecked_prod(way, arguments, needs_git, c)));
    }
    trials
}

fn can_have(way: &str, fault: &Fault) -> bool {
    match way {
        // The cluster id and the listeners of these nodes come from their variables.
        "a mounted file" => !matches!(fault.code, Code::KL130 | Code::KL117),
        // Both have the same services.
        _ if way.starts_with("stages by env files") => fault.nodes == HEALTHY.nodes,
        _ => true,
    }
}

fn spares_prod(way: Way, fault: Fault, c: &mut Complaints) {
    let subject = subject(&files(way, fault, Fault { shared: fault.shared, ..HEALTHY }));
    let found = subject.report().diagnostics.iter().flat_map(Diagnostic::with_notes);
    let Some(finding) = found.into_iter().find(|finding| finding.code == fault.code) else {
        return c.add(format!("no {}", fault.code.id()));
    };

    super::follow_all(&subject, &super::MORE_TO_DO, c);
    if fault.shared.is_some() || finding.fixes.is_empty() {
        c.has(&finding.help, &["is also used for", "Leave it unchanged"]);
        c.lacks(&finding.help, &["replace the setting", "Replace the setting"]);
    }
}

/// The line is wrong for both, so prod is no reason to hold back the fix.
fn fixes_both(way: Way, fault: Fault, c: &mut Complaints) {
    let subject = subject(&files(way, fault, fault));
    let is_it = |finding: &&Diagnostic| finding.code == fault.code;
    let found = Vec::from_iter(subject.report().diagnostics.iter().filter(is_it));
    c.check(!found.is_empty(), || "no KL310".to_owned());
    for finding in found {
        c.lacks(&finding.help, &["is also used for"]);
        // No fix replaces the use of a variable.
        let is_variable = finding.related.iter().any(|label| label.message.contains("used"));
        c.check(is_variable || !finding.fixes.is_empty(), || format!("no fix: {}", finding.help));
    }
    super::follow_all(&subject, &super::MORE_TO_DO, c);
}

/// Dev keeps its three replicas until somebody follows the help. Its one broker must not need two of them in sync.
fn raises_minimum(c: &mut Complaints) {
    let shared = Some(("KAFKA_DEFAULT_REPLICATION_FACTOR", "3"));
    let subject = subject(&files(env_file, Fault { shared, ..REPLICAS }, Fault { shared, ..HEALTHY }));
    let report = subject.report();
    let found = report.diagnostics.iter().filter(|finding| finding.code == Code::KL316);
    let edits = found.flat_map(|finding| &finding.fixes).flat_map(|fix| &fix.edits);
    let edited = Vec::from_iter(edits.map(|edit| report.sources.name(edit.span.file)));
    c.equal("the files of the fix", &vec!["prod/compose.yml"; 3], &edited);
    super::follow_all(&subject, &super::MORE_TO_DO, c);
}

fn spares_unchecked_prod(way: &str, arguments: &str, needs_git: bool, c: &mut Complaints) {
    let (_, way) = WAYS.into_iter().find(|(name, _)| *name == way).unwrap();
    for (prod, is_fixed) in [(HEALTHY, false), (REPLICAS, true)] {
        let files = files(way, REPLICAS, prod);
        let folder = scratch::new_folder();
        files.iter().for_each(|(name, text)| run::write(folder.path(), name, text));
        if needs_git {
            std::fs::create_dir(folder.path().join(".git")).unwrap();
        }
        let kraftlint = |more: &str| {
            run::run(folder.path(), &Vec::from_iter(more.split(' ').chain(arguments.split(' '))))
        };

        let json = kraftlint("--format json --select KL310").out;
        c.equal("a fix in JSON", &is_fixed, &json.contains("\"edits\""));
        c.equal("the help names prod", &!is_fixed, &json.contains("is also used for"));

        let said = kraftlint("--fix --unsafe-fixes --select KL310").err;
        c.equal("the fix names prod", &is_fixed, &said.contains(", also for "));
        let is_changed = |(name, text): (&String, &String)| {
            std::fs::read_to_string(folder.path().join(name)).unwrap() != *text
        };
        c.equal("a file is changed", &is_fixed, &files.iter().any(is_changed));
    }
}

/// Each cluster has its own name for the env file.
fn link(c: &mut Complaints) {
    let folder = scratch::new_folder();
    let files = files(env_file, REPLICAS, HEALTHY);
    files.iter().for_each(|(name, text)| run::write(folder.path(), name, text.replace("../", "")));
    for cluster in ["dev", "prod"] {
        links::symlink("../kafka.env", &folder.path().join(cluster).join("kafka.env"));
    }

    std::fs::create_dir(folder.path().join(".git")).unwrap();

    for path in [".", "dev"] {
        c.has(&run::run(folder.path(), &["--format", "json", path]).out, &["is also used for"]);
        run::run(folder.path(), &["--fix", "--unsafe-fixes", path]);
    }
    c.equal(
        "kafka.env",
        &files["kafka.env"],
        &std::fs::read_to_string(folder.path().join("kafka.env")).unwrap(),
    );
}

fn files(way: Way, dev: Fault, prod: Fault) -> Files {
    way(&Cluster { name: "ash", fault: dev }, &Cluster { name: "oak", fault: prod })
}

fn subject(files: &Files) -> Subject {
    let mut memory = MemoryFiles::default();
    files.iter().for_each(|(name, text)| memory.insert(name, text.as_str()));
    Subject::new("shared line".to_owned(), memory, &[])
}

#[derive(Clone, Copy)]
struct Cluster {
    /// Its services are called so, with their id.
    name: &'static str,
    fault: Fault,
}

impl Cluster {
    fn shared(&self) -> Variables {
        let shared = self.fault.shared.unwrap_or(("KAFKA_NUM_PARTITIONS", "4"));
        Variables::from([(shared.0, shared.1.to_owned())])
    }

    /// The variables of a node, without those that it takes from the shared line.
    fn own(&self, id: usize) -> Variables {
        let Cluster { name, fault } = self;
        let voters =
            Vec::from_iter((1..=fault.nodes).map(|id| format!("{id}@{name}{id}:{}", fault.voter_port)));
        let mut all = Variables::from([
            ("CLUSTER_ID", "dGhyZWUtb2Frcy1pbi1vbg".to_owned()),
            ("KAFKA_NODE_ID", id.to_string()),
            ("KAFKA_PROCESS_ROLES", "broker,controller".to_owned()),
            ("KAFKA_CONTROLLER_QUORUM_VOTERS", voters.join(",")),
            ("KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER".to_owned()),
            ("KAFKA_LISTENERS", LISTENERS.to_owned()),
            ("KAFKA_ADVERTISED_LISTENERS", format!("PLAINTEXT://{name}{id}:9092")),
            ("KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR", fault.nodes.to_string()),
            ("KAFKA_TRANSACTION_STATE_LOG_MIN_ISR", (fault.nodes - 1).max(1).to_string()),
            ("KAFKA_REPLICA_FETCH_MAX_BYTES", "9000000".to_owned()),
            ("KAFKA_LOG_DIRS", "/var/lib/kafka/data".to_owned()),
        ]);
        for name in self.shared().into_keys() {
            all.remove(name);
            all.extend(fault.replaced.filter(|_| id < 3).map(|value| (name, value.to_owned())));
        }
        all
    }

    /// Each service with these `lines`, and with `inherited` at the top of its `environment`. `#` stands for its id.
    fn services(&self, lines: &str, inherited: &Variables) -> String {
        let mut text = String::new();
        for id in 1..=self.fault.nodes {
            let variables = Variables::from_iter(inherited.clone().into_iter().chain(self.own(id)));
            let service =
                format!("  {}#:\n{lines}    volumes: ['/srv/{0}#:/var/lib/kafka/data']\n", self.name);
            text += &format!(
                "{}    environment:\n{}",
                service.replace('#', &id.to_string()),
                mapping(&variables, 6)
            );
        }
        text
    }

    fn project(&self, lines: &str) -> String {
        format!("services:\n{}", self.services(lines, &Variables::new()))
    }

    /// The project with the shared variable written out in each service.
    fn base(&self) -> String {
        format!("services:\n{}", self.services(IMAGE, &self.shared()))
    }

    /// The services on top of those of `dev`. They keep the shared variable wherever `dev` has it as they need it.
    fn on_top_of(&self, dev: &Cluster, lines: impl Fn(usize) -> String) -> String {
        let mut text = String::new();
        for id in 1..=self.fault.nodes {
            let is_inherited =
                id <= dev.fault.nodes && dev.own(id).keys().all(|name| !dev.shared().contains_key(name));
            let variables = if is_inherited { Variables::new() } else { self.shared() };
            let all = self.services(&lines(id.min(dev.fault.nodes)), &variables);
            let heading = format!("  {}{id}:\n", self.name);
            let own = all.split_once(&heading).unwrap().1.split_inclusive('\n');
            text += &(heading + &String::from_iter(own.take_while(|line| line.starts_with("    "))));
        }
        text
    }
}

const IMAGE: &str = "    image: apache/kafka:4.1.0\n";

fn mapping(variables: &Variables, depth: usize) -> String {
    variables.iter().map(|(name, value)| format!("{:depth$}{name}: {value}\n", "")).collect()
}

fn assignments(variables: &Variables) -> String {
    variables.iter().map(|(name, value)| format!("{name}={value}\n")).collect()
}

fn named<const N: usize>(files: [(&str, String); N]) -> Files {
    files.into_iter().map(|(name, text)| (name.to_owned(), text)).collect()
}

fn env_file(dev: &Cluster, prod: &Cluster) -> Files {
    let lines = format!("{IMAGE}    env_file: ../kafka.env\n");
    named([
        ("kafka.env", assignments(&dev.shared())),
        ("dev/compose.yml", dev.project(&lines)),
        ("prod/compose.yml", prod.project(&lines)),
    ])
}

fn env_file_and_lists(dev: &Cluster, prod: &Cluster) -> Files {
    let as_item = |line: &str| match line.strip_prefix("      ") {
        Some(entry) => format!("      - {}\n", entry.replacen(": ", "=", 1)),
        None => format!("{line}\n"),
    };
    env_file(dev, prod).into_iter().map(|(name, text)| (name, text.lines().map(as_item).collect())).collect()
}

fn dotenv(dev: &Cluster, prod: &Cluster) -> Files {
    let (name, value) = dev.shared().pop_first().unwrap();
    let used = Variables::from([(name, "${COMMON}".to_owned())]);
    let [dev, prod] = [dev, prod].map(|cluster| format!("services:\n{}", cluster.services(IMAGE, &used)));
    named([
        (".env", format!("COMMON={value}\n")),
        ("dev.yml", dev),
        ("prod.yml", prod),
        (
            "Makefile",
            "dev:\n\tdocker compose -f dev.yml up\nprod:\n\tdocker compose -f prod.yml up\n".to_owned(),
        ),
    ])
}

fn extends_file(dev: &Cluster, prod: &Cluster) -> Files {
    let lines = "    extends: {file: ../common.yml, service: kafka}\n";
    named([
        (
            "common.yml",
            format!("services:\n  kafka:\n{IMAGE}    environment:\n{}", mapping(&dev.shared(), 6)),
        ),
        ("dev/compose.yml", dev.project(lines)),
        ("prod/compose.yml", prod.project(lines)),
    ])
}

fn extends_service(dev: &Cluster, prod: &Cluster) -> Files {
    let template =
        format!("  kafka:\n{IMAGE}    profiles: [never]\n    environment:\n{}", mapping(&dev.shared(), 6));
    let [dev, prod] = [dev, prod].map(|cluster| cluster.services("    extends: kafka\n", &Variables::new()));
    named([("compose.yml", format!("services:\n{template}{dev}{prod}"))])
}

fn anchor(dev: &Cluster, prod: &Cluster) -> Files {
    let services = [dev, prod].map(|cluster| cluster.services(IMAGE, &Variables::new())).concat();
    let services = services.replace("environment:\n", "environment:\n      <<: *common\n");
    named([("compose.yml", format!("x-common: &common\n{}services:\n{services}", mapping(&dev.shared(), 2)))])
}

fn anchor_in_profiles(dev: &Cluster, prod: &Cluster) -> Files {
    let mut text = anchor(dev, prod).remove("compose.yml").unwrap();
    for name in [dev.name, prod.name] {
        let volumes = format!("    volumes: ['/srv/{name}");
        text = text.replace(&volumes, &format!("    profiles: [{name}]\n{volumes}"));
    }
    named([("compose.yml", text)])
}

fn mounted_file(dev: &Cluster, prod: &Cluster) -> Files {
    let (name, value) = dev.shared().pop_first().unwrap();
    let key = name.trim_start_matches("KAFKA_").to_lowercase().replace('_', ".");
    let mount = "volumes: ['../server.properties:/mnt/shared/config/server.properties', ";
    named([
        ("server.properties", format!("{key}={value}\n")),
        ("dev/compose.yml", dev.project(IMAGE).replace("volumes: [", mount)),
        ("prod/compose.yml", prod.project(IMAGE).replace("volumes: [", mount)),
    ])
}

/// The services of an overlay have the names of those in the base.
fn overlay_of(dev: &Cluster, prod: &Cluster) -> String {
    format!("services:\n{}", Cluster { name: dev.name, ..*prod }.on_top_of(dev, |_| IMAGE.to_owned()))
        .replace("/srv/ash", "/srv/oak")
}

fn overlay(dev: &Cluster, prod: &Cluster) -> Files {
    let commands =
        "dev:\n\tdocker compose up\nprod:\n\tdocker compose -f compose.yml -f compose.prod.yml up\n";
    named([
        ("compose.yml", dev.base()),
        ("compose.prod.yml", overlay_of(dev, prod)),
        ("Makefile", commands.to_owned()),
    ])
}

fn overlay_elsewhere(dev: &Cluster, prod: &Cluster) -> Files {
    named([
        ("dev/compose.yml", dev.base()),
        ("dev/up.sh", "docker compose up\n".to_owned()),
        ("live/prod.yml", overlay_of(dev, prod)),
        ("up.sh", "docker compose -f dev/compose.yml -f live/prod.yml up\n".to_owned()),
    ])
}

fn two_overlays(dev: &Cluster, prod: &Cluster) -> Files {
    let mut files = overlay(dev, prod);
    let commands = files["Makefile"].replace("compose up", "compose -f compose.yml -f compose.dev.yml up");
    files.extend(named([
        ("compose.dev.yml", "services:\n  ash1:\n    restart: always\n".to_owned()),
        ("Makefile", commands),
    ]));
    files
}

fn include(dev: &Cluster, prod: &Cluster) -> Files {
    named([
        ("base/compose.yml", dev.base()),
        ("dev/compose.yml", "include: [../base/compose.yml]\n".to_owned()),
        ("prod/compose.yml", "include: [../base/compose.yml]\n".to_owned()),
        ("prod/compose.override.yml", overlay_of(dev, prod)),
    ])
}

/// Without its command, dev would only be a template.
fn extends_dev(dev: &Cluster, prod: &Cluster) -> Files {
    let services =
        prod.on_top_of(dev, |id| format!("    extends: {{file: ../dev/compose.yml, service: ash{id}}}\n"));
    named([
        ("dev/compose.yml", dev.base()),
        ("dev/Makefile", "up:\n\tdocker compose up\n".to_owned()),
        ("prod/compose.yml", format!("services:\n{services}")),
    ])
}

fn merges_dev(dev: &Cluster, prod: &Cluster) -> Files {
    let mut text = dev.base();
    for id in 1..=dev.fault.nodes {
        text = text.replacen("environment:\n", &format!("environment: &ash{id}\n"), 1);
    }
    let mut services = prod.on_top_of(dev, |_| IMAGE.to_owned());
    for id in 1..=prod.fault.nodes {
        let merged = format!("environment: \n      <<: *ash{}\n", id.min(dev.fault.nodes));
        services = services.replacen("environment:\n", &merged, 1);
    }
    named([("compose.yml", text + &services.replace(": \n", ":\n"))])
}

/// One compose file, in which the nodes that replace the shared line take their value from the env file of their stage.
fn env_stages(dev: &Cluster, prod: &Cluster) -> Files {
    let (name, shared) = dev.shared().pop_first().unwrap();
    let mut text = dev
        .base()
        .replace(&format!("{name}: {}", dev.fault.replaced.unwrap_or("?")), &format!("{name}: ${{OWN}}"));
    for id in 1..=3 {
        text = text.replace(&format!("@ash{id}:{}", dev.fault.voter_port), &format!("@ash{id}:${{PORT}}"));
    }
    let env_file = |cluster: &Cluster| {
        format!(
            "OWN={}\nPORT={}\nSTAGE={}\n",
            cluster.fault.replaced.unwrap_or(&shared),
            cluster.fault.voter_port,
            cluster.name
        )
    };
    named([
        ("compose.yml", text.replace("/srv/ash", "/srv/${STAGE}")),
        ("dev.env", env_file(dev)),
        ("prod.env", env_file(prod)),
        (
            "Makefile",
            "dev:\n\tdocker compose --env-file dev.env up\nprod:\n\tdocker compose --env-file prod.env up\n"
                .to_owned(),
        ),
    ])
}

fn env_stages_with_default(dev: &Cluster, prod: &Cluster) -> Files {
    let (name, value) = dev.shared().pop_first().unwrap();
    let mut files = env_stages(dev, prod);
    let text =
        files["compose.yml"].replace(&format!("{name}: {value}"), &format!("{name}: ${{COMMON:-{value}}}"));
    files.insert("compose.yml".to_owned(), text);
    files
}
