//! Finds what went wrong in a log, and the rules behind it.
//!
//! The known lines come from the pages of the rules, where they are in double backticks or in `text` blocks, and from `signs`.
//!
//! A healthy cluster also logs some trouble. That only counts if it goes on for five seconds or a finding fits, and never if the
//! node starts afterwards.

mod container_ids;
mod entries;
mod findings;
mod letters;
mod likelihood;
mod protocols;
mod ruled_out;
mod signs;
mod terms;
mod too_large;

use std::cmp::Reverse;
use std::collections::BTreeSet;

pub use crate::base::diagnostic::mask::message::LogMask;
use crate::base::diagnostic::{Code, Diagnostic, Severity};
use crate::base::report::Report;
pub use entries::without_colours;
use entries::{ContainerLog, LogLevel, seconds};
use findings::{FindingIndex, LogClue};
use kraftlint_reading::sort::{Groups, StableSort as _, distinct};
use letters::{LogMatch, PATTERNS};
pub use ruled_out::{OpenCauses, open_causes};
use signs::LogSignKind;
use too_large::LoggedRejection;
pub use too_large::{ConfiguredLimits, SizeAdvice, TooLarge};

/// What a healthy cluster logs too is a fault if it goes on for this many seconds.
const LASTING: u32 = 5;
/// If it comes again after this many, it begins anew.
const PAUSE: u32 = 60;

/// A line of a log that shows a fault.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KnownLine {
    /// Its number in the log, from 0.
    pub number: usize,
    /// The rules that may be behind it, by code; none if it is an error whose cause is not known.
    pub rules: Vec<Code>,
    /// Those of them that have a finding in the files, the most likely first.
    pub confirmed: Vec<Code>,
    /// What happens, in a sentence; may be empty.
    pub meaning: &'static str,
    /// True if the line does not say which of many causes it has.
    pub is_symptom: bool,
    /// True if the node has started since.
    pub is_over: bool,
}

/// The lines of `log` that show a fault, each kind once. First come those that the `findings` confirm, then causes before symptoms,
/// errors before warnings, and earlier ones before later ones. `None` if nothing is known about the text, not even that it is a log.
pub fn faults(log: &str, findings: &[Diagnostic]) -> Option<Vec<KnownLine>> {
    faults_among(log, FindingIndex::new(findings, None))
}

/// The same with the files of the findings, so that hosts, ports and paths are compared too.
pub fn faults_in(log: &str, report: &Report) -> Option<Vec<KnownLine>> {
    faults_among(log, FindingIndex::new(&report.diagnostics, Some(&report.sources)).with_verdicts(report))
}

/// The findings that confirm a `line` of `log`, the most likely first.
pub fn findings_behind<'r>(log: &str, line: &KnownLine, report: &'r Report) -> Vec<&'r Diagnostic> {
    let text = log.lines().nth(line.number).unwrap_or_default();
    findings::of_rules(&line.confirmed, text, &report.diagnostics, &report.sources)
}

fn faults_among(log: &str, findings: FindingIndex<'_>) -> Option<Vec<KnownLine>> {
    let containers = entries::containers(log);
    let levels = distinct(containers.iter().flat_map(|c| &c.entries).map(|entry| entry.level));
    let judge =
        Judge { findings, lines: log.lines().collect(), is_excerpt: !levels.contains(&LogLevel::Info) };
    let mut faults: Vec<Fault> = containers.iter().flat_map(|one| judge.faults(one)).collect();

    judge.drop_consequences(&mut faults);
    faults.order_by_key(|Fault { level, line, is_sure }| {
        let is_unknown = line.rules.is_empty();
        (
            line.is_over,
            !is_sure,
            line.is_symptom || is_unknown,
            line.confirmed.is_empty(),
            Reverse(*level),
            line.number,
        )
    });
    let (mut numbers, mut causes) = (BTreeSet::new(), BTreeSet::new());
    let mut lines: Vec<KnownLine> = faults.into_iter().map(|fault| fault.line).collect();
    lines.retain(|line| {
        let rules = if line.confirmed.is_empty() { &line.rules } else { &line.confirmed };
        numbers.insert(line.number) && causes.insert(distinct(rules.iter().copied()))
    });
    (!lines.is_empty() || !judge.is_excerpt).then_some(lines)
}

struct Judge<'j> {
    findings: FindingIndex<'j>,
    lines: Vec<&'j str>,
    /// True if the log has no ordinary lines: somebody has picked these, because they worry about them.
    is_excerpt: bool,
}

