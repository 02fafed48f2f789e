//! Excerpts, versions, limits, secrets and fixes.

use libtest_mimic::Trial;

use super::{ADVICE, check, pipe};
use crate::harness::support::{Complaints, run, scratch, trial};

pub(super) const VOTERS: &str = "controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093\n";
pub(super) const NAMES: &str = "controller.listener.names=CONTROLLER\n";

/// Ten lines. The last one is wrong.
pub(super) const SERVICE: &str = "  mq:\n    image: apache/kafka:4.0.0\n    environment:\n      KAFKA_NODE_ID: 1\n      \
    KAFKA_PROCESS_ROLES: broker,controller\n      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@mq:9093\n      \
    KAFKA_LISTENERS: PLAINTEXT://mq:9092,CONTROLLER://:9093\n      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1\n      \
    KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER\n      KAFKA_INTER_BROKER_LISTENER_NAME: CONTROLLER\n";

/// Six lines.
pub(super) fn server(id: usize, host: usize) -> String {
    format!(
        "node.id={id}\nprocess.roles=broker,controller\n{VOTERS}listeners=PLAINTEXT://k{host}:9092,CONTROLLER://:9093\n\
         {NAMES}log.dirs=/data\n"
    )
}

/// Each has two lines above it, and one below.
pub(super) fn fenced(files: &[&str]) -> String {
    files.iter().flat_map(|file| ["Größe:\n```\n", file, "```\n"]).collect()
}

/// The text has this many `nodes` and these `findings`, and the output has these `words`.
pub(super) fn case(
    name: &str,
    text: String,
    nodes: usize,
    findings: &'static str,
    words: &'static str,
) -> Trial {
    trial(format!("pastes::{name}"), move |complaints| {
        let found = check(text.as_bytes());
        complaints.equal(
            &text,
            &(nodes, findings),
            &(found.nodes, &Vec::from_iter(found.findings).join(", ")),
        );
        complaints.check(found.ran.err.contains(words) || found.ran.out.contains(words), || {
            format!("`{words}` is not in {}", found.ran.err)
        });
    })
}

pub(super) fn trials() -> Vec<Trial> {
    let others = [
        trial("pastes::fixes only change values", fixes),
        trial("pastes::only a named document is split", named),
        trial("pastes::secrets stay hidden", secrets),
        trial("pastes::advice leads to an answer", advice),
        trial("pastes::UTF-16 on standard input", wide_input),
        trial("pastes::limits", limits),
    ];
    excerpts().into_iter().chain(versions()).chain(containers()).chain(others).collect()
}

fn excerpts() -> Vec<Trial> {
    let [one, two, three] = [1, 2, 3].map(|id| server(id, id));
    let short = |file: &str| file.replace(NAMES, "");
    let example = "node.id=1\nprocess.roles=controller\ncontroller.quorum.voters=1@a.example.com:9093\n";
    let log = "the controller returned error DUPLICATE_BROKER_REGISTRATION\n";
    let jaas = "KafkaServer {\n  org.apache.kafka.common.security.plain.PlainLoginModule required\n  \
                username=\"admin\"\n  password=\"sunflower\";\n};\n";
    let client = "$ bin/kafka-console-consumer.sh \\\n  --bootstrap-server k1:9092 --topic orders\n";
    let by_key = ["node.id=1\nnode.id=2\nnode.id=3\n", "listeners=CONTROLLER://k1:9093\n", VOTERS];
    vec![
        case(
            "cat shows all",
            format!("$ cat a.properties\n{}", short(&one)),
            1,
            "error KL210 3:1",
            "a property file",
        ),
        case(
            "grep does not",
            format!("$ grep -E 'id|rol|list|log' a.properties\n{}", short(&one)),
            1,
            "",
            "part of",
        ),
        case(
            "what is not read is named",
            fenced(&[&one, jaas, client]) + "Or run `kafka-topics --list`.\n",
            1,
            "",
            "left out lines 12-16 (JAAS) and lines 20-21 (commands of clients)\n",
        ),
        case("dots", one.replace(NAMES, "...\n"), 1, "", "Add the whole"),
        case("only the lines to change", fenced(&[&short(&one), &short(&two)]), 2, "", "2 parts of"),
        case(
            "one lacks a key",
            fenced(&[&one, &two, &short(&three)]),
            3,
            "warning KL210 22:1",
            "kraftlint assumes",
        ),
        case("an example", fenced(&[&one, &two, &three, example]), 3, "", "left out lines 30-32"),
        case(
            "differences",
            fenced(&[&one, "node.id=2\n", "node.id=7\n"]),
            3,
            "warning KL114 16:9",
            "from lines 3-8",
        ),
        case("key by key", fenced(&by_key), 3, "", "what all nodes share"),
        case(
            "a stray line",
            fenced(&[&one.replace(NAMES, &format!("``\n{NAMES}"))]),
            1,
            "warning KL012 7:1",
            "",
        ),
        case("a log", fenced(&[&one, &two, &server(2, 3), log]), 3, "error KL101 21:9", "In your files"),
    ]
}

