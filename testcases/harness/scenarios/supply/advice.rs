//! Follows each kind of advice for "not known" to the letter, and expects answers.

use std::fs;
use std::path::Path;

use libtest_mimic::Trial;

use super::{
    BOTH_REVISIONS, MACHINES, SERVICES, TERRAFORM, all, answers, edit, files, form, is_answered,
    private_image, report, save, two_revisions,
};
use crate::harness::invariants::pastes;
use crate::harness::support::{Complaints, case, child, needs, run, trial};

/// The files that give such advice, below `crates/checks/src`.
const GIVERS: &[&str] = &[
    "run/founding",
    "base/outcome.rs",
    "base/diagnostic/supply.rs",
    "base/wording/supply.rs",
    "rules/platform/kubernetes/bitnami/unread.rs",
    "rules/files/unread.rs",
    "rules/files/partly_seen/mod.rs",
    "rules/files/partly_seen/values.rs",
    "rules/files/partly_seen/saved_node.rs",
    "rules/files/partly_seen/set_aside.rs",
    "rules/address/controller_port_not_exposed/mod.rs",
    "rules/quorum/duplicate_node_id/alternatives.rs",
    "rules/quorum/duplicate_node_id/mod.rs",
    "rules/quorum/voters_differ/agreed.rs",
    "rules/sizes/message_size_mismatch/gaps.rs",
];

/// Sentences in those files that promise no answer.
const NO_PROMISE: [&str; 17] = [
    // They only explain.
    "Some checks were skipped.",
    "The settings that all pods share",
    "kubectl stops here",
    // No file has the answer, so they ask for a look at the running cluster.
    "Make sure that",
    "Format every node with the same id",
    "Find out which value is used",
    "Add --hints to see all findings",
    // They are about a saved state, which proves nothing.
    "Add the running cluster's limit to the files",
    "Apply the files, and save the state again",
    // They accept a gap, or are about a file that no answer waits for.
    "ignore this finding",
    "pass the file on the command line",
    "without Kafka clients",
    "Move its Kafka settings into a smaller file",
    "(or a copy with all values filled in) on the command line",
    "the folder that the link points to",
    // What to do depends on the message of the tool, or on the client's file.
    "Fix this problem if you can",
    "Set max.request.size in that file",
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

struct Way {
    /// A part of the advice.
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
        way("server.properties (with passwords masked)", || TERRAFORM.to_owned(), |at| saved(at, MACHINES)),
        way("Otherwise, copy", || private_image("compose"), |at| saved(at, SERVICES)),
        way("If the script that formats the node is elsewhere", without_format_commands, |at| {
            for host in SERVICES {
                edit(at, &format!("{host}/format.sh"), "true", "kafka-storage.sh format");
            }
            &[]
        }),
        way("fill in the placeholders in a copy for each node", only_template, |at| {
            let template = fs::read_to_string(at.join("templates/server.properties.j2")).unwrap();
            for (number, host) in [("1", "oak"), ("2", "elm"), ("3", "ash")] {
                let copy = template.replace("{{ number }}", number).replace("{{ inventory_hostname }}", host);
                run::write(at, format!("copies/{host}.properties"), copy);
            }
            // The next run asks for this.
            run::write(
                at,
                "copies/format.sh",
                "kafka-storage.sh format -t Mx4tG0nVQ7e2rWb9ZyHcuA -c \"$1\"\n",
            );
            &["copies"]
        }),
        way("each running node's meta.properties", without_format_commands, |at| {
            save(at, MACHINES);
            for host in SERVICES {
                fs::remove_file(at.join("kraftlint-nodes").join(host).join("server.properties")).unwrap();
            }
            &[]
        }),
        way("Add each node's --override settings", with_override, |at| {
            save(at, MACHINES);
            edit(at, "kraftlint-nodes/b7/server.properties", "node.id=7\n", "node.id=1\nnode.id=7\n");
            &[]
        }),
        way("run kraftlint on kraftlint-nodes alone", with_unknown_ports, |at| {
            save(at, MACHINES);
            &["kraftlint-nodes"]
        }),
        way("Write the value into the node's file", with_provider, |at| {
            edit(at, "kraftlint-nodes/b7/server.properties", "${env:LIMIT}", "6000000");
            &[]
        }),
        way("change it in the saved file, too", with_old_saved_file, |at| {
            edit(at, "kraftlint-nodes/b7/server.properties", "=5500000", "=6000000");
            &[]
        }),
    ]
}