struct Fault {
    level: LogLevel,
    line: KnownLine,
    /// The files confirm it. A hint is only enough for a line that names its cause.
    is_sure: bool,
}

/// One place in a log with a known line.
struct Hit {
    entry: usize,
    line: usize,
    kind: LogSignKind,
    meaning: &'static str,
    misses_node: bool,
    /// The rules of the longest known line there.
    rules: BTreeSet<Code>,
    /// Those of the known lines that are a part of it, which say less.
    others: BTreeSet<Code>,
}

impl Judge<'_> {
    fn faults(&self, log: &ContainerLog) -> Vec<Fault> {
        let mut hits = hits(log);
        self.name_other_protocols(&mut hits);
        self.name_container_ids(&mut hits);
        self.drop_rules_of_other_side(&mut hits);

        let last = |kind| hits.iter().rfind(|hit| hit.kind == kind).map(|hit| hit.entry);
        let started = last(LogSignKind::Started);
        let stopping =
            last(LogSignKind::Stopping).filter(|stopping| Some(*stopping) > started).unwrap_or(usize::MAX);
        let level = |entry: usize| log.entries.get(entry).map_or(LogLevel::Info, |entry| entry.level);
        let is_over = |entry: usize| Some(entry) < started;

        let mut kinds = Groups::default();
        for hit in hits.iter().filter(|hit| !hit.rules.is_empty()) {
            if hit.kind == LogSignKind::Cause || !is_over(hit.entry) && hit.entry < stopping {
                kinds.add((hit.kind, &hit.rules, is_over(hit.entry)), hit);
            }
        }
        let mut explained = BTreeSet::new();
        let mut faults = Vec::new();
        for ((kind, _, is_over), all) in kinds {
            let Some(hit) = all.iter().min_by_key(|hit| Reverse(level(hit.entry))) else { continue };
            let level = level(hit.entry);
            let clue = LogClue {
                text: self.line(hit.line),
                kind,
                rules: &hit.rules,
                others: &hit.others,
                misses_node: hit.misses_node,
            };
            let suspects = self.findings.suspects(&clue);
            let is_sure =
                suspects.iter().any(|one| one.severity > Severity::Info || kind == LogSignKind::Cause);
            let confirmed = Vec::from_iter(suspects.iter().map(|one| one.rule));

            let is_fault = match kind {
                LogSignKind::Cause | LogSignKind::Symptom => true,
                LogSignKind::Passing => {
                    self.is_excerpt
                        || level == LogLevel::Error
                        || is_sure && (level > LogLevel::Info || log.entries.len() == 1)
                        || level > LogLevel::Info && lasts(log, &all)
                }
                LogSignKind::Vague if is_sure => level > LogLevel::Info,
                LogSignKind::Vague => !confirmed.is_empty() && (self.is_excerpt || level == LogLevel::Error),
                LogSignKind::Started | LogSignKind::Stopping => false,
            };
            if is_fault {
                explained.extend(all.iter().map(|hit| hit.entry));
                let rules = hit.rules.iter().chain(&confirmed).copied().collect::<BTreeSet<_>>();
                let (number, meaning, is_symptom) = (hit.line, hit.meaning, kind != LogSignKind::Cause);
                let rules = rules.into_iter().collect();
                let line = KnownLine { number, rules, confirmed, meaning, is_symptom, is_over };
                faults.push(Fault { level, line, is_sure });
            }
        }

        let mut entries = log.entries.iter().enumerate().take(stopping);
        let unknown = entries
            .find(|(i, entry)| entry.level == LogLevel::Error && !is_over(*i) && !explained.contains(i));
        if let Some((entry, _)) = unknown {
            faults.push(self.by_terms(log, entry, LogLevel::Error));
        } else if faults.is_empty() && self.is_excerpt && self.lines.len() == 1 {
            // People often copy a message without its level.
            let fault = self.by_terms(log, 0, level(0));
            if !fault.line.rules.is_empty() {
                faults.push(fault);
            }
        }
        faults
    }

    fn line(&self, number: usize) -> &str {
        self.lines.get(number).copied().unwrap_or_default()
    }

    /// An error that no rule knows may still name a setting, an address or a path that has a finding.
    fn by_terms(&self, log: &ContainerLog, entry: usize, level: LogLevel) -> Fault {
        let first = log.entries.get(entry).map_or(0, |entry| entry.line);
        let none = &BTreeSet::new();
        for number in log.lines_of(entry) {
            let text = self.line(number);
            // What else follows an error may be a list of all settings.
            if number != first && !text.contains("Exception: ") {
                continue;
            }
            let suspects = self.findings.suspects(&LogClue {
                text,
                kind: LogSignKind::Vague,
                rules: none,
                others: none,
                misses_node: false,
            });
            if suspects.is_empty() {
                continue;
            }

            let confirmed = Vec::from_iter(suspects.iter().map(|one| one.rule));
            let line = KnownLine {
                rules: distinct(confirmed.iter().copied()),
                confirmed,
                meaning: "kraftlint does not recognise this error, but has a finding about a setting, address or path in it.",
                is_symptom: true,
                ..KnownLine::unknown(number)
            };
            return Fault { level, line, is_sure: suspects.iter().any(|one| one.severity > Severity::Info) };
        }
        Fault { level, line: KnownLine::unknown(first), is_sure: false }
    }

    /// A cause explains the symptoms that the files do not, and a known error the unknown ones after it.
    fn drop_consequences(&self, faults: &mut Vec<Fault>) {
        let known = || faults.iter().filter(|fault| !fault.line.rules.is_empty() && !fault.line.is_over);
        let is_cause =
            |fault: &Fault| fault.is_sure || (!fault.line.is_symptom && fault.level > LogLevel::Info);
        let has_cause = !self.is_excerpt && known().any(is_cause);
        let errors = known().filter(|fault| fault.is_sure || fault.level == LogLevel::Error);
        let first = errors.map(|fault| fault.line.number).min().unwrap_or(usize::MAX);

        faults.retain(|Fault { line, is_sure, .. }| match line.rules.is_empty() {
            true => line.number < first,
            false => !has_cause || !line.is_symptom || *is_sure,
        });
    }

    /// If an unknown host is the id of a container, only the rules about advertised hosts remain likely.
    fn name_container_ids(&self, hits: &mut [Hit]) {
        for hit in hits.iter_mut().filter(|hit| hit.kind == LogSignKind::Passing) {
            if container_ids::names_container_id(self.line(hit.line)) {
                hit.others.append(&mut hit.rules);
                hit.rules = BTreeSet::from([Code::KL227, Code::KL228]);
                hit.meaning = container_ids::MEANING;
            }
        }
    }

    /// An error about a large message often shows whether the producer or a broker rejected it.
    fn drop_rules_of_other_side(&self, hits: &mut [Hit]) {
        for hit in hits.iter_mut().filter(|hit| hit.rules.contains(&Code::KL401)) {
            let Some(rejection) = LoggedRejection::at(&self.lines, hit.line) else { continue };
            hit.rules.retain(|rule| !rejection.rules_out(*rule));
            hit.others.retain(|rule| !rejection.rules_out(*rule));
        }
    }

    /// If a size is the start of HTTP or TLS, that replaces what its entry seems to say about sizes and protocols.
    fn name_other_protocols(&self, hits: &mut [Hit]) {
        let is_concerned = |hit: &Hit| hit.rules.contains(&Code::KL403) || hit.rules.contains(&Code::KL803);
        for entry in hits.chunk_by_mut(|one, next| one.entry == next.entry) {
            let lines = distinct(entry.iter().filter(|hit| is_concerned(hit)).map(|hit| hit.line));
            let with_sign = |line| Some((line, protocols::behind_size(self.line(line))?));
            let Some((line, sign)) = lines.into_iter().find_map(with_sign) else { continue };

            for hit in entry.iter_mut().filter(|hit| is_concerned(hit)) {
                (hit.line, hit.kind, hit.meaning) = (line, sign.kind, sign.meaning);
                hit.rules = sign.causes().into_iter().collect();
                hit.others.clear();
            }
        }
    }
}

