//! Text for a hover, as Markdown or as plain text. Whatever comes from the files stays text.

use gen_lsp_types::{MarkupContent, MarkupKind};

use crate::output::plain;

/// A paragraph.
pub(super) enum MarkupBlock {
    Title(String),
    Text(String),
    /// Lines in which no character has a meaning.
    Code(Vec<String>),
    /// Its text, and an address that does not come from the files.
    Link(&'static str, String),
}

pub(super) fn write(blocks: &[MarkupBlock], is_plain: bool) -> MarkupContent {
    let paragraphs = blocks.iter().map(|block| match block {
        MarkupBlock::Title(text) | MarkupBlock::Text(text) if is_plain => plain(text).into_owned(),
        MarkupBlock::Title(text) => format!("**{}**", escaped(text)),
        MarkupBlock::Text(text) => escaped(text),
        MarkupBlock::Code(lines) => {
            let text = lines.iter().map(|line| plain(line)).collect::<Vec<_>>().join("\n");
            if is_plain { text } else { format!("```text\n{}\n```", text.replace("```", "'''")) }
        }
        MarkupBlock::Link(text, address) if is_plain => format!("{text}: {address}"),
        MarkupBlock::Link(text, address) => format!("[{text}]({address})"),
    });
    let kind = if is_plain { MarkupKind::PlainText } else { MarkupKind::Markdown };
    MarkupContent { kind, value: paragraphs.collect::<Vec<_>>().join("\n\n") }
}

/// `text` with a backslash before whatever could start markup or a link.
fn escaped(text: &str) -> String {
    let (text, mut out) = (plain(text), String::new());
    for (at, c) in text.char_indices() {
        let (before, rest) = text.split_at(at);
        let is_markup = match c {
            '_' => !before.ends_with(char::is_alphanumeric),
            ':' => rest.starts_with("://"),
            '.' => before.ends_with("www"),
            '#' | '-' | '+' => at == 0,
            _ => "\\`*[]<>&~|@$".contains(c),
        };
        out.extend(is_markup.then_some('\\').into_iter().chain([c]));
    }
    out
}
