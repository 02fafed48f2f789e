//! Puts findings in the order in which people read them: by cluster, the worst first. A fault that several nodes, topics or clients share
//! becomes one. The formats for machines list every finding separately.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::super::{all_of, plain};
use super::likeness::{own_help, own_values};
use crate::members::ClusterMembers;
use crate::names::ShortNames;
use kraftlint_checks::diagnostic::{Diagnostic, HelpPart, Safety, Severity, paragraphs, party};
use kraftlint_checks::join_names;
use kraftlint_checks::report::Report;
use kraftlint_model::ClusterRef;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::{StableSort as _, distinct};
use kraftlint_reading::source::{FileId, Sources};

/// The other nodes of a fault whose advice is shown.
const MOST_HELPS: usize = 50;
/// How many different messages of a series are compared with a further finding. The limit keeps the cost linear.
const MOST_MODELS: usize = 8;

/// The findings of one cluster, or those that several share.
pub(in crate::output) struct FindingSection<'r> {
    /// None for files that belong to no cluster.
    pub(in crate::output) clusters: BTreeSet<ClusterRef>,
    /// Errors first, then in the order of the report.
    pub(in crate::output) faults: Vec<FindingGroup<'r>>,
}

/// Findings that are one to a reader: they differ only in the node and the place, or have one cause.
#[derive(Clone)]
pub(in crate::output) struct FindingGroup<'r> {
    pub(in crate::output) first: &'r Diagnostic,
    /// The findings of other nodes, files or lines.
    pub(in crate::output) others: Vec<&'r Diagnostic>,
    /// Those of further topics or clients.
    further: Vec<&'r Diagnostic>,
    /// The keys or clients for which other lines of a file repeat the first finding.
    subjects: Vec<String>,
}

impl<'r> FindingGroup<'r> {
    pub(in crate::output) fn all(&self) -> impl Iterator<Item = &'r Diagnostic> {
        [self.first].into_iter().chain(self.others.iter().chain(&self.further).copied())
    }

    /// The first finding, with the names and places of the further topics or clients.
    pub(in crate::output) fn shown(&self) -> Cow<'r, Diagnostic> {
        if self.further.is_empty() {
            return Cow::Borrowed(self.first);
        }

        let mut all = self.first.together_with(&self.further);
        let of_others = HashSet::from_iter(self.others.iter().map(|other| other.primary.span));
        all.related.retain(|label| !of_others.contains(&label.span));
        Cow::Owned(all)
    }

    /// The same with those of the other nodes, for a format that does not list these by themselves.
    pub(in crate::output) fn whole(&self) -> Cow<'r, Diagnostic> {
        if self.others.is_empty() {
            return self.shown();
        }

        let mut whole = self.shown().into_owned();
        let mut places = HashSet::from_iter(whole.labels().map(|(label, _)| label.span));
        let labels = self.others.iter().map(|other| &other.primary);
        whole.related.extend(labels.filter(|label| places.insert(label.span)).cloned());

        if !self.subjects.is_empty() {
            whole.message += &format!("; the same applies to {}", join_names(&distinct(&self.subjects)));
        }

        let mut named = HashSet::from_iter(self.first.nodes.first());
        let elsewhere = self.others.iter().filter(|other| !self.is_on_same_client(other));
        let nodes = Vec::from_iter(
            elsewhere.filter_map(|other| other.nodes.first()).filter(|node| named.insert(*node)),
        );
        if !nodes.is_empty() {
            let have = if nodes.len() == 1 { "has" } else { "have" };
            whole.message += &format!("; {} {have} the same problem", join_names(&nodes));
        }
        Cow::Owned(whole)
    }

    /// Does `other` only repeat the first finding about a client, for a further broker?
    pub(in crate::output) fn is_on_same_client(&self, other: &Diagnostic) -> bool {
        other.primary.span == self.first.primary.span && other.shared_cause().is_some()
    }

    /// The help of the first node, then what differs for each of the others.
    pub(in crate::output) fn help(&self, names: &ShortNames<'_>) -> Vec<HelpPart> {
        let mut parts = paragraphs(self.shown().advice());
        let mut seen = HashSet::default();
        let others = self.others.iter().filter(|other| other.help != self.first.help);
        let mut differing = others.filter(|other| seen.insert((other.nodes.first(), &other.help)));
        let mut likewise = Vec::new();
        for other in differing.by_ref().take(MOST_HELPS) {
            let Some(node) = other.nodes.first().map(|name| plain(names.in_sentence(name))) else { continue };
            let mut own = own_help(self.first, other);
            if let Some(values) = own_values(self.first, &own) {
                likewise.push(format!("{node} (with {values})"));
            } else if !own.is_empty() {
                own.insert(0, HelpPart::Text(format!("For {node}:")));
                parts.extend(paragraphs(own));
            }
        }
        if !likewise.is_empty() {
            parts.push(HelpPart::Text(format!("Do the same for {}.", all_of(likewise))));
        }
        if differing.next().is_some() {
            parts.push(HelpPart::Text("`--format json` has the advice for the other nodes.".to_owned()));
        }

        for part in &mut parts {
            let is_prose = matches!(part, HelpPart::Text(_));
            for text in part.texts_mut() {
                let short = if is_prose { names.in_prose(text) } else { names.shorten(text) };
                *text = plain(&short).into_owned();
            }
        }
        parts
    }

    /// Whether the summary offers a fix with this `safety`. It only does so if the fault can be fixed in every place.
    pub(in crate::output) fn has_fix(&self, safety: Safety) -> bool {
        let safest = |d: &Diagnostic| d.fixes.iter().map(|fix| fix.safety).min();
        let Some(all) = self.all().map(safest).collect::<Option<Vec<_>>>() else { return false };
        // The lines of different keys can be fixed one by one, unlike the same key on several nodes.
        if self.subjects.is_empty() { all.iter().max() == Some(&safety) } else { all.contains(&safety) }
    }
}