fn hits(log: &ContainerLog) -> Vec<Hit> {
    let (mut hits, mut longest): (Vec<Hit>, _) = (Vec::new(), (0..0, 0));
    for LogMatch { range, same, pattern } in PATTERNS.find(log) {
        let enclosing = if range.end <= longest.0.end { hits.last_mut() } else { None };
        match enclosing {
            Some(hit) if (&range, same) == (&longest.0, longest.1) => {
                hit.rules.extend(&pattern.rules);
                hit.misses_node |= pattern.misses_node;
                if pattern.kind > hit.kind {
                    (hit.kind, hit.meaning) = (pattern.kind, pattern.meaning);
                }
            }
            Some(hit) => hit.others.extend(&pattern.rules),
            None => {
                hits.push(Hit {
                    entry: log.entry_at(range.start),
                    line: log.line_at(range.start),
                    kind: pattern.kind,
                    meaning: pattern.meaning,
                    misses_node: pattern.misses_node,
                    rules: pattern.rules.iter().copied().collect(),
                    others: BTreeSet::new(),
                });
                longest = (range, same);
            }
        }
    }
    hits
}

impl KnownLine {
    fn unknown(number: usize) -> KnownLine {
        KnownLine {
            number,
            rules: Vec::new(),
            confirmed: Vec::new(),
            meaning: "",
            is_symptom: false,
            is_over: false,
        }
    }
}