fn versions() -> Vec<Trial> {
    let [one, two, three] = [1, 2, 3].map(|id| server(id, id));
    let wrong = one.replace("=CONTROLLER", "=PLAINTEXT");
    let tuned = format!("{two}num.io.threads=4\n");
    let migrating = "broker.id=1\nzookeeper.connect=z:2181\nzookeeper.metadata.migration.enable=true\n\
        controller.quorum.voters=9@k9:9093\n";
    vec![
        case(
            "nothing between",
            format!("{one}{two}{}", server(2, 3)),
            3,
            "error KL101 13:9",
            "1-6, 7-12, 13-18",
        ),
        case(
            "an unclear border",
            format!("{one}{tuned}{}", server(2, 3)),
            3,
            "warning KL101 14:9",
            "an empty line",
        ),
        case("before and after", fenced(&[&wrong, &one]), 1, "", "another version of lines 12-17"),
        case("a corrected id", fenced(&[&server(2, 1), &one]), 1, "", "another version"),
        case("a corrected address", fenced(&[&server(1, 9), &one]), 1, "", "another version"),
        case(
            "one prompt for all",
            ["", &one, &two, &server(2, 3)].join("a@b:~$ cat server.properties\n"),
            3,
            "error KL101 16:9",
            "",
        ),
        case(
            "a producer",
            format!("{one}{two}{three}\nbootstrap.servers=k1:9092\nmax.request.size=9000000"),
            3,
            "warning KL401 21:18",
            "",
        ),
        case("a copy", fenced(&[&one, &two, &two]), 3, "warning KL101 21:9", "the files of two nodes"),
        case(
            "one for each voter",
            fenced(&[&one, &two, &tuned]),
            3,
            "warning KL101 21:9",
            "kraftlint assumes",
        ),
        case("a quoted file", fenced(&[&one, &two, &three, &one]), 3, "", "another version"),
        case("a migration", fenced(&["broker.id=1\nzookeeper.connect=z:2181\n", migrating, &one]), 3, "", ""),
        case("one file with two ids", format!("node.id=5\n{one}"), 1, "warning KL005 2:1", ""),
    ]
}

fn containers() -> Vec<Trial> {
    let sound = SERVICE.replace("NAME: CONTROLLER", "NAME: PLAINTEXT");
    let lines = SERVICE.lines().skip(3).map(|line| line.trim().replacen(": ", "=", 1) + "\n");
    let variables = String::from_iter(lines);
    let run = format!(
        "docker run -h mq \\\n{}apache/kafka:4.0.0\n",
        variables.replace("KAFKA_", "-e KAFKA_").replace('\n', " \\\n")
    );
    let mount = "    volumes: [./jaas.conf:/etc/kafka/jaas.conf]\n";
    vec![
        case(
            "a lone service",
            format!("{SERVICE}    depends_on: [db]\n"),
            1,
            "error KL216 10:41",
            "part of a compose",
        ),
        case("lone variables", variables, 1, "error KL216 7:34", "an env file"),
        case(
            "an open quote",
            fenced(&[&sound, "docker run -e 'KAFKA_NODE_ID=2\n"]),
            1,
            "",
            "line 16 (a command without",
        ),
        case("docker run", run, 1, "error KL216 8:37", "commands (lines 1-9)"),
        case("no file is missing", fenced(&[&format!("services:\n{sound}{mount}")]), 1, "", ""),
        case("a placeholder", sound.replace("//mq", "//<your ip>"), 1, "", ""),
        case(
            "cut off",
            format!("```\nservices:\n{sound}    networks: [a]\n    command: \"ba"),
            1,
            "",
            "part of",
        ),
        case(
            "wrong indentation",
            fenced(&[&format!("  version: '3'\nservices:\n{sound}")]),
            0,
            "error KL002 4:1",
            "indentation",
        ),
    ]
}

pub(super) fn three_nodes(last_id: usize) -> String {
    fenced(&[&server(1, 1), &server(2, 2), &server(last_id, 3)])
}

fn utf16(text: &str) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()
}

fn wide_input(complaints: &mut Complaints) {
    let (file, log) = (server(1, 1), "ERROR DUPLICATE_BROKER_REGISTRATION\n".to_owned());
    for (command, text) in [("check", file), ("check", three_nodes(2)), ("explain", log)] {
        complaints.equal(&text, &pipe(text.as_bytes(), &[command]).out, &pipe(&utf16(&text), &[command]).out);
    }
}

