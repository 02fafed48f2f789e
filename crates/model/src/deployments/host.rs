//! The machines that an inventory or a set of env files names, and what tasks do on them.

use crate::diff::ansible_handlers::TaskOutcome;
use crate::network::firewall::rules::Firewall;
use crate::table::DeploymentRef;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::jinja::StandIn;
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::Text;

/// A machine that gets its files from templates. Its folders are virtual: they only give the rendered files a path.
#[derive(Debug, Clone)]
pub struct Host {
    pub name: String,
    /// The folder of the host's inventory or stage. Hosts with different inventories are alternatives, and never form one cluster.
    pub inventory: String,
    /// The virtual folder that holds the rendered files of the host.
    pub folder: String,
    /// The IP address at which the host is managed.
    pub address: Option<String>,
    /// Identifies the machine, which several hosts may share: the `folder` of the first of those hosts.
    pub machine: String,
    /// The inventory groups that the host is in.
    pub groups: Vec<String>,
    /// Where an inventory lists the host.
    pub place: Option<Span>,
    /// The cluster ids that the host gets, if the files do not simply state them.
    pub initial_cluster_ids: Vec<InitialClusterId>,
}

impl Host {
    /// Creates a host that is a separate machine, without an address or groups.
    pub fn new(name: &str, inventory: &str) -> Host {
        let folder = path::child(inventory, name);
        Host {
            name: name.to_owned(),
            inventory: inventory.to_owned(),
            machine: folder.clone(),
            folder,
            address: None,
            groups: Vec::new(),
            place: None,
            initial_cluster_ids: Vec::new(),
        }
    }

    /// The cluster id from `source` for the node with the property file `config`. Returns `None` if the candidates disagree.
    pub(crate) fn initial_cluster_id(
        &self,
        source: IdSource,
        config: Option<&str>,
    ) -> Option<&InitialClusterId> {
        let mut candidates =
            self.initial_cluster_ids.iter().filter(|candidate| candidate.id.source == source).filter(
                |candidate| config.is_none() || candidate.config.as_ref().map(Text::as_str) == config,
            );
        let first = candidates.next()?;
        let all_agree = candidates
            .all(|other| other.stand_in == first.stand_in && other.known_value() == first.known_value());
        all_agree.then_some(first)
    }
}

/// What is known about the machines on which programs run outside containers.
#[derive(Debug, Default)]
pub struct Hosts {
    /// Deployments that represent the programs outside containers, so that doubts can refer to them. There is one
    /// for each [setup](crate::Model::setup) with such doubts.
    pub deployments: HashMap<String, DeploymentRef>,
    /// Where an installer puts Kafka's tools, if that is not in `PATH`. The key is the folder of a host.
    pub tool_folders: HashMap<String, String>,
    /// The firewalls of the hosts of inventories, by machine.
    pub firewalls: HashMap<String, Vec<Firewall>>,
    /// The folders of the hosts that represent all hosts of an Ansible play, because no inventory lists the real ones.
    pub stand_in_folders: HashSet<String>,
    /// What Ansible's tasks leave on each host, by the folder of the host. Only collected for a plan.
    pub outcomes: HashMap<String, Vec<TaskOutcome>>,
}

/// A cluster id that the first run of a playbook gives to a machine without data.
#[derive(Debug, Clone)]
pub struct InitialClusterId {
    pub id: NodeClusterId,
    /// A token by which the id can be compared if its value is unknown.
    pub stand_in: Option<StandIn>,
    /// The property file that the format command names.
    pub config: Option<Text>,
}

impl InitialClusterId {
    fn known_value(&self) -> Option<&str> {
        if let IdValue::Known(text) = &self.id.value { text.known_str() } else { None }
    }
}

/// A mismatch between the path at which a server's settings are written and the path with which its unit starts Kafka.
#[derive(Debug)]
pub struct ConfigPathMismatch {
    /// The path in the task or the format command.
    pub written: Text,
    /// The path in the unit.
    pub started: Text,
}

/// How a template counts the hosts of a group, for their node ids and for the voters.
#[derive(Debug)]
pub struct HostNumbering {
    /// The node id of the first host.
    pub first_node: i32,
    /// The id of the first voter.
    pub first_voter: i32,
    /// The expression for the id of a voter.
    pub place: Span,
}
