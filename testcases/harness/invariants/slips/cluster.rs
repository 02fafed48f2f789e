//! Sound clusters, drawn from a seed, and their files.

use std::collections::BTreeMap;

pub(super) const VOTERS: &str = "controller.quorum.voters";
pub(super) const SERVERS: &str = "controller.quorum.bootstrap.servers";
pub(super) const ADVERTISED: &str = "advertised.listeners";
pub(super) const MAP: &str = "listener.security.protocol.map";
pub(super) const CONTROLLER: &str = "controller.listener.names";
pub(super) const INTER_BROKER: &str = "inter.broker.listener.name";

/// SplitMix64, so that a seed gives the same cluster with every release of every library.
pub(crate) struct Dice(pub(crate) u64);

impl Dice {
    pub(crate) fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        usize::try_from((mixed ^ (mixed >> 31)) % limit as u64).unwrap()
    }

    pub(crate) fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())]
    }
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum Form {
    PropertyFiles,
    OneComposeFile,
    ComposeFilePerHost,
}

#[derive(Clone)]
pub(crate) struct Node {
    pub(super) name: String,
    pub(super) host: String,
    pub(super) id: usize,
    pub(super) roles: &'static str,
    /// Those for controllers, brokers and clients.
    pub(super) ports: [usize; 3],
    pub(super) settings: BTreeMap<&'static str, String>,
}

impl Node {
    pub(super) fn is(&self, role: &str) -> bool {
        self.roles.contains(role)
    }

    pub(super) fn address(&self) -> String {
        format!("{}:{}", self.host, self.ports[0])
    }
}

#[derive(Clone)]
pub(crate) struct Cluster {
    pub(super) form: Form,
    pub(super) is_dynamic: bool,
    /// The listeners for controllers, brokers and clients.
    pub(super) names: [&'static str; 3],
    pub(crate) nodes: Vec<Node>,
    /// Each host has its id and its listeners in `.env`.
    uses_env_file: bool,
}

impl Cluster {
    pub(crate) fn draw(dice: &mut Dice, form: Form, is_dynamic: bool) -> Cluster {
        const BOTH: &str = "broker,controller";
        let apart = ["controller", "controller", "controller", "broker", "broker", "broker"];
        let roles: &[&str] = dice.pick(&[&[BOTH; 3], &[BOTH; 3], &[BOTH; 5], &apart]);
        let names = dice.pick(&[["CONTROLLER", "PLAINTEXT", "OUTSIDE"], ["QUORUM", "INTERNAL", "EXTERNAL"]]);
        let (stem, first_id) = (dice.pick(&["kafka", "node-", "vm"]), dice.pick(&[0, 1, 1, 101]));
        let (kind_of_host, step) = (dice.below(3), dice.pick(&[0, 0, 10_000]));

        let mut nodes = Vec::new();
        for (at, roles) in roles.iter().enumerate() {
            let name = format!("{stem}{}", at + 1);
            let host = match (form, kind_of_host) {
                (Form::OneComposeFile, _) | (_, 0) => name.clone(),
                (_, 1) => format!("{name}.example.net"),
                _ => format!("10.4.0.{}", 21 + at),
            };
            let for_clients = if form == Form::OneComposeFile { 10_000 } else { step };
            let ports = [9093 + step * at, 9092 + step * at, 9094 + for_clients * at];
            nodes.push(Node { name, host, id: first_id + at, roles, ports, settings: BTreeMap::new() });
        }

        let uses_env_file = form == Form::ComposeFilePerHost && dice.below(3) == 0;
        let mut cluster = Cluster { form, is_dynamic, names, nodes, uses_env_file };
        let bound = dice.pick(&[Some(""), Some("0.0.0.0"), (form == Form::ComposeFilePerHost).then_some("")]);
        for at in 0..roles.len() {
            cluster.nodes[at].settings = cluster.settings(&cluster.nodes[at], bound);
        }
        cluster
    }

    /// Without a host to be `bound` to, the node binds to its own.
    fn settings(&self, node: &Node, bound: Option<&str>) -> BTreeMap<&'static str, String> {
        let (mut opened, mut advertised) = (Vec::new(), Vec::new());
        for job in
            [1, 0, 2].into_iter().filter(|job| node.is(if *job == 0 { "controller" } else { "broker" }))
        {
            let (name, port) = (self.names[job], node.ports[job]);
            opened.push(format!("{name}://{}:{port}", bound.unwrap_or(&node.host)));
            let host = if job == 2 && self.form == Form::OneComposeFile { "localhost" } else { &node.host };
            if job > 0 || self.is_dynamic {
                advertised.push(format!("{name}://{host}:{port}"));
            }
        }

