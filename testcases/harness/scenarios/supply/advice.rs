//! Performs the action of each kind of gap to the letter, and expects that its entry is gone and all checks have answers.

use std::fs;
use std::path::Path;

use libtest_mimic::Trial;

use super::{
    BOTH_REVISIONS, MACHINES, SERVICES, TERRAFORM, edit, files, form, is_answered, private_image, report,
    save, two_revisions,
};
use crate::harness::invariants::pastes;
use crate::harness::support::{Complaints, case, child, needs, run, trial};

/// The only file that words an action.
const WORDING: &str = "crates/checks/src/base/diagnostic/gap/wording.rs";

/// Sentences in that file that promise no answer.
const NO_PROMISE: [&str; 13] = [
    // They only explain.
    "Kafka ignores cluster.id",
    // No file has the answer, so they ask for a look at the running cluster.
    "Make sure that",
    // They are about a saved state, which proves nothing.
    "Add the running cluster's limit to the files",
    "Apply the files, and save the state again",
    // What to do depends on the message of the tool, a chart repository, or what else configures the client.
    "Set max.request.size in this file",
    "Correct this, and run again",
    "helm dependency build",
    // They repeat an action that is followed for further files or names.
    "Do the same in the other folders",
    "Check each of the other files",
    "Each other cluster needs its own folder",
    "Add these files, or correct the paths",
    "Add that file, or correct the path",
    "Set the variables in .env, or pass them with --env",
];

const CHART: &str = "=== Chart.yaml\napiVersion: v2\nname: bus\nversion: 1.0.0\n";
const BITNAMI_VERSION: &str = "--version 31.0.0 ";

const PLAY_FOR_VARIABLE: &str = "
=== hosts.ini
[trees]
oak number=1
elm number=2
ash number=3
=== site.yml
- hosts: \"{{ group }}\"
  tasks:
    - template: src=server.properties.j2 dest=/opt/kafka/config/server.properties
    - command: kafka-storage.sh format -g -t Mx4tG0nVQ7e2rWb9ZyHcuA -c /opt/kafka/config/server.properties
=== templates/server.properties.j2
process.roles=broker,controller
node.id={{ number }}
controller.quorum.voters=1@oak:9093,2@elm:9093,3@ash:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://{{ inventory_hostname }}:9092
";

const STRIMZI_WITH_ZOOKEEPER: &str = "
=== kafka.yaml
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  kafka:
    version: 3.7.0
    replicas: 3
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    storage: {type: persistent-claim, size: 9Gi}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 1Gi}}
";

struct Way {
    /// A part of the entry.
    advice: &'static str,
    files: fn() -> String,
    hidden: &'static [&'static str],
    /// Adds to the files, and returns the arguments for the first run.
    prepare: fn(&Path) -> &'static [&'static str],
    /// Does what it says, and returns the arguments for the next run.
    follow: fn(&Path) -> &'static [&'static str],
}

const fn way(
    advice: &'static str,
    files: fn() -> String,
    follow: fn(&Path) -> &'static [&'static str],
) -> Way {
    Way { advice, files, hidden: &[], prepare: |_| &["--exclude", "more"], follow }
}

impl Way {
    const fn hiding(self, hidden: &'static [&'static str]) -> Way {
        Way { hidden, ..self }
    }
}

fn ways() -> Vec<Way> {
    [of_saved_files(), of_values(), of_unused_things(), of_other_files()].into_iter().flatten().collect()
}

