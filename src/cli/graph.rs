//! `kraftlint graph`: the clusters as a picture.

use super::args::{Graph, GraphFormat, RuleArgs};
use super::check::nothing_found;
use super::{Failure, Outcome, print, read};
use crate::output::picture;
use engine::settings::Detail;

pub(super) fn run(args: &Graph) -> Result<Outcome, Failure> {
    let mut input = read::input(&args.reading, &RuleArgs::default())?;
    input.settings.detail = Detail::Settings;
    let (report, _) = input.lint();
    if report.node_count() + report.client_count() == 0 {
        return Ok(nothing_found(&input, &report));
    }
    print(|out| match args.format {
        GraphFormat::Mermaid => picture::mermaid(&report, out),
        GraphFormat::Svg => picture::svg(&report, out),
    })
}
