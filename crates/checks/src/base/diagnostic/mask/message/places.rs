//! The places in a message where a secret stands, even if it is a known word.

use std::ops::Range;
use std::sync::LazyLock;

use super::words::{self, MaskPattern, MessageWord, QUOTES, separator};
use super::{forms, vocabulary};
use crate::base::diagnostic::mask::harmless::{ShownWords, trust};
use crate::base::diagnostic::mask::{HIDDEN, credentials, merge};
use kraftlint_knowledge::secret::{is_reference, is_secret_key};

/// The group of each is the secret. A message may be cut, so its end also closes a quote.
static SENTENCES: LazyLock<[MaskPattern; 2]> = LazyLock::new(|| {
    let of_parsers = [
        // A quote in a password shifts the rest of a JAAS entry into these places.
        r"Value not specified for key '(.*?)(?:' in JAAS|$)",
        r"Invalid login module control flag '(.*?)(?:' in JAAS|$)",
        r"expected \[[^\]]*\], (?:found|read) \[(?:end of file\]|(.*)\])",
        r"Unrecognized token '(.*?)(?:': was|$)",
        r"invalid character '([A-Za-z0-9])'",
        // Go prints bytes as numbers.
        r"\[([0-9]{2,3}(?: [0-9]{1,3}){5,})",
    ];
    let of_logins = [
        r"(?i-u:authorization)[\\\x22']*[:=][ \[\\\x22']*(?i-u:basic|bearer|digest|token) ([^\x22'\]]+)",
        r"(?i-u:cookie)[\\\x22']*[:=][ \[\\\x22']*([^\x22'\]]+)",
        r"(?:Basic|Bearer) ([A-Za-z0-9._~+/=-]{16,})",
        r" (?:-u|--user)[ =][\x22']?[^ :]+:([^ ]+)",
        r"(?:name=[^ ]*|\[),?(?:salted)?password=((?:[^\]]|\][^ '\x22,.)])*)",
    ];
    [MaskPattern::new(&of_parsers.join("|")), MaskPattern::new(&of_logins.join("|"))]
});

/// Kafka names the setting after a value that it refuses.
static REFUSED: LazyLock<MaskPattern> =
    LazyLock::new(|| MaskPattern::new(r"[Ii]nvalid value:? (.*?) for (?:configuration|config|key) [^ ]"));

/// The words with which a sentence about a password goes on. Any other word may be the password.
const ABOUT_PASSWORDS: &str = "a and are at authentication available be but callback can cannot configured could did do does empty \
    end error expected expired failed field file for from given got has have hidden if in incorrect invalid is length may minLength \
    mismatch missing must needed needs no nor not null of on or parameter please property provided required set should specified supplied that \
    the to too unbound unset using verification was were when which will with wrong yes you";

/// `message` with stars in these places.
pub(super) fn hide(message: &str) -> String {
    let mut secrets = refused_values(message, ShownWords::Nothing);
    secrets.extend(credentials(message));
    for found in SENTENCES.iter().flat_map(|pattern| pattern.find(message)) {
        if !found.as_str().ends_with("[end of file]") {
            secrets.push(found.range());
        }
    }
    let message = with_stars(message, secrets);
    with_stars(&message, after_keys(&message))
}

/// The values that `message` refuses for the settings that get this trust.
pub(super) fn refused_values(message: &str, given: ShownWords) -> Vec<Range<usize>> {
    let mut values = Vec::new();
    for value in REFUSED.find(message) {
        let setting = message.get(value.end()..).and_then(|rest| rest.split([' ', ':']).nth(3)).unwrap_or("");
        // Kafka reports a failed test of its certificates in the same words.
        if !value.as_str().starts_with("javax.") && trust(setting.trim_matches(QUOTES)) == given {
            values.push(value.range());
        }
    }
    values
}

fn with_stars(message: &str, secrets: Vec<Range<usize>>) -> String {
    let (mut shown, mut end) = (String::with_capacity(message.len()), 0);
    for secret in merge(secrets) {
        shown.push_str(message.get(end..secret.start).unwrap_or(""));
        shown.push_str(HIDDEN);
        end = secret.end;
    }
    shown + message.get(end..).unwrap_or("")
}

