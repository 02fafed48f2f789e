//! The values of a release as one version of the chart sees them: with its defaults, and without the keys that it does not know.

use std::cell::Cell;

use super::super::installs::ChartInstall;
use crate::shared::prelude::*;
use crate::shared::yaml::value::{MISSING, YamlValue};
use kraftlint_knowledge::bitnami_chart::{self, ChartVersion};
use kraftlint_knowledge::schema::KubernetesType;
use kraftlint_reading::budget::BudgetLimit;

/// Lists with an entry for each pod are not made for more pods.
pub(super) const MAX_PODS: usize = 256;
pub(super) const TOO_MANY_PODS: BudgetLimit = "it has more than 256 pods of one kind, which is the limit";

/// One of the chart's StatefulSets.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ChartRole {
    /// The only one, before version 24.
    Any,
    Controller,
    Broker,
}

impl ChartRole {
    /// The path of a key for its pods.
    pub(super) fn key(self, key: &str) -> String {
        match self {
            ChartRole::Any => key.to_owned(),
            ChartRole::Controller => format!("controller.{key}"),
            ChartRole::Broker => format!("broker.{key}"),
        }
    }

    /// The key that stands for its pods.
    pub(super) fn own_key(self) -> &'static str {
        match self {
            ChartRole::Any => "replicaCount",
            ChartRole::Controller => "controller",
            ChartRole::Broker => "broker",
        }
    }

    /// The path of a key for the Services by which its pods are reached from outside.
    pub(super) fn external_key(self, key: &str) -> String {
        format!("externalAccess.{}.{key}", self.key("service"))
    }
}

pub(super) struct BitnamiValues<'v> {
    install: &'v ChartInstall,
    pub(super) version: ChartVersion,
    /// A value that decides which objects there are, and that is unknown.
    pub(super) undecided: Cell<Option<Span>>,
}

impl<'v> BitnamiValues<'v> {
    pub(super) fn new(install: &'v ChartInstall, version: ChartVersion) -> BitnamiValues<'v> {
        BitnamiValues { install, version, undecided: Cell::new(None) }
    }

    /// What the user has written at a path.
    pub(super) fn written(&self, path: &str) -> &'v YamlValue {
        let mut above = path.match_indices('.').filter_map(|(at, _)| path.get(..at)).chain([path]);
        match above.any(|key| bitnami_chart::unknown(key, self.version).is_some()) {
            true => &MISSING,
            false => self.install.values.at(path),
        }
    }

    /// The place of a scalar, or else of the nearest key on the way to it.
    pub(super) fn place(&self, path: &str) -> Span {
        let (mut value, mut place) = (&self.install.values, self.install.anchor);
        for step in path.split('.') {
            let Some((key, below)) = value.entries().iter().find(|(key, _)| key.as_str() == step) else {
                break;
            };
            (value, place) = (below, key.span());
        }
        self.written(path).scalar().map_or(place, Text::span)
    }

    /// A text that the chart makes because of the key at `path`.
    pub(super) fn made(&self, text: impl AsRef<str>, path: &str) -> Text {
        made(text.as_ref(), self.place(path))
    }

    /// A scalar, or its default.
    pub(super) fn text(&self, path: &str) -> Text {
        let default = || self.made(bitnami_chart::default(path, self.version), path);
        self.written(path).parsed().unwrap_or_else(default)
    }

    /// The same, unless it is empty.
    pub(super) fn filled(&self, path: &str) -> Option<Text> {
        Some(self.text(path)).filter(|text| !text.as_str().is_empty())
    }

    /// The password at a path, or several with commas between them. Without one, the chart draws its own.
    pub(super) fn passwords(&self, path: &str) -> Option<Text> {
        if !self.install.has_passwords || self.filled("sasl.existingSecret").is_some() {
            return None;
        }
        self.listed(path).filter(|text| !text.as_str().contains(['"', '\\', '\n']))
    }

    /// A scalar, or the items of a list with commas between them.
    pub(super) fn listed(&self, path: &str) -> Option<Text> {
        let written = self.written(path);
        let items = written.list().iter().chain([written]).filter_map(YamlValue::scalar);
        joined(items.cloned()).filter(|text| !text.as_str().is_empty())
    }

