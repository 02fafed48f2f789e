//! Placeholders: parts of a value that a person or another program replaces before Kafka reads the file. Their
//! final value is unknown.

use std::ops::Range;

use super::provider;
use kraftlint_reading::jinja;
use kraftlint_reading::text::Text;

/// Does `text` have a placeholder, or an empty name or password to fill in?
pub fn is_in(text: &str) -> bool {
    text.contains('=') && ["=\"\"", "=''"].iter().any(|empty| text.contains(empty)) || find(text).is_some()
}

/// Was the whole value left out before the file was shared? `XXXXXXXX`, `changeme`, `<cluster id>`.
pub fn is_blanked(text: &str) -> bool {
    let mut letters = text.chars();
    let first = letters.next();
    text.len() > 1 && letters.all(|c| Some(c) == first)
        || text.starts_with(['<', '{'])
        || text.replace(['-', '_'], "").eq_ignore_ascii_case("changeme")
}

/// `value` with a hole for each placeholder.
pub fn unknown(value: &Text) -> Text {
    let value = &jinja::with_holes(value);
    let (text, mut at) = (value.as_str(), 0);
    let mut out = Text::at(value.place());
    while let Some(found) = text.get(at..).and_then(find) {
        let found = at + found.start..at + found.end;
        out.push(value.slice().range(at..found.start));
        out.push_hole(value.slice().range(found.clone()).span());
        at = found.end;
    }
    out.push(value.slice().range(at..text.len()));
    out
}

/// The first placeholder in `text`.
fn find(text: &str) -> Option<Range<usize>> {
    const BRACKETS: [(&str, &str); 11] = [
        ("${", "}"),
        ("$(", ")"),
        ("{{", "}}"),
        ("{%", "%}"),
        ("[[", "]]"),
        ("[%", "%]"),
        ("{", "}"),
        ("<", ">"),
        ("@", "@"),
        ("%", "%"),
        ("__", "__"),
    ];
    let inside = |sign: &str| text.strip_prefix(sign)?.strip_suffix(sign);
    if inside(":").is_some_and(is_constant) || ["_", "__"].into_iter().filter_map(inside).any(is_word) {
        return Some(0..text.len());
    }
    // One search instead of one for each, because hardly any value has a bracket.
    if !text.bytes().fold(false, |any, b| any | matches!(b, b'$' | b'{' | b'[' | b'<' | b'@' | b'%'))
        && !text.contains("__")
    {
        return asked(text);
    }
    let bracketed = BRACKETS.iter().filter_map(|(open, close)| {
        // If the brackets may also be literal text, they must contain a plain name.
        let is_name = match *open {
            "{{" | "{%" => |inside: &str| !inside.is_empty(),
            "__" => is_constant,
            _ if open == close => is_word,
            _ => is_told,
        };
        let starts = text.match_indices(*open).map(|(start, _)| start);
        let mut all =
            starts.map_while(|start| Some((start, text.get(start + open.len()..)?.split_once(*close)?)));
        all.find(|(_, (inside, _))| is_name(inside))
            .map(|(start, (_, after))| start..text.len() - after.len())
    });
    // The outermost one, if several start at the same position.
    bracketed.chain(asked(text)).min_by_key(|found| (found.start, usize::MAX - found.end))
}

fn is_word(inside: &str) -> bool {
    let legal = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-');
    inside.starts_with(|c: char| c.is_ascii_alphabetic()) && inside.chars().all(legal)
}

fn is_constant(inside: &str) -> bool {
    is_word(inside) && !inside.contains(char::is_lowercase)
}

/// A description that a person might write as a placeholder: it has a letter and no separator of values; or
/// `{0}`, the first argument. Other numbers in braces belong to regular expressions.
fn is_told(inside: &str) -> bool {
    let is_reference = inside.split_once(':').is_some_and(|(name, _)| provider::is_usual(name));
    inside == "0"
        || inside.chars().any(char::is_alphabetic)
            && !is_reference
            && !inside.contains(['=', ';', '"', '\'', '\n'])
}

/// `YOUR_BROKER`, `your-api-key`, `CHANGE_ME`: up to the end of the word.
fn asked(text: &str) -> Option<Range<usize>> {
    const WORDS: [&str; 12] = [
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
    // Hardly any value has the start of one of them, and this takes much less time than searching for all.
    let is_start = |part: &[u8]| {
        part.first_chunk::<4>().is_some_and(|part| {
            matches!(&(u32::from_le_bytes(*part) | 0x2020_2020).to_le_bytes(), b"your" | b"chan" | b"repl")
        })
    };
    if !text.as_bytes().windows(4).any(is_start) {
        return None;
    }
    let lower = text.to_ascii_lowercase();
    let found = WORDS.iter().filter_map(|word| {
        let start = lower.find(word)?;
        let begins = lower.get(..start)?.chars().next_back().is_none_or(|before| !before.is_alphanumeric());
        let part_of_word = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-' | '.');
        let rest = lower.get(start + word.len()..)?;
        let length = rest.find(|c| !part_of_word(c)).unwrap_or(rest.len());
        begins.then(|| start..start + word.len() + length)
    });
    found.min_by_key(|found| found.start)
}

#[cfg(test)]
mod tests {
    use super::is_in;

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
            assert!(is_in(text), "{text}");
        }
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
            assert!(!is_in(text), "{text}");
        }
    }
}
