//! One side of a comparison: a node in one revision, and which of its values are safe to print.

use std::cell::{OnceCell, RefCell};

use super::difference::{DifferenceKind, PrintableValue};
use kraftlint_checks::Revision;
use kraftlint_checks::diagnostic::{Secrets, mask};
use kraftlint_checks::report::Report;
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope, ConfigType};
use kraftlint_model::diff::effective::{ConfiguredProgram, EffectiveValue, programs};
use kraftlint_model::{Deployment, Model, Node, Process, RowRef as _};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, Sources, Span, path};
use kraftlint_reading::text::Text;

/// The fields of a container or an object whose values are names or amounts.
const PLAIN_FIELDS: [&str; 19] = [
    "-Xms",
    "-Xmx",
    "Policy",
    "container_name",
    "cpu",
    "cpus",
    "depends_on",
    "driver",
    "image",
    "memory",
    "network_mode",
    "profiles",
    "release",
    "restart",
    "size",
    "storage",
    "tag",
    "type",
    "version",
];

/// A revision, with the lookups that all of its nodes share.
pub(super) struct IndexedRevision<'r> {
    pub(super) revision: &'r Revision,
    pub(super) model: &'r Model,
    pub(super) report: &'r Report,
    secrets: Secrets<'r>,
    programs: Vec<ConfiguredProgram<'r>>,
    /// The files that configure a node or a client.
    configs: OnceCell<HashSet<FileId>>,
    /// The names of the key stores of all nodes.
    key_stores: OnceCell<HashSet<&'r str>>,
    templates: RefCell<HashMap<FileId, bool>>,
}

impl<'r> IndexedRevision<'r> {
    pub(super) fn new(revision: &'r Revision) -> IndexedRevision<'r> {
        let Revision { model, report, .. } = revision;
        let sources = &report.sources;
        IndexedRevision {
            revision,
            model,
            report,
            secrets: Secrets::new(sources),
            programs: programs(model, sources),
            configs: OnceCell::new(),
            key_stores: OnceCell::new(),
            templates: RefCell::default(),
        }
    }

    pub(super) fn sources(&self) -> &'r Sources {
        &self.report.sources
    }

    /// Is the value of the field at `path` known to be harmless?
    pub(super) fn may_show(&self, path: &str, value: &Text) -> bool {
        let text = value.as_str();
        let is_below_secret = path.split(['.', '[', ']']).any(mask::is_secret_key);
        if is_below_secret
            || text.contains('\n')
            || self.secrets.value(path, text, &value.slice().spans()) != text
        {
            return false;
        }
        let is_plain = PLAIN_FIELDS.iter().any(|field| path.ends_with(field)) && mask::is_ordinary(text);
        is_plain || mask::only_harmless(path, text) == text
    }

    pub(super) fn side(&self, node: &'r Node) -> NodeInRevision<'_, 'r> {
        NodeInRevision { snapshot: self, node }
    }
}

/// A node in its revision.
#[derive(Clone, Copy)]
pub(super) struct NodeInRevision<'s, 'r> {
    snapshot: &'s IndexedRevision<'r>,
    pub(super) node: &'r Node,
}