fn of_saved_files() -> Vec<Way> {
    vec![
        way("If it does, copy server.properties", || TERRAFORM.to_owned(), |at| saved(at, MACHINES)),
        way(
            "If Kafka is running, copy server.properties and meta.properties from each node to a folder with its \
             name, such as kraftlint-nodes/c0/",
            || private_image("compose"),
            |at| saved(at, SERVICES),
        ),
        way("a command or script may change the settings", with_start_script, |at| saved(at, SERVICES)),
        way("a file inside the image", with_file_in_image, |at| saved(at, SERVICES)),
        way("which Kafka settings each host gets", only_inventory, |at| saved(at, MACHINES)),
        way(
            "which settings the operator gives the nodes",
            || STRIMZI_WITH_ZOOKEEPER.to_owned(),
            |at| {
                save(at, MACHINES);
                &["kraftlint-nodes"]
            },
        ),
        way("Put each node's format command into a script", without_format_commands, |at| {
            let line = |host| {
                format!("kafka-storage.sh format -t {} -c {host}/server.properties\n", super::CLUSTER_ID)
            };
            run::write(at, "format.sh", SERVICES.map(line).concat());
            &[]
        }),
        way("In a new folder filled/", only_template, |at| {
            let template = fs::read_to_string(at.join("templates/server.properties.j2")).unwrap();
            for (number, host) in [("1", "oak"), ("2", "elm"), ("3", "ash")] {
                let copy = template.replace("{{ number }}", number).replace("{{ inventory_hostname }}", host);
                run::write(at, format!("filled/{host}.properties"), copy);
            }
            // The next run asks for this.
            run::write(
                at,
                "filled/format.sh",
                "kafka-storage.sh format -t Mx4tG0nVQ7e2rWb9ZyHcuA -c \"$1\"\n",
            );
            &["filled"]
        }),
        way("If Kafka is running, copy meta.properties", with_computed_cluster_id, |at| {
            save(at, MACHINES);
            for host in SERVICES {
                fs::remove_file(at.join("kraftlint-nodes").join(host).join("server.properties")).unwrap();
            }
            &[]
        }),
        way("Each copy needs its node's --override settings", with_override, |at| {
            save(at, MACHINES);
            edit(at, "kraftlint-nodes/b7/server.properties", "node.id=7\n", "node.id=1\nnode.id=7\n");
            &[]
        }),
        way("check them with `kraftlint kraftlint-nodes`", with_unknown_ports, |at| {
            save(at, MACHINES);
            &["kraftlint-nodes"]
        }),
        Way {
            prepare: |at| saved(at, MACHINES),
            ..way("Run kraftlint on the folder kraftlint-nodes alone", with_own_provider, |_| {
                &["kraftlint-nodes"]
            })
        },
        way("Write the value into the node's file", with_provider, |at| {
            edit(at, "kraftlint-nodes/b7/server.properties", "${env:LIMIT}", "6000000");
            &[]
        }),
    ]
}

fn of_values() -> Vec<Way> {
    vec![
        way("Run again with `--env id=VALUE`", || form("compose"), |_| &["--env", "id=7"]).hiding(&["id"]),
        way("Run again with `--env STAGE=VALUE`", with_variable_env_file, |_| &["--env", "STAGE=live"]),
        way("Set them in the .env file next to the compose file", with_many_variables, |at| {
            run::write(at, ".env", "ID=7\nLIMIT=6000000\nRACK=a\nTHREADS=8\n");
            &[]
        }),
        way(
            "If image/Dockerfile builds it, add this line at the top of ./kraftlint.toml: \
             images.\"hub.example.com/bus\" = \"image/Dockerfile\"",
            || private_image("compose") + "=== image/Dockerfile\nFROM apache/kafka:4.1.0\n",
            |at| configured(at, "images.\"hub.example.com/bus\" = \"image/Dockerfile\"\n", &[]),
        ),
        way(
            "Write its number of bytes there",
            || form("compose").replace("=5000000", "={{ size }}"),
            |at| edited(at, "producer.properties", "{{ size }}", "5000000"),
        ),
        way(
            "use one of its groups",
            || PLAY_FOR_VARIABLE.to_owned(),
            |at| edited(at, "site.yml", "group", "group | default('trees')"),
        ),
        way("Run only one replica", with_copies, |at| edited(at, "compose.yml", "${COPIES}", "1")),
        way(
            "Set replicas to the number that you actually run",
            || with_copies().replace("${COPIES}", "0"),
            |at| edited(at, "compose.yml", "replicas: 0", "replicas: 1"),
        ),
        way("before you scale it up", with_spare, |at| edited(at, "compose.yml", "${SPARE:-7}", "8")),
        way("Set it in the resource", without_limit_in_resource, |at| {
            edited(at, "kafka.yaml", "num.io.threads=8", "message.max.bytes=6000000")
        }),
        way("Use the same host name in the quorum settings", with_other_name, |at| {
            edited(at, "b7/server.properties", "alias.example.net", "c0.example.net")
        }),
        way(
            "Save this line as install.sh",
            || moved("bitnami", &["install.sh"]),
            |at| {
                fs::rename(at.join("more/install.sh"), at.join("install.sh")).unwrap();
                &[]
            },
        ),
        way("Spell it the same way on every node", with_two_spellings, |at| {
            edited(at, "b7/format.sh", "HcuB", "HcuA")
        }),
        way("Move this limit from the broker to the producer", with_limit_on_broker, |at| {
            edit(at, "b7/server.properties", "max.request.size=5000000\n", "");
            edited(at, "send.py", "**options", "max_request_size=5000000, **options")
        }),
        way(
            "Add the exact chart version there",
            || form("bitnami").replace(BITNAMI_VERSION, ""),
            |at| edited(at, "install.sh", "-f ", &format!("{BITNAMI_VERSION}-f ")),
        ),
    ]
}

