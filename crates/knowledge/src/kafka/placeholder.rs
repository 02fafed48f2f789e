//! Placeholders: parts of a value that a person or another program replaces before Kafka reads the file. Their
//! final value is unknown.

use std::cmp::Reverse;
use std::ops::Range;

use super::provider;
use kraftlint_reading::jinja;
use kraftlint_reading::text::Text;

/// Returns `true` if `text` has a placeholder, or an empty value to fill in, such as `password=""`.
pub fn has_placeholder(text: &str) -> bool {
    let has_empty_value = text.contains('=') && ["=\"\"", "=''"].iter().any(|empty| text.contains(empty));
    has_empty_value || find(text).is_some()
}

/// Returns `true` if the whole value was redacted before the file was shared: `XXXXXXXX`, `changeme`, `<cluster id>` or `{id}`.
pub fn is_redacted(text: &str) -> bool {
    let mut characters = text.chars();
    let first = characters.next();
    let repeats_one_character = text.len() > 1 && characters.all(|c| Some(c) == first);
    repeats_one_character
        || text.starts_with(['<', '{'])
        || text.replace(['-', '_'], "").eq_ignore_ascii_case("changeme")
}

/// Returns `value` with a hole in place of each placeholder.
pub fn replace_with_holes(value: &Text) -> Text {
    let value = &jinja::replace_tags_with_holes(value);
    let text = value.as_str();
    let mut replaced = Text::empty_at(value.place());
    let mut position = 0;
    while let Some(found) = text.get(position..).and_then(find) {
        let placeholder = position + found.start..position + found.end;
        replaced.push(value.slice().range(position..placeholder.start));
        position = placeholder.end;
        replaced.push_hole(value.slice().range(placeholder).span());
    }
    replaced.push(value.slice().range(position..text.len()));
    replaced
}

/// A pair of delimiters that can enclose a placeholder.
struct Brackets {
    open: &'static str,
    close: &'static str,
    /// Decides whether the enclosed text is a placeholder. Delimiters that also occur in literal values need a stricter test.
    accepts: fn(&str) -> bool,
}

const BRACKETS: [Brackets; 11] = [
    Brackets { open: "${", close: "}", accepts: is_description },
    Brackets { open: "$(", close: ")", accepts: is_description },
    Brackets { open: "{{", close: "}}", accepts: |inside| !inside.is_empty() },
    Brackets { open: "{%", close: "%}", accepts: |inside| !inside.is_empty() },
    Brackets { open: "[[", close: "]]", accepts: is_description },
    Brackets { open: "[%", close: "%]", accepts: is_description },
    Brackets { open: "{", close: "}", accepts: is_description },
    Brackets { open: "<", close: ">", accepts: is_description },
    Brackets { open: "@", close: "@", accepts: is_name },
    Brackets { open: "%", close: "%", accepts: is_name },
    // `shop__orders__v1` is a literal value.
    Brackets { open: "__", close: "__", accepts: is_upper_case_name },
];

impl Brackets {
    /// Finds the first placeholder in these brackets. The range includes the brackets.
    fn find_in(&self, text: &str) -> Option<Range<usize>> {
        for (start, _) in text.match_indices(self.open) {
            let (inside, after) = text.get(start + self.open.len()..)?.split_once(self.close)?;
            if (self.accepts)(inside) {
                return Some(start..text.len() - after.len());
            }
        }
        None
    }
}

/// Finds the first placeholder in `text`. If several start at the same position, the longest is returned.
fn find(text: &str) -> Option<Range<usize>> {
    if is_whole_value_placeholder(text) {
        return Some(0..text.len());
    }
    // Fast path: hardly any value has a bracket.
    if !may_have_brackets(text) {
        return find_prompt(text);
    }
    let bracketed = BRACKETS.iter().filter_map(|brackets| brackets.find_in(text));
    bracketed.chain(find_prompt(text)).min_by_key(|found| (found.start, Reverse(found.end)))
}

/// Returns `true` for the forms that are only placeholders as a whole value: `:BOOTSTRAP_SERVERS:`, `_nodeId_` or `__tolerance__`.
fn is_whole_value_placeholder(text: &str) -> bool {
    let between = |delimiter: &str| text.strip_prefix(delimiter)?.strip_suffix(delimiter);
    between(":").is_some_and(is_upper_case_name) || ["_", "__"].into_iter().filter_map(between).any(is_name)
}

/// Returns `false` if none of [`BRACKETS`] can open in `text`.
fn may_have_brackets(text: &str) -> bool {
    text.bytes().fold(false, |any, b| any | matches!(b, b'$' | b'{' | b'[' | b'<' | b'@' | b'%'))
        || text.contains("__")
}

