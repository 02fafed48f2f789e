//! Small setups, one for each layout and for each way in which a summary could mislead.

pub(super) type Files = Vec<(String, String)>;
pub(super) type Scene = (&'static str, fn() -> Files);

pub(super) const SUMMARIES: &[Scene] = &[
    ("one healthy node", || vec![file("compose.yml", &single())]),
    ("one healthy cluster", || hosts(3)),
    ("one broken cluster", broken),
    ("several clusters", several),
    ("long names", || in_folder("deployments/on-premises/messaging", several())),
    ("more than ten clusters", many),
    ("two clusters in one file", two_in_one_file),
    ("nodes that run apart", || vec![file("compose.yml", &apart())]),
    ("zookeeper", || vec![file("server.properties", ZOOKEEPER)]),
    ("zookeeper with a withdrawn image", || {
        let service = "services:\n  bus:\n    image: bitnami/kafka:3.4.1\n    environment:\n      KAFKA_CFG_ZOOKEEPER_CONNECT: keeper.example:2181\n";
        vec![file("compose.yml", service)]
    }),
    ("a placeholder", || {
        vec![file("server.properties.j2", &ZOOKEEPER.replace("id=1", "id={{ broker_id }}"))]
    }),
    ("one node is out and groups may fail", || {
        edited(hosts(3), &[(1, "FACTOR: 3", "FACTOR: 4"), (2, "FACTOR: 3", "FACTOR: 4"), (3, "qYt2", "8vXq")])
    }),
    ("no tick above lost data", lost_data),
    ("an ignored error", || edited(hosts(3), &[(3, "ID: 3", "ID: 2 # kraftlint: ignore[KL101]")])),
    ("an ignored cause outside the checks", || {
        vec![file(
            "compose.yml",
            &(single() + "      KAFKA_NUM_IO_THREADS: many # kraftlint: ignore[KL505]\n"),
        )]
    }),
    ("a cause outside the checks", || edited(hosts(3), &[(2, "FACTOR: 3", "FACTOR: one")])),
    ("starts but may not be usable", || edited(hosts(3), &[(2, "FACTOR: 3", "FACTOR: 4")])),
    ("a condition and its cause", unknown_cluster_id),
    ("one cause for several clusters", shared_cause),
    ("no node was read", || vec![file("producer.properties", "bootstrap.servers=bus:9092\nacks=all\n")]),
    ("something was left out", || {
        vec![
            file("compose.yml", &single()),
            file("chart/Chart.yaml", "apiVersion: v2\nname: kafka\nversion: 1.0.0\n"),
        ]
    }),
    ("an error outside the clusters", || {
        vec![
            file("a/compose.yml", &single()),
            file("b/compose.yml", &single().replace("image: ", "image: [")),
        ]
    }),
    ("a fix also changes a hint", fix_with_hint),
    ("one slip fails one row", || edited(servers(), &[(2, "names=CONTROLLER", "names=PLAINTEXT")])),
    ("the rest stays usable", || edited(servers(), &[(3, "name=PLAINTEXT", "name=CONTROLLER")])),
    ("two listeners on the controller port", || edited(servers(), &[(1, ":9092", ":9093")])),
    ("JMX on the controller port", || {
        edited(hosts(3), &[(2, "FACTOR: 3", "FACTOR: 3\n      JMX_PORT: 9093")])
    }),
    ("another id on the disk", || {
        let meta =
            file("vm2/etc/kafka/data/meta.properties", &format!("version=1\nnode.id=3\ncluster.id={ID}\n"));
        [servers(), vec![meta]].concat()
    }),
    ("one of three bootstrap servers", || {
        let servers = "bootstrap.servers=10.0.0.1:9093,10.0.0.2:9093,10.0.0.3:9093";
        vec![file("server.properties", &server(2).replace(&format!("voters={VOTERS}"), servers))]
    }),
    ("a unit on each disk", units),
    ("a migration", migration),
    ("a broken project of a client", || {
        let client = "services:\n  web:\n    image: acme/web:2\n    restarts: always\n    environment: {KAFKA_BOOTSTRAP_SERVERS: '10.0.0.1:9092'}\n";
        [hosts(3), vec![file("web/compose.yml", client)]].concat()
    }),
    ("three property files", servers),
    ("a withdrawn image and more", withdrawn),
    ("clusters with the same result", || {
        [in_folder("step-1", withdrawn()), in_folder("step-2", withdrawn()), in_folder("prod", hosts(3))]
            .concat()
    }),
    ("no check could run", || {
        let unknown =
            single().replace("1@localhost:9093", "${VOTERS}").replace("NAMES: CONTROLLER", "NAMES: ${NAMES}");
        vec![file("compose.yml", &unknown)]
    }),
    ("variables that hide no setting", || {
        let client = "  web:\n    image: acme/web:2\n    environment:\n      KAFKA_BOOTSTRAP_SERVERS: bus.example.net:9092\n      THEME: ${THEME}\n";
        vec![file("compose.yml", &(single().replace("3.9.1", "${RELEASE}") + client))]
    }),
    ("another file may add nodes", || {
        let settings = "settings = <<-END\nprocess.roles=broker\nnode.id=#{number}\ncontroller.listener.names=CONTROLLER\nEND\n";
        [servers(), vec![file("Vagrantfile", settings)]].concat()
    }),
    ("test data", || {
        let fixture = single() + "      KAFKA_NUM_IO_THREADS: many\n";
        vec![
            file("main.go", "package main\n"),
            file("compose.yml", &single()),
            file("testdata/compose.yml", &fixture),
        ]
    }),
    ("a role without hosts", || {
        let voters = "kafka_process_roles: broker,controller\nkafka_controller_quorum_voters: \"{{ id }}@{{ address }}:9093\"\n";
        vec![file("roles/kafka/defaults/main.yml", voters)]
    }),
    ("a cluster id for an unknown image", || {
        let own = |text: String| {
            text.replace("image: apache/kafka:3.9.1", "build: .").replace("CLUSTER_ID", "KAFKA_CLUSTER_ID")
        };
        hosts(3).into_iter().map(|(name, text)| (name, own(text))).collect()
    }),
    ("close sizes", || [hosts(3), vec![producer(1_048_600)]].concat()),
];

pub(super) const SHOWN: &[Scene] = &[
    ("show one node", || vec![file("compose.yml", &single())]),
    ("show three nodes", broken),
    ("show a shared script", shared_script),
    ("show thirty nodes", || edited(hosts(30), &[(17, "qYt2", "8vXq")])),
];

pub(super) const SNIPPETS: &[Scene] = &[("comments behind values", comments), ("a marked word", marked_word)];

const ID: &str = "qYt2K7hPRk6sXw9uVb3LNg";
const VOTERS: &str = "1@10.0.0.1:9093,2@10.0.0.2:9093,3@10.0.0.3:9093";

const ZOOKEEPER: &str =
    "broker.id=1\nzookeeper.connect=keeper:2181\nlisteners=PLAINTEXT://oak:9092\nlog.dirs=/srv/kafka\n";

const STRIMZI: &str = "apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: bus}
spec:
  kafka: {version: 4.1.0, listeners: [{name: plain, port: 9092, type: internal, tls: false}]}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: all, labels: {strimzi.io/cluster: bus}}
spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 9Gi}}
";

fn file(name: &str, text: &str) -> (String, String) {
    (name.to_owned(), text.to_owned())
}

/// The first three nodes are also controllers.
fn compose(id: usize) -> String {
    let (role, port, listener) =
        if id <= 3 { (",controller", ", '9093:9093'", ",CONTROLLER://:9093") } else { ("", "", "") };
    format!(
        "services:
  kafka:
    image: apache/kafka:3.9.1
    ports: ['9092:9092'{port}]
    environment:
      CLUSTER_ID: {ID}
      KAFKA_NODE_ID: {id}
      KAFKA_PROCESS_ROLES: broker{role}
      KAFKA_CONTROLLER_QUORUM_VOTERS: {VOTERS}
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
      KAFKA_LISTENERS: PLAINTEXT://:9092{listener}
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://10.0.0.{id}:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
"
    )
}

fn single() -> String {
    let alone = compose(1)
        .replace(VOTERS, "1@localhost:9093")
        .replace(", '9093:9093'", "")
        .replace("10.0.0.1", "localhost");
    alone.replace("FACTOR: 3", "FACTOR: 1")
        + "      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1\n      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1\n"
}

pub(super) fn hosts(count: usize) -> Files {
    (1..=count).map(|id| (format!("vm{id}/compose.yml"), compose(id))).collect()
}

