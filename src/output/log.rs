//! The problems in a log, and their causes in the files: the text of `kraftlint explain LOG`.

use std::io;

use super::text::{OutputAudience, tamed};
use super::wrap::wrap;
use super::{BOLD, DIM, Options, RESET, Views, concise, count, plain};
use kraftlint_checks::diagnostic::{Code, Diagnostic, Severity};
use kraftlint_checks::logs::{
    ConfiguredLimits, KnownLine, LogMask, OpenCauses, TooLarge, findings_behind, open_causes, without_colours,
};
use kraftlint_checks::report::Report;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::{FileContent, FileEncoding, without_byte_order_mark};

/// A long log has more lines than anybody wants to read about.
const MOST_LINES: usize = 3;
const MOST_FINDINGS: usize = 3;
const MOST_LIMITS: usize = 6;
/// Of a longer line, only the start and the end are shown; in characters.
const LONGEST_LINE: usize = 400;

const STOPS_NODE: &str =
    "No finding matches this line, but the following may keep a node from joining its cluster:";

/// Reads the size limits in the files. Only a line about a large message needs them.
pub(crate) type ReadLimits<'r> = &'r dyn Fn() -> ConfiguredLimits;

/// Writes about the first of the `known` lines of `log`.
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
    write_with_limits(log, known, report, &ConfiguredLimits::default, options, out)
}

/// Like [`write`], but also compares a line about a large message with the size limits in the files.
pub(crate) fn write_with_limits(
    log: &str,
    known: &[KnownLine],
    report: &Report,
    limits: ReadLimits<'_>,
    options: &Options,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let mask = LogMask::new(&report.sources);
    tamed(OutputAudience::People, out, |out| {
        for (i, line) in known.iter().take(MOST_LINES).enumerate() {
            if i > 0 {
                writeln!(out)?;
            }
            quote(log, line, &mask, options, out)?;
            about(log, line, report, limits, options, out)?;
        }
        match known.len().saturating_sub(MOST_LINES) {
            0 => Ok(()),
            more => writeln!(out, "\nThe log has {}. Fix the ones above first.", count(more, "more problem")),
        }
    })
}

/// The text for any result of `faults_in`.
pub(crate) fn text(log: &str, faults: Option<&[KnownLine]>, report: &Report, options: &Options) -> Vec<u8> {
    text_with_limits(log, faults, report, &ConfiguredLimits::default, options)
}

/// Like [`text`], but also compares a line about a large message with the size limits in the files.
pub(crate) fn text_with_limits(
    log: &str,
    faults: Option<&[KnownLine]>,
    report: &Report,
    limits: ReadLimits<'_>,
    options: &Options,
) -> Vec<u8> {
    let mut text = Vec::new();
    match faults {
        None => text.extend(b"kraftlint does not recognise any line of this log\n"),
        Some([]) => text.extend(b"No errors or known problems\n"),
        // Into memory, writing cannot fail.
        Some(faults) => _ = write_with_limits(log, faults, report, limits, options, &mut text),
    }
    text
}

/// A log in any of the encodings and with any of the line ends that files may have.
pub(crate) fn decode(bytes: Vec<u8>) -> String {
    let content = FileContent::decode(&bytes);
    let text = match content.encoding() {
        _ if content.looks_like_unmarked_utf16() => content.body().replace('\0', "").into(),
        // A log that is cut in the middle of a character is still UTF-8.
        FileEncoding::InvalidUtf8 => String::from_utf8_lossy(&bytes),
        _ => content.as_str().into(),
    };
    without_byte_order_mark(&text).replace("\r\n", "\n").replace('\r', "\n")
}

/// The line itself, and for an unknown error the exception below it.
fn quote(
    log: &str,
    line: &KnownLine,
    mask: &LogMask,
    options: &Options,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let (bold, off) = if options.color { (BOLD, RESET) } else { ("", "") };
    let mut lines = log.lines().skip(line.number);
    let first = lines.next();
    let exception = lines.next().filter(|next| line.rules.is_empty() && next.contains("Exception: "));
    for text in first.into_iter().chain(exception) {
        let text = plain(&without_colours(text)).into_owned();
        for part in wrap(&shortened(&mask.shown(text.trim())), options.width) {
            writeln!(out, "{bold}{part}{off}")?;
        }
    }
    Ok(())
}

fn shortened(text: &str) -> String {
    let length = text.chars().count();
    if length <= LONGEST_LINE {
        return text.to_owned();
    }
    let (start, end) = (text.chars().take(LONGEST_LINE / 2), text.chars().skip(length - LONGEST_LINE / 2));
    start.chain(" ... ".chars()).chain(end).collect()
}

