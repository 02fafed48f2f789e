//! [`Node`]: one Kafka server, with the settings that it will read and the origin of each.

use std::fmt;
use std::sync::{Arc, OnceLock};

use super::jaas_file::JaasFile;
use super::release_evidence::ReleaseEvidence;
use crate::deployments::entrypoint::ImageEntrypoint;
use crate::deployments::host::{FirstId, Host, HostNumbering, OtherFile};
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
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use kraftlint_knowledge::kafka::listener::{
    Listener, ListenerList, PROTOCOLS, ProtocolMap, ReadListeners, ReadProtocolMap,
};
use kraftlint_knowledge::kafka::role::Roles;
use kraftlint_knowledge::kafka::setting::{KafkaSettings, Setting, SettingOrigin};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_knowledge::kafka::voter::{ReadVoters, VoterList};
use kraftlint_knowledge::kafka::{address, list, provider};
use kraftlint_knowledge::script::{FormatCall, KeytoolCertificate, PossibleEdits, ServerStart};
use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::container::Variable;
use kraftlint_reading::gap::{GapCause, InputGap};
use kraftlint_reading::properties::Properties;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::{Slice, SliceBounds, Slices, Text};

/// What is known about a key of a node: the result of [`Node::lookup`].
#[derive(Debug, Clone, Copy)]
pub enum SettingLookup<'n> {
    Set(&'n Setting),
    /// The key is not set. Holds Kafka's default, which is the same in every release that the node may run.
    Default(&'static str),
    /// The key is not set, and has no default.
    Unset,
    /// The key may be set somewhere that kraftlint cannot see, or its default depends on the release.
    Unknown(Option<&'n InputGap>),
}

impl<'n> SettingLookup<'n> {
    /// Looks up the default of `key` in `versions`. The result is `Unknown` if those releases disagree.
    pub fn default_of(scope: ConfigScope, key: &str, versions: VersionSet) -> SettingLookup<'n> {
        let mut defaults = catalog::defs(scope, key)
            .iter()
            .filter(|def| def.releases & versions.bits() != 0)
            .map(|def| def.default.value());
        let Some(first) = defaults.next() else { return SettingLookup::Unset };
        if defaults.any(|default| default != first) {
            return SettingLookup::Unknown(None);
        }
        first.map_or(SettingLookup::Unset, SettingLookup::Default)
    }

    /// The setting, if the key is set.
    pub fn set(self) -> Option<&'n Setting> {
        match self {
            SettingLookup::Set(setting) => Some(setting),
            _ => None,
        }
    }

    /// The value, set or default, if it is known.
    pub fn known(self) -> Option<&'n str> {
        match self {
            SettingLookup::Set(setting) => setting.value.known().map(str::trim),
            SettingLookup::Default(value) => Some(value),
            _ => None,
        }
    }

    /// True if the key is certainly not set.
    pub fn is_unset(self) -> bool {
        matches!(self, SettingLookup::Default(_) | SettingLookup::Unset)
    }
}

/// The `meta.properties` file of a formatted log directory.
#[derive(Debug, Clone)]
pub struct MetaProperties {
    pub file: FileId,
    /// `cluster.id`.
    pub cluster_id: Option<Text>,
    /// `node.id`.
    pub node_id: Option<Text>,
    /// `broker.id` of a version 0 file.
    pub broker_id: Option<Text>,
    /// `version`.
    pub version: Option<Text>,
    /// `directory.id`.
    pub directory_id: Option<Text>,
    /// The log directory, as far as the file's path shows.
    pub folder: String,
}

