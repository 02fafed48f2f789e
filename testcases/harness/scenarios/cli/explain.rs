//! `rules` and `explain`.

use std::fs;
use std::path::Path;

use super::{Test, cluster, piped};
use crate::harness::scenarios::plain_values::{self, words, written};
use crate::harness::support::Complaints;
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, refused};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("rules", rules),
    ("explain", explain),
    ("explain a key", explain_key),
    ("explain in a large folder", large_folder),
    ("explain a log", explain_log),
    ("explain a log file", explain_file),
    ("explain several logs", several_logs),
    ("explain prefers what the files confirm", confirmed_causes),
    ("explain the messages of tools and of Kubernetes", other_programs),
    ("explain follows the address in a line", by_address),
    ("explain follows the variable or the path in a line", by_variable_or_path),
    ("explain starts from the verdict", from_verdict),
    ("explain an error code alone", error_code),
    ("explain the errors of other clients and of Docker", other_clients),
    ("explain a size that is another protocol", other_protocol),
    ("explain which side rejected a large message", large_message),
    ("explain leaves out the causes that the files rule out", ruled_out),
    ("explain leads with the likeliest cause", likeliest_cause),
    ("explain names a controller whose files are right", controller_is_down),
    ("KL401 says to rename the key of a topic on a broker", renamed_limit),
];

fn rules(c: &mut Complaints) {
    let ran = run::run(&empty("rules"), &["rules"]);
    c.equal("exit code", &0, &ran.code);
    let told: Vec<&str> = ran.out.lines().filter_map(|l| l.split_whitespace().next()).collect();
    let known: Vec<&str> = kraftlint_checks::diagnostic::code::META.iter().map(|m| m.id).collect();
    c.equal("rules", &known, &told);
    let listed = run::json(&run::run(&empty("rules"), &["rules", "--format", "json"])).0;
    let codes: Vec<_> =
        listed.as_array().into_iter().flatten().filter_map(|rule| rule["code"].as_str()).collect();
    c.equal("rules as JSON", &known, &codes);
}

fn likeliest_cause(c: &mut Complaints) {
    const REFUSED: &str = "could not be established. Node may not be available.";
    let rows = [
        (
            "Couldn't resolve server bus:9092 from bootstrap.servers as DNS resolution failed for bus"
                .to_owned(),
            "KL801",
            "KL119",
        ),
        (
            format!("[Producer clientId=a] Connection to node -1 (localhost/127.0.0.1:9092) {REFUSED}"),
            "KL801",
            "KL116",
        ),
        (
            format!("[Consumer clientId=a] Connection to node 3 (localhost/127.0.0.1:9092) {REFUSED}"),
            "KL221",
            "KL117",
        ),
        (format!("[RaftManager id=1] Connection to node 3 (/10.7.0.3:9093) {REFUSED}"), "KL117", "KL801"),
        (
            "inter.broker.listener.name must be a listener name defined in advertised.listeners.".to_owned(),
            "KL230",
            "KL801",
        ),
    ];
    let folder = empty("explain-likeliest");
    for (line, first, other_side) in rows {
        let text = run::run(&folder, &["explain", &line]).out;
        c.has(&text, &[&format!("`kraftlint explain {first}`")]);
        c.lacks(&text, &[other_side]);
    }
    c.has(
        &run::run(&folder, &["explain", "Unexpected error INCONSISTENT_CLUSTER_ID in FETCH response"]).out,
        &["KL134"],
    );
}

fn controller_is_down(c: &mut Complaints) {
    let folder = written(&[("compose.yml", &plain_values::cluster())]);
    let explained = |address: &str| {
        let line = format!(
            "[RaftManager id=1] Connection to node 2 ({address}) could not be established. Node may not be available."
        );
        words(&run::run(folder.path(), &["explain", &line]).out)
    };

    let text = explained("kafka2/172.18.0.3:9093");
    c.has(&text, &["node 2, which is kafka2", "no firewall blocks port 9093"]);
    c.lacks(&text, &["KL117", "KL240", "KL801"]);
    c.lacks(&explained("kafka2/172.18.0.3:9094"), &["the right address"]);

    let refused = "[RaftManager id=1] Connection to node 2 (kafka2/172.18.0.3:9093) failed authentication due to: Authentication failed: \
                   Invalid username or password";
    c.lacks(&run::run(folder.path(), &["explain", refused]).out, &["firewall"]);
}

