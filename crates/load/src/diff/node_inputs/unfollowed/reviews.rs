//! Finds the comments that accept an edit which no rule can judge, in files of any format.

use crate::shared::files::ansible_delivery::digest;
use kraftlint_model::diff::unfollowed_lines::ReviewComment;
use kraftlint_reading::source::MARK;

const RULE: [&str; 2] = ["KL903", "partly-seen"];
const SIGNS: [&str; 5] = ["#", "//", "--", "REM", "::"];

/// The most lines that one comment covers, so that a file full of comments costs no more than its length.
const MOST_LINES: usize = 50;

pub(super) fn find(text: &str) -> Vec<ReviewComment> {
    if !text.contains(MARK) {
        return Vec::new();
    }
    let lines = Vec::from_iter(text.lines().map(str::trim));

    let mut reviews = Vec::new();
    for (at, line) in lines.iter().enumerate() {
        let Some(comment) = review_in(line) else { continue };
        let below = || lines.iter().skip(at).take(MOST_LINES);
        let comments = below().take_while(|line| is_comment(line)).count();
        let continued = below().skip(comments).take_while(|line| line.ends_with('\\')).count();
        let first = at + comments + 1;
        reviews.push(ReviewComment { digest: digest(comment), lines: first..=first + continued });
    }
    reviews
}

/// The text of a comment that names the rule and gives a reason.
fn review_in(line: &str) -> Option<&str> {
    let (lead, comment) = line.split_once(MARK)?;
    let (rules, reason) = comment.trim_start().strip_prefix("ignore[")?.split_once(']')?;
    let is_in_comment = SIGNS.iter().any(|sign| lead.trim_end().ends_with(sign));
    let names_rule = rules.split(',').any(|rule| RULE.contains(&rule.trim()));
    (is_in_comment && names_rule && !reason.trim().is_empty()).then_some(comment)
}

fn is_comment(line: &str) -> bool {
    SIGNS.iter().any(|sign| line.trim_start_matches('@').split(' ').next() == Some(sign))
        || line.starts_with('#')
}