/// One Kafka server with its effective settings, on any platform: a broker, a controller or both, or a broker in ZooKeeper mode.
///
/// Use [`Node::lookup`] to read a setting. It tells a key that is not set from one that may be set where kraftlint cannot see it.
#[derive(Debug)]
pub struct Node {
    /// The reference to this node in the model. `Model::add` sets it.
    // RENAME node_ref
    pub at: NodeRef,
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
    pub unknown_image: Option<Span>,
    /// False for a container whose image is unknown. Such an image may contain more settings.
    // RENAME is_image_known
    pub image_known: bool,
    /// The Kafka releases that the node may run.
    pub versions: VersionSet,
    /// The evidence for the node's Kafka release, strongest first.
    // RENAME release_evidence
    pub evidence: Vec<ReleaseEvidence>,
    /// The container that runs the node, if any.
    pub process: Option<ProcessRef>,
    /// The node's position in its cluster, if an operator creates the node.
    // RENAME operator_member
    pub member: Option<Box<OperatorMember>>,
    /// The machine for which a template was rendered to produce this node.
    pub host: Option<Arc<Host>>,
    /// For a node with a `host`: the name that all nodes of the same template share.
    pub template: Option<String>,
    /// The alias that cp-ansible is told to use for the node's host, if cp-ansible also generates the voters.
    pub alias: Option<Box<Text>>,
    /// Set if the node's systemd unit starts Kafka with another property file than the node's own.
    pub other_file: Option<Box<OtherFile>>,
    /// If the node is only incomplete because an installer adds settings: the keys that the installer never adds.
    pub never_added: &'static [&'static str],
    /// The settings that Kafka gets, each with its origin.
    pub settings: KafkaSettings,
    /// Why the node may have more settings than the files show.
    // RENAME settings_gap
    pub incomplete: Option<InputGap>,
    /// The cluster ids that the files give to this node in particular.
    pub cluster_ids: Vec<NodeClusterId>,
    /// The settings that refer to a configuration provider, as they are written. In `settings`, the reference is a hole.
    // RENAME provider_settings
    pub provided: Vec<Setting>,
    /// The `kafka-storage format` commands for the node's directories.
    // RENAME format_calls
    pub formats: Vec<FormatCall>,
    /// The commands in scripts and systemd units that start Kafka with the node's property file.
    pub starts: Vec<ServerStart>,
    /// The span that represents Kafka's sample file, if some settings come from that file.
    pub sample: Option<Span>,
    /// The value of `log.dirs` at the time of the node's only format command, if the same script also starts the node.
    pub formatted_dirs: Option<Box<Text>>,
    /// Whether a script writes the node's property file, so that only that script could tell the unknown values.
    pub is_written_by_script: bool,
    /// What the node's image does if it gets no cluster id.
    pub missing_id: MissingId,
    /// The `meta.properties` of the node's formatted log directories.
    // RENAME meta_properties
    pub metas: Vec<MetaProperties>,
    /// Log directories that are available next to formatted ones but have no `meta.properties`; written as in
    /// `log.dirs`.
    // RENAME unformatted_dirs
    pub unformatted: Vec<String>,
    /// What the image's entrypoint receives apart from settings. `None` if the entrypoint does not run, or if something may change its
    /// input.
    // RENAME entrypoint
    pub entry: Option<Box<ImageEntrypoint>>,
    /// If a command starts Kafka without the entrypoint: the container's variables that Kafka's own scripts read, and that the command
    /// leaves unchanged.
    // RENAME script_variables
    pub for_scripts: Vec<Variable>,
    /// The JAAS file of the node's JVM, if the JVM options name one that is available.
    pub jaas: Option<Box<JaasFile>>,
    /// If all hosts of a group get the node's template unchanged: the span of the quorum setting, which lists that group.
    pub quorum_of_group: Option<Span>,
    /// The certificate in the node's key store, if that is a PEM file among the checked files.
    pub certificate: Option<Box<KeytoolCertificate>>,
    /// The contents of the node's Dockerfile, if Compose builds the image and the file is available.
    pub built: Option<Box<BuiltImage>>,
    /// The property files that are mounted into the node's container.
    pub mounted_files: Vec<FileId>,
    /// The node's `server.properties`, if it is embedded in another file.
    pub inline_file: Option<Arc<Properties>>,
    /// The invisible characters that were removed from the node's variables.
    // RENAME invisible_characters
    pub invisible: Vec<InvisibleCharacter>,
    /// For a node that a property file defines: the `--volume` options of the `docker run` in whose container it runs.
    pub run_volumes: Vec<Text>,
    /// The network stack that the node runs in.
    pub stack: NetworkStack,
    /// Whether all mounts of the node's container are listed, and its start adds no file. Some variables may still be unknown.
    pub shows_all_files: bool,
    /// Whether the user has changed the image's scripts, but only in a way that leaves all settings as they are.
    pub has_known_patch: bool,
    /// Whether the container's command only runs the image's start script if a test passes.
    // RENAME has_guarded_start
    pub has_guard: bool,
    /// Whether a `server.properties` saved from the running node has filled in its settings. If so, it has no unknown settings.
    // RENAME is_completed_by_snapshot
    pub is_finished: bool,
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
    /// The places where the node uses a variable that has no value because `.env` is missing, each with the example file that sets it.
    pub set_in_examples: Vec<(Span, String)>,
    /// What scripts probably do on the node's machine.
    // RENAME machine_setup
    pub scripted: MachineSetup,
    /// The side effects of deploying and starting the node.
    // RENAME deploy_effects
    pub handling: DeployEffects,
    /// The base images of the node's image, if they are also built from these files. Only collected for a plan.
    pub base_images: Vec<(Text, ServiceBuild)>,
    /// Everything that reaches the node, such as variables and files. Only collected for a plan.
    pub inputs: InputParts,
    /// A cache of parsed settings that many rules need. It is filled on first use, when the settings are complete.
    // RENAME cache
    pub known: NodeCache,
}