fn large_folder(c: &mut Complaints) {
    let folder = empty("explain-large");
    run::write(
        &folder,
        "live/server.properties",
        "process.roles=broker\nnode.id=9\nlog.retention.ms=60000\n",
    );
    run::write(
        &folder,
        "archive/server.properties",
        "process.roles=broker\nnode.id=8\nlog.retention.ms=70000\n",
    );
    c.lacks(&run::run(&folder, &["explain", "log.retention.ms"]).err, &["were skipped"]);

    for number in 0..1_000 {
        run::write(&folder, format!("archive/{number}.yml"), "a: b\n");
    }
    let bounded = run::run(&folder, &["explain", "log.retention.ms"]);
    c.has(&bounded.err, &["these were skipped: archive."]);
    c.has(&bounded.out, &["60000"]);
    c.lacks(&bounded.out, &["70000"]);
    c.has(&run::run(&folder, &["explain", "INCONSISTENT_CLUSTER_ID"]).err, &["skipped: archive."]);

    let named = run::run(&folder, &["explain", "log.retention.ms", "."]);
    c.has(&named.out, &["60000", "70000"]);
    c.lacks(&named.err, &["were skipped"]);
}

fn explain_key(c: &mut Complaints) {
    let folder = cluster("explain-key", "correct");
    fs::write(
        folder.join("server.properties"),
        "process.roles=broker\nnode.id=9\nssl.keystore.password=geheim1\nlog.retention.ms=60000\n\
         listener.name.tls.ssl.keystore.password=geheim2\n",
    )
    .unwrap();
    let by_key = run::run(&folder, &["explain", "log.retention.ms"]);
    c.equal("exit code", &0, &by_key.code);
    c.has(
        &by_key.out,
        &[
            "Server\n",
            "The number of milliseconds to keep a log file",
            "(LONG)",
            "server.properties:4",
            "60000",
            "Not set by",
            "#brokerconfigs_log.retention.ms",
        ],
    );
    let by_variable = run::run(&folder, &["explain", "KAFKA_CFG_LOG_RETENTION_MS", "server.properties"]);
    c.check(by_variable.out.starts_with("log.retention.ms\n"), || by_variable.out.clone());
    let secret = run::run(&folder, &["explain", "ssl.keystore.password"]);
    c.has(&secret.out, &["server.properties:3", "server.properties:5"]);
    c.lacks(&secret.out, &["geheim"]);
    refused(&run::run(&folder, &["explain", "log.dis"]), "did you mean `log.dir` or `log.dirs`?", c);
    refused(&run::run(&folder, &["explain", "log.dirs", "no-such-folder"]), "no-such-folder", c);
    let bare = empty("explain-key-bare");
    c.equal("exit code beside nothing", &0, &run::run(&bare, &["explain", "log.dirs"]).code);
    c.equal("exit code of a PATH with nothing", &3, &run::run(&bare, &["explain", "log.dirs", "."]).code);
}

fn explain(c: &mut Complaints) {
    let folder = empty("explain");
    let by_code = run::run(&folder, &["explain", "kl101"]);
    c.equal("exit code", &0, &by_code.code);
    c.equal("by name", &by_code.out, &run::run(&folder, &["explain", "duplicate-node-id"]).out);
    c.has(&by_code.out, &["KL101", "duplicate-node-id", "error", "cannot-join", "What it finds"]);
    refused(&run::run(&folder, &["explain", "duplicate-nod-id"]), "did you mean `duplicate-node-id`?", c);
    for meta in kraftlint_checks::diagnostic::code::META {
        let ran = run::run(&folder, &["explain", meta.id]);
        let words = ran.out.split_whitespace().collect::<Vec<_>>().join(" ");
        c.check(ran.code == 0 && words.contains(meta.summary), || {
            format!("{}: {}{}", meta.id, ran.out, ran.err)
        });
        for mark in ["**", "](", "```", "\n#", "|---", "\u{1b}"] {
            c.check(!ran.out.contains(mark), || format!("{} shows {mark:?}: {}", meta.id, ran.out));
        }
    }
}