/// All values are known, but something that was not used may change them.
fn of_unused_things() -> Vec<Way> {
    vec![
        way("If this file is unused, run again with `--exclude b8.properties`", with_unused_broker, |_| {
            &["--exclude", "b8.properties"]
        }),
        way(
            "If it plays no part in deploying Kafka, run again with `--exclude Vagrantfile`",
            with_unread_settings,
            |_| &["--exclude", "Vagrantfile"],
        ),
        way("If a node uses it, check it with `kraftlint . c2/server.properties.bak`", with_backup, |_| {
            &[".", "c2/server.properties.bak"]
        }),
        way("Name the file on the command line", with_other_text, |at| {
            edit(at, "b7/broker.txt", "For the broker\n", "");
            &[".", "b7/broker.txt"]
        }),
        way("Skip the files and folders without Kafka clients", with_large_source, |_| &["--exclude", "gen"]),
        way("To check that value", with_exported_id, |_| &["--env", "ID=7"]),
        way("If it does, set its limit to at most 6000000 bytes", with_other_producer, |at| {
            edited(at, "send.py", "9000000", "6000000")
        }),
        way("If they may not, set its limit to at most 6000000 bytes", with_compression, |at| {
            edited(at, "send.py", "9000000", "6000000")
        }),
        way(
            "If producers write to this topic or broker, set the limit to at least 5000000 bytes",
            with_other_topic,
            |at| edited(at, "topics.tf", "2000000", "5000000"),
        ),
        way(
            "If the producer writes to such a topic, raise that limit to at least 5000000 bytes",
            with_small_topic,
            |at| edited(at, "topics.sh", "2000000", "5000000"),
        ),
        way("in that controller's listener", with_other_interface, |at| {
            edited(at, "c0/server.properties", "admin.example.net", "c0.example.net")
        }),
        way("at an address that is not known to be its own", with_moved_host, |at| {
            edited(at, "c2/server.properties", "c9.example.org", "c2.example.net")
        }),
    ]
}

