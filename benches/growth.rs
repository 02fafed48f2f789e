//! Does the cost grow linearly with the input? Writes nodes in arrangements that tempt a program to compare
//! each with each, in two sizes: small, and ten times as large.
//!
//! Only the growth matters, so the nodes have as few settings as possible. To add an arrangement, write one
//! function and one line in [`ALL`].

use std::collections::HashSet;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

/// Writes the given number of nodes.
pub(crate) type Write = fn(&mut Folder, usize) -> io::Result<()>;

/// What the nodes have in common, and the function that writes them.
pub(crate) const ALL: [(&str, Write); 27] = [
    ("sites of 3 hosts, same addresses", same_addresses),
    ("same host name, voter alone", same_name),
    ("same host name, voters missing", same_name_open),
    ("same id, one flat folder", same_id),
    ("one cluster, 3 voters", one_cluster),
    ("one cluster, 3 absent voters", voters_elsewhere),
    ("each node a voter", all_voters),
    ("deep folders", deep),
    ("localhost, own ports", localhost),
    ("one compose file", one_file),
    ("one compose file, one port", one_port),
    ("one network, own names", one_network),
    ("one network, same name", one_network_same_name),
    ("a client for each node", clients),
    ("clients of one broker", clients_of_one),
    ("a script for each node", scripts),
    ("a formatted disk for each node", metas),
    ("a program beside each node", programs),
    ("a pod and a Service for each node", pods),
    ("pods and Services in one folder", pods_together),
    ("pods in one file, own namespaces", pods_in_one_file),
    ("StatefulSets of 3 pods", stateful_sets),
    ("variables of one pod", variables_of_a_pod),
    ("topics and clients of Strimzi", strimzi),
    ("a Spring application for each node", springs),
    ("applications beside other containers", springs_with_databases),
    ("a tool in each node's container", tools),
];

/// A folder that is being filled.
pub(crate) struct Folder {
    path: PathBuf,
    made: HashSet<PathBuf>,
}

impl Folder {
    /// An empty folder; replaces an existing one.
    pub(crate) fn new(path: &Path) -> io::Result<Folder> {
        match fs::remove_dir_all(path) {
            Err(e) if e.kind() != io::ErrorKind::NotFound => return Err(e),
            _ => {}
        }
        fs::create_dir_all(path)?;
        Ok(Folder { path: path.to_owned(), made: HashSet::new() })
    }

    pub(crate) fn write(&mut self, name: &str, text: &str) -> io::Result<()> {
        let path = self.path.join(name);
        if let Some(parent) = path.parent().filter(|p| !self.made.contains(*p)) {
            fs::create_dir_all(parent)?;
            self.made.insert(parent.to_owned());
        }
        fs::write(path, text)
    }
}

/// The property file of one node, at `host`.
fn node(id: usize, host: &str, voters: &str) -> String {
    format!(
        "process.roles=broker,controller\nnode.id={id}\ncontroller.quorum.voters={voters}\n\
         controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\n\
         advertised.listeners=PLAINTEXT://{host}:9092\nlog.dirs=/var/lib/kafka/data\n"
    )
}

/// A service that is a node, as lines of a compose file.
fn service(name: &str, id: usize, voters: &str, more: &str) -> String {
    format!(
        "  {name}:\n    image: apache/kafka:3.9.1\n{more}    environment:\n      KAFKA_NODE_ID: {id}\n      \
         KAFKA_PROCESS_ROLES: broker,controller\n      KAFKA_CONTROLLER_QUORUM_VOTERS: {voters}\n      \
         KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER\n      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093\n      \
         KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://{name}:9092\n"
    )
}

const THREE: &str = "1@10.0.0.1:9093,2@10.0.0.2:9093,3@10.0.0.3:9093";

fn same_addresses(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    (0..nodes).try_for_each(|n| {
        let (site, host) = (n / 3, n % 3 + 1);
        let ports = "    ports: ['9092:9092', '9093:9093']\n";
        let text = service("kafka", host, THREE, ports).replace("//kafka:", &format!("//10.0.0.{host}:"));
        folder.write(&format!("site{site}/host{host}/compose.yml"), &format!("services:\n{text}"))
    })
}

fn same_name(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    (0..nodes)
        .try_for_each(|n| folder.write(&format!("{n}/server.properties"), &node(1, "kafka", "1@kafka:9093")))
}

fn same_name_open(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    (0..nodes).try_for_each(|n| {
        let voters = format!("1@kafka:9093,2@other{n}:9093,3@third{n}:9093");
        folder.write(&format!("{n}/server.properties"), &node(1, "kafka", &voters))
    })
}

fn same_id(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    (0..nodes).try_for_each(|n| {
        folder.write(&format!("server-{n}.properties"), &node(1, &format!("k{n}"), &format!("1@k{n}:9093")))
    })
}

fn one_cluster(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    (1..=nodes).try_for_each(|n| {
        folder.write(&format!("server-{n}.properties"), &node(n, &format!("10.0.0.{n}"), THREE))
    })
}