fn server(id: usize) -> String {
    format!(
        "node.id={id}
process.roles=broker,controller
controller.quorum.voters={VOTERS}
controller.listener.names=CONTROLLER
inter.broker.listener.name=PLAINTEXT
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
listeners=PLAINTEXT://10.0.0.{id}:9092,CONTROLLER://:9093
log.dirs=/srv/kafka
"
    )
}

pub(super) fn servers() -> Files {
    (1..=3).map(|id| (format!("vm{id}/etc/kafka/server.properties"), server(id))).collect()
}

/// The third node has the id of the second, and with it that node's address.
fn shared_script() -> Files {
    let settings = server(7).replace('7', "${NUMBER}").replace("10.0.0.", "mq");
    let settings = settings.replace("/srv/kafka", "/var/lib/kafka/data").replace(
        "listeners=PLAINTEXT://mq${NUMBER}",
        "advertised.listeners=PLAINTEXT://mq${NUMBER}:9092\nlisteners=PLAINTEXT://",
    );
    let script = format!(
        "#!/bin/sh\ncat >/etc/mq.properties <<END\n{settings}END\nkafka-storage.sh format -g -t {ID} -c /etc/mq.properties\nexec kafka-server-start.sh /etc/mq.properties\n"
    );
    let service = |(host, id)| {
        format!(
            "  mq{host}:\n    image: apache/kafka:3.9.1\n    volumes: [./go.sh:/go.sh]\n    entrypoint: [sh, /go.sh]\n    environment:\n      NUMBER: {id}\n"
        )
    };
    let services = [(1, 1), (2, 2), (3, 2)].map(service).concat();
    vec![
        file("go.sh", &script.replace("kafka-s", "/opt/kafka/bin/kafka-s")),
        file("compose.yml", &format!("services:\n{services}")),
    ]
}

fn withdrawn() -> Files {
    let settings = (single() + "      KAFKA_NUM_PARTITONS: 6\n").replace("KAFKA_", "KAFKA_CFG_");
    let service = settings
        .replace("apache/kafka:3.9.1", "bitnami/kafka:3.7.0")
        .replace("CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID");
    vec![file("compose.yml", &service)]
}

/// One node for a laptop, and three that Ansible deploys.
pub(super) fn dev_and_prod() -> Files {
    let template = server(7).replace('7', "{{ id }}") + "message.max.bytes={{ largest }}\n";
    let tasks = "- template: {src: server.properties.j2, dest: /etc/kafka/server.properties}\n";
    vec![
        file("dev/compose.yml", &single()),
        file("prod/inventory/hosts.ini", "[bus]\n10.0.0.1 id=1\n10.0.0.2 id=2\n10.0.0.3 id=3\n"),
        file("prod/site.yml", "- hosts: bus\n  vars: {largest: 2000000}\n  roles: [kafka]\n"),
        file("prod/roles/kafka/tasks/main.yml", tasks),
        file("prod/roles/kafka/templates/server.properties.j2", &template),
        producer(3_000_000),
    ]
}

fn units() -> Files {
    let unit = format!(
        "[Service]
ExecStartPre=/opt/kafka/bin/kafka-storage.sh format -g -t {ID} -c /etc/kafka/server.properties
ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
"
    );
    let units = (1..=3).map(|id| file(&format!("vm{id}/etc/systemd/system/kafka.service"), &unit));
    [servers(), edited(units.collect(), &[(2, "qYt2", "8vXq")])].concat()
}

fn migration() -> Files {
    let migrating =
        |id| server(id) + "zookeeper.connect=10.0.0.9:2181\nzookeeper.metadata.migration.enable=true\n";
    let controller =
        |id| migrating(id).replace("=broker,", "=").replace(&format!("PLAINTEXT://10.0.0.{id}:9092,"), "");
    let broker = |id| {
        let without_roles = migrating(id).replace("process.roles=broker,controller\n", "");
        without_roles.replace("node.id", "broker.id").replace(",CONTROLLER://:9093", "")
    };
    (1..=6)
        .map(|id| (format!("vm{id}/server.properties"), if id <= 3 { controller(id) } else { broker(id) }))
        .collect()
}

