//! A file without the comments and messages that the parser has found in its scripts.

use std::borrow::Cow;
use std::sync::Arc;

use kraftlint_knowledge::script::Script;
use kraftlint_reading::source::{FileId, Span};

/// A script without any of these has none, so it is not parsed.
pub(crate) const PROSE: [&str; 4] = ["echo", "printf", "cat ", "#"];

/// The `text` of a file with blanks in their place.
pub(crate) fn without_prose<'t>(text: &'t str, file: FileId, scripts: &[Arc<Script>]) -> Cow<'t, str> {
    if scripts.is_empty() {
        return Cow::Borrowed(text);
    }
    let mut is_prose = vec![false; text.len()];
    let mut mark = |span: &Span, value: bool| {
        if span.file == file {
            is_prose.get_mut(span.start as usize..span.end as usize).unwrap_or_default().fill(value);
        }
    };
    for script in scripts {
        script.messages.iter().for_each(|span| mark(span, true));
        // `echo "$(kafka-acls …)"` runs that command.
        for command in script.commands.iter().filter(|command| command.is_substituted()) {
            mark(&command.span, false);
        }
        script.comments.iter().for_each(|span| mark(span, true));
    }

    let blank =
        |(byte, is_prose): (u8, bool)| if is_prose && !byte.is_ascii_whitespace() { b' ' } else { byte };
    String::from_utf8(text.bytes().zip(is_prose).map(blank).collect()).map_or(Cow::Borrowed(text), Cow::Owned)
}
