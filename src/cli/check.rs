//! `kraftlint check`: read, lint, write.

use std::io::{self, IsTerminal as _};

use terminal_size::{Height, Width, terminal_size_of};

use super::args::{CheckArgs, ColorArgs, FormatName};
use super::progress::ProgressLine;
use super::write::{self, FileUpdate};
use super::{
    CommandError, Outcome, add_ignore, file_ending, gate, note, overwrite, read, review, saved_state,
    unmerged,
};
use crate::fix::mend::{FixedFiles, mend};
use crate::input::{FixUse, RunInput, baseline};
use crate::output::{self, Format, Options};
use crate::{config, fix};
use kraftlint_checks::diagnostic::{Diagnostic, Severity};
use kraftlint_checks::nested::SettingsByNode;
use kraftlint_checks::report::Report;
use kraftlint_checks::rollout::is_harmless_repair;
use kraftlint_checks::settings::{Detail, Settings};
use kraftlint_model::Model;

/// Columns of a reader whose screen is not known.
const WIDTH: usize = 100;

/// How much of the nodes a format shows.
fn detail(format: FormatName) -> Detail {
    match format {
        FormatName::Html => Detail::Settings,
        FormatName::Json => Detail::Verdicts,
        _ => Detail::Names,
    }
}

pub(super) fn run(args: &CheckArgs) -> Result<Outcome, CommandError> {
    let git = read::GitRequest { compares: args.since.is_some(), only_tracked: args.tracked };
    let mut input = read::top(&args.reading, &args.rules, git)?;
    read::complete(&mut input, &args.reading, &args.rules, args.before.as_deref())?;
    saved_state::read(&mut input, &args.state)?;
    baseline::choose(&mut input, args.baseline.as_deref(), args.no_baseline)?;
    let formats = args.output.iter().map(|(format, _)| *format).chain([args.format]);
    input.settings.detail = formats.map(detail).fold(Detail::Names, Detail::max);
    input.fix_use = fix_use(args, &input);

    let progress = ProgressLine::start(&input.reads, args.quiet);
    read::earlier(&mut input, args.since.as_deref(), args.before.as_deref())?;
    let mut files = input.disk();
    let (mut report, mut model) = input.lint_files(&files);
    if input.ask_last_commit(&report) {
        files = input.disk();
        (report, model) = input.lint_files(&files);
    }
    drop(progress);
    let remarks = input.remarks(&files, &model, &report.sources)?;
    saved_state::require_use(&input, &model, &report)?;
    let outputs = args.output.iter().map(|(_, file)| file).chain(&args.output_file);
    overwrite::refuse_inputs(outputs, &input, &report, args.baseline.as_deref())?;

    let (mut fixed, mut notes, mut review) = (0, Vec::new(), None);
    if args.diff {
        let mended = mend(&input, args.unsafe_fixes);
        review = review::of(&mended, &input, args);
        let patch = output::diff::MaskedPatch::new(mended.texts(), &report.sources);
        write::stdout(patch.text.as_bytes())?;
        if !args.quiet
            && let Some(text) = patch.note()
        {
            note(text);
        }
        notes = mended.notes((&model, &report.sources));
        notes.extend(after_preview(&mended, args.unsafe_fixes).map(str::to_owned));
    } else if args.fix {
        let mended = mend(&input, args.unsafe_fixes);
        review = review::of(&mended, &input, args);
        match &input.stdin {
            Some(stdin) => write::stdout(mended.texts().next().map_or(&stdin.text, |(_, _, new)| new))?,
            None => {
                let changes = mended.texts().map(|(path, old, new)| FileUpdate { path, old: Some(old), new });
                write::files(&Vec::from_iter(changes))?;
            }
        }
        notes = mended.list().chain(mended.notes((&model, &report.sources))).collect();
        (report, fixed) = (mended.report, mended.fixed);
    } else if let Some(reason) = &args.add_ignore {
        report = add_ignore::run(report, &input, reason)?;
    }

    // The help of a fix that is left out says what else must change.
    let is_for_reading = args.format == FormatName::Full && !args.statistics && !args.diff;
    if is_for_reading && fixed == 0 {
        fix::promise::keep_working_fixes(&mut report, &input, &files);
    }
    if !args.diff {
        write_findings(args, &input, &report)?;
    }
    if !args.quiet {
        explain_logs(&input, &report);
        notes.iter().for_each(|line| note(line));
        let more = [
            remarks.on_ignored_files(),
            unmerged::note(&input, &report),
            baseline::note_on_move(&input, &report),
        ];
        for remark in
            input.notes.iter().chain(&remarks.notes).chain(&remarks.unknown).chain(more.iter().flatten())
        {
            note(&output::plain(&format!("note: {remark}")));
        }
    }
    if args.show_files {
        for line in config::notes::files(&input.settings) {
            note(&output::plain(&line));
        }
        for file in &report.files {
            let used = if file.is_used { "" } else { "not used: " };
            note(&output::plain(&format!("{}: {used}{}", file.path, file.description)));
        }
    }

    let nothing = report.nothing_found() && !args.allow_empty;
    let outcome = outcome(&input, &report, &model);
    // JSON output already includes the summary.
    if !args.quiet && !nothing && (args.format != FormatName::Json || args.diff) {
        if is_for_reading {
            let options = Options { hints: with_hints(args, &input), ..for_standard_error(args.color) };
            let run = output::RunFacts {
                fixed: args.fix.then_some(fixed),
                has_output_file: args.output_file.is_some(),
                tolerates_warnings: input
                    .settings
                    .with_nested()
                    .all(|one| one.fail_on == Some(Severity::Error)),
                fails: matches!(outcome, Outcome::Findings),
            };
            note(&output::closing_after(run, &input.invocation, &report, &options));
        } else {
            if args.fix {
                let skipped = fix::plan(&report, true).applied;
                let more =
                    if skipped > 0 && !args.unsafe_fixes { "; --unsafe-fixes would fix more" } else { "" };
                note(&format!("Fixed {}{more}", output::count(fixed, "finding")));
            }
            if args.diff {
                note(&output::summary_of_faults(&report));
            } else if matches!(args.format, FormatName::Concise | FormatName::Github) {
                output::with_verdicts(&report).iter().for_each(|line| note(line));
            } else {
                note(&output::summary(&report));
            }
        }
    }
    if !args.quiet
        && input.known.before.is_some()
        && outcome == Outcome::Clean
        && let Some(why) = gate::note_on_findings(&input, &report, &model)
    {
        note(&format!("note: {why}"));
    }
    if let Some(review) = review {
        let is_redirected = !io::stderr().is_terminal();
        let color = if is_redirected { args.color == ColorArgs::Always } else { args.color.wanted() };
        let options = Options { hints: with_hints(args, &input), ..options(color, is_redirected) };
        review::write(review, args, &options)?;
    }

    if nothing {
        return Ok(nothing_found(&input, &report));
    }
    // The process ends here, so freeing the memory would only take time.
    std::mem::forget((report, model, input, files));
    Ok(outcome)
}