/// A node's cache of values that are computed from its settings.
#[derive(Debug, Default)]
pub struct NodeCache {
    id: OnceLock<Option<i32>>,
    roles: OnceLock<Option<Roles>>,
    voters: OnceLock<ReadVoters>,
    listeners: OnceLock<ReadListeners>,
    advertised: OnceLock<ReadListeners>,
    controller_names: OnceLock<Vec<SliceBounds>>,
    protocols: OnceLock<ReadProtocolMap>,
    /// For each entry of `listeners`, whether `controller.listener.names` names it.
    controller_flags: OnceLock<Option<Box<[bool]>>>,
    is_plaintext: OnceLock<bool>,
    pub(crate) machine: OnceLock<Option<String>>,
}

/// Whether `controller.listener.names` names a listener.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ListenerKind {
    Controller,
    Broker,
}

/// How the inter-broker listener is chosen.
#[derive(Debug)]
pub enum InterBroker<'m> {
    /// `inter.broker.listener.name` names the listener. Holds the setting and the name in upper case.
    Named(&'m Setting, String),
    /// `security.inter.broker.protocol` selects the listener that is named after the protocol.
    ByProtocol(&'m Setting, String),
    /// Neither key is set, so the listener is `PLAINTEXT`.
    Default,
}

impl InterBroker<'_> {
    /// The listener's name, upper case.
    pub fn name(&self) -> &str {
        match self {
            InterBroker::Named(_, name) | InterBroker::ByProtocol(_, name) => name,
            InterBroker::Default => "PLAINTEXT",
        }
    }
}

/// A listener of a broker, as it is advertised to others.
#[derive(Debug)]
pub struct AdvertisedListener<'m> {
    /// `advertised.listeners`, or `listeners` if that key is not set.
    pub setting: &'m Setting,
    pub listener: Listener<'m>,
    /// The listener with this name that the broker opens.
    // RENAME opened_listener
    pub opened: Listener<'m>,
}

/// Two references are equal if they are to the same node of the model.
impl PartialEq for Node {
    fn eq(&self, other: &Node) -> bool {
        self.at == other.at
    }
}

impl Eq for Node {}

/// Prints the node's name. In a finding, the output replaces it with the short name.
impl fmt::Display for Node {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Mention { name: &self.name, id: "" }.fmt(f)
    }
}

