//! `kraftlint explain LOG…`: what went wrong in the logs, and where the files have the cause.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use super::args::{ExplainArgs, ReadingArgs, RuleArgs};
use super::check::options;
use super::long_log::{self, LongLog};
use super::{CommandError, Outcome, invocation, note, print, quick_check, read};
use crate::input::RunInput;
use crate::invocation::{Invocation, OptionPurpose, typed_path};
use crate::key_names::one_key;
use crate::output::log::ReadLimits;
use crate::output::text::{OutputAudience, tame};
use crate::output::{self, Options, count, plain};
use crate::paths::{is_named_like_log, may_be_log};
use kraftlint_checks::diagnostic::{Baseline, Code, Diagnostic, Severity};
use kraftlint_checks::logs::{ConfiguredLimits, KnownLine, faults_in};
use kraftlint_checks::report::Report;
use kraftlint_checks::settings::Detail;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{FilteredFiles, path};

/// So many errors in the files are listed below a log that shows none.
const MOST_ERRORS: usize = 5;

/// The first bytes of a compressed log.
const GZIP: &[u8] = b"\x1f\x8b";

pub(super) struct LogFile {
    name: String,
    text: String,
}

impl LogFile {
    pub(super) fn of_line(line: &str) -> LogFile {
        LogFile { name: "the given line".to_owned(), text: line.to_owned() }
    }

    pub(super) fn of_stdin(args: &ExplainArgs) -> Result<LogFile, CommandError> {
        let name = "standard input".to_owned();
        Ok(LogFile { text: read_log(io::stdin().lock(), &name, args)?, name })
    }

    pub(super) fn of_file(name: &str, args: &ExplainArgs) -> Result<LogFile, CommandError> {
        let file = File::open(name).map_err(|e| CommandError(format!("cannot read {name}: {e}")))?;
        Ok(LogFile { name: name.to_owned(), text: read_log(file, name, args)? })
    }
}

fn read_log(mut source: impl Read, name: &str, args: &ExplainArgs) -> Result<String, CommandError> {
    let failed = |e: io::Error| CommandError(format!("cannot read {name}: {e}"));
    let start = long_log::read_start(&mut source).map_err(failed)?;
    if start.starts_with(GZIP) {
        return Err(compressed(name, args));
    }

    let LongLog { text, skipped } = long_log::read_rest(start, source).map_err(failed)?;
    if skipped > 0 {
        note(&plain(&format!(
            "kraftlint: {name} is long, so {} MiB in its middle were skipped; to check that part, pass it by itself",
            skipped.div_ceil(1 << 20)
        )));
    }
    Ok(text)
}

fn compressed(name: &str, args: &ExplainArgs) -> CommandError {
    let file = if Path::new(name).exists() { typed_path(name) } else { "FILE".to_owned() };
    let paths = args.reading.paths.iter().filter(|path| !is_another_log(path, &args.what));
    let mut run = invocation::of_reading(&args.reading).with_paths(&Vec::from_iter(paths.cloned()));
    run.add(OptionPurpose::Reading, "--since", &args.since);
    run.add(OptionPurpose::Reading, "--before", &args.before);

    let mut command = run.command(&["explain", "-"]);
    command.line.insert_str(0, &format!("gzip -dc {file} | "));
    CommandError(format!("{name} is compressed: use {command}"))
}

/// Explains `first`, and the logs among the paths of `args`.
pub(super) fn explain(first: LogFile, args: &ExplainArgs) -> Result<Outcome, CommandError> {
    let (others, paths): (Vec<String>, _) =
        args.reading.paths.iter().cloned().partition(|name| is_another_log(name, &args.what));
    let lacks_quotes = !first.text.trim().contains(char::is_whitespace) && !paths.is_empty();
    let reading = ReadingArgs { paths, ..args.reading.clone() };
    let mut input = match read::input(&reading, &RuleArgs::default()) {
        Err(CommandError(why)) if lacks_quotes => {
            Err(CommandError(format!("{why}; to explain a log line, put it in quotes")))
        }
        input => input,
    }?;

    // A check that compares would leave out the old findings.
    let run = &input.invocation.clone();
    read::earlier(&mut input, args.since.as_deref(), args.before.as_deref())?;
    // An old finding may be the cause as well as the change.
    input.known.old = Baseline::default();
    // The cluster ids of the nodes rule out some causes.
    input.settings.detail = input.settings.detail.max(Detail::Verdicts);

    let (report, model) = quick_check::run(&input, &reading.paths);
    input.remarks(&input.disk(), &model, &report.sources)?;
    let options = options(args.color.wanted(), false);
    let limits = &|| size_limits(&input, &report);
    if others.is_empty() {
        return explain_one(&first.text, &report, limits, run, &options);
    }

    let mut sections = vec![Section::of(&first, &report, limits, &options)];
    for name in others {
        sections.push(Section::of(&LogFile::of_file(&name, args)?, &report, limits, &options));
    }
    explain_several(sections, &report, run)
}

/// Loads the model again, because a report does not keep its clusters. Skips the folders in which the check has read nothing.
fn size_limits(input: &RunInput, report: &Report) -> ConfiguredLimits {
    fn top_folder(file: &str) -> Option<&str> {
        file.split_once('/').map(|(folder, _)| folder)
    }
    let folders = HashSet::from_iter(report.sources.ids().map(|file| top_folder(report.sources.name(file))));
    let disk = input.disk();
    let files =
        FilteredFiles::new(&disk, |file| top_folder(file).is_none() || folders.contains(&top_folder(file)));
    ConfiguredLimits::of(
        kraftlint_engine::loading::load(&files, &input.roots, &input.settings),
        &input.settings,
    )
}

