//! What it means if an object of Kubernetes differs, as far as its kind tells.

use super::fields::PlatformKeys;
use super::{Meaning, is_added};
use crate::plan::difference::{BeforeAndAfter, PlanDifference, PrintableValue};
use kraftlint_model::diff::node_inputs::InputPart;
use kraftlint_model::diff::subject::InputSubject;

/// For an object that comes or goes, or for a field of the `owner`. `None` if the field or the file decides.
pub(super) fn meaning(owner: Option<&InputPart>, difference: &PlanDifference) -> Option<Meaning> {
    let (kind, field) = match (owner.map(|part| &part.subject), &difference.subject) {
        (None, InputSubject::Object { kind, .. }) => (kind, ""),
        (Some(InputSubject::Object { kind, .. }), InputSubject::Field(path)) => (kind, path.as_str()),
        _ => return None,
    };

    Some(match kind.as_str() {
        "PodDisruptionBudget" | "ServiceAccount" => Meaning::Harmless,
        "PersistentVolumeClaim" => Meaning::Judged,
        "KafkaTopic" => of_topic(difference, field),
        // Clients that are not in the files may need what goes away.
        "ConfluentRolebinding" | "KafkaUser" | "Service" => {
            let is_beside = field.starts_with("metadata.") || field.starts_with("spec.quotas");
            Meaning::harmless_if(is_beside || (is_added(difference) && !field.starts_with("spec.selector")))
        }
        // A job is only compared if it can write to the node's claim.
        "CronJob" | "Job" | "NetworkPolicy" | "Pod" => Meaning::harmless_if(field.starts_with("metadata.")),
        "ConfigMap" | "Secret" => match owner {
            // The field is one of a generator, or of a sealed secret.
            Some(object) => by_referrers(object, field),
            None => Meaning::harmless_if(is_added(difference)),
        },
        _ => return None,
    })
}

/// What an entry of a ConfigMap or a Secret is for, by the fields that name this `object`.
pub(super) fn by_referrers(object: &InputPart, entry: &str) -> Meaning {
    let meanings = object.referrers.iter().map(|field| by_referrer(&PlatformKeys::in_path(field), entry));
    meanings.max().unwrap_or(Meaning::NotUnderstood)
}

fn by_referrer(field: &PlatformKeys, entry: &str) -> Meaning {
    if field.has("brokercertchainandkey") {
        return Meaning::harmless_if(!entry.ends_with("ca.crt"));
    }
    if field.has("tls") {
        // Bitnami's chart and Confluent's operator look for the node's own key under these names.
        let own = ["fullchain.pem", "keystore.jks", "privkey.pem", "tls.crt", "tls.key"];
        return Meaning::harmless_if(own.iter().any(|name| entry.ends_with(name)));
    }
    if field.has("jaasconfigpassthrough") {
        return Meaning::Judged;
    }
    Meaning::harmless_if(
        field.meaning() == Meaning::Harmless || field.has("existinglog4j2configmap existinglog4jconfigmap"),
    )
}

/// An operator may refuse other replicas, and Kafka refuses fewer partitions.
fn of_topic(difference: &PlanDifference, field: &str) -> Meaning {
    match (field, &difference.values) {
        ("spec.replicas", _) => Meaning::NotUnderstood,
        (
            "spec.partitionCount" | "spec.partitions",
            Some(BeforeAndAfter { old: PrintableValue::Set(old), new: PrintableValue::Set(new) }),
        ) => Meaning::harmless_if(new.parse::<u32>().ok() > old.parse().ok()),
        _ => Meaning::Judged,
    }
}
