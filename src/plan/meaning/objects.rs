//! Decides how well a change to a Kubernetes object is understood, based on the object's kind.

use super::fields::PlatformKeys;
use super::{Meaning, is_added};
use crate::plan::difference::{BeforeAndAfter, PlanDifference, PrintableValue};
use kraftlint_model::diff::node_inputs::InputPart;
use kraftlint_model::diff::subject::InputSubject;

/// Returns the meaning of an added or removed object, or of a changed field of the object `owner`.
///
/// Returns `None` if the difference is about neither, or if the object's kind does not decide.
pub(super) fn meaning(owner: Option<&InputPart>, difference: &PlanDifference) -> Option<Meaning> {
    let (kind, field) = match (owner.map(|part| &part.subject), &difference.subject) {
        (None, InputSubject::Object { kind, .. }) => (kind, None),
        (Some(InputSubject::Object { kind, .. }), InputSubject::Field(path)) => (kind, Some(path.as_str())),
        _ => return None,
    };
    let is_below = |prefix: &str| field.is_some_and(|field| field.starts_with(prefix));

    Some(match kind.as_str() {
        "PodDisruptionBudget" | "ServiceAccount" => Meaning::Harmless,
        "PersistentVolumeClaim" => Meaning::Checked,
        "KafkaTopic" => of_topic(difference, field),
        // Clients that are not in the files may need a port or an ACL that goes away. Adding one is safe, but a new
        // selector can take pods out of a Service.
        "ConfluentRolebinding" | "KafkaUser" | "Service" => {
            let is_safe_addition = is_added(difference) && !is_below("spec.selector");
            Meaning::harmless_if(is_below("metadata.") || is_below("spec.quotas") || is_safe_addition)
        }
        // A job is only compared if it can write to the node's claim.
        "CronJob" | "Job" | "NetworkPolicy" | "Pod" => Meaning::harmless_if(is_below("metadata.")),
        "ConfigMap" | "Secret" => match owner.zip(field) {
            // The field belongs to a Kustomize generator or a sealed secret. Plain entries are compared as files.
            Some((object, field)) => by_referrers(object, field),
            None => Meaning::harmless_if(is_added(difference)),
        },
        _ => return None,
    })
}

/// Returns the meaning of a changed `entry` of a ConfigMap or Secret, based on the fields that refer to that `object`.
pub(super) fn by_referrers(object: &InputPart, entry: &str) -> Meaning {
    let meanings = object.referrers.iter().map(|field| by_referrer(&PlatformKeys::in_path(field), entry));
    meanings.max().unwrap_or(Meaning::NotUnderstood)
}

/// Returns the meaning of a changed `entry` of the object that `field` refers to.
///
/// Renewing a node's own certificate is harmless, but another certificate authority may lock out clients.
fn by_referrer(field: &PlatformKeys, entry: &str) -> Meaning {
    if field.has("brokercertchainandkey") {
        return Meaning::harmless_if(!entry.ends_with("ca.crt"));
    }
    if field.has("tls") {
        // Bitnami's chart and Confluent's operator look for the node's own key under these names.
        let key_files = ["fullchain.pem", "keystore.jks", "privkey.pem", "tls.crt", "tls.key"];
        return Meaning::harmless_if(key_files.iter().any(|name| entry.ends_with(name)));
    }
    if field.has("jaasconfigpassthrough") {
        return Meaning::Checked;
    }
    Meaning::harmless_if(
        field.meaning() == Meaning::Harmless || field.has("existinglog4j2configmap existinglog4jconfigmap"),
    )
}

/// Returns the meaning of a change to a `KafkaTopic`. `field` is `None` if the whole topic is added or removed.
fn of_topic(difference: &PlanDifference, field: Option<&str>) -> Meaning {
    match (field, &difference.values) {
        // The operator may refuse to change the replication factor.
        (Some("spec.replicas"), _) => Meaning::NotUnderstood,
        // Kafka can add partitions, but not remove them.
        (
            Some("spec.partitionCount" | "spec.partitions"),
            Some(BeforeAndAfter { old: PrintableValue::Set(old), new: PrintableValue::Set(new) }),
        ) => Meaning::harmless_if(
            matches!((old.parse::<u32>(), new.parse::<u32>()), (Ok(old), Ok(new)) if new > old),
        ),
        (
            Some("spec.partitionCount" | "spec.partitions"),
            Some(BeforeAndAfter { old: PrintableValue::Unknown, .. }),
        ) => Meaning::NotUnderstood,
        _ => Meaning::Checked,
    }
}
