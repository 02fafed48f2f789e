//! Converts a [`Finding`] into the public [`Diagnostic`]: words its message and help text, and replaces references to
//! nodes with their names.

use super::{blamed, help, messages};
use crate::base::diagnostic::{BaselineIdentity, Diagnostic, DiagnosticMarkup};
use crate::base::prelude::*;
use crate::run::report::merge::{MergedFindings, numbered_node};
use kraftlint_knowledge::script::unit_of_drop_in;

/// Returns the diagnostic for the findings of one mistake. Its fingerprint and stages are filled in later.
pub(super) fn to_diagnostic(cx: &Context<'_>, mut findings: MergedFindings) -> Diagnostic {
    let message = match numbered_node(cx.model, &findings.first) {
        Some(node) => messages::merge_messages(cx.model, &mut findings, node),
        None => messages::message(&findings.first),
    };
    let finding = findings.first;
    let (help, help_parts) = help::render(cx, &finding);
    let blamed = blamed::blamed_mistakes(cx, &finding);
    let identity = baseline_identity(cx, &finding);
    let nodes: Vec<&Node> = finding.nodes.iter().filter_map(|node| cx.model.node(*node)).collect();
    let workloads = workload_names(cx, &finding, &nodes);
    let compared =
        finding.compared.iter().filter_map(|(node, span)| Some((cx.model.node(*node)?.name.clone(), *span)));
    // The message of a finding that only holds on some releases mentions `--kafka-version`.
    let version_option = finding.assessment.only_in_releases.map(|_| ProgramOption::KafkaVersion);

    Diagnostic {
        code: finding.code,
        severity: finding.current_severity(),
        effect: finding.impact.effect,
        refused_by: finding.impact.refused_by,
        refused_in: finding.impact.refused_in,
        message,
        help,
        markup: DiagnosticMarkup::new(help_parts),
        origin_spans: finding.origin_spans,
        variable_use: finding.variable_use,
        gap: finding.gap,
        mentioned_options: finding.options.into_iter().chain(version_option).collect(),
        is_fix_withheld: false,
        needs_example: finding.assessment.needs_example,
        blamed,
        notes: Vec::new(),
        is_worsened: finding.assessment.is_worsened,
        in_other_stages: Vec::new(),
        parties: finding.parties,
        primary: finding.primary,
        related: finding.related,
        cluster: finding.cluster,
        client: finding.client,
        nodes: nodes.iter().map(|node| node.name.clone()).chain(finding.subject_name).collect(),
        workloads,
        compared: compared.collect(),
        keys: finding.keys,
        policy: finding.policy,
        fixes: finding.fixes,
        fingerprint: 0,
        identity,
        deletion: finding.deletion,
    }
}

/// Returns the other names by which `kraftlint.toml` may refer to the `nodes`: `kafka` for the pod `kafka-0`, or a
/// node's name without the prefix of its stage. The list is empty if the nodes have no such names.
fn workload_names(cx: &Context<'_>, finding: &Finding, nodes: &[&Node]) -> Vec<String> {
    if nodes.iter().any(|node| cx.model.is_numbered(node)) {
        return nodes.iter().map(|node| cx.model.workload_name(node).to_owned()).collect();
    }
    let names = || nodes.iter().map(|node| &node.name).chain(&finding.subject_name);
    let stages = &cx.model.compose.stages;
    if names().all(|name| stages.name_without_stage(name).is_none()) {
        return Vec::new();
    }
    names().map(|name| stages.name_without_stage(name).unwrap_or_else(|| name.clone())).collect()
}

fn baseline_identity(cx: &Context<'_>, finding: &Finding) -> BaselineIdentity {
    let names = |nodes: &[NodeRef]| {
        Vec::from_iter(nodes.iter().filter_map(|node| Some(cx.model.node(*node)?.name.clone())))
    };
    let identity = &finding.identity;
    let process = finding.nodes.first().and_then(|node| cx.model.node(*node)?.process);
    BaselineIdentity {
        fingerprint_file: identity.fingerprint_file,
        has_no_owner: is_about_copied_unit(cx, finding) || is_about_encoding_of_defining_file(cx, finding),
        unrecorded_nodes: names(&identity.not_in_baselines),
        brokers: broker_count_for_replication(cx, finding).unwrap_or(0),
        former_owner: identity.former_owner.clone(),
        former_stages: cx.model.compose.stages.former_stages_of(process).to_vec(),
        unrecorded_in_old_baselines: names(&identity.not_in_old_baselines),
        is_hint_in_old_baselines: identity.is_hint_in_old_baselines,
        ..BaselineIdentity::default()
    }
}

/// Returns the number of brokers in the finding's cluster, or `None` unless the finding is from a replication rule.
fn broker_count_for_replication(cx: &Context<'_>, finding: &Finding) -> Option<usize> {
    if !(Code::KL310..=Code::KL318).contains(&finding.code) {
        return None;
    }
    let cluster = cx.cluster_at(finding.cluster?)?;
    Some(cx.nodes(cluster).filter(|node| node.is_broker()).count())
}

/// Returns `true` if the finding is about a systemd unit that is copied to hosts. Its fingerprint leaves out the
/// nodes, so that it stays the same whether or not those hosts are known.
fn is_about_copied_unit(cx: &Context<'_>, finding: &Finding) -> bool {
    let file = cx.sources.file(finding.primary.span.file);
    let is_unit = file.name().ends_with(".service") || unit_of_drop_in(file.name()).is_some();
    let node = finding.nodes.first().and_then(|node| cx.model.node(*node));

    matches!(finding.code, Code::KL017 | Code::KL618 | Code::KL623)
        && is_unit
        && file.rendering().is_some()
        && node.is_some_and(|node| node.process.is_none())
}

/// Returns `true` for the KL001 of a file that is not UTF-8 and defines all of the finding's nodes. Baselines store
/// this finding without nodes.
fn is_about_encoding_of_defining_file(cx: &Context<'_>, finding: &Finding) -> bool {
    let file = finding.primary.span.file;
    finding.code == Code::KL001
        && cx.sources.file(file).content().first_invalid_byte().is_some()
        && finding.nodes.iter().filter_map(|node| cx.model.node(*node)).all(|node| node.anchor.file == file)
}