fn producer(bytes: u32) -> (String, String) {
    file("producer.properties", &format!("bootstrap.servers=10.0.0.1:9092\nmax.request.size={bytes}\n"))
}

/// In the file with this number, the second text replaces the first.
pub(super) fn edited(mut files: Files, edits: &[(usize, &str, &str)]) -> Files {
    for (number, old, new) in edits {
        let (name, text) = &mut files[number - 1];
        assert!(text.contains(old), "{name} has no {old}");
        *text = text.replace(old, new);
    }
    files
}

pub(super) fn in_folder(folder: &str, files: Files) -> Files {
    files.into_iter().map(|(name, text)| (format!("{folder}/{name}"), text)).collect()
}

fn broken() -> Files {
    let edits = [
        (1, ", '9093:9093'", ""),
        (1, "qYt2", "8vXq"),
        (2, "NAME: PLAINTEXT", "NAME: CONTROLLER"),
        (2, ",3@10.0.0.3:9093", ""),
        (3, "ID: 3", "ID: 1"),
    ];
    [edited(hosts(3), &edits), vec![producer(5 << 20)]].concat()
}

pub(super) fn lost_data() -> Files {
    vec![file(
        "compose.yml",
        &(single() + "    volumes: ['data:/var/lib/kafka/data']\nvolumes: {data: {}}\n"),
    )]
}

pub(super) fn unknown_cluster_id() -> Files {
    edited(hosts(3), &[(2, ID, "${CLUSTER_ID:?}")])
}

fn several() -> Files {
    let others = vec![
        file("ci/compose.yml", &(single() + "      KAFKA_NUM_IO_THREADS: many\n")),
        file("k8s/bus.yaml", STRIMZI),
        file("legacy/server.properties", ZOOKEEPER),
    ];
    [in_folder("dev", lost_data()), in_folder("staging", unknown_cluster_id()), others].concat()
}

fn many() -> Files {
    let healthy = ('a'..='k').map(|team| file(&format!("team-{team}/compose.yml"), &single()));
    let legacy = ["north", "south"].map(|site| {
        file(&format!("legacy/{site}/server.properties"), &ZOOKEEPER.replace("=keeper", &format!("={site}")))
    });
    healthy.chain(legacy).chain(in_folder("trial", lost_data())).collect()
}

fn two_in_one_file() -> Files {
    let second =
        single().replace("services:\n  kafka:", "  mirror:").replace("9092", "9192").replace("qYt2", "8vXq");
    vec![file("compose.yml", &(single() + &second))]
}

fn apart() -> String {
    let service = |id| {
        let alone = single()
            .replace("services:\n  kafka:", &format!("  mq{id}:"))
            .replace("    ports: ['9092:9092']\n", "");
        alone
            .replace("1@", &format!("{id}@"))
            .replace("ID: 1", &format!("ID: {id}"))
            .replace("localhost", &format!("mq{id}"))
    };
    format!("services:\n{}", [1, 2, 3].map(service).concat())
}

fn shared_cause() -> Files {
    let private = single().replace("apache/kafka:3.9.1", "acme/stream:1");
    vec![file("dev/compose.yml", &private), file("test/compose.yml", &private)]
}

pub(super) fn fix_with_hint() -> Files {
    vec![file("compose.yml", &(single() + "      KAFKA_NUM_PARTITONS: 6\n      KAFKA_NUM_IO_THRAEDS: 8\n"))]
}

fn comments() -> Files {
    let lines = "num.partitions=3 # ask Tulip8xQ2v first\nnum.io.threads=8 # 处理磁盘的线程数\nadvertised.listeners=PLAINTEXT://oak:9092 # größer\n";
    vec![file("server.properties", &format!("{ZOOKEEPER}{lines}"))]
}

fn marked_word() -> Files {
    vec![
        file(
            "server.properties",
            &format!("{ZOOKEEPER}listener.security.protocol.map=PLAINTEXT:PLAIN TXT,SSL:SSL\n"),
        ),
        file("start.sh", "SALT=tulip kafka-server-start.sh - daemon server.properties\n"),
    ]
}
