//! If `.env` or an `env_file` is missing, a check uses the example next to it.

use std::fs;
use std::path::Path;

use libtest_mimic::Trial;
use tempfile::TempDir;

use super::plain_values::{cluster, plan, revisions, severity, words, written};
use crate::harness::invariants::pull_requests::UNRELATED_CLUSTER;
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
        trial("env_examples::each host uses its own", own_examples),
        trial("env_examples::the same id in all examples is unknown", same_in_all),
        trial("env_examples::one example lacks the cluster id", lacks_cluster_id),
        trial("env_examples::one host has its real file", one_real_file),
        trial("env_examples::an unknown id hides no problem", unknown_id_hides_nothing),
        trial("env_examples::made-up voters", made_up_voters),
        trial("env_examples::a stack does not use it", stack),
        trial("env_examples::two variables for the cluster id", two_variables),
        trial("env_examples::values that count as not set", unset_values),
        trial("env_examples::severities", severities),
        trial("env_examples::--strict asks for the real file", strict),
        trial("env_examples::--fix leaves the example alone", fixes),
        trial("env_examples::comparisons", comparisons),
        trial("env_examples::both kinds follow one rule", both_kinds),
        trial("env_examples::the verdict is about the example's values", verdict),
        trial("env_examples::stand-ins for the voters", stand_in_voters),
        trial("env_examples::hosts share the example of a single node", single_node_example),
        trial("env_examples::a job starts a fresh checkout", fresh_checkout),
        trial("env_examples::a pull request next to an unrelated cluster", pull_request),
        trial("env_examples::a plan takes no data location from an example", data_location),
        trial("env_examples::a comparison sees a new disk", new_disk),
        trial("env_examples::an optional env_file needs no example", optional_file),
        trial("env_examples::only the host is a placeholder", placeholder_hosts),
        trial("env_examples::all settings are in the example of an env_file", only_in_example),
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

/// Where a node gets the variables that differ between hosts.
#[derive(Clone, Copy, Debug)]
enum EnvFileKind {
    Dotenv,
    ServiceFile,
}

const KINDS: [EnvFileKind; 2] = [EnvFileKind::Dotenv, EnvFileKind::ServiceFile];

/// The variables of the host with this id.
fn host_example(id: u8) -> String {
    format!(
        "{CLUSTER_ID}\nKAFKA_NODE_ID={id}\nKAFKA_CONTROLLER_QUORUM_{VOTERS}\nKAFKA_INTER_BROKER_LISTENER_NAME=PLAINTEXT\n\
         KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://10.7.0.{id}:9092\nKAFKA_LOG_DIRS=/var/lib/kafka/data\n\
         KAFKA_MESSAGE_MAX_BYTES=2000000\nKAFKA_LOG_CLEANUP_POLICY=delete\nKAFKA_DEFAULT_REPLICATION_FACTOR=3\n"
    )
}

/// Writes three hosts below `root` that only have examples. `edit` gets each host's id and the text of each of its files.
fn write_hosts(root: &Path, kind: EnvFileKind, edit: impl Fn(u8, String) -> String) {
    for (host, id) in [("oak", 1), ("elm", 2), ("ash", 3)] {
        let mut compose = "services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ['9092:9092', '9093:9093']
    volumes: [/srv/kafka:/var/lib/kafka/data]
    environment:
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
"
        .to_owned();
        let example = host_example(id);
        let name = match kind {
            EnvFileKind::Dotenv => {
                let names = example.lines().filter_map(|line| Some(line.split_once('=')?.0));
                compose.extend(names.map(|name| format!("      {name}: ${{{name}}}\n")));
                ".env.example"
            }
            EnvFileKind::ServiceFile => {
                compose.push_str("    env_file: kafka.env\n");
                "kafka.env.example"
            }
        };
        run::write(root, format!("{host}/compose.yml"), edit(id, compose));
        run::write(root, format!("{host}/{name}"), edit(id, example));
    }
}

/// Three hosts, with `old` replaced by `new` on the third.
fn with_third_host_edited(kind: EnvFileKind, old: &str, new: &str) -> TempDir {
    let folder = scratch::new_folder();
    write_hosts(folder.path(), kind, |id, text| if id == 3 { text.replace(old, new) } else { text });
    folder
}