/// The first run leaves out `more/`, as if it were elsewhere.
fn of_other_files() -> Vec<Way> {
    vec![
        way("Add the folder that has the other nodes", || moved("properties", &["c2/"]), |_| &[]),
        Way {
            prepare: include_from_other_work_tree,
            ..way("a folder that contains both files", || form("compose"), |_| &[])
        },
        Way {
            prepare: add_many_overlays,
            ..way(
                "one combination of compose files at a time",
                || form("compose"),
                |_| &["-f", "compose.yml", "-f", "compose.site1.yml"],
            )
        },
        Way {
            prepare: add_distant_overlay,
            ..way(
                "Name both files: run again with `-f BASE_FILE -f tuning/compose.big.yml`",
                || form("compose"),
                |_| &["-f", "bus/compose.yml", "-f", "tuning/compose.big.yml"],
            )
        },
        way("Add b7.properties, or correct the path", with_missing_file, |at| {
            fs::rename(at.join("more/b7.properties"), at.join("b7.properties")).unwrap();
            &[]
        }),
        way("`-f BASE_FILE -f compose.yml`", with_image_elsewhere, |_| {
            &["-f", "more/images.yml", "-f", "compose.yml"]
        }),
        way("together with its Kafka resource", with_lone_pools, |_| &[]),
        way("If you start Compose with it, run again with `--env-file env/elm1.env`", with_env_file, |_| {
            &["--env-file", "env/elm1.env"]
        }),
        way("Copy .env.example to .env, and fill in your values", with_missing_dotenv, |at| {
            run::write(at, ".env", "KAFKA_NODE_ID=7\n");
            &[]
        }),
        way(
            "this Helm chart was not rendered, so its final manifests were not checked. help: Run again with `--render`",
            || form("manifests") + CHART,
            |_| &["--render"],
        ),
        way("Run again with `--render`", with_overlay, |_| &["--render"]),
        way("Render them with your chart", with_release, rendered),
        way("Render it with the chart and the values", with_installation, rendered),
        Way {
            prepare: edit_after_saving,
            ..way("say so in a comment", two_revisions, |at| {
                edit(at, "new/kraftlint-nodes/b7/server.properties", "node.id", "# Still current.\nnode.id");
                BOTH_REVISIONS
            })
        },
    ]
}

fn rendered(folder: &Path) -> &'static [&'static str] {
    let helm =
        child::command("helm").args(["template", "./bus", "-f", "live.yaml"]).current_dir(folder).output();
    run::write(folder, "piped/output.yaml", helm.unwrap().stdout);
    &["piped/output.yaml"]
}

/// Nothing above the top of a work tree is read.
fn include_from_other_work_tree(folder: &Path) -> &'static [&'static str] {
    fs::rename(folder.join("compose.yml"), folder.join("kafka.yml")).unwrap();
    run::write(
        folder,
        "prod/compose.yml",
        "include: [../kafka.yml]\nservices:\n  web: {image: 'nginx:1.27'}\n",
    );
    fs::create_dir(folder.join("prod/.git")).unwrap();
    &["prod"]
}

/// The large base is read again for each of them, which is beyond the budget of a run.
fn add_many_overlays(folder: &Path) -> &'static [&'static str] {
    edit(folder, "compose.yml", "services:", &format!("#{}\nservices:", "-".repeat(400_000)));
    for number in 1..=30 {
        let overlay = format!("services: {{b7: {{environment: {{KAFKA_NUM_PARTITIONS: {number}}}}}}}\n");
        run::write(folder, format!("compose.site{number}.yml"), overlay);
    }
    &[]
}

/// Nothing says that the overlay is for the project in the folder beside it.
fn add_distant_overlay(folder: &Path) -> &'static [&'static str] {
    fs::create_dir(folder.join("bus")).unwrap();
    fs::rename(folder.join("compose.yml"), folder.join("bus/compose.yml")).unwrap();
    run::write(
        folder,
        "tuning/compose.big.yml",
        "services: {b7: {environment: {KAFKA_NUM_IO_THREADS: 16}}}\n",
    );
    &[]
}

fn edit_after_saving(folder: &Path) -> &'static [&'static str] {
    save(&folder.join("old"), MACHINES);
    save(&folder.join("new"), MACHINES);
    edit(folder, "new/main.tf", "local.voters", "var.voters");
    BOTH_REVISIONS
}

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = vec![trial("supply::each advice is followed", each_is_followed)];
    for (number, way) in ways().into_iter().enumerate() {
        trials.push(trial(format!("supply::{}", way.advice), move |c| follow(number, &way, c)));
    }
    trials
}