impl<'s, 'r> NodeInRevision<'s, 'r> {
    pub(super) fn model(self) -> &'r Model {
        self.snapshot.model
    }

    pub(super) fn sources(self) -> &'r Sources {
        self.snapshot.sources()
    }

    pub(super) fn process(self) -> Option<&'r Process> {
        self.model().process_of(self.node)
    }

    pub(super) fn deployment(self) -> Option<&'r Deployment> {
        self.model().deployment_of(self.node.process)
    }

    pub(super) fn is_in_kubernetes(self) -> bool {
        self.deployment().is_some_and(Deployment::is_kubernetes)
    }

    pub(super) fn is_in_swarm(self) -> bool {
        self.model().is_in_swarm(self.node)
    }

    /// Does a line of the file begin with a statement that nothing has carried out?
    pub(super) fn is_template(self, id: FileId) -> bool {
        let file = self.sources().file(id);
        let mut lines = file.bytes().split(|byte| *byte == b'\n').map(<[u8]>::trim_ascii_start);
        let look = || lines.any(|line| line.starts_with(b"{{") || line.starts_with(b"{%"));
        file.rendering().is_none() && *self.snapshot.templates.borrow_mut().entry(id).or_insert_with(look)
    }

    /// Does its container get this variable, from the platform or from its Dockerfile?
    pub(super) fn has_variable(self, name: &str) -> bool {
        let mut of_image = self.node.built_image.iter().flat_map(|built| &built.variables);
        self.process().is_some_and(|process| process.variable(name).is_some())
            || of_image.any(|(variable, _)| variable.as_str() == name)
    }

    pub(super) fn is_config_of_others(self, file: FileId) -> bool {
        let Model { nodes, clients, .. } = self.model();
        let all =
            nodes.iter().flat_map(|node| &node.files).chain(clients.iter().flat_map(|client| &client.files));
        self.node.settings_gap.is_none()
            && self.sources().name(file).ends_with(".properties")
            && !self.node.files.contains(&file)
            && self.snapshot.configs.get_or_init(|| all.copied().collect()).contains(&file)
    }

    pub(super) fn is_key_store_of_others(self, name: &str) -> bool {
        let all = || {
            self.model().nodes.iter().flat_map(key_stores).filter_map(Text::known_str).map(path::file_name)
        };
        let name = path::file_name(name);
        let own = Vec::from_iter(key_stores(self.node));

        self.snapshot.key_stores.get_or_init(|| all().collect()).contains(name)
            && !own.is_empty()
            && own.iter().all(|store| store.known_str().is_some())
            && !self.node.settings.iter().any(|setting| setting.value.as_str().contains(name))
    }

    /// The settings and variables that the node runs with.
    pub(super) fn program(self) -> Option<&'s ConfiguredProgram<'r>> {
        self.snapshot.programs.get(self.node.node_ref.position())
    }

    /// `None` unless the value is known to be harmless, because a plan lists values that nobody asked for.
    pub(super) fn shown(
        self,
        kind: DifferenceKind,
        key: &str,
        value: &EffectiveValue,
    ) -> Option<PrintableValue> {
        if holds_secret(key) {
            return None;
        }
        match value {
            EffectiveValue::Set(text, span) if self.is_harmless(kind, key, text, *span) => {
                Some(PrintableValue::Set(text.clone()))
            }
            EffectiveValue::Set(..) => None,
            EffectiveValue::Default(text) => Some(PrintableValue::Default(text)),
            EffectiveValue::Unset => Some(PrintableValue::Unset),
            EffectiveValue::Unknown => Some(PrintableValue::Unknown),
        }
    }

    /// Does masking leave `text` as it is?
    fn is_harmless(self, kind: DifferenceKind, key: &str, text: &str, span: Span) -> bool {
        // A value may be put together from several places, and any of them may be a secret.
        let places = match self.written_value(key) {
            Some(value) => value.slice().spans(),
            None => vec![span],
        };
        if self.snapshot.secrets.value(key, text, &places) != text {
            return false;
        }

        // The parts of a container are only names.
        kind == DifferenceKind::Runtime || mask::only_harmless(key, text) == text
    }

    /// Is `key` itself a part of a secret? In an env file, a line of a private key looks like a variable.
    pub(super) fn is_inside_secret(self, key: &str) -> bool {
        if !catalog::defs(ConfigScope::Server, key).is_empty() {
            return false;
        }
        let Some(span) = self.written_name(key).map(Text::span) else { return false };
        // A key that a chart adds has the place of its value.
        let is_made =
            self.model().is_from_bitnami_values(self.node) && !self.sources().text(span).contains(key);
        !is_made && !self.snapshot.secrets.touching(span.file, span.range()).is_empty()
    }

    fn written_name(self, key: &str) -> Option<&'r Text> {
        match self.node.settings.get(key) {
            Some(setting) => Some(&setting.name),
            None => Some(&self.process()?.variable(key)?.name),
        }
    }

    pub(super) fn written_value(self, key: &str) -> Option<&'r Text> {
        match self.node.settings.get(key) {
            Some(setting) => Some(&setting.value),
            None => self.process()?.variable(key)?.value.as_ref(),
        }
    }
}

fn key_stores(node: &Node) -> impl Iterator<Item = &Text> {
    let stores = node.settings.iter().filter(|setting| setting.key().ends_with("ssl.keystore.location"));
    stores.map(|setting| &setting.value)
}

pub(super) fn holds_secret(key: &str) -> bool {
    let definitions = catalog::defs(ConfigScope::Server, without_listener(key));
    mask::is_secret_key(key) || definitions.iter().any(|definition| definition.ty == ConfigType::Password)
}

/// `ssl.client.auth` for `listener.name.internal.ssl.client.auth`.
pub(super) fn without_listener(key: &str) -> &str {
    catalog::strip_listener_prefix(key).map_or(key, |(_, plain)| plain)
}
