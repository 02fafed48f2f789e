//! GitLab's Code Quality report: a JSON array with one object per finding (docs.gitlab.com, "Code Quality",
//! "Code Quality report format").
//!
//! An object has only one place, so the others are in the description. Paths are relative to the top of the
//! repository, wherever kraftlint was started and however PATH was written, because GitLab only links those.

use std::borrow::Cow;
use std::io;

use serde::Serialize;

use super::{Options, Views, plain, text};
use kraftlint_checks::diagnostic::{Diagnostic, Severity, real_name};
use kraftlint_checks::report::Report;

#[derive(Serialize)]
struct Issue<'a> {
    description: String,
    check_name: &'a str,
    fingerprint: String,
    severity: &'static str,
    location: Location<'a>,
}

#[derive(Serialize)]
struct Location<'a> {
    path: Cow<'a, str>,
    lines: Lines,
}

#[derive(Serialize)]
struct Lines {
    begin: usize,
}

pub(super) fn write(report: &Report, options: &Options, out: &mut dyn io::Write) -> io::Result<()> {
    let views = Views::new(&report.sources);
    let issues: Vec<Issue<'_>> =
        report.diagnostics.iter().map(|d| issue(d, report, options, &views)).collect();
    text::json(&issues, true, out)
}

fn issue<'a>(d: &'a Diagnostic, report: &'a Report, options: &Options, views: &Views<'_>) -> Issue<'a> {
    let path = real_name(report.sources.file(d.primary.span.file));
    Issue {
        description: format!("{}: {}{}", d.rule(), plain(&d.message), views.also(d)),
        check_name: d.rule_name(),
        fingerprint: format!("{:016x}", d.fingerprint),
        severity: match d.severity {
            Severity::Error => "critical",
            Severity::Warning => "minor",
            Severity::Info => "info",
        },
        location: Location {
            path: options.repository.as_ref().map_or(path.into(), |top| top.path(path)),
            lines: Lines { begin: views.position(d.primary.span).0 },
        },
    }
}

#[cfg(test)]
mod tests {
    use super::super::Format;
    use super::super::tests::{render, two_hosts};

    #[test]
    fn one_object_a_finding() {
        let issues: serde_json::Value = serde_json::from_str(&render(&two_hosts(), Format::Gitlab)).unwrap();
        assert_eq!(
            issues[0]["location"],
            serde_json::json!({ "path": "host1/compose.yml", "lines": { "begin": 4 } })
        );
        assert_eq!(
            issues[0]["description"],
            "KL101: kafka-1 and kafka-2 both have node.id 1 (also host2/server.properties:2:9)"
        );
        assert_eq!(issues.as_array().map(Vec::len), Some(1));
    }
}
