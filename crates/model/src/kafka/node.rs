//! [`Node`]: one Kafka server, with the settings that it will read and the origin of each.
//!
//! The other files of this folder add the lookups for its settings, roles, quorum, listeners and release.

use std::fmt;
use std::sync::{Arc, OnceLock};

use super::jaas_file::JaasFile;
use super::meta_properties::MetaProperties;
use super::release_evidence::ReleaseEvidence;
use crate::compose::projects::MissingEnvFile;
use crate::deployments::entrypoint::ImageEntrypoint;
use crate::deployments::host::{ConfigPathMismatch, Host, HostNumbering, InitialClusterId};
use crate::diff::deploy_effects::DeployEffects;
use crate::diff::node_inputs::InputParts;
use crate::kubernetes::operator::OperatorMember;
use crate::mention::Mention;
use crate::network::stack::NetworkStack;
use crate::scripts::encoding_problems::InvisibleCharacter;
use crate::scripts::machine_setup::MachineSetup;
use crate::table::{NodeRef, ProcessRef};
use kraftlint_knowledge::image::dockerfile::BuiltImage;
use kraftlint_knowledge::image::{MissingId, RecognisedImage};
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use kraftlint_knowledge::kafka::listener::{ParsedListeners, ParsedProtocolMap};
use kraftlint_knowledge::kafka::role::Roles;
use kraftlint_knowledge::kafka::setting::{KafkaSettings, Setting};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_knowledge::kafka::voter::ParsedVoters;
use kraftlint_knowledge::script::{FormatCall, KeytoolCertificate, ServerStart};
use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::container::Variable;
use kraftlint_reading::gap::InputGap;
use kraftlint_reading::properties::Properties;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::{SliceBounds, Text};

