//! A file that does not parse is no fact. Any setting or node may be behind its error, so it only gets KL002.

use crate::base::context::revision::Revision;
use crate::base::founding_rule::Inconclusive;
use crate::base::platform::files::is_needed_by;
use crate::base::prelude::*;
use kraftlint_model::Clusters;
use kraftlint_model::diff::change::{self, ClusterChange, RevisionModel};
use kraftlint_reading::source::Sources;

/// These say that a node is not there.
const ABSENT: [Code; 3] = [Code::KL118, Code::KL140, Code::KL801];

/// The first syntax error of each file that has one.
pub(crate) struct UnparsedFiles(HashMap<FileId, Span>);

impl UnparsedFiles {
    pub(crate) fn among(found: &[Finding], sources: &Sources) -> UnparsedFiles {
        // Otherwise a warning is about the file of another program.
        let is_for_nodes =
            |one: &Finding| one.is_error() || sources.name(one.primary.span.file).ends_with("Chart.yaml");
        let errors = found.iter().filter(|one| one.code == Code::KL002 && is_for_nodes(one));
        UnparsedFiles(errors.rev().map(|one| (one.primary.span.file, one.primary.span)).collect())
    }

    pub(crate) fn names(&self, sources: &Sources) -> Vec<String> {
        distinct(self.0.keys().map(|file| sources.name(sources.template_of(*file)).to_owned()))
    }

    /// Why nothing can be said about this cluster, if it has a node from such a file.
    pub(crate) fn gap(&self, cx: &Context<'_>, cluster: &Cluster) -> Result<(), Inconclusive> {
        match cx.nodes(cluster).find_map(|node| self.error_of(cx, node)) {
            Some(place) => Err(Inconclusive::undecided("a file does not parse".to_owned(), place)),
            None => Ok(()),
        }
    }

    fn error_of(&self, cx: &Context<'_>, node: &Node) -> Option<Span> {
        self.0.values().copied().filter(|error| is_needed_by(cx.model, cx.sources, error.file, node)).min()
    }

    /// Is one of the files beside a node of the cluster, or for another host? Any role of a playbook may be.
    fn may_have_rest_of(&self, cx: &Context<'_>, cluster: &Cluster) -> bool {
        let is_near = |file: &str, node: &Node| {
            let is_alike = path::file_name(file) == path::file_name(cx.sources.name(node.anchor.file))
                && path::parent(path::parent(file)) == path::parent(&node.folder);
            node.host.is_some() || path::parent(file) == node.folder || is_alike
        };
        self.0.keys().any(|file| cx.nodes(cluster).any(|node| is_near(cx.sources.name(*file), node)))
    }

    /// Drops the findings that rest on such a file, or on the lack of a node that it may have.
    pub(super) fn silence(&self, found: &mut Sink, cx: &Context<'_>, clusters: &Clusters) {
        if self.0.is_empty() {
            return;
        }
        let rests_on_one = |finding: &Finding| {
            let mut nodes = finding.at_fault().filter_map(|at| cx.model.node(at));
            if self.0.contains_key(&finding.primary.span.file)
                || nodes.any(|node| self.error_of(cx, node).is_some())
            {
                return true;
            }

            let Some(cluster) = finding.cluster.and_then(|at| clusters.get(at)) else { return false };
            if !ABSENT.contains(&finding.code) && !finding.assessment.counts_brokers {
                return false;
            }

            self.gap(cx, cluster).is_err() || (!cluster.is_complete && self.may_have_rest_of(cx, cluster))
        };
        found.retain(|finding| finding.code == Code::KL002 || !rests_on_one(finding));
    }
}

/// The clusters of two revisions, as far as their files parse.
pub struct ComparableClusters<'r> {
    /// Without the nodes that the `left_out` files have a part in.
    pub clusters: Vec<ClusterChange<'r>>,
    /// The files that have changed, and do not parse in one of the revisions.
    pub left_out: Vec<String>,
}

impl<'r> ComparableClusters<'r> {
    /// For two revisions that were checked.
    pub fn of(before: &'r Revision, after: &'r Revision) -> ComparableClusters<'r> {
        ComparableClusters::new(before, after.side(), &after.report.sources, &after.health.unparsed)
    }

    pub(crate) fn new(
        before: &'r Revision,
        after: RevisionModel<'r>,
        sources: &Sources,
        unparsed: &[String],
    ) -> ComparableClusters<'r> {
        let mut clusters = change::compare(before.side(), after);
        let mut left_out = distinct(before.health.unparsed.iter().chain(unparsed).cloned());
        left_out.retain(|name| change::has_changed(&before.report.sources, sources, name));
        if left_out.is_empty() {
            return ComparableClusters { clusters, left_out };
        }

        let uses_one = |model: &Model, sources: &Sources, node: Option<&Node>| {
            let Some(node) = node else { return false };
            let files = files_of(model, sources, node);
            let mut broken = left_out.iter().filter_map(|name| sources.find(name));
            broken.any(|file| files.contains(&file) || is_needed_by(model, sources, file, node))
        };
        for cluster in &mut clusters {
            cluster.nodes.retain(|node| {
                !uses_one(&before.model, &before.report.sources, node.before)
                    && !uses_one(after.model, sources, node.after)
            });
        }
        clusters.retain(|cluster| !cluster.nodes.is_empty());
        ComparableClusters { clusters, left_out }
    }
}

/// All files that have a part in a node.
fn files_of(model: &Model, sources: &Sources, node: &Node) -> Vec<FileId> {
    let mut files = vec![node.anchor.file];
    files.extend(node.settings.iter().map(|setting| sources.origin(setting.value.span()).file));
    files.extend(model.deployment_of(node.process).into_iter().flat_map(|own| &own.files));
    if let Some(variant) = model.variant_of(node) {
        files.extend(variant.inputs.iter().chain([&variant.file]));
    }
    files.into_iter().map(|file| sources.template_of(file)).collect()
}
