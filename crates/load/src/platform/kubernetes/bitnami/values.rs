//! The values of a release as one version of the chart sees them, and the roles and object names that follow from them.

use std::cell::Cell;

use super::super::installs::ChartInstall;
use super::role::ChartRole;
use super::texts::{generated_text, join_with_commas};
use crate::shared::prelude::*;
use crate::shared::yaml::value::{MISSING, YamlValue};
use kraftlint_knowledge::bitnami_chart::{self, ChartVersion};

/// The values of an installation, with the defaults of one chart version and without the keys that only other versions read.
pub(super) struct BitnamiValues<'v> {
    install: &'v ChartInstall,
    pub(super) version: ChartVersion,
    /// The last unknown value that [`Self::is_enabled`] or [`Self::pod_count`] has read.
    unknown_deciding_value: Cell<Option<Span>>,
}

/// The names in a voter's host, such as `shop-kafka-controller-0.shop-kafka-controller-headless.prod.svc`.
struct NamesInVoters {
    full_name: String,
    namespace: String,
}

impl<'v> BitnamiValues<'v> {
    pub(super) fn new(install: &'v ChartInstall, version: ChartVersion) -> BitnamiValues<'v> {
        BitnamiValues { install, version, unknown_deciding_value: Cell::new(None) }
    }

    /// Returns the user's value at `path`. The value is missing if only other chart versions read that key, or a section above it.
    pub(super) fn written(&self, path: &str) -> &'v YamlValue {
        let sections = path.match_indices('.').filter_map(|(end, _)| path.get(..end));
        let is_ignored =
            sections.chain([path]).any(|key| bitnami_chart::why_unread(key, self.version).is_some());
        if is_ignored { &MISSING } else { self.install.values.lookup(path) }
    }

    /// Returns the span of the scalar at `path`, or else of the last written key on that path, or else the installation's anchor.
    pub(super) fn span(&self, path: &str) -> Span {
        let mut section = &self.install.values;
        let mut nearest_key = self.install.anchor;
        for step in path.split('.') {
            let Some((key, value)) = section.entries().iter().find(|(key, _)| key.as_str() == step) else {
                break;
            };
            (section, nearest_key) = (value, key.span());
        }
        self.written(path).scalar().map_or(nearest_key, Text::span)
    }

    /// Returns the span for generated texts that do not depend on a particular key.
    pub(super) fn anchor(&self) -> Span {
        // The empty path matches no key, so this falls back to the installation's anchor.
        self.span("")
    }

    /// Returns `content` as a text that points to the key at `path`, which causes the chart to generate it.
    pub(super) fn generated(&self, content: impl AsRef<str>, path: &str) -> Text {
        generated_text(content.as_ref(), self.span(path))
    }

    /// Returns the scalar at `path`, or else its default, which is empty if the chart has none.
    pub(super) fn text(&self, path: &str) -> Text {
        let default = || self.generated(bitnami_chart::default_value(path, self.version), path);
        self.written(path).canonical_scalar().unwrap_or_else(default)
    }

    /// Like [`Self::text`], for a key that was renamed in chart version 24.
    pub(super) fn renamed_text(&self, old_path: &str, new_path: &str) -> Text {
        self.text(if self.has_roles() { new_path } else { old_path })
    }

    /// Like [`Self::text`], but returns `None` for an empty text.
    pub(super) fn non_empty(&self, path: &str) -> Option<Text> {
        Some(self.text(path)).filter(|text| !text.as_str().is_empty())
    }

    /// Returns the comma-separated passwords at `path`.
    ///
    /// Returns `None` if the passwords are not to be used, come from an existing Secret, are left to the chart to generate,
    /// or would need escaping in a JAAS configuration.
    pub(super) fn passwords(&self, path: &str) -> Option<Text> {
        if !self.install.uses_passwords || self.non_empty("sasl.existingSecret").is_some() {
            return None;
        }
        self.comma_separated(path).filter(|text| !text.as_str().contains(['"', '\\', '\n']))
    }

    /// Returns the user's scalar at `path`, or the items of the list there joined with commas, unless the result is empty.
    pub(super) fn comma_separated(&self, path: &str) -> Option<Text> {
        let written = self.written(path);
        let items = written.list().iter().chain([written]).filter_map(YamlValue::scalar);
        join_with_commas(items.cloned()).filter(|text| !text.as_str().is_empty())
    }

