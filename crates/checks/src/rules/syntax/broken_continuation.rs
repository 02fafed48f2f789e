//! KL017: a backslash that does not continue its command, because text follows it.
//!
//! Source: the Bash manual, "Escape Character"; systemd.syntax(7).

use crate::rules::prelude::*;

/// How many lost lines are searched for a sign of Kafka.
const MOST_LINES: usize = 64;

/// Web pages often have the space that does not break.
const BLANKS: [char; 3] = [' ', '\t', '\u{a0}'];

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for script in cx.model.scripts.for_kafka() {
        let Ok(text) = std::str::from_utf8(cx.sources.file(script.file).bytes()) else { continue };
        let is_own = |command: &&Command| !command.is_substituted() && command.span.file == script.file;
        let commands = Vec::from_iter(script.actions.commands.iter().filter(is_own));

        // `sudo` and the command behind it have the same words.
        let mut seen = HashSet::default();
        for (at, command) in commands.iter().enumerate() {
            let Some(cut) = Cut::of(command, text) else { continue };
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
    after: After,
}

/// What follows the backslash.
enum After {
    Space,
    Text,
    /// An empty line or a comment, and then more options.
    Gap,
}

impl Cut {
    fn of(command: &Command, text: &str) -> Option<Cut> {
        let end = command.words.last()?.span.end as usize;
        let (rest_of_line, below) = text.get(end..)?.split_once('\n')?;
        let at = |start: usize, after| Cut { place: Span::new(command.span.file, start..start + 1), after };

        let mut lines = below.lines().map(str::trim).take(MOST_LINES);
        let next = lines.find(|line| !line.is_empty() && !line.starts_with('#'))?;
        if rest_of_line.trim_start().trim_end_matches('\r') == "\\" {
            return next.starts_with('-').then_some(at(end + rest_of_line.find('\\')?, After::Gap));
        }

        // Other programs may want a space as an argument: `cut -d \ `.
        let program = command.program();
        if !next.starts_with('-')
            && !["docker", "podman", "kafka-", "-"].iter().any(|start| program.starts_with(start))
        {
            return None;
        }
        let start = command.words.iter().rev().find_map(|word| stray_backslash(text, word.span))?;
        let behind = text.get(start + 1..end + rest_of_line.len())?;
        if behind.contains('\n') || below.lines().next()?.trim().is_empty() {
            return None;
        }
        Some(at(start, if behind.trim().is_empty() { After::Space } else { After::Text }))
    }

    fn finding(&self) -> Finding {
        let (what, advice) = match self.after {
            After::Space => ("a space", "Remove the spaces after the backslash."),
            After::Text => ("text", "End the line with the backslash, and put comments above the command."),
            After::Gap => ("a comment or an empty line", "Remove that line, or move it above the command."),
        };
        Finding::new(
            Code::KL017,
            self.place,
            format!("the command ends too early, because {what} follows this backslash"),
        )
        .label("does not continue the command")
        .help(format!("The command runs without the lines below. {advice}"))
        .effect(Effect::RefusesStart, None)
    }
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
