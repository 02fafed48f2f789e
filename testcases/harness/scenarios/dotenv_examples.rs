//! If `.env` is missing, a check uses the example next to it.

use std::fs;

use libtest_mimic::Trial;
use tempfile::TempDir;

use super::plain_values::{cluster, plan, revisions, severity, words, written};
use crate::harness::support::{Complaints, run, scratch, trial};

const HOST: &str = "services:
  kafka:
    image: apache/kafka:4.1.0
    network_mode: host
    volumes: [data:/var/lib/kafka/data]
    environment:
      CLUSTER_ID: ${CLUSTER_ID}
      KAFKA_NODE_ID: ${ID}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: ${VOTERS}
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://${ADDRESS}:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
volumes:
  data:
";
const VOTERS: &str = "VOTERS=1@10.7.0.1:9093,2@10.7.0.2:9093,3@10.7.0.3:9093";
const CLUSTER_ID: &str = "CLUSTER_ID=Mx4tG0nVQ7e2rWb9ZyHcuA";
const ASSUMPTION: &str = "assumes that .env, which is missing, has the same values as .env.example";

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("dotenv_examples::each host uses its own", own_examples),
        trial("dotenv_examples::the same id in all examples is unknown", same_in_all),
        trial("dotenv_examples::one example lacks the cluster id", lacks_cluster_id),
        trial("dotenv_examples::one host has its real file", one_real_file),
        trial("dotenv_examples::an unknown id hides no problem", unknown_id_hides_nothing),
        trial("dotenv_examples::made-up voters", made_up_voters),
        trial("dotenv_examples::a stack does not use it", stack),
        trial("dotenv_examples::two variables for the cluster id", two_variables),
        trial("dotenv_examples::values that count as not set", unset_values),
        trial("dotenv_examples::severities", severities),
        trial("dotenv_examples::--strict asks for the real file", strict),
        trial("dotenv_examples::--fix leaves the example alone", fixes),
        trial("dotenv_examples::comparisons", comparisons),
    ]
}

/// Three hosts with these node ids and last parts of their addresses.
fn hosts(values: [(u8, u8); 3]) -> TempDir {
    let folder = scratch::new_folder();
    for (host, (id, address)) in ["oak", "elm", "ash"].into_iter().zip(values) {
        run::write(folder.path(), format!("{host}/compose.yml"), HOST);
        let example = format!("ID={id}\nADDRESS=10.7.0.{address}\n{VOTERS}\n{CLUSTER_ID}\n");
        run::write(folder.path(), format!("{host}/.env.example"), example);
    }
    folder
}

fn output(folder: &TempDir, args: &[&str]) -> (i32, String) {
    let ran = run::run(folder.path(), args);
    (ran.code, words(&(ran.out + &ran.err)))
}

fn own_examples(c: &mut Complaints) {
    let (code, text) = output(&hosts([(1, 1), (2, 2), (3, 3)]), &[]);
    c.equal("healthy", &0, &code);
    c.has(&text, &["should form a cluster if the missing .env has the same values as its example"]);

    let (code, text) = output(&hosts([(1, 1), (2, 2), (2, 3)]), &[]);
    c.equal("a repeated id", &1, &code);
    c.has(&text, &["warning[KL101]", "ash/.env.example:1", ASSUMPTION]);
}

fn same_in_all(c: &mut Complaints) {
    let (code, text) = output(&hosts([(1, 1); 3]), &["--hints"]);
    c.equal("exit code", &0, &code);
    c.lacks(&text, &["KL101", "ok node ids", "--env-file"]);

    let folder = hosts([(1, 1); 3]);
    for host in ["oak", "elm", "ash"] {
        run::write(folder.path(), format!("{host}/compose.yml"), HOST.replace("${ID}", "${ID:-1}"));
        run::write(folder.path(), format!("{host}/.env.example"), format!("ID=\n{VOTERS}\n"));
    }
    c.equal("an empty id with a default", &0, &output(&folder, &[]).0);
}