/// For each of the six checks: its rule, and an edit of the third host that breaks it.
const SIX_FAULTS: [(&str, &str, &str); 6] = [
    ("KL101", "NODE_ID=3", "NODE_ID=2"),
    ("KL116", ",2@10.7.0.2:9093", ""),
    ("KL130", "Mx4tG0nVQ7e2rWb9ZyHcuA", "q7Tn2VxPRk6bY0wLc4HsDg"),
    ("KL240", ", '9093:9093'", ""),
    ("KL401", "BYTES=2000000", "BYTES=9000000"),
    ("KL216", "NAME=PLAINTEXT", "NAME=CONTROLLER"),
];

fn both_kinds(c: &mut Complaints) {
    for kind in KINDS {
        let (code, text) = output(&with_third_host_edited(kind, "", ""), &[]);
        c.equal(&format!("{kind:?}, healthy"), &0, &code);
        c.has(&text, &["should form a cluster if the missing", "ok node ids", "ok cluster id"]);

        let other_faults = [("KL505", "POLICY=delete", "POLICY=remove", "info")];
        for (rule, old, new, expected) in
            SIX_FAULTS.map(|(rule, old, new)| (rule, old, new, "warning")).into_iter().chain(other_faults)
        {
            let found = severity(&with_third_host_edited(kind, old, new), rule, &[]);
            c.equal(&format!("{kind:?}, {rule}"), &expected, &found.as_str());
        }
    }
}

fn verdict(c: &mut Complaints) {
    for kind in KINDS {
        let folder = scratch::new_folder();
        write_hosts(folder.path(), kind, |_, text| text.replace("POLICY=delete", "POLICY=remove"));
        let (code, text) = output(&folder, &[]);
        c.equal(&format!("{kind:?}"), &0, &code);
        c.has(&text, &["will not form a cluster if the missing", ".env.example:8"]);
    }
}

fn stand_in_voters(c: &mut Complaints) {
    let with_hosts = |text: String, host: &str| {
        ["10.7.0.1", "10.7.0.2", "10.7.0.3"].into_iter().fold(text, |text, real| text.replace(real, host))
    };
    for kind in KINDS {
        for host in ["0.0.0.0", "127.0.0.1", "server-ip", "192.168.0.0"] {
            let folder = scratch::new_folder();
            write_hosts(folder.path(), kind, |_, text| with_hosts(text, host));
            let (code, text) = output(&folder, &["--hints"]);
            c.equal(&format!("{kind:?}, {host}"), &0, &code);
            c.lacks(&text, &["KL113", "KL120", "KL136", "KL140", "ok voters", "will not"]);
        }

        let folder = scratch::new_folder();
        write_hosts(folder.path(), kind, |_, text| text.replace("3@10.7.0.3", "3@10.7.0.2"));
        c.equal(&format!("{kind:?}, only two voters share an address"), &1, &output(&folder, &[]).0);
    }

    let compose = HOST.replace("${VOTERS}", "1@${PEER}:9093,2@${PEER}:9093");
    let folder =
        written(&[("compose.yml", &compose), (".env.example", "ID=1\nADDRESS=10.7.0.1\nPEER=10.7.0.1")]);
    c.equal("one variable for all voters", &1, &output(&folder, &[]).0);
}

fn single_node_example(c: &mut Complaints) {
    let for_laptop = |text: String| {
        let is_example = text.starts_with(CLUSTER_ID);
        let text = if is_example { host_example(1) } else { text };
        text.replace(VOTERS, "VOTERS=1@localhost:9093").replace("10.7.0.1", "localhost")
    };
    for kind in KINDS {
        let folder = scratch::new_folder();
        write_hosts(folder.path(), kind, |_, text| for_laptop(text));
        let (code, text) = output(&folder, &["--hints"]);
        c.equal(&format!("{kind:?}"), &0, &code);
        c.lacks(&text, &["KL140", "ok voters", "one-node cluster"]);

        // Each host has an example of its own, so its voter list is meant literally.
        let folder = scratch::new_folder();
        write_hosts(folder.path(), kind, |_, text| text.replace(VOTERS, "VOTERS=1@10.7.0.1:9093"));
        c.equal(&format!("{kind:?}, own examples"), &1, &output(&folder, &[]).0);
    }
}

