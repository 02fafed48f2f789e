//! Reads the baselines of a run.

use super::RunInput;
use crate::failure::CommandError;
use crate::invocation::{Invocation, OptionPurpose, helps, typed_path};
use kraftlint_checks::diagnostic::Baseline;
use kraftlint_checks::join_names;
use kraftlint_checks::report::Report;
use kraftlint_checks::settings::Settings;
use kraftlint_reading::source::{FileContent, UntrackedFiles, fs, path};

/// Leaves out the findings of the baseline that the user has `named`, or else of those in the settings.
pub(crate) fn apply(input: &mut RunInput, named: Option<&str>) -> Result<(), CommandError> {
    input.invocation.add(OptionPurpose::Rules, "--baseline", named);
    let untracked = input.untracked.as_deref();
    input.known.baseline = match (named, &input.baseline_file) {
        (Some(file), _) => Some(read(file, &input.invocation)?),
        (None, Some(file)) => Some(read_from_settings(file, &input.invocation, untracked)?),
        (None, None) => None,
    };
    input.invocation.has_baseline = input.known.baseline.is_some();

    for folder in input.settings.run.folders_mut().values_mut() {
        if named.is_some() {
            // It may have been written further up.
            folder.baseline = input.known.baseline.as_ref().filter(|_| folder.is_outer).cloned();
            continue;
        }

        let Some(file) = &folder.baseline_file else { continue };
        let of_folder = input.invocation.with_paths(&[folder_of(&folder.settings)]);
        match read_from_settings(file, &of_folder, untracked) {
            Ok(baseline) => folder.baseline = Some(baseline),
            Err(CommandError(why)) if folder.is_outer => input.notes.push(why),
            Err(failure) => return Err(failure),
        }
    }
    Ok(())
}

/// Applies the baseline, unless it `is_skipped` with `--no-baseline`. A command in the advice then still updates the baseline that is there.
pub(crate) fn choose(
    input: &mut RunInput,
    named: Option<&str>,
    is_skipped: bool,
) -> Result<(), CommandError> {
    if !is_skipped {
        return apply(input, named);
    }
    input.invocation.add(OptionPurpose::Rules, "--baseline", named);
    input.invocation.has_baseline = named.is_some() || input.baseline_file.is_some();
    Ok(())
}

/// The way out if findings may only be reported because their files have moved.
pub(crate) fn note_on_move(input: &RunInput, report: &Report) -> Option<String> {
    if report.diagnostics.is_empty() {
        return None;
    }

    let note = |baseline: &Baseline, settings: &Settings, invocation: &Invocation| {
        let base = &settings.path_base;
        let mut gone = baseline.files_with_alike(&report.diagnostics);
        gone.retain(|file| !fs::exists(path::join(&base.folder, file)));
        let (exist, them) = match gone.len() {
            0 => return None,
            1 => ("exists", "it"),
            _ => ("exist", "them"),
        };
        Some(format!(
            "the baseline has such findings for {}, which no longer {exist}. If you only moved {them}, run {}, \
             which accepts all current findings.",
            join_names(&gone),
            invocation.command(&["baseline", "update"])
        ))
    };
    let of_top = input.known.baseline.as_ref().and_then(|own| note(own, &input.settings, &input.invocation));
    of_top.or_else(|| {
        input.settings.run.folders.values().iter().find_map(|folder| {
            let of_folder = input.invocation.with_paths(&[folder_of(&folder.settings)]);
            note(folder.baseline.as_ref()?, &folder.settings, &of_folder)
        })
    })
}

/// Reads a baseline, which the paths and options of `invocation` would create.
pub(crate) fn read(file: &str, invocation: &Invocation) -> Result<Baseline, CommandError> {
    let bytes = fs::read(file).map_err(|e| match e.kind() {
        std::io::ErrorKind::NotFound => {
            let create = invocation.command(&["baseline", "create"]);
            CommandError(format!("{file}: it does not exist; {create} creates it"))
        }
        _ => CommandError(format!("{file}: {e}")),
    })?;
    Baseline::parse(FileContent::decode(&bytes).body())
        .map_err(|why| CommandError(format!("{file}: {}", helps::completed(&why, invocation))))
}

/// A commit with the settings but without their baseline would fail in every other clone.
fn read_from_settings(
    file: &str,
    invocation: &Invocation,
    untracked: Option<&UntrackedFiles>,
) -> Result<Baseline, CommandError> {
    let baseline = read(file, invocation)?;
    if untracked.is_some_and(|untracked| untracked.is_treated_as_missing(file)) {
        return Err(CommandError(format!(
            "{file}: the settings name this baseline, but it is not in git; run `git add {}`",
            typed_path(file)
        )));
    }
    Ok(baseline)
}

fn folder_of(settings: &Settings) -> String {
    let folder = settings.file.as_ref().map(|file| path::parent(&file.name));
    folder.filter(|folder| !folder.is_empty()).unwrap_or(".").to_owned()
}
