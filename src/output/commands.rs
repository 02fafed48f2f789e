//! Sets the commands of a text apart from its prose, so that each can be pasted.
//!
//! Advice is one line, which is how JSON has it. In there, a command is the code after the word "run".

/// A part of a text.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum TextBlock<'t> {
    Prose(String),
    Command(&'t str),
}

/// Each command goes below its sentence: ``Run `ls -l` as root.`` becomes `Run this command as root:` and `ls -l`.
pub(super) fn blocks(mut text: &str) -> Vec<TextBlock<'_>> {
    let mut blocks = Vec::new();
    while let Some((before, command, after)) = next_command(text) {
        let (lead, rest) = match rest_of_sentence(after) {
            Some(("", rest)) => (format!("{}:", before.trim_end_matches(": run")), rest),
            Some((end, rest)) => (format!("{before} this command{end}:"), rest),
            None => (format!("{before}:"), after.trim_start_matches([',', ';', ' '])),
        };
        blocks.extend([TextBlock::Prose(lead), TextBlock::Command(command)]);
        text = rest;
    }
    if !text.is_empty() {
        blocks.push(TextBlock::Prose(text.to_owned()));
    }
    blocks
}

/// The first command of `text`, between what comes before and after it.
fn next_command(text: &str) -> Option<(&str, &str, &str)> {
    for (at, _) in text.match_indices('`').step_by(2) {
        let (before, code) = text.split_at(at);
        let Some(before) = before.strip_suffix(' ') else { continue };
        let is_asked_for = match before.rsplit(' ').next() {
            Some("run" | "Run") => true,
            Some("with") => code.starts_with("`kraftlint "),
            _ => false,
        };
        // A single word only names a program.
        if is_asked_for
            && let Some((command, after)) = split_code(code)
            && command.contains(' ')
        {
            return Some((before, command, after));
        }
    }
    None
}

/// The code with which `text` begins, and what follows it. A backtick in a quoted path does not end it.
pub(super) fn split_code(text: &str) -> Option<(&str, &str)> {
    let inside = text.strip_prefix('`')?;
    let mut rest = inside.char_indices();
    loop {
        match rest.next()? {
            (end, '`') => return Some((inside.get(..end)?, rest.as_str())),
            (_, '\\') => _ = rest.next(),
            (_, '\'') => _ = rest.find(|(_, c)| *c == '\''),
            _ => {}
        }
    }
}

/// Splits `text` at its first full stop. `None` if another command comes before that.
fn rest_of_sentence(text: &str) -> Option<(&str, &str)> {
    let (end, rest) = text.split_once(". ").or_else(|| Some((text.strip_suffix('.')?, "")))?;
    let is_in_code = end.matches('`').count() % 2 == 1;
    (!is_in_code && next_command(end).is_none()).then_some((end, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_goes_below_its_sentence() {
        let line = |block| match block {
            TextBlock::Prose(text) => text,
            TextBlock::Command(command) => format!("$ {command}"),
        };
        for (text, shown) in [
            ("Stop it: run `a b`. Wait.", "Stop it:|$ a b|Wait."),
            ("Run `find . x` as root. Wait.", "Run this command as root:|$ find . x|Wait."),
            ("Run `a b`, then run `c . d`.", "Run:|$ a b|then run:|$ c . d"),
            ("Run `a 'b`  c'`.", "Run:|$ a 'b`  c'"),
            ("Run `uuid` for `a b`.", "Run `uuid` for `a b`."),
            ("It has `a run ` b `c`.", "It has `a run ` b `c`."),
        ] {
            assert_eq!(Vec::from_iter(blocks(text).into_iter().map(line)).join("|"), shown);
        }
    }
}
