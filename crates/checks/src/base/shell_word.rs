//! Quotes text for the commands that kraftlint prints.

use std::borrow::Cow;

/// `text` as one word for a shell.
pub fn quoted(text: &str) -> Cow<'_, str> {
    let is_plain = text.chars().all(|c| c.is_ascii_alphanumeric() || "-_./:,".contains(c));
    // Printing may put a space between two colons, so that a build server does not see a command.
    if is_plain && !text.is_empty() && !text.contains("::") {
        return text.into();
    }
    format!("'{}'", text.replace('\'', r"'\''")).into()
}
