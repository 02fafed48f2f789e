//! Records which objects create a Secret, and which running programs refer to one.

use super::super::objects::{KubernetesObject, KubernetesObjects};
use super::super::operators::kinds;
use crate::shared::prelude::*;
use kraftlint_knowledge::strimzi::CLUSTER_LABEL;
use kraftlint_model::kubernetes::applied::{AppliedManifests, ObjectLocation, SecretSource, SecretUse};

/// Adds the sources and the uses of Secrets among `objects` to `applied`.
pub(crate) fn record_secrets(sources: &Sources, objects: &KubernetesObjects, applied: &mut AppliedManifests) {
    // The generated objects follow those that are written in the files.
    let written_count = objects.applied_as_written().count();
    for (index, (folder, object)) in objects.applied(sources).enumerate() {
        let location = ObjectLocation {
            folder: folder.to_owned(),
            namespace: object.namespace().to_owned(),
            is_generated: index >= written_count,
        };

        if let Some(name) = created_secret(object) {
            let authentication_type = object.root.text("spec.authentication.type");
            let cluster = object.root.lookup("metadata.labels").get(CLUSTER_LABEL).as_str().to_owned();
            applied.secrets.entry(name.to_owned()).or_default().push(SecretSource {
                location,
                authentication_type,
                cluster,
            });
        } else if is_running_program(object) {
            for secret in referenced_secrets(object) {
                let (program, secret) = (object.name_text(), secret.to_string());
                applied.secret_uses.push(SecretUse { location: location.clone(), program, secret });
            }
        }
    }
}

/// Returns the name of the Secret that `object` is or results in. Strimzi creates a Secret for each KafkaUser.
fn created_secret(object: &KubernetesObject) -> Option<&str> {
    match object.kind.as_str() {
        "ExternalSecret" if object.root.has("spec.target.name") => Some(object.root.str("spec.target.name")),
        "KafkaUser" | "Secret" | "SealedSecret" | "ExternalSecret" => Some(object.name()),
        _ => None,
    }
}

/// Returns `true` for a workload or an operator's resource that keeps running, unlike a Job or a resource with `replicas: 0`.
fn is_running_program(object: &KubernetesObject) -> bool {
    let keeps_running = !object.is_kind("Job") && object.root.str("spec.replicas") != "0";
    keeps_running && (object.pod_template().is_some() || kinds::is_operator_resource(object))
}

/// Returns the names of the Secrets that `object` refers to anywhere in its fields.
fn referenced_secrets(object: &KubernetesObject) -> Vec<Text> {
    let mut names = Vec::new();
    for (key, value) in object.root.walk() {
        match key {
            "secretKeyRef" | "secretRef" | "secret" => names.extend(value.text("name")),
            "secretName" => names.extend(value.scalar().cloned()),
            _ => {}
        }
    }
    names
}
