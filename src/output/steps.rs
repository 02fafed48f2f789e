//! The parts of a help that people read better as a list: lines to paste, and the steps of a change with the way to say that they are done.

use super::plain;
use engine::diagnostic::{Diagnostic, Severity};

/// The help of a finding, with the numbered steps at its end taken out.
pub(super) struct Help {
    pub(super) text: String,
    /// Without their numbers.
    pub(super) steps: Vec<String>,
}

impl Help {
    pub(super) fn of(finding: &Diagnostic) -> Help {
        let help = plain(&finding.help);
        if finding.code.is_about_change() {
            split(&help)
        } else {
            Help { text: help.into_owned(), steps: Vec::new() }
        }
    }
}

/// A number only starts a step after the end of a sentence: in `Keep the id 1. Then`, it is an id.
fn split(help: &str) -> Help {
    let (mut parts, mut rest) = (Vec::new(), help);
    loop {
        let mark = format!("{}. ", parts.len() + 1);
        let mut cuts = rest.match_indices(&mark).filter_map(|(at, _)| rest.split_at_checked(at));
        let Some((part, next)) = cuts.find(|(part, _)| part.ends_with(". ") || part.ends_with(": ")) else {
            break;
        };
        parts.push(part.trim_end().to_owned());
        rest = next.strip_prefix(&mark).unwrap_or(next);
    }
    if parts.len() < 2 {
        return Help { text: help.to_owned(), steps: Vec::new() };
    }
    parts.push(rest.to_owned());
    Help { text: parts.remove(0), steps: parts }
}

/// A help with lines to paste, which follow `this line:` or `these lines:` in backticks.
pub(super) struct Paste<'h> {
    /// Up to the colon.
    pub(super) before: &'h str,
    pub(super) lines: Vec<&'h str>,
    pub(super) after: &'h str,
}

impl<'h> Paste<'h> {
    pub(super) fn of(help: &'h str) -> Paste<'h> {
        let parts = ["this line: `", "these lines: `"].iter().find_map(|mark| {
            let (before, rest) = help.split_at_checked(help.find(mark)? + mark.len() - " `".len())?;
            let (lines, after) = rest.strip_prefix(" `")?.split_once("`.")?;
            Some(Paste { before, lines: lines.split("`, `").collect(), after: after.trim_start() })
        });
        parts.unwrap_or(Paste { before: help, lines: Vec::new(), after: "" })
    }
}

/// How to accept a change, if one of `findings` needs that.
pub(super) fn how_to_accept<'d>(findings: impl IntoIterator<Item = &'d Diagnostic>) -> Option<String> {
    let first = findings.into_iter().find(|d| d.code.is_about_change() && d.severity > Severity::Info)?;
    Some(format!(
        "Once a change is safe, write `# kraftlint: ignore[{}] REASON` above its line.",
        first.code.id()
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_to_paste_are_taken_out() {
        let paste = Paste::of("It `fails`. Add these lines: `a: 1.0`, `b=x,y`. Then `wait`.");
        assert_eq!((paste.before, paste.after), ("It `fails`. Add these lines:", "Then `wait`."));
        assert_eq!(paste.lines, ["a: 1.0", "b=x,y"]);
        assert!(Paste::of("Remove this line: it is `wrong`.").lines.is_empty());
    }

    #[test]
    fn numbers_in_sentences_are_not_steps() {
        let help = split("Keep the id 1. Or else: 1. Add the node 2. 2. Wait for 3. 3. Stop it.");
        assert_eq!(help.text, "Keep the id 1. Or else:");
        assert_eq!(help.steps, ["Add the node 2.", "Wait for 3.", "Stop it."]);
        assert!(split("The voters were: 1. Keep them.").steps.is_empty());
    }
}