fn is_name(text: &str) -> bool {
    let is_name_char = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-');
    text.starts_with(|c: char| c.is_ascii_alphabetic()) && text.chars().all(is_name_char)
}

fn is_upper_case_name(text: &str) -> bool {
    is_name(text) && !text.contains(char::is_lowercase)
}

/// Returns `true` if the text between brackets reads like a description of a value, as in `{Kafka Broker URL}`.
fn is_description(inside: &str) -> bool {
    // `{0}` is the first argument of a format string. Other numbers belong to regular expressions, such as `[a-z]{2}`.
    if inside == "0" {
        return true;
    }
    // Kafka itself resolves `${file:/run/secrets/kafka:password}`.
    let is_provider_reference =
        inside.split_once(':').is_some_and(|(name, _)| provider::is_common_name(name));
    // The brackets may belong to a literal value, as in the JAAS option `password="b<c=d>";`.
    let has_syntax = inside.contains(['=', ';', '"', '\'', '\n']);
    inside.chars().any(char::is_alphabetic) && !is_provider_reference && !has_syntax
}

/// The lower-case beginnings of words that prompt the reader to fill in a value.
const PROMPTS: [&str; 12] = [
    "your_",
    "your-",
    "your ",
    "change_me",
    "change-me",
    "change me",
    "changeme",
    "change_this",
    "change-this",
    "change this",
    "replace_",
    "replace-",
];

/// Finds the first word that prompts for a value, such as `YOUR_BROKER`, `your-api-key` or `CHANGE_ME`.
fn find_prompt(text: &str) -> Option<Range<usize>> {
    // Fast path: hardly any value has a prompt.
    if !text.as_bytes().windows(4).any(may_start_prompt) {
        return None;
    }
    let lower = text.to_ascii_lowercase();
    let words = PROMPTS.iter().filter_map(|prompt| word_starting_with(&lower, prompt));
    words.min_by_key(|word| word.start)
}

/// Returns `true` if `bytes` starts with the first four letters of one of [`PROMPTS`], ignoring case.
fn may_start_prompt(bytes: &[u8]) -> bool {
    let Some(letters) = bytes.first_chunk::<4>() else { return false };
    // Setting the bit 0x20 converts an ASCII letter to lower case.
    let lower = (u32::from_le_bytes(*letters) | 0x2020_2020).to_le_bytes();
    matches!(&lower, b"your" | b"chan" | b"repl")
}

/// Returns the range of the word that begins at the first occurrence of `prefix`, or `None` if that occurrence is inside a word.
fn word_starting_with(text: &str, prefix: &str) -> Option<Range<usize>> {
    let start = text.find(prefix)?;
    if text.get(..start)?.ends_with(char::is_alphanumeric) {
        return None;
    }
    let is_word_char = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-' | '.');
    let rest = text.get(start + prefix.len()..)?;
    let rest_of_word = rest.find(|c| !is_word_char(c)).unwrap_or(rest.len());
    Some(start..start + prefix.len() + rest_of_word)
}

#[cfg(test)]
mod tests {
    use super::has_placeholder;

    #[test]
    fn knows_what_is_to_be_filled_in() {
        for text in [
            "${brokers}",
            "${KAFKA:localhost:9092}",
            "{{ host }}:9092",
            "<bootstrap-server>",
            "@kafka.url@",
            "%BROKER%:9092",
            ":BOOTSTRAP_SERVERS:",
            "__tolerance__",
            "_nodeId_",
            "__BROKER_HOST__:9092",
            "$(HOST):9092",
            "{Confluent Cloud endpoint or Kafka Broker URL}",
            "YOUR_BROKER:9092",
            "{0}",
            "PlainLoginModule required username=\"\" password=\"\";",
            "PlainLoginModule required username=\"<API-key>\" password=\"x\";",
        ] {
            assert!(has_placeholder(text), "{text}");
        }
    }

    #[test]
    fn literal_values_are_not_placeholders() {
        for text in [
            "localhost:9092",
            "",
            "PlainLoginModule required username=\"a\" password=\"b<c=d>\";",
            "RULE:[1:$1@$0](.*@MYDOMAIN.COM)s/@.*//",
            "mayor-office:9092",
            "RULE:^CN=([a-z]{2}),.*$/$1/",
            "${file:/run/secrets/kafka:password}",
            "50%",
            "shop__orders__v1",
            "__consumer_offsets,__transaction_state",
            "a@b.c,d@e.f",
        ] {
            assert!(!has_placeholder(text), "{text}");
        }
    }
}
