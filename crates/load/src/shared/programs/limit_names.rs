//! Finds the names that clients, topics and brokers use for the message size limit, in any text and spelling.
//!
//! Also splits such names and the text around them into words, which show whose limit is meant.

use std::ops::Range;
use std::sync::LazyLock;

use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use memchr::memmem::Finder;

/// The stem of `max.request.size`. Java and Python clients use this name, and so do many web servers.
pub(crate) const REQUEST_SIZE_STEM: &str = "maxrequestsize";

/// The stems that topics, brokers and clients all use.
const SHARED_STEMS: [&str; 2] = ["maxmessagebytes", "messagemaxbytes"];

/// The stems that Benthos, Fluentd, franz-go and kafka-go use.
const LIBRARY_STEMS: [&str; 4] = ["maxmsgbytes", "maxsendlimitbytes", "producerbatchmaxbytes", "batchbytes"];

/// Fast searchers for candidates. Each recognised spelling contains one of these fragments.
static FRAGMENTS: LazyLock<[Finder<'_>; 3]> = LazyLock::new(|| ["ax", "MAX", "BatchBytes"].map(Finder::new));

/// How far a name is followed in each direction from its fragment.
const MAX_SCAN_BYTES: usize = 120;

/// A key, variable, option or identifier that contains the name of a limit.
#[derive(Clone)]
pub(crate) struct LimitName {
    pub(crate) range: Range<usize>,
    /// The name as it is written, without a leading `-D` or dot.
    pub(crate) written: String,
    /// The known limit name that it contains, in lower case and without `.`, `-` and `_`.
    pub(crate) stem: &'static str,
    /// Something precedes the stem, as in `KAFKA_MAX_REQUEST_SIZE`.
    pub(crate) has_prefix: bool,
    /// The size of the value's unit in bytes, such as 1 MiB for `MAX_REQUEST_SIZE_MB`. `None` for an unknown suffix such as `_ERRORS`.
    pub(crate) unit: Option<i64>,
}

impl LimitName {
    /// Returns `None` if the name at `range` contains no known stem.
    fn parse(text: &[u8], range: Range<usize>) -> Option<LimitName> {
        let written = std::str::from_utf8(text.get(range.clone())?).ok()?;
        let normalised = relaxed_name(written);
        let stem = [REQUEST_SIZE_STEM]
            .into_iter()
            .chain(SHARED_STEMS)
            .chain(LIBRARY_STEMS)
            .find(|stem| normalised.contains(stem))?;
        let (prefix, ending) = normalised.split_once(stem)?;

        let unit = match ending {
            "" | "config" | "bytes" | "inbytes" | "default" | "value" | "limit" => Some(1),
            "kb" | "inkb" => Some(1 << 10),
            "mb" | "inmb" => Some(1 << 20),
            _ => None,
        };
        let written = written.strip_prefix("-D").unwrap_or(written).trim_start_matches('.').to_owned();
        Some(LimitName { range, written, stem, has_prefix: !prefix.is_empty(), unit })
    }

    /// Returns `true` if topics, brokers and clients all use this name, so that it does not show whose limit it is.
    pub(crate) fn has_shared_stem(&self) -> bool {
        SHARED_STEMS.contains(&self.stem)
    }

    /// Returns the part between dots that contains the stem, or else the whole name.
    ///
    /// For example, `settings.MAX_REQUEST_SIZE` gives `MAX_REQUEST_SIZE`.
    pub(crate) fn identifier(&self) -> &str {
        self.written.rsplit('.').find(|part| relaxed_name(part).contains(self.stem)).unwrap_or(&self.written)
    }
}

/// Returns `true` if `text` contains the name of a size limit.
pub(crate) fn contains_limit_name(text: &[u8]) -> bool {
    find_unordered(text).next().is_some()
}

/// Returns the limit names in `text`, in the order in which they appear.
pub(crate) fn find_all(text: &[u8]) -> Vec<LimitName> {
    let mut names = Vec::from_iter(find_unordered(text));
    names.order_by_key(|name| name.range.start);
    names.dedup_by_key(|name| name.range.start);
    names
}

/// Returns the limit names in `text` in any order, and possibly more than once.
fn find_unordered(text: &[u8]) -> impl Iterator<Item = LimitName> {
    let is_name_byte = |byte: &&u8| is_name_character(char::from(**byte));
    FRAGMENTS.iter().flat_map(move |finder| finder.find_iter(text)).filter_map(move |offset| {
        let (before, after) = text.split_at(offset);
        let end = offset + after.iter().take(MAX_SCAN_BYTES).take_while(is_name_byte).count();
        // Fast path: no name has less text from its fragment to its end than `messageMaxBytes`.
        if end - offset < "axBytes".len() {
            return None;
        }
        let start = offset - before.iter().rev().take(MAX_SCAN_BYTES).take_while(is_name_byte).count();
        LimitName::parse(text, start..end)
    })
}

/// Returns `true` if `character` can be part of a key, variable or option name.
pub(crate) fn is_name_character(character: char) -> bool {
    character.is_ascii_alphanumeric() || matches!(character, '.' | '_' | '-')
}

/// Splits any text into lower-case words, such as `new`, `aio`, `kafka` and `producer` for `new AIOKafkaProducer(`.
pub(crate) fn split_into_words(text: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut previous = ' ';
    let mut characters = text.chars().peekable();
    while let Some(character) = characters.next() {
        let is_beside_lower =
            previous.is_ascii_lowercase() || characters.peek().is_some_and(char::is_ascii_lowercase);
        if character.is_ascii_uppercase() && is_beside_lower {
            spaced.push(' ');
        }
        spaced.push(if character.is_ascii_alphabetic() { character.to_ascii_lowercase() } else { ' ' });
        previous = character;
    }
    spaced.split_whitespace().map(str::to_owned).collect()
}
