//! KL017: a backslash that does not continue its command, because text follows it.
//!
//! Source: the Bash manual, "Escape Character"; systemd.syntax(7).

use crate::base::prelude::*;

/// How many lost lines are searched for a sign of Kafka.
const MOST_LINES: usize = 64;

/// Web pages often have the space that does not break.
const BLANKS: [char; 3] = [' ', '\t', '\u{a0}'];

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for script in cx.model.scripts.for_kafka() {
        let text = cx.sources.file(script.file).as_str();
        let is_own = |command: &&Command| !command.is_substituted() && command.span.file == script.file;
        let commands = Vec::from_iter(script.actions.commands.iter().filter(is_own));

        // `sudo` and the command behind it have the same words.
        let mut seen = HashSet::default();
        for (at, command) in commands.iter().enumerate() {
            let Some(cut) = Cut::in_word(command, text).or_else(|| Cut::after_words(command, text)) else {
                continue;
            };
            if is_about_kafka(commands.get(at..).unwrap_or_default()) && seen.insert(cut.place) {
                out.push(cx.about(cx.started_by(script.file), cut.finding()));
            }
        }
    }
}

/// Where a command ends too early.
struct Cut {
    /// The backslash.
    place: Span,
    cause: Cause,
}

enum Cause {
    Space,
    Text,
    /// An empty line or a comment comes next, and then more options.
    Gap,
    InComment,
}

impl Cut {
    fn new(command: &Command, offset: usize, cause: Cause) -> Cut {
        Cut { place: Span::new(command.span.file, offset..offset + 1), cause }
    }

    /// The backslash has become a part of a word.
    fn in_word(command: &Command, text: &str) -> Option<Cut> {
        let offset = command.words.iter().find_map(|word| stray_backslash(text, word.span))?;
        let (behind, below) = text.get(offset + 1..)?.split_once('\n')?;
        if behind.ends_with('\\') || below.lines().next()?.trim().is_empty() {
            return None;
        }

        // Other programs may want a space as an argument: `cut -d \ `.
        let is_known = starts_with_any(command.program(), &["docker", "podman", "kafka-", "-"]);
        let cause = if behind.trim().is_empty() { Cause::Space } else { Cause::Text };
        (is_known || starts_with_option(below)).then(|| Cut::new(command, offset, cause))
    }

    /// The backslash ends its line, but the options below it are not among the words.
    fn after_words(command: &Command, text: &str) -> Option<Cut> {
        let end = command.words.last()?.span.end as usize;
        let rest = text.get(end..).filter(|rest| rest.trim_start_matches(BLANKS).starts_with(['\\', '#']))?;
        let (rest_of_line, below) = rest.split_once('\n')?;
        let before = rest_of_line.trim_end().strip_suffix('\\')?;

        let cause = if before.contains('#') { Cause::InComment } else { Cause::Gap };
        starts_with_option(below).then(|| Cut::new(command, end + before.len(), cause))
    }

    fn finding(&self) -> Finding {
        let (why, advice) = match self.cause {
            Cause::Space => ("a space follows this backslash", "Remove the spaces after the backslash."),
            Cause::Text => (
                "text follows this backslash",
                "End the line with the backslash, and put comments above the command.",
            ),
            Cause::Gap => (
                "a comment or an empty line follows this backslash",
                "Remove that line, or move it above the command.",
            ),
            Cause::InComment => ("this backslash is in a comment", "Move the comment above the command."),
        };
        Finding::new(Code::KL017, self.place, format!("the command ends too early, because {why}"))
            .label("does not continue the command")
            .help(format!("{advice} Otherwise the command runs without the lines below it."))
            .effect(Effect::RefusesStart, None)
    }
}

fn starts_with_option(text: &str) -> bool {
    let mut lines = text.lines().map(str::trim).take(MOST_LINES);
    lines.find(|line| !line.is_empty() && !line.starts_with('#')).is_some_and(|line| line.starts_with('-'))
}

/// The offset of a backslash that escapes a blank at either end of a word, or the start of a comment.
fn stray_backslash(text: &str, word: Span) -> Option<usize> {
    let start = word.start as usize;
    let (before, after) = text.get(start..word.end as usize)?.rsplit_once('\\')?;
    let is_stray = match after.strip_prefix(BLANKS) {
        Some(rest) => before.is_empty() || matches!(rest, "" | "#"),
        None => before.is_empty() && after.starts_with('#'),
    };
    is_stray.then_some(start + before.len())
}

/// Does the first command name Kafka, or one of the lines that it has lost?
fn is_about_kafka(commands: &[&Command]) -> bool {
    let Some(first) = commands.first() else { return false };
    let is_part = |command: &&&Command| {
        first.span.contains(command.span)
            || command.texts().next().is_some_and(|word| word.starts_with('-') || word.contains(':'))
    };
    let mut parts = commands.iter().take(MOST_LINES).take_while(is_part);
    parts.any(|command| command.has_word_with("kafka") || command.has_word_with("KAFKA"))
}
