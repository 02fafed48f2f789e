//! Moves a finding from another view into the model of the run. It is printed first, because its advice may be for a node that
//! only that view has.

use crate::base::diagnostic::{BlamedMistakes, Diagnostic, HelpPart};
use crate::base::finding::Blame;
use crate::base::prelude::*;
use crate::base::settings::Settings;
use crate::base::survey::OutsideFacts;
use crate::run::report::{merge, nodes_at_fault, print};
use kraftlint_model::LoadedModel;
use kraftlint_reading::source::{self, Sources};

/// The findings of the model `from`, with the nodes and places of the model `into`.
pub(crate) fn findings(
    mut found: Sink,
    from: &LoadedModel,
    into: &mut LoadedModel,
    settings: &Settings,
) -> Sink {
    nodes_at_fault::find(&mut found, &from.model, &from.sources);
    let cx = Context::new(from, settings);
    let faults = merge::faults(&cx, found);
    let declared = Vec::from_iter(faults.iter().map(|one| {
        (one.first.impact.own_harm.clone().filter(ClusterDamage::names_no_node), one.first.impact.own_breaks)
    }));

    let mut transfer = Transfer::new(from, into);
    let mut moved = Sink::new();
    for (printed, declared) in print::all(&cx, &OutsideFacts::default(), faults).into_iter().zip(declared) {
        let mut finding = transfer.finding(printed.diagnostic);
        (finding.impact.own_harm, finding.impact.own_breaks) = declared;
        moved.push(finding);
    }
    moved
}

struct Transfer<'m> {
    from: &'m LoadedModel,
    sources: &'m mut Sources,
    files: HashMap<FileId, FileId>,
    nodes: HashMap<&'m str, NodeRef>,
    clusters: HashMap<NodeRef, ClusterRef>,
}

impl<'m> Transfer<'m> {
    fn new(from: &'m LoadedModel, into: &'m mut LoadedModel) -> Self {
        let LoadedModel { sources, model, clusters, comments, .. } = into;
        let members =
            clusters.entries().flat_map(|(at, cluster)| cluster.nodes.iter().map(move |node| (*node, at)));
        let mut transfer = Transfer {
            from,
            sources,
            files: HashMap::default(),
            nodes: model.nodes.iter().map(|node| (node.name.as_str(), node.node_ref)).collect(),
            clusters: members.collect(),
        };

        // A comment that ignores such a finding may be in a file that only the other view has used.
        let with_comments: HashSet<FileId> = comments.iter().map(|comment| comment.file).collect();
        let others = from.comments.iter().map(|comment| transfer.place(*comment));
        comments.extend(others.filter(|comment| !with_comments.contains(&comment.file)));
        transfer
    }

    /// It loses its fixes, which cannot be tried on this model.
    fn finding(&mut self, mut printed: Diagnostic) -> Finding {
        for label in [&mut printed.primary].into_iter().chain(&mut printed.related) {
            label.span = self.place(label.span);
        }

        let mut parties = std::mem::take(&mut printed.parties);
        parties.move_places(|place| self.place(place));

        let (mut nodes, mut program) = (Vec::new(), None);
        for name in &printed.nodes {
            match self.nodes.get(name.as_str()) {
                Some(node) => nodes.push(*node),
                None => program = program.or(Some(name)),
            }
        }
        let blame = printed.blamed.as_deref().map(|blamed| Box::new(self.blame(blamed)));
        let compared = printed
            .compared
            .iter()
            .filter_map(|(name, place)| Some((*self.nodes.get(name.as_str())?, self.place(*place))));

        let mut finding = Finding::new(printed.code, printed.primary.span, printed.message.as_str());
        finding.compared = compared.collect();
        finding.cluster = self.cluster(&printed);
        finding.nodes = nodes;
        finding.assessment.blame = blame;
        finding.parties = parties;
        finding.program = program.cloned();
        finding.advice = printed.advice().into_iter().map(advice).collect();
        // The help already has it.
        finding.precaution = Some(DataCaution::NONE);
        finding.impact.effect = printed.effect;
        finding.impact.refused_by = printed.refused_by;
        finding.impact.refused_in = printed.refused_in;
        finding.identity.fingerprint_file = printed.identity.fingerprint_file.map(|file| self.file(file));
        finding.trail = printed.trail.iter().map(|place| self.place(*place)).collect();
        finding.primary = printed.primary;
        finding.related = printed.related;
        finding.keys = printed.keys;
        finding.severity(printed.severity)
    }

    fn blame(&mut self, blamed: &BlamedMistakes) -> Blame {
        Blame {
            causes: blamed.causes.iter().map(|cause| self.place(*cause)).collect(),
            nodes: blamed.nodes.iter().filter_map(|name| self.nodes.get(name.as_str()).copied()).collect(),
            labels: Vec::new(),
        }
    }

    /// There is none if saved nodes replace all nodes of its cluster.
    fn cluster(&self, printed: &Diagnostic) -> Option<ClusterRef> {
        let members = printed
            .cluster
            .and_then(|at| self.from.clusters.get(at))
            .into_iter()
            .flat_map(|cluster| &cluster.nodes);
        let of_members = members.filter_map(|at| self.from.model.node(*at)).map(|node| &node.name);

        let node = printed.nodes.iter().chain(of_members).find_map(|name| self.nodes.get(name.as_str()))?;
        self.clusters.get(node).copied()
    }

    fn place(&mut self, place: Span) -> Span {
        let place = self.from.sources.origin(place);
        Span { file: self.file(place.file), ..place }
    }

    fn file(&mut self, file: FileId) -> FileId {
        *self.files.entry(file).or_insert_with(|| source::adopt_file(self.sources, &self.from.sources, file))
    }
}

fn advice(part: HelpPart) -> Advice {
    match part {
        HelpPart::Text(text) => text.into(),
        HelpPart::Lines(lines) => Advice::Lines(lines),
        HelpPart::Steps(steps) => Advice::Steps(steps.into_iter().map(Advice::from).collect()),
    }
}
