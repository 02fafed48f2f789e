//! kraftlint overwrites no input with a report, and a safe fix removes no ignore comment.

use std::fs;
use std::path::{Path, PathBuf};

use super::{SERVER, Test, cluster};
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, refused};
use crate::harness::support::{Complaints, links};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("an output does not replace an input", inputs),
    ("an output does not replace an input under another name", other_names),
    ("an output does not replace the input of another run", other_inputs),
    ("outside git, a fix spares the other clusters of the working directory", outside_git),
    ("an output replaces an earlier report", earlier_reports),
    ("a safe fix keeps a comment that another run needs", needed_comments),
];

const COMPOSE: &str = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n    env_file: kafka.env\n";

fn project(name: &str) -> PathBuf {
    let folder = empty(name);
    for (file, text) in [
        ("server.properties", format!("{SERVER}Num.Partitions=1\n").as_str()),
        ("stack/compose.yml", COMPOSE),
        ("stack/kafka.env", "KAFKA_NODE_ID=${ID}\n"),
        ("stack/.env", "ID=1\n"),
        ("stack/up.sh", "#!/bin/sh\ndocker compose up -d\n"),
        ("stack/kraftlint.toml", ""),
        ("kraftlint.toml", "extend = \"base.toml\"\nbaseline = \"known.json\"\n"),
        ("stack/README.md", "Start it with `docker compose up -d`.\n"),
        ("base.toml", "strict = false\n"),
        ("known.json", "{\"version\": 1, \"findings\": []}\n"),
        ("other.json", "{\"version\": 1, \"findings\": []}\n"),
    ] {
        run::write(&folder, file, text);
    }
    folder
}

fn assert_kept(folder: &Path, file: &str, args: &[&str], c: &mut Complaints) {
    let before = fs::read(folder.join(file)).unwrap();
    refused(&run::run(folder, args), "it is an input of this run", c);
    c.check(fs::read(folder.join(file)).unwrap() == before, || format!("{args:?} has changed {file}"));
}

fn inputs(c: &mut Complaints) {
    let folder = project("overwriting-inputs");
    let of_stack = [
        "stack/compose.yml",
        "stack/kafka.env",
        "stack/.env",
        "stack/up.sh",
        "stack/README.md",
        "stack/kraftlint.toml",
    ];
    for file in ["server.properties", "kraftlint.toml", "base.toml", "known.json"].into_iter().chain(of_stack)
    {
        assert_kept(&folder, file, &["-o", file], c);
    }
    assert_kept(&folder, "other.json", &["--baseline", "other.json", "-o", "other.json"], c);
    assert_kept(&folder, "server.properties", &["graph", "-o", "server.properties"], c);

    // Neither the fix nor the other report is written.
    let args = ["--fix", "--no-baseline", "-o", "new.txt", "--output", "json=stack/.env"];
    assert_kept(&folder, "server.properties", &args, c);
    c.check(!folder.join("new.txt").exists(), || "a report was written".to_owned());

    let copy = "earlier/server.properties";
    run::write(&folder, copy, SERVER);
    assert_kept(&folder, copy, &["--before", "earlier", "-o", copy], c);
}

fn other_names(c: &mut Complaints) {
    let folder = project("overwriting-names");
    links::symlink("server.properties", &folder.join("link.txt"));
    fs::hard_link(folder.join("server.properties"), folder.join("hard.txt")).unwrap();
    let absolute = folder.join("server.properties");
    for name in ["link.txt", "hard.txt", "./stack/../server.properties", absolute.to_str().unwrap()] {
        assert_kept(&folder, "server.properties", &["-o", name], c);
    }
}