/// Do these lines go on for a while, and does the log not go on for longer without them?
fn lasts(log: &ContainerLog, hits: &[&Hit]) -> bool {
    let mut times: Vec<u32> = hits.iter().filter_map(|hit| log.entries.get(hit.entry)?.time).collect();
    times.dedup();
    let burst = times.chunk_by(|a, b| seconds(*a, *b) < PAUSE).next_back();
    match (burst, log.entries.iter().rev().find_map(|entry| entry.time)) {
        (Some([first, _, .., last]), Some(end)) => seconds(*first, *last) >= LASTING.max(seconds(*last, end)),
        (Some(_), _) => false,
        // A program that retries logs about once a second.
        (None, _) => hits.len() >= LASTING as usize,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::diagnostic::code::META;
    use kraftlint_reading::source::{FileId, Span};

    fn rules(log: &str) -> Vec<Code> {
        faults(log, &[]).unwrap_or_default().into_iter().flat_map(|line| line.rules).collect()
    }

    /// What is on top if the files have a finding of `rule`.
    fn first(log: &str, rule: Code) -> Option<KnownLine> {
        let finding = Diagnostic::new(rule, Span::new(FileId(0), 0..0), "").severity(Severity::Warning);
        faults(log, &[finding])?.into_iter().next()
    }

    /// A log with one line a second.
    fn timed(lines: &[&str]) -> String {
        lines.iter().enumerate().map(|(i, line)| format!("[2026-01-02 03:04:{i:02},000] {line}\n")).collect()
    }

    #[test]
    fn a_line_is_known_however_it_was_copied() {
        let lines = [
            "Unable to register broker 7 because the controller returned error DUPLICATE_BROKER_REGISTRATION",
            "kafka-1  | [2026-01-02 03:04:05,678] ERROR [BrokerLifecycleManager id=7] Unable to register broker 7 because the \
             controller returned error DUPLICATE_BROKER_REGISTRATION (kafka.server.BrokerLifecycleManager)",
            "\u{1b}[36mkafka-1  |\u{1b}[0m Unable to register \u{1b}[31mbroker\u{1b}[0m 7 because the controller returned error \
             DUPLICATE_BROKER_REGISTRATION",
            "kafka-1  | Unable to register broker 7 beca\nkafka-1  | use the controller returned error DUPLICATE_BROKER_REGISTRATION",
            "the controller returned error DUPLICATE_BROKER_REG",
        ];
        for line in lines {
            assert_eq!(rules(line), [Code::KL101, Code::KL608], "{line}");
        }
    }

    #[test]
    fn a_longer_line_says_more() {
        assert!(rules("UnknownHostException: kafka").len() > 1);
        assert_eq!(rules("INCONSISTENT_VOTER_SET"), [Code::KL116]);
        assert_eq!(rules("all is well here, and no error was found"), []);
    }

    #[test]
    fn the_end_of_a_line_decides() {
        let listeners = "Error creating broker listeners from 'OUTER://:9092'";
        let bind = "Socket server failed to bind to mq:9093";
        for (line, expected) in [
            (format!("{listeners}: No security protocol defined for listener OUTER"), &[Code::KL205][..]),
            (format!("{listeners}: Unable to parse OUTER to a broker endpoint"), &[Code::KL201]),
            (listeners.to_owned(), &[Code::KL201, Code::KL205]),
            (format!("{bind}: Address not available."), &[Code::KL246]),
            ("/etc/kafka/docker/configure: line 18: !1: unbound variable".to_owned(), &[Code::KL603]),
            ("./start.sh: line 4: PORT: unbound variable".to_owned(), &[]),
        ] {
            assert_eq!(rules(&line), expected, "{line}");
        }
        assert!(!rules(&format!("{bind}: Address already in use.")).contains(&Code::KL246));
    }

    #[test]
    fn only_a_broker_hands_out_the_id_of_a_container() {
        let line = |host: &str| format!("WARN Error connecting to node {host}:9092 (id: 1 rack: null)");
        assert_eq!(rules(&line("3f2a9c41d07e")), [Code::KL227, Code::KL228]);
        assert_eq!(rules("java.net.UnknownHostException: 3f2a9c41d07e"), [Code::KL227, Code::KL228]);
        assert_eq!(rules(&line("mq")), []);
        assert!(rules("java.net.UnknownHostException: mq").contains(&Code::KL801));
    }

    #[test]
    fn every_line_of_a_page_leads_to_its_rule() {
        let mut wrong = Vec::new();
        for (meta, line) in META.iter().flat_map(|meta| meta.log.iter().map(move |line| (meta, line))) {
            let log = entries::containers(&line.replace('…', " x1 "));
            let found = PATTERNS.find(log.first().unwrap());
            if !found.iter().any(|found| found.pattern.rules.contains(&meta.code)) {
                wrong.push(line);
            }
        }
        assert!(wrong.is_empty(), "{wrong:#?}");
    }

    #[test]
    fn a_common_exception_is_not_a_cause() {
        let line = "ERROR Error while accepting connection\njava.io.IOException: Too many open files";
        assert_eq!(first(line, Code::KL860), Some(KnownLine::unknown(0)));
        assert_eq!(rules("java.lang.NullPointerException"), []);
        assert_eq!(first("java.lang.NullPointerException", Code::KL322).unwrap().confirmed, [Code::KL322]);
    }

    #[test]
    fn the_files_choose_among_the_causes_of_a_symptom() {
        for (line, rule) in [
            ("TimeoutException: Timed out waiting for a node assignment. Call: listNodes", Code::KL221),
            ("Group coordinator lookup failed: COORDINATOR_NOT_AVAILABLE", Code::KL310),
            ("Error: Could not find or load main class \"-Xmx2g -Xms2g\"", Code::KL014),
            ("[At least one KafkaNodePool with the broker role and at least one replica", Code::KL632),
            ("kafka.errors.NoBrokersAvailable: NoBrokersAvailable", Code::KL801),
            (
                "%3|1767323045.678|FAIL|rdkafka#producer-1| Failed to resolve 'bus:9092': Name or service not known",
                Code::KL227,
            ),
            ("Caused by: javax.net.ssl.SSLHandshakeException: PKIX path building failed: x", Code::KL809),
        ] {
            assert!(rules(line).contains(&rule), "{line}");
            assert_eq!(first(line, rule).unwrap().confirmed, [rule], "{line}");
        }
    }

    #[test]
    fn what_passes_is_no_fault() {
        let waits = "WARN Connection to node 2 (b/10.0.0.2:9093) could not be established. Node may not be available.";
        let (begins, started) = ("INFO Starting", "INFO [KafkaRaftServer nodeId=1] Kafka Server started");
        let stops = "INFO Terminating process due to signal SIGTERM";
        let is_fault = |parts: &[&[&str]]| !rules(&timed(&parts.concat())).is_empty();
        assert!(is_fault(&[&[begins], &[waits; 9]]));
        assert!(is_fault(&[&[started], &[waits; 9]]));
        assert!(!is_fault(&[&[begins], &[waits; 9], &[started]]));
        assert!(!is_fault(&[&[started], &[waits; 3]]));
        assert!(!is_fault(&[&[started], &[waits; 9], &["INFO Rolled a segment"; 20]]));
        assert!(!is_fault(&[&[started, stops], &[waits; 9]]));
        let two_files = timed(&[&[begins][..], &[waits; 9]].concat()) + &timed(&[begins, started]);
        assert!(!rules(&two_files).is_empty());
    }

    #[test]
    fn errors_come_first_and_what_is_over_last() {
        let lines = [
            "ERROR Unexpected error INCONSISTENT_VOTER_SET in VOTE response",
            "INFO Kafka Server started",
            "INFO Principal = User:ann is Denied operation = READ",
            "ERROR Unexpected error INCONSISTENT_CLUSTER_ID in FETCH response",
            "ERROR Exiting Kafka due to fatal exception",
        ];
        let numbers: Vec<usize> =
            faults(&timed(&lines), &[]).unwrap().iter().map(|line| line.number).collect();
        assert_eq!(numbers, [3, 2, 0]);
    }
}
