//! KL675: an object that Kubernetes refuses. KL003 for a key or an object that is there twice.

use std::mem::discriminant;

use crate::base::english::join_all;
use crate::base::prelude::*;
use kraftlint_knowledge::schema::KubernetesType;
use kraftlint_model::{FieldFlaw, InvalidField, InvalidObject};

pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    for object in cx.deployment.resources().into_iter().flat_map(|resources| &resources.invalid) {
        // One finding for all fields that need the same correction.
        let mut found: Vec<(&FieldFlaw, Finding)> = Vec::new();
        for field in &object.fields {
            match found.iter().position(|(flaw, _)| is_alike(flaw, &field.flaw)) {
                Some(at) => {
                    let (flaw, first) = found.remove(at);
                    found.push((flaw, first.related(field.place, "also here")));
                }
                None => found.push((&field.flaw, finding(object, field))),
            }
        }

        let typos =
            object.misspelt.iter().map(|(key, meant)| misspelt(object, key.as_str(), key.place(), meant));
        let twice = object
            .duplicate_of
            .map(|first| taken(object, object.name.span()).related(first, "first defined here"));
        for mut finding in found.into_iter().map(|(_, finding)| finding).chain(typos).chain(twice) {
            let own = cx.model.nodes_of(cx.at).filter(|node| object.span.contains(node.anchor));
            own.for_each(|node| cx.blame(node, &mut finding));
            out.push(finding);
        }
    }
}

fn is_alike(one: &FieldFlaw, other: &FieldFlaw) -> bool {
    let is_scalar = |flaw: &FieldFlaw| {
        matches!(
            flaw,
            FieldFlaw::Type {
                found: KubernetesType::Number | KubernetesType::Boolean,
                wanted: KubernetesType::Text
            }
        )
    };
    one == other
        || is_scalar(one) && is_scalar(other)
        || matches!(one, FieldFlaw::Repeated(_)) && discriminant(one) == discriminant(other)
}

fn finding(object: &InvalidObject, InvalidField { path, place, flaw }: &InvalidField) -> Finding {
    let title = format!("the {} {}", object.kind, object.name);
    let (what, label, advice) = match flaw {
        FieldFlaw::Repeated(first) => {
            return repeated(object, path, *place).related(*first, "first defined here");
        }
        FieldFlaw::Type { found, wanted } => (
            format!("{path} is {}, not {}", found.describe(), wanted.describe()),
            format!("must be {}", wanted.describe()),
            retype(*found, *wanted).to_owned(),
        ),
        FieldFlaw::MissingFields(keys) => {
            let keys = join_all(keys);
            (format!("{path} is missing {keys}"), format!("needs {keys}"), format!("Add {keys}."))
        }
        FieldFlaw::NotOneOf(value, words) => {
            // Strimzi's API v1 leaves these to the type custom.
            let advice = match ["oauth", "keycloak", "opa"].contains(&value.as_str()) {
                true => format!("Use the type custom, and give it the settings for {value}."),
                false => format!("Use one of these values: {}.", words.join(", ")),
            };
            (format!("{path} cannot be {value}"), "not allowed in this API version".to_owned(), advice)
        }
        FieldFlaw::Removed(advice) => {
            (format!("{path} does not exist in API v1"), "unknown field".to_owned(), (*advice).to_owned())
        }
        FieldFlaw::SelectorMismatch(label) => (
            format!("its selector requires the label {label}, which its pods do not have"),
            "does not match the pod template".to_owned(),
            format!("Set {label} in spec.template.metadata.labels."),
        ),
    };
    Finding::new(Code::KL675, *place, format!("Kubernetes rejects {title}: {what}"))
        .label(label)
        .severity(if object.is_for_nodes { Severity::Error } else { Severity::Info })
        .help(format!("{advice} Until then, the object cannot be applied."))
        .key(format!("{} {path}", object.name))
}

fn retype(found: KubernetesType, wanted: KubernetesType) -> &'static str {
    match (found, wanted) {
        (KubernetesType::Mapping, KubernetesType::Text) => {
            "Put it in quotes: YAML reads a colon and a space as the end of a key."
        }
        (_, KubernetesType::Text) => "Put the value in quotes.",
        (KubernetesType::Text, KubernetesType::Number | KubernetesType::Boolean) => "Remove the quotes.",
        (_, KubernetesType::Number) => "Write a number.",
        (_, KubernetesType::Boolean) => "Write true or false.",
        (_, KubernetesType::List) => "Write a list, with a dash before each item.",
        (_, KubernetesType::Mapping) => "Write a mapping, such as `name: …`.",
    }
}

fn misspelt(object: &InvalidObject, key: &str, place: Span, meant: &str) -> Finding {
    let InvalidObject { kind, name, .. } = object;
    Finding::new(Code::KL675, place, format!("the {kind} {name} has no field {key}; did you mean {meant}?"))
        .label("unknown field")
        .severity(Severity::Warning)
        .effect(Effect::Misbehaves, None)
        .help(format!(
            "Rename the field to {meant}. kubectl rejects objects with unknown fields, and less strict \
             tools drop the field."
        ))
        .key(format!("{name} {key}"))
}

fn taken(object: &InvalidObject, place: Span) -> Finding {
    const ADVICE: &str = "Rename or remove the one that is not in use yet.";
    let InvalidObject { kind, name, .. } = object;
    let message = format!("the {kind} {name} is defined twice in the same namespace");
    let finding =
        Finding::new(Code::KL003, place, message).label("defined again here").key(format!("{kind} {name}"));
    if object.is_kustomized {
        return finding
            .effect(Effect::RefusesStart, Some(RefusedBy::Kubernetes))
            .help(format!("{ADVICE} Kustomize rejects two objects with the same name."));
    }
    finding
        .severity(Severity::Warning)
        .effect(Effect::Misbehaves, None)
        .help(format!("{ADVICE} Whichever is applied last replaces the other."))
}

fn repeated(object: &InvalidObject, key: &str, place: Span) -> Finding {
    let advice = match key {
        "apiVersion" | "kind" => "Separate the two objects with a `---` line.",
        _ => "Keep one of the two, or merge them.",
    };
    let message = format!("the key `{key}` appears twice in the same mapping");
    let finding = Finding::new(Code::KL003, place, message).label("defined again here").key(key);
    if object.is_kustomized {
        return finding
            .effect(Effect::RefusesStart, Some(RefusedBy::Kubernetes))
            .help(format!("{advice} Kustomize rejects a file with a duplicate key."));
    }
    finding
        .severity(Severity::Warning)
        .effect(Effect::Misbehaves, None)
        .help(format!("{advice} kubectl silently ignores the first value, and Kustomize rejects the file."))
}