fn explain_log(c: &mut Complaints) {
    let folder = cluster("explain-log", "KL101");
    let line = "[2026-12-18 10:11:12,345] ERROR Unable to register broker 2 because the controller returned error \
                DUPLICATE_BROKER_REGISTRATION (kafka.server.BrokerLifecycleManager)";
    let ran = run::run(&folder, &["explain", line]);
    c.equal("exit code", &0, &ran.code);
    c.has(
        &ran.out,
        &["error[KL101] host1/brokerbox and host2/brokerbox", "\n  KL608  ", "`kraftlint explain KL101`.\n"],
    );
    let log = format!(
        "kafka-1  | all is well\nkafka-2  | {line}\nkafka-1  | password=geheim UnknownHostException: x\n"
    );
    let piped = piped(&folder, &["explain", "-"], &log);
    c.check(
        piped.out.starts_with("kafka-2  | ") && piped.out.contains("\nkafka-1  | password=******"),
        || piped.out.clone(),
    );
    let bare = empty("explain-log-bare");
    let elsewhere = run::run(&bare, &["explain", line]).out;
    c.has(&elsewhere, &["Usual causes:"]);
    c.lacks(&elsewhere, &["In your files"]);
    refused(&run::run(&bare, &["explain", "nothing is known about this"]), "an earlier error in the log", c);
    refused(&run::run(&bare, &["explain", "bad value of log.dirs found"]), "`kraftlint explain log.dirs`", c);
    refused(&run::run(&folder, &["explain", "nothing is known about this"]), "error in your files", c);
    refused(&run::run(&folder, &["explain", "Unable", "to", "register"]), "put it in quotes", c);
}

fn explain_file(c: &mut Complaints) {
    let folder = cluster("explain-file", "KL101");
    let explain = |name: &str, bytes: &[u8]| {
        fs::write(folder.join(name), bytes).unwrap();
        run::run(&folder, &["explain", name])
    };
    let start = "[03:04:05] INFO the loader is still catching up because we still don't know the high water mark yet\r\n";
    let healthy = explain("kafka.log", start.repeat(9).as_bytes());
    c.equal("a healthy log", &(0, ""), &(healthy.code, healthy.out.as_str()));
    c.has(
        &healthy.err,
        &[
            "No errors or known problems in these 9 lines",
            "However, your files have 1 problem",
            "error KL101 at ",
        ],
    );

    let log = format!("\u{feff}{start}[03:04:06] ERROR Another broker is registered with that broker id\r\n");
    let utf16: Vec<u8> = log.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let broken = explain("from-powershell", &utf16).out;
    c.check(broken.starts_with("[03:04:06] ERROR") && broken.contains("error[KL101]"), || broken.clone());

    let log = format!(
        "{start}[03:04:06] ERROR Error while accepting connection\njava.io.IOException: Too many open files\n"
    );
    let unknown = explain("kafka.log", log.as_bytes());
    c.equal("exit code for an unknown error", &2, &unknown.code);
    c.has(&unknown.out, &["Too many open files", "not known"]);
    c.lacks(&unknown.out, &["KL"]);

    refused(&explain("kafka.log.gz", b"\x1f\x8b\x08"), "is compressed", c);
    refused(&run::run(&folder, &["explain", "gone.log"]), "cannot read gone.log", c);
}

