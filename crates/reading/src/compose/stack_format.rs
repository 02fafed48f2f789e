//! Finds the parts of a compose file that only Compose understands. `docker stack deploy` reads the older version 3 of the format.
//!
//! Sources: docker/cli `cli/compose/schema/data/config_schema_v3.13.json` and `cli/compose/template/template.go`. In the paths
//! below, `*` stands for each entry of a mapping or a list.

use super::parsed::ParsedComposeFile;
use crate::source::{FileContent, FileId, Span};
use crate::words::is_listed;
use crate::yaml::{NodeId, ScalarType, YamlKind, YamlTree};

/// A part of a compose file that `docker stack deploy` rejects or misreads.
#[derive(Debug)]
pub struct ComposeOnlyPart {
    /// The Compose feature that the part uses.
    pub feature: UnsupportedStackFeature,
    /// The key that the part belongs to, or the tag for [`UnsupportedStackFeature::MergeTag`].
    pub key: String,
    /// The text to change.
    pub span: Span,
}

/// A feature that `docker stack deploy` lacks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum UnsupportedStackFeature {
    /// A `version` below 3.
    OldVersion,
    /// A key such as `profiles`.
    Key,
    /// `depends_on` as a mapping.
    Conditions,
    /// The long form of `env_file`, such as `[{path: kafka.env}]`.
    EnvFileOptions,
    /// A boolean or a number in place of a string.
    Unquoted,
    /// A string in place of a number.
    Quoted,
    /// `${NAME:+text}`, or a `$` without a name.
    Interpolation,
    /// A variable in a default, such as `${NAME:-${OTHER}}`.
    NestedVariable,
    /// `!reset` or `!override`.
    MergeTag,
}

/// The paths of the mappings that reject unknown keys, each with its allowed keys, separated by spaces.
const ALLOWED_KEYS: [(&str, &str); 14] = [
    ("", "configs networks secrets services version volumes"),
    (
        "services.*",
        "apparmor build cap_add cap_drop cgroup_parent cgroupns_mode command configs container_name credential_spec \
         depends_on deploy devices dns dns_search domainname entrypoint env_file environment expose external_links \
         extra_hosts healthcheck hostname image init ipc isolation labels links logging mac_address network_mode networks \
         no_new_privileges oom_score_adj pid ports privileged read_only restart seccomp secrets security_opt shm_size \
         stdin_open stop_grace_period stop_signal sysctls tmpfs tty ulimits user userns_mode volumes working_dir",
    ),
    (
        "services.*.deploy",
        "endpoint_mode labels mode placement replicas resources restart_policy rollback_config update_config",
    ),
    ("services.*.deploy.resources.limits", "cpus memory pids"),
    ("services.*.deploy.resources.reservations", "cpus generic_resources memory"),
    ("services.*.networks.*", "aliases driver_opts ipv4_address ipv6_address"),
    ("services.*.ports.*", "mode protocol published target"),
    ("services.*.volumes.*", "bind consistency read_only source target tmpfs type volume"),
    ("networks.*", "attachable driver driver_opts external internal ipam labels name"),
    ("networks.*.ipam", "config driver"),
    ("networks.*.ipam.config.*", "subnet"),
    ("volumes.*", "driver driver_opts external labels name"),
    ("configs.*", "external file labels name template_driver"),
    ("secrets.*", "driver driver_opts external file labels name template_driver"),
];

/// The values that may be a string or a number, but not a boolean.
const NON_BOOLEAN_PATHS: [&str; 9] = [
    "services.*.environment.*",
    "services.*.labels.*",
    "services.*.deploy.labels.*",
    "services.*.build.args.*",
    "services.*.logging.options.*",
    "networks.*.driver_opts.*",
    "networks.*.labels.*",
    "volumes.*.driver_opts.*",
    "volumes.*.labels.*",
];

/// The values that must be a string, even if they look like a number.
const STRING_PATHS: [&str; 2] =
    ["services.*.deploy.resources.*.cpus", "services.*.deploy.resources.*.memory"];

/// The values that must be a number, unless a variable provides them.
const NUMBER_PATHS: [&str; 4] = [
    "services.*.ports.*.published",
    "services.*.ports.*.target",
    "services.*.deploy.replicas",
    "services.*.healthcheck.retries",
];

/// Returns the parts of a file that only Compose understands. A template or invalid YAML has none.
pub fn compose_only_parts(file: FileId, content: &FileContent) -> Vec<ComposeOnlyPart> {
    let with_comments = false;
    let parsed = ParsedComposeFile::new(file, content, with_comments);
    if parsed.is_template || !parsed.tree.problems().is_empty() {
        return Vec::new();
    }
    let Some(&root) = parsed.tree.documents().first() else { return Vec::new() };

    let mut collector =
        PartCollector { tree: &parsed.tree, root: KeyedValue { key: "", value: root }, parts: Vec::new() };
    collector.check_version();
    collector.check_keys();
    collector.check_long_forms();
    collector.check_types();
    collector.check_variables_and_tags();
    for span in &parsed.reset_spans {
        collector.add(UnsupportedStackFeature::MergeTag, "!reset", *span);
    }
    collector.parts
}

/// A value with its key. The items of a list have the key of that list.
#[derive(Clone, Copy)]
struct KeyedValue<'t> {
    key: &'t str,
    value: NodeId,
}

/// Collects the Compose-only parts of one YAML document.
struct PartCollector<'t> {
    tree: &'t YamlTree,
    root: KeyedValue<'t>,
    parts: Vec<ComposeOnlyPart>,
}

impl<'t> PartCollector<'t> {
    fn check_version(&mut self) {
        for field in self.fields_at(&["version"]) {
            if self.tree.str(field.value).is_some_and(|version| version.starts_with(['1', '2'])) {
                self.add_field(UnsupportedStackFeature::OldVersion, field);
            }
        }
    }

