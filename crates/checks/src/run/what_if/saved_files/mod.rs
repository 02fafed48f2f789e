//! Saved files hide no fault in the other files, and the other files hide none in them.
//!
//! The model of a run has one value for each key, and lacks the nodes that saved ones replace. So the same checks also run on the
//! source alone and on the saved values, and the faults that only show there join the findings.

pub(super) mod transfer;

use crate::base::context::Context;
use crate::base::prelude::*;
use crate::base::settings::Settings;
use crate::run::checklist::results::FoundingResults;
use crate::run::checklist::saved::ShownBySource;
use crate::run::dispatch;
use crate::run::dispatch::CheckResults;
use crate::run::passes::assess::assess;
use crate::run::passes::severity_by_doubt;
use crate::run::report::passed_secrets::hide_passed_secrets;
use crate::run::table::CHECKS;
use kraftlint_model::snapshots::nodes::SnapshotView;
use kraftlint_model::{Clusters, LoadedModel};
use kraftlint_reading::source::Sources;

const AS_SAVED: &str = "The node had this problem when its files were saved, but your configuration now has different values. \
     Once the node runs with those values, save its files again.";

/// Adds the faults of the other views to those that were `found`. Returns the answers that need no saved file.
pub(crate) fn judge(loaded: &mut LoadedModel, settings: &Settings, found: &mut Sink) -> ShownBySource {
    let mut shown = ShownBySource::default();
    for (view, mut other) in std::mem::take(&mut loaded.other_views) {
        let CheckResults { found: mut faults, judgements, .. } =
            dispatch::search(&CHECKS, &other, &other.clusters, settings);
        if view == SnapshotView::Source {
            shown = passed(&other, &judgements);
        }
        hide_passed_secrets(&other.model, &mut other.sources);

        let cx = Context::new(&other, settings);
        assess(&mut faults, &cx, &other.clusters, None);
        keep_faults(&mut faults, view, &cx, &other.clusters);
        drop_repeats(&mut faults, &other.sources, found, &loaded.sources);

        for mut finding in transfer::findings(faults, &other, loaded, settings) {
            if view == SnapshotView::Saved {
                finding.advice = vec![AS_SAVED.into()];
            }
            found.push(finding);
        }
    }

    if !loaded.model.snapshots.successors.is_empty() {
        give_to_successors(found, &Context::new(loaded, settings));
    }
    shown
}

fn passed(source: &LoadedModel, judgements: &[FoundingResults]) -> ShownBySource {
    let mut shown = ShownBySource::default();
    for (cluster, own) in source.clusters.iter().zip(judgements) {
        let nodes = cluster.nodes.iter().filter_map(|at| source.model.node(*at));
        shown.0.extend(nodes.map(|node| (node.name.clone(), own.passed())));
    }
    shown
}

/// A fault in a template is one of the cluster that was made from it.
fn give_to_successors(found: &mut Sink, cx: &Context<'_>) {
    let successors = &cx.model.snapshots.successors;
    for finding in found.iter_mut().filter(|finding| finding.cluster.is_none() && finding.nodes.is_empty()) {
        if finding.client.is_some() || finding.program.is_none() && !finding.is_founding() {
            continue;
        }
        let file = cx.sources.name(cx.sources.origin(finding.primary.span).file);
        let node =
            path::upwards(path::parent(file)).find_map(|folder| cx.model.node(*successors.get(folder)?));
        finding.cluster = node.and_then(|node| cx.cluster_of(node));
    }
}

/// Keeps the errors and founding faults that the rest of the files cannot refute.
fn keep_faults(found: &mut Sink, view: SnapshotView, cx: &Context<'_>, clusters: &Clusters) {
    found.retain(|finding| !finding.is_consequence());
    found.retain(|finding| {
        let least = if finding.is_founding() { Severity::Warning } else { Severity::Error };
        if finding.current_severity() < least || finding.code == Code::KL903 || finding.policy.is_some() {
            return false;
        }
        match view {
            SnapshotView::Saved => is_in_saved_files(finding, cx.model),
            _ => {
                !severity_by_doubt::assumes_no_more(finding, cx, clusters)
                    && !misses_host(finding, cx, clusters)
            }
        }
    });
}

/// Old listeners need not fit today's ports and names. But a limit still applies to today's producers.
fn is_in_saved_files(finding: &Finding, model: &Model) -> bool {
    let saved = &model.snapshots.files;
    let mut files = finding.labels().map(|(label, _)| label.span.file);
    match finding.code {
        Code::KL101 | Code::KL115 | Code::KL401 => files.any(|file| saved.contains(&file)),
        _ => files.all(|file| saved.contains(&file)),
    }
}

/// Saved files may supply a voter on another host, but not one that a project or a StatefulSet has lost.
fn misses_host(finding: &Finding, cx: &Context<'_>, clusters: &Clusters) -> bool {
    let (Code::KL118, Some(cluster)) = (finding.code, finding.cluster.and_then(|at| clusters.get(at))) else {
        return false;
    };
    let deployments = distinct(cx.nodes(cluster).map(|node| node.process.map(|at| at.deployment)));
    !matches!(deployments.as_slice(), [Some(_)]) || cluster.is_declared
}

/// Of two findings of one rule on one line, the more severe one stays, or else the one that was `found` first.
fn drop_repeats(new: &mut Sink, new_sources: &Sources, found: &mut Sink, sources: &Sources) {
    let mut known = HashMap::default();
    for finding in found.iter().filter(|finding| !finding.is_consequence()) {
        for (label, _) in finding.labels() {
            let worst =
                known.entry((finding.code, line(label.span, sources))).or_insert(finding.current_severity());
            *worst = finding.current_severity().max(*worst);
        }
    }

    new.retain(|finding| {
        known.get(&(finding.code, line(finding.primary.span, new_sources)))
            < Some(&finding.current_severity())
    });
    let raised: HashSet<_> =
        new.iter().map(|finding| (finding.code, line(finding.primary.span, new_sources))).collect();
    found.retain(|finding| !raised.contains(&(finding.code, line(finding.primary.span, sources))));
}

/// Each view numbers the files in its own way.
fn line(place: Span, sources: &Sources) -> (&str, usize) {
    let (file, line) = sources.line(sources.origin(place));
    (sources.name(file), line)
}