/// One Kafka server with its effective settings, on any platform: a broker, a controller or both, or a broker in ZooKeeper mode.
///
/// Use [`Node::lookup`] to read a setting. It tells a key that is not set from one that may be set where kraftlint cannot see it.
#[derive(Debug)]
pub struct Node {
    /// The reference to this node in the model. `Model::add_node` sets it.
    pub node_ref: NodeRef,
    /// The long name, which is unique in the run: `host1/kafka`.
    pub name: String,
    /// The span that defines the node. Findings about missing settings point here.
    pub anchor: Span,
    /// The files that configure the node.
    pub files: Vec<FileId>,
    /// The folder of the first file that configures the node.
    pub folder: String,
    /// The container image, if the node runs in one.
    pub image: RecognisedImage,
    /// The span of the image's name, if the image is unknown and its variables are interpreted by their naming convention.
    pub unknown_image_span: Option<Span>,
    /// False for a container whose image is unknown. Such an image may contain more settings.
    pub is_image_known: bool,
    /// The Kafka releases that the node may run.
    pub versions: VersionSet,
    /// The evidence for the node's Kafka release, strongest first.
    pub release_evidence: Vec<ReleaseEvidence>,
    /// The container that runs the node, if any.
    pub process: Option<ProcessRef>,
    /// The node's position in its cluster, if an operator creates the node.
    pub operator_member: Option<Box<OperatorMember>>,
    /// The machine for which a template was rendered to produce this node.
    pub host: Option<Arc<Host>>,
    /// For a node with a `host`: the name that all nodes of the same template share.
    pub template: Option<String>,
    /// The alias that cp-ansible is told to use for the node's host, if cp-ansible also generates the voters.
    pub cp_ansible_alias: Option<Box<Text>>,
    /// Set if the node's systemd unit starts Kafka with another property file than the node's own.
    pub config_path_mismatch: Option<Box<ConfigPathMismatch>>,
    /// If the node is only incomplete because an installer adds settings: the keys that the installer never adds.
    pub keys_never_added_by_installer: &'static [&'static str],
    /// The settings that Kafka gets, each with its origin.
    pub settings: KafkaSettings,
    /// Why the node may have more settings than the files show.
    pub settings_gap: Option<InputGap>,
    /// The cluster ids that the files give to this node in particular.
    pub cluster_ids: Vec<NodeClusterId>,
    /// The settings that refer to a configuration provider, as they are written. In `settings`, the reference is a hole.
    pub provider_settings: Vec<Setting>,
    /// The `kafka-storage format` commands for the node's directories.
    pub format_calls: Vec<FormatCall>,
    /// The commands in scripts and systemd units that start Kafka with the node's property file.
    pub starts: Vec<ServerStart>,
    /// The span that represents Kafka's sample file, if some settings come from that file.
    pub sample: Option<Span>,
    /// The value of `log.dirs` at the time of the node's only format command, if the same script also starts the node.
    pub formatted_dirs: Option<Box<Text>>,
    /// Whether a script writes the node's property file, so that its unknown values depend on that script.
    pub is_written_by_script: bool,
    /// What the node's image does if it gets no cluster id.
    pub missing_id: MissingId,
    /// The `meta.properties` of the node's formatted log directories.
    pub meta_properties: Vec<MetaProperties>,
    /// Log directories that are available next to formatted ones but have no `meta.properties`; written as in
    /// `log.dirs`.
    pub unformatted_dirs: Vec<String>,
    /// What the image's entrypoint receives apart from settings. `None` if the entrypoint does not run, or if something may change its
    /// input.
    pub entrypoint: Option<Box<ImageEntrypoint>>,
    /// If a command starts Kafka without the entrypoint: the container's variables that Kafka's own scripts read, and that the command
    /// leaves unchanged.
    pub script_variables: Vec<Variable>,
    /// The JAAS file of the node's JVM, if the JVM options name one that is available.
    pub jaas: Option<Box<JaasFile>>,
    /// If all hosts of a group get the node's template unchanged: the span of the quorum setting, which lists that group.
    pub group_quorum_span: Option<Span>,
    /// The certificate in the node's key store, if that is a PEM file among the checked files.
    pub certificate: Option<Box<KeytoolCertificate>>,
    /// The contents of the node's Dockerfile, if Compose builds the image and the file is available.
    pub built_image: Option<Box<BuiltImage>>,
    /// The property files that are mounted into the node's container.
    pub mounted_files: Vec<FileId>,
    /// The node's `server.properties`, if it is embedded in another file.
    pub inline_file: Option<Arc<Properties>>,
    /// The invisible characters that were removed from the node's variables.
    pub invisible_characters: Vec<InvisibleCharacter>,
    /// For a node that a property file defines: the `--volume` options of the `docker run` in whose container it runs.
    pub run_volumes: Vec<Text>,
    /// The network stack that the node runs in.
    pub stack: NetworkStack,
    /// Whether all mounts of the node's container are listed, and its start adds no file. Some variables may still be unknown.
    pub shows_all_files: bool,
    /// Whether the user has changed the image's scripts, but only in a way that leaves all settings as they are.
    pub has_known_patch: bool,
    /// Whether the container's command only runs the image's start script if a test passes.
    pub has_guarded_start: bool,
    /// Whether a `server.properties` saved from the running node has filled in its settings. If so, it has no unknown settings.
    pub is_completed_by_snapshot: bool,
    /// For a saved controller that replaces a container which does not publish its port: the place of that container.
    pub unpublished_by: Option<Span>,
    /// Whether the node's file is named like a copy and repeats another node, but seems to be meant for a node of its own.
    pub is_assumed_copy: bool,
    /// If the node is only in its cluster by a guess: the first node of the group that joined with it. See
    /// [`crate::uncertainty::guessed_joins`].
    pub joined_by_guess: Option<NodeRef>,
    /// Whether the node runs outside containers, in a setup that contains a JAAS file with a `KafkaServer` section.
    pub is_beside_jaas_file: bool,
    /// For a controller whose file several containers mount and start in an unknown way: the ids of the voters that are named like
    /// those containers.
    pub mounted_by_voters: Vec<i32>,
    /// Set if the node's template numbers the hosts of one group twice: for the node ids and for the voters.
    pub numbering: Option<HostNumbering>,
    /// The places where the node uses a value that is unknown until an env file has been created from its example.
    pub values_in_missing_env_files: Vec<(Span, MissingEnvFile)>,
    /// What scripts probably do on the node's machine.
    pub machine_setup: MachineSetup,
    /// The side effects of deploying and starting the node.
    pub deploy_effects: DeployEffects,
    /// The base images of the node's image, if they are also built from these files. Only collected for a plan.
    pub base_images: Vec<(Text, ServiceBuild)>,
    /// Everything that reaches the node, such as variables and files. Only collected for a plan.
    pub inputs: InputParts,
    /// A cache of parsed settings that many rules need. It is filled on first use, when the settings are complete.
    pub cache: NodeCache,
}

