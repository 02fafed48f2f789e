//! JUnit report for the test pages of Jenkins, GitLab and others: a suite for each file, a test for each
//! finding.
//!
//! It follows the schema of Jenkins' xunit plugin (`junit-10.xsd`), which rejects unknown attributes. Tests
//! therefore have no `file` or `line`; both are in their text. Errors and warnings are failures. An info must
//! not fail a build, but no one opens a passed test, so it is a skipped one: the only kind that does not fail
//! and still shows its text. A file without findings is a passed test, which shows how much was checked. There
//! are no times, so the same input gives the same bytes.

use kraftlint_reading::hash::HashMap;
use std::collections::BTreeSet;
use std::io;

use super::xml::escape;
use super::{Views, plain};
use kraftlint_checks::diagnostic::{Diagnostic, Severity};
use kraftlint_checks::report::Report;

pub(super) fn write(report: &Report, out: &mut dyn io::Write) -> io::Result<()> {
    let views = Views::new(&report.sources);
    let clean = clean(report);
    let skipped = report.count(Severity::Info);
    let failures = report.diagnostics.len() - skipped;
    let nothing = report.diagnostics.is_empty() && clean.is_empty();
    let tests = report.diagnostics.len() + clean.len() + usize::from(nothing);
    writeln!(out, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>")?;
    writeln!(out, "<testsuites name=\"kraftlint\" tests=\"{tests}\" failures=\"{failures}\" errors=\"0\">")?;
    for findings in report.diagnostics.chunk_by(|a, b| a.primary.span.file == b.primary.span.file) {
        let Some(first) = findings.first() else { continue };
        let skipped = findings.iter().filter(|d| d.severity == Severity::Info).count();
        let name = views.name(first.primary.span);
        suite(&name, findings.len(), findings.len() - skipped, skipped, out)?;
        let mut told = HashMap::default();
        for d in findings {
            test(d, &name, &mut told, &views, out)?;
        }
        writeln!(out, "  </testsuite>")?;
    }
    for name in clean {
        let name = plain(name);
        suite(&name, 1, 0, 0, out)?;
        writeln!(out, "    <testcase name=\"no findings\" classname=\"{}\"/>", escape(&class(&name)))?;
        writeln!(out, "  </testsuite>")?;
    }
    if nothing {
        // Jenkins treats a report without tests as broken.
        suite("kraftlint", 1, 0, 1, out)?;
        writeln!(out, "    <testcase name=\"Kafka configuration\" classname=\"kraftlint\">")?;
        writeln!(out, "      <skipped message=\"none found\"/>")?;
        writeln!(out, "    </testcase>\n  </testsuite>")?;
    }
    writeln!(out, "</testsuites>")
}

/// The files that were read and have no findings.
fn clean(report: &Report) -> BTreeSet<&str> {
    let labels = report.diagnostics.iter().flat_map(Diagnostic::labels);
    let mut mentioned = BTreeSet::new();
    mentioned.extend(labels.map(|(l, _)| report.sources.name(l.span.file)));
    let used = report.files.iter().filter(|f| f.is_used).map(|f| f.path.as_str());
    used.filter(|path| !mentioned.contains(path)).collect()
}

/// A file as the class of its tests. For Jenkins, everything before the last dot is a package, which it shows
/// separately: `yml` would be the class. The suite has the real name.
fn class(file: &str) -> String {
    file.replace('.', "_")
}

fn suite(
    name: &str,
    tests: usize,
    failures: usize,
    skipped: usize,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let name = escape(name);
    writeln!(
        out,
        "  <testsuite name=\"{name}\" tests=\"{tests}\" failures=\"{failures}\" errors=\"0\" skipped=\"{skipped}\">"
    )
}

/// `told` counts the names, because GitLab only shows one of several tests with the same name.
fn test(
    d: &Diagnostic,
    file: &str,
    told: &mut HashMap<String, usize>,
    views: &Views<'_>,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let message = plain(&d.message);
    // Lists only show the name. It has no line number, so the test stays the same when lines move.
    let mut name = format!("{} {}: {message}", d.code.id(), d.rule_name());
    let n = told.entry(name.clone()).or_insert(0);
    *n += 1;
    if *n > 1 {
        name.push_str(&format!(" ({n})"));
    }
    writeln!(out, "    <testcase name=\"{}\" classname=\"{}\">", escape(&name), escape(&class(file)))?;
    let kind = if d.severity == Severity::Info { "skipped" } else { "failure" };
    let severity = d.severity.name();
    write!(out, "      <{kind} type=\"{severity}\" message=\"{}\">", escape(&message))?;
    for (label, _) in d.labels() {
        writeln!(out, "{}", escape(&views.seen(label)))?;
    }
    if !d.help.is_empty() {
        writeln!(out, "{}", escape(&plain(&d.help)))?;
    }
    writeln!(out, "More: kraftlint explain {}</{kind}>\n    </testcase>", d.code.id())
}

#[cfg(test)]
mod tests {
    use super::super::Format;
    use super::super::tests::{render, two_hosts};
    use super::*;
    use kraftlint_model::files::note::FileNote;

    fn read(path: &str) -> FileNote {
        FileNote { path: path.to_owned(), is_used: true, description: "server properties".to_owned() }
    }

    #[test]
    fn a_failure_names_every_place() {
        let mut report = two_hosts();
        report.files = ["host1/compose.yml", "host2/server.properties", "a&b"].map(read).into();
        assert_eq!(
            render(&report, Format::Junit),
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
             <testsuites name=\"kraftlint\" tests=\"2\" failures=\"1\" errors=\"0\">\n  \
             <testsuite name=\"host1/compose.yml\" tests=\"1\" failures=\"1\" errors=\"0\" skipped=\"0\">\n    \
             <testcase name=\"KL101 duplicate-node-id: kafka-1 and kafka-2 both have node.id 1\" classname=\"host1/compose_yml\">\n      \
             <failure type=\"error\" message=\"kafka-1 and kafka-2 both have node.id 1\">\
             host1/compose.yml:4:22: kafka-1\nhost2/server.properties:2:9: kafka-2\nGive each node an id of its own.\n\
             More: kraftlint explain KL101</failure>\n    \
             </testcase>\n  </testsuite>\n  \
             <testsuite name=\"a&amp;b\" tests=\"1\" failures=\"0\" errors=\"0\" skipped=\"0\">\n    \
             <testcase name=\"no findings\" classname=\"a&amp;b\"/>\n  </testsuite>\n</testsuites>\n"
        );
    }

    #[test]
    fn no_two_tests_have_one_name() {
        let mut report = two_hosts();
        let mut again = report.diagnostics.first().cloned().unwrap();
        again.severity = Severity::Info;
        report.diagnostics.push(again);
        let text = render(&report, Format::Junit);
        assert!(text.contains("both have node.id 1 (2)\" classname"), "{text}");
        assert!(text.contains("tests=\"2\" failures=\"1\" errors=\"0\" skipped=\"1\""), "{text}");
        assert!(text.contains("<skipped type=\"info\""), "{text}");
    }

    #[test]
    fn nothing_to_check_is_told() {
        let text = render(&Report::default(), Format::Junit);
        assert!(text.contains("tests=\"1\" failures=\"0\"") && text.contains("none found"), "{text}");
    }
}
