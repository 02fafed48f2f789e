//! The text of a script without comments and messages. The rest keeps its places.

use std::collections::BTreeSet;
use std::ops::Range;

use super::{Script, harm, parse_script};
use kraftlint_reading::container::CommandWords;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;
use kraftlint_reading::words::contains_any;

/// Without all of them.
pub fn without_prose(text: &Text) -> Text {
    without(text, |script, _| script.messages.iter().map(offsets).collect())
}

/// What two revisions of a script share if only their comments, messages, indents and double quotes differ.
pub fn effective_code(text: &Text) -> String {
    let code = without(text, idle_messages).as_str().replace('"', "");
    let statements =
        code.split(['\n', ';']).map(|statement| Vec::from_iter(statement.split_whitespace()).join(" "));
    Vec::from_iter(statements.filter(|statement| !matches!(statement.as_str(), "" | ">&2"))).join("\n")
}

/// Those in which no `$(…)` does more than read.
fn idle_messages(script: &Script, _: &str) -> Vec<Range<usize>> {
    let acting =
        script.commands.iter().filter(|command| command.is_substituted() && !harm::only_reads(command));
    let acting = BTreeSet::from_iter(acting.map(|command| command.span.start));
    let idle =
        script.messages.iter().filter(|message| acting.range(message.start..message.end).next().is_none());
    idle.map(offsets).collect()
}

/// For a health check, in which only the messages before the first command have no say in the result.
pub fn without_preamble(mut test: CommandWords) -> CommandWords {
    test.words.iter_mut().for_each(|word| *word = without(word, first_messages));
    test
}

fn without(text: &Text, messages: fn(&Script, &str) -> Vec<Range<usize>>) -> Text {
    if !contains_any(text.as_str(), &["echo ", "printf ", " #", "\n"]) {
        return text.clone();
    }

    // Parsed as a file of its own, its spans are offsets in the text.
    let script = parse_script(text.file(), text.as_str());
    let mut cuts = messages(&script, text.as_str());
    cuts.extend(script.comments.iter().map(offsets));
    cuts.order_by_key(|cut| cut.start);

    let (mut rest, mut start) = (Text::at(text.place()), 0);
    for cut in cuts {
        rest.push(text.slice().range(start..cut.start.max(start)));
        start = cut.end.max(start);
    }
    rest.push(text.slice().range(start..text.as_str().len()));
    rest.slice().trim().to_text().placed(text.place())
}

fn offsets(span: &Span) -> Range<usize> {
    span.start as usize..span.end as usize
}

/// Each with the sign that leads to the next command.
fn first_messages(script: &Script, text: &str) -> Vec<Range<usize>> {
    let mut cuts = Vec::new();
    let commands = script.commands.iter().filter(|command| !command.delegates);
    for message in commands.take_while(|command| command.is_message) {
        let after = text.get(message.span.end as usize..).unwrap_or_default();
        let after = after.trim_start_matches(" >&2").trim_start_matches(' ');
        let next = [";", "&&", "\n"].iter().find_map(|sign| after.strip_prefix(sign));
        let Some(next) = next.filter(|next| !next.trim().is_empty()) else { break };
        cuts.push(message.span.start as usize..text.len() - next.len());
    }
    cuts
}

#[cfg(test)]
mod tests {
    use kraftlint_reading::source::FileId;

    #[test]
    fn keeps_what_decides() {
        for (text, rest) in [
            ("# why\necho a >&2; echo b && nc x 1 # c\n", "nc x 1"),
            ("sh -c 'echo a;nc x 1'", "sh -c 'nc x 1'"),
            ("nc x 1 || echo down", "nc x 1 || echo down"),
            ("echo a || nc x 1", "echo a || nc x 1"),
            ("echo a | nc x 1", "echo a | nc x 1"),
            ("echo a\n", "echo a"),
        ] {
            let word = crate::script::text_of(FileId(0), text);
            assert_eq!(super::without(&word, super::first_messages).as_str(), rest);
        }
    }
}
