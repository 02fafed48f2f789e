//! A value that no finding is about is in no output, whatever its key is called and however it is written.
//!
//! Each form of input has lines with faults and lines with a marker. They are shuffled, so that each gets beside each.

use std::cell::Cell;
use std::fs;
use std::path::Path;

use libtest_mimic::Trial;
use proptest::prelude::{Just, Strategy};
use proptest::test_runner::{Config, RngAlgorithm, TestCaseError, TestRng, TestRunner};

use super::secrets::{ODD_WAYS, WAYS};
use crate::harness::scenarios::lsp;
use crate::harness::support::{Complaints, child, folders, needs, run, sample, trial};

/// The number of inputs for each form and kind of marker.
const CASES: u32 = 4;

/// A token is never printed. A word is printed only to those who ask for the values.
const TOKEN: &str = "[G-Z][g-z][2-9][g-z][G-Z][2-9][a-zA-Z0-9]{4,16}";
const WORD: &str = "zq[xjvk]{6}";

/// In its texts, `§` stands for the marker and `¤` for a name that says nothing.
struct Form {
    file: &'static str,
    /// `…` stands for the lines, which get its indentation.
    frame: &'static str,
    faults: &'static [&'static str],
    others: &'static [&'static str],
    /// The files that it needs.
    beside: &'static [(&'static str, &'static str)],
}

const BROKER: (&str, &str) = (
    "compose.yml",
    "services:\n  bus:\n    image: apache/kafka:4.1.0\n    ports: ['9092:9092']\n    environment:\n      KAFKA_NODE_ID: 1\n      \
     KAFKA_PROCESS_ROLES: broker\n      KAFKA_LISTENERS: PLAINTEXT://:9092\n      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus:9092\n",
);
const ENVIRONMENT: &str = "services:\n  bus:\n    image: apache/kafka:4.1.0\n    environment:\n      …\n";

const MAP: Form = Form {
    file: "compose.yml",
    frame: ENVIRONMENT,
    faults: &["KAFKA_NUM_PARTITONS: 3", "KAFKA_NUM_IO_THREADS: x # §", "KAFKA_LOG_RETENTION_HOUR: 5 # was §"],
    others: &[
        "¤: §",
        "¤: |\n  a\n  §",
        "¤:\n  §",
        "# ¤: §",
        "¤: '{\"auth\":\"§\"}'",
        "¤: ${¤:-§}",
        "¤: \"a\n  §\"",
        "KAFKA_¤: §",
    ],
    beside: &[],
};

const PROPERTIES: Form = Form {
    file: "server.properties",
    frame: "process.roles=broker\nnode.id=1\n…\n",
    faults: &["num.partitons=3", "num.io.threads=x", "Log.Retention.Hours=5"],
    others: &["¤=§", "a.¤ = §", "¤=a,\\\n  §", "# §", "! ¤=§", "¤=jdbc:oracle:thin:app/§@db:1521/x"],
    beside: &[],
};

const CODE: Form = Form {
    file: "App.java",
    frame: "import org.apache.kafka.clients.producer.*;\n…\n",
    faults: &["p.put(\"¤\", \"§\"); p.put(\"bootstrap.servers\", \"localhost:9092\"); // §"],
    others: &["login(\"ann\", \"§\");", "String ¤ = \"§\";"],
    beside: &[BROKER],
};

