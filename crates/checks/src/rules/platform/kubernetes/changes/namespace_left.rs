//! KL970 and KL971: a deployer, an overlay or a command applies the same manifest to another namespace.

use super::topics::{self, TopicChange};
use crate::base::changes::view::NodePair;
use crate::base::changes::whole::WholeChange;
use crate::base::prelude::*;
use crate::base::wording::old_disks;
use crate::rules::changes::advice::NEW_CLUSTER;
use kraftlint_model::TopicResource;
use kraftlint_model::kubernetes::applied::Placement;
use kraftlint_model::kubernetes::deployer::{self, NamespaceMove};
use kraftlint_model::storage::disks::Disk;

pub(crate) fn check(cx: &WholeChange<'_>, out: &mut Sink) {
    for change in cx.clusters {
        let Some(cluster) = change.after else { continue };
        let mut pairs =
            change.nodes.iter().filter_map(|node| Some(NodePair { old: node.before?, new: node.after? }));
        out.extend(pairs.find_map(|pair| of_node(cx, pair)).map(|finding| finding.cluster(cluster)));
    }
    for topic in topics::of(cx) {
        out.extend(of_topic(cx, &topic).map(|finding| topic.about_it(cx, finding)));
    }
}

fn moved<'m>(cx: &WholeChange<'m>, NodePair { old, new }: NodePair<'_>) -> Option<NamespaceMove<'m>> {
    deployer::find_namespace_move(cx.before.model.placement_of(old)?, cx.model.placement_of(new)?)
}

fn of_node(cx: &WholeChange<'_>, pair: NodePair<'_>) -> Option<Finding> {
    let NamespaceMove { applier: by, from, to } = moved(cx, pair)?;
    if !seems_to_keep_claim(cx, pair) {
        return None;
    }

    let (before, name) = (&cx.before.model, &cx.process_of(pair.new)?.workload().name);
    let fate = old_disks::deleted_with_workload(before, pair.old)
        .unwrap_or_else(|| old_disks::left_behind(before, pair.old));

    let message = format!("{by} no longer applies {name} to the namespace {from}, which has its data");
    let advice = format!(
        "Pods in another namespace start empty, so keep the namespace {from}. If the cluster must move, {NEW_CLUSTER}"
    );
    let finding = Finding::at(Code::KL970, to.slice(), message).label(format!("goes to {to}"));
    Some(finding.help(fate).advise(advice).node(pair.new).key("namespace"))
}

/// If the manifests themselves show the move, KL952 and KL968 report it.
fn seems_to_keep_claim(cx: &WholeChange<'_>, NodePair { old, new }: NodePair<'_>) -> bool {
    if let (Some(was), Some(is)) = (&old.operator_member, &new.operator_member) {
        return was.keeps_data && !was.object.is_in_other_namespace_than(&is.object);
    }

    let (mut claims, later) = (cx.before.model.data_dirs(old), cx.model.data_dirs(new));
    claims.retain(|dir| matches!(dir.disk, Disk::Claim(_)));
    claims.iter().any(|claim| later.iter().any(|dir| claim.holds_same_files(dir) != Some(false)))
}

fn of_topic(cx: &WholeChange<'_>, topic: &TopicChange<'_>) -> Option<Finding> {
    let NamespaceMove { applier: by, from, to } =
        deployer::find_namespace_move(placed(&cx.before.model, topic.old)?, placed(cx.model, topic.new?)?)?;
    // It goes with its cluster, or only now gets to it.
    if topic.broker.is_some_and(|broker| moved(cx, broker).is_some() || is_only_in(cx.model, broker.new, to))
    {
        return None;
    }

    let TopicResource { title, name, .. } = topic.old;
    let message = format!(
        "{by} no longer applies the KafkaTopic {title} to the namespace {from}, which deletes the topic {name}"
    );
    let help = format!(
        "The operator deletes the topic when the old resource is deleted or pruned. Keep the namespace {from}."
    );
    Some(Finding::at(Code::KL971, to.slice(), message).label(format!("goes to {to}")).help(help).key(title))
}

fn placed<'m>(model: &'m Model, topic: &TopicResource) -> Option<&'m Placement> {
    model.applied.objects.get(&(topic.folder.clone(), topic.object.name.span()))
}

fn is_only_in(model: &Model, node: &Node, namespace: &Text) -> bool {
    let own = match model.placement_of(node).map(|placed| placed.targets.as_slice()) {
        Some([only]) => only.namespace.as_ref(),
        _ => node.operator_member.as_ref().and_then(|member| member.object.namespace.as_ref()),
    };
    own.is_some_and(|own| own.as_str() == namespace.as_str())
}