fn several_logs(c: &mut Complaints) {
    let folder = cluster("several-logs", "KL130");
    run::write(&folder, "up.log", "INFO Kafka Server started\n");
    run::write(&folder, "tls.txt", "ERROR PKIX path building failed\n");
    run::write(&folder, "odd.txt", "ERROR The disk is on fire\n");
    run::write(&folder, "server.log.1", "ERROR Unexpected error INCONSISTENT_CLUSTER_ID in VOTE response\n");

    let ran = run::run(&folder, &["explain", "odd.txt", "tls.txt", "server.log.1", "up.log", "."]);
    let titles = Vec::from_iter(ran.out.lines().filter_map(|line| line.strip_prefix("=== ")));
    c.equal("order", &vec!["server.log.1 ===", "tls.txt ===", "odd.txt ===", "up.log ==="], &titles);
    c.has(&ran.out, &["error[KL130]"]);
    c.lacks(&ran.out, &["may be solved"]);
    c.equal("exit code", &0, &ran.code);
    c.equal("without a cause", &2, &run::run(&folder, &["explain", "odd.txt", "up.log"]).code);
    refused(&run::run(&folder, &["explain", "up.log", "gone.log"]), "cannot read gone.log", c);

    run::write(&folder, "a.log.properties", "node.id=1\n");
    c.lacks(&run::run(&folder, &["explain", "tls.txt", "a.log.properties"]).out, &["==="]);
}

fn confirmed_causes(c: &mut Complaints) {
    let folder = empty("confirmed-causes");
    let service = "services:\n  bus:\n    image: apache/kafka:3.9.1\n    environment:\n      \
                   KAFKA_PROCESS_ROLES: broker,controller\n      KAFKA_NUM_IO_THREADS: many\n";
    run::write(&folder, "compose.yml", service);
    let explain = |log| piped(&folder, &["explain", "-"], log).out;

    let hidden = "If using process.roles, either controller.quorum.bootstrap.servers must contain the set \
                  of bootstrap controllers or controller.quorum.voters must contain a parseable set";
    c.has(&explain(hidden), &["error[KL604]"]);
    c.has(&explain("ERROR Stopped\nx.PluginException: check 'num.io.threads'."), &["error[KL505]"]);
    c.has(&explain("The plugin dislikes num.io.threads."), &["error[KL505]"]);
    for log in ["INFO Read num.io.threads", "ERROR Stopped\nnum.io.threads = 1", "ERROR x.num.io.threads"] {
        c.lacks(&explain(log), &["KL505"]);
    }
}

fn other_programs(c: &mut Complaints) {
    let folder = empty("other-programs");
    let explain = |line: &str| run::run(&folder, &["explain", line]).out;
    let unformatted = |folder| {
        let question = "have you run `kafka-storage.sh` to format the directory?";
        format!("No `meta.properties` found in {folder} ({question})")
    };
    let scram = "Authentication failed during authentication due to invalid credentials with SASL mechanism \
                 SCRAM-SHA-512";
    for (line, wanted) in [
        ("error: argument --cluster-id/-t: expected one argument", "KL126"),
        ("Broker 12 only supports versions 1-19", "still registered"),
        ("reason: OOMKilled", "KL615"),
        ("bus-0 0/1 ImagePullBackOff 0 3m", "KL606"),
        (scram, "KL807"),
        (scram, "KL965"),
        (&unformatted(""), "KL301"),
    ] {
        c.has(&explain(line), &[wanted]);
    }
    c.lacks(&explain(&unformatted("/data")), &["KL301"]);
}

/// A Compose project with one node, which listens on `bound` and advertises `name`.
fn single_node(name: &str, bound: &str, port: u16) -> String {
    format!(
        "services:
  events:
    image: confluentinc/cp-kafka:7.7.1
    ports: ['{port}:{port}']
    environment:
      CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://{bound}:{port},CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://{name}:{port}
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@events:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
"
    )
}

/// The finding that `explain` puts first for a line; empty if there is none.
fn first_finding(folder: &Path, line: &str) -> String {
    let out = run::run(folder, &["explain", line]).out;
    let first = out.split_once("In your files:\n\n").and_then(|(_, rest)| rest.lines().next());
    first.unwrap_or_default().to_owned()
}

