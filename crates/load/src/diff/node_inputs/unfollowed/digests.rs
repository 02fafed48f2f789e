//! Reduces the lines of a statement to digests, which a plan can compare without storing any secret in them.

use super::concerned_nodes::ConcernedNodes;
use super::statements::{CodeLine, split_words};
use crate::diff::node_inputs::harmless_options::{self, OPTION_MASK};
use crate::shared::files::ansible_delivery::digest;
use kraftlint_model::diff::unfollowed_lines::{LineRelevance, UnfollowedLine};

/// Returns a digest of the words in each of the `lines` of a statement in `file`.
///
/// Harmless options such as `--wait` get separate digests, which are all attached to the first line.
pub(super) fn digest_lines(
    file: &str,
    lines: &[CodeLine],
    reason: LineRelevance,
    nodes: &ConcernedNodes,
) -> Vec<UnfollowedLine> {
    let text = Vec::from_iter(lines.iter().map(|line| line.text.as_str())).join("\n");
    let option_ranges = harmless_options::find(file, &text);
    let options = option_ranges.iter().filter_map(|range| text.get(range.clone()));
    let mut option_digests =
        Vec::from_iter(options.map(|option| digest(Vec::from_iter(split_words(option)))));
    let text_without_options = harmless_options::mask(&text, &option_ranges).replace(OPTION_MASK, "");

    let mut digested = Vec::new();
    for (line, line_text) in lines.iter().zip(text_without_options.lines()) {
        let words = Vec::from_iter(line_text.split_whitespace().filter(|word| *word != "\\"));
        if words.is_empty() {
            continue;
        }
        digested.push(UnfollowedLine {
            number: line.number,
            digest: digest(words),
            harmless_options: std::mem::take(&mut option_digests),
            reason,
            nodes: nodes.clone(),
        });
    }
    digested
}
