//! Which places of a finding get a frame, and how the others are listed.

use std::collections::hash_map::Entry;

use crate::members::ClusterMembers;
use kraftlint_checks::diagnostic::{Diagnostic, Label};
use kraftlint_model::mention::names_in;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{Sources, Span};

/// Bytes of a value that is compared with others.
const LONGEST_VALUE: usize = 2000;

/// The labels of a finding.
pub(super) struct FindingLabels<'d> {
    /// The line to fix, then the one to compare it with; each with whether its value is wrong.
    pub(super) drawn: Vec<(&'d Label, bool)>,
    /// The places that say the same as the second.
    pub(super) agreeing: Vec<&'d Label>,
    /// The others: each first label, with the places that say the same.
    pub(super) notes: Vec<(&'d Label, Vec<&'d Label>)>,
}

impl<'d> FindingLabels<'d> {
    pub(super) fn of(
        finding: &'d Diagnostic,
        sources: &Sources,
        members: &ClusterMembers<'_>,
    ) -> FindingLabels<'d> {
        let evidence = evidence(finding, sources);
        let others =
            finding.related.iter().filter(|label| evidence.is_none_or(|one| !std::ptr::eq(one, *label)));

        let mut groups: Vec<(&Label, Vec<&Label>)> = Vec::new();
        let mut known: HashMap<_, usize> = HashMap::default();
        for label in evidence.into_iter().chain(others) {
            // Each may point at the name of its own node.
            let value =
                Some(value(label, sources)).filter(|value| !members.names.contains_key(value.as_str()));
            match known.entry((members.without_names(finding.marked(&label.message)), value)) {
                Entry::Occupied(group) => {
                    groups.get_mut(*group.get()).into_iter().for_each(|(_, same)| same.push(label));
                }
                Entry::Vacant(group) => {
                    group.insert(groups.len());
                    groups.push((label, Vec::new()));
                }
            }
        }

        let primary = &finding.primary;
        let Some(evidence) = evidence else {
            return FindingLabels { drawn: vec![(primary, true)], agreeing: Vec::new(), notes: groups };
        };
        let (_, agreeing) = groups.remove(0);

        // If the line to compare with names its node, a further label in such a line only names it again.
        let names_node = |label: &Label| names_in(finding.marked(&label.message)).next().is_some();
        let compared = agreeing.iter().chain([&evidence]).filter(|label| names_node(label));
        let lines = HashSet::from_iter(compared.map(|label| sources.line(label.span)));
        let repeats = |label: &&Label| lines.contains(&sources.line(label.span)) && names_node(label);
        groups.retain(|(first, same)| !same.iter().chain([first]).all(repeats));

        // Several nodes may share a wrong value.
        let is_wrong =
            is_changed_by_fix(finding, evidence) && value(evidence, sources) == value(primary, sources);
        let drawn = vec![(primary, true), (evidence, is_wrong)];
        FindingLabels { drawn, agreeing, notes: groups }
    }
}

fn is_changed_by_fix(finding: &Diagnostic, label: &Label) -> bool {
    let mut edits = finding.fixes.iter().flat_map(|fix| &fix.edits);
    edits.any(|edit| label.span.contains(edit.span) || edit.span.contains(label.span))
}

/// The best line to compare with: that of a node that is right, or else the first that does not only lead to a value.
fn evidence<'d>(finding: &'d Diagnostic, sources: &Sources) -> Option<&'d Label> {
    let right: HashSet<Span> = finding.compared.iter().map(|(_, place)| *place).collect();
    let with_line = finding.related.iter().filter(|label| !sources.is_whole_file(label.span));
    with_line.min_by_key(|label| (finding.leads_to_value(label), !right.contains(&label.span)))
}

fn value(label: &Label, sources: &Sources) -> String {
    if label.span.range().len() > LONGEST_VALUE {
        return format!("{:?}", label.span);
    }
    sources.text(label.span).into_owned()
}
