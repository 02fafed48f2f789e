//! Collects the inputs of pods that Strimzi or Confluent for Kubernetes creates: the custom resources, the objects that these
//! refer to, and the topics and users of the cluster.

use std::sync::Arc;

use super::fields::{self, RestartExceptions, is_at_or_below};
use super::index::{AppliedObject, ObjectIndex};
use super::references::{ObjectReferences, ReferenceContext};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::strimzi::CLUSTER_LABEL;
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::InputSubject;

/// Strimzi's exceptions, relative to `spec.kafka` of a Kafka or to `spec` of a KafkaNodePool.
const STRIMZI_EXCEPTIONS: RestartExceptions = RestartExceptions {
    ignored: &["replicas", "roles"],
    no_restart: &[
        // Whether a restart is needed depends on the key, so the plan decides that for each setting.
        "config",
        "listeners*.annotations",
        "listeners*.externalTrafficPolicy",
        "listeners*.finalizers",
        "listeners*.labels",
        "listeners*.loadBalancerSourceRanges",
        "listeners*.networkPolicyPeers",
        "logging",
        "metadataVersion",
        "storage*.deleteClaim",
        "storage*.size",
        "storage*.volumeAttributesClass",
        "template*Ingress",
        "template*Route",
        "template*Service",
        "template.clusterCaCert",
        "template.clusterRoleBinding",
        "template.persistentVolumeClaim",
        "template.podDisruptionBudget",
        "template.podSet",
        "template.serviceAccount",
    ],
};

/// The annotations that Strimzi only reads when it adds or removes nodes.
const SCALING_ANNOTATIONS: [&str; 2] =
    ["metadata.annotations.strimzi.io/next-node-ids", "metadata.annotations.strimzi.io/remove-node-ids"];

/// The keys of `spec.kafka` that a KafkaNodePool can override.
const OVERRIDABLE_BY_POOL: [&str; 3] = ["jvmOptions", "resources", "storage"];

/// The exceptions of Confluent for Kubernetes, relative to the root of the resource.
const CONFLUENT_EXCEPTIONS: RestartExceptions = RestartExceptions {
    ignored: &["spec.replicas"],
    no_restart: &["metadata", "spec.dataVolumeCapacity", "spec.headlessService", "spec.pdb"],
};

/// The kinds that an operator applies to a running cluster.
const MANAGED_KINDS: [&str; 4] = ["ConfluentRolebinding", "KafkaRebalance", "KafkaTopic", "KafkaUser"];

/// The keys of a `spec` whose ConfigMaps and Secrets an operator passes on to the pods without watching them.
const UNWATCHED_KEYS: [&str; 4] = ["mountedSecrets", "mountedVolumes", "podTemplate", "template"];

/// Returns the inputs that a Strimzi `node` gets from its Kafka resource and its node pool.
pub(super) fn strimzi_inputs<'o>(
    cx: &ReferenceContext<'_, 'o>,
    kafka: &AppliedObject<'o>,
    pool: Option<&AppliedObject<'o>>,
    node: &Node,
) -> InputParts {
    let is_unused_by_node = |key: &str| {
        let is_overridden =
            OVERRIDABLE_BY_POOL.contains(&key) && pool.is_some_and(|pool| pool.root.lookup("spec").has(key));
        is_overridden || (key == "listeners" && node.is_controller() && !node.is_broker())
    };

    let mut parts = InputParts::new();
    add_strimzi_resource(cx, kafka, "spec.kafka", is_unused_by_node, &mut parts);
    if let Some(pool) = pool {
        add_strimzi_resource(cx, pool, "spec", |_| false, &mut parts);
    }

    // Enabling Cruise Control adds its metrics reporter to the brokers.
    if let Some(span) = kafka.root.span("spec.cruiseControl") {
        InputSubject::field("Cruise Control")
            .add_to(&mut parts, InputPart::value(Text::decoded("true", span), TakesEffect::Restart));
    }
    parts
}

/// Adds the fields of a Strimzi `resource`, and the objects that its pod section refers to.
///
/// `pod_section` is the path of the mapping that configures Kafka's pods. `is_unused_key` selects the keys to skip in it.
fn add_strimzi_resource<'o>(
    cx: &ReferenceContext<'_, 'o>,
    resource: &AppliedObject<'o>,
    pod_section: &str,
    is_unused_key: impl Fn(&str) -> bool,
    parts: &mut InputParts,
) {
    let prefix = format!("{pod_section}.");
    let effect_of_change = |path: &str| match path.strip_prefix(&prefix) {
        Some(relative) if relative.split(['.', '[']).next().is_some_and(&is_unused_key) => None,
        Some(relative) => STRIMZI_EXCEPTIONS.effect_of_change(relative),
        None => effect_outside_pod_section(path),
    };
    let fields = InputPart::object(
        fields::to_parts(resource.root, effect_of_change),
        resource.object.name_text().span(),
    );
    InputSubject::object(resource.object.kind.as_str(), "").add_to(parts, fields);

    for (key, value) in resource.root.lookup(pod_section).entries() {
        let Some(effect) = effect_of_change(&format!("{prefix}{key}")) else { continue };
        // The metrics exporter reloads its rules from the ConfigMap.
        let effect = if key.as_str() == "metricsConfig" { TakesEffect::NoRestart } else { effect };
        add_referenced_objects(cx, resource, key.as_str(), value, effect, parts);
    }
}