impl Node {
    /// A node on some host, without files or settings.
    pub fn new(name: &str, anchor: Span, folder: &str, versions: VersionSet) -> Node {
        Node {
            at: NodeRef::default(),
            name: name.to_owned(),
            anchor,
            files: Vec::new(),
            folder: folder.to_owned(),
            image: RecognisedImage::unknown(),
            unknown_image: None,
            image_known: true,
            versions,
            evidence: Vec::new(),
            process: None,
            member: None,
            host: None,
            template: None,
            alias: None,
            other_file: None,
            never_added: &[],
            settings: KafkaSettings::default(),
            incomplete: None,
            cluster_ids: Vec::new(),
            provided: Vec::new(),
            formats: Vec::new(),
            starts: Vec::new(),
            sample: None,
            formatted_dirs: None,
            is_written_by_script: false,
            missing_id: MissingId::Unknown,
            metas: Vec::new(),
            unformatted: Vec::new(),
            entry: None,
            for_scripts: Vec::new(),
            jaas: None,
            quorum_of_group: None,
            certificate: None,
            built: None,
            mounted_files: Vec::new(),
            inline_file: None,
            invisible: Vec::new(),
            run_volumes: Vec::new(),
            stack: NetworkStack::SomeHost,
            shows_all_files: false,
            has_known_patch: false,
            has_guard: false,
            is_finished: false,
            unpublished_by: None,
            is_assumed_copy: false,
            joined_by_guess: None,
            is_beside_jaas_file: false,
            mounted_by_voters: Vec::new(),
            numbering: None,
            set_in_examples: Vec::new(),
            scripted: MachineSetup::default(),
            handling: DeployEffects::default(),
            base_images: Vec::new(),
            inputs: InputParts::new(),
            known: NodeCache::default(),
        }
    }

    /// Records that commands may edit the node's property file before Kafka starts: the settings that they affect become unknown, and
    /// the node may have more settings.
    pub fn mark_edited_unknown(&mut self, edits: &PossibleEdits<'_>) {
        let Some((span, why)) = edits.reason() else { return };
        let editable = || {
            let settings = self.settings.iter();
            settings.filter(|setting| matches!(setting.origin, SettingOrigin::File | SettingOrigin::Image))
        };
        let entries = Vec::from_iter(editable().map(|setting| (setting.key(), setting.value.as_str())));
        let mut changed = Vec::new();
        for (setting, is_affected) in editable().zip(edits.concerns(&entries)) {
            if is_affected {
                changed.push(setting.clone());
            }
        }
        for setting in changed {
            let value = Text::hole(setting.value.span());
            self.settings.set(Setting { value, overrides: Vec::new(), ..setting });
        }
        self.incomplete.get_or_insert(InputGap::new(span, GapCause::StartScript, why));
        self.forget_answers();
    }

    /// Makes references such as `${file:…}` in the settings unknown, because a config provider resolves them when Kafka starts.
    pub fn mark_provided_unknown(&mut self) {
        let Some(settings) = provider::with_holes(&self.settings) else { return };
        let is_changed = |own: &&Setting| {
            settings.get(own.key()).is_some_and(|new| new.value.as_str() != own.value.as_str())
        };
        self.provided = self.settings.iter().filter(is_changed).cloned().collect();
        self.replace_settings(settings);
    }

    /// Replaces the node's settings, and clears the values that were cached from them.
    pub fn replace_settings(&mut self, settings: KafkaSettings) {
        self.settings = settings;
        self.forget_answers();
    }