fn other_inputs(c: &mut Complaints) {
    let folder = project("overwriting-others");
    run::write(&folder, "checked/server.properties", SERVER);
    let others = [
        ("Dockerfile", "FROM apache/kafka\n"),
        ("hosts", "[all]\nelm\n"),
        ("report", "#!/bin/sh\n"),
        ("orders.json", "{\"connector.class\": \"FileStreamSink\"}\n"),
        ("node.txt", SERVER),
        ("stack.txt", COMPOSE),
        ("task.json", "{\"containers\": [{\"image\": \"apache/kafka\"}]}\n"),
        ("SETUP.md", "Start it with `docker compose -f stack/compose.yml up`.\n"),
    ];
    for (file, text) in others {
        run::write(&folder, file, text);
    }
    links::symlink("stack/compose.yml", &folder.join("link.txt"));
    let of_project =
        ["stack/compose.yml", "stack/.env", "stack/up.sh", "stack/README.md", "other.json", "link.txt"];
    for file in others.map(|(file, _)| file).into_iter().chain(of_project) {
        let before = fs::read(folder.join(file)).unwrap();
        for args in [&["-o", file][..], &["--output", &format!("json={file}")], &["graph", "-o", file]] {
            refused(
                &run::run(&folder, &[args, &["--isolated", "checked"]].concat()),
                "is not an earlier report",
                c,
            );
        }
        c.check(fs::read(folder.join(file)).unwrap() == before, || format!("{file} has changed"));
    }

    for (file, text) in [
        ("notes.txt", "TODO: tidy up\n"),
        ("plans.txt", "TODO:\n- move Kafka\n"),
        ("old.json", "{\"old\": true}\n"),
        ("state.json", "{\n  \"step\": \"check-kafka\",\n  \"done\": false\n}\n"),
        ("step_summary_07c1", "# Checks of Kafka\n"),
        ("comment.md", "Checking docker-compose.yml\n"),
    ] {
        run::write(&folder, file, text);
        c.equal(file, &0, &run::run(&folder, &["--isolated", "checked", "-o", file]).code);
    }
}

fn outside_git(c: &mut Complaints) {
    let node = |id: u8, voters: &str| {
        format!(
            "  n{id}:
    image: apache/kafka:4.1.0
    env_file: ../test/shared.env
    environment:
      KAFKA_NODE_ID: {id}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: {voters}
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://n{id}:9092,CONTROLLER://n{id}:9093
"
        )
    };
    let folder = empty("overwriting-outside-git");
    let shared = "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=3\n";
    let live = [1, 2, 3].map(|id| node(id, "1@n1:9093,2@n2:9093,3@n3:9093")).concat();
    run::write(&folder, "live/compose.yml", format!("services:\n{live}"));
    run::write(&folder, "test/compose.yml", format!("services:\n{}", node(1, "1@n1:9093")));
    run::write(&folder, "test/shared.env", shared);
    let after_fix = |directory: &str, path: &str| {
        run::run(&folder.join(directory), &["--fix", "--unsafe-fixes", path]);
        fs::read_to_string(folder.join("test/shared.env")).unwrap()
    };

    for (directory, path) in [(".", "test"), (".", "test/compose.yml"), ("live", "../test")] {
        c.equal(path, &shared, &after_fix(directory, path).as_str());
    }
    fs::remove_file(folder.join("live/compose.yml")).unwrap();
    c.has(&after_fix(".", "test"), &["FACTOR=1"]);
}

fn earlier_reports(c: &mut Complaints) {
    let formats = run::FORMATS.map(|(name, _)| vec!["--format", name]);
    let others = [&["--statistics"][..], &["--color", "always"], &["graph"], &["graph", "--format", "svg"]];
    for slip in ["KL101", "correct"] {
        let folder = cluster("overwriting-reports", slip);
        for name in ["report.json", "report.md", "report.txt", "report"] {
            run::write(&folder, name, "the start of a repo");
            c.check(run::run(&folder, &["-o", name]).code < 2, || format!("{name} was not overwritten"));
        }
        // Every YAML file is read, so each run reads the report of the one before.
        for args in formats.iter().map(Vec::as_slice).chain(others).chain([&[][..]]) {
            let ran = run::run(&folder, &[args, &["-o", "report.yml"]].concat());
            c.check(ran.code < 2, || format!("{slip} {args:?}: {}", ran.err));
        }
    }
}

fn needed_comments(c: &mut Complaints) {
    let folder = empty("overwriting-comments");
    let producer = "bootstrap.servers=elm:9092\n# kraftlint: ignore[KL401] the topic allows it\nmax.request.size=9000000\n";
    run::write(&folder, "kafka/server.properties", SERVER);
    run::write(&folder, "app/producer.properties", producer);
    let read = || fs::read_to_string(folder.join("app/producer.properties")).unwrap();

    c.has(&run::run(&folder, &["--fix", "--hints", "app"]).out, &["KL901"]);
    c.equal("after a run without the broker", &producer, &read().as_str());
    c.equal("exit code of the whole folder", &0, &run::run(&folder, &["--strict"]).code);

    run::run(&folder, &["--fix", "--unsafe-fixes", "app"]);
    c.lacks(&read(), &["kraftlint"]);
}
