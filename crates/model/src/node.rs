//! A node: the settings that its Kafka reads, and where each of them came from.

use std::fmt;
use std::sync::{Arc, OnceLock};

use crate::entry::Entry;
use crate::host::{Host, OtherFile};
use crate::jaas_file::JaasFile;
use crate::kubernetes::operator::Member;
use crate::mention::Mention;
use crate::saved::Invisible;
use crate::stack::Stack;
use crate::table::{NodeRef, ProcessRef};
use crate::witness::Evidence;
use knowledge::image::dockerfile::Built;
use knowledge::image::{self, Facts, Image, MissingId};
use knowledge::kafka::catalog::{self, Scope};
use knowledge::kafka::cluster_id::{ClusterId, IdSource, IdValue};
use knowledge::kafka::listener::{
    Listener, Listeners, PROTOCOLS, ProtocolMap, ReadListeners, ReadProtocolMap,
};
use knowledge::kafka::role::Roles;
use knowledge::kafka::setting::{KafkaSettings, Origin, Setting};
use knowledge::kafka::version::VersionSet;
use knowledge::kafka::voter::{ReadVoters, Voters};
use knowledge::kafka::{address, list, provider};
use knowledge::script::{Certificate, Format, PossibleEdits, ServerStart};
use reading::container::{Gap, Variable};
use reading::properties::Properties;
use reading::sort::Order as _;
use reading::source::{FileId, Span};
use reading::text::{Extent, Slice, Slices, Text};
use reading::words::ends_with_any;

/// What is known about a key of a node. This is the only way to look up a key.
#[derive(Debug, Clone, Copy)]
pub enum Lookup<'n> {
    /// It is set.
    Set(&'n Setting),
    /// It is not set. This is Kafka's default, which is the same in every release that the node may run.
    Default(&'static str),
    /// It is not set, and has no default.
    Unset,
    /// It may be set somewhere that kraftlint cannot see, or the default depends on the release.
    Unknown(Option<&'n Gap>),
}

impl<'n> Lookup<'n> {
    /// What these releases make of a key that is not set.
    pub fn default_of(scope: Scope, key: &str, versions: VersionSet) -> Lookup<'n> {
        let mut found: Option<Option<&'static str>> = None;
        for def in catalog::defs(scope, key) {
            if def.releases & versions.bits() == 0 {
                continue;
            }
            let value = def.default.value();
            match found {
                None => found = Some(value),
                Some(before) if before == value => {}
                Some(_) => return Lookup::Unknown(None),
            }
        }
        match found.flatten() {
            Some(value) => Lookup::Default(value),
            None => Lookup::Unset,
        }
    }

    /// The setting, if it is set.
    pub fn set(self) -> Option<&'n Setting> {
        match self {
            Lookup::Set(setting) => Some(setting),
            _ => None,
        }
    }

    /// The value, set or default, if it is known.
    pub fn known(self) -> Option<&'n str> {
        match self {
            Lookup::Set(setting) => setting.value.known().map(str::trim),
            Lookup::Default(value) => Some(value),
            _ => None,
        }
    }

    /// True if it is certainly not set.
    pub fn is_unset(self) -> bool {
        matches!(self, Lookup::Default(_) | Lookup::Unset)
    }
}

/// A formatted log directory.
#[derive(Debug, Clone)]
pub struct Meta {
    /// The file.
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
    /// The directory, as far as the file's path shows.
    pub folder: String,
}