#[derive(Default)]
struct Faults<'r> {
    list: Vec<FindingGroup<'r>>,
    /// Where in the list a kind of finding is.
    known: HashMap<String, usize>,
    /// How often each node has each kind.
    times: HashMap<String, usize>,
    /// The findings that their file may repeat, each with the position of its fault in the list.
    series: HashMap<Series<'r>, Vec<(&'r Diagnostic, usize)>>,
    /// Where in the list each cause is, and the topics or clients that it has so far.
    causes: HashMap<Cause<'r>, (usize, HashSet<Vec<&'r str>>)>,
}

/// With the rule, the severity, the cluster and the node.
type Cause<'r> = (party::CommonFactor<'r>, &'r str, Severity, Option<ClusterRef>, Option<&'r String>);

/// What the findings in one file have in common if one mistake is repeated on several lines.
#[derive(PartialEq, Eq, Hash)]
struct Series<'r> {
    rule: &'r str,
    severity: Severity,
    file: FileId,
    help: &'r str,
    /// The summary only offers a fix that covers all places of a fault.
    has_fix: bool,
}

impl<'r> Series<'r> {
    fn of(d: &'r Diagnostic) -> Series<'r> {
        let (file, has_fix) = (d.primary.span.file, !d.fixes.is_empty());
        Series { rule: d.rule(), severity: d.severity, file, help: &d.help, has_fix }
    }
}

impl<'r> Faults<'r> {
    fn push(&mut self, d: &'r Diagnostic, members: &ClusterMembers<'_>, report: &Report) {
        let cause = d.shared_cause().map(|cause| (cause, d.rule(), d.severity, d.cluster, d.nodes.first()));
        let (_, parties) = d.stable_id();
        if let Some((at, known)) = cause.as_ref().and_then(|cause| self.causes.get_mut(cause))
            && known.insert(parties.clone())
            && let Some(fault) = self.list.get_mut(*at)
        {
            fault.further.push(d);
            return;
        }

        let kind = self.numbered_kind(d, members, report);
        if let Some(at) = self.repeated_by(d, members, &report.sources)
            && let Some(fault) = self.list.get_mut(at)
        {
            self.known.entry(kind).or_insert(at);
            fault.subjects.extend(members.own_subject(fault.first, d));
            fault.others.push(d);
            return;
        }

        let at = *self.known.entry(kind).or_insert(self.list.len());
        match self.list.get_mut(at) {
            Some(fault) => fault.others.push(d),
            None => self.list.push(FindingGroup {
                first: d,
                others: Vec::new(),
                further: Vec::new(),
                subjects: Vec::new(),
            }),
        }
        self.series.entry(Series::of(d)).or_default().push((d, at));
        if let Some(cause) = cause {
            self.causes.entry(cause).or_insert_with(|| (at, HashSet::from_iter([parties])));
        }
    }