fn follow(number: usize, way: &Way, c: &mut Complaints) {
    if ["helm template", "--render", "Render "].iter().any(|sign| way.advice.contains(sign)) {
        needs::renderers();
    }
    let folder = files(&format!("advice-{number}"), &(way.files)(), way.hidden);
    c.has(&printed(&folder, (way.prepare)(&folder)), &[way.advice]);

    let args = (way.follow)(&folder);
    c.lacks(&printed(&folder, args), &["help:", "Incomplete"]);
    is_answered(&report(&folder, args), c);
}

/// The summary of a run, in one line.
fn printed(folder: &Path, args: &[&str]) -> String {
    let ran = run::run(folder, &[args, &["--ignore", "KL310"]].concat());
    Vec::from_iter(ran.err.split_whitespace()).join(" ")
}

/// A new action needs a new [`Way`].
fn each_is_followed(c: &mut Complaints) {
    let known = Vec::from_iter(ways().iter().map(|way| way.advice).chain(NO_PROMISE).chain(pastes::ADVICE));
    let actions = actions_in(&fs::read_to_string(case::root().join(WORDING)).unwrap());

    c.check(actions.len() > 30, || format!("only {} actions were found", actions.len()));
    for action in actions {
        // What follows the first `{` is filled in.
        let start = action.split('{').next().unwrap();
        let is_followed = known.iter().any(|part| action.contains(part) || part.starts_with(start));
        c.check(is_followed, || format!("no test follows {action:?}"));
    }
}

/// The strings in Rust code that begin like a sentence. Titles and the sentences that follow them do not.
fn actions_in(code: &str) -> Vec<String> {
    let lines = Vec::from_iter(code.lines().map(str::trim).filter(|line| !line.starts_with("//")));
    let code = lines.join("\n").replace("\\\n", "");
    let is_action = |text: &&str| text.split(' ').count() > 2 && text.starts_with(char::is_uppercase);
    code.split('"').skip(1).step_by(2).map(str::trim_start).filter(is_action).map(str::to_owned).collect()
}

fn saved(folder: &Path, hosts: super::Hosts) -> &'static [&'static str] {
    save(folder, hosts);
    &[]
}

fn edited(folder: &Path, file: &str, old: &str, new: &str) -> &'static [&'static str] {
    edit(folder, file, old, new);
    &[]
}

fn configured(folder: &Path, settings: &str, args: &'static [&'static str]) -> &'static [&'static str] {
    run::write(folder, "kraftlint.toml", settings);
    args
}

fn moved(name: &str, files: &[&str]) -> String {
    files
        .iter()
        .fold(form(name), |text, file| text.replace(&format!("=== {file}"), &format!("=== more/{file}")))
}

fn with_unread_settings() -> String {
    form("properties")
        + "=== Vagrantfile\nsettings = <<-END\nprocess.roles=broker\nnode.id=#{number}\ncontroller.listener.names=QUORUM\nEND\n"
}

fn only_template() -> String {
    format!("\n=== {}", PLAY_FOR_VARIABLE.rsplit("=== ").next().unwrap())
}

fn without_format_commands() -> String {
    form("properties").replace("kafka-storage.sh format", "true")
}

fn with_override() -> String {
    form("properties").replace("node.id=«id»", "node.id=1")
        + "=== b7/start.sh\nkafka-server-start.sh server.properties --override node.id=$(cat /etc/id)\n"
}

fn with_unknown_ports() -> String {
    let on_machines = SERVICES.iter().fold(form("docker-run"), |text, name| {
        text.replace(&format!("{name}:909"), &format!("{name}.example.net:909"))
    });
    on_machines.replace("--network bus", "-p \"$(cat /etc/ports)\"")
}

/// The form `properties` as the saved files of a cluster of which nothing else is known.
fn as_saved() -> String {
    let mut text = without_format_commands() + TERRAFORM;
    for (host, id) in SERVICES.into_iter().zip([0, 1, 2, 7]) {
        text += &format!(
            "=== {host}/meta.properties\nversion=1\nnode.id={id}\ncluster.id={}\n",
            super::CLUSTER_ID
        );
        text = text.replace(&format!("=== {host}/"), &format!("=== kraftlint-nodes/{host}/"));
    }
    text
}

