//! Findings with their source lines, for people: what stops a cluster first, a fault that several nodes share once.

mod likeness;
pub(super) mod sections;
mod snippet;

use std::fmt::Display;
use std::io;

use super::summary::noun;
use super::wrap::{numbered, width, wrap};
use super::{BOLD, Options, RESET, Views, count, paint, plain};
use engine::diagnostic::{Code, Diagnostic, HelpPart};
use engine::report::Report;
use engine::rules::join_names;
use reading::hash::HashMap;
use reading::sort::Order as _;
use reading::source::FileId;
use sections::{Fault, Section, sections};
use snippet::Pen;

/// Findings of one rule in one file that are shown; more would not be read. The others are counted.
const MOST_FINDINGS: usize = 200;
/// Other places of a finding that are listed.
const MOST_PLACES: usize = 50;
/// Longer names of nodes do not push the places of the others to the right.
const WIDEST_NAME: usize = 40;
/// Narrower screens are treated as this one.
pub(super) const NARROWEST: usize = 40;

pub(super) fn write(report: &Report, options: &Options, out: &mut dyn io::Write) -> io::Result<()> {
    let views = Views::new(&report.sources);
    let page = Page::new(&views, options);
    let sections = sections(report, options.hints);
    let mut shown: HashMap<(Code, FileId), usize> = HashMap::default();
    let mut is_first = true;
    for section in &sections {
        if sections.len() > 1 {
            let gap = if std::mem::take(&mut is_first) { "" } else { "\n" };
            let (on, off) = page.bold();
            writeln!(out, "{gap}{on}=== {} ==={off}", heading(section, report))?;
        }
        for fault in &section.faults {
            let n = shown.entry((fault.first.code, fault.first.primary.span.file)).or_insert(0);
            *n += 1;
            if *n > MOST_FINDINGS {
                continue;
            }
            if !std::mem::take(&mut is_first) {
                writeln!(out)?;
            }
            page.fault(fault, out)?;
        }
    }
    let mut left_out: Vec<_> = shown.into_iter().filter(|(_, n)| *n > MOST_FINDINGS).collect();
    left_out.order_by_key(|((code, file), _)| (*file, *code));
    for ((code, file), n) in left_out {
        let (more, name) = (count(n - MOST_FINDINGS, "more finding"), plain(report.sources.name(file)));
        writeln!(out, "\n{name}: {more} of {} {}; `--format concise` lists all", code.id(), code.name())?;
    }
    Ok(())
}

/// What the findings of `section` are about, where there are several sections.
fn heading(section: &Section<'_>, report: &Report) -> String {
    let clusters = Vec::from_iter(section.clusters.iter().filter_map(|at| report.clusters.get(*at)));
    let with_nodes = clusters.iter().filter(|cluster| !cluster.nodes.is_empty());
    match Vec::from_iter(with_nodes.map(|cluster| plain(&cluster.name))).as_slice() {
        [] if clusters.is_empty() => "other files".to_owned(),
        [] => "clients of clusters that are not here".to_owned(),
        [one] => format!("cluster {one}"),
        several => format!("clusters {}", join_names(several)),
    }
}

/// What all findings of an output share.
pub(super) struct Page<'v, 'r> {
    views: &'v Views<'r>,
    pen: Pen<'v, 'r>,
    width: usize,
    color: bool,
}

impl<'v, 'r> Page<'v, 'r> {
    pub(super) fn new(views: &'v Views<'r>, options: &Options) -> Page<'v, 'r> {
        let width = options.width.max(NARROWEST);
        Page { views, pen: Pen::new(views, options, width), width, color: options.color }
    }

    fn bold(&self) -> (&'static str, &'static str) {
        if self.color { (BOLD, RESET) } else { ("", "") }
    }

