//! Finds review comments in files of any format.
//!
//! A comment `kraftlint: ignore[KL903] REASON` above a command accepts an edit to it that no rule can check.

use crate::shared::files::ansible_delivery::digest;
use kraftlint_model::diff::unfollowed_lines::ReviewComment;
use kraftlint_reading::source::DIRECTIVE_PREFIX;

/// The codes and names of the rules that a review comment ignores. Whoever accepts that a command deletes data has reviewed it.
const RULE_NAMES: [&str; 6] =
    ["KL903", "partly-seen", "KL962", "retention-lowered", "KL974", "restart-erases-data"];

const COMMENT_MARKERS: [&str; 5] = ["#", "//", "--", "REM", "::"];

/// The maximum number of lines that are examined for each comment, so that the time stays linear in the length of the file.
const MAX_LINES_PER_COMMENT: usize = 50;

/// Returns the review comments in `text`, each with the lines of the command that it covers.
pub(super) fn find(text: &str) -> Vec<ReviewComment> {
    if !text.contains(DIRECTIVE_PREFIX) {
        return Vec::new();
    }
    let lines = Vec::from_iter(text.lines().map(str::trim));

    let mut reviews = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        let Some(comment) = parse_review(line) else { continue };

        // The command is on the first line that is not a comment, which is this line if the review follows code.
        let lines_from_review = || lines.iter().skip(index).take(MAX_LINES_PER_COMMENT);
        let comment_count = lines_from_review().take_while(|line| is_comment_line(line)).count();
        let continuation_count =
            lines_from_review().skip(comment_count).take_while(|line| line.ends_with('\\')).count();
        let first_line = index + comment_count + 1;
        reviews.push(ReviewComment {
            digest: digest(comment),
            lines: first_line..=first_line + continuation_count,
        });
    }
    reviews
}

/// Returns the text after `kraftlint:`, if `line` has a comment that ignores one of the rules and gives a reason.
fn parse_review(line: &str) -> Option<&str> {
    let (before, comment) = line.split_once(DIRECTIVE_PREFIX)?;
    let (rules, reason) = comment.trim_start().strip_prefix("ignore[")?.split_once(']')?;

    let is_in_comment = COMMENT_MARKERS.iter().any(|marker| before.trim_end().ends_with(marker));
    let names_rule = rules.split(',').any(|rule| RULE_NAMES.contains(&rule.trim()));
    let has_reason = !reason.trim().is_empty();
    if is_in_comment && names_rule && has_reason { Some(comment) } else { None }
}

fn is_comment_line(line: &str) -> bool {
    // Batch files and makefiles may put `@` before a comment.
    let first_word = line.trim_start_matches('@').split(' ').next();
    line.starts_with('#') || first_word.is_some_and(|word| COMMENT_MARKERS.contains(&word))
}