fn fix_use(args: &CheckArgs, input: &RunInput) -> FixUse {
    if args.fix || args.diff {
        return FixUse::Applied;
    }
    let mut formats = args.output.iter().map(|(format, _)| *format).chain([args.format]);
    let has_fixes_of_hints = formats.any(|format| matches!(format, FormatName::Json | FormatName::Rdjson));
    if has_fixes_of_hints || with_hints(args, input) { FixUse::ShownForHints } else { FixUse::Shown }
}

/// What to type after `--diff`.
fn after_preview(mended: &FixedFiles, allows_unsafe: bool) -> Option<&'static str> {
    let has_more =
        !allows_unsafe && fix::plan(&mended.report, true).applied > fix::plan(&mended.report, false).applied;
    Some(match (mended.fixed, has_more) {
        (0, false) => return None,
        (0, true) => {
            "There is no safe fix. Add --unsafe-fixes to preview fixes that may change the cluster's behaviour."
        }
        (_, false) => "To apply these changes, replace --diff with --fix.",
        (_, true) => "To apply these changes, replace --diff with --fix. --unsafe-fixes would fix more.",
    })
}

/// Explains the logs in the texts of a check on standard error, which leaves standard output to the findings.
fn explain_logs(input: &RunInput, report: &Report) {
    for (log, faults) in input.texts.faulty_logs(report) {
        let text = output::log::text(&log.text, Some(&faults), report, &options(false, false));
        note(&format!("The log in {}:\n\n{}", output::plain(&log.place), String::from_utf8_lossy(&text)));
    }
}

