//! `kraftlint baseline`: records today's findings.

use std::path::Path;

use super::args::{BaselineArgs, BaselineCommand};
use super::write::{self, FileUpdate};
use super::{CommandError, Outcome, check, note, read, saved_state};
use crate::input::{RunInput, baseline};
use crate::invocation::{OptionPurpose, typed_path};
use crate::output::plain;
use crate::output::text::{OutputAudience, tame};
use kraftlint_checks::diagnostic::{self, Baseline};
use kraftlint_checks::join_names;
use kraftlint_checks::path_base::PathBase;

/// The default file.
const NAME: &str = "kraftlint-baseline.json";

pub(super) fn run(command: &BaselineCommand) -> Result<Outcome, CommandError> {
    let (BaselineCommand::Create(args) | BaselineCommand::Update(args) | BaselineCommand::Prune(args)) =
        command;
    let mut input = read::input(&args.reading, &args.rules)?;
    saved_state::read(&mut input, &args.state)?;
    input.invocation.add(OptionPurpose::Rules, "--baseline", &args.baseline);
    let path = path(args, &input);
    let before = match command {
        BaselineCommand::Create(_) if Path::new(path).exists() => {
            let update = input.invocation.command(&["baseline", "update"]);
            return Err(CommandError(format!("{path} already exists; {update} rewrites it")));
        }
        BaselineCommand::Create(_) => Baseline::default(),
        _ => baseline::read(path, &input.invocation)?,
    };
    let (mut report, model) = input.lint();
    saved_state::require_use(&input, &model, &report)?;
    // A wrong folder must not empty a baseline.
    if report.nothing_found() {
        return Ok(check::nothing_found(&input, &report));
    }

    let outer = outer_base(&input, path);
    if let Some(base) = outer {
        diagnostic::finish(&mut report.diagnostics, &report.sources, base);
    }
    let base = outer.unwrap_or(&input.settings.path_base);
    let found = Baseline::of(&report.diagnostics, &report.sources, base);
    let folders: Vec<String> = input
        .roots
        .iter()
        .map(|root| base.path(&kraftlint_reading::source::path::normalise(root)).into_owned())
        .collect();
    let mut after = before.pruned(&found, &folders);
    if !matches!(command, BaselineCommand::Prune(_)) {
        after.extend(found);
    }
    write::files(&[FileUpdate {
        path,
        old: None,
        new: tame(&after.text(), OutputAudience::Json).as_bytes(),
    }])?;
    let (added, removed) = (after.more_than(&before), before.more_than(&after));
    let findings = if after.len() == 1 { "finding" } else { "findings" };
    note(&format!("{path}: {} known {findings} ({added} added, {removed} removed)", after.len()));
    for line in input.notes.iter().cloned().chain(other_baselines(&input, path)) {
        note(&plain(&format!("note: {line}")));
    }
    if input.baseline_file.is_none() && outer.is_none() {
        note(&format!(
            "To use it, add `--baseline {}`, or set it at the top of kraftlint.toml: baseline = \"{path}\"",
            typed_path(path)
        ));
    }
    Ok(Outcome::Clean)
}

/// If settings further up name this file, its paths are relative to them. Otherwise the entries of other folders would be lost.
fn outer_base<'i>(input: &'i RunInput, written: &str) -> Option<&'i PathBase> {
    let own = &input.settings.path_base;
    let whole = |name: &str| kraftlint_reading::source::path::join(&own.working_directory, name);
    let mut outer = input.settings.run.folders.values().iter().filter(|folder| folder.is_outer);
    let owner = outer.rfind(|folder| folder.baseline_file.as_deref().map(whole) == Some(whole(written)))?;
    Some(&owner.settings.path_base)
}

/// A run writes one file, with the findings of all folders.
fn other_baselines(input: &RunInput, written: &str) -> Option<String> {
    let folders = input.settings.run.folders.values();
    let files = folders.iter().filter_map(|folder| folder.baseline_file.as_deref());
    let files = Vec::from_iter(files.filter(|file| *file != written));
    if files.is_empty() {
        return None;
    }
    Some(format!(
        "{}: not changed; to write the baseline of a folder, pass that folder as PATH",
        join_names(&files)
    ))
}

fn path<'a>(args: &'a BaselineArgs, input: &'a RunInput) -> &'a str {
    args.baseline.as_deref().or(input.baseline_file.as_deref()).unwrap_or(NAME)
}