/// A broker, a controller or both; or a ZooKeeper-mode broker.
#[derive(Debug)]
pub struct Node {
    /// How others refer to it; set when it is added to the model.
    pub at: NodeRef,
    /// Unique in the run: `host1/kafka`.
    pub name: String,
    /// The place that defines the node; findings about missing settings point here.
    pub anchor: Span,
    /// The files that configure it.
    pub files: Vec<FileId>,
    /// The folder of the first of them.
    pub folder: String,
    /// Its image, if it runs in one.
    pub image: Image,
    /// The place of an unknown image, whose variables are interpreted by their style.
    pub unknown_image: Option<Span>,
    /// False for a container whose image is unknown: its files may have more settings.
    pub image_known: bool,
    /// The releases it may run.
    pub versions: VersionSet,
    /// The evidence for these releases, strongest first.
    pub evidence: Vec<Evidence>,
    /// Project and service, if it is a service.
    pub process: Option<ProcessRef>,
    /// Its place in the cluster, if an operator makes it.
    pub member: Option<Box<Member>>,
    /// The machine for which a template was filled in to make it.
    pub host: Option<Arc<Host>>,
    /// With a host: the name that the nodes of that template share.
    pub template: Option<String>,
    /// The name by which cp-ansible is told to call its host, if it also makes the voters.
    #[doc(hidden)]
    pub alias: Option<Box<Text>>,
    /// Its unit starts Kafka with another file than this node's.
    #[doc(hidden)]
    pub other_file: Option<Box<OtherFile>>,
    /// If it is only incomplete because an installer adds settings: keys that are never among those.
    #[doc(hidden)]
    pub never_added: &'static [&'static str],
    /// Its settings.
    pub settings: KafkaSettings,
    /// Why there may be more settings.
    pub incomplete: Option<Gap>,
    /// The cluster ids for this node in particular.
    pub cluster_ids: Vec<ClusterId>,
    /// The settings that refer to a configuration provider, as they are written. In `settings`, the reference is a hole.
    pub provided: Vec<Setting>,
    /// The commands that format its directories.
    pub formats: Vec<Format>,
    /// The commands in scripts and systemd units that start it with its file.
    pub starts: Vec<ServerStart>,
    /// The place that stands for Kafka's sample file, if some settings come from there.
    pub sample: Option<Span>,
    /// `log.dirs` at the time of its only format command, if the same script starts it.
    pub formatted_dirs: Option<Box<Text>>,
    /// A script writes its file, so only that script could tell the unknown values.
    pub is_written_by_script: bool,
    /// What its image does if there is no cluster id.
    pub missing_id: MissingId,
    /// Its formatted directories.
    pub metas: Vec<Meta>,
    /// Log directories that are available next to formatted ones but have no `meta.properties`; written as in
    /// `log.dirs`.
    pub unformatted: Vec<String>,
    /// What its image's entrypoint receives apart from settings; `None` if it does not run, or if something may
    /// change that.
    pub entry: Option<Box<Entry>>,
    /// If a command starts it without an entrypoint: the variables of its container that Kafka's own scripts read, and that the command
    /// leaves as they are.
    pub for_scripts: Vec<Variable>,
    /// The JAAS file of its JVM, if its options name one that is available.
    pub jaas: Option<Box<JaasFile>>,
    /// In a template that all hosts of a group get as it is: the quorum, which lists that group.
    #[doc(hidden)]
    pub quorum_of_group: Option<Span>,
    /// The certificate in its key store, if that is a PEM file here.
    pub certificate: Option<Box<Certificate>>,
    /// The contents of its Dockerfile, if Compose builds its image and the file is available.
    pub built: Option<Box<Built>>,
    /// The property files that its container gets from outside.
    pub mounted_files: Vec<FileId>,
    /// Its `server.properties`, if its container gets that from a part of another file.
    pub inline_file: Option<Arc<Properties>>,
    /// The invisible characters that were removed from its variables.
    pub invisible: Vec<Invisible>,
    /// The `--volume` options of the `docker run` in whose container it runs, if a property file defines it.
    pub run_volumes: Vec<Text>,
    /// Its network stack.
    pub stack: Stack,
    /// Answers that many rules need. Empty until the first rule asks, when the settings are complete.
    pub known: Known,
}

/// Answers that are computed once.
#[derive(Debug, Default)]
pub struct Known {
    id: OnceLock<Option<i32>>,
    roles: OnceLock<Option<Roles>>,
    voters: OnceLock<ReadVoters>,
    listeners: OnceLock<ReadListeners>,
    advertised: OnceLock<ReadListeners>,
    controller_names: OnceLock<Vec<Extent>>,
    protocols: OnceLock<ReadProtocolMap>,
    /// For each listener, whether the quorum uses it.
    of_quorum: OnceLock<Option<Box<[bool]>>>,
    is_plaintext: OnceLock<bool>,
    pub(crate) machine: OnceLock<Option<String>>,
    /// Loading sets it. It is here because `Node` and `Image` were released without private fields.
    image: Option<&'static Facts>,
    /// Loading sets this, too; see `container_files`.
    pub(crate) shows_all_files: bool,
    /// And this: the user has changed the scripts of its image, but only in a known way.
    pub(crate) has_known_patch: bool,
    /// And this: its command only runs the start script of the image if a test passes.
    pub(crate) has_guard: bool,
}

/// The facts about the image of a node.
#[inline]
pub fn image_facts(node: &Node) -> &'static Facts {
    match node.known.image {
        // `image` is public, so a program may have changed it since.
        Some(facts) if facts.family == node.image.family => facts,
        _ => image::of_family(node.image.family),
    }
}