    fn check_keys(&mut self) {
        for (path, allowed_keys) in ALLOWED_KEYS {
            for mapping in self.fields_at(&[path]) {
                for entry in self.tree.entries(mapping.value) {
                    let Some(key) = self.tree.str(entry.key) else { continue };
                    if !key.starts_with("x-") && !is_listed(key, allowed_keys) {
                        self.add(UnsupportedStackFeature::Key, key, self.tree.span(entry.key));
                    }
                }
            }
        }
    }

    /// Finds the long forms of `depends_on` and `env_file`.
    fn check_long_forms(&mut self) {
        for field in self.fields_at(&["services.*.depends_on"]) {
            if let Some(first) = self.tree.entries(field.value).first() {
                // Point at the first `condition`, or else at the name of the first dependency.
                let value = self.tree.get(first.value, "condition").map_or(first.key, |entry| entry.value);
                self.add_field(UnsupportedStackFeature::Conditions, KeyedValue { value, ..field });
            }
        }
        for field in self.fields_at(&["services.*.env_file.*.path"]) {
            self.add_field(UnsupportedStackFeature::EnvFileOptions, KeyedValue { key: "env_file", ..field });
        }
    }

    fn check_types(&mut self) {
        for field in self.fields_at(&NON_BOOLEAN_PATHS) {
            if self.tree.scalar_type(field.value) == Some(ScalarType::Bool) {
                self.add_field(UnsupportedStackFeature::Unquoted, field);
            }
        }
        for field in self.fields_at(&STRING_PATHS) {
            if matches!(self.tree.scalar_type(field.value), Some(ScalarType::Integer | ScalarType::Float)) {
                self.add_field(UnsupportedStackFeature::Unquoted, field);
            }
        }
        for field in self.fields_at(&NUMBER_PATHS) {
            if self.string(field.value).is_some_and(|text| !text.contains('$')) {
                self.add_field(UnsupportedStackFeature::Quoted, field);
            }
        }
    }

    /// Finds `!override` tags and unsupported interpolation. Aliases are not followed, so each value is reported once.
    fn check_variables_and_tags(&mut self) {
        let tree = self.tree;
        let mut pending = vec![self.root];
        while let Some(field) = pending.pop() {
            if let Some(("!override", span)) = tree.tag(field.value) {
                self.add(UnsupportedStackFeature::MergeTag, "!override", span);
            }
            match tree.kind(field.value) {
                YamlKind::Mapping(pairs) => {
                    pending.extend(pairs.iter().rev().map(|&(key, value)| self.field(key, value)))
                }
                YamlKind::Sequence(items) => {
                    pending.extend(items.iter().rev().map(|&value| KeyedValue { value, ..field }))
                }
                YamlKind::Scalar(text) => {
                    if let Some(feature) = unsupported_interpolation(text) {
                        self.add_field(feature, field);
                    }
                }
                YamlKind::Alias(_) => {}
            }
        }
    }

    /// Returns the fields that match any of the dotted `paths`. The empty path matches the root.
    fn fields_at(&self, paths: &[&str]) -> Vec<KeyedValue<'t>> {
        let mut matches = Vec::new();
        for path in paths {
            let mut fields = vec![self.root];
            for step in path.split_terminator('.') {
                fields = fields.into_iter().flat_map(|parent| self.children(parent)).collect();
                fields.retain(|field| step == "*" || step == field.key);
            }
            matches.extend(fields);
        }
        matches
    }

    /// Returns the entries of a mapping, or the items of a list.
    fn children(&self, parent: KeyedValue<'t>) -> Vec<KeyedValue<'t>> {
        let entries =
            self.tree.entries(parent.value).into_iter().map(|entry| self.field(entry.key, entry.value));
        entries
            .chain(self.tree.items(parent.value).iter().map(|&value| KeyedValue { value, ..parent }))
            .collect()
    }

    fn field(&self, key: NodeId, value: NodeId) -> KeyedValue<'t> {
        KeyedValue { key: self.tree.str(key).unwrap_or_default(), value }
    }

    /// Returns the text of a string, and `None` for other scalars such as numbers.
    fn string(&self, node: NodeId) -> Option<&'t str> {
        self.tree.str(node).filter(|_| self.tree.scalar_type(node) == Some(ScalarType::String))
    }

    fn add_field(&mut self, feature: UnsupportedStackFeature, field: KeyedValue<'_>) {
        self.add(feature, field.key, self.tree.span(self.tree.resolve(field.value).unwrap_or(field.value)));
    }

    fn add(&mut self, feature: UnsupportedStackFeature, key: &str, span: Span) {
        self.parts.push(ComposeOnlyPart { feature, key: key.to_owned(), span });
    }
}

/// Returns the feature behind the first `$` in `text` that only Compose understands.
fn unsupported_interpolation(mut text: &str) -> Option<UnsupportedStackFeature> {
    while let Some((_, rest)) = text.split_once('$') {
        if let Some(after_escape) = rest.strip_prefix('$') {
            text = after_escape;
        } else if let Some(braced) = rest.strip_prefix('{') {
            let (inside, after_brace) = braced.split_once('}')?;
            let operation = inside.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '_');
            match operation.trim_start_matches(':').chars().next() {
                Some('+') => return Some(UnsupportedStackFeature::Interpolation),
                Some('-') if operation.contains("${") => {
                    return Some(UnsupportedStackFeature::NestedVariable);
                }
                _ => text = after_brace,
            }
        } else if rest.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_') {
            text = rest;
        } else {
            return Some(UnsupportedStackFeature::Interpolation);
        }
    }
    None
}