const FORMS: &[Form] = &[
    MAP,
    Form {
        faults: &["- KAFKA_NUM_PARTITONS=3", "- KAFKA_NUM_IO_THREADS=x # §"],
        others: &["- ¤=§", "- '¤=a §'", "- ¤=ann:§", "- >-\n  ¤=§", "- KAFKA_OPTS=-D¤=§"],
        ..MAP
    },
    Form {
        frame: "services:\n  bus:\n    image: apache/kafka:4.1.0\n    …\n",
        faults: &[
            "environment: {¤: §, KAFKA_NUM_PARTITONS: 3, ¤: '§'}",
            "command: sh -c 'echo § --¤ §; /etc/kafka/docker/run'",
        ],
        others: &["labels: [¤=§]", "healthcheck:\n  test: [CMD, probe, -a, §]", "x-¤: &a §"],
        ..MAP
    },
    Form {
        file: ".env",
        frame: "…\n",
        faults: &["KAFKA_NUM_PARTITONS=3", "KAFKA_NUM_IO_THREADS=x # §"],
        others: &["ADMIN=§", "export ¤='§'", "¤=\"a\n§\"", "# §"],
        beside: &[(
            "compose.yml",
            "services:\n  bus:\n    image: apache/kafka:4.1.0\n    env_file: .env\n    environment:\n      A: ${ADMIN}\n",
        )],
    },
    PROPERTIES,
    Form {
        file: "server.properties.j2",
        others: &["¤={{ a | default('§') }}", "{% set a = '§' %}", "{# § #}", "¤=§"],
        ..PROPERTIES
    },
    Form {
        file: "bus.yaml",
        frame: "apiVersion: v1\nkind: Pod\nmetadata: {name: bus}\nspec:\n  containers:\n  - name: bus\n    image: apache/kafka:4.1.0\n    env:\n    …\n",
        faults: &["- {name: KAFKA_NUM_PARTITONS, value: '3'}", "- value: x\n  name: KAFKA_NUM_IO_THREADS"],
        others: &["- {name: ¤, value: §}", "- value: §\n  name: ¤", "- name: ¤\n  # §\n  value: >-\n    §"],
        beside: &[],
    },
    Form {
        file: ".gitlab-ci.yml",
        frame: "test:\n  script: [make]\n  services: [apache/kafka:4.1.0]\n  variables:\n    …\n",
        ..MAP
    },
    Form {
        file: ".github/workflows/test.yml",
        frame: "on: push\njobs:\n  test:\n    services:\n      bus:\n        image: apache/kafka:4.1.0\n        env:\n          …\n",
        ..MAP
    },
    Form {
        file: "bus.yml",
        frame: "- community.docker.docker_container:\n    name: bus\n    image: apache/kafka:4.1.0\n    env:\n      …\n",
        ..MAP
    },
    Form {
        file: "Dockerfile",
        frame: "FROM apache/kafka:4.1.0\nENV KAFKA_NODE_ID=1 KAFKA_PROCESS_ROLES=broker\n…\n",
        faults: &["ENV KAFKA_NUM_PARTITONS=3", "ENV ¤=§ KAFKA_NUM_IO_THREADS=x ¤=\"§\""],
        others: &["ARG ¤=§", "ENV ¤ §", "RUN echo ann:§ | chpasswd"],
        beside: &[],
    },
    Form {
        file: "start.sh",
        frame: "F=server.properties\ncat > $F <<EOF\nprocess.roles=broker\nnode.id=1\nlisteners=PLAINTEXT://:9092\nEOF\n…\nkafka-server-start.sh $F\n",
        faults: &["echo num.partitons=3 >> $F", "¤=§; echo num.io.threads=x >> $F; echo § > a"],
        others: &["¤=§", "echo ann §", ": \"${¤:=§}\"", "sed -i s/¤/§/ $F", "printf '¤=%s\\n' § >> $F"],
        beside: &[],
    },
    Form {
        file: "run.sh",
        frame: "docker run \\\n  …\n  apache/kafka:4.1.0\n",
        faults: &["-e ¤=§ -e KAFKA_NUM_PARTITONS=3 \\", "-e KAFKA_NUM_IO_THREADS=x -e '¤=§' \\"],
        others: &["-e ¤=§ \\", "--label ¤=§ \\"],
        beside: &[],
    },
    Form {
        file: "bus.container",
        frame: "[Container]\nImage=apache/kafka:4.1.0\n…\n",
        faults: &["Environment=KAFKA_NUM_PARTITONS=3", "Environment=KAFKA_NUM_IO_THREADS=x ¤=§"],
        others: &["Environment=\"¤=a §\"", "; §"],
        beside: &[],
    },
    Form {
        file: "application.yml",
        frame: "spring:\n  kafka:\n    bootstrap-servers: localhost:9092\n    properties:\n      …\n",
        faults: &["retries: x # §", "linger.ms: y"],
        others: &["ssl:\n  keystore:\n    key: §", "\"[¤]\": §", "¤: ${¤:§}"],
        beside: &[BROKER],
    },
    Form {
        file: "sink.json",
        frame: "{\"name\": \"a\", \"config\": {\n…\n\"tasks.max\": \"1\"}}\n",
        faults: &["\"connector.class\":\"io.confluent.connect.jdbc.JdbcSinkConnector\",\"¤\":\"§\","],
        others: &["\"¤\": \"§\",", "\"headers\": \"X-¤:§\","],
        beside: &[(
            "compose.yml",
            "services:\n  bus:\n    image: apache/kafka:4.1.0\n  worker:\n    image: confluentinc/cp-kafka-connect:7.9.0\n    environment:\n      CONNECT_BOOTSTRAP_SERVERS: bus:9092\n",
        )],
    },
    Form {
        file: "kafka_jaas.conf",
        frame: "KafkaServer {\n  org.apache.kafka.common.security.plain.PlainLoginModule required\n  …\n};\n",
        faults: &["user_ann \"§\"", "user_bob@shop=\"§\""],
        others: &["¤=\"§\"", "user-¤=\"§\"", "// §"],
        beside: &[(
            "server.properties",
            "process.roles=broker\nnode.id=1\nlisteners=SASL_PLAINTEXT://:9092\nsasl.enabled.mechanisms=PLAIN\n",
        )],
    },
    CODE,
    Form {
        file: "app.py",
        frame: "from kafka import KafkaProducer\n…\n",
        faults: &["KafkaProducer(¤='§', bootstrap_servers='localhost:9092', a=f('§'))"],
        others: &["¤ = '''\n§'''"],
        ..CODE
    },
];

