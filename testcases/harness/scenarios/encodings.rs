//! kraftlint's own files are read in any encoding, and fixes, plans and masks work in all of them.

use std::fs;

use libtest_mimic::Trial;

use crate::harness::support::{Complaints, run, scratch, trial};

const COMPOSE: &str =
    include_str!("../../rules/KL952-data-directory-changed/project-option/before/compose.yml");

/// A node with a secret and a misspelt key.
const SERVER: &str = "# für den Test\nprocess.roles=controller\nnode.id=1\ncontroller.quorum.voters=1@elm1:9093\n\
    listeners=CONTROLLER://:9093\ncontroller.listener.names=CONTROLLER\nlog.dirs=/var/lib/kafka\n\
    ssl.key.password=größe-4711\nnum.partitons=3\n";

type Save = fn(&str) -> Vec<u8>;

const ENCODINGS: [Save; 3] = [latin1, with_mark, utf16_with_mark];

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("other encodings::settings and baselines are read", settings_and_baselines),
        trial("other encodings::accepted deletions are read and extended", deletions),
        trial("other encodings::a fix keeps all other bytes", fixes),
        trial("other encodings::a plan sees a new encoding", plans),
        trial("other encodings::secrets stay masked", secrets),
        trial("other encodings::a stray byte leaves the rest of a file UTF-8", stray_byte),
        trial("other encodings::an ellipsis of Windows-1252 is no line break", ellipsis),
        trial("other encodings::a plan compares the bytes of a value", changed_bytes),
        trial("other encodings::a template keeps its mark", templates),
        trial("other encodings::only Kafka's files with NUL bytes fail the run", nul_bytes),
        trial("other encodings::a plan sees a change in a file with NUL bytes", plan_with_nul_bytes),
        trial("other encodings::a JAAS file with a mark fails as in Java", jaas_files),
    ]
}

fn latin1(text: &str) -> Vec<u8> {
    text.chars().map(|c| u8::try_from(c).unwrap()).collect()
}

fn with_mark(text: &str) -> Vec<u8> {
    format!("\u{feff}{text}").into_bytes()
}

fn utf16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

fn utf16_with_mark(text: &str) -> Vec<u8> {
    utf16(&format!("\u{feff}{text}"))
}

fn settings_and_baselines(c: &mut Complaints) {
    let folder = scratch::new_folder();
    run::write(folder.path(), "server.properties", SERVER.replace("node.id=1", "node.id=2"));
    c.equal("exit code without a baseline", &1, &run::run(folder.path(), &["check"]).code);
    run::run(folder.path(), &["baseline", "create"]);
    let baseline = fs::read_to_string(folder.path().join("kraftlint-baseline.json")).unwrap();

    for save in ENCODINGS {
        run::write(folder.path(), "kraftlint.toml", save("# für alle\nbaseline = 'known.json'\n"));
        run::write(folder.path(), "known.json", save(&baseline));
        let ran = run::run(folder.path(), &["check"]);
        c.check(ran.code == 0, || ran.out + &ran.err);
    }
}

fn deletions(c: &mut Complaints) {
    for save in ENCODINGS {
        let folder = scratch::new_folder();
        run::write(folder.path(), "before/old/compose.yml", COMPOSE);
        run::write(folder.path(), "before/main/compose.yml", COMPOSE);
        run::write(folder.path(), "after/main/compose.yml", COMPOSE);
        run::write(folder.path(), "after/.kraftlint-deletions", save("# für später\n"));
        let after = folder.path().join("after");
        c.has(&run::run(&after, &["--before", "../before"]).out, &["KL970"]);

        run::run(&after, &["--before", "../before", "--add-ignore=unused"]);
        let list = fs::read(after.join(".kraftlint-deletions")).unwrap();
        c.check(list.starts_with(&save("# für später\nKL970 ")), || format!("{list:?}"));
        let ran = run::run(&after, &["--before", "../before"]);
        c.check(ran.code == 0, || ran.out + &ran.err);
    }
}

fn fixes(c: &mut Complaints) {
    let folder = scratch::new_folder();
    run::write(folder.path(), "server.properties", latin1(SERVER));
    run::run(folder.path(), &["--fix", "--unsafe-fixes"]);
    let fixed = fs::read(folder.path().join("server.properties")).unwrap();
    c.equal("bytes", &latin1(&SERVER.replace("partitons", "partitions")), &fixed);
}

fn plans(c: &mut Complaints) {
    let folder = scratch::new_folder();
    let compose = COMPOSE.replacen("volumes: [", "volumes: ['./users.txt:/etc/kafka/users.txt', ", 1);
    for (side, users) in [("before", "jürgen\n".into()), ("after", latin1("jürgen\n"))] {
        run::write(folder.path(), format!("{side}/compose.yml"), &compose);
        run::write(folder.path(), format!("{side}/users.txt"), users);
    }
    c.has(&run::run(&folder.path().join("after"), &["changes", "--before", "../before"]).out, &["users.txt"]);
}

/// A script that starts a node with this rack.
fn script(rack: &[u8]) -> Vec<u8> {
    let start = "#!/bin/sh\ndocker run -d --name kafka -e KAFKA_NODE_ID=1 -e KAFKA_PROCESS_ROLES=broker,controller \
        -e KAFKA_LISTENERS=PLAINTEXT://localhost:9092,CONTROLLER://:9093 -e KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER \
        -e KAFKA_CONTROLLER_QUORUM_VOTERS=1@localhost:9093 -e KAFKA_BROKER_RACK=";
    [start.as_bytes(), rack, b" apache/kafka:4.1.0\n"].concat()
}

