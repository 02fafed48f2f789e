//! KL966: a change to a part of a StatefulSet that Kubernetes does not update.
//!
//! Source: kubernetes `pkg/apis/apps/validation/validation.go`, `ValidateStatefulSetUpdate`.

use std::cmp::Ordering;

use super::differences::{ObjectChange, growth, in_fields, kubectl, report};
use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::base::shell_word::quoted;
use crate::base::wording::command::{explained, object_name};
use crate::base::wording::generated::{GeneratedPart, input_of};
use crate::rules::changes::advice::NEW_CLUSTER;
use crate::rules::changes::save_data::before_deleting_pods;
use kraftlint_model::storage::disks::{DataDir, Disk};
use kraftlint_model::{ClaimTemplate, ImmutableSpec};

const TEMPLATES: &str = "volumeClaimTemplates";

/// The key of a finding about a claim with data that goes away. By it, the finding hides the one about
/// the data directory.
const DATA: &str = "log.dirs";

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    out.extend(cx.pairs().filter_map(|pair| judge(cx, pair)));
}

fn judge(cx: &OneChange<'_>, pair: NodePair<'_>) -> Option<Finding> {
    let NodePair { old: old_node, new: node } = pair;
    let (old, new) =
        (cx.before.model.pod(old_node)?.fixed_spec.as_ref()?, cx.model.pod(node)?.fixed_spec.as_ref()?);
    if old.object.name.as_str() != new.object.name.as_str()
        || old.object.is_in_other_namespace_than(&new.object)
    {
        return None;
    }
    let dirs = cx.before.model.data_dirs(old_node);
    let kept = cx.model.data_dirs(node);
    // The pod may go on with the same claim through `claimName`.
    let is_left =
        |template: &ClaimTemplate| has_claim(&dirs, template, old) && !has_claim(&kept, template, old);
    let mut all = in_fields("", &old.fields, &new.fields);
    let mut grown = Vec::new();
    let mut changes_data_claim = false;
    if let (Some(before), Some(after)) = (&old.templates, &new.templates) {
        all.extend(in_names(before, after, &new.object.name, is_left));
        for (was, is) in before.iter().filter_map(|was| Some((was, named(after, was)?))) {
            let known = all.len();
            let owner = format!(" of the claim template {}", is.name);
            let size = growth(&was.size, &is.size).filter(|growth| growth.is_ne());
            all.extend(size.and_then(|_| ObjectChange::of("size", &owner, &was.size, &is.size)));
            all.extend(in_fields(&owner, &was.fields, &is.fields).into_iter().map(of_claims));
            changes_data_claim |= all.len() > known && has_claim(&dirs, was, old);
            grown.extend((size == Some(Ordering::Greater)).then_some(is));
        }
    }
    all.order_by_key(|one| one.key != DATA);
    let outcome = format!("Kubernetes refuses to update the StatefulSet {}", new.object.name);
    let finding = report(Code::KL966, &outcome, &all)?.node(node);
    let sizes = all.iter().filter(|one| one.key == "size").count();

    if all.iter().any(|one| one.key == DATA) {
        let help = "Do not delete the StatefulSet to get around that: its pods would start with empty \
                    disks, and the data would stay behind in the old claims.";
        let advice = keep_claims(cx, pair, "Keep the claim template and its name.");
        return Some(finding.effect(Effect::DataAtRisk, None).help(help).advise(advice));
    }
    if sizes > grown.len() || all.iter().any(|one| one.key == "claim") {
        let help = "An existing claim can only grow, so creating the StatefulSet again would not change the \
                    disks of its pods.";
        if !changes_data_claim && !dirs.is_empty() {
            return Some(finding.help(help).advise("Keep the old value."));
        }
        return Some(finding.help(help).advise(keep_claims(cx, pair, "Keep the old value.")));
    }

    let keeps_data = cx.before.model.keeps_data(old_node);
    if keeps_data && !cx.changed_dirs(pair).lost.is_empty() {
        return Some(finding.help(
            "Replacing the StatefulSet now would start its pods without their data. Make this change first, \
             and move the data directory in a later one.",
        ));
    }

    if all.iter().any(|one| one.key == "serviceName")
        && let Some(first) = before_deleting_pods(cx)
    {
        return Some(
            finding.help("The pods only get new DNS names if all of them are deleted.").advise(first),
        );
    }

    let help = if keeps_data {
        "Undo the change, or replace the StatefulSet and keep its pods and claims:"
    } else {
        "Undo the change, or replace the StatefulSet. Data that is not in a claim is lost with its pod, so \
         copy what you need first:"
    };
    Some(finding.help(help).advise(replacement(node, new, &all, &grown)))
}

/// `keep` says how to undo the change in a StatefulSet that the user writes.
fn keep_claims(cx: &OneChange<'_>, pair: NodePair<'_>, keep: &str) -> Advice {
    let keep = match input_of(cx, pair.new, GeneratedPart::Disk) {
        Some(input) => format!("Leave {input} unchanged."),
        None => keep.to_owned(),
    };
    format!("{keep} If the cluster needs other disks, {NEW_CLUSTER}").into()
}

