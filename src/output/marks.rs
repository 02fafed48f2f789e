//! Which errors and warnings concern a node or an address, for `show` and the picture.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::fmt;

use kraftlint_checks::diagnostic::{Code, Diagnostic, Severity};
use kraftlint_checks::report::{Client, Cluster, Node, Report};
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, Sources, Span};

const BROKER_LIMIT: &str = "message.max.bytes";

/// The errors and warnings of a report, by node and by place.
pub(super) struct FindingMarks<'r> {
    sources: &'r Sources,
    nodes: HashMap<&'r str, Vec<&'r Diagnostic>>,
    /// By broker, the findings that compare a client with a size limit that it has.
    limits: HashMap<&'r str, Vec<&'r Diagnostic>>,
    places: HashMap<FileId, Vec<(Span, &'r Diagnostic)>>,
    /// How many nodes and clients each file configures.
    readers: HashMap<&'r str, usize>,
}

/// The rules of some findings, errors first. Never empty.
#[derive(Clone)]
pub(super) struct FindingMark(BTreeSet<(Reverse<Severity>, Code)>);

impl<'r> FindingMarks<'r> {
    pub(super) fn new(report: &'r Report) -> FindingMarks<'r> {
        let mut marks = FindingMarks {
            sources: &report.sources,
            nodes: HashMap::default(),
            limits: HashMap::default(),
            places: HashMap::default(),
            readers: HashMap::default(),
        };
        let clients = report.clusters.iter().flat_map(|cluster| &cluster.clients);
        for file in
            report.nodes().flat_map(|node| &node.files).chain(clients.flat_map(|client| &client.files))
        {
            *marks.readers.entry(file).or_default() += 1;
        }
        for finding in report.diagnostics.iter().filter(|d| d.severity > Severity::Info) {
            for node in finding.at_fault() {
                marks.nodes.entry(node).or_default().push(finding);
            }
            for (label, _) in finding.labels() {
                marks.places.entry(label.span.file).or_default().push((label.span, finding));
            }
        }
        for cluster in &report.clusters {
            marks.share_limits(cluster);
        }
        marks
    }

    /// A finding about a client's message size names one broker, which stands for all with the same limits.
    fn share_limits(&mut self, cluster: &'r Cluster) {
        for named in &cluster.nodes {
            let own = self.nodes.get(named.name.as_str()).into_iter().flatten().copied();
            let findings = Vec::from_iter(own.filter(|finding| is_about_size_of_client(finding)));
            // A report without settings does not show which brokers are alike.
            if findings.is_empty() || named.settings.is_empty() {
                continue;
            }

            let limits = size_limits(named);
            for broker in
                cluster.nodes.iter().filter(|node| may_be_broker(node) && size_limits(node) == limits)
            {
                self.limits.entry(&broker.name).or_default().extend(&findings);
            }
        }
    }

    /// The findings for which this node is at fault.
    pub(super) fn of_node(&self, name: &str) -> Option<FindingMark> {
        FindingMark::of(self.nodes.get(name).into_iter().chain(self.limits.get(name)).flatten().copied())
    }

    /// The findings that call a value of this node wrong. Without a `place`, the value is missing or in no file.
    pub(super) fn of_value(&self, node: &str, key: &str, place: Option<Span>) -> Option<FindingMark> {
        let place = place.map(|place| self.sources.origin(place));
        let is_about_it = |finding: &&Diagnostic| {
            let Some(place) = place else { return finding.keys.first().is_some_and(|own| own == key) };
            let marked = finding.primary.span;
            let is_in_line = |span| self.sources.line(span) == self.sources.line(place);
            // The first label may be on another node, or on the line that picks the file.
            let has_other_label = || {
                (finding.at_fault().next() != Some(node) || finding.is_marked_elsewhere(place))
                    && finding.labels().any(|(label, _)| is_in_line(label.span))
            };

            marked.contains(place)
                || place.contains(marked)
                || finding.keys.iter().any(|own| own == key) && (is_in_line(marked) || has_other_label())
        };
        FindingMark::of(self.nodes.get(node)?.iter().copied().filter(is_about_it))
    }

    /// The findings about the addresses of a client, and about its settings in files that are only its own.
    pub(super) fn of_client(&self, client: &Client) -> Option<FindingMark> {
        let own = client.files.iter().filter(|file| self.readers.get(file.as_str()) == Some(&1));
        let labels = own.filter_map(|file| self.places.get(&self.sources.find(file)?)).flatten();
        let settings = labels.filter(|(_, finding)| is_about_client(finding)).map(|(span, _)| *span);
        self.at(client.connections.iter().map(|connection| connection.span).chain(settings))
    }

    /// The findings that point to one of these places.
    pub(super) fn at(&self, places: impl IntoIterator<Item = Span>) -> Option<FindingMark> {
        let there = places.into_iter().map(|place| self.sources.origin(place)).flat_map(|place| {
            let all = self.places.get(&place.file).into_iter().flatten();
            all.filter(move |(span, _)| span.start < place.end && place.start < span.end)
        });
        FindingMark::of(there.map(|(_, finding)| *finding))
    }
}

fn is_about_client(finding: &Diagnostic) -> bool {
    let Some(key) = finding.keys.first() else { return false };
    [ConfigScope::Producer, ConfigScope::Consumer]
        .into_iter()
        .any(|scope| !catalog::defs(scope, key).is_empty())
}

fn is_about_size_of_client(finding: &Diagnostic) -> bool {
    finding.keys.iter().any(|key| key == BROKER_LIMIT) && is_about_client(finding)
}

/// With the keys of topics and producers, which people set on a broker by mistake.
fn size_limits(node: &Node) -> [Option<&str>; 3] {
    [BROKER_LIMIT, "max.message.bytes", "max.request.size"].map(|key| {
        let setting = node.settings.iter().find(|setting| setting.key == key)?;
        Some(setting.value.as_str())
    })
}

fn may_be_broker(node: &Node) -> bool {
    !matches!(node.roles.as_deref(), Some([only]) if only == "controller")
}

impl FindingMark {
    fn of<'d>(findings: impl Iterator<Item = &'d Diagnostic>) -> Option<FindingMark> {
        FindingMark::new(findings.map(|finding| (Reverse(finding.severity), finding.code)).collect())
    }

    fn new(rules: BTreeSet<(Reverse<Severity>, Code)>) -> Option<FindingMark> {
        (!rules.is_empty()).then_some(FindingMark(rules))
    }

    /// That of the worst finding.
    pub(super) fn severity(&self) -> Severity {
        self.0.first().map_or(Severity::Info, |(severity, _)| severity.0)
    }

    pub(super) fn codes(&self) -> Vec<&'static str> {
        let mut seen = HashSet::default();
        self.0.iter().filter(|(_, code)| seen.insert(*code)).map(|(_, code)| code.id()).collect()
    }

    /// What both have.
    pub(super) fn and(&self, other: &FindingMark) -> Option<FindingMark> {
        FindingMark::new(&self.0 & &other.0)
    }

    /// What only this one has.
    pub(super) fn without(&self, other: &FindingMark) -> Option<FindingMark> {
        FindingMark::new(&self.0 - &other.0)
    }
}

impl fmt::Display for FindingMark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.codes().join(", "))
    }
}