    pub(super) fn fault(&self, fault: &Fault<'_>, out: &mut dyn io::Write) -> io::Result<()> {
        self.header(fault.first, out)?;
        out.write_all(self.pen.draw(fault.first).as_bytes())?;
        let without_line =
            fault.first.labels().filter(|(label, _)| self.views.sources.is_whole_file(label.span));
        let seen: Vec<String> = without_line.map(|(label, _)| self.views.seen(label)).collect();
        self.beside("file", seen.iter().flat_map(|line| wrap(line, self.width - 8)), out)?;
        self.others(fault, out)?;
        self.beside("help", self.help(fault).iter(), out)
    }

    fn help(&self, fault: &Fault<'_>) -> Vec<String> {
        let width = self.width - 8;
        let mut shown = Vec::new();
        for part in fault.help() {
            match part {
                // They are not wrapped, so that they can be copied.
                HelpPart::Lines(lines) => shown.extend(lines.iter().map(|line| format!("  {line}"))),
                HelpPart::Steps(steps) => {
                    shown.extend(
                        steps.iter().zip(1..).flat_map(|(step, number)| numbered(number, step, width)),
                    );
                }
                prose => shown.extend(wrap(&HelpPart::join(&[prose]), width).map(String::from)),
            }
        }
        shown
    }

    fn header(&self, d: &Diagnostic, out: &mut dyn io::Write) -> io::Result<()> {
        let (on, (bold, off)) = (if self.color { paint(d.severity) } else { "" }, self.bold());
        let (severity, id, name) = (noun(d.severity), d.code.id(), d.rule_name());
        let text = format!("{on}{severity}[{id}]{off} {bold}{name}:{off} {}", plain(&d.message));
        for (i, line) in wrap(&text, self.width - 2).enumerate() {
            writeln!(out, "{}{line}", if i == 0 { "" } else { "  " })?;
        }
        Ok(())
    }

    /// The other nodes that have the same fault, each with its place, and the value there if it is another one.
    fn others(&self, fault: &Fault<'_>, out: &mut dyn io::Write) -> io::Result<()> {
        let nodes = |d: &Diagnostic| match d.nodes.as_slice() {
            [] => String::new(),
            [one] => plain(one).into_owned(),
            [one, rest @ ..] => plain(&format!("{one} and {} more", rest.len())).into_owned(),
        };
        let shown = fault.others.iter().take(MOST_PLACES).map(|d| (nodes(d), *d));
        let shown: Vec<(String, &Diagnostic)> = shown.collect();
        let column =
            shown.iter().map(|(name, _)| width(name)).filter(|n| *n <= WIDEST_NAME).max().unwrap_or(0);
        let value = self.pen.value(fault.first);
        let mut lines: Vec<String> = Vec::new();
        for (name, d) in shown {
            let gap = if name.is_empty() && column == 0 { 0 } else { 2 };
            let pad = " ".repeat(column.saturating_sub(width(&name)) + gap);
            let mut line = format!("{name}{pad}{}", self.views.place(d.primary.span));
            let other =
                self.pen.value(d).filter(|other| Some(other) != value.as_ref() && !name.ends_with(other));
            if let Some(other) = other.filter(|other| width(&line) + width(other) + 10 <= self.width) {
                line.push_str("  ");
                line.push_str(&other);
            }
            lines.push(line);
        }
        let drawn = super::drawn_labels(fault.first).take(snippet::MOST_LABELS).count();
        let more = fault.others.len() - lines.len() + fault.first.labels().count() - drawn;
        if more > 0 {
            lines.push(format!("{}; `--format concise` lists all", count(more, "more place")));
        }
        self.beside("also", lines.iter(), out)
    }

