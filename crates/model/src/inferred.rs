//! What loading takes to be likely, where the files leave it open. No error may rest on it.

use std::sync::Arc;

use crate::client::TopicFile;
use crate::command_origin::Origin;
use crate::doubts::Doubts;
use crate::firewall::rules::Firewall;
use crate::launch::Launch;
use crate::project_name::ProjectName;
use crate::scripted::Scripted;
use crate::scripts::Start;
use crate::size_limits::SizeLimits;
use crate::table::{ClusterRef, DeploymentRef, NodeRef};
use crate::unread::Excerpt;
use knowledge::script::Script;
use reading::compose::Build;
use reading::hash::{HashMap, HashSet};
use reading::source::{FileId, Span};
use reading::text::Text;

/// All of it.
#[derive(Debug, Default)]
pub struct Inferred {
    /// The files that have the settings of a server, but are not nodes.
    pub set_aside: Vec<SetAside>,
    /// Where copies among them differ from their containers.
    pub contradictions: Vec<Contradiction>,
    /// The places with roles or voters that are in no node, and that nothing else reports.
    pub overlooked: Vec<Overlooked>,
    /// See [`crate::commands`].
    pub commands: Vec<(Origin, Arc<Script>)>,
    /// Those of pipelines that start a Compose project.
    pub starts_in_jobs: Vec<Start>,
    /// For each project that is deployed to Docker Swarm, the first command that does so.
    pub stacks: HashMap<DeploymentRef, crate::launch::StackDeploy>,
    /// What findings and answers may rest on.
    pub doubts: Doubts,
    /// The nodes whose files are named like a copy and repeat a node, but seem to be meant for another one.
    pub copies: HashSet<NodeRef>,
    /// The nodes that are only in their cluster by a guess, each with the first node of those that joined together with it.
    /// See [`crate::guessed_joins`].
    pub joined_by_guess: HashMap<NodeRef, NodeRef>,
    /// The nodes outside containers that have a JAAS file for a server in their setup.
    pub beside_jaas_file: HashSet<NodeRef>,
    /// For a file that several containers mount and start in an unknown way: the voters that have their names.
    pub mounted_by_voters: HashMap<NodeRef, Vec<i32>>,
    /// The templates that number the hosts of one group twice.
    pub numberings: HashMap<NodeRef, Numbering>,
    /// The files that tests only read: nothing starts or applies them.
    pub test_data: HashSet<FileId>,
    /// The containers whose `build` is that of a script, of another service or of `[images]`.
    pub built_elsewhere: HashSet<crate::ProcessRef>,
    /// The images that a node's own one is built from, if they are built here too. Only collected for a plan.
    pub base_images: HashMap<NodeRef, Vec<(Text, Build)>>,
    /// The ways in which compose files are started.
    pub stages: crate::stage::Stages,
    /// What the commands of each Compose project do to its disks.
    pub launches: HashMap<DeploymentRef, Launch>,
    /// What each is called where it runs.
    pub project_names: HashMap<DeploymentRef, ProjectName>,
    /// The name with which a chart was rendered if the files have none, by the folder of its deployment.
    pub guessed_releases: HashMap<String, String>,
    /// The property files of topics, by their cluster.
    pub topic_files: HashMap<Option<ClusterRef>, Vec<TopicFile>>,
    /// The literal settings of templates and scripts, file by file.
    pub excerpts: Vec<Excerpt>,
    /// The size limits that were only found by their names.
    pub size_limits: SizeLimits,
    /// Where an installer puts Kafka's tools, if that is not in `PATH`. The key is the folder of a host.
    pub tool_folders: HashMap<String, String>,
    /// The firewalls of the hosts of inventories, by machine.
    pub firewalls: HashMap<String, Vec<Firewall>>,
    /// The folders of the hosts that stand for all hosts of a play, because no inventory lists those.
    pub unlisted_hosts: HashSet<String>,
    /// What the tasks of Ansible leave on each host, by its folder. Only collected for a plan.
    pub outcomes: HashMap<String, Vec<crate::handlers::Outcome>>,
    /// Comments for kraftlint in files that were only searched. Another run may need those that seem unused.
    pub other_comments: Vec<Span>,
    pub(crate) scripted: HashMap<NodeRef, Scripted>,
}

/// A value of the six checks that a container and an unused copy of its settings both write out, each in its own way.
#[derive(Debug)]
pub struct Contradiction {
    /// The key of Kafka.
    pub key: &'static str,
    /// The value in the copy.
    pub of_copy: Text,
    /// That of the container.
    pub of_container: Text,
    /// The container.
    pub container: crate::ProcessRef,
}

/// A sample or a backup.
#[derive(Debug)]
pub struct SetAside {
    /// Where it defines a node.
    pub place: Span,
    /// What it seems to be: `a copy of server.properties`.
    pub what: String,
    /// Somebody may still run it, so a hint says that it was not checked.
    pub is_guess: bool,
}

/// What may be a node, but was not checked as one.
#[derive(Debug)]
pub struct Overlooked {
    /// Its line with the roles, the voters or the format command, or the name of its container.
    pub place: Span,
    /// Why it gave no node.
    pub obstacle: Obstacle,
    /// Its container, if it is one.
    pub process: Option<crate::ProcessRef>,
    /// The hosts and ports of its voters, as far as they are written there.
    pub voters: Vec<(String, u16)>,
}

/// What has kept settings from becoming a node.
#[derive(Debug)]
pub enum Obstacle {
    /// The command of their container starts no server.
    Command,
    /// Its image is not known to make a server of them.
    UnknownImage,
    /// Its image has Kafka, but does not read them.
    IgnoredByImage,
    /// Their file was taken for this: `a copy of server.properties`.
    SetAside(String),
    /// No reader has followed them to a server.
    UnknownUse,
    /// They are in a compose file that changes a service of another one, and no command shows which.
    UnknownBase,
    /// They are a format command in a script for Windows, which no reader follows.
    WindowsScript,
}

/// How a template counts the hosts of a group, for their node ids and for the voters.
#[derive(Debug)]
pub struct Numbering {
    /// The node id of the first host.
    pub first_node: i32,
    /// The id of the first voter.
    pub first_voter: i32,
    /// The expression for the id of a voter.
    pub place: Span,
}
