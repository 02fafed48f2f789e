//! One Kubernetes object, with accessors for the fields that most kinds share.

use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::kubernetes::applied::Deployer;

/// A Kubernetes resource, or a kustomization.
pub(crate) struct KubernetesObject {
    pub(crate) kind: Text,
    /// The whole object. It is [`YamlValue::Missing`] if only the kind could be recovered after a syntax error.
    pub(crate) root: YamlValue,
    /// Whether a template engine or a generator fills in a part of the object.
    pub(crate) is_template: bool,
    /// Whether the object has a syntax error, so that the rest of it is unknown.
    pub(crate) has_syntax_error: bool,
    pub(crate) repeated_keys: Vec<RepeatedObjectKey>,
}

/// A key that occurs twice in one mapping.
pub(crate) struct RepeatedObjectKey {
    pub(crate) first: Span,
    pub(crate) second: Text,
}

impl KubernetesObject {
    pub(super) fn new(kind: Text, root: YamlValue) -> KubernetesObject {
        let is_template = root
            .walk()
            .any(|(_, value)| matches!(value, YamlValue::Unknown(_)) || value.as_str().contains("{{"));
        KubernetesObject { kind, root, is_template, has_syntax_error: false, repeated_keys: Vec::new() }
    }

    /// Creates an object from a value that kraftlint has built itself. Returns `None` if the value has no `kind`.
    pub(crate) fn from_value(root: YamlValue) -> Option<KubernetesObject> {
        Some(KubernetesObject::new(root.text("kind")?, root))
    }

    pub(crate) fn file(&self) -> FileId {
        self.kind.file()
    }

    pub(crate) fn is_kind(&self, kind: &str) -> bool {
        self.kind.as_str() == kind
    }

    /// Returns `metadata.name`, or `""` if it is missing or unknown.
    pub(crate) fn name(&self) -> &str {
        self.root.str("metadata.name")
    }

    /// Returns `metadata.name` with its location, or a hole at the object's kind if there is no name.
    pub(crate) fn name_text(&self) -> Text {
        self.root.text("metadata.name").unwrap_or_else(|| Text::hole(self.kind.span()))
    }

    /// Returns `metadata.namespace`, or `""` if it is missing or unknown.
    pub(crate) fn namespace(&self) -> &str {
        self.root.str("metadata.namespace")
    }

    /// Removes `metadata.namespace`, for an object that was rendered with an assumed namespace.
    pub(crate) fn remove_namespace(&mut self) {
        let YamlValue::Map(entries, _) = &mut self.root else { return };
        if let Some((_, YamlValue::Map(metadata, _))) =
            entries.iter_mut().find(|(key, _)| key.as_str() == "metadata")
        {
            metadata.retain(|(key, _)| key.as_str() != "namespace");
        }
    }

    /// Returns the GitOps controller that acts on this object, such as Flux for a `HelmRelease`.
    pub(crate) fn deployer(&self) -> Option<Deployer> {
        let is_in_api_group = |group: &str| self.root.str("apiVersion").starts_with(group);
        match self.kind.as_str() {
            "HelmRelease" => Some(Deployer::Flux),
            "Kustomization" if is_in_api_group("kustomize.toolkit.fluxcd.io/") => Some(Deployer::Flux),
            "Application" | "ApplicationSet" if is_in_api_group("argoproj.io/") => Some(Deployer::Argo),
            _ => None,
        }
    }

    /// Returns `true` if the object is not a template and has no syntax error.
    pub(crate) fn is_complete(&self) -> bool {
        !self.is_template && !self.has_syntax_error
    }

    /// Returns the mapping with the `metadata` and `spec` of the object's pods, or `None` if the object is not a workload.
    pub(crate) fn pod_template(&self) -> Option<&YamlValue> {
        // The template is nested more deeply in a CronJob, and a bare Pod is its own template.
        let candidates = [
            self.root.lookup("spec.template"),
            self.root.lookup("spec.jobTemplate.spec.template"),
            &self.root,
        ];
        candidates.into_iter().find(|pod| pod.has("spec.containers"))
    }

    /// Returns the init containers of a workload, followed by its other containers.
    pub(crate) fn all_containers(&self) -> impl Iterator<Item = &YamlValue> {
        let pod = self.pod_template().into_iter();
        pod.flat_map(|pod| pod.items("spec.initContainers").iter().chain(pod.items("spec.containers")))
    }

    /// Returns the containers of a workload, without its init containers.
    pub(crate) fn containers(&self) -> &[YamlValue] {
        self.pod_template().map(|pod| pod.items("spec.containers")).unwrap_or_default()
    }
}
