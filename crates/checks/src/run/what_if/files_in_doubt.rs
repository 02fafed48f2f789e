//! A property file that may be unused changes no finding of the containers beside it.
//!
//! So the checks also see their cluster without it. The containers get those findings, and the file only keeps what is about itself.

use super::guessed_joins;
use crate::base::context::revision::Revision;
use crate::base::diagnostic::Label;
use crate::base::prelude::*;
use crate::base::settings::Settings;
use crate::run::dispatch;
use crate::run::passes::assess::assess;
use crate::run::table::CHECKS;
use kraftlint_model::{Clusters, LoadedModel};

/// A fault, whatever its words are.
type Fault = (Code, Span);

/// Marks the faults that the containers have by themselves, so that the doubt about a file beside them lowers none of these.
pub(crate) fn mark_faults_among_containers(
    found: &mut Sink,
    loaded: &LoadedModel,
    clusters: &Clusters,
    settings: &Settings,
) {
    let unused = loaded.model.nodes.iter().filter(|node| loaded.model.may_be_unused(node));
    let (nodes, files): (HashSet<NodeRef>, HashSet<FileId>) =
        unused.map(|node| (node.node_ref, node.anchor.file)).unzip();
    let shows_file = |finding: &Finding| {
        finding.labels().any(|(label, _)| files.contains(&label.span.file))
            || finding.nodes.iter().any(|node| nodes.contains(node))
    };
    if nodes.is_empty() || !found.iter().any(shows_file) {
        return;
    }

    let own = dispatch::search(&CHECKS, loaded, &without_nodes(clusters, &nodes), settings).found;
    // With the files, a comparison may mark another of the values that differ.
    let mut faults = HashSet::default();
    for finding in own.iter().filter(|finding| !finding.assessment.quiet) {
        faults.extend(finding.labels().map(|(label, _)| (finding.code, label.span)));
    }
    for finding in found.iter_mut().filter(|finding| !files.contains(&finding.primary.span.file)) {
        finding.assessment.is_among_containers = faults.contains(&fault(finding));
    }
}

/// Makes warnings of the errors about a change that only concerns files which may be unused.
pub(crate) fn lower_changes_of_unused_files(found: &mut [Finding], model: &Model) {
    for finding in found.iter_mut().filter(|finding| finding.is_error()) {
        let mut nodes = finding.nodes.iter().filter_map(|at| model.node(*at)).peekable();
        if nodes.peek().is_some() && nodes.all(|node| model.may_be_unused(node)) {
            finding.lower(Severity::Warning, "If no node has ever used this file, you can ignore this.");
        }
    }
}

/// Replaces the findings of the clusters that have such files. `found` has those with the files.
pub(crate) fn separate_findings(
    found: &mut Sink,
    loaded: &LoadedModel,
    settings: &Settings,
    before: Option<&Revision>,
) {
    let mut doubts = Doubts::default();
    for (at, cluster) in loaded.clusters.entries() {
        for node in loaded
            .model
            .dispensable_file_nodes(&loaded.model.doubts, cluster)
            .into_iter()
            .filter_map(|node| loaded.model.node(node))
        {
            doubts.nodes.insert(node.node_ref);
            doubts.files.insert(node.anchor.file);
            doubts.clusters.entry(at).or_default().push(node.anchor.file);
        }
    }
    if doubts.nodes.is_empty() {
        return;
    }

    let mut certain = findings_without(&doubts.nodes, loaded, settings, before);
    certain.retain(|finding| !doubts.files.contains(&finding.primary.span.file));
    let with_files: HashSet<Code> = found.iter().filter(|one| one.is_serious()).map(|one| one.code).collect();
    for finding in
        certain.iter_mut().filter(|one| one.assessment.counts_brokers && !with_files.contains(&one.code))
    {
        doubts.allow_for_cure(finding, loaded);
    }

    doubts.name_files_with_same_fault(&mut certain, found, loaded);

    let serious = certain.iter().filter(|finding| finding.is_serious());
    let known =
        Known { faults: certain.iter().map(fault).collect(), places: serious.map(blamed_place).collect() };
    let own = std::mem::replace(found, certain).into_iter();
    found.extend(own.filter_map(|finding| doubts.on_own_lines(finding, &known, loaded)));
}

/// What the containers have without the files.
struct Known {
    faults: HashSet<Fault>,
    /// Those of their errors and warnings.
    places: HashSet<Span>,
}

/// The files in doubt.
#[derive(Default)]
struct Doubts {
    nodes: HashSet<NodeRef>,
    files: HashSet<FileId>,
    /// Those of each cluster.
    clusters: HashMap<ClusterRef, Vec<FileId>>,
}

impl Doubts {
    /// Makes a warning of too few brokers, if there are enough with the files.
    fn allow_for_cure(&self, finding: &mut Finding, loaded: &LoadedModel) {
        let Some(files) = finding.cluster.and_then(|cluster| self.clusters.get(&cluster)) else { return };
        if !finding.is_serious() {
            return;
        }
        let names = join_names(&Vec::from_iter(files.iter().map(|file| loaded.sources.name(*file))));
        // The reason leads the help text, so it is added below.
        finding.lower(Severity::Warning, "");
        finding.fixes.iter_mut().for_each(|fix| fix.safety = Safety::Unsafe);
        let lead = format!(
            "If you also run brokers from {names}, change nothing here: list all of the cluster's files in \
             a [[cluster]] in kraftlint.toml. Otherwise, read on."
        );
        finding.advice.insert(0, lead.into());
    }