    /// The position of the fault that `d` repeats at another place in the same file.
    fn repeated_by(
        &self,
        d: &'r Diagnostic,
        members: &ClusterMembers<'_>,
        sources: &Sources,
    ) -> Option<usize> {
        let mut models = self.series.get(&Series::of(d))?.iter().take(MOST_MODELS);
        let (_, at) = models
            .find(|(model, _)| model.primary.span != d.primary.span && members.repeats(model, d, sources))?;
        Some(*at)
    }

    /// The kind of `d`, and how often its node has had that kind. Without a node, the file is treated as one.
    ///
    /// If one node has a kind twice for different reasons, these are two faults, and other nodes may share each.
    fn numbered_kind(&mut self, d: &Diagnostic, members: &ClusterMembers<'_>, report: &Report) -> String {
        let kind = members.kind_in_cluster(d, report);
        let node = d.nodes.first().cloned().unwrap_or_else(|| format!("{:?}", d.primary.span.file));
        let times = self.times.entry(format!("{node}\n{kind}")).or_insert(0);
        *times += 1;
        format!("{times}\n{kind}")
    }
}

/// All findings of `report`, hints only if they are wanted. Clusters with errors come first.
pub(in crate::output) fn sections(report: &Report, hints: bool) -> Vec<FindingSection<'_>> {
    let mut findings: Vec<&Diagnostic> =
        report.diagnostics.iter().filter(|d| hints || d.severity > Severity::Info).collect();
    if findings.is_empty() {
        return Vec::new();
    }

    let members = ClusterMembers::new(report);
    let mut clusters: BTreeMap<BTreeSet<ClusterRef>, Faults<'_>> = BTreeMap::new();
    findings.order_by_key(|d| Reverse(d.severity));
    for d in findings {
        clusters.entry(members.clusters(d, report)).or_default().push(d, &members, report);
    }
    let mut sections: Vec<FindingSection<'_>> = clusters
        .into_iter()
        .map(|(clusters, faults)| FindingSection { clusters, faults: faults.list })
        .collect();
    // A file that cannot be read explains what is missing elsewhere, so what belongs to no cluster comes first.
    sections.order_by_key(|s| Reverse(s.faults.first().map(|f| f.first.severity)));
    sections
}

/// All faults in the order of the report.
pub(in crate::output) fn by_place(report: &Report) -> Vec<FindingGroup<'_>> {
    let mut faults = Vec::from_iter(sections(report, true).into_iter().flat_map(|section| section.faults));
    // They all point into one list.
    faults.order_by_key(|fault| std::ptr::from_ref(fault.first).addr());
    faults
}