fn fresh_checkout(c: &mut Complaints) {
    const CHECKOUT: &str = "uses: actions/checkout@v5";
    const UP: &str = "run: DC up -d";
    let rows: &[(&[&str], &str)] = &[
        (&[CHECKOUT, UP], "error"),
        (&[CHECKOUT, "uses: docker/login-action@v3", "run: DC pull && sudo DC up -d"], "error"),
        (&[CHECKOUT, "{run: DC up -d, env: {THEME: '${{ vars.THEME }}'}}"], "error"),
        (&[CHECKOUT, UP, "run: npm test"], "error"),
        (&[CHECKOUT, "run: ./up.sh"], "error"),
        (&[CHECKOUT, "run: make up"], "error"),
        (&[CHECKOUT, "run: DC up -d kafka1 kafka2 kafka3"], "error"),
        (&[CHECKOUT, "run: DC up -d kafka1"], "info"),
        (&[CHECKOUT, "run: DC up --no-start"], "info"),
        (&[UP], "info"),
        (&["{uses: actions/checkout@v5, with: {clean: false}}", UP], "info"),
        (&[CHECKOUT, "run: cp .env.example .env", UP], "info"),
        (&[CHECKOUT, "run: echo \"$SETTINGS\" >> \"$GITHUB_ENV\"", UP], "info"),
        (&[CHECKOUT, "run: npm run setup", UP], "info"),
        (&[CHECKOUT, "uses: shop/fetch-settings@v1", UP], "info"),
        (&[CHECKOUT, "run: cd /opt/shop && DC up -d"], "info"),
        (&[CHECKOUT, "run: ssh prod 'DC up -d'"], "info"),
    ];
    let compose = cluster().replace("${ID3:-3}", "${ID3:-2}");
    let with_steps = |steps: &[&str]| {
        let steps = String::from_iter(steps.iter().map(|step| format!("      - {step}\n")));
        written(&[
            ("compose.yml", &compose),
            (".env.example", "ID3=3"),
            ("up.sh", "set -e\ncd \"$(dirname \"$0\")\"\nDC up -d"),
            ("Makefile", "up:\n\tDC up -d"),
            (
                ".github/workflows/deploy.yml",
                &format!("jobs:\n  deploy:\n    runs-on: self-hosted\n    steps:\n{steps}"),
            ),
        ])
    };
    for (steps, expected) in rows {
        c.equal(&steps.join("; "), expected, &severity(&with_steps(steps), "KL101", &[]).as_str());
    }

    let supplied = with_steps(&[CHECKOUT, "{run: DC up -d, env: {ID3: '${{ vars.ID3 }}'}}"]);
    c.equal("the job sets the variable", &0, &output(&supplied, &[]).0);
    c.has(&output(&with_steps(&[CHECKOUT, UP]), &[]).1, &["deploy.yml:6", "starts a fresh checkout"]);
}

fn pull_request(c: &mut Complaints) {
    for kind in KINDS {
        for (rule, old, new) in SIX_FAULTS {
            let folder = scratch::new_folder();
            let [before, after] = ["before", "after"].map(|side| folder.path().join(side));
            write_hosts(&before, kind, |_, text| text);
            write_hosts(&after, kind, |id, text| if id == 3 { text.replace(old, new) } else { text });
            for side in [&before, &after] {
                run::write(side, "sandbox/compose.yml", UNRELATED_CLUSTER);
            }

            let (code, text) = output(&folder, &["--before", "before", "after"]);
            c.equal(&format!("{kind:?}, {rule}"), &1, &code);
            c.has(&text, &[&format!("warning[{rule}]")]);
            // Of these edits, only the one that closes the port is in a file that gets deployed.
            let plan_code = output(&folder, &["changes", "--before", "before", "after"]).0;
            c.equal(&format!("{kind:?}, {rule}, the plan"), &i32::from(rule == "KL240"), &plan_code);
        }
    }
}

