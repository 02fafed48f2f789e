//! Passwords that look like ordinary words, so that only their place shows them to be secret.

use std::fs;
use std::path::{Path, PathBuf};

use super::{SERVER, Test};
use crate::harness::scenarios::lsp::everything_about;
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("a password in the address of a client is masked", in_clients),
    ("a password with an at sign is masked", with_at_sign),
    ("credentials in a compose file are masked", in_compose),
    ("a password in an address of a log is masked", in_log),
    ("a password in the device of a volume is masked", in_device),
    ("a password below its key is masked", below_key),
    ("a private key without backslashes is masked", private_key),
    ("a baseline still hides a finding whose key is now masked", older_baseline),
    ("show prints only settings and addresses", unknown_values),
    ("a finding shows no path of a URL, and no other line", around_findings),
    ("a full-width separator is named, and what follows it is masked", full_width),
    ("a baseline still hides a line with a full-width separator", full_width_in_baseline),
];

/// No output may have one of these words, of which the passwords consist.
const WORDS: [&str; 2] = ["quokka", "wombat"];

const COMPOSE: &str = "services:
  elm:
    image: apache/kafka:4.1.0
    volumes:
      - data:/var/lib/kafka/data
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@elm:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://elm:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
";

const VOLUME: &str = "volumes:\n  data:\n";

fn folder_with(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = empty(&format!("credentials-{name}"));
    for (file, text) in files {
        run::write(&folder, file, text);
    }
    folder
}

/// Returns what the commands, the baseline and the editor say about `files`, after checking that it has no password.
fn all_outputs(name: &str, files: &[(&str, &str)], c: &mut Complaints) -> String {
    let folder = folder_with(name, files);
    let mut all = everything_about(&folder, &Vec::from_iter(files.iter().map(|(file, _)| *file)));
    for (format, _) in run::FORMATS {
        all += &output(&folder, &["--hints", "--format", format]);
    }
    for args in [
        &["show"][..],
        &["show", "--format", "json"],
        &["show", "--compose"],
        &["graph"],
        &["--diff", "--unsafe-fixes"],
        &["baseline", "create"],
    ] {
        all += &output(&folder, args);
    }
    all += &fs::read_to_string(folder.join("kraftlint-baseline.json")).unwrap_or_default();
    c.lacks(&all.to_lowercase(), &WORDS);
    all
}

fn output(folder: &Path, args: &[&str]) -> String {
    let ran = run::run(folder, args);
    ran.out + &ran.err
}

fn in_clients(c: &mut Complaints) {
    let files = [
        ("server.properties", SERVER),
        ("a/producer.properties", "bootstrap.servers=SASL_SSL://ann:quokka,wombat@elm:9092\n"),
        ("b/producer.properties", "bootstrap.servers=ann:quokka;wombat@elm:9092\n"),
        ("topics.sh", "kafka-topics.sh --create --topic a --bootstrap-server ann:quokka;wombat@elm:9092\n"),
        ("c/producer.properties", "bootstrap.servers=ann:quokka@elm\n"),
        ("d/producer.properties", "bootstrap.servers=elm:9092,:quokka@wom/bat#wombat@elm\n"),
    ];
    let all = all_outputs("clients", &files, c);
    c.has(&all, &["KL804", "ann:******@elm", "1@elm:9093"]);
}

/// With two such passwords, the file is taken for a template in which `@wombat@` is a placeholder.
fn with_at_sign(c: &mut Complaints) {
    let address = "ann:quokka@wombat@elm:9092";
    let server =
        format!("{SERVER}advertised.listeners=PLAINTEXT://{address}\nkafka.rest.url=http://{address}\n");
    let producer = format!("bootstrap.servers={address}\nschema.registry.url=http://{address}\n");
    all_outputs("at-sign", &[("server.properties", &server), ("producer.properties", &producer)], c);
}

fn in_compose(c: &mut Complaints) {
    let variables = "      HTTPS_PROXY: http://ops:quokka@proxy:3128
      http_proxy: ops:quokka;wombat@proxy
      ERRORS: https://quokka@errors.example.org/2
      CHAT: https://hooks.example.org/services/wombat
      DATABASE: postgres://shop:${WORD}@db/shop
      OWNER: ann@example.org
";
    let compose = format!("{COMPOSE}{variables}{VOLUME}");
    let all = all_outputs("compose", &[("compose.yml", &compose), (".env", "WORD=wombat\n")], c);
    c.has(&all, &["http://**********@proxy:3128", "@errors.example.org/", "https://hooks.example.org/***"]);
    c.lacks(&all, &["ops:", "ann@"]);
}

