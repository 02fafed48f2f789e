//! What the pods of an operator get: its resources for them, and what these refer to.

use std::sync::Arc;

use super::fields::{self, RestartExceptions, is_among};
use super::index::{AppliedObject, ObjectIndex};
use super::references::{ObjectReferences, ReferenceContext};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::strimzi::CLUSTER_LABEL;
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::InputSubject;

/// For `spec.kafka` of a Kafka, and for the `spec` of a KafkaNodePool.
const STRIMZI: RestartExceptions = RestartExceptions {
    left_out: &["replicas", "roles"],
    no_restart: &[
        // It depends on the key, so the plan asks for each setting.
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

/// What Strimzi only reads for nodes that come or go.
const STRIMZI_ANNOTATIONS: [&str; 2] =
    ["metadata.annotations.strimzi.io/next-node-ids", "metadata.annotations.strimzi.io/remove-node-ids"];

/// The keys of `spec.kafka` that a pool replaces with its own.
const OF_POOL: [&str; 3] = ["jvmOptions", "resources", "storage"];

const CONFLUENT: RestartExceptions = RestartExceptions {
    left_out: &["spec.replicas"],
    no_restart: &["metadata", "spec.dataVolumeCapacity", "spec.headlessService", "spec.pdb"],
};

/// The kinds that an operator applies to a cluster while it runs.
const MANAGED: [&str; 4] = ["ConfluentRolebinding", "KafkaRebalance", "KafkaTopic", "KafkaUser"];

pub(super) fn strimzi<'o>(
    cx: &ReferenceContext<'_, 'o>,
    kafka: &AppliedObject<'o>,
    pool: Option<&AppliedObject<'o>>,
    node: &Node,
) -> InputParts {
    let is_for_others = |key: &str| {
        let is_replaced = OF_POOL.contains(&key) && pool.is_some_and(|pool| pool.root.at("spec").has(key));
        is_replaced || (key == "listeners" && node.is_controller() && !node.is_broker())
    };

    let mut parts = InputParts::new();
    add_strimzi(cx, kafka, "spec.kafka", is_for_others, &mut parts);
    if let Some(pool) = pool {
        add_strimzi(cx, pool, "spec", |_| false, &mut parts);
    }
    // The brokers get its metrics reporter.
    if let Some(place) = kafka.root.span("spec.cruiseControl") {
        InputSubject::field("Cruise Control")
            .add_to(&mut parts, InputPart::value(Text::decoded("true", place), TakesEffect::Restart));
    }
    parts
}

/// `for_pods` is the path of what the `resource` says about Kafka's pods.
fn add_strimzi<'o>(
    cx: &ReferenceContext<'_, 'o>,
    resource: &AppliedObject<'o>,
    for_pods: &str,
    is_for_others: impl Fn(&str) -> bool,
    parts: &mut InputParts,
) {
    let start = format!("{for_pods}.");
    let takes = |path: &str| match path.strip_prefix(&start) {
        Some(below) if below.split(['.', '[']).next().is_some_and(&is_for_others) => None,
        Some(below) => STRIMZI.takes(below),
        None if is_among(path, &STRIMZI_ANNOTATIONS) => None,
        None if path.contains("labels.app.kubernetes.io/") && !path.ends_with("/part-of") => {
            Some(TakesEffect::NoRestart)
        }
        // The pods inherit the other labels.
        None if is_among(path, &["metadata.labels", "spec.clientsCa", "spec.clusterCa"]) => {
            Some(TakesEffect::Restart)
        }
        None => Some(TakesEffect::NoRestart),
    };
    let own = InputPart::object(fields::of(resource.root, takes), resource.object.title().span());
    InputSubject::object(resource.object.kind.as_str(), "").add_to(parts, own);

    for (key, value) in resource.root.at(for_pods).entries() {
        if let Some(takes) = takes(&format!("{start}{key}")) {
            // The exporter reloads its rules.
            let takes = if key.as_str() == "metricsConfig" { TakesEffect::NoRestart } else { takes };
            add_references(cx, resource, key.as_str(), value, takes, parts);
        }
    }
}

pub(super) fn confluent<'o>(cx: &ReferenceContext<'_, 'o>, resource: &AppliedObject<'o>) -> InputParts {
    let mut parts = fields::of(resource.root, |path| CONFLUENT.takes(path));
    for (key, value) in resource.root.at("spec").entries() {
        add_references(cx, resource, key.as_str(), value, TakesEffect::Restart, &mut parts);
    }

    // Source: docs.confluent.io/operator/2.7/co-manage-authentication.html.
    for (key, value) in resource.root.at("spec.listeners").walk() {
        match key {
            "jaasConfig" => reload_users(parts.get_mut(&format!("Secret {}", value.str("secretRef")))),
            "jaasConfigPassThrough" => {
                add_references(cx, resource, key, value, TakesEffect::ManualRestart, &mut parts)
            }
            _ => {}
        }
    }
    parts
}

/// The brokers read their users again while they run.
fn reload_users(secret: Option<&mut InputPart>) {
    if let Some(InputPart { content: InputContent::Object(keys, _), .. }) = secret
        && let Some(users) = Arc::make_mut(keys).get_mut("plain-users.json")
    {
        users.takes = TakesEffect::NoRestart;
    }
}

/// An operator watches what it reads itself, but not what it only passes on to the pods.
fn add_references<'o>(
    cx: &ReferenceContext<'_, 'o>,
    from: &AppliedObject<'o>,
    key: &str,
    value: &'o YamlValue,
    takes: TakesEffect,
    parts: &mut InputParts,
) {
    let is_passed_on = ["mountedSecrets", "mountedVolumes", "podTemplate", "template"].contains(&key);
    let mut references = ObjectReferences::default();
    references.find(key, value);
    references.add(cx, from, if is_passed_on { TakesEffect::ManualRestart } else { takes }, parts);
}

/// The topics and users of each resource Kafka, by the place of its name.
pub(super) fn managed(index: &ObjectIndex<'_>) -> HashMap<Span, InputPart> {
    let clusters = index.all.iter().filter(|one| one.object.is("Kafka"));
    let in_folder: HashMap<&str, &str> = clusters.map(|one| (one.folder, one.object.name())).collect();

    let mut found: HashMap<Span, InputParts> = HashMap::default();
    for one in index.all.iter().filter(|one| MANAGED.contains(&one.object.kind.as_str())) {
        let label = one.root.at("metadata.labels").get(CLUSTER_LABEL).as_str();
        let named =
            [label, one.root.str("spec.kafkaClusterRef.name")].into_iter().find(|name| !name.is_empty());
        let near = || path::upwards(one.folder).find_map(|folder| in_folder.get(folder).copied());

        for kafka in index.nearest(one, "Kafka", named.or_else(near).unwrap_or("kafka")) {
            one.add_without_restart(found.entry(kafka.object.title().span()).or_default());
        }
    }
    found.into_iter().map(|(kafka, parts)| (kafka, InputPart::shared(parts))).collect()
}