fn voters_elsewhere(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    (4..nodes + 4).try_for_each(|n| {
        let text = node(n, &format!("k{n}"), THREE).replace("=broker,controller", "=broker");
        folder.write(&format!("k{n}/server.properties"), &text)
    })
}

/// The lists have as many entries as there are nodes, so the input grows quadratically.
fn all_voters(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    let nodes = (nodes as f64).sqrt() as usize * 2;
    let voters: Vec<String> = (1..=nodes).map(|n| format!("{n}@k{n}:9093")).collect();
    let voters = voters.join(",");
    (1..=nodes).try_for_each(|n| {
        folder.write(&format!("k{n}/server.properties"), &node(n, &format!("k{n}"), &voters))
    })
}

/// As deep as paths can be. Both sizes have the same depth, or else the bytes of all paths would grow a
/// hundred times.
fn deep(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    const DEPTH: usize = 400;
    (0..nodes).try_for_each(|n| {
        let name = format!("{}{n}.properties", "d/".repeat(n % DEPTH));
        folder.write(&name, &node(n, &format!("k{n}"), &format!("{n}@k{n}:9093,0@gone{n}:9093")))
    })
}

fn localhost(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    (0..nodes).try_for_each(|n| {
        let port = 1024 + n * 2;
        let text = node(1, "localhost", &format!("1@localhost:{port}")).replace(":9093", &format!(":{port}"));
        folder.write(&format!("server-{n}.properties"), &text.replace(":9092", &format!(":{}", port + 1)))
    })
}

fn one_file(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    let services = (1..=nodes).map(|n| service(&format!("k{n}"), n, "1@k1:9093,2@k2:9093,3@k3:9093", ""));
    folder.write("compose.yml", &format!("services:\n{}", services.collect::<String>()))
}

fn one_port(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    let services = (1..=nodes).map(|n| {
        let name = format!("k{n}");
        service(&name, 1, &format!("1@{name}:9093"), "    ports: ['9092:9092']\n")
    });
    folder.write("compose.yml", &format!("services:\n{}", services.collect::<String>()))
}

const NETWORK: &str = "networks: {default: {name: lan, external: true}}\n";

fn one_network(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    (1..=nodes).try_for_each(|n| {
        let text = service(&format!("k{n}"), n, "1@k1:9093,2@k2:9093,3@k3:9093", "");
        folder.write(&format!("{n}/compose.yml"), &format!("services:\n{text}{NETWORK}"))
    })
}

fn one_network_same_name(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    (0..nodes).try_for_each(|n| {
        let text = service("kafka", 1, "1@kafka:9093", "");
        let app = "  app:\n    image: acme/app\n    environment: {KAFKA_BOOTSTRAP_SERVERS: 'kafka:9092'}\n";
        folder.write(&format!("{n}/compose.yml"), &format!("services:\n{text}{app}{NETWORK}"))
    })
}

fn clients(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    (0..nodes / 2).try_for_each(|n| {
        let text = node(1, "localhost", "1@localhost:9093");
        folder.write(&format!("{n}/server.properties"), &text)?;
        folder.write(&format!("{n}/client.properties"), "bootstrap.servers=localhost:9092\n")
    })
}

fn clients_of_one(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    folder.write("server.properties", &node(1, "kafka", "1@kafka:9093"))?;
    (0..nodes).try_for_each(|n| {
        folder.write(&format!("app{n}/client.properties"), "bootstrap.servers=kafka:9092\n")
    })
}

fn scripts(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    (0..nodes / 2).try_for_each(|n| {
        let text = node(n, &format!("k{n}"), &format!("{n}@k{n}:9093"));
        folder.write(&format!("conf/server-{n}.properties"), &text)?;
        let format = "kafka-storage.sh format -t qYt2K7hPRk6sXw9uVb3LNg -c";
        folder.write(&format!("bin/format-{n}.sh"), &format!("{format} ../conf/server-{n}.properties\n"))
    })
}

fn metas(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    (0..nodes / 2).try_for_each(|n| {
        let text = node(n, &format!("k{n}"), &format!("{n}@k{n}:9093"));
        folder.write(&format!("conf/server-{n}.properties"), &text.replace("/data", &format!("/data{n}")))?;
        let text = format!("version=1\ncluster.id=qYt2K7hPRk6sXw9uVb3LNg\nnode.id={n}\n");
        folder.write(&format!("disks/data{n}/meta.properties"), &text)
    })
}

fn programs(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    let kafka = service("kafka", 1, "1@kafka:9093", "");
    let registry = "  registry:\n    image: confluentinc/cp-schema-registry:7.9.0\n    healthcheck: {test: 'true'}\n    \
                    environment: {SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: 'kafka:9092'}\n";
    (0..nodes)
        .try_for_each(|n| folder.write(&format!("{n}/compose.yml"), &format!("services:\n{kafka}{registry}")))
}

