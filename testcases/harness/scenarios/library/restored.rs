//! Names and arguments of b9ef952 and 0b1b10f that are now aliases and wrappers.

use kraftlint::cluster::{Told, connections};
use kraftlint::diagnostic::Code;
use kraftlint::image::variable::{self, Dialect};
use kraftlint::image::{Family, bitnami, client, defaults, demand, environment};
use kraftlint::interpolate::Mode;
use kraftlint::kafka::version::VersionSet;
use kraftlint::output::text::Reader::People;
use kraftlint::output::{self, Options};
use kraftlint::report::Report;
use kraftlint::settings::{Ignore, Pattern, Settings};
use kraftlint::source::{FileId, Glob, MemoryFiles, Sources, Span};
use kraftlint::text::Text;
use kraftlint::{compose, dotenv, properties};

const COMPOSE: &str = "\
services:
  kafka:
    image: apache/kafka:4.0.0
  ui:
    image: provectuslabs/kafka-ui
    environment: [KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS=kafka:9092]
  debug:
    image: alpine
    profiles: [debug]
";

pub(super) fn main() {
    let mut files = MemoryFiles::default();
    files.insert("compose.yaml", COMPOSE);
    let roots = [".".to_owned()];
    let report = kraftlint::lint(&files, &roots, &Settings::new());

    positions_and_codes(&report);
    model(&report);
    output(&report);
    parsers(&files);
    dialects();
    entrypoints();

    let loaded = kraftlint::cluster::load(&files, &roots, &Settings::new());
    assert_eq!(connections::of_setting(&loaded.model, &loaded.clusters[0], (0, 0)).count(), 1);
}

fn positions_and_codes(report: &Report) {
    assert_eq!(report.clusters.get(0).unwrap().nodes.len(), 1);
    assert!(report.clusters.get(1).is_none());

    let finding = report.diagnostics[0].clone().cluster(7);
    assert_eq!(finding.cluster.unwrap().to_string(), "7");

    let ignore = Ignore { glob: Glob::new("*.yaml").unwrap(), rules: vec![Pattern::new("KL101")] };
    assert!(ignore.covers(Code::KL101, "compose.yaml"));
    assert!(!ignore.covers(Code::KL102, "compose.yaml"));
}

fn model(report: &Report) {
    let model = report.model.as_ref().unwrap();
    let node = &model.nodes[0];
    let told: Vec<Told<'_>> = node.told();
    assert!(node.is_whole());
    assert_eq!(told[0].setting.value.as_str(), "PLAINTEXT://localhost:9092");

    let project = model.deployments.refs().next().unwrap();
    let service = model.service_named(project, "kafka").unwrap();
    assert_eq!(model.service_at(project, "kafka"), Some(service));
    assert!(!model.joins_other_projects(service));
}

fn output(report: &Report) {
    let mut text = Vec::new();
    output::rules::explain(Code::KL101, true, &mut text).unwrap();
    assert!(text.starts_with(b"\x1b["));

    let mut text = Vec::new();
    output::key::write("log.cleaner.threads", "", report, &Options::default(), &mut text).unwrap();
    let text = String::from_utf8(text).unwrap();
    assert!(output::text::tame(&text, People).contains("Kafka's default is 1"), "{text}");
}

fn parsers(files: &MemoryFiles) {
    let latin1: &[u8] = b"name=gr\xf6\xdfe\n";
    assert_eq!(properties::parse_file(FileId(0), latin1).properties[0].value.as_str(), "größe");
    assert!(dotenv::parse(FileId(0), b"A=1\n").problems.is_empty());
    assert!(dotenv::parse_raw(FileId(0), &Vec::from("A=1\n")).problems.is_empty());

    for mode in [Mode::Closed, Mode::Open] {
        let mut sources = Sources::default();
        let file = sources.add("compose.yaml", COMPOSE.as_bytes());
        let read = compose::read(files, &mut sources, &[(file, true)], &compose::Options::default(), mode);

        let services = match mode {
            Mode::Closed => 2,
            Mode::Open => 3,
        };
        assert_eq!(read.projects[0].services.len(), services);
        let _: &Option<compose::Open> = &read.projects[0].services[0].environment_incomplete;
    }
}

fn dialects() {
    let all = VersionSet::all();
    for family in Family::NAMED {
        let dialect = variable::dialect(family, [].into_iter());
        assert_eq!(variable::variable(dialect, "node.id", all), variable::variable(family, "node.id", all));
    }
    assert_eq!(variable::property(Dialect::None, "KAFKA_NODE_ID", all), None);
    assert!(variable::parts_lines(Dialect::Confluent, VersionSet::parse("4.1")));

    assert!(client::names_servers("CONNECT_BOOTSTRAP_SERVERS"));
    assert_eq!(
        client::key("CONNECT_PRODUCER_ACKS"),
        Some((&[client::Part::Producer][..], "acks".to_owned()))
    );
}

fn entrypoints() {
    let (versions, anchor) = (VersionSet::parse("3.9"), Span::new(FileId(0), 0..0));
    assert!(defaults::apache_file(versions).contains(&("node.id", "1")));
    assert!(demand::DEMANDS.iter().any(|demand| demand.variable == "KAFKA_CFG_NODE_ID"));
    assert!(demand::REFUSED_BY_CONFLUENT.contains(&("KAFKA_PORT", "port")));

    let map = Text::decoded("A:SASL_PLAINTEXT", anchor);
    let added = bitnami::properties(anchor, |name| name.ends_with("PROTOCOL_MAP").then_some(&map));
    assert_eq!(added[0].0, "listener.name.a.plain.sasl.jaas.config");

    let changes = |family, name: &str, value: &str| -> Vec<String> {
        let value = Text::decoded(value, anchor);
        let changes =
            environment::changes(family, versions, anchor, |asked| (asked == name).then_some(&value));
        changes
            .iter()
            .map(|c| format!("{}={}", c.name, c.value.as_ref().map_or("unset", Text::as_str)))
            .collect()
    };
    assert_eq!(
        changes(Family::Confluent, "KAFKA_ADVERTISED_LISTENERS", "A://kafka:1"),
        ["KAFKA_LISTENERS=A://0.0.0.0:1", "KAFKA_LOG_DIRS=/var/lib/kafka/data"]
    );
    assert_eq!(
        changes(Family::Apache, "KAFKA_PROCESS_ROLES", "controller"),
        ["KAFKA_ADVERTISED_LISTENERS=unset"]
    );
    assert!(changes(Family::Apache, "", "").is_empty());
}