fn by_address(c: &mut Complaints) {
    let folder = empty("explain-by-address");
    run::write(&folder, "a/compose.yml", single_node("localhost", "localhost", 19092));
    run::write(&folder, "b/compose.yml", single_node("localhost", "localhost", 29092));
    run::write(&folder, "c/compose.yml", single_node("events", "", 39092));
    run::write(&folder, "kraftlint.toml", "[severity]\nKL227 = 'info'");

    for (line, wanted) in [
        ("Bootstrap broker localhost:19092 (id: -1 rack: null) disconnected", ["a/compose.yml", "KL245"]),
        ("Bootstrap broker localhost:29092 (id: -1 rack: null) disconnected", ["b/compose.yml", "KL245"]),
        ("Error: read ECONNRESET 127.0.0.1:29092", ["b/compose.yml", "KL245"]),
        ("Failed to resolve 'events:39092': Try again", ["c/compose.yml", "KL227"]),
        ("java.net.UnknownHostException: events", ["c/compose.yml", "KL227"]),
        ("could not dial events:39092", ["c/compose.yml", "KL227"]),
    ] {
        c.has(&first_finding(&folder, line), &wanted);
    }
    for line in [
        "Failed to resolve 'db:5432': Try again",
        "events | UnknownHostException: db",
        "ERROR No more events",
    ] {
        c.equal(line, &String::new(), &first_finding(&folder, line));
    }

    let passing = "INFO Starting\nWARN UnknownHostException: events\nINFO Connected\n";
    c.equal(
        "a hint makes no fault of a healthy log",
        &String::new(),
        &piped(&folder, &["explain", "-"], passing).out,
    );
}

fn by_variable_or_path(c: &mut Complaints) {
    let folder = empty("explain-by-variable");
    let sound = single_node("localhost", "", 9092);
    let disk = "      KAFKA_LOG_DIRS: /srv/events\n    volumes: ['disk:/srv/events']\nvolumes:\n  disk:\n";
    run::write(&folder, "a/compose.yml", sound.replace("CLUSTER_ID", "# CLUSTER_ID"));
    run::write(&folder, "b/compose.yml", sound.replace("KAFKA_ADVERTISED", "# KAFKA_ADVERTISED"));
    run::write(&folder, "c/compose.yml", sound + disk);

    for (line, wanted) in [
        ("Error: environment variable \"CLUSTER_ID\" is not set", "KL131"),
        ("Error: environment variable \"KAFKA_ADVERTISED_LISTENERS\" is not set", "KL603"),
        ("Command [/usr/local/bin/dub ensure CLUSTER_ID] FAILED !", "KL131"),
        ("Command [/usr/local/bin/dub ensure KAFKA_ADVERTISED_LISTENERS] FAILED !", "KL603"),
        ("mkdir: cannot create directory '/srv/events/a': Permission denied", "KL306"),
        ("touch: /srv/events/.lock: Permission denied", "KL306"),
    ] {
        c.has(&first_finding(&folder, line), &[wanted]);
    }
    c.lacks(&first_finding(&folder, "touch: /srv/events2/.lock: Permission denied"), &["KL306"]);
}

fn error_code(c: &mut Complaints) {
    let folder = cluster("explain-error-code", "KL130");
    for line in ["INCONSISTENT_CLUSTER_ID", "my node says INCONSISTENT_CLUSTER_ID all day"] {
        c.has(&first_finding(&folder, line), &["error[KL130]"]);
    }
}

fn other_clients(c: &mut Complaints) {
    let folder = empty("explain-other-clients");
    for (line, rule) in [
        ("% Delivery failed for message: Broker: Message size too large", "KL401"),
        ("kafka.errors.MessageSizeTooLargeError: [Error 10] MessageSizeTooLargeError", "KL401"),
        ("kafka server: Message was too large, server rejected it to avoid allocation error", "KL401"),
        ("Attempt to produce message larger than configured Producer.MaxMessageBytes: 9 > 3", "KL401"),
        (
            "KafkaJSProtocolError: The request included a message larger than the max message size the server will accept",
            "KL401",
        ),
        ("failed to resolve reference \"docker.io/bitnami/kafka:3.9\": not found", "KL606"),
        (
            "Invalid value org.example.Gate for configuration principal.builder.class: Class org.example.Gate could not be found.",
            "KL619",
        ),
    ] {
        c.has(&piped(&folder, &["explain", "-"], line).out, &[rule]);
    }
}