/// Is this path named like a log, as `server.log.1` is, or like the `first` one?
fn is_another_log(name: &str, first: &str) -> bool {
    let (file, first) = (Path::new(name), Path::new(first));
    if file.is_dir() || !may_be_log(name) {
        return false;
    }

    let name = path::file_name(name);
    let is_like_first = first.exists() && file.extension() == first.extension() && !name.starts_with('.');
    is_like_first || is_named_like_log(name)
}

fn explain_one(
    log: &str,
    report: &Report,
    limits: ReadLimits<'_>,
    run: &Invocation,
    options: &Options,
) -> Result<Outcome, CommandError> {
    let is_one_line = log.trim().lines().nth(1).is_none();
    let Some(faults) = faults_in(log, report) else {
        return Err(unknown_log(log, is_one_line, report, run));
    };
    if faults.is_empty() {
        let what =
            if is_one_line { "this line".to_owned() } else { format!("these {} lines", log.lines().count()) };
        note(&format!("No errors or known problems in {what}"));
        mention_errors(report, run);
        return Ok(Outcome::Clean);
    }

    let is_known = Cause::of(&faults) <= Cause::Known;
    if is_known || !is_one_line {
        print(|out| output::log::write_with_limits(log, &faults, report, limits, options, out))?;
    }
    let first = faults.first().and_then(|fault| log.lines().nth(fault.number));
    if is_known {
        Ok(Outcome::Clean)
    } else {
        Err(unknown_log(first.unwrap_or(log), is_one_line, report, run))
    }
}

/// What a log says about the cause of its faults, the most useful first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Cause {
    Confirmed,
    Known,
    Unknown,
    NoFault,
}

impl Cause {
    fn of(faults: &[KnownLine]) -> Cause {
        let of_line = |line: &KnownLine| match (line.confirmed.is_empty(), line.rules.is_empty()) {
            (false, _) => Cause::Confirmed,
            (true, false) => Cause::Known,
            (true, true) => Cause::Unknown,
        };
        faults.iter().map(of_line).min().unwrap_or(Cause::NoFault)
    }
}

/// The answer for one of several logs. Each is checked alone: that one node starts says nothing about another.
struct Section {
    cause: Cause,
    text: Vec<u8>,
}

impl Section {
    fn of(log: &LogFile, report: &Report, limits: ReadLimits<'_>, options: &Options) -> Section {
        let faults = faults_in(&log.text, report);
        let mut text =
            format!("=== {} ===\n\n", tame(&plain(&log.name), OutputAudience::People)).into_bytes();
        text.extend(output::log::text_with_limits(&log.text, faults.as_deref(), report, limits, options));

        let unknown = if log.text.trim().is_empty() { Cause::NoFault } else { Cause::Unknown };
        Section { cause: faults.as_deref().map_or(unknown, Cause::of), text }
    }
}

fn explain_several(
    mut sections: Vec<Section>,
    report: &Report,
    run: &Invocation,
) -> Result<Outcome, CommandError> {
    sections.order_by_key(|section| section.cause);
    let text = Vec::from_iter(sections.iter().map(|section| section.text.as_slice())).join(&b'\n');
    print(|out| out.write_all(&text))?;

    match sections.first() {
        Some(Section { cause: Cause::Unknown, .. }) => Err(unknown_log("", false, report, run)),
        Some(Section { cause: Cause::NoFault, .. }) => {
            mention_errors(report, run);
            Ok(Outcome::Clean)
        }
        _ => Ok(Outcome::Clean),
    }
}

/// A clean log proves little: a cluster that has split in two logs nothing wrong.
fn mention_errors(report: &Report, run: &Invocation) {
    // Without proof that they were meant as one cluster, separate nodes are only a warning.
    let splits = |finding: &Diagnostic| finding.code == Code::KL140 && finding.severity == Severity::Warning;
    let faults = Vec::from_iter(
        report.diagnostics.iter().filter(|one| one.severity == Severity::Error || splits(one)),
    );
    if faults.is_empty() {
        return;
    }

    note(&format!(
        "However, your files have {} that may not show up in a log:",
        count(faults.len(), "problem")
    ));
    for fault in faults.iter().take(MOST_ERRORS) {
        note(&plain(&format!("  {} {}", fault.severity.name(), output::in_one_line(fault, &report.sources))));
    }
    note(&format!("Run {} to see what to change.", run.command(&[])));
}

/// One line, with the next step.
fn unknown_log(log: &str, is_one_line: bool, report: &Report, run: &Invocation) -> CommandError {
    let is_part = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-');
    let mut words = log.split(|c| !is_part(c)).map(|word| word.trim_end_matches('.'));
    let key = words.find(|word| word.contains(['.', '_']) && one_key(word).is_some());
    let next = match (key, report.count(Severity::Error)) {
        (Some(key), _) => {
            format!("for the setting that the log names, run {}", run.command(&["explain", key]))
        }
        (None, 0) if !is_one_line => "no rule matches this log".to_owned(),
        (None, 0) => format!(
            "an earlier error in the log may explain it, so pass the whole log with {}",
            run.command(&["explain", "FILE"])
        ),
        (None, 1) => format!("to see the error in your files, run {}", run.command(&[])),
        (None, errors) => {
            format!("to see the {errors} errors in your files, run {}", run.command(&[]))
        }
    };
    CommandError(format!("the cause is not known; {next}"))
}
