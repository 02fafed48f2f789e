//! Recognises the parts of an address by their form. Each of them may be a variable.

use kraftlint_knowledge::kafka::address;
use kraftlint_reading::text::HOLE;

/// The text before the first `://`, and the text after it. Oracle's driver has no slashes after its scheme.
pub(super) fn after_scheme(text: &str) -> Option<(&str, &str)> {
    address::split_scheme(text).or_else(|| text.split_once("jdbc:oracle:thin:"))
}

/// Splits `user:password`. The colon in `${USER:-ann}` only begins a default.
pub(super) fn split_at_colon(text: &str) -> Option<(&str, &str)> {
    let mut parts =
        text.match_indices(':').filter_map(|(at, _)| Some((text.get(..at)?, text.get(at + 1..)?)));
    parts.find(|(before, _)| !before.trim_end_matches(is_host_char).ends_with("${"))
}

pub(super) fn is_host_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-')
}

/// The start of `text`, up to the first character that no host name has.
pub(super) fn first_name(text: &str) -> &str {
    text.split(|c| !is_host_char(c)).next().unwrap_or(text)
}

/// Whether all of `text` is a variable of a shell, a template or a format string. A word may have only the end of `{{ id }}`.
pub(super) fn is_variable(text: &str) -> bool {
    let is_in_brackets = text.starts_with(['$', '{', '%', '<']) && text.ends_with(['}', ')', '>']);
    let is_plain = text.strip_prefix('$').is_some_and(|name| !name.is_empty() && first_name(name) == name);
    is_in_brackets
        || is_plain
        || matches!(text, "}}" | "{{" | "%d" | "%s")
        || text.strip_prefix(HOLE) == Some("")
}

/// Whether `text` can be the id of a voter.
pub(super) fn is_id(text: &str) -> bool {
    text.parse::<i32>().is_ok() || is_variable(text)
}

pub(super) fn is_port(text: &str) -> bool {
    text.parse::<u16>().is_ok() || is_variable(text)
}

/// Also true for `90932`, which is a port and the next voter's id without the comma between them.
pub(super) fn starts_with_port(text: &str) -> bool {
    match first_name(text) {
        "" => text.starts_with("${") || text.split([',', ';', '/', ':']).next().is_some_and(is_variable),
        name => name.starts_with(|c: char| c.is_ascii_digit()) && !name.contains(char::is_alphabetic),
    }
}

/// Whether `address` starts with `host:9092`.
pub(super) fn has_port(address: &str) -> bool {
    let port = address.trim_start_matches(is_host_char).strip_prefix(':');
    port.is_some_and(|port| first_name(port).trim_end_matches('.').parse::<u16>().is_ok())
}

/// False for a number, as in the reversed voter `kafka1:9093@1`. The host may be left out, as in `:9092` and `/database`.
pub(super) fn starts_with_host(text: &str) -> bool {
    match first_name(text) {
        "" => text.starts_with(|c: char| c.is_alphabetic() || c == HOLE || "[${<%/:@".contains(c)),
        name => name.parse::<u32>().is_err(),
    }
}

/// Whether `text` starts with the digest of an image, or with a variable for it.
pub(super) fn is_digest(text: &str) -> bool {
    let variable = text.strip_prefix('$').map(|name| first_name(name.trim_start_matches('{')));
    ["sha256:", "sha384:", "sha512:"].iter().any(|algorithm| text.starts_with(algorithm))
        || variable.is_some_and(|name| name.to_ascii_uppercase().contains("DIGEST"))
}
