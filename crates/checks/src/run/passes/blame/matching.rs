//! Which outliers a finding follows from. Its page must name their kind under `follows-from`.

use std::cmp::Reverse;

use crate::base::diagnostic::rule_properties::{ClusterHarm, FoundingCheck, OutlierMistake};
use crate::base::lookups::outliers::outlier::{IntendedPart, Outlier};
use crate::base::prelude::*;
use kraftlint_reading::source::Sources;

/// What ties a finding to an outlier, the weakest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Tie {
    /// The finding is about its node, and rests on a setting that it does not show.
    Node,
    /// A label is on a value whose meaning the outlier changes.
    Affected,
    RelatedLabel,
    PrimaryLabel,
}

#[derive(Clone, Copy)]
struct Match {
    outlier: usize,
    node: NodeRef,
    mistake: OutlierMistake,
    tie: Tie,
}

/// For each finding, the positions of its outliers.
pub(super) fn causes(found: &[&mut Finding], outliers: &[Outlier<'_>], sources: &Sources) -> Vec<Vec<usize>> {
    let index = Index::new(outliers, sources);
    let matches = Vec::from_iter(found.iter().map(|finding| index.matches(finding)));

    let best =
        found.iter().zip(&matches).filter_map(|(finding, own)| Some((finding.code, own.first()?.outlier)));
    let reported = HashSet::from_iter(best);

    let mut all = Vec::new();
    for (finding, own) in found.iter().zip(&matches) {
        let Some((best, others)) = own.split_first() else {
            all.push(Vec::new());
            continue;
        };

        // A rule may report the same slip of several nodes at once.
        let named = HashSet::from_iter(finding.nodes.iter().copied());
        let same = others.iter().filter(|other| {
            other.mistake == best.mistake
                && named.contains(&other.node)
                && !reported.contains(&(finding.code, other.outlier))
        });
        all.push([best].into_iter().chain(same).map(|one| one.outlier).collect());
    }
    all
}

struct Index<'s> {
    sources: &'s Sources,
    by_line: HashMap<(FileId, usize), Vec<(Span, Match)>>,
    by_node: HashMap<NodeRef, Vec<Match>>,
    /// For each outlier, the places of the voters that stay as they are when it is repaired.
    kept: Vec<Vec<Span>>,
}

impl<'s> Index<'s> {
    fn new(outliers: &[Outlier<'_>], sources: &'s Sources) -> Index<'s> {
        let kept =
            outliers.iter().map(|outlier| outlier.changes.iter().flat_map(kept_voters).collect()).collect();
        let mut index = Index { sources, kept, by_line: HashMap::default(), by_node: HashMap::default() };
        for (position, outlier) in outliers.iter().enumerate() {
            let node = outlier.node.node_ref;
            for change in &outlier.changes {
                let with = |tie| Match { outlier: position, node, mistake: change.mistake, tie };
                if let Some(written) = change.written {
                    index.add(written, with(Tie::RelatedLabel));
                }
                for value in &outlier.affected {
                    index.add(*value, with(Tie::Affected));
                }
                if change.written.is_none() || change.mistake == OutlierMistake::InterBrokerName {
                    index.by_node.entry(node).or_default().push(with(Tie::Node));
                }
            }
        }
        index
    }

    fn add(&mut self, value: Slice<'_>, found: Match) {
        for span in value.spans().into_iter().chain(value.variable_references().map(|usage| usage.span)) {
            for line in lines(span, self.sources) {
                self.by_line.entry(line).or_default().push((span, found));
            }
        }
    }

    fn stays(&self, place: Span, found: Match) -> bool {
        let mut kept = self.kept.get(found.outlier).into_iter().flatten();
        found.mistake == OutlierMistake::Voters && kept.any(|voter| voter.contains(place))
    }

    /// Each outlier once, the best first.
    fn matches(&self, finding: &Finding) -> Vec<Match> {
        let subject = finding.nodes.first().copied();
        let mut all = subject.and_then(|node| self.by_node.get(&node)).cloned().unwrap_or_default();
        for (label, is_primary) in finding.labels() {
            let near = lines(label.span, self.sources).filter_map(|line| self.by_line.get(&line)).flatten();
            for &(_, found) in
                near.filter(|(span, _)| span.start < label.span.end && label.span.start < span.end)
            {
                // A missing voter does not explain why another one cannot be reached.
                if is_about_one_address(finding) && self.stays(label.span, found) {
                    continue;
                }
                let is_best = is_primary && found.tie == Tie::RelatedLabel;
                all.push(if is_best { Match { tie: Tie::PrimaryLabel, ..found } } else { found });
            }
        }

        all.retain(|one| finding.code.meta().follows_from.contains(&one.mistake));
        all.order_by_key(|one| (Reverse((one.tie, Some(one.node) == subject)), one.outlier));
        let mut seen = HashSet::default();
        all.retain(|one| seen.insert(one.outlier));

        // Many findings show the lists of other nodes, only to compare with.
        let is_compared = |one: &Match| {
            one.mistake == OutlierMistake::Voters && one.tie < Tie::PrimaryLabel && Some(one.node) != subject
        };
        all.into_iter().skip_while(is_compared).collect()
    }
}

fn kept_voters(change: &IntendedPart<'_>) -> Vec<Span> {
    let (OutlierMistake::Voters, Some(written)) = (change.mistake, change.written) else { return Vec::new() };
    let meant = HashSet::from_iter(change.meant.split(',').map(str::trim));

    let mut places = Vec::new();
    for voter in list::non_empty_elements(written).filter(|voter| meant.contains(voter.as_str())) {
        places.push(voter.span());
        places.extend(voter.variable_references().map(|usage| usage.span));
    }
    places
}

/// Other findings are about a list as a whole, even if they point to one entry.
fn is_about_one_address(finding: &Finding) -> bool {
    let page = finding.code.meta();
    page.harm == ClusterHarm::CutsOff || page.breaks.contains(&FoundingCheck::ControllerPort)
}

fn lines(span: Span, sources: &Sources) -> impl Iterator<Item = (FileId, usize)> + use<> {
    let ((file, first), (_, last)) = (sources.line(span), sources.line(Span { start: span.end, ..span }));
    (first..=last).map(move |line| (file, line))
}
