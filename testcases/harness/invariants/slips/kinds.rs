//! The slips that one line of a node can have. Each is a fault that the files show.

use super::cluster::{ADVERTISED, CONTROLLER, Cluster, Dice, Form, INTER_BROKER, MAP, Node, SERVERS, VOTERS};

pub(crate) struct Slip {
    pub(super) kind: &'static str,
    key: &'static str,
    right: String,
    wrong: String,
}

impl Slip {
    /// No fix does that to a controller.
    pub(super) fn changes_voters(&self) -> bool {
        self.kind.starts_with("set of voters")
    }
}

/// Gives the node `at` a slip.
pub(crate) fn seed(dice: &mut Dice, cluster: &mut Cluster, at: usize) -> Slip {
    let node = &cluster.nodes[at];
    let others = cluster.nodes.iter().filter(|other| other.id != node.id);
    let peer = dice.pick(&Vec::from_iter(others.clone().filter(|other| other.roles == node.roles)));
    let voter = dice.pick(&Vec::from_iter(others.filter(|other| other.is("controller"))));

    let mut all = Slips { node, list: Vec::new() };
    all.ids(cluster, peer, voter);
    all.quorum(cluster, voter);
    all.names(cluster);
    all.addresses(cluster, peer);

    let slip = all.list.swap_remove(dice.below(all.list.len()));
    let value = cluster.nodes[at].settings.get_mut(slip.key).unwrap();
    *value = value.replacen(&slip.right, &slip.wrong, 1);
    slip
}

struct Slips<'c> {
    node: &'c Node,
    list: Vec<Slip>,
}

impl Slips<'_> {
    /// Only if the node has the `right` text.
    fn add(&mut self, kind: &'static str, key: &'static str, right: impl ToString, wrong: impl ToString) {
        let (right, wrong) = (right.to_string(), wrong.to_string());
        if right != wrong && self.node.settings.get(key).is_some_and(|value| value.contains(&right)) {
            self.list.push(Slip { kind, key, right, wrong });
        }
    }

    fn replace(&mut self, kind: &'static str, key: &'static str, wrong: impl ToString) {
        self.add(kind, key, self.node.settings.get(key).cloned().unwrap_or_default(), wrong);
    }

    fn ids(&mut self, cluster: &Cluster, peer: &Node, voter: &Node) {
        let id = self.node.id;
        self.replace("id of a peer", "node.id", peer.id);
        self.replace("id with a letter", "node.id", format!("{id}o"));
        if !self.node.is("controller") {
            self.replace("id of a voter", "node.id", voter.id);
        } else if !cluster.is_dynamic {
            self.replace("id of nobody", "node.id", id + 40);
        }
        self.add("cluster id", "cluster.id", "R8n", format!("{id:03}"));
    }

    fn quorum(&mut self, cluster: &Cluster, voter: &Node) {
        let (Node { id, host, ports, .. }, address) = (voter, voter.address());
        let own = self.node.address();
        let (other_port, other_host) =
            (format!("{host}:{}", ports[0] + 700), format!("{host}7:{}", ports[0]));

        self.add("voter at another port", VOTERS, &address, &other_port);
        self.add("voter at its broker port", VOTERS, &address, format!("{host}:{}", ports[1]));
        self.add("own voter at another port", VOTERS, &own, format!("{}:9039", self.node.host));
        self.add("voter at another host", VOTERS, &address, &other_host);
        self.add("voter on localhost", VOTERS, &address, format!("localhost:{}", ports[0]));
        self.add("voter at the own address", VOTERS, &address, &own);
        self.add("voter at 0.0.0.0", VOTERS, &address, format!("0.0.0.0:{}", ports[0]));
        self.add("voter without its id", VOTERS, format!("{id}@"), "");
        self.add("set of voters with another id", VOTERS, format!("{id}@"), "55@");
        self.add("set of voters without one", VOTERS, format!(",{id}@{address}"), "");
        self.replace("set of voters from the sample", VOTERS, "1@localhost:9093");

        self.add("server at another port", SERVERS, &address, &other_port);
        self.add("server without a port", SERVERS, &address, host);
        if cluster.form == Form::OneComposeFile {
            self.add("server at another host", SERVERS, &address, &other_host);
        }
    }

    fn names(&mut self, cluster: &Cluster) {
        let [controller, inner, outer] = cluster.names;
        let misspelt = |name: &str| format!("{}{}", &name[..3], &name[4..]);

        self.replace("controller name misspelt", CONTROLLER, misspelt(controller));
        self.replace("controller name of the brokers", CONTROLLER, inner);
        self.replace("inter-broker name misspelt", INTER_BROKER, misspelt(inner));
        self.replace("inter-broker name of the controllers", INTER_BROKER, controller);
        self.add("controller listener misspelt", "listeners", controller, misspelt(controller));
        self.add("broker listener misspelt", "listeners", inner, misspelt(inner));
        self.add("listener name twice", "listeners", outer, inner);
        self.add("advertised name misspelt", ADVERTISED, outer, misspelt(outer));
        self.add("mapped name misspelt", MAP, controller, misspelt(controller));
    }

    fn addresses(&mut self, cluster: &Cluster, peer: &Node) {
        let Node { host, ports, settings, .. } = self.node;
        let port = |job: usize| format!(":{}", ports[job]);
        let inner = |host: &str| format!("{}://{host}:", cluster.names[1]);

        self.add("controller port", "listeners", port(0), ":9039");
        self.add("controller port of the brokers", "listeners", port(0), port(1));
        self.add("controller port too long", "listeners", port(0), port(0) + "3");
        self.add("broker port", "listeners", port(1), ":9029");
        self.add("advertised port", ADVERTISED, port(1), ":9029");
        self.add("advertised 0.0.0.0", ADVERTISED, inner(host), inner("0.0.0.0"));
        if self.node.is("broker") {
            let copied = format!("{}{}", inner(&peer.host), peer.ports[1]);
            self.add(
                "advertised address of a peer",
                ADVERTISED,
                format!("{}{}", inner(host), ports[1]),
                copied,
            );
        }

        // Property files with their own ports may be for one machine with several names, where localhost works.
        if cluster.form == Form::PropertyFiles && peer.ports != *ports {
            return;
        }
        self.add("advertised localhost", ADVERTISED, inner(host), inner("localhost"));
        let name = cluster.names[0];
        if let Some(entry) = settings["listeners"].split(',').find(|entry| entry.starts_with(name)) {
            self.add(
                "controller bound to localhost",
                "listeners",
                entry,
                format!("{name}://localhost{}", port(0)),
            );
        }
    }
}