    /// No fix of the containers edits such a file, so their help says if it needs the same change.
    fn name_files_with_same_fault(
        &self,
        certain: &mut [Finding],
        with_files: &[Finding],
        loaded: &LoadedModel,
    ) {
        let mut edited = HashMap::default();
        for finding in with_files {
            let mut files = finding.fixes.iter().flat_map(|fix| &fix.edits).map(|edit| edit.span.file);
            edited.extend(files.find(|file| self.files.contains(file)).map(|file| (fault(finding), file)));
        }
        for finding in certain {
            if let Some(name) = edited.get(&fault(finding)).map(|file| loaded.sources.name(*file)) {
                finding.advice.push(format!("If {name} is in use, make the same change there.").into());
            }
        }
    }

    /// The finding at a line of a file in doubt. `None` if it has no such line, or if the fault is that of a container.
    fn on_own_lines(&self, mut finding: Finding, known: &Known, loaded: &LoadedModel) -> Option<Finding> {
        let place = blamed_place(&finding);
        if !self.files.contains(&place.file) {
            // A port that is missing is reported at the name of its service, like many other things.
            let is_known = known.faults.contains(&fault(&finding))
                || finding.code != Code::KL240 && known.places.contains(&place);
            if is_known || !finding.is_founding() {
                return None;
            }
            self.move_to_file(&mut finding, loaded)?;
        }
        // The file may be unused, which `run/passes/severity_by_doubt/` has already added to the help text.
        finding.lower(Severity::Warning, "");
        finding.fixes.retain(|fix| fix.edits.iter().all(|edit| self.files.contains(&edit.span.file)));
        Some(finding)
    }

    /// A label at the voters of the cluster's first file in doubt.
    fn voter_list_in(&self, cluster: Option<ClusterRef>, model: &Model) -> Option<Label> {
        let file = self.clusters.get(&cluster?)?.first()?;
        let node =
            self.nodes.iter().filter_map(|at| model.node(*at)).find(|node| node.anchor.file == *file)?;
        let message = format!("{node} needs this controller");
        Some(Label { span: node.voters()?.0.value.span(), message: message.into() })
    }

    /// Marks the line of the file, in a finding that would not be there without it. `None` if it has no such line.
    fn move_to_file(&self, finding: &mut Finding, loaded: &LoadedModel) -> Option<()> {
        let earlier_file = finding.primary.span.file;
        if finding.code == Code::KL240 {
            finding.related.extend(self.voter_list_in(finding.cluster, &loaded.model));
        }
        if !self.files.contains(&earlier_file) {
            let own = finding.related.iter_mut().find(|label| self.files.contains(&label.span.file))?;
            std::mem::swap(own, &mut finding.primary);
            // Baselines know it by the file and the names of the containers.
            let owner = finding.nodes.first().and_then(|node| loaded.model.node(*node));
            finding.identity.former_owner = owner.map(|node| (node.name.clone(), earlier_file));
            finding.identity.fingerprint_file.get_or_insert(earlier_file);
        }

        let name = loaded.sources.name(finding.primary.span.file);
        let advice = format!(
            "If {name} is in use, change it to match the containers' settings. If it is unused, skip it \
             with --exclude."
        );
        if finding.code == Code::KL240 {
            // Only the containers can open their port.
            let lead = format!(
                "If {name} is unused, skip it with --exclude. Otherwise, the node that it configures needs this port."
            );
            finding.advice.retain(|advice| matches!(advice, Advice::OpenPort(_)));
            finding.advice.insert(0, lead.into());
            return Some(());
        }
        finding.advice = vec![advice.into()];
        (finding.assessment.blame, finding.to_change, finding.precaution) = (None, None, None);
        Some(())
    }
}

/// The place at which a finding is printed.
fn blamed_place(finding: &Finding) -> Span {
    let blamed = finding.assessment.blame.as_deref().and_then(|blame| blame.labels.first());
    blamed.unwrap_or(&finding.primary).span
}

fn fault(finding: &Finding) -> Fault {
    (finding.code, finding.primary.span)
}

fn findings_without(
    nodes: &HashSet<NodeRef>,
    loaded: &LoadedModel,
    settings: &Settings,
    before: Option<&Revision>,
) -> Sink {
    let clusters = &without_nodes(&loaded.clusters, nodes);
    let mut found = dispatch::search(&CHECKS, loaded, clusters, settings).found;
    mark_faults_among_containers(&mut found, loaded, clusters, settings);
    guessed_joins::mark_faults_of_parts(&mut found, loaded, clusters, settings);
    assess(&mut found, &Context::with_clusters(loaded, clusters, settings), clusters, before);
    found
}

/// Returns a copy of the `clusters` in which the `nodes` belong to none.
fn without_nodes(clusters: &Clusters, nodes: &HashSet<NodeRef>) -> Clusters {
    let mut clusters = clusters.clone();
    for cluster in clusters.iter_mut() {
        cluster.nodes.retain(|node| !nodes.contains(node));
    }
    clusters
}