fn about(
    log: &str,
    line: &KnownLine,
    report: &Report,
    limits: ReadLimits<'_>,
    options: &Options,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    if line.rules.is_empty() {
        return writeln!(out, "\n  The cause of this error is not known.");
    }
    let too_large = TooLarge::of(log, line);
    let meaning = too_large.as_ref().map_or(line.meaning.to_owned(), TooLarge::meaning);
    let over = if line.is_over { " The node started later in the log, so this may be solved." } else { "" };
    paragraph(&format!("{meaning}{over}"), options, out)?;
    if let Some(error) = &too_large {
        size_advice(error, &limits(), options, out)?;
    }

    let found = findings_behind(log, line, report);
    list("In your files:", &found, report, options, out)?;
    if too_large.is_some_and(|error| error.shows_side()) {
        // The page of KL401 has all limits, but a finding of another rule may be the cause.
        let cause = found.iter().find(|finding| finding.severity > Severity::Info);
        return details(cause.map_or(Code::KL401, |finding| finding.code), "", options, out);
    }
    let stopping = if found.is_empty() { stopping(report) } else { Vec::new() };
    list(STOPS_NODE, &stopping, report, options, out)?;

    let OpenCauses { rules: others, outside_files } = open_causes(log, line, report);
    paragraph(outside_files.as_deref().unwrap_or_default(), options, out)?;
    let only_hints = found.iter().all(|finding| finding.severity == Severity::Info);
    let heading = match (found.is_empty(), line.is_symptom) {
        (true, _) if outside_files.is_some() => Some("Possible causes:"),
        (true, true) if stopping.is_empty() => {
            Some("Neither this line nor your files show the cause. It is often one of these:")
        }
        (true, _) => Some("Usual causes:"),
        (false, is_symptom) => (!is_symptom || only_hints).then_some("Other usual causes:"),
    };
    if let Some(heading) = heading {
        causes(heading, &others, options, out)?;
    }

    let Some(rule) = found.first().map(|finding| finding.code).or(others.first().copied()) else {
        return Ok(());
    };
    let or = if found.is_empty() && others.len() > 1 { ", or use another code from the list" } else { "" };
    details(rule, or, options, out)
}

/// Writes `text` indented, after an empty line. Writes nothing if `text` is empty.
fn paragraph(text: &str, options: &Options, out: &mut dyn io::Write) -> io::Result<()> {
    if text.trim().is_empty() {
        return Ok(());
    }
    writeln!(out)?;
    for part in wrap(&plain(text.trim()), options.width.saturating_sub(2).max(24)) {
        writeln!(out, "  {part}")?;
    }
    Ok(())
}

/// Writes which key to raise, and then where the files set the limits.
fn size_advice(
    error: &TooLarge,
    limits: &ConfiguredLimits,
    options: &Options,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let advice = error.advice(limits);
    paragraph(&advice.help, options, out)?;
    if advice.limits.is_empty() {
        return Ok(());
    }

    writeln!(out, "\n  Size limits in your files:\n")?;
    let views = Views::new(&limits.sources);
    for (place, text) in advice.limits.iter().take(MOST_LIMITS) {
        writeln!(out, "  {}: {}", views.line(*place), plain(text))?;
    }
    match advice.limits.len().saturating_sub(MOST_LIMITS) {
        0 => Ok(()),
        more => writeln!(out, "  and {more} more"),
    }
}

fn causes(heading: &str, rules: &[Code], options: &Options, out: &mut dyn io::Write) -> io::Result<()> {
    if rules.is_empty() {
        return Ok(());
    }

    writeln!(out, "\n  {heading}\n")?;
    for rule in rules {
        for (i, part) in wrap(rule.meta().summary, options.width.saturating_sub(9).max(24)).enumerate() {
            writeln!(out, "  {:5}  {part}", if i == 0 { rule.id() } else { "" })?;
        }
    }
    Ok(())
}

/// Writes the last line, which leads to the page of `rule`. `ending` goes before its full stop.
fn details(rule: Code, ending: &str, options: &Options, out: &mut dyn io::Write) -> io::Result<()> {
    let (dim, off) = if options.color { (DIM, RESET) } else { ("", "") };
    writeln!(out, "\n  {dim}For details, run `kraftlint explain {}`{ending}.{off}", rule.id())
}

/// The findings behind the verdicts that a node does not start or join, or may not.
fn stopping(report: &Report) -> Vec<&Diagnostic> {
    let formations = report.clusters.iter().filter_map(|cluster| cluster.formation.as_ref());
    let obstacles = formations.flat_map(|formation| &formation.obstacles);
    let rules =
        HashSet::from_iter(obstacles.map(|obstacle| obstacle.code).filter(|code| !code.lets_nodes_run()));
    report.diagnostics.iter().filter(|d| d.severity > Severity::Info && rules.contains(&d.code)).collect()
}

fn list(
    heading: &str,
    findings: &[&Diagnostic],
    report: &Report,
    options: &Options,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    if findings.is_empty() {
        return Ok(());
    }

    writeln!(out, "\n  {heading}\n")?;
    let views = Views::new(&report.sources);
    for finding in findings.iter().take(MOST_FINDINGS) {
        write!(out, "  ")?;
        concise::line(finding, &views, options, out)?;
    }
    match findings.len().saturating_sub(MOST_FINDINGS) {
        0 => Ok(()),
        more => writeln!(out, "  and {more} more"),
    }
}