/// All faults of each cluster, errors first.
pub(in crate::output) fn by_cluster<'r>(
    sections: &[FindingSection<'r>],
) -> HashMap<Option<ClusterRef>, Vec<FindingGroup<'r>>> {
    let mut faults: HashMap<_, Vec<FindingGroup<'r>>> = HashMap::default();
    for section in sections {
        let no_cluster = section.clusters.is_empty().then_some(None);
        for cluster in section.clusters.iter().copied().map(Some).chain(no_cluster) {
            faults.entry(cluster).or_default().extend_from_slice(&section.faults);
        }
    }
    for own in faults.values_mut() {
        own.order_by_key(|fault| Reverse(fault.first.severity));
    }
    faults
}

/// The `findings` of one cluster in their order, those that differ only in the node and the place as one.
pub(in crate::output) fn alike_among<'r>(
    members: &ClusterMembers<'_>,
    report: &Report,
    findings: impl IntoIterator<Item = &'r Diagnostic>,
) -> Vec<FindingGroup<'r>> {
    let mut faults = Faults::default();
    findings.into_iter().for_each(|d| faults.push(d, members, report));
    faults.list
}

#[cfg(test)]
mod tests {
    use super::super::super::tests::three_hosts;
    use super::*;
    use kraftlint_model::RowRef;

    /// Code and number of places of each fault.
    type Seen = Vec<(&'static str, usize)>;

    fn seen(report: &Report, hints: bool) -> Vec<(Option<usize>, Seen)> {
        let fault = |f: &FindingGroup<'_>| (f.first.code.id(), 1 + f.others.len());
        sections(report, hints)
            .iter()
            .map(|s| {
                (s.clusters.first().copied().map(RowRef::position), s.faults.iter().map(fault).collect())
            })
            .collect()
    }

    #[test]
    fn errors_come_first_and_shared_faults_once() {
        let report = three_hosts();
        assert_eq!(seen(&report, false), [(Some(0), vec![("KL101", 1), ("KL304", 3)])]);
        assert_eq!(seen(&report, true), [(Some(0), vec![("KL101", 1), ("KL304", 3), ("KL607", 1)])]);
    }

    #[test]
    fn another_value_is_another_fault() {
        for change in [
            |d: &mut Diagnostic| d.message.push_str(" 9093"),
            |d: &mut Diagnostic| d.help = "Do something else.".into(),
            |d: &mut Diagnostic| d.primary.message = "9093".into(),
            |d: &mut Diagnostic| d.cluster = Some(ClusterRef::of(1)),
            // `data3` instead of `/tmp/data3`
            |d: &mut Diagnostic| d.primary.span.start += 5,
        ] {
            let mut report = three_hosts();
            let last = report.diagnostics.iter_mut().rfind(|d| d.code.id() == "KL304");
            change(last.unwrap());
            let sizes: Vec<usize> =
                sections(&report, false).iter().flat_map(|s| &s.faults).map(|f| f.others.len()).collect();
            assert_eq!(sizes, [0, 1, 0]);
        }
    }

    #[test]
    fn what_one_node_has_twice_is_two_faults() {
        let mut report = three_hosts();
        report.diagnostics.iter_mut().for_each(|d| d.nodes = vec!["host1/kafka".to_owned()]);
        let apart = vec![("KL101", 1), ("KL304", 1), ("KL304", 1), ("KL304", 1)];
        assert_eq!(seen(&report, false), [(Some(0), apart)]);
        report.diagnostics.iter_mut().for_each(|d| d.nodes.clear());
        assert_eq!(seen(&report, false), [(Some(0), vec![("KL101", 1), ("KL304", 3)])]);
    }

    #[test]
    fn clusters_with_errors_come_first() {
        let mut report = three_hosts();
        for d in &mut report.diagnostics {
            d.cluster = Some(ClusterRef::of(usize::from(d.severity == Severity::Error)));
            d.nodes.clear();
        }
        assert_eq!(seen(&report, false), [(Some(1), vec![("KL101", 1)]), (Some(0), vec![("KL304", 3)])]);
    }
}