fn plan_for(before: &[u8], after: &[u8]) -> String {
    let folder = scratch::new_folder();
    run::write(folder.path(), "before/run.sh", before);
    run::write(folder.path(), "after/run.sh", after);
    run::run(&folder.path().join("after"), &["changes", "--before", "../before"]).out
}

fn stray_byte(c: &mut Complaints) {
    let folder = scratch::new_folder();
    let valid = script("Città".as_bytes());
    let stray = [valid.clone(), latin1("# café\n")].concat();
    run::write(folder.path(), "run.sh", &stray);
    c.lacks(&run::run(folder.path(), &["check"]).out, &["KL004"]);
    c.has(&plan_for(&valid, &stray), &["nothing to do"]);

    run::run(folder.path(), &["--fix", "--unsafe-fixes"]);
    let fixed = fs::read(folder.path().join("run.sh")).unwrap();
    c.has(&String::from_utf8_lossy(&fixed), &["RACK=Città "]);
}

fn ellipsis(c: &mut Complaints) {
    let folder = scratch::new_folder();
    let compose = COMPOSE.replacen("broker,", "brokr,", 1);
    run::write(
        folder.path(),
        "q.md",
        latin1(&format!("```yaml\n# Kafka\u{85} see the wiki\n{compose}```\n")),
    );
    let out = run::run(folder.path(), &["q.md", "--format", "concise"]).out;
    c.has(&out, &["brokr"]);
    c.lacks(&out, &["KL002"]);
}

fn changed_bytes(c: &mut Complaints) {
    c.has(&plan_for(&script(&latin1("Zürich")), &script("Zürich".as_bytes())), &["broker.rack"]);
}

fn secrets(c: &mut Complaints) {
    let folder = scratch::new_folder();
    let server = format!("ssl.keystore.password=größe-4711\n{SERVER}");
    for save in ENCODINGS.into_iter().chain([utf16 as Save]) {
        run::write(folder.path(), "server.properties", save(&server));
        for (format, _) in run::FORMATS {
            let out = run::run(folder.path(), &["--hints", "--format", format]).out;
            c.check(!out.replace(['\0', '\u{fffd}'], "").contains("e-4711"), || out);
        }
    }
}

fn templates(c: &mut Complaints) {
    const PLAY: &str = "- hosts: kafka\n  tasks:\n    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}\n";
    let template = SERVER.replace("# für den Test\n", "").replace("node.id=1", "node.id={{ id }}");
    let folder = scratch::new_folder();
    run::write(folder.path(), "site.yml", PLAY);
    run::write(folder.path(), "hosts.ini", "[kafka]\nelm1 id=1\n");

    run::write(folder.path(), "server.properties.j2", with_mark(&template));
    c.has(&run::run(folder.path(), &["check"]).out, &["error[KL004]", "byte order mark"]);

    run::write(folder.path(), "server.properties.j2", utf16_with_mark(&template));
    c.has(&run::run(folder.path(), &["--fix"]).out, &["error[KL001]", "this template is saved as UTF-16"]);
    c.equal(
        "bytes",
        &utf16_with_mark(&template),
        &fs::read(folder.path().join("server.properties.j2")).unwrap(),
    );
}

fn nul_bytes(c: &mut Complaints) {
    let files = [
        ("app/messages_de.properties", "title=Der Vertrag tritt in Kraft\n", 0),
        ("scripts/mqtt.sh", "echo start the MQTT broker\n", 0),
        ("web/.env", "TITLE=Shop\n", 0),
        ("up.sh", "docker compose -p shop up -d\n", 1),
        ("app/producer.properties", "bootstrap.servers=elm1:9092\n", 1),
    ];
    for (name, text, code) in files {
        let folder = scratch::new_folder();
        run::write(folder.path(), "compose.yml", COMPOSE);
        run::write(folder.path(), name, utf16(text));
        let ran = run::run(folder.path(), &["check"]);
        c.check(ran.code == code && ran.out.contains("NUL bytes") == (code == 1), || {
            format!("{name}: {}", ran.out)
        });
    }
}

fn plan_with_nul_bytes(c: &mut Complaints) {
    let folder = scratch::new_folder();
    let compose = COMPOSE.replacen("volumes: [", "env_file: node.env\n    volumes: [", 1);
    for (side, rack) in [("before", "KAFKA_BROKER_RACK=a\n"), ("after", "KAFKA_BROKER_RACK=b\n")] {
        run::write(folder.path(), format!("{side}/compose.yml"), &compose);
        run::write(folder.path(), format!("{side}/node.env"), utf16(rack));
    }
    let out = run::run(&folder.path().join("after"), &["changes", "--before", "../before"]).out;
    c.has(&out, &["node.env: it contains NUL bytes"]);
}

fn jaas_files(c: &mut Complaints) {
    const SECTION: &str =
        "KafkaServer {\n  org.apache.kafka.common.security.plain.PlainLoginModule required;\n};\n";
    const OTHER: &str = "Other {\n  com.example.LoginModule required;\n};\n";
    let compose = COMPOSE.replacen("volumes: [", "volumes: ['./jaas.conf:/etc/kafka/jaas.conf', ", 1);
    let files: [(&str, Save, bool); 4] = [
        ("", with_mark, true),
        ("// users\n", with_mark, true),
        (OTHER, with_mark, false),
        (OTHER, utf16_with_mark, true),
    ];
    for (start, save, fails) in files {
        let folder = scratch::new_folder();
        run::write(folder.path(), "compose.yml", &compose);
        run::write(folder.path(), "jaas.conf", save(&format!("{start}{SECTION}")));
        let out = run::run(folder.path(), &["check"]).out;
        c.check(out.contains("error[KL860]") == fails, || format!("{start}: {out}"));
    }
}