/// What follows `password=`, `"token": `, `--password ` and `the password is `.
fn after_keys(message: &str) -> Vec<Range<usize>> {
    let words = words::of(message);
    let mut secrets: Vec<Range<usize>> = Vec::new();
    for (number, word) in words.iter().enumerate() {
        let is_hidden = secrets.last().is_some_and(|last| word.start < last.end);
        if is_hidden || !announces_secret(word) {
            continue;
        }
        secrets.extend(value(message, word, words.get(number + 1..).unwrap_or_default()));
    }
    secrets
}

fn announces_secret(word: &MessageWord<'_>) -> bool {
    let is_key = is_secret_key(word.text) && !word.text.contains('/') && !word.text.ends_with("Exception")
        || word.text.starts_with("user_")
        || word.text.eq_ignore_ascii_case("authorization") && !["Basic", "Bearer"].contains(&word.next);
    let is_noun = |text: &str| ["password", "passphrase"].iter().any(|noun| text.eq_ignore_ascii_case(noun));
    let is_means =
        matches!((word.previous, word.text), ("with" | "using", "token" | "secret" | "credentials"));
    let is_blank = word.after.trim_matches(['\\', '"', '\'', ' ']).is_empty();
    let is_quoted = word.after.ends_with(QUOTES) && word.after.contains(' ');
    let is_sentence = !is_quoted && goes_on(word);

    match separator(word.after) {
        // The header of a request says `apiKey=FETCH`.
        Some('=') => is_key && !(word.text == "apiKey" && word.before.ends_with('(')),
        Some(_) => is_key && !is_sentence && !["configuration", "for"].contains(&word.previous),
        None if !is_blank => false,
        None if word.text.starts_with('-') => is_key && !word.next.starts_with("--"),
        None if matches!(word.text, "is" | "was") => is_noun(word.previous) && !is_sentence,
        None => (is_noun(word.text) || is_means) && !is_sentence,
    }
}

fn goes_on(word: &MessageWord<'_>) -> bool {
    vocabulary::has_pair(word.text, word.next)
        || ABOUT_PASSWORDS.split_whitespace().any(|known| known.eq_ignore_ascii_case(word.next))
}

/// The value of `key`, which starts with the first of the words that follow.
fn value(message: &str, key: &MessageWord<'_>, following: &[MessageWord<'_>]) -> Option<Range<usize>> {
    let gap = key.after.trim_start_matches(['\\', '"', '\'']).trim_start_matches(' ');
    let gap = gap.strip_prefix(['=', ':']).unwrap_or(gap).trim_start_matches(' ');
    let start = key.end() + key.after.len() - gap.len();
    let rest = message.get(start..)?;

    // The options of a login module have keys of their own.
    let first = rest.split(' ').next().unwrap_or("").trim_end_matches([',', ';']);
    if key.next.ends_with("LoginModule")
        || is_reference(first)
        || matches!(first, "[hidden]" | "null" | "" | "\"\"")
    {
        return None;
    }
    if rest.starts_with(HIDDEN) {
        return None;
    }

    if let Some(quote) = ["\\\"", "\"", "'", "`"].into_iter().find(|quote| rest.starts_with(quote)) {
        let start = start + quote.len();
        return Some(start..start + quoted_length(message.get(start..)?, quote));
    }

    // Without quotes it may have blanks, so it goes on until something else begins.
    let mut end = message.trim_end().len();
    for word in following.iter().skip(1) {
        if word.before.contains(' ') && begins_something(word) || word.before.contains("\\n") {
            end = word.start - word.before.trim_start_matches(|c| !" ,\\".contains(c)).len();
            break;
        }
    }
    Some(start..end)
}

fn begins_something(word: &MessageWord<'_>) -> bool {
    forms::is_name(word.text)
        || separator(word.after) == Some('=')
        || word.text.starts_with('-')
        || ["is", "for", "must", "does"].contains(&word.text) && vocabulary::has(word.next)
}

/// Up to the closing `quote`. One that is followed by more of the word, or is escaped, belongs to the password.
fn quoted_length(text: &str, quote: &str) -> usize {
    for (at, _) in text.match_indices(quote) {
        let is_escaped = text.get(..at).is_some_and(|before| before.ends_with('\\'));
        let next = text.get(at + quote.len()..).and_then(|after| after.chars().next());
        if !is_escaped && next.is_none_or(|next| " ,;:.)]}>'\"".contains(next)) {
            return at;
        }
    }
    text.len()
}