fn with_dockerfile(at: &Path) -> &'static [&'static str] {
    run::write(at, "image/Dockerfile", "FROM apache/kafka:4.1.0\nENV KAFKA_PROCESS_ROLES=controller\n");
    configured(at, "[images]\n\"hub.example.com/bus\" = \"image/Dockerfile\"\n", &[])
}

fn of_values() -> Vec<Way> {
    vec![
        way("Set the variables in .env, or pass them with --env", || form("compose"), |_| &["--env", "id=7"])
            .hiding(&["id"]),
        way(
            "under [images] in kraftlint.toml",
            || private_image("compose"),
            |at| configured(at, "[images]\n\"hub.example.com/bus\" = \"apache\"\n", &[]),
        ),
        way("Map the image to its Dockerfile under [images]", || private_image("compose"), with_dockerfile),
        way(
            "If you have the image's Dockerfile",
            || private_image("compose").replace("KAFKA_PROCESS_ROLES: \"controller\"", "TZ: UTC"),
            with_dockerfile,
        ),
        way(
            "a plain number there",
            || form("compose").replace("=5000000", "={{ size }}"),
            |at| edited(at, "producer.properties", "{{ size }}", "5000000"),
        ),
        way(
            "use one of its groups",
            || PLAY_FOR_VARIABLE.to_owned(),
            |at| edited(at, "site.yml", "group", "group | default('trees')"),
        ),
        way("Run only one replica", with_copies, |at| edited(at, "compose.yml", "${COPIES}", "1")),
        way("before you scale it up", with_spare, |at| edited(at, "compose.yml", "${SPARE:-7}", "8")),
        way("Set it in the resource", without_limit_in_resource, |at| {
            edited(at, "kafka.yaml", "num.io.threads=8", "message.max.bytes=6000000")
        }),
        way("Use the host names from the controllers' listeners", with_other_name, |at| {
            edited(at, "b7/server.properties", "alias.example.net", "c0.example.net")
        }),
        way(
            "Save your `helm install` command",
            || form("bitnami").replace(BITNAMI_VERSION, ""),
            |at| edited(at, "install.sh", "-f ", &format!("{BITNAMI_VERSION}-f ")),
        ),
    ]
}

/// All values are known, but something that was not used may change them.
fn of_unused_things() -> Vec<Way> {
    vec![
        way("If this file is unused", with_unused_broker, |_| &["--exclude", "b8.properties"]),
        way("If no node uses the file", with_unread_settings, |_| &["--exclude", "Vagrantfile"]),
        way("Add --render to check the overlay", with_overlay, |_| &["--render"]),
        way("To check that value", with_exported_id, |_| &["--env", "ID=7"]),
        way("If the producer writes to this cluster, lower its limit", with_other_producer, |at| {
            edited(at, "send.py", "9000000", "4000000")
        }),
        way("If the messages do not compress that well", with_compression, |at| {
            edited(at, "send.py", "9000000", "4000000")
        }),
        way("If producers write to this topic or broker, raise it", with_other_topic, |at| {
            edited(at, "topics.tf", "2000000", "6000000")
        }),
        way("Use the same address in both places", with_other_interface, |at| {
            edited(at, "c0/server.properties", "admin.example.net", "")
        }),
        way("Use the node's own address in the voter list", with_moved_host, |at| {
            edited(at, "c2/server.properties", "c9.example.org", "c2.example.net")
        }),
    ]
}