fn in_log(c: &mut Complaints) {
    let folder = folder_with("log", &[("server.properties", SERVER)]);
    // Kafka's messages have these words too, so only their place hides them.
    for address in ["ann:leader@elm:9092", "ann:leader,follower@elm", "https://leader;follower@elm"] {
        let log = format!(
            "[2026-03-01 10:00:00,123] ERROR Could not start\n\
             org.apache.kafka.common.config.ConfigException: Invalid url in bootstrap.servers: {address}\n"
        );
        run::write(&folder, "app.log", log);
        let explained = output(&folder, &["explain", "app.log", "."]);
        c.has(&explained, &["Invalid url", "********"]);
        c.lacks(&explained, &["leader", "follower"]);
    }
}

fn in_device(c: &mut Complaints) {
    let compose = |password| {
        format!(
            "{COMPOSE}{VOLUME}    driver_opts:\n      o: uid=1000\n      device: //ops:{password}@nas/kafka\n"
        )
    };
    let files = [("before/compose.yml", &*compose("quokka")), ("after/compose.yml", &*compose("wombat"))];
    let folder = folder_with("device", &files);
    for format in ["text", "json", "markdown"] {
        let plan = output(&folder, &["changes", "--before", "before", "after", "--format", format]);
        c.has(&plan, &["device"]);
        c.lacks(&plan, &WORDS);
    }
}

fn below_key(c: &mut Complaints) {
    let server = format!("{SERVER}ssl.key.password=\nquokka.wombat\nNum.Partitions=4\n");
    let all = all_outputs("properties", &[("server.properties", &server)], c);
    c.has(&all, &["Num.Partitions=4"]);

    let compose = format!("{COMPOSE}      KAFKA_SSL_KEY_PASSWORD: ${{KEY_PASSWORD}}\n{VOLUME}");
    let all =
        all_outputs("env", &[("compose.yml", &compose), (".env", "KEY_PASSWORD=\nquokka+/wombat\n")], c);
    c.has(&all, &["KL010"]);
}

fn private_key(c: &mut Complaints) {
    let key = "-----BEGIN PRIVATE KEY-----\nquokka+wombat\nwombat==\n-----END PRIVATE KEY-----";
    let all = all_outputs("key", &[("server.properties", &format!("{SERVER}ssl.keystore.key={key}\n"))], c);
    c.has(&all, &["**ssl.keystore.key**"]);
}

fn older_baseline(c: &mut Complaints) {
    // Below a comment, the line is no secret, so the baseline has its text, as those of earlier builds do.
    let server = |above: &str| format!("{SERVER}{above}ssl.key.password=\nnum.partitionz+=wombat\n");
    let folder = folder_with("baseline", &[("server.properties", &server("#"))]);
    run::run(&folder, &["baseline", "create"]);
    c.has(&fs::read_to_string(folder.join("kraftlint-baseline.json")).unwrap(), &["num.partitionz+"]);

    run::write(&folder, "server.properties", server(""));
    let findings = |args: &[&str]| run::run(&folder, &[args, &["--format", "concise"]].concat()).out;
    c.has(&findings(&[]), &["server.properties:9:"]);
    c.lacks(&findings(&[]), &["partitionz"]);
    c.lacks(&findings(&["--baseline", "kraftlint-baseline.json"]), &["server.properties:9:"]);
}

