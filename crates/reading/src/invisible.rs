//! Recognises invisible characters, which Java, Compose and shells treat like letters.
//!
//! They get into files when someone copies a line from a web page or a document, and they turn a key into a different key.
//! kraftlint reads the text without them, as it was intended, and reports what the real programs do with it.

/// Returns the name of an invisible character, or `None` for visible characters, ordinary spaces and control characters.
///
/// The joiners U+200C and U+200D are not listed, because they are part of words in some languages, and of many emoji.
pub fn name(character: char) -> Option<&'static str> {
    Some(match character {
        '\u{a0}' => "no-break space",
        '\u{ad}' => "soft hyphen",
        '\u{202f}' => "narrow no-break space",
        '\u{1680}' | '\u{2000}'..='\u{200a}' | '\u{205f}' => "typographic space",
        '\u{3000}' => "ideographic space",
        '\u{200b}' => "zero-width space",
        '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => "direction mark",
        '\u{2060}' => "word joiner",
        '\u{feff}' => "byte order mark",
        _ => return None,
    })
}

/// Returns the text to write in place of an invisible character: a space for whitespace, and otherwise nothing.
pub fn replacement(character: char) -> &'static str {
    if character.is_whitespace() { " " } else { "" }
}

/// Describes a character for a message, such as `no-break space (U+00A0)`.
pub fn describe(character: char) -> String {
    format!("{} (U+{:04X})", name(character).unwrap_or("character"), u32::from(character))
}

/// Returns `text` trimmed and without its invisible characters, together with the first of those characters.
///
/// Returns `None` if `text` has no invisible character, or if the remaining text is empty or not ASCII.
pub fn intended_word(text: &str) -> Option<(String, char)> {
    if text.is_ascii() {
        return None;
    }

    let first_invisible = text.chars().find(|c| name(*c).is_some())?;
    let visible: String = text.chars().filter(|c| name(*c).is_none()).collect();
    let word = visible.trim();
    if !word.is_ascii() || word.is_empty() {
        return None;
    }
    Some((word.to_owned(), first_invisible))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_intended_word() {
        assert_eq!(intended_word("\u{a0} \u{200b}node.id"), Some(("node.id".to_owned(), '\u{a0}')));
        for plain in ["node.id", "caf\u{e9}\u{a0}", "\u{a0}", ""] {
            assert_eq!(intended_word(plain), None, "{plain:?}");
        }
        assert_eq!(describe('\u{a0}'), "no-break space (U+00A0)");
        assert_eq!((replacement('\u{a0}'), replacement('\u{200b}')), (" ", ""));
    }
}