fn data_location(c: &mut Complaints) {
    // The example has the old path, but the real file may have any other.
    let [old, new] = ["/srv/kafka", "${DATA}"].map(|data| cluster().replace("${DATA:-/srv/kafka}", data));
    let ran =
        plan(&[(".env.example", "DATA=/srv/kafka")], &[("compose.yml", &old)], &[("compose.yml", &new)]);
    c.has(&ran.out, &["but needs review", "the location of the data depends on other variables"]);

    let ran = plan(
        &[("compose.yml", &new)],
        &[(".env.example", "DATA=/srv/kafka")],
        &[(".env.example", "DATA=/mnt")],
    );
    c.has(&ran.out, &["nothing to do"]);

    let (old, new) = (with_bad_default().replace("0.0.0.0", "kafka3"), with_bad_default());
    let ran = plan(&[(".env.example", "HOST=kafka3")], &[("compose.yml", &old)], &[("compose.yml", &new)]);
    c.equal("a bad default, which the real file may not override", &1, &ran.code);
}

fn new_disk(c: &mut Complaints) {
    let edits =
        [("/srv/kafka:", "/mnt/kafka:", "[KL952]"), ("kafka:/var/lib/kafka/data", "kafka:/data", "[KL304]")];
    for (old, new, expected) in edits {
        let folder = scratch::new_folder();
        write_hosts(&folder.path().join("before"), EnvFileKind::ServiceFile, |_, text| text);
        write_hosts(&folder.path().join("after"), EnvFileKind::ServiceFile, |_, text| text.replace(old, new));
        for options in [&[][..], &["--strict"]] {
            let (code, text) = output(&folder, &[&["--before", "before", "after"], options].concat());
            c.equal(&format!("{new} {options:?}"), &1, &code);
            c.has(&text, &[expected, "same values as kafka.env.example"]);
        }
    }

    // The real `.env` may not override the default, also if another project has the example of an `env_file`.
    let [old, new] = [cluster(), cluster().replace("/srv/kafka", "/mnt/kafka")];
    let folder =
        revisions(&[(".env.example", "DATA=/data")], &[("compose.yml", &old)], &[("compose.yml", &new)]);
    for side in ["before", "after"] {
        write_hosts(&folder.path().join(side).join("billing"), EnvFileKind::ServiceFile, |_, text| text);
    }
    c.has(&output(&folder, &["--before", "before", "after"]).1, &["[KL952]"]);
}

fn optional_file(c: &mut Complaints) {
    let compose = with_bad_default()
        .replace("    environment:", "    env_file: [{path: local.env, required: false}]\n    environment:");
    let folder = written(&[("compose.yml", &compose), ("local.env.example", "KAFKA_NUM_IO_THREADS=many")]);
    c.equal("the committed files", &"error", &severity(&folder, "KL220", &[]).as_str());
    c.equal("the example", &"none", &severity(&folder, "KL505", &[]).as_str());
}

fn placeholder_hosts(c: &mut Complaints) {
    let folder = scratch::new_folder();
    write_hosts(folder.path(), EnvFileKind::ServiceFile, |id, text| {
        let text = text.replace("10.7.0.", "10.7.x.");
        if id == 3 { text.replace(", '9093:9093'", "") } else { text }
    });
    c.equal("the ports stay known", &"warning", &severity(&folder, "KL240", &[]).as_str());
}

fn only_in_example(c: &mut Complaints) {
    let compose =
        "services:\n  kafka: {image: 'apache/kafka:4.1.0', env_file: kafka.env, network_mode: host}";
    let example = format!("KAFKA_PROCESS_ROLES=broker,controller\n{}", host_example(1));
    let files = [("compose.yml", compose), ("kafka.env.example", &example)];
    let (code, text) = output(&written(&files), &["--strict"]);
    c.equal("--strict", &1, &code);
    c.has(&text, &["error[KL903]", "kafka.env could not be read"]);
    c.lacks(&text, &["Skipped file"]);
    let same = revisions(&files, &[], &[]);
    c.equal("a comparison", &0, &output(&same, &["--before", "before", "after"]).0);
    c.equal(
        "a plan has no node to compare",
        &3,
        &output(&same, &["changes", "--before", "before", "after"]).0,
    );
}