/// The first run leaves out `more/`, as if it were elsewhere.
fn of_other_files() -> Vec<Way> {
    vec![
        way("pass the files of all nodes to kraftlint in one run", || moved("properties", &["c2/"]), |_| &[]),
        way("run kraftlint on a folder that contains all three", without_playbook, |at| {
            fs::rename(at.join("more/site.yml"), at.join("site.yml")).unwrap();
            &[]
        }),
        way(
            "If some of its values files are elsewhere",
            || moved("bitnami", &["values.yaml"]),
            |at| {
                fs::rename(at.join("more/values.yaml"), at.join("values.yaml")).unwrap();
                &[]
            },
        ),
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
                "Pass the base compose file and this file with -f",
                || form("compose"),
                |_| &["-f", "bus/compose.yml", "-f", "tuning/compose.big.yml"],
            )
        },
        way("Add the missing file", with_missing_file, |at| {
            fs::rename(at.join("more/b7.properties"), at.join("b7.properties")).unwrap();
            &[]
        }),
        way("If another compose file has it", with_image_elsewhere, |_| {
            &["-f", "compose.yml", "-f", "more/images.yml"]
        }),
        way("together with its Kafka resource", with_lone_pools, |_| &[]),
        way("add a [[project]] with `files` and `env_files`", with_env_file, |at| {
            configured(at, "[[project]]\nfiles = [\"compose.yml\"]\nenv_files = [\"env/elm1.env\"]\n", &[])
        }),
        way("If the cluster has data, keep its cluster id and node ids", with_dotenv_example, |at| {
            fs::copy(at.join(".env.example"), at.join(".env")).unwrap();
            &[]
        }),
        way("--render, which runs `helm template`", || form("manifests") + CHART, |_| &["--render"]),
        way("--render, which runs `kustomize build`", with_overlay, |_| &["--render"]),
        way("run `helm template CHART -f VALUES | kraftlint -`", with_release, |at| {
            let helm = child::command("helm")
                .args(["template", "./bus", "-f", "live.yaml"])
                .current_dir(at)
                .output();
            run::write(at, "piped/output.yaml", helm.unwrap().stdout);
            &["piped/output.yaml"]
        }),
        Way {
            prepare: edit_after_saving,
            ..way("say so in a comment", two_revisions, |at| {
                edit(at, "new/kraftlint-nodes/b7/server.properties", "node.id", "# Still current.\nnode.id");
                BOTH_REVISIONS
            })
        },
    ]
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
    if ["helm template", "--render"].iter().any(|sign| way.advice.contains(sign)) {
        needs::renderers();
    }
    let folder = files(&format!("advice-{number}"), &(way.files)(), way.hidden);
    let before = report(&folder, (way.prepare)(&folder));
    let helps = answers(&before).chain(all(&before, "unread")).filter_map(|one| one["help"].as_str());
    c.has(&Vec::from_iter(helps).join("\n"), &[way.advice]);

    let args = (way.follow)(&folder);
    is_answered(&report(&folder, args), c);
}

/// A new kind of advice needs a new [`Way`].
fn each_is_followed(c: &mut Complaints) {
    let known = Vec::from_iter(ways().iter().map(|way| way.advice).chain(NO_PROMISE).chain(pastes::ADVICE));
    let mut sentences = Vec::new();
    for giver in GIVERS.iter().map(|giver| case::root().join("crates/checks/src").join(giver)) {
        let inside = fs::read_dir(&giver).into_iter().flatten().map(|entry| entry.unwrap().path());
        for file in inside.chain([giver.clone()]).filter(|file| file.is_file()) {
            sentences.extend(sentences_in(&fs::read_to_string(file).unwrap()));
        }
    }

    c.check(sentences.len() > 30, || format!("only {} sentences were found", sentences.len()));
    for sentence in sentences {
        c.check(known.iter().any(|part| sentence.contains(part)), || format!("no test follows {sentence:?}"));
    }
}

/// The strings in Rust code that begin or end like a sentence. A message does neither.
fn sentences_in(code: &str) -> Vec<String> {
    let lines = Vec::from_iter(code.lines().map(str::trim).filter(|line| !line.starts_with("//")));
    let code = lines.join("\n").replace("\\\n", "");
    let is_sentence = |text: &&str| {
        let begins = text.starts_with(char::is_uppercase) && !text.starts_with("ZooKeeper");
        text.split(' ').count() > 2 && (begins || text.ends_with('.'))
    };
    code.split('"').skip(1).step_by(2).filter(is_sentence).map(str::to_owned).collect()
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

fn with_provider() -> String {
    let provider = "config.providers=env\n\
                    config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider";
    as_saved().replace("«limit»", &format!("${{env:LIMIT}}\n{provider}"))
}

fn with_old_saved_file() -> String {
    let all = form("properties");
    let broker = all.split("=== ").find(|file| file.starts_with("b7/server.properties")).unwrap();
    format!("{all}=== kraftlint-nodes/{}", broker.replace("«limit»", "5500000"))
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

fn without_playbook() -> String {
    moved("ansible", &["site.yml"])
        .replace("=== templates/", "=== templates/kafka-")
        .replace("src: ", "src: kafka-")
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

fn with_dotenv_example() -> String {
    form("compose").replace("«id»", "${ID}") + "=== .env.example\nID=7\n"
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
