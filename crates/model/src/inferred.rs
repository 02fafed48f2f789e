//! Facts that the loader inferred where the files leave them open. No error may depend on such a guess.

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

/// Facts that the loader inferred from the files but could not prove. Get them with [`Inferred::of`].
#[derive(Debug, Default)]
pub struct Inferred {
    /// The files with server settings that are not checked as nodes, such as samples and backups.
    pub set_aside: Vec<SetAside>,
    /// The values in which an unused copy of a container's settings differs from that container.
    pub contradictions: Vec<Contradiction>,
    /// The lines that set roles or voters, but are part of no node, and that nothing else reports.
    pub overlooked: Vec<Overlooked>,
    /// The parsed commands of scripts and pipelines, each with its origin. Read them through [`crate::commands`].
    pub commands: Vec<(Origin, Arc<Script>)>,
    /// The `docker compose up` commands found in CI pipelines.
    pub starts_in_jobs: Vec<Start>,
    /// The first `docker stack deploy` of each project that is deployed to Docker Swarm.
    pub stacks: HashMap<DeploymentRef, crate::launch::StackDeploy>,
    /// The reasons why what runs may differ from the files. They make findings and the results of the six checks less certain.
    pub doubts: Doubts,
    /// The nodes whose files are named like a copy and repeat another node, but seem to be meant for a node of their own.
    pub copies: HashSet<NodeRef>,
    /// The nodes that are only in their cluster by a guess, each mapped to the first node of the group that joined with it. See
    /// [`crate::guessed_joins`].
    pub joined_by_guess: HashMap<NodeRef, NodeRef>,
    /// The nodes outside containers whose setup contains a JAAS file with a `KafkaServer` section.
    pub beside_jaas_file: HashSet<NodeRef>,
    /// For a controller whose file several containers mount and start in an unknown way: the ids of the voters that are named like
    /// those containers.
    pub mounted_by_voters: HashMap<NodeRef, Vec<i32>>,
    /// The nodes whose template numbers the hosts of one group twice: for the node ids and for the voters.
    pub numberings: HashMap<NodeRef, Numbering>,
    /// Test fixtures: files that nothing starts or applies.
    pub test_data: HashSet<FileId>,
    /// The containers whose `build` comes from a script, from another service or from `[images]` in `kraftlint.toml`.
    pub built_elsewhere: HashSet<crate::ProcessRef>,
    /// Those of them whose Dockerfile is a guess: nothing builds it, but it copies the property file that they start with.
    pub built_by_hand: HashSet<crate::ProcessRef>,
    /// The base images of each node's image, if they are also built from these files. Only collected for a plan.
    pub base_images: HashMap<NodeRef, Vec<(Text, Build)>>,
    /// The places where a node uses a variable that has no value because `.env` is missing, each with the example file that sets it.
    pub set_in_examples: HashMap<NodeRef, Vec<(Span, String)>>,
    /// The examples that were read in place of a missing `.env`.
    pub dotenv_examples: HashSet<FileId>,
    /// Some of their values count as unknown, because each host is to fill in its own.
    pub has_unknown_example_values: bool,
    /// If there are such examples: the lines of compose files that have a variable.
    pub lines_with_variables: HashSet<(FileId, usize)>,
    /// The different ways in which the Compose files are started.
    pub stages: crate::stage::Stages,
    /// How scripts, units and pipelines start each Compose project, and what their commands do to its disks.
    pub launches: HashMap<DeploymentRef, Launch>,
    /// The name under which each Compose project runs.
    pub project_names: HashMap<DeploymentRef, ProjectName>,
    /// The Helm release name with which a chart was rendered if the files give none, by the folder of its deployment.
    pub guessed_releases: HashMap<String, String>,
    /// The property files with the settings of topics, by their cluster.
    pub topic_files: HashMap<Option<ClusterRef>, Vec<TopicFile>>,
    /// The settings that templates and scripts contain as literal text, file by file.
    pub excerpts: Vec<Excerpt>,
    /// The message size limits that were only found by their names.
    pub size_limits: SizeLimits,
    /// Where an installer puts Kafka's tools, if that is not in `PATH`. The key is the folder of a host.
    pub tool_folders: HashMap<String, String>,
    /// The firewalls of the hosts of inventories, by machine.
    pub firewalls: HashMap<String, Vec<Firewall>>,
    /// The folders of the hosts that represent all hosts of an Ansible play, because no inventory lists the real ones.
    pub unlisted_hosts: HashSet<String>,
    /// What Ansible's tasks leave on each host, by the folder of the host. Only collected for a plan.
    pub outcomes: HashMap<String, Vec<crate::handlers::Outcome>>,
    /// `kraftlint:` comments in files that were only searched. One that seems unused may be needed by another run.
    pub other_comments: Vec<Span>,
    /// What scripts probably do on the machine of each node.
    pub(crate) scripted: HashMap<NodeRef, Scripted>,
}

/// A setting of the six checks that has different values in a container and in an unused copy of its settings.
#[derive(Debug)]
pub struct Contradiction {
    /// The Kafka key.
    pub key: &'static str,
    /// The value in the copy.
    pub of_copy: Text,
    /// The value in the container.
    pub of_container: Text,
    /// The container.
    pub container: crate::ProcessRef,
}

/// A file with server settings that is not checked as a node, such as a sample or a backup.
#[derive(Debug)]
pub struct SetAside {
    /// The span that would define the node.
    pub place: Span,
    /// What the file seems to be: `a copy of server.properties`.
    pub what: String,
    /// Whether somebody may still run the file, in which case a hint says that it was not checked.
    pub is_guess: bool,
}

/// Settings that may define a node, but were not checked as one.
#[derive(Debug)]
pub struct Overlooked {
    /// The line with the roles, the voters or the format command, or the name of the container.
    pub place: Span,
    /// Why the settings did not become a node.
    pub obstacle: Obstacle,
    /// The container that has the settings, if any.
    pub process: Option<crate::ProcessRef>,
    /// The hosts and ports of the voters, as far as they are written there.
    pub voters: Vec<(String, u16)>,
}

/// Why server settings did not become a node.
#[derive(Debug)]
pub enum Obstacle {
    /// The container's command starts no server.
    Command,
    /// The container's image is not known to start a server with these settings.
    UnknownImage,
    /// The container's image has Kafka, but does not read these settings.
    IgnoredByImage,
    /// The file was set aside, with this description: `a copy of server.properties`.
    SetAside(String),
    /// No reader could trace the settings to a server.
    UnknownUse,
    /// The settings are in a Compose file that overrides a service of another file, and no command shows which file.
    UnknownBase,
    /// The settings are a format command in a script for Windows, which kraftlint does not read.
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