fn lacks_cluster_id(c: &mut Complaints) {
    let folder = hosts([(1, 1), (2, 2), (3, 3)]);
    run::write(folder.path(), "ash/.env.example", format!("ID=3\nADDRESS=10.7.0.3\n{VOTERS}\n"));
    c.equal("one host", &"warning", &severity(&folder, "KL008", &[]).as_str());

    for (host, id) in [("oak", 1), ("elm", 2)] {
        let example = format!("ID={id}\nADDRESS=10.7.0.{id}\n{VOTERS}\nCLUSTER_ID=\n");
        run::write(folder.path(), format!("{host}/.env.example"), example);
    }
    c.equal("all hosts", &0, &output(&folder, &[]).0);

    run::write(
        folder.path(),
        "ash/.env.example",
        format!("ID=3\nADDRESS=10.7.0.3\n{VOTERS}\n{CLUSTER_ID}\n"),
    );
    c.equal("all hosts but one", &0, &output(&folder, &[]).0);
}

fn one_real_file(c: &mut Complaints) {
    let folder = hosts([(1, 1), (2, 2), (3, 3)]);
    let real = format!("ID=1\nADDRESS=10.7.0.1\n{VOTERS}\nCLUSTER_ID=q7Tn2VxPRk6bY0wLc4HsDg\n");
    run::write(folder.path(), "oak/.env", real);
    c.equal("the sample id was replaced", &0, &output(&folder, &[]).0);

    run::write(
        folder.path(),
        "ash/.env.example",
        format!("ID=2\nADDRESS=10.7.0.3\n{VOTERS}\n{CLUSTER_ID}\n"),
    );
    c.equal("a repeated id", &"warning", &severity(&folder, "KL101", &[]).as_str());
}

fn unknown_id_hides_nothing(c: &mut Complaints) {
    let folder = hosts([(1, 1); 3]);
    for (host, id) in [("oak", 1), ("elm", 2), ("ash", 3)] {
        let compose = HOST
            .replace("${ID}", &format!("${{ID:-{id}}}"))
            .replace("${VOTERS}", VOTERS.trim_start_matches("VOTERS="))
            .replace(
                "      KAFKA_LOG_DIRS",
                "      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 5\n      KAFKA_LOG_DIRS",
            );
        run::write(folder.path(), format!("{host}/compose.yml"), compose);
    }
    c.equal("exit code", &1, &output(&folder, &["--select", "KL310"]).0);
}

fn made_up_voters(c: &mut Complaints) {
    for voters in ["id@host:port", "1@10.7.0.1:9093,...", "1@ip1:9093,2@ip2:9093,3@ip3:9093"] {
        let example = format!("ID=1\nADDRESS=10.7.0.1\nVOTERS={voters}\n{CLUSTER_ID}");
        c.equal(voters, &0, &output(&written(&[("compose.yml", HOST), (".env.example", &example)]), &[]).0);
    }
}

fn stack(c: &mut Complaints) {
    let deploy = ("deploy.sh", "docker stack deploy -c compose.yml shop");
    let folder = written(&[("compose.yml", &with_bad_default()), (".env.example", "HOST=kafka3"), deploy]);
    c.equal("KL220", &"error", &severity(&folder, "KL220", &[]).as_str());
}

fn two_variables(c: &mut Complaints) {
    let compose = cluster()
        .replacen("Mx4tG0nVQ7e2rWb9ZyHcuA", "${MAIN}", 2)
        .replace("Mx4tG0nVQ7e2rWb9ZyHcuA", "${OTHER}");
    for (other, expected) in [("q7Tn2VxPRk6bY0wLc4HsDg", "warning"), ("Mx4tG0nVQ7e2rWb9ZyHcuA", "none")] {
        let example = format!("MAIN=Mx4tG0nVQ7e2rWb9ZyHcuA\nOTHER={other}");
        let folder = written(&[("compose.yml", &compose), (".env.sample", &example)]);
        c.equal(other, &expected, &severity(&folder, "KL130", &[]).as_str());
    }
}