fn pods(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    let text = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: kafka}\nspec:\n  template:\n    metadata: {labels: {app: kafka}}\n    \
                spec: {containers: [{name: kafka, image: 'apache/kafka:3.9.1'}]}\n---\n\
                apiVersion: v1\nkind: Service\nmetadata: {name: kafka}\nspec: {selector: {app: kafka}, ports: [{port: 9092}]}\n";
    (0..nodes).try_for_each(|n| folder.write(&format!("{n}/kafka.yaml"), text))
}

fn stateful_sets(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    let voters = "0@kafka-0.kafka:9093,1@kafka-1.kafka:9093,2@kafka-2.kafka:9093";
    let text = include_str!("../examples/helm-chart/templates/kafka.yaml")
        .replace("{{ .Release.Name }}", "kafka")
        .replace("{{ .Values.replicas }}", "3")
        .replace("{{ .Values.image }}", "apache/kafka:4.1.0")
        .replace("{{ .Values.clusterId }}", "qYt2K7hPRk6sXw9uVb3LNg")
        .replace("{{ include \"kafka.voters\" . }}", voters)
        .replace("{{ .Values.replicationFactor | quote }}", "'3'")
        .replace("{{ .Values.maxMessageBytes | quote }}", "'2097152'");
    (0..nodes / 3).try_for_each(|n| folder.write(&format!("{n}/kafka.yaml"), &text))
}

fn pods_together(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    (0..nodes).try_for_each(|n| {
        let text = format!(
            "apiVersion: v1\nkind: Pod\nmetadata: {{name: a{n}, labels: {{app: a{n}}}}}\nspec: {{containers: [{{name: kafka-client, image: acme/app}}]}}\n---\n\
             apiVersion: v1\nkind: Service\nmetadata: {{name: a{n}}}\nspec: {{selector: {{app: a{n}}}, ports: [{{port: 80}}]}}\n"
        );
        folder.write(&format!("a{n}.yaml"), &text)
    })?;
    folder.write("server.properties", &node(1, "kafka", "1@kafka:9093"))
}

/// A pod of Kafka, up to its list of variables.
const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: kafka, namespace: SPACE}\nspec:\n  containers:\n  - name: kafka\n    \
                   image: apache/kafka:3.9.1\n    env:\n    - {name: KAFKA_NODE_ID, value: '1'}\n";

fn pods_in_one_file(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    let one = format!(
        "{POD}---\napiVersion: v1\nkind: Service\nmetadata: {{name: kafka, namespace: SPACE}}\n---\n"
    );
    folder.write("all.yaml", &(0..nodes).map(|n| one.replace("SPACE", &format!("s{n}"))).collect::<String>())
}

fn variables_of_a_pod(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    let variables = (0..nodes).map(|n| format!("    - {{name: V{n}, value: $(KAFKA_NODE_ID)}}\n"));
    folder.write("kafka.yaml", &(POD.to_owned() + &variables.collect::<String>()))
}

fn strimzi(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    let resource = |kind: &str, name: &str, spec: &str| {
        format!(
            "---\napiVersion: kafka.strimzi.io/v1\nkind: {kind}\nmetadata: {{name: {name}, labels: {{strimzi.io/cluster: bus}}}}\nspec: {{{spec}}}\n"
        )
    };
    let mut text = resource("Kafka", "bus", "")
        + &resource("KafkaNodePool", "all", "replicas: 1, roles: [broker, controller]");
    for n in 0..nodes {
        text += &resource("KafkaTopic", &format!("t{n}"), "replicas: 3");
        text += &resource("KafkaBridge", &format!("b{n}"), "bootstrapServers: 'bus-kafka-bootstrap:9092'");
    }
    folder.write("all.yaml", &text)
}

fn springs_with_databases(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    let compose =
        "services:\n  db:\n    image: postgres\n    environment: [POSTGRES_USER=shop, POSTGRES_DB=shop]\n";
    (0..nodes).try_for_each(|n| {
        folder.write(&format!("{n}/compose.yml"), compose)?;
        folder.write(
            &format!("{n}/src/main/resources/application.properties"),
            "spring.kafka.bootstrap-servers=localhost:9092\n",
        )
    })
}

fn springs(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    let kafka = service("kafka", 1, "1@kafka:9093", "    ports: ['9092:9092']\n");
    (0..nodes / 2).try_for_each(|n| {
        folder.write(&format!("{n}/compose.yml"), &format!("services:\n{kafka}"))?;
        folder.write(
            &format!("{n}/src/main/resources/application.properties"),
            "spring.kafka.bootstrap-servers=localhost:9092\n",
        )
    })
}

fn tools(folder: &mut Folder, nodes: usize) -> io::Result<()> {
    let kafka = service("kafka", 1, "1@kafka:9093", "");
    (0..nodes / 2).try_for_each(|n| {
        folder.write(&format!("{n}/compose.yml"), &format!("services:\n{kafka}"))?;
        folder.write(
            &format!("{n}/list.sh"),
            "docker compose exec kafka /opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --list\n",
        )
    })
}
