//! What clients, topics and brokers call the limit on the size of a message.

use std::ops::Range;
use std::sync::LazyLock;

use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::variables::bare;
use memchr::memmem::Finder;

/// Java and Python clients use this name, and so do many web servers.
pub(crate) const REQUEST: &str = "maxrequestsize";

/// Topics, brokers and clients all use these.
const SHARED: [&str; 2] = ["maxmessagebytes", "messagemaxbytes"];

/// Those of Benthos, Fluentd, franz-go and kafka-go.
const OF_LIBRARIES: [&str; 4] = ["maxmsgbytes", "maxsendlimitbytes", "producerbatchmaxbytes", "batchbytes"];

/// Each spelling has one of these.
static PARTS: LazyLock<[Finder<'_>; 3]> = LazyLock::new(|| ["ax", "MAX", "BatchBytes"].map(Finder::new));

/// A key, variable, option or identifier that contains the name of a limit.
#[derive(Clone)]
pub(crate) struct LimitName {
    pub(crate) range: Range<usize>,
    pub(crate) written: String,
    /// The known name inside it, without case, `.`, `-` and `_`.
    pub(crate) stem: &'static str,
    pub(crate) has_prefix: bool,
    /// The bytes that 1 stands for, as in `MAX_REQUEST_SIZE_MB`. `None` for an ending such as `_ERRORS`.
    pub(crate) unit: Option<i64>,
}

impl LimitName {
    fn at(text: &[u8], range: Range<usize>) -> Option<LimitName> {
        let written = std::str::from_utf8(text.get(range.clone())?).ok()?;
        let plain = bare(written);
        let stem =
            [REQUEST].into_iter().chain(SHARED).chain(OF_LIBRARIES).find(|stem| plain.contains(stem))?;
        let (prefix, ending) = plain.split_once(stem)?;

        let unit = match ending {
            "" | "config" | "bytes" | "inbytes" | "default" | "value" | "limit" => Some(1),
            "kb" | "inkb" => Some(1 << 10),
            "mb" | "inmb" => Some(1 << 20),
            _ => None,
        };
        let written = written.strip_prefix("-D").unwrap_or(written).trim_start_matches('.').to_owned();
        Some(LimitName { range, written, stem, has_prefix: !prefix.is_empty(), unit })
    }

    pub(crate) fn is_shared(&self) -> bool {
        SHARED.contains(&self.stem)
    }

    /// `MAX_REQUEST_SIZE` for `settings.MAX_REQUEST_SIZE`.
    pub(crate) fn identifier(&self) -> &str {
        self.written.rsplit('.').find(|part| bare(part).contains(self.stem)).unwrap_or(&self.written)
    }
}

pub(crate) fn has_limit(text: &[u8]) -> bool {
    unordered(text).next().is_some()
}

/// The names in a text, from its start to its end.
pub(crate) fn all(text: &[u8]) -> Vec<LimitName> {
    let mut all = Vec::from_iter(unordered(text));
    all.order_by_key(|name| name.range.start);
    all.dedup_by_key(|name| name.range.start);
    all
}

fn unordered(text: &[u8]) -> impl Iterator<Item = LimitName> {
    const LONGEST: usize = 120;
    let is_inside = |byte: &&u8| is_in_name(char::from(**byte));
    PARTS.iter().flat_map(move |part| part.find_iter(text)).filter_map(move |at| {
        let (before, after) = text.split_at(at);
        let end = at + after.iter().take(LONGEST).take_while(is_inside).count();
        // The shortest rest is that of `maxBytes`.
        if end - at < "axBytes".len() {
            return None;
        }
        let start = at - before.iter().rev().take(LONGEST).take_while(is_inside).count();
        LimitName::at(text, start..end)
    })
}

pub(crate) fn is_in_name(sign: char) -> bool {
    sign.is_ascii_alphanumeric() || matches!(sign, '.' | '_' | '-')
}

/// The words of any text in lower case: `new`, `aio`, `kafka` and `producer` for `new AIOKafkaProducer(`.
pub(crate) fn words(text: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut last = ' ';
    let mut signs = text.chars().peekable();
    while let Some(sign) = signs.next() {
        let is_beside_lower = last.is_ascii_lowercase() || signs.peek().is_some_and(char::is_ascii_lowercase);
        if sign.is_ascii_uppercase() && is_beside_lower {
            spaced.push(' ');
        }
        spaced.push(if sign.is_ascii_alphabetic() { sign.to_ascii_lowercase() } else { ' ' });
        last = sign;
    }
    spaced.split_whitespace().map(str::to_owned).collect()
}