    /// What is known about a server key of the node.
    #[inline]
    pub fn lookup(&self, key: &str) -> SettingLookup<'_> {
        self.settings.get(key).map_or_else(|| self.lookup_unset(key), SettingLookup::Set)
    }

    /// What is known about a key that is not among the node's settings.
    fn lookup_unset(&self, key: &str) -> SettingLookup<'_> {
        if self.incomplete.is_some() && !self.never_added.contains(&key) {
            return SettingLookup::Unknown(self.incomplete.as_ref());
        }
        if self.unknown_image.is_some() {
            return SettingLookup::Unknown(None);
        }
        SettingLookup::default_of(ConfigScope::Server, key, self.versions)
    }

    /// Whether a key that is not among the node's settings may still be set. An unknown image may set any key.
    pub(crate) fn may_have_more(&self) -> bool {
        self.incomplete.is_some() || self.unknown_image.is_some()
    }

    /// Why the node may have more settings, unless the reason is that an installer adds them.
    // RENAME gap_unless_installer
    pub fn owners_gap(&self) -> Option<&InputGap> {
        if self.never_added.is_empty() { self.incomplete.as_ref() } else { None }
    }

    /// True if the node cannot have any unknown settings. Only then can kraftlint report a missing setting.
    pub fn is_complete(&self) -> bool {
        if self.incomplete.is_some() || !self.image_known {
            return false;
        }
        match &self.entry {
            Some(entry) => entry.complete && entry.pristine,
            // Without the image's entrypoint, a property file has all settings.
            None => {
                self.process.is_none()
                    || self.member.is_some()
                    || self.sample.is_some()
                    || self.has_known_patch
                    || self.settings.iter().any(|s| s.origin == SettingOrigin::File)
            }
        }
    }

    /// The name and value of the container's environment variable `name`, if it is set.
    pub fn variable(&self, name: &str) -> Option<(&Text, &Text)> {
        if let Some(setting) = self.settings.of_variable(name) {
            return Some((&setting.name, &setting.value));
        }
        let rest = self.entry.as_ref().map_or(&self.for_scripts, |entry| &entry.rest);
        let variable = rest.iter().find(|variable| variable.name.as_str() == name)?;
        Some((&variable.name, variable.value.as_ref()?))
    }

    /// The setting with the node's id: `node.id`, or its synonym `broker.id`.
    pub fn id_setting(&self) -> Option<&Setting> {
        self.settings.get("node.id").or_else(|| self.settings.get("broker.id"))
    }

    /// The node's id, if it is known.
    pub fn id(&self) -> Option<i32> {
        *self.known.id.get_or_init(|| self.id_setting()?.value.number())
    }

    /// The cluster id that the files give the node, if it is known. An image's default id is ignored, because it says nothing about
    /// which cluster the node belongs to.
    pub fn written_cluster_id(&self) -> Option<&str> {
        self.cluster_ids.iter().find_map(|id| match &id.value {
            IdValue::Known(text) if id.source != IdSource::Image => text.known().map(str::trim),
            _ => None,
        })
    }

    /// True if the node may be meant for KRaft mode: it has roles, or nothing names ZooKeeper and it has, or may have, a key of KRaft.
    pub fn is_kraft(&self) -> bool {
        const KRAFT_KEYS: [&str; 4] = [
            "node.id",
            "controller.quorum.voters",
            "controller.quorum.bootstrap.servers",
            "controller.listener.names",
        ];
        match self.lookup("process.roles") {
            SettingLookup::Set(setting) => !setting.value.as_str().trim().is_empty(),
            _ if self.settings.get("zookeeper.connect").is_some() => false,
            SettingLookup::Unknown(Some(_)) => true,
            _ => KRAFT_KEYS.iter().any(|key| self.settings.get(key).is_some()),
        }
    }

    /// The node's roles, if they are known. A ZooKeeper-mode broker has none.
    pub fn roles(&self) -> Option<Roles> {
        *self.known.roles.get_or_init(|| match self.lookup("process.roles") {
            SettingLookup::Set(setting) => Roles::parse(setting.value.slice()),
            SettingLookup::Unknown(Some(_)) => None,
            // Without `process.roles`, the node has no role, although releases treat that differently.
            _ => Some(Roles::default()),
        })
    }

    /// True if the node is certainly a controller.
    pub fn is_controller(&self) -> bool {
        self.roles().is_some_and(|r| r.controller)
    }

    /// True if the node certainly has the broker role.
    pub fn is_broker(&self) -> bool {
        self.roles().is_some_and(|r| r.broker)
    }

    /// True for a broker in KRaft or ZooKeeper mode. In ZooKeeper mode it must set `advertised.listeners`, because without that key,
    /// old releases take the address from other settings.
    pub fn serves_clients(&self) -> bool {
        if self.is_broker() {
            return true;
        }
        !self.is_kraft()
            && self.settings.get("zookeeper.connect").is_some()
            && self.advertised().is_some()
            && !self.versions.within(VersionSet::since((4, 0, 0)))
    }

    /// The setting and the entries of the static voter list, if it is set.
    pub fn voters(&self) -> Option<(&Setting, VoterList<'_>)> {
        let setting = self.settings.get("controller.quorum.voters")?;
        let read = self.known.voters.get_or_init(|| ReadVoters::of(&setting.value));
        Some((setting, read.over(&setting.value)))
    }

    /// The ids in the static voter list, sorted, if all of them are known.
    pub fn voter_ids(&self) -> Option<Vec<i32>> {
        let (_, voters) = self.voters()?;
        if voters.incomplete || voters.faults().next().is_some() {
            return None;
        }
        let mut ids: Vec<i32> = voters.iter().map(|voter| voter.id).collect::<Option<_>>()?;
        ids.order();
        ids.dedup();
        Some(ids).filter(|ids| !ids.is_empty())
    }

    /// `listeners`, if they are set.
    pub fn listeners(&self) -> Option<(&Setting, ListenerList<'_>)> {
        let setting = self.settings.get("listeners")?;
        let read = self.known.listeners.get_or_init(|| ReadListeners::of(&setting.value));
        Some((setting, read.over(&setting.value)))
    }

    /// `advertised.listeners`, if they are set.
    pub fn advertised(&self) -> Option<(&Setting, ListenerList<'_>)> {
        let setting = self.settings.get("advertised.listeners")?;
        let read = self.known.advertised.get_or_init(|| ReadListeners::of(&setting.value));
        Some((setting, read.over(&setting.value)))
    }

    /// `listener.security.protocol.map`, if it is set.
    pub fn protocols(&self) -> Option<(&Setting, ProtocolMap<'_>)> {
        let setting = self.settings.get("listener.security.protocol.map")?;
        let read = self.known.protocols.get_or_init(|| ReadProtocolMap::of(&setting.value));
        Some((setting, read.over(&setting.value)))
    }

    /// The elements of `controller.listener.names`, if that key is set.
    pub fn controller_names(&self) -> Option<(&Setting, Slices<'_>)> {
        let setting = self.settings.get("controller.listener.names")?;
        let read = || list::filled(setting.value.slice()).map(Slice::extent).collect();
        Some((setting, Slices::new(&setting.value, self.known.controller_names.get_or_init(read))))
    }

    /// The cluster id that the first run of the node's Ansible playbook produces, if the id is otherwise unknown.
    pub fn first_id(&self) -> Option<&FirstId> {
        let [NodeClusterId { value: IdValue::Unknown, source, .. }] = *self.cluster_ids else { return None };
        let config = self.formats.first().and_then(|format| format.config.as_ref()?.known());
        self.host.as_ref()?.first_id(source, config)
    }

    /// Whether the node is one definition for the machines of all voters, such as a template in which only the id and some names
    /// differ.
    pub fn is_for_each_voter(&self) -> bool {
        let Some((_, voters)) = self.voters() else { return false };
        let has_unknown_id = self.id_setting().is_some_and(|id| id.value.known().is_none());
        if self.process.is_some() || !self.is_controller() || !has_unknown_id {
            return false;
        }
        let mut hosts = voters.iter().filter_map(|voter| voter.host());
        let Some(first) = hosts.next() else { return false };
        !address::stays_on_machine(first) && hosts.any(|other| other != first)
    }

    /// The listeners that the quorum uses. `None` if that is unknown.
    pub fn controller_listeners(&self) -> Option<Vec<Listener<'_>>> {
        self.controller_names()?;
        self.listeners_of_kind(ListenerKind::Controller)
    }

    /// The listeners that the quorum does not use. `None` if that is unknown.
    pub fn broker_listeners(&self) -> Option<Vec<Listener<'_>>> {
        self.listeners_of_kind(ListenerKind::Broker)
    }

    /// The node's listeners of one kind. `None` if `listeners` is not set, or if it or `controller.listener.names` is partly unknown.
    fn listeners_of_kind(&self, kind: ListenerKind) -> Option<Vec<Listener<'_>>> {
        let (_, listeners) = self.listeners()?;
        let controller_flags = self.known.controller_flags.get_or_init(|| {
            let names = self.controller_names().map(|(_, names)| names).unwrap_or_default();
            let is_named =
                |listener: &str| names.iter().any(|name| name.as_str().eq_ignore_ascii_case(listener));
            let is_known = !listeners.incomplete && !names.iter().any(Slice::has_hole);
            is_known.then(|| listeners.names().map(is_named).collect())
        });
        let controller_flags = controller_flags.as_ref()?;
        let mut chosen = Vec::with_capacity(controller_flags.len());
        for (listener, is_controller) in listeners.iter().zip(controller_flags) {
            if *is_controller == (kind == ListenerKind::Controller) {
                chosen.push(listener);
            }
        }
        Some(chosen)
    }

    /// True if the node uses neither TLS nor SASL, according to its protocol map or, without a map, the names of its listeners.
    pub fn is_plaintext(&self) -> bool {
        *self.known.is_plaintext.get_or_init(|| match self.protocols() {
            Some((_, map)) => map.iter().all(|entry| entry.protocol.as_str() == "PLAINTEXT"),
            None => {
                let is_secure = |name: &str| PROTOCOLS.iter().skip(1).any(|p| p.eq_ignore_ascii_case(name));
                let names = self.controller_names().map(|(_, names)| names).unwrap_or_default();
                self.listeners().is_some_and(|(_, all)| !all.names().any(is_secure))
                    && !names.iter().any(|name| is_secure(name.as_str()))
            }
        })
    }

    /// The listener for traffic between brokers. `None` if that is unknown.
    pub fn inter_broker(&self) -> Option<InterBroker<'_>> {
        let name = |setting: &Setting| Some(setting.value.known()?.trim().to_uppercase());
        if let Some(setting) = self.settings.get("inter.broker.listener.name") {
            return Some(InterBroker::Named(setting, name(setting)?));
        }
        match self.settings.get("security.inter.broker.protocol") {
            _ if self.incomplete.is_some() => None,
            Some(setting) => Some(InterBroker::ByProtocol(setting, name(setting)?)),
            None => Some(InterBroker::Default),
        }
    }

    /// The configured broker listeners as others see them: the advertised ones, otherwise those that the broker
    /// opens. Empty if that is unknown.
    pub fn advertised_listeners(&self) -> Vec<AdvertisedListener<'_>> {
        let Some(opened) = self.broker_listeners() else { return Vec::new() };
        let Some((setting, advertised)) = self.advertised_or_default() else { return Vec::new() };
        let pairs = advertised.iter().filter_map(|listener| {
            let opened = *opened.iter().find(|opened| opened.name == listener.name)?;
            Some(AdvertisedListener { setting, listener, opened })
        });
        pairs.collect()
    }

    /// `advertised.listeners`, or `listeners` if that key is certainly not set.
    fn advertised_or_default(&self) -> Option<(&Setting, ListenerList<'_>)> {
        match self.lookup("advertised.listeners") {
            SettingLookup::Set(_) => self.advertised(),
            SettingLookup::Default(_) | SettingLookup::Unset => self.listeners(),
            SettingLookup::Unknown(_) => None,
        }
    }

    /// Whether the node advertises a known address that other machines can use: neither loopback nor a wildcard.
    pub fn says_where_it_is(&self) -> bool {
        let is_reachable = |host: &str| !address::is_loopback(host) && !address::is_wildcard(host);
        self.advertised().is_some_and(|(setting, listeners)| {
            !setting.value.slice().has_hole() && listeners.iter().any(|l| l.host().is_some_and(is_reachable))
        })
    }

    /// The node's name for display, with its id if that is known: `kafka-2 (id 2)`.
    pub fn title(&self) -> String {
        match self.id() {
            Some(id) => Mention { name: &self.name, id: &format!(" (id {id})") }.to_string(),
            None => self.to_string(),
        }
    }

    /// Clears the values that were cached from the settings of a node. Call this whenever the settings change.
    // RENAME clear_cache
    pub fn forget_answers(&mut self) {
        self.known = NodeCache::default();
    }

    /// Whether `listener` is the node's inter-broker listener. If the choice is unknown, a node's only broker listener must be the one.
    pub fn is_between_brokers(&self, listener: &str) -> bool {
        match self.inter_broker() {
            Some(chosen) => chosen.name() == listener,
            None => matches!(self.broker_listeners().as_deref(), Some([only]) if only.name == listener),
        }
    }
}