    /// What the role says, or else the top of the values, unless both are empty.
    pub(super) fn either(&self, role: ChartRole, key: &str) -> Option<&'v YamlValue> {
        [self.written(&role.key(key)), self.written(key)].into_iter().find(|value| !is_empty(value))
    }

    /// The key at the top and that of the role, in the order in which they count.
    pub(super) fn both(
        &self,
        role: ChartRole,
        key: &str,
    ) -> impl DoubleEndedIterator<Item = &'v YamlValue> + use<'v> {
        let own = (role != ChartRole::Any).then(|| self.written(&role.key(key)));
        [self.written(key)].into_iter().chain(own).filter(|value| !is_empty(value))
    }

    /// A value that decides which objects there are.
    fn deciding(&self, path: &str) -> Text {
        let text = self.text(path);
        if text.known().is_none() {
            self.undecided.set(Some(text.span()));
        }
        text
    }

    pub(super) fn is_on(&self, path: &str) -> bool {
        !matches!(
            self.deciding(path).as_str().to_ascii_lowercase().as_str(),
            "" | "false" | "no" | "off" | "0"
        )
    }

    /// How many pods a role has.
    pub(super) fn pods(&self, role: ChartRole) -> usize {
        let count = self.deciding(&role.key("replicaCount"));
        if count.number::<usize>().is_none() {
            self.undecided.set(Some(count.span()));
        }
        count.number().unwrap_or(0)
    }

    pub(super) fn has_roles(&self) -> bool {
        self.version >= ChartVersion::WITH_ROLES
    }

    pub(super) fn has_kafka_4(&self) -> bool {
        self.version >= ChartVersion::WITH_KAFKA_4
    }

    pub(super) fn has_kraft(&self) -> bool {
        self.is_on("kraft.enabled")
    }

    /// The roles that have pods.
    pub(super) fn roles(&self) -> Vec<ChartRole> {
        let all: &[ChartRole] =
            if self.has_roles() { &[ChartRole::Controller, ChartRole::Broker] } else { &[ChartRole::Any] };
        let runs =
            |role: &ChartRole| self.pods(*role) > 0 && (*role != ChartRole::Controller || self.has_kraft());
        all.iter().copied().filter(runs).collect()
    }

    pub(super) fn is_controller_only(&self, role: ChartRole) -> bool {
        role == ChartRole::Controller && self.is_on("controller.controllerOnly")
    }

    pub(super) fn release(&self) -> &str {
        self.install.name.as_deref().unwrap_or("release-name")
    }

    pub(super) fn chart_name(&self) -> String {
        let own = self.install.parent_key.as_deref().unwrap_or("kafka");
        self.filled("nameOverride").map_or_else(|| own.to_owned(), |name| name.to_string())
    }

    /// The prefix of every object's name.
    pub(super) fn full_name(&self) -> String {
        if let Some(own) = self.filled("fullnameOverride")
            && let Some(name) = own.known()
        {
            return name.to_owned();
        }

        match self.in_voters() {
            Some((name, _)) if self.install.name.is_none() => name,
            _ => self.name_for(&self.chart_name()),
        }
    }

    /// The same for a chart of this name in the release.
    pub(super) fn name_for(&self, chart: &str) -> String {
        let release = self.release();
        if release.contains(chart) { release.to_owned() } else { format!("{release}-{chart}") }
    }

    /// `None` if it is left to the command that installs the chart.
    pub(super) fn namespace(&self) -> Option<String> {
        let own = self.filled("namespaceOverride").and_then(|name| name.known().map(str::to_owned));
        own.or_else(|| self.install.namespace.clone()).or_else(|| Some(self.in_voters()?.1))
    }

    /// The voters or the bootstrap servers, if the user has written them out.
    pub(super) fn voters(&self) -> Option<Text> {
        self.filled("kraft.controllerQuorumVoters")
            .or_else(|| self.filled("controller.quorumBootstrapServers"))
    }

    /// The full name and the namespace that the first of them has.
    fn in_voters(&self) -> Option<(String, String)> {
        let voters = self.voters()?;
        let mut labels = voters.known()?.split([',', ':']).next()?.split('.').skip(1);
        let service = labels.next()?.strip_suffix("-headless")?;
        let name = service.strip_suffix("-controller").unwrap_or(service);
        Some((name.to_owned(), labels.next().unwrap_or("default").to_owned()))
    }

    /// The name of a role's StatefulSet.
    pub(super) fn set_name(&self, role: ChartRole) -> String {
        match role {
            ChartRole::Any => self.full_name(),
            ChartRole::Controller => self.full_name() + "-controller",
            ChartRole::Broker => self.full_name() + "-broker",
        }
    }

    /// What follows the name of a pod in its address.
    pub(super) fn domain(&self, role: ChartRole) -> String {
        let namespace = self.namespace().unwrap_or_else(|| "default".to_owned());
        format!("{}-headless.{namespace}.svc.{}", self.set_name(role), self.text("clusterDomain"))
    }
}

/// A text that stands for `place` as a whole, and keeps its holes.
pub(super) fn made(text: &str, place: Span) -> Text {
    let mut out = Text::at(place);
    for (part, number) in text.split(kraftlint_reading::text::HOLE).zip(0..) {
        if number > 0 {
            out.push_hole(place);
        }
        out.push_decoded(part, place);
    }
    out
}

/// Is there nothing in it but empty texts?
pub(super) fn is_empty(value: &YamlValue) -> bool {
    value.walk().all(|(_, below)| below.as_str().is_empty())
}

/// A list with commas between its entries.
pub(super) fn joined(entries: impl IntoIterator<Item = Text>) -> Option<Text> {
    entries.into_iter().reduce(|mut all, entry| {
        all.push_decoded(",", entry.span());
        all.push(entry.slice());
        all
    })
}

/// A scalar as a template prints it. Helm reads each number in a file as a float, so a large one gets an exponent.
pub(super) fn printed(value: &YamlValue) -> Option<Text> {
    let (text, kind) = (value.parsed()?, value.kind());
    Some(
        match text.number::<u64>().filter(|number| *number >= 1_000_000 && kind != Some(KubernetesType::Text))
        {
            Some(number) => {
                let float = format!("{number:e}");
                let (digits, exponent) = float.split_once('e')?;
                Text::decoded(format!("{digits}e+{exponent:0>2}"), text.span())
            }
            None => text,
        },
    )
}