const LIMIT_FROM_PROVIDER: &str = "${env:LIMIT}\nconfig.providers=env\n\
    config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider";

fn with_provider() -> String {
    as_saved().replace("«limit»", LIMIT_FROM_PROVIDER)
}

fn with_own_provider() -> String {
    form("properties").replace("«limit»", LIMIT_FROM_PROVIDER)
}

fn with_spare() -> String {
    let spare = "  b8:\n    extends: b7\n    scale: 0\n    environment:\n      KAFKA_NODE_ID: ${SPARE:-7}\n      \
                 KAFKA_LISTENERS: DATA://b8:9092\n";
    form("compose").replace("  b7:\n", &format!("{spare}  b7:\n"))
}

fn with_unused_broker() -> String {
    form("compose")
        + "=== b8.properties\nprocess.roles=broker\nnode.id=8\ncontroller.quorum.voters=0@c0:9093,1@c1:9093,2@c2:9093\n\
           controller.listener.names=QUORUM\nlistener.security.protocol.map=QUORUM:PLAINTEXT,DATA:PLAINTEXT\n\
           listeners=DATA://b8:9092\ninter.broker.listener.name=DATA\nmessage.max.bytes=«limit»\n"
}

fn with_copies() -> String {
    form("compose").replace("  b7:\n", "  b7:\n    deploy:\n      replicas: ${COPIES}\n")
}

fn without_limit_in_resource() -> String {
    form("confluent-operator").replace("message.max.bytes=«limit»", "num.io.threads=8")
}

fn with_other_name() -> String {
    let mut text = form("properties").replace("quorum.voters", "quorum.bootstrap.servers");
    text = text
        .replace("0@c0.example.net:9093,1@c1.example.net:9093,«voter»@c2.example.net", "alias.example.net");
    for host in ["c0", "c1", "c2"] {
        text = text.replacen("QUORUM://:", &format!("QUORUM://{host}.example.net:"), 1);
    }
    text = text.replace("0@c0", "c0").replace("1@c1", "c1").replace("2@c2", "c2");
    text.replace(" -c ", " -N -c ").replacen(" -N ", " --standalone ", 1)
        + "=== kraftlint.toml\none-cluster = true\n"
}

fn with_lone_pools() -> String {
    form("strimzi").replace("=== kafka.yaml", "=== more/kafka.yaml").replacen("---\n", "=== pools.yaml\n", 1)
}

fn with_missing_file() -> String {
    let mount = "  b7:\n    volumes: ['./b7.properties:/mnt/shared/config/server.properties']\n";
    form("compose").replace("  b7:\n", mount) + "=== more/b7.properties\nnum.partitions=3\n"
}

fn with_image_elsewhere() -> String {
    let compose = form("compose");
    let image = compose.lines().find(|line| line.contains("image: apache/kafka")).unwrap();
    let services = SERVICES.map(|name| format!("  {name}:\n{image}\n")).concat();
    format!("{}=== more/images.yml\nservices:\n{services}", compose.replace(&format!("{image}\n"), ""))
}

fn with_env_file() -> String {
    form("compose").replace("«id»", "${ID:-8}") + "=== env/elm1.env\nID=7\n"
}

fn with_missing_dotenv() -> String {
    let without_id = form("compose").replace("      KAFKA_NODE_ID: \"«id»\"\n", "");
    without_id.replace("  b7:\n", "  b7:\n    env_file: .env\n") + "=== .env.example\nTZ=UTC\n"
}

fn with_two_spellings() -> String {
    form("properties").replace("«cluster»", "Mx4tG0nVQ7e2rWb9ZyHcuB")
}

fn with_limit_on_broker() -> String {
    let all = form("properties").replace("node.id=«id»\n", "node.id=«id»\nmax.request.size=5000000\n");
    let (nodes, _) = all.split_once("=== producer.properties").unwrap();
    format!(
        "{nodes}=== send.py\nfrom kafka import KafkaProducer\nKafkaProducer(bootstrap_servers='b7.example.net:9092', **options)\n"
    )
}

