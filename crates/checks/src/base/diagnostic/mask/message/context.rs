//! The words of a log that are harmless because of what is around them. A log has names that no file has.

use std::ops::Range;
use std::sync::LazyLock;

use super::places;
use super::words::{MaskPattern, MessageWord, separator};
use crate::base::diagnostic::mask::harmless::{ShownWords, is_ordinary, trust};
use kraftlint_reading::hash::HashSet;

/// An id of Kafka, or a UUID.
static ID: LazyLock<MaskPattern> =
    LazyLock::new(|| MaskPattern::new("^(?:[A-Za-z0-9_-]{22}|[0-9a-f]{8}-[0-9a-f-]{27})$"));

static ABOUT_IDS: LazyLock<MaskPattern> = LazyLock::new(|| {
    MaskPattern::new(r"(?i-u)(?:cluster|directory|topic)[ ._-]?id|incarnation|uuid|kafka-storage")
});

/// What Compose, kubectl and a logger put before the message: the container, the time, the host, the thread.
static HEAD: LazyLock<MaskPattern> = LazyLock::new(|| {
    let container = r"(?:[A-Za-z0-9._-]+ +\| |\[pod/[^ ]+\] )?";
    let logger = r"(?:(?:[\[0-9]|[A-Z][a-z]{2} +[0-9])[^=\x22']{0,150}?[ \[](?:FATAL|SEVERE|ERROR|WARN|WARNING|INFO)[ \]])?";
    let of_librdkafka = r"%[0-7]\|[^ ]*\| ";
    let of_spring = r"[0-9]+ --- (?:\[[^\]]*\] )+";
    MaskPattern::new(&format!("^{container}{logger}(?:{of_librdkafka}|{of_spring})?"))
});

static HOST: LazyLock<MaskPattern> = LazyLock::new(|| MaskPattern::new(r"([A-Za-z0-9._-]+):[0-9]{4,5}"));

/// An id follows these words, and those that end in `id`.
const BEFORE_IDS: &str = "-t but cluster expected found got incarnation is match of read some string to was";

/// A name follows these words.
const BEFORE_NAMES: &str = "address broker class client cluster connector container directory eai_again enotfound file id listener \
                            listenername lookup matching mechanism named node partition principal protocol resolve server subject \
                            task user username";

/// It follows these also after a colon, where a new sentence starts otherwise.
const BEFORE_LISTS: &str = "group host hostname topic topics unknownhostexception";

/// What a line as a whole says about its words.
pub(super) struct LineContext<'t> {
    head_length: usize,
    is_about_ids: bool,
    /// Those that it also has with a port.
    hosts: HashSet<&'t str>,
    /// The values that were refused for harmless settings.
    refused: Vec<Range<usize>>,
}

impl<'t> LineContext<'t> {
    pub(super) fn of(line: &'t str) -> LineContext<'t> {
        LineContext {
            head_length: HEAD.find(line).first().map_or(0, regex::Match::end),
            is_about_ids: ABOUT_IDS.is_in(line),
            hosts: HOST.find(line).iter().map(regex::Match::as_str).collect(),
            refused: places::refused_values(line, ShownWords::Everything),
        }
    }

    /// Does the text around `word` say that it is a key, an id or a name?
    pub(super) fn announces(&self, word: &MessageWord<'_>) -> bool {
        let given = match separator(word.before) {
            Some('=') => trust(word.previous),
            Some(_) if word.previous.contains(['.', '_']) => trust(word.previous),
            _ => ShownWords::Nothing,
        };
        if given == ShownWords::Everything || word.end() <= self.head_length || self.is_id(word) {
            return true;
        }

        let is_label = word.text.chars().all(|c| c.is_ascii_alphanumeric() || "._-/".contains(c));
        if !is_label || !is_ordinary(word.text) {
            return false;
        }
        let is_key = separator(word.after) == Some('=') && word.text.contains(['.', '_']);
        let is_refused = self.refused.first().is_some_and(|value| value.contains(&word.start));
        is_key
            || is_refused
            || given == ShownWords::Ordinary
            || follows_noun(word)
            || self.hosts.contains(word.text)
    }

    fn is_id(&self, word: &MessageWord<'_>) -> bool {
        let previous = word.previous.to_ascii_lowercase();
        self.is_about_ids && (previous.ends_with("id") || has(BEFORE_IDS, &previous)) && ID.is_in(word.text)
    }
}

fn follows_noun(word: &MessageWord<'_>) -> bool {
    let noun = word.previous.rsplit('.').next().unwrap_or("").to_ascii_lowercase();
    if word.before.contains([',', '.', ';', '=']) {
        return false;
    }
    has(BEFORE_LISTS, &noun) || has(BEFORE_NAMES, &noun) && !word.before.contains(':')
}

fn has(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|known| known == word)
}
