//! What the rules' pages say about the lines of a log, and where the files have what they describe: the text of `kraftlint explain LINE`.

use std::io;

use super::text::{Audience, tamed};
use super::wrap::wrap;
use super::{BOLD, DIM, Options, RESET, Views, concise, plain};
use engine::diagnostic::{Diagnostic, mask};
use engine::report::Report;
use engine::rules::log::KnownLine;

/// A long log has more lines than anybody wants to read about.
const MOST_LINES: usize = 5;

/// Writes about the `known` lines of `log`, first about those that the findings of `report` explain.
///
/// # Errors
/// If writing to `out` fails.
pub fn write(
    log: &str,
    known: &[KnownLine],
    report: &Report,
    options: &Options,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let mut known: Vec<&KnownLine> = known.iter().collect();
    known.sort_by_key(|line| found(report, line).next().is_none());
    tamed(Audience::People, out, |out| {
        for (i, line) in known.iter().take(MOST_LINES).enumerate() {
            if i > 0 {
                writeln!(out)?;
            }
            about(log, line, report, options, out)?;
        }
        match known.len().saturating_sub(MOST_LINES) {
            0 => Ok(()),
            1 => writeln!(out, "\n1 more line is known."),
            more => writeln!(out, "\n{more} more lines are known."),
        }
    })
}

/// The findings that explain a line.
fn found<'r>(report: &'r Report, line: &'r KnownLine) -> impl Iterator<Item = &'r Diagnostic> {
    report.diagnostics.iter().filter(|d| line.rules.contains(&d.code))
}

fn about(
    log: &str,
    line: &KnownLine,
    report: &Report,
    options: &Options,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let (bold, dim, off) = if options.color { (BOLD, DIM, RESET) } else { ("", "", "") };
    let text = plain(log.lines().nth(line.number).unwrap_or("")).into_owned();
    for part in wrap(&mask::mask_message(text.trim()), options.width) {
        writeln!(out, "{bold}{part}{off}")?;
    }
    let views = Views::new(&report.sources);
    let mut is_found = false;
    for finding in found(report, line) {
        if !is_found {
            writeln!(out, "\n  In your files:\n")?;
        }
        is_found = true;
        write!(out, "  ")?;
        concise::line(finding, &views, options, out)?;
    }
    writeln!(out, "\n  {}\n", if is_found { "All usual causes:" } else { "Usual causes:" })?;
    let width = options.width.saturating_sub(9).max(24);
    for rule in &line.rules {
        for (i, part) in wrap(rule.meta().summary, width).enumerate() {
            writeln!(out, "  {:5}  {part}", if i == 0 { rule.id() } else { "" })?;
        }
    }
    let first = found(report, line).next().map(|d| d.code).or(line.rules.first().copied());
    match first {
        Some(rule) => writeln!(out, "\n  {dim}What to do: kraftlint explain {}{off}", rule.id()),
        None => Ok(()),
    }
}