fn with_backup() -> String {
    form("properties").replace("=== c2/server.properties", "=== c2/server.properties.bak")
}

fn with_other_text() -> String {
    form("properties").replace("=== b7/server.properties\n", "=== b7/broker.txt\nFor the broker\n")
}

fn with_large_source() -> String {
    let padding = "# generated\n".repeat(20_000);
    form("compose") + "=== gen/api.py\nKafkaProducer(bootstrap_servers='b7:9092')\n" + &padding
}

fn with_many_variables() -> String {
    let more = "${ID}\n      KAFKA_BROKER_RACK: ${RACK}\n      KAFKA_NUM_IO_THREADS: ${THREADS}";
    form("compose").replace("\"«id»\"", more).replace("«limit»", "${LIMIT}")
}

fn with_variable_env_file() -> String {
    form("compose").replace("  b7:\n", "  b7:\n    env_file: ${STAGE}.env\n") + "=== live.env\nTZ=UTC\n"
}

fn with_start_script() -> String {
    let command = "  b7:\n    command: sh -c 'source /opt/site/env.sh; /etc/kafka/docker/run'\n";
    form("compose").replace("  b7:\n", command)
}

fn with_file_in_image() -> String {
    let command = "  b7:\n    command: /opt/kafka/bin/kafka-server-start.sh /opt/site/server.properties\n";
    form("compose").replace("  b7:\n", command)
}

fn with_computed_cluster_id() -> String {
    form("properties").replace(super::CLUSTER_ID, "$(cat /etc/id)").replace("«cluster»", "$(cat /etc/id)")
}

fn only_inventory() -> String {
    "\n=== inventory/live\n[kafka]\nc0.example.net\nc1.example.net\nc2.example.net\nb7.example.net\n"
        .to_owned()
}

fn with_installation() -> String {
    with_release() + "=== install.sh\nhelm install bus acme/kafka -f live.yaml\n"
}

fn with_exported_id() -> String {
    form("compose").replace("«id»", "${ID:-8}") + "=== up.sh\nID=$1 docker compose up -d\n"
}

fn with_compression() -> String {
    form("compose") + "=== send.py\nKafkaProducer(compression_type='gzip', max_request_size=9000000)\n"
}

fn with_other_producer() -> String {
    form("properties")
        + "=== send.py\nfrom kafka import KafkaProducer\nKafkaProducer(bootstrap_servers='far.example.org:9092', max_request_size=9000000)\n"
}

fn with_small_topic() -> String {
    form("compose")
        + "=== send.py\nKafkaProducer(max_request_size=5000000)\n=== topics.sh\n\
           kafka-topics.sh --bootstrap-server b7:9092 --create --topic scans\n\
           kafka-topics.sh --bootstrap-server b7:9092 --create --topic icons --config max.message.bytes=2000000\n"
}

fn with_other_topic() -> String {
    form("compose")
        + "=== topics.tf\nresource \"kafka_topic\" \"scans\" {\n  config = { \"max.message.bytes\" = \"2000000\" }\n}\n"
}

fn with_other_interface() -> String {
    form("properties").replacen("QUORUM://:", "QUORUM://admin.example.net:", 1)
}

/// In the same domain, the other name would be a finding.
fn with_moved_host() -> String {
    let at = |text: String, host| text.replacen("QUORUM://:", &format!("QUORUM://{host}:"), 1);
    ["c0.example.net", "c1.example.net", "c9.example.org"].into_iter().fold(form("properties"), at)
}

fn with_overlay() -> String {
    let patch = "patches:\n  - target: {kind: StatefulSet}\n    patch: |\n      - {op: add, path: /spec/minReadySeconds, value: 5}\n";
    form("manifests") + "=== kustomization.yaml\nresources: [templates/kafka.yaml]\n" + patch
}

fn with_release() -> String {
    let chart = (form("manifests") + CHART)
        .replace("=== templates/", "=== bus/templates/")
        .replace("=== Chart", "=== bus/Chart");
    chart + "=== live.yaml\nkafka:\n  controller:\n    replicaCount: 3\n"
}