fn other_protocol(c: &mut Complaints) {
    let folder = empty("explain-other-protocol");
    let line = |start: &[u8; 4]| {
        format!("Invalid receive (size = {} larger than 524288)", u32::from_be_bytes(*start))
    };
    for (start, protocol) in [(b"GET ", "of HTTP"), (b"POST", "of HTTP"), (b"\x16\x03\x01\x02", "of TLS")] {
        let entry = format!(
            "WARN Unexpected error from /10.0.0.7; closing connection\nInvalidReceiveException: {}",
            line(start)
        );
        for log in [line(start), entry] {
            let out = piped(&folder, &["explain", "-"], &log).out;
            c.has(&out, &[protocol]);
            c.lacks(&out, &["KL403"]);
        }
    }
    c.has(&piped(&folder, &["explain", "-"], &line(b"\0\x20\0\0")).out, &["KL403"]);
}

fn from_verdict(c: &mut Complaints) {
    const NODE: &str = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@oak:9093\n\
        controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\n\
        log.dirs=/srv/kafka\noffsets.topic.replication.factor=1\n";

    for (slip, line, rule) in [
        (
            "num.io.threads=many",
            "Shutting down because we were unable to register with the controller quorum",
            "KL505",
        ),
        (
            "authorizer.clas.name=a.B",
            "SecurityDisabledException: No Authorizer is configured on the broker",
            "KL501",
        ),
        ("advertised.listeners=PLAINTEXT://oak:9093", "The node does not support METADATA", "KL226"),
    ] {
        let folder = empty(&format!("explain-from-verdict-{rule}"));
        run::write(&folder, "server.properties", format!("{NODE}{slip}\n"));
        c.has(&first_finding(&folder, line), &[rule]);
    }
}

/// The output of a command as one line.
fn unwrapped(folder: &Path, args: &[&str]) -> String {
    Vec::from_iter(run::run(folder, args).out.split_whitespace()).join(" ")
}

fn large_message(c: &mut Complaints) {
    const PRODUCER: &str = "RecordTooLargeException: The message is 2500000 bytes when serialized which is larger than \
                            1048576, which is the value of the max.request.size configuration.";
    const BUFFER: &str = "RecordTooLargeException: The message is 40000000 bytes when serialized which is larger than \
                          the total memory buffer you have configured with the buffer.memory configuration.";
    const BROKER: &str = "RecordTooLargeException: The request included a message larger than the max message size the \
                          server will accept.";

    let folder = empty("explain-large-message");
    let explain = |line: &str| unwrapped(&folder, &["explain", line]);
    c.has(&explain(PRODUCER), &["The producer itself rejected", "Set max.request.size to at least 2500000"]);
    c.has(&explain(BUFFER), &["Set buffer.memory to at least 40000000"]);
    c.has(&explain(BROKER), &["A broker rejected", "max.message.bytes", "message.max.bytes"]);
    c.has(&explain("RecordTooLargeException"), &["does not say whether", "Usual causes"]);

    let of_franz_go = "MESSAGE_TOO_LARGE: The request included a message larger than the max message size the server will accept";
    for (line, wanted) in [
        (
            format!("{of_franz_go} (uncompressed_bytes=2500000)"),
            "Set ProducerBatchMaxBytes to at least 2500000",
        ),
        (
            format!("{of_franz_go} (uncompressed_bytes=2500000, compressed_bytes=2400000)"),
            "A broker rejected",
        ),
        (format!("{of_franz_go}."), "the producer's ProducerBatchMaxBytes, the broker's"),
        (
            "kafka server: Message was too large, server rejected it to avoid allocation error".to_owned(),
            "the producer's Producer.MaxMessageBytes, the broker's",
        ),
        (
            "[10] Message Size Too Large: the server has a configurable maximum message size to avoid"
                .to_owned(),
            "the producer's BatchBytes, the broker's",
        ),
    ] {
        c.has(&explain(&line), &[wanted]);
    }

    let node = single_node("localhost", "", 9092);
    run::write(&folder, "compose.yml", &node);
    c.has(&explain(BROKER), &["set KAFKA_MESSAGE_MAX_BYTES to", "is not set for events; the default"]);

    run::write(&folder, "compose.yml", node + "      KAFKA_MESSAGE_MAX_BYTES: 9000000\n");
    let application = "spring.kafka.bootstrap-servers=localhost:9092\nspring.kafka.producer.acks=all\n";
    run::write(&folder, "src/main/resources/application.properties", application);
    let out = explain(PRODUCER);
    c.has(&out, &["Set spring.kafka.producer.properties.max.request.size to", "already accept 8.6 MiB"]);
    c.lacks(&out, &["Usual causes", "KL613", "KL963"]);

    let create = "kafka-topics --bootstrap-server localhost:9092 --create --topic scans --config max.message.bytes=2000000\n";
    run::write(&folder, "topics.sh", create);
    let out = explain(&format!("Error when sending message to topic scans with error: {BROKER}"));
    c.has(&out, &["For topic scans, set max.message.bytes", "topics.sh:1"]);
    c.lacks(&out, &["KAFKA_MESSAGE_MAX_BYTES"]);

    run::write(&folder, "client.log", format!("INFO Sent 20 records to topic scans\n{BROKER}\n"));
    c.has(&explain("client.log"), &["KAFKA_MESSAGE_MAX_BYTES"]);
    let of_consumer =
        "RecordTooLargeException: There are some messages whose size is larger than the fetch size 1048576";
    c.lacks(&explain(of_consumer), &["the producer's max.request.size"]);
}

