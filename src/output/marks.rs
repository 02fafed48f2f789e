//! Which errors and warnings concern a node or an address, for `show` and the picture.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::fmt;

use engine::diagnostic::{Code, Diagnostic, Severity};
use engine::report::Report;
use reading::hash::HashMap;
use reading::source::{FileId, Sources, Span};

/// The errors and warnings of a report, by node and by place.
pub(super) struct Marks<'r> {
    sources: &'r Sources,
    nodes: HashMap<&'r str, Vec<&'r Diagnostic>>,
    places: HashMap<FileId, Vec<(Span, &'r Diagnostic)>>,
}

/// The rules of some findings, errors first. Never empty.
#[derive(Clone)]
pub(super) struct Mark(BTreeSet<(Reverse<Severity>, Code)>);

impl<'r> Marks<'r> {
    pub(super) fn new(report: &'r Report) -> Marks<'r> {
        let mut marks =
            Marks { sources: &report.sources, nodes: HashMap::default(), places: HashMap::default() };
        for finding in report.diagnostics.iter().filter(|d| d.severity > Severity::Info) {
            for node in finding.at_fault() {
                marks.nodes.entry(node).or_default().push(finding);
            }
            for (label, _) in finding.labels() {
                marks.places.entry(label.span.file).or_default().push((label.span, finding));
            }
        }
        marks
    }

    /// The findings for which this node is at fault.
    pub(super) fn of_node(&self, name: &str) -> Option<Mark> {
        Mark::of(self.nodes.get(name)?.iter().copied())
    }

    /// The findings that point to one of these places.
    pub(super) fn at(&self, places: impl IntoIterator<Item = Span>) -> Option<Mark> {
        let there = places.into_iter().map(|place| self.sources.origin(place)).flat_map(|place| {
            let all = self.places.get(&place.file).into_iter().flatten();
            all.filter(move |(span, _)| span.start < place.end && place.start < span.end)
        });
        Mark::of(there.map(|(_, finding)| *finding))
    }
}

impl Mark {
    fn of<'d>(findings: impl Iterator<Item = &'d Diagnostic>) -> Option<Mark> {
        Mark::new(findings.map(|finding| (Reverse(finding.severity), finding.code)).collect())
    }

    fn new(rules: BTreeSet<(Reverse<Severity>, Code)>) -> Option<Mark> {
        (!rules.is_empty()).then_some(Mark(rules))
    }

    /// That of the worst finding.
    pub(super) fn severity(&self) -> Severity {
        self.0.first().map_or(Severity::Info, |(severity, _)| severity.0)
    }

    pub(super) fn codes(&self) -> Vec<&'static str> {
        let mut seen = BTreeSet::new();
        self.0.iter().filter(|(_, code)| seen.insert(*code)).map(|(_, code)| code.id()).collect()
    }

    /// What both have.
    pub(super) fn and(&self, other: &Mark) -> Option<Mark> {
        Mark::new(&self.0 & &other.0)
    }

    /// What only this one has.
    pub(super) fn without(&self, other: &Mark) -> Option<Mark> {
        Mark::new(&self.0 - &other.0)
    }
}

impl fmt::Display for Mark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.codes().join(", "))
    }
}