        let quorum = match self.is_dynamic {
            true => (SERVERS, self.list(Node::address)),
            false => (VOTERS, self.list(|voter| format!("{}@{}", voter.id, voter.address()))),
        };
        let mut settings = BTreeMap::from([
            quorum,
            ("node.id", node.id.to_string()),
            ("process.roles", node.roles.to_owned()),
            ("listeners", opened.join(",")),
            (ADVERTISED, advertised.join(",")),
            (CONTROLLER, self.names[0].to_owned()),
            (INTER_BROKER, if node.is("broker") { self.names[1] } else { "" }.to_owned()),
            (MAP, self.names.map(|name| format!("{name}:PLAINTEXT")).join(",")),
            (
                "log.dirs",
                if self.is_dynamic { "/bitnami/kafka/data" } else { "/var/lib/kafka/data" }.to_owned(),
            ),
            (
                "cluster.id",
                if self.form == Form::PropertyFiles { "" } else { "Zk3vR8nQTe2yLw5uHb7JcA" }.to_owned(),
            ),
        ]);
        settings.retain(|_, value| !value.is_empty());
        settings
    }

    fn list(&self, entry: impl Fn(&Node) -> String) -> String {
        Vec::from_iter(self.nodes.iter().filter(|node| node.is("controller")).map(entry)).join(",")
    }

    pub(crate) fn files(&self) -> BTreeMap<String, String> {
        let mut files = BTreeMap::new();
        for node in &self.nodes {
            let file = match self.form {
                Form::PropertyFiles => {
                    let lines = node.settings.iter().map(|(key, value)| format!("{key}={value}\n"));
                    files.insert(format!("{}/server.properties", node.name), lines.collect());
                    continue;
                }
                Form::OneComposeFile => "compose.yml".to_owned(),
                Form::ComposeFilePerHost => format!("{}/compose.yml", node.name),
            };

            let (service, env) = self.service(node);
            files.entry(file).or_insert_with(|| "services:\n".to_owned()).push_str(&service);
            if self.uses_env_file {
                files.insert(format!("{}/.env", node.name), env);
            }
        }
        files
    }

    /// With its part of `.env`. Of the common images, only Bitnami's formats a dynamic quorum.
    fn service(&self, node: &Node) -> (String, String) {
        let (image, prefix, cluster_id) = match self.is_dynamic {
            true => ("bitnamisecure/kafka:4.1.0", "KAFKA_CFG_", "KAFKA_CLUSTER_ID"),
            false => ("apache/kafka:4.1.0", "KAFKA_", "CLUSTER_ID"),
        };
        let is_alone = self.form == Form::ComposeFilePerHost;
        let is_published =
            [is_alone && node.is("controller"), is_alone && node.is("broker"), node.is("broker")];
        let ports = node.ports.iter().zip(is_published).filter(|(_, is_published)| *is_published);
        let ports = Vec::from_iter(ports.map(|(port, _)| format!("\"{port}:{port}\""))).join(", ");

        let name = if is_alone { "kafka" } else { &node.name };
        let mut text = format!("  {name}:\n    image: {image}\n    ports: [{ports}]\n    environment:\n");
        if self.is_dynamic && node.is("controller") {
            let list =
                self.list(|one| format!("{}@{}:{:03}vR8nQTe2yLw5uHb7JcA", one.id, one.address(), one.id));
            text += &format!("      KAFKA_INITIAL_CONTROLLERS: {list}\n");
        }

        let mut env = String::new();
        for (key, value) in &node.settings {
            let short = key.to_uppercase().replace('.', "_");
            let variable =
                if *key == "cluster.id" { cluster_id.to_owned() } else { format!("{prefix}{short}") };
            if self.uses_env_file && ["node.id", "listeners", ADVERTISED].contains(key) {
                env += &format!("{short}={value}\n");
                text += &format!("      {variable}: ${{{short}}}\n");
            } else {
                text += &format!("      {variable}: {value}\n");
            }
        }
        (text, env)
    }
}
