//! Recognises the parts of an address by their form. Each part may also be a variable.

use kraftlint_knowledge::kafka::address;
use kraftlint_reading::text::HOLE;

/// Splits `text` into its scheme and the rest, or returns `None` if it has no scheme. The scheme of Oracle's JDBC
/// driver is not followed by `://`.
pub(super) fn split_scheme(text: &str) -> Option<(&str, &str)> {
    address::split_scheme(text).or_else(|| text.split_once("jdbc:oracle:thin:"))
}

/// Splits `user:password` at the first colon, if any. The colon in `${USER:-ann}` only begins a default and is skipped.
pub(super) fn split_user_and_password(text: &str) -> Option<(&str, &str)> {
    for (colon, _) in text.match_indices(':') {
        let user = text.get(..colon)?;
        if !user.trim_end_matches(is_host_char).ends_with("${") {
            return Some((user, text.get(colon + 1..)?));
        }
    }
    None
}

pub(super) fn is_host_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-')
}

/// Returns the start of `text`, up to the first character that cannot be in a host name.
pub(super) fn leading_name(text: &str) -> &str {
    text.split(|c| !is_host_char(c)).next().unwrap_or(text)
}

/// Returns `true` if all of `text` is a variable of a shell, a template or a format string, or is an unknown value
/// ([`HOLE`]). `{{ id }}` is split at its spaces, so its braces alone are also treated as a variable.
pub(super) fn is_variable(text: &str) -> bool {
    let is_in_brackets = text.starts_with(['$', '{', '%', '<']) && text.ends_with(['}', ')', '>']);
    let is_plain = text.strip_prefix('$').is_some_and(|name| !name.is_empty() && leading_name(name) == name);
    is_in_brackets
        || is_plain
        || matches!(text, "}}" | "{{" | "%d" | "%s")
        || text.strip_prefix(HOLE) == Some("")
}

pub(in crate::base::diagnostic::mask) fn is_voter_id(text: &str) -> bool {
    text.parse::<i32>().is_ok() || is_variable(text)
}

pub(super) fn is_port(text: &str) -> bool {
    text.parse::<u16>().is_ok() || is_variable(text)
}

/// Returns `true` if `text` starts with a number or a variable. The number may be too large for a port: in
/// `1@a:90932@b`, the comma before the next voter's id is missing.
pub(super) fn starts_with_port(text: &str) -> bool {
    match leading_name(text) {
        "" => text.starts_with("${") || text.split([',', ';', '/', ':']).next().is_some_and(is_variable),
        name => name.starts_with(|c: char| c.is_ascii_digit()) && !name.contains(char::is_alphabetic),
    }
}

/// Returns `true` if `address` starts like `host:9092`, with a literal port. The period of a sentence may follow.
pub(super) fn starts_with_host_and_port(address: &str) -> bool {
    let after_colon = address.trim_start_matches(is_host_char).strip_prefix(':');
    after_colon.is_some_and(|port| leading_name(port).trim_end_matches('.').parse::<u16>().is_ok())
}

/// Returns `true` if `text` starts with a host, or leaves the host out as `:9092` and `/database` do. A number is not a
/// host: `kafka1:9093@1` is a reversed voter.
pub(in crate::base::diagnostic::mask) fn starts_with_host(text: &str) -> bool {
    match leading_name(text) {
        "" => text.starts_with(|c: char| c.is_alphabetic() || c == HOLE || "[${<%/:@".contains(c)),
        name => name.parse::<u32>().is_err(),
    }
}

/// Returns `true` if `text` starts with the digest of an image, or with a variable such as `${KAFKA_DIGEST}`.
pub(in crate::base::diagnostic::mask) fn starts_with_digest(text: &str) -> bool {
    let variable = text.strip_prefix('$').map(|name| leading_name(name.trim_start_matches('{')));
    ["sha256:", "sha384:", "sha512:"].iter().any(|algorithm| text.starts_with(algorithm))
        || variable.is_some_and(|name| name.to_ascii_uppercase().contains("DIGEST"))
}