/// Returns how a change to the rest of a Strimzi resource takes effect, or `None` if `path` is ignored.
fn effect_outside_pod_section(path: &str) -> Option<TakesEffect> {
    if is_at_or_below(path, &SCALING_ANNOTATIONS) {
        return None;
    }
    // The pods inherit the labels of the resource, except for `app.kubernetes.io/*` other than `part-of`.
    if path.contains("labels.app.kubernetes.io/") && !path.ends_with("/part-of") {
        return Some(TakesEffect::NoRestart);
    }
    if is_at_or_below(path, &["metadata.labels", "spec.clientsCa", "spec.clusterCa"]) {
        return Some(TakesEffect::Restart);
    }
    Some(TakesEffect::NoRestart)
}

/// Returns the inputs that the pods of a Confluent for Kubernetes `resource` get.
pub(super) fn confluent_inputs<'o>(
    cx: &ReferenceContext<'_, 'o>,
    resource: &AppliedObject<'o>,
) -> InputParts {
    let mut parts = fields::to_parts(resource.root, |path| CONFLUENT_EXCEPTIONS.effect_of_change(path));
    for (key, value) in resource.root.lookup("spec").entries() {
        add_referenced_objects(cx, resource, key.as_str(), value, TakesEffect::Restart, &mut parts);
    }

    // Credentials take effect in their own ways; see docs.confluent.io/operator/2.7/co-manage-authentication.html.
    for (key, value) in resource.root.lookup("spec.listeners").walk() {
        match key {
            "jaasConfig" => {
                if let Some(secret) = parts.get_mut(&format!("Secret {}", value.str("secretRef"))) {
                    mark_users_as_reloadable(secret);
                }
            }
            "jaasConfigPassThrough" => {
                add_referenced_objects(cx, resource, key, value, TakesEffect::ManualRestart, &mut parts)
            }
            _ => {}
        }
    }
    parts
}

/// Marks `plain-users.json` in a `secret` as needing no restart, because the brokers reload it while they run.
fn mark_users_as_reloadable(secret: &mut InputPart) {
    if let InputContent::Object(keys, _) = &mut secret.content
        && let Some(users) = Arc::make_mut(keys).get_mut("plain-users.json")
    {
        users.takes_effect = TakesEffect::NoRestart;
    }
}

/// Adds the ConfigMaps and Secrets that the `value` of `key` refers to. `effect` applies unless the key is among the [`UNWATCHED_KEYS`].
fn add_referenced_objects<'o>(
    cx: &ReferenceContext<'_, 'o>,
    resource: &AppliedObject<'o>,
    key: &str,
    value: &'o YamlValue,
    effect: TakesEffect,
    parts: &mut InputParts,
) {
    let effect = if UNWATCHED_KEYS.contains(&key) { TakesEffect::ManualRestart } else { effect };
    let mut references = ObjectReferences::default();
    references.scan(key, value);
    references.add_to_parts(cx, resource, effect, parts);
}

/// Returns the topics, users and other [`MANAGED_KINDS`] of each Kafka resource, by the span of the resource's name.
pub(super) fn managed_objects_by_cluster(index: &ObjectIndex<'_>) -> HashMap<Span, InputPart> {
    let clusters = index.objects.iter().filter(|applied| applied.object.is_kind("Kafka"));
    let cluster_by_folder: HashMap<&str, &str> =
        clusters.map(|kafka| (kafka.folder, kafka.object.name())).collect();

    let mut by_cluster: HashMap<Span, InputParts> = HashMap::default();
    for managed in
        index.objects.iter().filter(|applied| MANAGED_KINDS.contains(&applied.object.kind.as_str()))
    {
        for kafka in index.find_nearest(managed, "Kafka", cluster_name(managed, &cluster_by_folder)) {
            managed.add_without_restart(by_cluster.entry(kafka.object.name_text().span()).or_default());
        }
    }
    by_cluster.into_iter().map(|(cluster, parts)| (cluster, InputPart::shared(parts))).collect()
}

/// Returns the cluster that a `managed` object names. Falls back to the cluster in the nearest enclosing folder, and then to `kafka`.
fn cluster_name<'o>(managed: &AppliedObject<'o>, cluster_by_folder: &HashMap<&str, &'o str>) -> &'o str {
    let strimzi_label = managed.root.lookup("metadata.labels").get(CLUSTER_LABEL).as_str();
    let confluent_reference = managed.root.str("spec.kafkaClusterRef.name");
    if let Some(name) = [strimzi_label, confluent_reference].into_iter().find(|name| !name.is_empty()) {
        return name;
    }
    path::upwards(managed.folder).find_map(|folder| cluster_by_folder.get(folder).copied()).unwrap_or("kafka")
}