/// Marks the changes that an existing claim cannot follow.
fn of_claims(one: ObjectChange<'_>) -> ObjectChange<'_> {
    const OF_DISK: [&str; 5] = ["accessModes", "selector", "storageClassName", "volumeMode", "volumeName"];
    ObjectChange { key: if OF_DISK.contains(&one.key) { "claim" } else { one.key }, ..one }
}

/// Is one of the directories on a claim of this template, for any pod of the set?
fn has_claim(dirs: &[DataDir<'_>], template: &ClaimTemplate, set: &ImmutableSpec) -> bool {
    let start = format!("{}-{}-", template.name.as_str(), set.object.name.as_str());
    dirs.iter().any(|dir| matches!(&dir.disk, Disk::Claim(name) if path::file_name(name).starts_with(&start)))
}

fn claim_of(template: &ClaimTemplate, set: &ImmutableSpec) -> String {
    format!("{}-{}", template.name.as_str(), set.first_pod)
}

fn named<'m>(all: &'m [ClaimTemplate], like: &ClaimTemplate) -> Option<&'m ClaimTemplate> {
    all.iter().find(|one| one.name.as_str() == like.name.as_str())
}

/// The templates that are renamed, removed, added or in another order. `is_left`: its claims have data
/// that the pods no longer use.
fn in_names<'m>(
    old: &[ClaimTemplate],
    new: &'m [ClaimTemplate],
    set: &'m Text,
    is_left: impl Fn(&ClaimTemplate) -> bool,
) -> Vec<ObjectChange<'m>> {
    let mut added = new.iter().filter(|is| named(old, is).is_none());
    let mut all = Vec::new();
    for was in old.iter().filter(|was| named(new, was).is_none()) {
        let (key, name) = (if is_left(was) { DATA } else { TEMPLATES }, &was.name);
        let (place, text, label) = match added.next() {
            Some(is) => (&is.name, format!("is renamed to {}", is.name), format!("was {name}")),
            None => (set, "is removed".to_owned(), format!("had the claim template {name}")),
        };
        all.push(ObjectChange { key, place, text: format!("the claim template {name} {text}"), label });
    }
    all.extend(added.map(|is| ObjectChange {
        key: TEMPLATES,
        place: &is.name,
        text: format!("the claim template {} is added", is.name),
        label: "new".to_owned(),
    }));
    if all.is_empty() {
        let moved = old.iter().zip(new).find(|(was, is)| was.name.as_str() != is.name.as_str());
        all.extend(moved.map(|(was, is)| ObjectChange {
            key: "order",
            place: &is.name,
            text: format!("the claim template {} now comes before {}", is.name, was.name),
            label: "the order matters".to_owned(),
        }));
    }
    all
}

/// How to put a new StatefulSet over the pods and claims of the old one.
fn replacement(
    node: &Node,
    set: &ImmutableSpec,
    all: &[ObjectChange<'_>],
    grown: &[&ClaimTemplate],
) -> Advice {
    let changes = |key: &str| all.iter().any(|one| one.key == key);
    let (kubectl, name, pod) =
        (kubectl(&set.object), object_name(set.object.name.as_str()), object_name(&set.first_pod));

    let mut steps: Vec<Advice> = grown.iter().map(|template| grow(set, template)).collect();
    let orphan = format!("{kubectl} delete statefulset {name} --cascade=orphan");
    steps.push(explained(format!("Delete only the StatefulSet: run `{orphan}`.")).into());
    if changes("selector") {
        let label = format!("{kubectl} label pod {pod} --overwrite KEY=VALUE");
        steps.push(explained(format!("Give each pod each label of the new selector, as KEY=VALUE. For the first pod, run `{label}`.")).into());
    }
    steps.push(Advice::Apply(node.node_ref, ApplyStep::WithoutRestart));

    if changes("serviceName") {
        steps.push(Advice::from(
            "Delete all of its pods at once, so that they get their new DNS names. Kafka is down until they \
             are back.",
        ));
    } else if changes(TEMPLATES) {
        steps.push(Advice::from(
            "Delete one pod at a time, so that it gets its new volumes. Wait until it is ready again.",
        ));
    }
    Advice::Steps(steps)
}

fn grow(set: &ImmutableSpec, template: &ClaimTemplate) -> Advice {
    let patch = format!(r#"{{"spec":{{"resources":{{"requests":{{"storage":"{}"}}}}}}}}"#, template.size);
    let command = format!(
        "{} patch pvc {} -p {}",
        kubectl(&set.object),
        object_name(&claim_of(template, set)),
        quoted(&patch)
    );
    explained(format!("Grow the claim of each pod, if its storage class has allowVolumeExpansion. For the first pod, run `{command}`.")).into()
}