    /// Lines beside a word that says what they are.
    fn beside(
        &self,
        word: &str,
        lines: impl Iterator<Item = impl Display>,
        out: &mut dyn io::Write,
    ) -> io::Result<()> {
        let (on, off) = self.bold();
        for (i, line) in lines.enumerate() {
            if i == 0 {
                writeln!(out, "  {on}{word}{off}: {line}")?;
            } else {
                writeln!(out, "        {line}")?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::Format;
    use super::super::tests::{render, three_hosts, two_hosts};
    use super::*;
    use engine::cluster::{ClusterRef, Ref};

    #[test]
    fn places_beyond_the_limit_are_counted() {
        let mut report = two_hosts();
        let file = report.sources.add("many.properties", "a=1\n".repeat(600));
        let places = (0..600).map(|line| reading::source::Span::new(file, 4 * line..4 * line + 1));
        let finding =
            places.fold(report.diagnostics.remove(0), |finding, place| finding.related(place, "here"));
        report.diagnostics.push(finding);
        assert!(render(&report, Format::Full).contains("102 more places; `--format concise` lists all"));
    }

    #[test]
    fn several_files_in_one_finding() {
        let expected = "\
error[KL101] duplicate-node-id: kafka-1 and kafka-2 both have node.id 1
   --[host1/compose.yml:4:22]
 3 |     environment:
 4 |       KAFKA_NODE_ID: 1
   :                      ^
   :                      `-- kafka-1
   `----
   --[host2/server.properties:2:9]
 2 | node.id=1
   :         ^
   :         `-- kafka-2
   `----
  help: Give each node an id of its own.
";
        assert_eq!(render(&two_hosts(), Format::Full), expected);
    }

    #[test]
    fn a_shared_fault_is_shown_once_with_each_place() {
        let expected = "\
error[KL101] duplicate-node-id: an error
   --[host3/server.properties:2:9]
 2 | node.id=3
   :         ^
 3 | log.dirs=/tmp/data3
   `----

warning[KL304] volume-misses-log-dirs: host1/kafka (id 1) keeps its data in a
  folder that is lost
   --[host1/server.properties:3:10]
 2 | node.id=1
 3 | log.dirs=/tmp/data1
   :          ^^^^^^^^^^
   :               `-- not on a volume
   `----
  also: host2/kafka  host2/server.properties:3:10  /tmp/data2
        host3/kafka  host3/server.properties:3:10  /tmp/data3
  help: Data is lost with the container. Mount a volume there.
";
        let mut report = three_hosts();
        let shown = |report: &Report, hints| {
            let mut out = Vec::new();
            write(report, &Options { width: 80, hints, ..Options::default() }, &mut out).unwrap();
            String::from_utf8(out).unwrap()
        };
        assert_eq!(shown(&report, false), expected);
        let with_hints = shown(&report, true);
        assert!(with_hints.starts_with(expected) && with_hints.contains("\n\nhint[KL607]"), "{with_hints}");
        // Several clusters have headings.
        report
            .diagnostics
            .iter_mut()
            .filter(|d| d.code == Code::KL101)
            .for_each(|d| d.cluster = Some(ClusterRef::of(7)));
        assert!(shown(&report, false).contains("\n\n=== cluster hosts ===\n\nwarning"));
    }

    #[test]
    fn lines_fit_the_screen_and_words_stay_whole() {
        let long = "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP_IS_LONGER_THAN_THAT";
        for width in [40, 100] {
            let mut report = three_hosts();
            for d in &mut report.diagnostics {
                d.message = format!("{long} 漢字漢字 漢字漢字 is 値値値値値値値値 on {}", d.message);
                d.help = format!("漢字漢字漢字 {long} {}", "ab cde ".repeat(30)).into();
                d.primary.message = "漢字漢字 a label of several words 漢字".into();
            }
            let mut out = Vec::new();
            write(&report, &Options { width, ..Options::default() }, &mut out).unwrap();
            let out = String::from_utf8(out).unwrap();
            assert_eq!(out.matches(long).count(), 6, "{out}");
            for line in out.lines().filter(|l| !l.contains(long) && !l.contains(".properties:")) {
                assert!(super::width(line) <= width, "{width}: {line}");
            }
            assert!(width < 100 || out.lines().all(|l| super::width(l) <= width), "{out}");
        }
    }
}