impl Node {
    /// Creates a node without files or settings, on an unspecified host.
    pub fn new(name: &str, anchor: Span, folder: &str, versions: VersionSet) -> Node {
        Node {
            node_ref: NodeRef::default(),
            name: name.to_owned(),
            anchor,
            files: Vec::new(),
            folder: folder.to_owned(),
            image: RecognisedImage::unknown(),
            unknown_image_span: None,
            is_image_known: true,
            versions,
            release_evidence: Vec::new(),
            process: None,
            operator_member: None,
            host: None,
            template: None,
            cp_ansible_alias: None,
            config_path_mismatch: None,
            keys_never_added_by_installer: &[],
            settings: KafkaSettings::default(),
            settings_gap: None,
            cluster_ids: Vec::new(),
            provider_settings: Vec::new(),
            format_calls: Vec::new(),
            starts: Vec::new(),
            sample: None,
            formatted_dirs: None,
            is_written_by_script: false,
            missing_id: MissingId::Unknown,
            meta_properties: Vec::new(),
            unformatted_dirs: Vec::new(),
            entrypoint: None,
            script_variables: Vec::new(),
            jaas: None,
            group_quorum_span: None,
            certificate: None,
            built_image: None,
            mounted_files: Vec::new(),
            inline_file: None,
            invisible_characters: Vec::new(),
            run_volumes: Vec::new(),
            stack: NetworkStack::UnknownHost,
            shows_all_files: false,
            has_known_patch: false,
            has_guarded_start: false,
            is_completed_by_snapshot: false,
            unpublished_by: None,
            is_assumed_copy: false,
            joined_by_guess: None,
            is_beside_jaas_file: false,
            mounted_by_voters: Vec::new(),
            numbering: None,
            values_in_missing_env_files: Vec::new(),
            machine_setup: MachineSetup::default(),
            deploy_effects: DeployEffects::default(),
            base_images: Vec::new(),
            inputs: InputParts::new(),
            cache: NodeCache::default(),
        }
    }

    /// The setting with the node's id: `node.id`, or its synonym `broker.id`.
    pub fn id_setting(&self) -> Option<&Setting> {
        self.settings.get("node.id").or_else(|| self.settings.get("broker.id"))
    }

    /// The node's id, if it is known.
    pub fn id(&self) -> Option<i32> {
        *self.cache.id.get_or_init(|| self.id_setting()?.value.number())
    }

    /// The cluster id that the files give the node, if it is known. An image's default id is ignored, because it says nothing about
    /// which cluster the node belongs to.
    pub fn written_cluster_id(&self) -> Option<&str> {
        self.cluster_ids.iter().find_map(|id| match &id.value {
            IdValue::Known(text) if id.source != IdSource::Image => text.known_str().map(str::trim),
            _ => None,
        })
    }

    /// The cluster id that the first run of the node's Ansible playbook produces, if the id is otherwise unknown.
    pub fn initial_cluster_id(&self) -> Option<&InitialClusterId> {
        let [NodeClusterId { value: IdValue::Unknown, source, .. }] = *self.cluster_ids else { return None };
        let config = self.format_calls.first().and_then(|format| format.config.as_ref()?.known_str());
        self.host.as_ref()?.initial_cluster_id(source, config)
    }

    /// The node's name for display, with its id if that is known: `kafka-2 (id 2)`.
    pub fn title(&self) -> String {
        match self.id() {
            Some(id) => Mention { name: &self.name, id: &format!(" (id {id})") }.to_string(),
            None => self.to_string(),
        }
    }

    /// Clears the values that were cached from the settings of a node. Call this whenever the settings change.
    pub fn clear_cache(&mut self) {
        self.cache = NodeCache::default();
    }
}

/// Two nodes are equal if they are the same row of the model.
impl PartialEq for Node {
    fn eq(&self, other: &Node) -> bool {
        self.node_ref == other.node_ref
    }
}

impl Eq for Node {}

/// Prints the node's name. In a finding, the output replaces it with the short name.
impl fmt::Display for Node {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Mention { name: &self.name, id: "" }.fmt(f)
    }
}

/// A node's cache of values that are computed from its settings.
#[derive(Debug, Default)]
pub struct NodeCache {
    id: OnceLock<Option<i32>>,
    pub(super) roles: OnceLock<Option<Roles>>,
    pub(super) voters: OnceLock<ParsedVoters>,
    pub(super) listeners: OnceLock<ParsedListeners>,
    pub(super) advertised: OnceLock<ParsedListeners>,
    pub(super) controller_names: OnceLock<Vec<SliceBounds>>,
    pub(super) protocols: OnceLock<ParsedProtocolMap>,
    /// For each entry of `listeners`, whether `controller.listener.names` names it.
    pub(super) controller_flags: OnceLock<Option<Box<[bool]>>>,
    pub(super) is_plaintext: OnceLock<bool>,
    pub(crate) machine: OnceLock<Option<String>>,
}