fn ruled_out(c: &mut Complaints) {
    let folder = empty("explain-ruled-out");
    run::write(&folder, "compose.yml", single_node("localhost", "", 9092));
    let explain = |line: &str| unwrapped(&folder, &["explain", line]);

    let duplicate = |id: u8| {
        format!(
            "Unable to register broker {id} because the controller returned error DUPLICATE_BROKER_REGISTRATION"
        )
    };
    c.has(&explain(&duplicate(1)), &["old registration"]);
    c.lacks(&explain(&duplicate(1)), &["KL101", "KL608"]);
    c.has(&explain(&duplicate(4)), &["KL101", "KL608"]);

    let invalid = |id: &str| {
        format!(
            "events-1 | Invalid cluster.id in: /data/meta.properties. Expected {id}, but read b3LhX0aQSd2mVt7yNc5eKw"
        )
    };
    let on_disk = explain(&invalid("MkU3OEVBNTcwNTJENDM2Qg"));
    c.has(&on_disk, &["the data directory of events", "`kraftlint explain KL134`"]);
    c.lacks(&on_disk, &["KL133"]);
    c.has(&explain(&invalid("r9TfJ2pWQo6uGz1iHd4sAg")), &["KL133"]);

    run::write(&folder, "other/compose.yml", single_node("localhost", "", 9092));
    c.has(&explain(&duplicate(1)), &["KL101"]);
}

fn renamed_limit(c: &mut Complaints) {
    let folder = empty("renamed-limit");
    run::write(
        &folder,
        "producer.properties",
        "bootstrap.servers=localhost:9092\nmax.request.size=4000000\n",
    );
    let check = |variable: &str| {
        run::write(
            &folder,
            "compose.yml",
            single_node("localhost", "", 9092) + &format!("      {variable}\n"),
        );
        unwrapped(&folder, &[])
    };

    let rename = "help: Rename KAFKA_MAX_MESSAGE_BYTES to KAFKA_MESSAGE_MAX_BYTES on each broker.";
    c.has(&check("KAFKA_MAX_MESSAGE_BYTES: 4000000"), &[rename]);
    c.lacks(&check("KAFKA_MESSAGE_MAX_BYTES: 4000000"), &["KL401"]);

    let too_low = check("KAFKA_MAX_MESSAGE_BYTES: 3000000");
    c.has(&too_low, &["Remove KAFKA_MAX_MESSAGE_BYTES"]);
    c.lacks(&too_low, &[rename]);
}