    /// Returns the role's value for `key`, or else the top-level value. Blank values are skipped.
    pub(super) fn role_or_top_level(&self, role: ChartRole, key: &str) -> Option<&'v YamlValue> {
        [self.written(&role.path(key)), self.written(key)].into_iter().find(|value| !is_blank(value))
    }

    /// Returns the top-level value for `key`, followed by the role's value. Blank values are skipped.
    pub(super) fn top_level_and_role(
        &self,
        role: ChartRole,
        key: &str,
    ) -> impl DoubleEndedIterator<Item = &'v YamlValue> + use<'v> {
        let role_value = (role != ChartRole::Combined).then(|| self.written(&role.path(key)));
        [self.written(key)].into_iter().chain(role_value).filter(|value| !is_blank(value))
    }

    /// Returns the span of an unknown switch or pod count that has been read. The objects built from it cannot be trusted.
    pub(super) fn unknown_deciding_value(&self) -> Option<Span> {
        self.unknown_deciding_value.get()
    }

    /// Like [`Self::text`], for a value that decides which objects exist. Records the value if it is unknown.
    fn deciding_text(&self, path: &str) -> Text {
        let text = self.text(path);
        if text.known_str().is_none() {
            self.unknown_deciding_value.set(Some(text.span()));
        }
        text
    }

    /// Returns `true` if the switch at `path` is on. An unknown switch is treated as on, and recorded in `unknown_deciding_value`.
    pub(super) fn is_enabled(&self, path: &str) -> bool {
        let switch = self.deciding_text(path).as_str().to_ascii_lowercase();
        !matches!(switch.as_str(), "" | "false" | "no" | "off" | "0")
    }

    /// Returns the role's `replicaCount`. If that is not a number, records it as unknown and returns 0.
    pub(super) fn pod_count(&self, role: ChartRole) -> usize {
        let count = self.deciding_text(&role.path("replicaCount"));
        count.number().unwrap_or_else(|| {
            self.unknown_deciding_value.set(Some(count.span()));
            0
        })
    }

    /// Returns `true` if the chart version has separate StatefulSets for controllers and brokers, as it does from 24 on.
    pub(super) fn has_roles(&self) -> bool {
        self.version >= ChartVersion::WITH_ROLES
    }

    /// Returns `true` from chart version 32 on, which ships Kafka 4 and has reworked templates.
    pub(super) fn has_kafka_4(&self) -> bool {
        self.version >= ChartVersion::WITH_KAFKA_4
    }

    pub(super) fn has_kraft(&self) -> bool {
        self.is_enabled("kraft.enabled")
    }

    /// Returns the roles that have pods. Without KRaft, the chart creates no controllers, whatever their `replicaCount` is.
    pub(super) fn roles(&self) -> Vec<ChartRole> {
        let roles: &[ChartRole] = if self.has_roles() {
            &[ChartRole::Controller, ChartRole::Broker]
        } else {
            &[ChartRole::Combined]
        };
        let has_pods = |role: &ChartRole| {
            self.pod_count(*role) > 0 && (*role != ChartRole::Controller || self.has_kraft())
        };
        roles.iter().copied().filter(has_pods).collect()
    }

    pub(super) fn is_controller_only(&self, role: ChartRole) -> bool {
        role == ChartRole::Controller && self.is_enabled("controller.controllerOnly")
    }

    /// Returns `true` if the pods of `role` can be reached from outside Kubernetes.
    pub(super) fn has_external_access(&self, role: ChartRole) -> bool {
        self.is_enabled("externalAccess.enabled") && !self.is_controller_only(role)
    }

    /// Returns the name of the release, or the name that `helm template` uses if it is unknown.
    pub(super) fn release_name(&self) -> &str {
        self.install.name.as_deref().unwrap_or("release-name")
    }

    /// Returns `nameOverride`, or else the chart's key in an umbrella chart, or else `kafka`.
    pub(super) fn chart_name(&self) -> String {
        let default = self.install.parent_key.as_deref().unwrap_or("kafka");
        self.non_empty("nameOverride").map_or_else(|| default.to_owned(), |name| name.to_string())
    }

    /// Returns the prefix of every object's name. If the release name is unknown, the host of an explicit voter may reveal the prefix.
    pub(super) fn full_name(&self) -> String {
        if let Some(name_override) = self.non_empty("fullnameOverride")
            && let Some(name) = name_override.known_str()
        {
            return name.to_owned();
        }

        match self.names_in_voters() {
            Some(names) if self.install.name.is_none() => names.full_name,
            _ => self.default_full_name(&self.chart_name()),
        }
    }

    /// Returns the prefix that a chart or subchart of this release gives its objects if it has no `fullnameOverride`.
    pub(super) fn default_full_name(&self, chart_name: &str) -> String {
        let release = self.release_name();
        if release.contains(chart_name) { release.to_owned() } else { format!("{release}-{chart_name}") }
    }

    /// Returns the namespace of the objects, or `None` if the files do not show it.
    pub(super) fn namespace(&self) -> Option<String> {
        self.non_empty("namespaceOverride")
            .and_then(|name| name.known_str().map(str::to_owned))
            .or_else(|| self.install.namespace.clone())
            .or_else(|| Some(self.names_in_voters()?.namespace))
    }

    /// Returns the quorum's voters or bootstrap servers, if the user has listed them.
    pub(super) fn explicit_voters(&self) -> Option<Text> {
        self.non_empty("kraft.controllerQuorumVoters")
            .or_else(|| self.non_empty("controller.quorumBootstrapServers"))
    }

    /// Infers the full name and the namespace from the host of the first explicit voter.
    fn names_in_voters(&self) -> Option<NamesInVoters> {
        let voters = self.explicit_voters()?;
        let first_host = voters.known_str()?.split([',', ':']).next()?;
        let mut labels_after_pod = first_host.split('.').skip(1);
        let stateful_set = labels_after_pod.next()?.strip_suffix("-headless")?;
        Some(NamesInVoters {
            full_name: stateful_set.strip_suffix("-controller").unwrap_or(stateful_set).to_owned(),
            namespace: labels_after_pod.next().unwrap_or("default").to_owned(),
        })
    }

    pub(super) fn stateful_set_name(&self, role: ChartRole) -> String {
        match role {
            ChartRole::Combined => self.full_name(),
            ChartRole::Controller => self.full_name() + "-controller",
            ChartRole::Broker => self.full_name() + "-broker",
        }
    }

    /// Returns the domain of the role's pods, such as `kafka-broker-headless.default.svc.cluster.local`.
    pub(super) fn pod_domain(&self, role: ChartRole) -> String {
        let namespace = self.namespace().unwrap_or_else(|| "default".to_owned());
        format!("{}-headless.{namespace}.svc.{}", self.stateful_set_name(role), self.text("clusterDomain"))
    }
}

/// Returns `true` if `value` contains no scalar other than empty strings, as with `""`, `[]` or `{}`.
pub(super) fn is_blank(value: &YamlValue) -> bool {
    value.walk().all(|(_, nested)| nested.as_str().is_empty())
}