/// The third node advertises 0.0.0.0, unless `HOST` has a value.
fn with_bad_default() -> String {
    cluster().replace("PLAINTEXT://kafka3:", "PLAINTEXT://${HOST:-0.0.0.0}:")
}

fn unset_values(c: &mut Complaints) {
    for value in ["", "   # this machine", "<your address>", "changeme", "192.168.x.x", "SERVER_IP"] {
        let folder =
            written(&[("compose.yml", &with_bad_default()), (".env.example", &format!("HOST={value}"))]);
        c.equal(value, &"error", &severity(&folder, "KL220", &[]).as_str());
    }
}

fn severities(c: &mut Complaints) {
    let rows = [
        ("the example removes it", with_bad_default(), "HOST=kafka3", "KL220", "info"),
        ("the example has it too", with_bad_default(), "HOST=0.0.0.0", "KL220", "error"),
        ("it is about another value", with_bad_default(), "ID3=3", "KL220", "error"),
        (
            "the example causes it",
            with_bad_default().replace(":-0.0.0.0", ""),
            "HOST=0.0.0.0",
            "KL220",
            "info",
        ),
        ("the example breaks one of the six checks", cluster(), "ID3=2", "KL101", "warning"),
    ];
    for (what, compose, example, code, expected) in rows {
        let folder = written(&[("compose.yml", &compose), (".env.example", example)]);
        c.equal(what, &expected, &severity(&folder, code, &[]).as_str());
    }

    let folder = written(&[("compose.yml", &cluster()), (".env.example", "ID3=2"), (".env", "ID3=3")]);
    c.equal("the real file exists", &"none", &severity(&folder, "KL101", &[]).as_str());
}

fn strict(c: &mut Complaints) {
    let (code, text) = output(&hosts([(1, 1), (2, 2), (3, 3)]), &["--strict"]);
    c.equal("healthy examples", &1, &code);
    c.has(&text, &["error[KL903]", "Copy elm/.env.example to elm/.env,", "keep its cluster id"]);
    c.lacks(&text, &["--env-file"]);

    let folder = hosts([(1, 1), (2, 2), (2, 3)]);
    c.equal("a repeated id", &"warning", &severity(&folder, "KL101", &["--strict"]).as_str());
    let folder = written(&[("compose.yml", &with_bad_default()), (".env.example", "HOST=kafka3")]);
    c.equal("a bad default", &"error", &severity(&folder, "KL220", &["--strict"]).as_str());
}

fn fixes(c: &mut Complaints) {
    let folder = written(&[("compose.yml", &cluster()), (".env.example", "ID3=2")]);
    let read =
        || ["compose.yml", ".env.example"].map(|name| fs::read_to_string(folder.path().join(name)).unwrap());
    let before = read();
    run::run(folder.path(), &["--fix", "--unsafe-fixes"]);
    c.equal("the files", &before, &read());
}

fn comparisons(c: &mut Complaints) {
    let (compose, before, after) = (cluster(), "ID3=3", "ID3=2");
    let same = [("compose.yml", compose.as_str())];
    let ran = plan(&same, &[(".env.example", before)], &[(".env.example", after)]);
    c.equal("changes", &0, &ran.code);
    c.lacks(&ran.out, &["KL101", "KL95"]);

    let folder = revisions(&same, &[(".env.example", before)], &[(".env.example", after)]);
    let (code, text) = output(&folder, &["--before", "before", "after"]);
    c.equal("a check of what is new", &1, &code);
    c.has(&text, &["warning[KL101]", ASSUMPTION]);
    c.lacks(&text, &["KL95"]);

    let folder = revisions(&same, &[(".env.example", after)], &[(".env.example", after)]);
    c.equal("a known problem", &0, &output(&folder, &["--before", "before", "after"]).0);
}