pub(super) fn trials() -> Vec<Trial> {
    let one = |(seed, form): (u8, &'static Form)| {
        trial(format!("secrets::marker {seed} in {}", form.file), move |c| stays_hidden(form, seed, c))
    };
    (0..).zip(FORMS).map(one).collect()
}

fn stays_hidden(form: &Form, seed: u8, complaints: &mut Complaints) {
    needs::program("git");
    let cases = sample::size(CASES);
    let config = Config { cases, max_shrink_iters: 0, failure_persistence: None, ..Config::default() };
    for (kind, seed) in [(TOKEN, seed), (WORD, !seed)] {
        let mut runner =
            TestRunner::new_with_rng(config.clone(), TestRng::from_seed(RngAlgorithm::ChaCha, &[seed; 32]));
        let inputs = (Just([form.faults, form.others].concat()).prop_shuffle(), kind, "[BDFGHJ]{4}");
        let is_first = Cell::new(true);
        let result = runner.run(&inputs, |(lines, marker, name)| {
            let folder = folders::empty(&format!("marker-{seed}"));
            // In a repository of its own, the ignore files above it do not count.
            fs::create_dir(folder.join(".git")).unwrap();
            let text = text(form, &lines, &marker, &name);
            for (path, text) in form.beside.iter().chain([&(form.file, text.as_str())]) {
                run::write(&folder, path, text);
            }
            check(form, &folder, &marker, kind == TOKEN, is_first.replace(false))
                .map_err(|why| TestCaseError::fail(format!("{why}\n{text}")))
        });
        result.unwrap_or_else(|failure| complaints.add(failure.to_string()));
    }
}

fn text(form: &Form, lines: &[&str], marker: &str, name: &str) -> String {
    let indent = form.frame.lines().find_map(|line| line.strip_suffix('…')).unwrap();
    let lines = lines.join("\n").replace('\n', &format!("\n{indent}"));
    let text = form.frame.replace('…', &lines).replace('§', marker);
    ('A'..='Z').fold(text, |text, letter| text.replacen('¤', &format!("{name}{letter}"), 1))
}

fn check(form: &Form, folder: &Path, marker: &str, with_values: bool, is_first: bool) -> Result<(), String> {
    let lacks = |how: &str, out: &str| match out.lines().find(|line| line.contains(&marker[..5])) {
        Some(line) => Err(format!("{how} prints it: {line:.400}")),
        None => Ok(()),
    };
    let full = run::run(folder, &["--hints"]).out;
    if !full.contains(&format!("[{}:", form.file)) {
        return Err(format!("no line of the file is shown, so this proves nothing:\n{full}"));
    }
    lacks("--hints", &full)?;
    if is_first && with_values && cfg!(unix) {
        let names: Vec<_> = form.beside.iter().map(|(name, _)| *name).chain([form.file]).collect();
        lacks("lsp", &lsp::everything_about(folder, &names))?;
    }
    applies(folder)?;
    // The order of the lines only matters to the outputs that print some.
    let ways = WAYS
        .iter()
        .chain(ODD_WAYS)
        .filter(|way| is_first || way.contains(&"html") || way.contains(&"--diff"));
    for way in ways.filter(|way| with_values || way[0] != "show") {
        let ran = run::run(folder, way);
        lacks(&way.join(" "), &(ran.out + &ran.err))?;
    }
    Ok(())
}

/// git accepts the diff, unless kraftlint says that it does not.
fn applies(folder: &Path) -> Result<(), String> {
    let ran = run::run(folder, &["--diff", "--unsafe-fixes"]);
    if ran.out.is_empty() || ran.err.contains("cannot be applied as a patch") {
        return Ok(());
    }
    let mut git = child::command("git");
    git.current_dir(folder).args(["apply", "--check"]);
    git.args(Some("--unidiff-zero").filter(|option| ran.err.contains(option)));
    assert_cmd::Command::from(git).write_stdin(ran.out).ok().map(drop).map_err(|why| why.to_string())
}
