//! Turns findings into `Diagnostic`s, worded for their platform. Apart from the masking of secrets, only this folder reads a message or
//! a help text.

mod blamed;
mod clients;
mod former_names;
mod help;
mod names;
pub(crate) mod quotes;
pub(crate) mod repeats;
mod stage_names;
mod to_change;

use super::merge::{MergedFindings, numbered_node};
use super::variants;
use super::variants::host_variables::RenderedValueUses;
use super::variants::other_clusters::edited::asks_for_edit;
use super::variants::other_clusters::reach::{ChangeOwners, SharingClusters};
use super::variants::other_clusters::users::VariantsByFile;
use super::variants::sharing::SharedVariants;
use super::variants::stages::stage_of;
use crate::base::diagnostic::{BaselineIdentity, Diagnostic, DiagnosticMarkup, Secrets, trace};
use crate::base::prelude::*;
use crate::base::survey::OutsideFacts;
use clients::ClientIndex;
use former_names::FormerNames;
use kraftlint_knowledge::script::unit_of_drop_in;
use repeats::{FindingGist, PrintedDiagnostic, SameFaults};
use stage_names::{ProjectsWithAddedStages, is_proven_plain_start, repeats_on_hosts, stage_names};

/// Builds a diagnostic for each problem. Its locations are in the user's own files, not in rendered output.
pub(crate) fn all<'m>(
    cx: &Context<'m>,
    outside: &OutsideFacts,
    faults: Vec<MergedFindings>,
) -> Vec<PrintedDiagnostic<'m>> {
    let users = VariantsByFile::new(cx.model);
    let secrets = Secrets::new(cx.sources);
    let samples: HashSet<Span> = cx.model.nodes.iter().filter_map(|node| node.sample).collect();

    let mut same_faults = SameFaults::default();
    let mut known = Vec::with_capacity(faults.len());
    for mut fault in faults {
        blamed::move_label(cx, &mut fault.first);
        let variants = users.of_finding(cx, &fault.first);
        let gist = FindingGist::of(cx, &fault.first, !variants.is_empty());
        for variant in &variants {
            same_faults.add(&fault.first, &gist, variant);
        }
        known.push((fault, gist, variants));
    }

    let surveyed = outside.survey.as_ref().map(|survey| Context::new(&survey.loaded, cx.settings));
    let findings = Vec::from_iter(known.iter().map(|(fault, ..)| &fault.first));
    let reach = SharingClusters::new(cx, (outside, surveyed.as_ref()), &findings);
    let former_names = FormerNames::new(cx.model);
    let with_added_stages = ProjectsWithAddedStages::new(cx);
    let host_variables = RenderedValueUses::default();
    let clients = ClientIndex::default();
    let earlier_nodes = help::EarlierNodes::default();
    let mut printed = Vec::with_capacity(known.len());
    for (mut fault, gist, variants) in known {
        // This comes before the help text is completed, because other clusters are compared by their findings as the rules made them.
        let owners = ChangeOwners::new(cx, &fault.first);
        let has_same_help = help::is_same_for_all(cx, &fault);
        help::complete(cx, &mut fault, has_same_help, &earlier_nodes);

        let finding = &mut fault.first;
        if finding.assessment.blame.is_some() || finding.is_founding() {
            host_variables.take_fixes(cx, finding);
        }
        match variants.first() {
            _ if !asks_for_edit(finding) => trace::drop_rendered_fixes(&mut finding.fixes, cx.sources),
            Some(own) => {
                let with_fault = &same_faults.variants(finding, &gist);
                let owners = &owners.with_variants(own, with_fault);
                let sharing = SharedVariants {
                    sources: cx.sources,
                    users: &users,
                    reach: reach.as_ref(),
                    owners,
                    own,
                    with_fault,
                };
                let fits_all = has_same_help && is_about_one_workload(cx, finding);
                variants::redirect(cx, &sharing, finding, fits_all);
            }
            None => {
                trace::drop_rendered_fixes(&mut finding.fixes, cx.sources);
                variants::keep_off_shared_lines(cx, reach.as_ref(), &owners, finding);
            }
        }
        if finding.identity.former_owner.is_none() {
            finding.identity.former_owner = former_names.owner(cx, finding);
        }
        let stage = stage_of(cx, finding).filter(|_| !finding.code.is_about_change());
        // Files saved from running nodes are copies, so editing them would change no node.
        let saved = &cx.model.snapshots.files;
        finding.fixes.retain(|fix| fix.edits.iter().all(|edit| !saved.contains(&edit.span.file)));
        for label in [&mut finding.primary].into_iter().chain(&mut finding.related) {
            // Kafka's sample file is in none of the user's files, so a label points at its path, and must say why.
            if samples.contains(&label.span) && !label.message.is_empty() {
                label.message = format!("in Kafka's sample file: {}", label.message).into();
            }
        }

        clients.add_to(cx, finding);
        finding.parties.move_places(|place| cx.sources.origin(place));
        let to_change = finding
            .to_change
            .filter(|_| finding.assessment.blame.is_none())
            .map(|place| cx.sources.origin(place));

        let stages = stage_names(cx, finding, &variants);
        let repeats = repeats_on_hosts(cx, finding);
        finding.identity.not_in_baselines.extend(repeats);
        let mut diagnostic = diagnostic(cx, fault);
        diagnostic.identity.stages = stages;
        diagnostic.identity.is_in_proven_plain_start = stage.is_some_and(is_proven_plain_start);
        diagnostic.identity.added_stages =
            stage.map(|stage| with_added_stages.for_finding_in(cx, stage)).unwrap_or_default();
        trace::add_variables(&mut diagnostic, cx.sources);
        trace::to_origins(&mut diagnostic, cx.sources, &secrets);
        printed.push(PrintedDiagnostic { diagnostic, gist, variants, stage, to_change });
    }
    printed
}

