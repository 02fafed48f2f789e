//! What it costs that the chart ignores a key of its values.

use crate::base::lookups::ignored_setting_cost;
use crate::base::prelude::*;
use kraftlint_knowledge::bitnami_chart;
use kraftlint_model::{BitnamiRelease, ChartValue};

/// The keys that have settings of Kafka, as lines or as a mapping.
const WITH_SETTINGS: [&str; 5] =
    ["config", "extraConfig", "extraConfigYaml", "overrideConfiguration", "secretConfig"];

/// A key that may have no effect.
pub(super) struct IneffectiveKey<'m> {
    pub(super) release: &'m BitnamiRelease,
    pub(super) value: &'m ChartValue,
    /// The key itself and all those below it.
    pub(super) tree: &'m [ChartValue],
    /// One of the brokers of the release.
    pub(super) broker: Option<&'m Node>,
}

impl IneffectiveKey<'_> {
    /// Is the loss costly, if the key was to do the job of the one at the path `right`?
    pub(super) fn is_costly_as(&self, right: &str) -> bool {
        let has_settings = right.rsplit('.').next().is_some_and(|name| WITH_SETTINGS.contains(&name));

        self.leaves().any(|leaf| {
            let rest = leaf.path.strip_prefix(&self.value.path).unwrap_or_default();
            let wanted = leaf.value.as_ref().and_then(Text::known_str);
            match rest.strip_prefix('.') {
                _ if !has_settings => self.is_costly_value(&format!("{right}{rest}"), wanted),
                Some(key) => self.is_costly_setting(key, wanted),
                None => wanted.is_none_or(|text| text.lines().any(|line| self.is_costly_line(line.trim()))),
            }
        })
    }

    pub(super) fn is_costly_setting(&self, key: &str, wanted: Option<&str>) -> bool {
        match (wanted, self.broker) {
            (None, _) => ignored_setting_cost::matters(key),
            (Some(wanted), Some(broker)) => ignored_setting_cost::is_costly_on(broker, key, wanted),
            (Some(wanted), None) => ignored_setting_cost::is_costly(key, wanted, None),
        }
    }

    /// Is the key at the path `right` about TLS, which no listener of the release speaks?
    pub(super) fn is_for_unused_tls(&self, right: &str) -> bool {
        right.split('.').next() == Some("tls")
            && self.broker.is_some_and(|broker| ignored_setting_cost::is_unused(broker, "ssl."))
    }

    fn leaves(&self) -> impl Iterator<Item = &ChartValue> {
        self.tree.chunk_by(|above, next| is_below(next, above)).filter_map(<[_]>::last)
    }

    fn is_costly_line(&self, line: &str) -> bool {
        if line.is_empty() || line.starts_with('#') {
            return false;
        }
        line.split_once(['=', ':']).is_none_or(|(key, value)| self.is_costly_setting(key.trim(), Some(value)))
    }

    fn is_costly_value(&self, path: &str, wanted: Option<&str>) -> bool {
        let Some(&version) = self.release.versions.last() else { return true };
        // With the right key beside it, it is a leftover.
        if self.release.get(path).is_some() && path != self.value.path {
            return false;
        }
        // The pods get the limit of a preset instead, which is often too low.
        if let Some(role) = path.strip_suffix("resources.limits.memory") {
            let preset = self.release.value(&format!("{role}resourcesPreset"), version);
            return bitnami_chart::memory_of_preset(preset).is_some_and(|limit| {
                wanted.is_none_or(|wanted| ignored_setting_cost::may_exceed(wanted, limit))
            });
        }
        if !ignored_setting_cost::matters_in_chart(path) {
            return false;
        }

        let Some(wanted) = wanted else { return true };
        let actual = bitnami_chart::default_value(path, version);
        if path.ends_with("replicaCount") || path.ends_with("persistence.size") {
            return ignored_setting_cost::may_exceed(wanted, actual);
        }
        let is_off_anyway = wanted == "false" && actual.is_empty();
        !is_off_anyway && !path.ends_with("persistence.enabled") && !wanted.eq_ignore_ascii_case(actual)
    }
}

pub(super) fn is_below(value: &ChartValue, above: &ChartValue) -> bool {
    value.path.strip_prefix(&above.path).is_some_and(|rest| rest.starts_with('.'))
}
