//! Keeps `-o` and `--output` from overwriting an input of the run, or any other configuration file or script.

use std::fs;
use std::path::{Path, PathBuf};

use kraftlint_reading::source::{FileContent, Role, native, role_of_text};
use same_file::is_same_file;

use super::CommandError;
use crate::input::RunInput;
use kraftlint_checks::logs::without_colours;
use kraftlint_checks::report::Report;
use kraftlint_reading::by_name;
use kraftlint_reading::words::contains_any;

/// The first bytes of kraftlint's Mermaid, SVG and Checkstyle output. [`kraftlint_load::is_report`] misses the
/// diagrams, and Checkstyle output without findings.
const OUTPUT_PREFIXES: [&str; 3] = [
    "```mermaid\n---\ntitle: \"",
    "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"picture\"",
    "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<checkstyle ",
];

/// Words that show a JSON or YAML text to be about Kafka.
const KAFKA_WORDS: [&str; 4] = ["kafka", "bootstrap", "broker", "connector.class"];

/// Parts of the commands that kraftlint reads in a guide.
const GUIDE_COMMANDS: [&str; 6] =
    ["docker compose ", "-compose ", "COMPOSE_FILE=", "stack deploy ", "kubectl ", "--allow-principal"];

/// Fails if one of the `outputs` is an input of the run, even through a link, or may be the input of another run.
/// Earlier output may be replaced, unless the user has named it as an input. `baseline` is the file of `--baseline`.
///
/// Call this after the check, which finds the inputs, and before anything is written.
pub(super) fn ensure_not_inputs<'o>(
    outputs: impl IntoIterator<Item = &'o String>,
    input: &RunInput,
    report: &Report,
    baseline: Option<&str>,
) -> Result<(), CommandError> {
    for output in outputs {
        // A pipe or a device has no contents to lose, and opening it may block.
        if !Path::new(output).is_file() {
            continue;
        }
        let contains_output = |files: Vec<PathBuf>| {
            files.iter().any(|file| file.is_file() && is_same_file(file, output).unwrap_or(false))
        };
        let bytes =
            fs::read(output).map_err(|error| CommandError(format!("cannot write {output}: {error}")))?;
        let content = FileContent::decode(&bytes);
        // The run may have read the report of an earlier run, such as `report.md`, which is fine to replace.
        let is_report = is_earlier_output(content.body());
        let reason = if contains_output(named_files(input, baseline))
            || !is_report && contains_output(discovered_files(input, report))
        {
            "it is an input of this run"
        } else if !is_report && may_be_input(output, content.body()) {
            "it is not an earlier report, and may be a configuration file or a script"
        } else {
            continue;
        };
        return Err(CommandError(format!(
            "cannot write {output}: {reason}; choose another file for the output"
        )));
    }
    Ok(())
}

/// Returns the files that the run discovered and read.
///
/// The search for scripts and documents also opens old reports, so a file named like a report is only included if it
/// was actually used.
fn discovered_files(input: &RunInput, report: &Report) -> Vec<PathBuf> {
    let mut files = input.opened.paths();
    files.retain(|file| !by_name::may_be_report(&native::from_system(file)));

    let earlier = input.known.before.as_ref().map(|before| &before.report.sources);
    for sources in earlier.into_iter().chain([&report.sources]) {
        files.extend(sources.ids().map(|file| PathBuf::from(sources.name(file))));
    }
    files
}

/// Returns the inputs that the command line or the settings name: paths, settings files, baselines and saved state.
fn named_files(input: &RunInput, baseline: Option<&str>) -> Vec<PathBuf> {
    let mut names = Vec::from_iter(input.allowed.iter().map(String::as_str));
    names.extend(input.stdin.as_ref().map(|stdin| stdin.name.as_str()));
    for settings in input.settings.self_and_nested() {
        names.extend(settings.file.as_ref().map(|file| file.name.as_str()));
        names.extend(settings.run.pattern_context.extended.iter().map(|base| base.file.name.as_str()));
    }

    names.extend(baseline.into_iter().chain(input.baseline_file.as_deref()));
    let folders = input.settings.run.folders.values();
    names.extend(folders.iter().filter_map(|folder| folder.baseline_file.as_deref()));
    for state in &input.settings.run.states {
        names.extend(state.files.iter().map(|(name, _)| name.as_str()));
    }
    names.into_iter().map(PathBuf::from).collect()
}

/// Returns `true` if some run may read the file at `path`, which has this `text`, as configuration or as a script.
fn may_be_input(path: &str, text: &str) -> bool {
    let link_target =
        fs::canonicalize(path).map_or_else(|_| path.to_owned(), |target| native::from_system(&target));
    if !by_name::may_be_report(&link_target) {
        return true;
    }
    if by_name::extension(&link_target) == "md" && contains_any(text, &GUIDE_COMMANDS) {
        return true;
    }
    match role_of_text(text.as_bytes()) {
        // Notes and any JSON also look like YAML.
        Some(Role::Yaml) => is_baseline(text) || may_configure_kafka(&text.to_ascii_lowercase()),
        role => role.is_some(),
    }
}

/// Returns `true` if lower-case JSON or YAML mentions Kafka in a key, or anywhere if it is nested. A note such as
/// `todo: upgrade kafka` does neither.
fn may_configure_kafka(text: &str) -> bool {
    let is_nested = if text.trim_start().starts_with('{') {
        text.matches(['{', '[']).count() > 1
    } else {
        text.lines().any(|line| line.starts_with(' ') && line.contains(':'))
    };
    let mut keys =
        text.rsplit(':').skip(1).filter_map(|part| part.trim_end().rsplit([' ', ',', '\n']).next());
    is_nested && contains_any(text, &KAFKA_WORDS) || keys.any(|key| contains_any(key, &KAFKA_WORDS))
}

fn is_baseline(text: &str) -> bool {
    String::from_iter(text.split_whitespace().take(4)).starts_with(r#"{"version":1,"findings":"#)
}

/// Returns `true` if `text` looks like a report or a diagram of kraftlint.
///
/// That includes an empty file and `[]`, which several formats write if there are no findings.
fn is_earlier_output(text: &str) -> bool {
    let text = without_colours(text);
    matches!(text.trim(), "" | "[]")
        || kraftlint_load::is_report(text.as_bytes()) && !is_baseline(&text)
        || OUTPUT_PREFIXES.iter().any(|prefix| text.starts_with(prefix))
        || is_statistics(&text)
}

/// Returns `true` if `text` starts like the output of `--statistics`, such as `3  error  KL101`.
fn is_statistics(text: &str) -> bool {
    let words = Vec::from_iter(text.split_whitespace().take(3));
    matches!(words.as_slice(), [count, _, rule] if count.parse::<usize>().is_ok() && rule.starts_with("KL"))
}
