//! Blanks out the comments and printed messages that the shell parser has found in the scripts of a file.

use std::borrow::Cow;
use std::sync::Arc;

use kraftlint_knowledge::script::Script;
use kraftlint_reading::source::{FileId, Span};

/// A script without any of these strings has neither comments nor messages, so it does not have to be parsed.
pub(crate) const PROSE_MARKERS: [&str; 4] = ["echo", "printf", "cat ", "#"];

/// Returns the `text` of `file` with spaces in place of the comments and messages of its `scripts`. Byte offsets stay the same.
pub(crate) fn blank_comments_and_messages<'t>(
    text: &'t str,
    file: FileId,
    scripts: &[Arc<Script>],
) -> Cow<'t, str> {
    if scripts.is_empty() {
        return Cow::Borrowed(text);
    }

    let mut is_prose = vec![false; text.len()];
    for script in scripts {
        for &message in &script.messages {
            flags_in(&mut is_prose, file, message).fill(true);
        }
        // The command in `echo "$(kafka-acls …)"` runs, although it is part of a message.
        for command in script.commands.iter().filter(|command| command.is_substituted()) {
            flags_in(&mut is_prose, file, command.span).fill(false);
        }
        for &comment in &script.comments {
            flags_in(&mut is_prose, file, comment).fill(true);
        }
    }

    let blank =
        |(byte, is_prose): (u8, bool)| if is_prose && !byte.is_ascii_whitespace() { b' ' } else { byte };
    String::from_utf8(text.bytes().zip(is_prose).map(blank).collect()).map_or(Cow::Borrowed(text), Cow::Owned)
}

/// Returns the part of `flags`, which has one entry for each byte of `file`, that `span` covers. It is empty for a span in another file.
fn flags_in(flags: &mut [bool], file: FileId, span: Span) -> &mut [bool] {
    if span.file != file {
        return &mut [];
    }
    flags.get_mut(span.range()).unwrap_or_default()
}
