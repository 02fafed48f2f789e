//! The gaps that have a finding. `--strict` adds one for each other gap that keeps a check from its answer.

use super::values;
use crate::base::prelude::*;
use crate::base::wording::gap_kinds;

/// Their lines. A comment accepts all gaps of a line, and none of the next.
#[derive(Default)]
pub(crate) struct ReportedLines(HashSet<(FileId, usize)>);

impl ReportedLines {
    pub(crate) fn among(cx: &Context<'_>, found: &[Finding]) -> ReportedLines {
        let mut reported = ReportedLines::default();
        let gaps = found.iter().filter(|finding| finding.fails_strict() && !finding.is_consequence());
        for finding in gaps.filter(|gap| cx.settings_for(gap).strict) {
            let labels = [&finding.primary].into_iter().chain(&finding.related);
            labels.for_each(|label| _ = reported.add(cx, label.span));

            for node in finding.nodes.iter().filter_map(|at| cx.model.node(*at)) {
                explained_holes(node).for_each(|hole| _ = reported.add(cx, hole));
            }
        }
        reported
    }

    pub(crate) fn has(&self, cx: &Context<'_>, place: Span) -> bool {
        self.0.contains(&cx.sources.line(cx.sources.origin(place)))
    }

    /// Returns true if the line is new.
    pub(crate) fn add(&mut self, cx: &Context<'_>, place: Span) -> bool {
        self.0.insert(cx.sources.line(cx.sources.origin(place)))
    }
}

/// The holes that the findings about a node cover, although they may point elsewhere.
fn explained_holes(node: &Node) -> impl Iterator<Item = Span> {
    let has_open_file = node.is_written_by_script || node.gap_unless_installer().is_some();
    let is_in_file = move |own: &&Setting| {
        has_open_file && matches!(own.origin, SettingOrigin::File | SettingOrigin::Image)
    };
    let settings = node.settings.iter().filter(is_in_file).chain(values::compared(node));
    settings.flat_map(|setting| gap_kinds::holes(&setting.value))
}