/// Drops the answers that were computed from the settings of a node. Call it when they change.
pub fn forget_answers(node: &mut Node) {
    let Known { image, shows_all_files, has_known_patch, has_guard, .. } = node.known;
    node.known = Known { image, shows_all_files, has_known_patch, has_guard, ..Known::default() };
}

/// Records which image a node runs.
pub fn set_image_facts(node: &mut Node, facts: &'static Facts) {
    node.image.family = facts.family;
    node.known.image = Some(facts);
}

/// Do the brokers use this listener of `node` for each other? If it is the only one, they have to.
pub fn is_between_brokers(node: &Node, listener: &str) -> bool {
    match node.inter_broker() {
        Some(chosen) => chosen.name() == listener,
        None => matches!(node.broker_listeners().as_deref(), Some([only]) if only.name == listener),
    }
}

/// How the inter-broker listener is chosen.
#[derive(Debug)]
pub enum InterBroker<'m> {
    /// By its name (upper case).
    Named(&'m Setting, String),
    /// By the protocol between brokers: the listener with the same name.
    ByProtocol(&'m Setting, String),
    /// No setting chooses it.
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
    /// The setting that advertises it.
    pub setting: &'m Setting,
    /// The advertised listener.
    pub listener: Listener<'m>,
    /// The listener with this name that the broker opens.
    pub opened: Listener<'m>,
}

/// Two references are equal if they are to the same node of the model.
impl PartialEq for Node {
    fn eq(&self, other: &Node) -> bool {
        self.at == other.at
    }
}

impl Eq for Node {}

/// Its name.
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
            image: Image::unknown(),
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
            stack: Stack::SomeHost,
            known: Known::default(),
        }
    }

    /// Commands may have changed its file before the start: the settings that they concern are unknown, and there may be more.
    pub fn mark_edited_unknown(&mut self, doubt: &PossibleEdits<'_>) {
        let Some((span, why)) = doubt.reason() else { return };
        let own = || self.settings.iter().filter(|s| matches!(s.origin, Origin::File | Origin::Image));
        let concerned = doubt.concerns(&Vec::from_iter(own().map(|s| (s.key(), s.value.as_str()))));
        let changed: Vec<Setting> =
            own().zip(concerned).filter(|(_, is_it)| *is_it).map(|(s, _)| s.clone()).collect();
        for setting in changed {
            let value = Text::hole(setting.value.span());
            self.settings.set(Setting { value, overrides: Vec::new(), ..setting });
        }
        self.incomplete.get_or_insert(Gap { span, why });
        forget_answers(self);
    }

    /// A config provider fills in `${file:…}` when Kafka starts, so these parts of its settings are unknown.
    pub fn mark_provided_unknown(&mut self) {
        let Some(settings) = provider::with_holes(&self.settings) else { return };
        let is_changed = |own: &&Setting| {
            settings.get(own.key()).is_some_and(|new| new.value.as_str() != own.value.as_str())
        };
        self.provided = self.settings.iter().filter(is_changed).cloned().collect();
        self.replace_settings(settings);
    }

    /// Gives it other settings.
    pub fn replace_settings(&mut self, settings: KafkaSettings) {
        self.settings = settings;
        forget_answers(self);
    }

    /// What is known about a server key of the node.
    #[inline]
    pub fn lookup(&self, key: &str) -> Lookup<'_> {
        self.settings.get(key).map_or_else(|| self.not_set(key), Lookup::Set)
    }

    /// What is known about a key that its settings do not have.
    fn not_set(&self, key: &str) -> Lookup<'_> {
        if self.incomplete.is_some() && !self.never_added.contains(&key) {
            return Lookup::Unknown(self.incomplete.as_ref());
        }
        if self.unknown_image.is_some() {
            return Lookup::Unknown(None);
        }
        Lookup::default_of(Scope::Server, key, self.versions)
    }

    /// May a key that is not in its settings be set all the same? An unknown image may bring any.
    pub(crate) fn may_have_more(&self) -> bool {
        self.incomplete.is_some() || self.unknown_image.is_some()
    }

    /// Why there may be more settings, unless it is an installer that adds them.
    #[doc(hidden)]
    pub fn owners_gap(&self) -> Option<&Gap> {
        if self.never_added.is_empty() { self.incomplete.as_ref() } else { None }
    }

    /// True if there cannot be any unknown settings. Only then can kraftlint report a missing one.
    pub fn is_complete(&self) -> bool {
        if self.incomplete.is_some() || !self.image_known {
            return false;
        }
        match &self.entry {
            // Bitnami's scripts run the command in `…_COMMAND` and use its output.
            Some(entry) => {
                entry.complete
                    && entry.pristine
                    && !entry.rest.iter().any(|v| ends_with_any(v.name.as_str(), &["_COMMAND"]))
            }
            // Without the image's entrypoint, a file has all settings.
            None => {
                self.process.is_none()
                    || self.member.is_some()
                    || self.sample.is_some()
                    || self.known.has_known_patch
                    || self.settings.iter().any(|s| s.origin == Origin::File)
            }
        }
    }

    /// The container's variable with this name, if it is set.
    pub fn variable(&self, name: &str) -> Option<(&Text, &Text)> {
        if let Some(setting) = self.settings.of_variable(name) {
            return Some((&setting.name, &setting.value));
        }
        let rest = self.entry.as_ref().map_or(&self.for_scripts, |entry| &entry.rest);
        rest.iter().find(|v| v.name.as_str() == name).and_then(|v| Some((&v.name, v.value.as_ref()?)))
    }

    /// The setting with the node's id: `node.id`, or its synonym `broker.id`.
    pub fn id_setting(&self) -> Option<&Setting> {
        self.settings.get("node.id").or_else(|| self.settings.get("broker.id"))
    }

    /// The node's id, if it is known.
    pub fn id(&self) -> Option<i32> {
        *self.known.id.get_or_init(|| self.id_setting()?.value.number())
    }

    /// The cluster id that the files give it, if that is known. An image's default says nothing about where a node belongs.
    pub fn written_cluster_id(&self) -> Option<&str> {
        self.cluster_ids.iter().find_map(|id| match &id.value {
            IdValue::Known(text) if id.source != IdSource::Image => text.known().map(str::trim),
            _ => None,
        })
    }

    /// True if the node may be meant for KRaft mode: it has roles, or nothing names ZooKeeper and it has, or may have, a key of KRaft.
    pub fn is_kraft(&self) -> bool {
        const OF_KRAFT: [&str; 4] = [
            "node.id",
            "controller.quorum.voters",
            "controller.quorum.bootstrap.servers",
            "controller.listener.names",
        ];
        match self.lookup("process.roles") {
            Lookup::Set(setting) => !setting.value.as_str().trim().is_empty(),
            _ if self.settings.get("zookeeper.connect").is_some() => false,
            Lookup::Unknown(Some(_)) => true,
            _ => OF_KRAFT.iter().any(|key| self.settings.get(key).is_some()),
        }
    }

    /// The node's roles, if they are known. A ZooKeeper-mode broker has none.
    pub fn roles(&self) -> Option<Roles> {
        *self.known.roles.get_or_init(|| match self.lookup("process.roles") {
            Lookup::Set(setting) => Roles::parse(setting.value.slice()),
            Lookup::Unknown(Some(_)) => None,
            // It is not set, so the node has no role, although releases treat that differently.
            _ => Some(Roles::default()),
        })
    }

    /// True if it is certainly a controller.
    pub fn is_controller(&self) -> bool {
        self.roles().is_some_and(|r| r.controller)
    }

    /// True if it is certainly a broker.
    pub fn is_broker(&self) -> bool {
        self.roles().is_some_and(|r| r.broker)
    }

    /// True for a broker in either mode. In ZooKeeper mode it has to list its advertised listeners: without that list, old releases have
    /// other settings for its address.
    pub fn serves_clients(&self) -> bool {
        self.is_broker()
            || !self.is_kraft()
                && self.settings.get("zookeeper.connect").is_some()
                && self.advertised().is_some()
                && !self.versions.within(VersionSet::since((4, 0, 0)))
    }

    /// The setting and the entries of the static voter list, if it is set.
    pub fn voters(&self) -> Option<(&Setting, Voters<'_>)> {
        let setting = self.settings.get("controller.quorum.voters")?;
        let read = self.known.voters.get_or_init(|| ReadVoters::of(&setting.value));
        Some((setting, read.over(&setting.value)))
    }

    /// The ids in the static voter list, sorted, if all of them are known.
    pub fn voter_ids(&self) -> Option<Vec<i32>> {
        let (_, voters) =
            self.voters().filter(|(_, voters)| !voters.incomplete && voters.faults().next().is_none())?;
        let mut ids: Vec<i32> = voters.iter().map(|voter| voter.id).collect::<Option<_>>()?;
        ids.order();
        ids.dedup();
        Some(ids).filter(|ids| !ids.is_empty())
    }

    /// `listeners`, if they are set.
    pub fn listeners(&self) -> Option<(&Setting, Listeners<'_>)> {
        let setting = self.settings.get("listeners")?;
        let read = self.known.listeners.get_or_init(|| ReadListeners::of(&setting.value));
        Some((setting, read.over(&setting.value)))
    }

    /// `advertised.listeners`, if they are set.
    pub fn advertised(&self) -> Option<(&Setting, Listeners<'_>)> {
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

    /// The elements of `controller.listener.names`, if it is set.
    pub fn controller_names(&self) -> Option<(&Setting, Slices<'_>)> {
        let setting = self.settings.get("controller.listener.names")?;
        let read = || list::filled(setting.value.slice()).map(Slice::extent).collect();
        Some((setting, Slices::new(&setting.value, self.known.controller_names.get_or_init(read))))
    }

    /// What the first run of its playbook makes of a cluster id that is otherwise unknown.
    #[doc(hidden)]
    pub fn first_id(&self) -> Option<&crate::host::FirstId> {
        let [ClusterId { value: IdValue::Unknown, source, .. }] = *self.cluster_ids else { return None };
        let config = self.formats.first().and_then(|format| format.config.as_ref()?.known());
        self.host.as_ref()?.first_id(source, config)
    }

    /// Is this one text for the machines of all voters, such as a template, in which only the id and some names differ?
    pub fn is_for_each_voter(&self) -> bool {
        let mut hosts =
            self.voters().into_iter().flat_map(|(_, voters)| voters.iter()).filter_map(|voter| voter.host());
        self.process.is_none()
            && self.is_controller()
            && self.id_setting().is_some_and(|id| id.value.known().is_none())
            && hosts
                .next()
                .is_some_and(|first| !address::stays_on_machine(first) && hosts.any(|other| other != first))
    }

    /// The listeners that the quorum uses. `None` if that is unknown.
    pub fn controller_listeners(&self) -> Option<Vec<Listener<'_>>> {
        self.controller_names()?;
        self.listeners_of_quorum(true)
    }

    /// The listeners that the quorum does not use. `None` if that is unknown.
    pub fn broker_listeners(&self) -> Option<Vec<Listener<'_>>> {
        self.listeners_of_quorum(false)
    }

    /// The listeners that the quorum uses, or those that it does not.
    fn listeners_of_quorum(&self, wanted: bool) -> Option<Vec<Listener<'_>>> {
        let (_, listeners) = self.listeners()?;
        let of_quorum = self.known.of_quorum.get_or_init(|| {
            let names = self.controller_names().map(|(_, names)| names).unwrap_or_default();
            let is_named = |name: &str| names.iter().any(|n| n.as_str().eq_ignore_ascii_case(name));
            let is_known = !listeners.incomplete && !names.iter().any(Slice::has_hole);
            is_known.then(|| listeners.names().map(is_named).collect())
        });
        let of_quorum = of_quorum.as_ref()?;
        let mut chosen = Vec::with_capacity(of_quorum.len());
        for (listener, is_of_quorum) in listeners.iter().zip(of_quorum) {
            if *is_of_quorum == wanted {
                chosen.push(listener);
            }
        }
        Some(chosen)
    }

    /// True if no protocol in its map, and without a map no name of a listener, has TLS or a login.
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
        let (setting, advertised) = match (self.advertised(), self.lookup("advertised.listeners")) {
            (Some(advertised), _) => advertised,
            (None, Lookup::Unknown(_)) => return Vec::new(),
            (None, _) => match self.listeners() {
                Some(listeners) => listeners,
                None => return Vec::new(),
            },
        };
        let pairs = advertised.iter().filter_map(|listener| {
            let opened = *opened.iter().find(|o| o.name == listener.name)?;
            Some(AdvertisedListener { setting, listener, opened })
        });
        pairs.collect()
    }

    /// Does it advertise a known address that leads to it from other places?
    pub fn says_where_it_is(&self) -> bool {
        let leads_here = |host: &str| !address::is_loopback(host) && !address::is_wildcard(host);
        self.advertised().is_some_and(|(setting, listeners)| {
            !setting.value.slice().has_hole() && listeners.iter().any(|l| l.host().is_some_and(leads_here))
        })
    }

    /// Its name, its id, or both, for display: `kafka-2 (id 2)`.
    pub fn title(&self) -> String {
        match self.id() {
            Some(id) => Mention { name: &self.name, id: &format!(" (id {id})") }.to_string(),
            None => self.to_string(),
        }
    }
}