fn unknown_values(c: &mut Complaints) {
    let settings = "ssl.trustsore.pssword=quokka\naudit.auth=ann:quokka\naudit.target=ann:quokka wombat@log.example.org\n\
        audit.peer=quokka:9093,2@wombat\naudit.url=Server=db;Pwd=quokka\nbroker.rack=north\n\
        sasl.oauthbearer.jwks.endpoint.url=https://id.example.org:8443/quokka?code=wombat\n\
        super.users=User:ann@EXAMPLE.ORG\n";
    let folder = folder_with("unknown-settings", &[("server.properties", &format!("{SERVER}{settings}"))]);
    for args in [
        &["show"][..],
        &["show", "--format", "properties"],
        &["--format", "html"],
        &["show", "--format", "json"],
    ] {
        let shown = output(&folder, args);
        c.has(
            &shown,
            &["north", "https://id.example.org:8443/*", "@log.example.org", "User:ann@EXAMPLE.ORG"],
        );
        c.lacks(&shown, &["quokka", "ann:"]);
    }
    c.has(&output(&folder, &["show", "--format", "properties"]), &["# May be a secret: (server.properties:"]);

    let app = "  shop:
    image: shop:1
    command: [sh, -c, redis-cli -a quokka]
    environment:
      SESSION_ID: quokka
      SEED: /wombat
      REMOTE: quokka@git.example.org
      DB: jdbc:postgresql://db:5432/wombat
      CACHE_HOST: cache
      SPRING_KAFKA_BOOTSTRAP_SERVERS: elm:9092
      CONSUMER_GROUP_ID: billing
      CONNECT_KEY_CONVERTER: org.example.Converter
      CONNECT_CONFIG_STORAGE_TOPIC: settings
      CONNECT_SESSION_ID: quokka
      JMX_PORT: 9101
      KAFKA_LOG4J_ROOT_LOGLEVEL: WARN
";
    let all = all_outputs("unknown-variables", &[("compose.yml", &format!("{COMPOSE}{app}{VOLUME}"))], c);
    c.has(
        &all,
        &["SESSION_ID: \"********\"", "postgresql://db:5432/*", "CACHE_HOST: cache", "GROUP_ID: billing"],
    );
    c.has(&all, &["org.example.Converter", "TOPIC: settings", "JMX_PORT: \"9101\"", "LOGLEVEL: WARN"]);
}

fn around_findings(c: &mut Complaints) {
    let server =
        format!("{SERVER}audit.url=\"https://log.example.org/quokka?code=wombat\"\nbroker.rack=north\n");
    let folder = folder_with("around", &[("server.properties", &server)]);
    for (format, _) in run::FORMATS {
        c.lacks(&output(&folder, &["--format", format]), &WORDS);
    }
    let html = output(&folder, &["--format", "html"]);
    c.has(&html, &["KL014", "https://log.example.org/*"]);
    c.lacks(&html, &["broker.rack=north"]);
}

fn full_width(c: &mut Complaints) {
    let lines = "ssl.key.password＝quokka\nlistener.name.controller.ssl.keystore.password：quokka wombat\n\
        audit.auth＝quokka=wombat\nssl.truststore.password ＝ quokka\n";
    let all = all_outputs("full-width", &[("server.properties", &format!("{SERVER}{lines}"))], c);
    c.has(
        &all,
        &[
            "ssl.key.password is followed by a full-width equals sign",
            "a full-width colon",
            "audit.auth＝********",
        ],
    );
    c.has(&all, &["ssl.truststore.password is followed by"]);

    let compose = format!("{COMPOSE}      KAFKA_SSL_KEY_PASSWORD：quokka\n{VOLUME}");
    let all = all_outputs("full-width-yaml", &[("compose.yml", &compose)], c);
    c.has(&all, &["KAFKA_SSL_KEY_PASSWORD is followed by a full-width colon"]);

    let compose =
        format!("{COMPOSE}  shop:\n    image: shop:1\n    environment:\n      - SALT＝quokka\n{VOLUME}");
    all_outputs("full-width-list", &[("compose.yml", &compose)], c);
    all_outputs(
        "full-width-env",
        &[("compose.yml", &format!("{COMPOSE}{VOLUME}")), (".env", "SALT＝quokka\n")],
        c,
    );

    let server = format!("{SERVER}# 注意：rack\nssl.key.password=＝quokka\n");
    let all = all_outputs("full-width-value", &[("server.properties", &server)], c);
    c.lacks(&all, &["is followed by"]);
}

fn full_width_in_baseline(c: &mut Complaints) {
    // An earlier release wrote these entries.
    let baseline = r#"{"version": 1, "findings": [
        {"code":"KL505","file":"server.properties","severity":"error","fingerprint":"e4a3ae3b6cfcade4"},
        {"code":"KL501","file":"server.properties","severity":"warning","fingerprint":"85d2430472c4fb85"},
        {"code":"KL501","file":"server.properties","key":"num.io.threads\u00ef\u00bc\u009a","severity":"info","fingerprint":"4fd84aa9f1f4b914"}
    ]}"#;
    for (line, is_known) in [
        ("log.retention.hours ＝ 24", true),
        ("log.retention.hours＝ 24", true),
        ("num.io.threads： 8", true),
        ("num.io.threads ＝ 8", false),
    ] {
        let server = format!("{SERVER}{line}\n");
        let folder =
            folder_with("full-width-baseline", &[("server.properties", &server), ("known.json", baseline)]);
        let shown = output(&folder, &["--baseline", "known.json", "--format", "concise"]);
        c.equal(line, &is_known, &!shown.contains("is followed by"));
    }
}
