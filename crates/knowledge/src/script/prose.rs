//! Removes comments and messages from a script. A message is text that is only shown to a person. The remaining text keeps its spans.

use std::collections::BTreeSet;
use std::ops::Range;

use super::{Script, harm, parse_script};
use kraftlint_reading::container::CommandWords;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;
use kraftlint_reading::words::contains_any;

/// Returns the script in `text` without its comments and messages.
pub fn without_prose(text: &Text) -> Text {
    strip_prose(text, |script, _| script.messages.iter().map(offsets).collect())
}

/// Returns a normal form of a script, which is equal for two revisions that only differ in comments, messages, spacing and double quotes.
pub fn effective_code(text: &Text) -> String {
    let code = strip_prose(text, messages_without_effects).as_str().replace('"', "");
    let mut statements = Vec::new();
    for statement in code.split(['\n', ';']) {
        let statement = Vec::from_iter(statement.split_whitespace()).join(" ");
        // `>&2` is what remains of `echo … >&2`.
        if !matches!(statement.as_str(), "" | ">&2") {
            statements.push(statement);
        }
    }
    statements.join("\n")
}

/// Returns the ranges of the messages that have no side effects: each `$(…)` in them only reads.
fn messages_without_effects(script: &Script, _: &str) -> Vec<Range<usize>> {
    let side_effects =
        script.commands.iter().filter(|command| command.is_substituted() && !harm::only_reads(command));
    let effect_starts = BTreeSet::from_iter(side_effects.map(|command| command.span.start));
    let has_effect = |message: &Span| effect_starts.range(message.start..message.end).next().is_some();
    script.messages.iter().filter(|message| !has_effect(message)).map(offsets).collect()
}

/// Removes the comments and the leading messages from a health check. Later messages stay, because they may decide the exit status, as in
/// `nc x 1 || echo down`.
pub fn without_preamble(mut test: CommandWords) -> CommandWords {
    for word in &mut test.words {
        *word = strip_prose(word, leading_messages);
    }
    test
}

/// Returns `text` without its comments, and without the ranges that `messages` selects.
fn strip_prose(text: &Text, messages: fn(&Script, &str) -> Vec<Range<usize>>) -> Text {
    // Most texts are one line without a comment or a message, and need not be parsed.
    if !contains_any(text.as_str(), &["echo ", "printf ", " #", "\n"]) {
        return text.clone();
    }

    // The text is parsed as a file of its own, so that the spans of the script are offsets in the text.
    let script = parse_script(text.file(), text.as_str());
    let mut cuts = messages(&script, text.as_str());
    cuts.extend(script.comments.iter().map(offsets));
    cuts.order_by_key(|cut| cut.start);

    let (mut rest, mut start) = (Text::empty_at(text.place()), 0);
    for cut in cuts {
        rest.push(text.slice().range(start..cut.start.max(start)));
        start = cut.end.max(start);
    }
    rest.push(text.slice().range(start..text.as_str().len()));
    rest.slice().trim().to_text().with_place(text.place())
}

fn offsets(span: &Span) -> Range<usize> {
    span.start as usize..span.end as usize
}

/// Returns the ranges of the messages before the first other command, each with the `;`, `&&` or line break that follows it.
fn leading_messages(script: &Script, text: &str) -> Vec<Range<usize>> {
    let mut cuts = Vec::new();
    let commands = script.commands.iter().filter(|command| !command.only_starts_commands);
    for message in commands.take_while(|command| command.is_message) {
        let after = text.get(message.span.end as usize..).unwrap_or_default();
        // A redirection is outside the span of its command.
        let after = after.trim_start_matches(" >&2").trim_start_matches(' ');
        let next = [";", "&&", "\n"].iter().find_map(|separator| after.strip_prefix(separator));
        // A message that is the last command decides the exit status.
        let Some(next) = next.filter(|next| !next.trim().is_empty()) else { break };
        cuts.push(message.span.start as usize..text.len() - next.len());
    }
    cuts
}

#[cfg(test)]
mod tests {
    use kraftlint_reading::source::FileId;

    #[test]
    fn keeps_messages_that_may_decide_the_exit_status() {
        for (text, rest) in [
            ("# why\necho a >&2; echo b && nc x 1 # c\n", "nc x 1"),
            ("sh -c 'echo a;nc x 1'", "sh -c 'nc x 1'"),
            ("nc x 1 || echo down", "nc x 1 || echo down"),
            ("echo a || nc x 1", "echo a || nc x 1"),
            ("echo a | nc x 1", "echo a | nc x 1"),
            ("echo a\n", "echo a"),
        ] {
            let word = crate::script::text_of(FileId(0), text);
            assert_eq!(super::strip_prose(&word, super::leading_messages).as_str(), rest);
        }
    }
}
