//! Invisible characters, which Java, Compose and shells treat as letters. They get into files when someone
//! copies a line from a web page or a document, and they make a key a different one.
//!
//! kraftlint reads the text as it was meant, without them; the finding explains what the programs do with it.

/// The name of an invisible character; `None` for visible ones, spaces and control characters. The joiners
/// U+200C and U+200D are part of words in some languages, and of many emoji.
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

/// What to write instead: a space if it looks like one, otherwise nothing.
pub fn replacement(character: char) -> &'static str {
    if character.is_whitespace() { " " } else { "" }
}

/// `no-break space (U+00A0)`
pub fn describe(character: char) -> String {
    format!("{} (U+{:04X})", name(character).unwrap_or("character"), u32::from(character))
}

/// The word that `text` looks like, and its first invisible character; `None` if it has none, or if other
/// characters are not ASCII.
pub fn meant(text: &str) -> Option<(String, char)> {
    if text.is_ascii() {
        return None;
    }
    let first = text.chars().find(|c| name(*c).is_some())?;
    let meant: String = text.chars().filter(|c| name(*c).is_none()).collect();
    let meant = meant.trim();
    (meant.is_ascii() && !meant.is_empty()).then(|| (meant.to_owned(), first))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tells_what_is_meant() {
        assert_eq!(meant("\u{a0} \u{200b}node.id"), Some(("node.id".to_owned(), '\u{a0}')));
        for plain in ["node.id", "caf\u{e9}\u{a0}", "\u{a0}", ""] {
            assert_eq!(meant(plain), None, "{plain:?}");
        }
        assert_eq!(describe('\u{a0}'), "no-break space (U+00A0)");
        assert_eq!((replacement('\u{a0}'), replacement('\u{200b}')), (" ", ""));
    }
}
