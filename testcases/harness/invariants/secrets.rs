//! Secrets never appear in any output: not in findings, not in the source lines around them, not in diffs.

use std::fs;

use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::support::view::{View, text};
use crate::harness::support::{Complaints, case, folders, run, sample, trial};

/// The text that must never appear. It looks like a password, not like a word.
const SECRET: &str = "Zq7Xk2HushMarker9";

/// Ways in which a secret gets into a file: name and files. `SECRET` in the texts stands for it. Each has
/// findings on the line of the secret or next to it.
const PLACES: &[(&str, &[(&str, &str)])] = &[
    ("environment map", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLE: broker
      KAFKA_SSL_KEYSTORE_PASSWORD: SECRET
      KAFKA_ADVERTISED_LISTNERS: PLAINTEXT://a:9092
      MYSQL_ROOT_PASSWORD: 'SECRET'
      KAFKA_MESSAGE_MAXBYTES: 3
")]),
    ("Secret of Kubernetes", &[("shop.yaml", r#"apiVersion: v1
kind: Service
metadata:
  name: bus
spec:
  selector:
    app: bus
  ports:
    - { name: p9092, port: 9092 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bus
spec:
  selector:
    matchLabels:
      app: bus
  template:
    metadata:
      labels:
        app: bus
    spec:
      containers:
        - name: main
          image: apache/kafka:4.1.0
          env:
            - { name: KAFKA_NODE_ID, value: "1" }
            - { name: KAFKA_PROCESS_ROLES, value: "broker,controller" }
            - { name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093" }
            - { name: KAFKA_CONTROLLER_LISTENER_NAMES, value: "CONTROLLER" }
            - { name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093" }
            - { name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://bus:9092" }
            - { name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1" }
            - { name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1" }
            - { name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1" }
---
apiVersion: v1
kind: Secret
metadata:
  name: s
stringData:
  STRIPE: SECRET
  KAFKA_BROKERS: bus:29092
  SALT: SECRET
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: app
spec:
  selector:
    matchLabels:
      app: app
  template:
    metadata:
      labels:
        app: app
    spec:
      containers:
        - name: main
          image: shop/app:1
          envFrom:
            - secretRef: { name: s }
"#)]),
    ("environment list", &[("compose.yml", "    environment:
      - KAFKA_NODE_ID=1
      - KAFKA_PROCESS_ROLE=broker
      - KAFKA_SSL_KEYSTORE_PASSWORD=SECRET
      - KAFKA_ADVERTISED_LISTNERS=PLAINTEXT://a:9092
      - 'API_TOKEN=SECRET'
      - KAFKA_MESSAGE_MAXBYTES=3
")]),
    ("environment list, quotes in the value", &[("compose.yml", "    environment:
      - KAFKA_NODE_ID=1
      - KAFKA_SSL_KEYSTORE_PASSWORD=\"SECRET\"
      - KAFKA_ADVERTISED_LISTNERS=PLAINTEXT://a:9092
")]),
    ("twice in an environment list", &[("compose.yml", "    environment:
      - KAFKA_NODE_ID=1
      - KAFKA_SSL_KEYSTORE_PASSWORD=SECRET
      - KAFKA_SSL_KEYSTORE_PASSWORD=SECRETtoo
")]),
    ("twice in an environment map", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_SSL_KEYSTORE_PASSWORD: SECRET
      KAFKA_SSL_KEYSTORE_PASSWORD: SECRETtoo
")]),
    ("flow mapping", &[("compose.yml", "    environment: {KAFKA_NODE_ID: 1, KAFKA_SSL_KEYSTORE_PASSWORD: SECRET, KAFKA_ADVERTISED_LISTNERS: b}
")]),
    ("JAAS in an environment map", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_LISTNERS: SASL_PLAINTEXT://:9092
      KAFKA_LISTENER_NAME_SASL_PLAIN_SASL_JAAS_CONFIG: 'org.apache.kafka.common.security.plain.PlainLoginModule required username=\"u\" password=\"SECRET\" user_u=\"SECRET\";'
      KAFKA_ADVERTISED_LISTNERS: PLAINTEXT://a:9092
")]),
    ("JAAS in a block scalar", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_LISTENER_NAME_SASL_PLAIN_SASL_JAAS_CONFIG: |
        org.apache.kafka.common.security.plain.PlainLoginModule required
        username=\"u\"
        password=\"SECRET\"
        user_u=\"SECRET\";
      KAFKA_ADVERTISED_LISTNERS: PLAINTEXT://a:9092
")]),
    ("java options", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_LISTNERS: SASL_PLAINTEXT://:9092
      KAFKA_OPTS: -Djavax.net.ssl.keyStorePassword=SECRET -Dx=y
      KAFKA_ADVERTISED_LISTNERS: PLAINTEXT://a:9092
")]),
    ("an option of a value that a finding quotes", &[("compose.yml", "    environment:
      KAFKA_HEAP_OPTS: -Dsalt=SECRET -Xmx512
")]),
    ("a header in a command", &[("compose.yml", "    environment:
      KAFKA_LISTNERS: a
  ping:
    image: curlimages/curl
    command: curl -H 'Authorization:Bearer ${ACCESS}' https://SECRET@shop/
"), (".env", "ACCESS=SECRET\n")]),
    ("URL", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_LISTNERS: SASL_PLAINTEXT://:9092
      DATABASE: postgres://user:SECRET@db:5432/x
      KAFKA_ADVERTISED_LISTNERS: PLAINTEXT://a:9092
")]),
    ("unclosed variable", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_SSL_KEYSTORE_PASSWORD: 'SECRET${x.y}'
")]),
    ("password with a dollar", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_SSL_KEYSTORE_PASSWORD: 'a${SECRET'
      KAFKA_ADVERTISED_LISTNERS: PLAINTEXT://a:9092
")]),
    ("password with a variable in it", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_SSL_KEYSTORE_PASSWORD: pa$SECRET
      KAFKA_SSL_KEY_PASSWORD: 'x${SECRET}y'
      KAFKA_ADVERTISED_LISTNERS: PLAINTEXT://a:9092
")]),
    ("password with a variable in it, in a list", &[("compose.yml", "    environment:
      - KAFKA_NODE_ID=1
      - KAFKA_SSL_KEYSTORE_PASSWORD=pa$SECRET
      - KAFKA_OPTS=-Djavax.net.ssl.keyStorePassword=pa$SECRET
")]),
    ("password with a variable in it, in .env", &[
        ("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_SSL_KEYSTORE_PASSWORD: ${PASSWORD}
"),
        (".env", "PASSWORD=pa$SECRET\nADMIN_PW=\"x${SECRET}\"\n"),
    ]),
    ("password with a variable in it, under a plain name", &[
        ("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_SSL_KEYSTORE_PASSWORD: ${ONE}
      KAFKA_SSL_KEY_PASSWORD: ${TWO}
      KAFKA_SSL_TRUSTSTORE_PASSWORD: ${THREE}
"),
        (".env", "ONE=pa$SECRET\nTWO=$SECRETa$1\nTHREE=x${SECRETb}y\n"),
    ]),
    ("JAAS with a variable in it", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_LISTENER_NAME_SASL_PLAIN_SASL_JAAS_CONFIG: 'org.apache.kafka.common.security.plain.PlainLoginModule required username=\"u\" password=\"pa$SECRET\";'
")]),
    ("words of a command", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_LISTNERS: a
    command: [tool, --password, SECRET, --x, 'a --token SECRET']
")]),
    ("short names", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      MY_PASS: SECRET
      KAFKA_LISTNERS: a
      ADMIN_PW: SECRET
      GITHUB_PAT: SECRET
      KAFKA_LOG_DIRSS: a
      LICENSE_KEY: SECRET
      dbPass: SECRET
      KAFKA_NUM_PARTITIONSS: 1
      PIN: SECRET
      PWD_DB: SECRET
      KAFKA_ADVERTISED_LISTNERS: b
      KAFKA_CONFLUENT_LICENSE: SECRET
")]),
    ("default of a variable", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_SSL_KEYSTORE_PASSWORD: ${NOTHING:-SECRET}
      KAFKA_ADVERTISED_LISTNERS: ${ELSE:-PLAINTEXT://a:9092}
")]),
    ("broken YAML", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_SSL_KEYSTORE_PASSWORD: \"SECRET
      KAFKA_ADVERTISED_LISTNERS: PLAINTEXT://a:9092
")]),
    ("broken YAML on its line", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_SSL_KEYSTORE_PASSWORD: SECRET: x
")]),
    ("broken YAML, list item without its blank", &[("compose.yml", "    environment:
      - KAFKA_NODE_ID=1
      - [KAFKA_SSL_KEYSTORE_PASSWORD=SECRET
")]),
    (".env", &[
        ("compose.yml", "    environment:
      KAFKA_NODE_ID: ${ID}
      KAFKA_SSL_KEYSTORE_PASSWORD: ${PASSWORD}
      KAFKA_PROCESS_ROLES: ${ROLES}
      KAFKA_CONTROLLER_QUORUM_VOTERS: ${VOTERS}
"),
        (".env", "VOTERS=1@a\nPASSWORD=SECRET\nROLES=broker,controller\nSECRET_KEY='SECRET'\nID=1\n"),
    ]),
    ("broken .env", &[
        ("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_SSL_KEYSTORE_PASSWORD: ${PASSWORD}
"),
        (".env", "ID=1\nPASSWORD=\"SECRET\nROLES=broker\n"),
    ]),
    ("env_file", &[
        ("compose.yml", "    env_file: kafka.env\n"),
        ("kafka.env", "KAFKA_NODE_ID=1\nKAFKA_LISTNERS=a\nKAFKA_SSL_KEYSTORE_PASSWORD=SECRET\nKAFKA_ADVERTISED_LISTNERS=b\n"),
    ]),
    ("--override in a command", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
    command: /opt/kafka/bin/kafka-server-start.sh server.properties --override ssl.key.password=SECRET --override listners=a
")]),
    ("--add-scram in a command", &[("compose.yml", "    environment:
      KAFKA_NODE_ID: 1
      KAFKA_LISTNERS: a
    command: bash -c \"kafka-storage.sh format -t not-an-id --add-scram 'SCRAM-SHA-512=[name=admin,password=SECRET]' -c server.properties && kafka-server-start.sh server.properties\"
")]),
    ("inline config", &[("compose.yml", "    configs:
      - source: server
        target: /opt/kafka/config/server.properties
    environment:
      KAFKA_LISTNERS: a
configs:
  server:
    content: |
      node.id=1
      listners=a
      ssl.keystore.password=SECRET
      advertised.listners=b
")]),
    ("script", &[
        ("format.sh", "#!/bin/sh\nexport KAFKA_SSL_KEY_PASSWORD=SECRET\nbin/kafka-storage.sh format -t not-an-id --add-scram 'SCRAM-SHA-256=[name=admin,password=SECRET]' -c server.properties\n"),
        ("server.properties", SERVER),
    ]),
    ("curl in a script", &[
        ("format.sh", "#!/bin/sh\ncurl -u admin:SECRET http://x/\nbin/kafka-storage.sh format -t not-an-id -c server.properties\nmysql --password=SECRET -e x\n"),
        ("server.properties", SERVER),
    ]),
    ("properties", &[("server.properties", "listners=a\nssl.keystore.password=SECRET\nadvertised.listners=b\nssl.key.password : SECRET\nprocess.role=x\n")]),
    ("properties, twice", &[("server.properties", "ssl.keystore.password=SECRET\nssl.keystore.password=SECRETtoo\n")]),
    ("properties, a remark behind it", &[("server.properties", "listners=a\nssl.keystore.password=SECRET # a remark\nssl.key.password=SECRET  // another\n")]),
    ("properties, quoted", &[("server.properties", "listners=a\nssl.keystore.password=\"SECRET\"\nadvertised.listners=b\n")]),
    ("properties, key misspelt", &[("server.properties", "ssl.keystore.pasword=SECRET\nssl.keystore.passwrd=SECRET\n")]),
    ("properties, key misspelt in capitals", &[("server.properties", "SSL.Keystore.Password=SECRET\nsasl.JAAS.config=x required password=\"SECRET\";\n")]),
    ("properties, malformed escape", &[("server.properties", "ssl.keystore.password=SECRET\\u12\nlistners=x\n")]),
    ("properties, JAAS", &[("server.properties", "listners=a
listener.name.sasl_plaintext.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\
    username=\"admin\" \\
    password=\"SECRET\" \\
    user_admin=\"SECRET\";
advertised.listners=b
")]),
    ("properties, JAAS with a stray line", &[("server.properties", "listners=a
listener.name.sasl_plaintext.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required
    username=\"admin\"
    password=\"SECRET\"
    user_admin=\"SECRET\";
advertised.listners=b
")]),
    ("properties, JAAS cut by a remark", &[("server.properties", "listners=a
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\
# a remark
    username=\"admin\" password=\"SECRET\";
advertised.listners=b
")]),
    ("properties, stray secret", &[("server.properties", "listners=a\nssl.keystore.password=\\\n\nSECRET\nadvertised.listners=b\n")]),
    ("properties, key in PEM", &[("server.properties", "listners=a
ssl.keystore.key=-----BEGIN PRIVATE KEY----- \\
SECRET \\
-----END PRIVATE KEY-----
advertised.listners=b
")]),
    ("client", &[
        ("server.properties", SERVER),
        ("client.properties", "bootstrap.servers=nowhere:1\nsasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\"u\" password=\"SECRET\";\nbatch.size=99999999\nkey.serializer=x\n"),
    ]),
];

const SERVER: &str = "node.id=1\nprocess.roles=broker,controller\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\n\
    controller.listener.names=CONTROLLER\ncontroller.quorum.voters=1@a:9093\nadvertised.listeners=PLAINTEXT://a:9092\nlistners=x\n";

const HEAD: &str = "services:\n  kafka:\n    image: apache/kafka:3.9.1\n";

pub(super) const WAYS: &[&[&str]] = &[
    &["--format", "full", "--color", "never"],
    &["--format", "full", "--color", "always"],
    &["--format", "concise"],
    &["--format", "json"],
    &["--format", "sarif"],
    &["--format", "github"],
    &["--format", "gitlab"],
    &["--format", "junit"],
    &["--format", "checkstyle"],
    &["--format", "rdjson"],
    &["--format", "markdown"],
    &["--format", "html"],
    &["state"],
    &["graph"],
    &["graph", "--format", "svg"],
    &["--diff", "--unsafe-fixes"],
    &["--show-files"],
    &["--select", "KL303"],
    &["--one-cluster", "--kafka-version", "4.1"],
    &["show", "--all"],
    &["show", "--all", "--format", "json"],
    &["show", "--all", "--format", "properties"],
    &["upgrade", "--to", "4.2"],
    &["upgrade", "--to", "4.2", "--format", "json"],
    &["explain", "ssl.keystore.password", "."],
];

/// Commands that may end with any exit code.
pub(super) const ODD_WAYS: &[&[&str]] =
    &[&["show", "--compose"], &["show", "--compose", "--format", "json"], &["baseline", "create"], &["init"]];

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = Vec::new();
    for (name, files) in PLACES {
        trials.push(trial(format!("secrets::{name}"), move |c| kept(name, files, c)));
    }
    let mut trials = sample::of(trials);
    trials.push(trial("secrets::on the command line", on_the_command_line));
    trials
}

/// Writes the files into a new folder.
fn folder(name: &str, files: &[(&str, &str)]) -> std::path::PathBuf {
    let folder = folders::empty(&format!("secrets-{}", name.replace([' ', ','], "-")));
    for (path, text) in files {
        let head = match *path {
            "compose.yml" => HEAD,
            "server.properties" if *text != SERVER => "node.id=1\nprocess.roles=broker\n",
            _ => "",
        };
        let text = text.replace("SECRET_KEY", "MASTER_KEY").replace("SECRET", SECRET);
        run::write(&folder, path, format!("{head}{text}"));
    }
    folder
}

fn kept(name: &str, files: &[(&str, &str)], complaints: &mut Complaints) {
    let folder = folder(name, files);
    for way in WAYS {
        let ran = run::run(&folder, way);
        never(&way.join(" "), &ran, complaints);
        complaints.check(ran.code < 2, || format!("{way:?}: exit code {}: {}", ran.code, ran.err));
    }
    for way in ODD_WAYS {
        never(&way.join(" "), &run::run(&folder, way), complaints);
    }
    for made in ["kraftlint-baseline.json", "kraftlint.toml"].map(|name| folder.join(name)) {
        let out = fs::read_to_string(&made).unwrap_or_default();
        never(&made.display().to_string(), &run::Ran { out, err: String::new(), code: 0 }, complaints);
        _ = fs::remove_file(made);
    }
    // --fix keeps the secrets in the files, but hides them in its output.
    let ran = run::run(&folder, &["--fix", "--unsafe-fixes", "--show-files"]);
    never("--fix", &ran, complaints);
    let all: String = case_texts(&folder);
    complaints.check(all.contains(SECRET), || "--fix has destroyed the secret".to_owned());
    // Otherwise there was no finding near it, and the test checks nothing.
    let holders: Vec<&str> =
        files.iter().filter(|(_, t)| t.contains("SECRET")).map(|(path, _)| *path).collect();
    let again = self::folder(name, files);
    let json = View::parse(&run::run(&again, &["--format", "json"]).out).expect("JSON");
    let near = |label: &Value| holders.contains(&text(&label["file"]));
    let labels = json.diagnostics().iter().flat_map(|d| d["labels"].as_array()).flatten();
    complaints
        .check(labels.into_iter().any(near), || format!("nothing was found in {holders:?}\n{}", json.list()));
}

/// The number of characters of a secret that must not appear.
const PART: usize = 5;

fn never(how: &str, ran: &run::Ran, complaints: &mut Complaints) {
    for (stream, text) in [("standard output", &ran.out), ("standard error", &ran.err)] {
        // Even a part of it must not appear.
        for part in (0..=SECRET.len() - PART).map(|at| &SECRET[at..at + PART]) {
            if let Some(line) = text.lines().find(|l| l.contains(part)) {
                complaints.add(format!("{how}: {stream} tells it: {line:.300}"));
                break;
            }
        }
    }
}

fn case_texts(folder: &std::path::Path) -> String {
    case::files_below(folder).iter().filter_map(|p| fs::read_to_string(p).ok()).collect()
}

fn on_the_command_line(complaints: &mut Complaints) {
    let compose = "    environment:\n      KAFKA_NODE_ID: 1\n      KAFKA_SSL_KEYSTORE_PASSWORD: \"${PW}\"\n      KAFKA_LISTNERS: x\n";
    let folder = folder("command line", &[("compose.yml", compose)]);
    let variable = format!("PW={SECRET}");
    for way in WAYS.iter().filter(|way| way.first() != Some(&"explain")) {
        let mut args = way.to_vec();
        args.extend(["--env", &variable]);
        let ran = run::run(&folder, &args);
        complaints.check(ran.code < 2, || format!("{way:?}: exit code {}: {}", ran.code, ran.err));
        never(&format!("{way:?} --env"), &ran, complaints);
    }
}
