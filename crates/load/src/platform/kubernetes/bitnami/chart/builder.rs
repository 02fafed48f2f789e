//! The parts that several of the chart's objects share: metadata, labels, variables and the image.

use super::super::super::installs::tree::{self, map, scalar};
use super::super::role::ChartRole;
use super::super::texts::generated_text;
use super::super::values::BitnamiValues;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// Builds parts of manifests whose spans point into the values of a release.
pub(super) struct ChartObjectBuilder<'c> {
    pub(super) values: &'c BitnamiValues<'c>,
    /// The span of everything that does not depend on a particular key of the values.
    pub(super) anchor: Span,
}

impl<'c> ChartObjectBuilder<'c> {
    pub(super) fn new(values: &'c BitnamiValues<'c>) -> ChartObjectBuilder<'c> {
        ChartObjectBuilder { values, anchor: values.anchor() }
    }

    /// Returns a scalar that points to the anchor.
    pub(super) fn literal(&self, content: impl AsRef<str>) -> YamlValue {
        scalar(generated_text(content.as_ref(), self.anchor))
    }

    /// Returns the scalar at `path` in the values, or its default. An empty scalar is missing.
    pub(super) fn value(&self, path: &str) -> YamlValue {
        self.values.non_empty(path).map_or(YamlValue::Missing, scalar)
    }

    pub(super) fn list(&self, items: impl IntoIterator<Item = YamlValue>) -> YamlValue {
        YamlValue::List(items.into_iter().collect(), self.anchor)
    }

    /// Returns the items of a list such as `extraVolumes`: first those of the role, and then those at the top level.
    pub(super) fn extra_items(&self, role: ChartRole, key: &str) -> Vec<YamlValue> {
        self.values.top_level_and_role(role, key).rev().flat_map(YamlValue::list).cloned().collect()
    }

    /// Completes `body` with the API version, kind, name and namespace of an object.
    pub(super) fn object(&self, kind: &str, name: Text, mut body: YamlValue) -> YamlValue {
        let span = name.span();
        // Objects of other kinds are incomplete, so they get a made-up API group that keeps them from being validated.
        let api_version = if kind == "NetworkPolicy" { "networking.k8s.io/v1" } else { "kraftlint/v1" };
        let namespace = self.values.namespace().map_or(YamlValue::Missing, |name| self.literal(name));
        let header = [
            ("apiVersion", self.literal(api_version)),
            ("kind", scalar(generated_text(kind, span))),
            ("metadata.name", scalar(name)),
            ("metadata.namespace", namespace),
        ];
        tree::merge(&mut body, map(span, header));
        body
    }

    /// Returns the labels that select the pods of `role`, or all pods of the release if it is `None`.
    pub(super) fn selector(&self, role: Option<ChartRole>) -> YamlValue {
        let instance = self.overridable_label(role, "app.kubernetes.io/instance", self.values.release_name());
        let name = self.overridable_label(role, "app.kubernetes.io/name", &self.values.chart_name());
        let component = match role {
            Some(ChartRole::Combined) => self.literal("kafka"),
            Some(ChartRole::Controller) => self.literal("controller-eligible"),
            Some(ChartRole::Broker) => self.literal("broker"),
            None => YamlValue::Missing,
        };
        let labels = [
            // `map` splits its keys at each dot that is not escaped.
            ("app\\.kubernetes\\.io/instance", instance),
            ("app\\.kubernetes\\.io/name", name),
            ("app\\.kubernetes\\.io/part-of", self.literal("kafka")),
            ("app\\.kubernetes\\.io/component", component),
        ];
        map(self.anchor, labels)
    }

    /// Returns the value of a label from the role's `podLabels`, or else from `commonLabels`, or else `default`.
    fn overridable_label(&self, role: Option<ChartRole>, name: &str, default: &str) -> YamlValue {
        let pod_label = role.and_then(|role| self.values.written(&role.path("podLabels")).get(name).scalar());
        match pod_label.or(self.values.written("commonLabels").get(name).scalar()) {
            Some(value) => scalar(value.clone()),
            None => self.literal(default),
        }
    }

    /// Returns the reference of Kafka's image.
    pub(super) fn image(&self) -> YamlValue {
        let values = self.values;
        let registry =
            values.non_empty("global.imageRegistry").or_else(|| values.non_empty("image.registry"));
        let prefix = registry.map_or_else(String::new, |registry| format!("{registry}/"));
        let repository = values.text("image.repository");
        let suffix = match values.non_empty("image.digest") {
            Some(digest) => format!("@{digest}"),
            None => format!(":{}", values.text("image.tag")),
        };

        // The image points to the tag if the user has written one.
        let path =
            if values.written("image.tag").place().is_some() { "image.tag" } else { "image.repository" };
        scalar(values.generated(format!("{prefix}{repository}{suffix}"), path))
    }
}

/// Returns an entry for the `env` of a container.
pub(super) fn env_entry(name: &str, value: Text) -> YamlValue {
    let span = value.span();
    map(span, [("name", scalar(generated_text(name, span))), ("value", scalar(value))])
}
