//! The machines that an inventory or a set of env files names, and what tasks do on them.

use crate::diff::ansible_handlers::TaskOutcome;
use crate::network::firewall::rules::Firewall;
use crate::table::DeploymentRef;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::jinja::StandIn;
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::Text;

/// A machine that gets its files from a template. Its folders do not exist: they are where the finished files would be.
#[derive(Debug, Clone)]
pub struct Host {
    /// Its name.
    pub name: String,
    /// The folder of its inventory or stage. Hosts with different ones are alternatives, and never form one cluster.
    pub inventory: String,
    /// Its own folder.
    pub folder: String,
    /// The IP address at which it is managed.
    pub address: Option<String>,
    /// The folder of the first host that is the same machine.
    pub machine: String,
    /// The groups that it is in.
    pub groups: Vec<String>,
    /// Where an inventory lists it.
    pub place: Option<Span>,
    /// The cluster ids that it gets, if the files do not simply state them.
    pub first_ids: Vec<FirstId>,
}

/// What is known about the machines on which programs run outside containers.
#[derive(Debug, Default)]
pub struct Hosts {
    /// Deployments that represent those programs, so that doubts can refer to them. There is one for each
    /// [setup](crate::Model::setup) with such doubts.
    pub deployments: HashMap<String, DeploymentRef>,
    /// Where an installer puts Kafka's tools, if that is not in `PATH`. The key is the folder of a host.
    pub tool_folders: HashMap<String, String>,
    /// The firewalls of the hosts of inventories, by machine.
    pub firewalls: HashMap<String, Vec<Firewall>>,
    /// The folders of the hosts that represent all hosts of an Ansible play, because no inventory lists the real ones.
    pub unlisted: HashSet<String>,
    /// What Ansible's tasks leave on each host, by the folder of the host. Only collected for a plan.
    pub outcomes: HashMap<String, Vec<TaskOutcome>>,
}

/// A cluster id that the first run of a playbook gives to a machine without data.
#[derive(Debug, Clone)]
pub struct FirstId {
    /// The id.
    pub id: NodeClusterId,
    /// By which it can be compared, if its value is unknown.
    pub stand_in: Option<StandIn>,
    /// The property file that its format command names.
    pub config: Option<Text>,
}

impl FirstId {
    fn known(&self) -> Option<&str> {
        if let IdValue::Known(text) = &self.id.value { text.known() } else { None }
    }
}

impl Host {
    /// A machine of its own, without an address or groups.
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
            first_ids: Vec::new(),
        }
    }

    /// The id for the node with this property file, unless several are possible.
    pub(crate) fn first_id(&self, source: IdSource, config: Option<&str>) -> Option<&FirstId> {
        let mut ids = Vec::from_iter(self.first_ids.iter().filter(|first| first.id.source == source));
        if config.is_some() {
            ids.retain(|first| first.config.as_ref().map(Text::as_str) == config);
        }
        let first = *ids.first()?;
        ids.iter()
            .all(|other| other.stand_in == first.stand_in && other.known() == first.known())
            .then_some(first)
    }
}

/// The settings of a server are at one path, and its unit names another.
#[derive(Debug)]
pub struct OtherFile {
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