/// Is a finding severe enough for the exit code?
pub(super) fn outcome(input: &RunInput, report: &Report, model: &Model) -> Outcome {
    let owners = SettingsByNode::new(&input.settings, model, &report.sources);
    let fails = report.diagnostics.iter().any(|finding| fails(finding, owners.settings(finding)));
    if fails { Outcome::Findings } else { Outcome::Clean }
}

fn fails(finding: &Diagnostic, settings: &Settings) -> bool {
    let Some(least) = settings.fail_on else { return false };
    // A hook must not block the very fix that kraftlint has asked for.
    let allows_repairs = least > Severity::Info && !settings.strict;
    gate::loses_data(finding)
        || (finding.severity >= least && !(allows_repairs && is_harmless_repair(finding)))
}

/// Can a hint decide the exit code?
pub(super) fn fails_on_hints(input: &RunInput) -> bool {
    input.settings.with_nested().any(|settings| settings.fail_on == Some(Severity::Info))
}

/// Are hints shown to people? Where they decide the exit code, and to who asks for them or for single rules.
fn with_hints(args: &CheckArgs, input: &RunInput) -> bool {
    args.hints || fails_on_hints(input) || !args.rules.select.is_empty()
}

/// Writes the findings wherever they are wanted. The files come first: if one cannot be written, nothing is.
fn write_findings(args: &CheckArgs, input: &RunInput, report: &Report) -> Result<(), CommandError> {
    let render = |format: Option<Format>, to_file: bool| {
        let color = if to_file { args.color == ColorArgs::Always } else { args.color.wanted() };
        let mut text = Vec::new();
        match format {
            Some(format) => {
                let repository = if format == Format::Gitlab { read::repository(input) } else { None };
                let hints = with_hints(args, input);
                let options = Options { repository, hints, ..options(color, to_file) };
                output::write_for(&input.invocation, report, format, &options, &mut text)
            }
            None => output::statistics(report, color, &mut text),
        }
        .map_err(|e| CommandError(format!("cannot write the findings: {e}")))?;
        Ok(text)
    };
    let format = (!args.statistics).then(|| args.format.format());
    let main = render(format, args.output_file.is_some())?;
    let mut texts = Vec::new();
    for (format, path) in &args.output {
        texts.push((path.as_str(), render(Some(format.format()), true)?));
    }
    let main_file = args.output_file.as_deref().map(|path| (path, &main));
    let all = texts.iter().map(|(path, text)| (*path, text)).chain(main_file);
    let files: Vec<_> = all.map(|(path, new)| FileUpdate { path, old: None, new }).collect();
    write::files(&files)?;
    if let Some(file) = &args.output_file {
        if format == Some(Format::Full)
            && !args.quiet
            && let Some(line) = file_ending::note_for_text(file)
        {
            note(&output::plain(&line));
        }
        return Ok(());
    }
    // With --fix, the fixed text went to standard output.
    if args.fix && input.stdin.is_some() { write::stderr(&main) } else { write::stdout(&main) }
}

