//! Matches ASCII text against shell patterns, as used in `case`, file names, `${NAME#…}`, `${NAME%…}` and `${NAME/…/…}`.

use std::ops::RangeInclusive;

/// A set of characters: `0-9a-f`, `[:digit:]`.
pub(super) struct CharacterClass(Vec<RangeInclusive<u8>>);

impl CharacterClass {
    /// Parses a set without its enclosing brackets. Returns `None` for escapes, non-ASCII text and unsupported named classes.
    pub(super) fn parse(written: &str) -> Option<CharacterClass> {
        let written = written.replace("[:digit:]", "0-9").replace("[:alpha:]", "a-zA-Z");
        let written = written.replace("[:upper:]", "A-Z").replace("[:lower:]", "a-z");
        if written.is_empty() || !written.is_ascii() || written.contains(['[', '\\']) {
            return None;
        }
        let (mut ranges, mut rest) = (Vec::new(), written.as_bytes());
        loop {
            let (range, remaining) = match rest {
                [first, b'-', last, remaining @ ..] => (*first..=*last, remaining),
                [only, remaining @ ..] => (*only..=*only, remaining),
                [] => return Some(CharacterClass(ranges)),
            };
            ranges.push(range);
            rest = remaining;
        }
    }

    /// Returns the characters of the set, in the order in which they are written.
    pub(super) fn bytes(self) -> Vec<u8> {
        self.0.into_iter().flatten().collect()
    }

    pub(super) fn contains(&self, byte: u8) -> bool {
        self.0.iter().any(|range| range.contains(&byte))
    }
}

/// One element of a shell pattern.
enum PatternPart {
    /// `*`
    AnyText,
    /// `?`
    AnyByte,
    Byte(u8),
    /// `[a-z]`
    In(CharacterClass),
    /// `[!a-z]`
    NotIn(CharacterClass),
}

impl PatternPart {
    fn accepts(&self, byte: u8) -> bool {
        match self {
            PatternPart::AnyText | PatternPart::AnyByte => true,
            PatternPart::Byte(expected) => *expected == byte,
            PatternPart::In(class) => class.contains(byte),
            PatternPart::NotIn(class) => !class.contains(byte),
        }
    }
}

/// A shell pattern such as `kafka-[0-9]*`.
pub(super) struct ShellPattern(Vec<PatternPart>);

impl ShellPattern {
    /// Parses a pattern. Returns `None` for escapes, parentheses, unsupported classes and non-ASCII text.
    pub(super) fn parse(written: &str) -> Option<ShellPattern> {
        let written = written.replace("[:digit:]]", "0-9]");
        let (mut parts, mut rest) = (Vec::new(), written.as_str());
        while let Some(byte) = rest.bytes().next() {
            rest = rest.get(1..)?;
            parts.push(match byte {
                b'*' => PatternPart::AnyText,
                b'?' => PatternPart::AnyByte,
                b'[' => {
                    let (inside, remaining) = rest.split_once(']')?;
                    rest = remaining;
                    match inside.strip_prefix(['!', '^']) {
                        Some(excluded) => PatternPart::NotIn(CharacterClass::parse(excluded)?),
                        None => PatternPart::In(CharacterClass::parse(inside)?),
                    }
                }
                // The option `extglob` decides what a parenthesis means.
                b'(' | b'\\' => return None,
                _ => PatternPart::Byte(byte),
            });
        }
        Some(ShellPattern(parts))
    }

    pub(super) fn matches(&self, text: &str) -> bool {
        self.prefixes(text).last() == Some(&text.len())
    }

    /// Returns the lengths of the prefixes of `text` that match, shortest first.
    pub(super) fn prefixes(&self, text: &str) -> Vec<usize> {
        matching_lengths(self.0.iter(), text.as_bytes())
    }

    /// Returns the lengths of the suffixes of `text` that match, shortest first.
    pub(super) fn suffixes(&self, text: &str) -> Vec<usize> {
        matching_lengths(self.0.iter().rev(), &Vec::from_iter(text.bytes().rev()))
    }
}

/// Returns the lengths of the prefixes of `text` that match all `parts`, shortest first.
fn matching_lengths<'p>(parts: impl Iterator<Item = &'p PatternPart>, text: &[u8]) -> Vec<usize> {
    // The offsets in `text` at which the parts so far may end.
    let mut ends = vec![0];
    for part in parts {
        ends = match (part, ends.first()) {
            (_, None) => break,
            (PatternPart::AnyText, Some(first)) => (*first..=text.len()).collect(),
            _ => ends
                .into_iter()
                .filter(|end| text.get(*end).is_some_and(|byte| part.accepts(*byte)))
                .map(|end| end + 1)
                .collect(),
        };
    }
    ends
}