fn fixes(complaints: &mut Complaints) {
    let encodings: [fn(String) -> Vec<u8>; 3] = [
        |text| text.replace('\n', "\r\n> ").into_bytes(),
        |text| utf16(&text),
        |text| text.chars().map(|sign| u8::try_from(sign).unwrap()).collect(),
    ];
    let folder = scratch::new_folder();
    for encode in encodings {
        run::write(folder.path(), "setup.md", encode(three_nodes(2)));
        let ran = run::run(folder.path(), &["--fix", "--unsafe-fixes", "setup.md"]);
        complaints
            .check(std::fs::read(folder.path().join("setup.md")).unwrap() == encode(three_nodes(3)), || {
                ran.err
            });
    }

    let commented = three_nodes(3).replace("node.id=3", "node.id=3 # last");
    let moved = three_nodes(3).replace("node.id=3", "# last\nnode.id=3");
    complaints.equal(
        "without margins",
        &moved,
        &pipe(commented.as_bytes(), &["--fix", "--unsafe-fixes"]).out,
    );
    let quoted = commented.replace('\n', "\n> ");
    let ran = pipe(quoted.as_bytes(), &["--fix", "--unsafe-fixes"]);
    complaints.check(ran.out == quoted && ran.err.contains("Skipped the fix for KL006"), || ran.err);
}

fn named(complaints: &mut Complaints) {
    let folder = scratch::new_folder();
    run::write(folder.path(), "setup.md", three_nodes(2));
    run::write(folder.path(), "k3/server.properties", server(3, 3));

    let runs: [(&[&str], i32, &str); 6] = [
        (&["."], 0, "k3/server.properties (1 node"),
        (&[".", "setup.md", "--format=concise"], 1, "2 clusters, 4 nodes"),
        (&["--add-ignore", "setup.md"], 2, "by hand"),
        (&["setup.md", "--before", "setup.md"], 0, "3 property files (lines 3-8, 12-17, 21-26)"),
        (&["baseline", "create", "--baseline", "known.json", "setup.md"], 0, ""),
        (&["--baseline", "known.json", "setup.md"], 0, ""),
    ];
    for (args, code, words) in runs {
        let ran = run::run(folder.path(), args);
        complaints.check(ran.code == code && ran.err.contains(words), || format!("{args:?}: {}", ran.err));
    }
}

fn secrets(complaints: &mut Complaints) {
    let lines = "ssl.key.password=sunflower\nssl.key.password=\\\n  moonflower\nsasl.jaas.config=x password=\"mayflower\"\n";
    let text = (server(1, 1) + lines)
        .lines()
        .flat_map(|line| ["k1/server.properties:", line, "\n"])
        .collect::<String>();
    for options in
        [&["--hints"][..], &["--format=html"], &["--format=json"], &["--diff", "--unsafe-fixes"], &["show"]]
    {
        let ran = pipe(text.as_bytes(), options);
        let all = ran.out + &ran.err;
        complaints.check(ran.code < 2 && !all.contains("flower"), || all.clone());
    }
}

fn advice(complaints: &mut Complaints) {
    let meta = |id| fenced(&[&format!("version=1\nnode.id={id}\ncluster.id=Zk3vR8nQTe2yLw5uHb7JcA\n")]);
    let mut text = three_nodes(3).replace(NAMES, "...\n");
    let [add_files, fill_in] = ADVICE;
    let unfilled = pipe(three_nodes(3).replace("k1:", "<IP>:").as_bytes(), &[]).err;
    complaints.has(
        &Vec::from_iter(unfilled.split_whitespace()).join(" "),
        &["placeholders, such as `<IP>`", fill_in],
    );
    complaints
        .has(&pipe(three_nodes(3).as_bytes(), &[]).err, &["should form", "the nodes have ids 1, 2 and 3"]);

    for (advice, added) in [add_files, "Make sure that every node is formatted with the same id."]
        .into_iter()
        .zip([three_nodes(3), [1, 2, 3].map(meta).concat()])
    {
        complaints.has(&check(text.as_bytes()).ran.out, &[advice]);
        text += &added;
    }

    let ran = pipe(text.as_bytes(), &["--strict"]);
    complaints.check(ran.code == 0 && !ran.err.contains("not checked"), || ran.err);
}

fn limits(complaints: &mut Complaints) {
    let long = three_nodes(3) + &"x".repeat(5_000_000);
    let hosts = String::from_iter((0..501).map(|host| format!("ops@h{host}:~$ mkdir /data\n")));
    let texts = [
        (fenced(&["node.id=1\n"; 501]), "500 pieces"),
        (three_nodes(3) + &hosts, "500 pieces"),
        (long, "5 MB"),
        (format!("![a](data:image/png;base64,{})\n{}", "x".repeat(5_000_000), three_nodes(3)), "5 MB"),
    ];
    for (text, limit) in texts {
        let ran = pipe(text.as_bytes(), &[]);
        complaints.check(ran.code == 2 && ran.err.contains(limit), || ran.err);
    }
}