/// Says that there is no node and no client, and why: findings in the files, such as a mistake in the YAML, or else how the files were
/// used.
pub(super) fn nothing_found(input: &RunInput, report: &Report) -> Outcome {
    if !report.diagnostics.is_empty() && !report.nothing_found() {
        let mut text = Vec::new();
        // Into memory, writing cannot fail.
        _ = output::write(report, Format::Concise, &Options::default(), &mut text);
        String::from_utf8_lossy(&text).lines().for_each(note);
        return Outcome::Findings;
    }
    for file in report.sources.ids().map(|file| report.sources.file(file)) {
        if file.content().looks_like_unmarked_utf16() {
            let problem = "contains NUL bytes; probably UTF-16 without a byte order mark";
            note(&output::plain(&format!("kraftlint: {} {problem}", file.name())));
        }
    }
    let place = input.roots.join(", ");
    let called = if place == "." { "this folder" } else { &place };
    if !report.unread.is_empty() {
        note(&output::plain(&format!(
            "kraftlint: the Kafka configuration in {called} could not be checked."
        )));
        note(&output::not_checked(report, &for_standard_error(ColorArgs::Never)));
        return Outcome::NothingFound;
    }
    let is_yaml = |root: &String| kraftlint_reading::by_name::is_yaml(root);
    let why = match report.files.as_slice() {
        _ if place == "changes" || place == "state" => {
            let command = input.invocation.with_paths(&[]).command(&[&place]);
            format!("that word was read as a PATH; to run the command, use {command}")
        }
        [] if !input.texts.all().is_empty() => "add the settings of the nodes to the text".to_owned(),
        [] if !input.known.deleted_roots.is_empty() => format!("it was deleted; {} shows what was there", input.invocation.command(&["changes"])),
        [] => "there are no compose files, property files or scripts (ignored and excluded files are skipped); \
               `kraftlint example` creates an example to try"
            .to_owned(),
        files if files.iter().any(|file| file.path.ends_with("Chart.yaml")) => {
            "no Helm chart there seems to deploy Kafka; if one does, name it under [[release]] in kraftlint.toml, and add --render".to_owned()
        }
        [first, ..] if input.roots.iter().all(is_yaml) => format!(
            "{} configures no Kafka server or client by itself; for a playbook or a values file, pass the folder \
             that also contains its inventory or chart",
            first.path
        ),
        [one] => format!("{} was examined ({}) but configures no Kafka server or client", one.path, one.description),
        [first, ..] => format!(
            "{} files were examined, such as {} ({}), but none was recognised as Kafka server or client \
             configuration; --show-files lists them",
            report.files.len(),
            first.path,
            first.description
        ),
    };
    note(&output::plain(&format!("kraftlint: no Kafka configuration found in {called}: {why}")));
    Outcome::NothingFound
}

/// What the reader of standard output can see.
pub(super) fn options(color: bool, to_file: bool) -> Options {
    let terminal = !to_file && io::stdout().is_terminal();
    let width = if terminal { screen_width(terminal_size_of(io::stdout())) } else { WIDTH };
    Options { color, unicode: terminal && draws_unicode(), width, ..Options::default() }
}

/// The same for the summary.
fn for_standard_error(color: ColorArgs) -> Options {
    if !io::stderr().is_terminal() {
        return Options { color: color == ColorArgs::Always, width: WIDTH, ..Options::default() };
    }
    let width = screen_width(terminal_size_of(io::stderr()));
    Options { color: color.wanted(), unicode: draws_unicode(), width, ..Options::default() }
}

/// Columns to fill of a terminal that says it has `size`.
fn screen_width(size: Option<(Width, Height)>) -> usize {
    let columns = std::env::var("COLUMNS").ok().and_then(|c| c.parse().ok());
    // Beyond this a line is hard to follow.
    columns.or(size.map(|(width, _)| usize::from(width.0))).filter(|w| *w > 0).unwrap_or(WIDTH).min(160)
}

/// Lines are drawn in ASCII if the locale or the terminal asks for plain text.
fn draws_unicode() -> bool {
    let variable = |name| std::env::var(name).ok().filter(|v: &String| !v.is_empty());
    let locale = variable("LC_ALL").or_else(|| variable("LC_CTYPE")).or_else(|| variable("LANG"));
    let plain = locale.is_some_and(|l| matches!(l.as_str(), "C" | "POSIX"));
    !plain && variable("TERM").is_none_or(|t| t != "dumb")
}
