//! `kraftlint graph`: the clusters as a picture.

use super::args::{GraphArgs, GraphFormat, RuleArgs};
use super::check::nothing_found;
use super::write::{self, FileUpdate};
use super::{CommandError, Outcome, file_ending, note, overwrite, print, read};
use crate::output::{picture, plain};
use kraftlint_checks::settings::Detail;

pub(super) fn run(args: &GraphArgs) -> Result<Outcome, CommandError> {
    let mut input = read::input(&args.reading, &RuleArgs::default())?;
    input.settings.detail = Detail::Settings;
    let (report, _) = input.lint();
    if report.node_count() + report.client_count() == 0 {
        return Ok(nothing_found(&input, &report));
    }
    let is_svg = args.output_file.as_ref().is_some_and(|file| file.to_ascii_lowercase().ends_with(".svg"));
    let draw = match args.format.unwrap_or(if is_svg { GraphFormat::Svg } else { GraphFormat::Mermaid }) {
        GraphFormat::Mermaid => picture::mermaid,
        GraphFormat::Svg => picture::svg,
    };
    let Some(path) = &args.output_file else { return print(|out| draw(&report, out)) };
    overwrite::refuse_inputs([path], &input, &report, None)?;
    let mut new = Vec::new();
    draw(&report, &mut new).map_err(|e| CommandError(format!("cannot write the diagram: {e}")))?;
    write::files(&[FileUpdate { path, old: None, new: &new }])?;
    if let Some(line) = file_ending::note_for_graph(path) {
        note(&plain(&line));
    }
    Ok(Outcome::Clean)
}
