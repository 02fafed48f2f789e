//! Which programs need a Secret, and which objects make one. Strimzi makes one for each KafkaUser.

use super::super::objects::{KubernetesObject, KubernetesObjects};
use super::super::operators::kinds;
use crate::shared::prelude::*;
use kraftlint_knowledge::strimzi::CLUSTER_LABEL;
use kraftlint_model::kubernetes::applied::{AppliedManifests, ObjectLocation, SecretSource, SecretUse};

pub(crate) fn add(sources: &Sources, objects: &KubernetesObjects, applied: &mut AppliedManifests) {
    let plain = objects.plain().count();
    for (at, (folder, object)) in objects.applied(sources).enumerate() {
        let location = ObjectLocation {
            folder: folder.to_owned(),
            namespace: object.namespace().to_owned(),
            is_made: at >= plain,
        };

        if let Some(name) = made_by(object) {
            let login = object.root.text("spec.authentication.type");
            let cluster = object.root.at("metadata.labels").get(CLUSTER_LABEL).as_str().to_owned();
            applied.secrets.entry(name.to_owned()).or_default().push(SecretSource {
                location,
                login,
                cluster,
            });
        } else if is_program(object) {
            for secret in needed_by(object) {
                let (program, secret) = (object.title(), secret.to_string());
                applied.secret_uses.push(SecretUse { location: location.clone(), program, secret });
            }
        }
    }
}

fn made_by(object: &KubernetesObject) -> Option<&str> {
    match object.kind.as_str() {
        "ExternalSecret" if object.root.has("spec.target.name") => Some(object.root.str("spec.target.name")),
        "KafkaUser" | "Secret" | "SealedSecret" | "ExternalSecret" => Some(object.name()),
        _ => None,
    }
}

/// A Job has done its work.
fn is_program(object: &KubernetesObject) -> bool {
    let runs = !object.is("Job") && object.root.str("spec.replicas") != "0";
    runs && (object.pod().is_some() || kinds::is_resource(object))
}

fn needed_by(object: &KubernetesObject) -> Vec<Text> {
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