fn is_about_one_workload(cx: &Context<'_>, finding: &Finding) -> bool {
    let nodes = finding.at_fault().filter_map(|at| cx.model.node(at));
    HashSet::from_iter(nodes.map(|node| cx.model.workload_name(node))).len() <= 1
}

/// Whether the finding is about a systemd unit that is copied to hosts unchanged. Its fingerprint must be the same whether or not those
/// hosts are known.
fn is_about_copied_unit(cx: &Context<'_>, finding: &Finding) -> bool {
    let file = cx.sources.file(finding.primary.span.file);
    let is_unit = file.name().ends_with(".service") || unit_of_drop_in(file.name()).is_some();
    let node = finding.nodes.first().and_then(|at| cx.model.node(*at));

    matches!(finding.code, Code::KL017 | Code::KL618 | Code::KL623)
        && is_unit
        && file.rendering().is_some()
        && node.is_some_and(|node| node.process.is_none())
}

fn diagnostic(cx: &Context<'_>, mut fault: MergedFindings) -> Diagnostic {
    let message = match numbered_node(cx.model, &fault.first) {
        Some(node) => names::for_all_copies(cx.model, &mut fault, node),
        None => names::message(&fault.first),
    };
    let finding = fault.first;
    let (help, parts) = help::print(cx, &finding);

    let blamed = blamed::print(cx, &finding);
    let has_no_owner = is_about_copied_unit(cx, &finding) || is_about_encoding_of_own_file(cx, &finding);
    let nodes = Vec::from_iter(finding.nodes.iter().filter_map(|at| cx.model.node(*at)));
    let mut workloads = Vec::new();
    if nodes.iter().any(|node| cx.model.is_numbered(node)) {
        workloads.extend(nodes.iter().map(|node| cx.model.workload_name(node).to_owned()));
    } else {
        // `kraftlint.toml` may also refer to the node of a stage by its name without the stage.
        let names = || nodes.iter().map(|node| &node.name).chain(&finding.program);
        let stages = &cx.model.compose.stages;
        if names().any(|name| stages.name_without_stage(name).is_some()) {
            workloads
                .extend(names().map(|name| stages.name_without_stage(name).unwrap_or_else(|| name.clone())));
        }
    }
    let compared =
        finding.compared.iter().filter_map(|(at, span)| Some((cx.model.node(*at)?.name.clone(), *span)));
    let names_of = |nodes: &[NodeRef]| {
        Vec::from_iter(nodes.iter().filter_map(|at| Some(cx.model.node(*at)?.name.clone())))
    };
    let cluster = finding
        .cluster
        .filter(|_| (Code::KL310..=Code::KL318).contains(&finding.code))
        .and_then(|at| cx.cluster_at(at));
    let brokers = cluster.map_or(0, |cluster| cx.nodes(cluster).filter(|node| node.is_broker()).count());

    Diagnostic {
        code: finding.code,
        severity: finding.current_severity(),
        effect: finding.impact.effect,
        refused_by: finding.impact.refused_by,
        refused_in: finding.impact.refused_in,
        message,
        help,
        markup: DiagnosticMarkup::new(parts),
        trail: finding.trail,
        variable_use: finding.variable_use,
        gap: finding.gap,
        mentioned_options: finding
            .options
            .into_iter()
            .chain(finding.assessment.only_in.map(|_| ProgramOption::KafkaVersion))
            .collect(),
        is_fix_withheld: false,
        blamed,
        notes: Vec::new(),
        is_worsened: finding.assessment.is_worsened,
        in_other_stages: Vec::new(),
        parties: finding.parties,
        primary: finding.primary,
        related: finding.related,
        cluster: finding.cluster,
        client: finding.client,
        nodes: nodes.iter().map(|node| node.name.clone()).chain(finding.program).collect(),
        workloads,
        compared: compared.collect(),
        keys: finding.keys,
        policy: finding.policy,
        fixes: finding.fixes,
        fingerprint: 0,
        identity: BaselineIdentity {
            fingerprint_file: finding.identity.fingerprint_file,
            has_no_owner,
            not_in_baselines: names_of(&finding.identity.not_in_baselines),
            brokers,
            former_owner: finding.identity.former_owner,
            not_in_old_baselines: names_of(&finding.identity.not_in_old_baselines),
            is_hint_in_old_baselines: finding.identity.is_hint_in_old_baselines,
            ..BaselineIdentity::default()
        },
        deletion: finding.deletion,
    }
}

/// Baselines know the KL001 of a compose file that is not UTF-8 without the nodes that this file defines.
fn is_about_encoding_of_own_file(cx: &Context<'_>, finding: &Finding) -> bool {
    let file = finding.primary.span.file;
    finding.code == Code::KL001
        && cx.sources.file(file).content().first_invalid_byte().is_some()
        && finding.nodes.iter().filter_map(|at| cx.model.node(*at)).all(|node| node.anchor.file == file)
}
