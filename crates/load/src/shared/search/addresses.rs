//! Finds `host:port` in any text: a variable, a command, a file with settings, or code.

use std::ops::{Range, RangeInclusive};

use kraftlint_knowledge::kafka::address;
use kraftlint_reading::comments;
use kraftlint_reading::text::{Slice, Text};

/// The number of digits that a port may have.
const PORT_DIGITS: RangeInclusive<usize> = 2..=5;

/// The URL schemes that may precede the address of a broker.
const KAFKA_SCHEMES: [&str; 5] = ["kafka", "plaintext", "ssl", "sasl_plaintext", "sasl_ssl"];

/// Returns every `host:port` in `text`, except those in URLs of other protocols, such as `http://`.
pub(crate) fn find_host_ports(text: Slice<'_>) -> impl Iterator<Item = Slice<'_>> {
    let string = text.as_str();
    let ranges = string.match_indices(':').filter_map(move |(colon, _)| address_around(string, colon));
    ranges.map(move |range| text.range(range))
}

/// Like [`find_host_ports`], but skips comments. `text` is the content of a file, whose `file_name` determines the comment syntax.
pub(crate) fn find_host_ports_outside_comments<'t>(
    file_name: &str,
    text: &'t Text,
) -> impl Iterator<Item = Slice<'t>> {
    let code = comments::blank_comments(file_name, text.as_str());
    find_host_ports(text.slice()).filter(move |address| code.get(address.bounds()) == Some(address.as_str()))
}

/// Returns the byte range of the `host:port` whose colon is at the offset `colon`.
fn address_around(text: &str, colon: usize) -> Option<Range<usize>> {
    let (before, after) = (text.get(..colon)?, text.get(colon + 1..)?);

    let digit_count = after.bytes().take_while(u8::is_ascii_digit).count();
    // In `12:30:45` or `kafka:10.2`, the digits are part of a longer word.
    let word_continues = after.get(digit_count..)?.starts_with(|c| is_host_char(c) || c == ':');
    if !PORT_DIGITS.contains(&digit_count) || word_continues {
        return None;
    }

    let prefix = before.trim_end_matches(is_host_char);
    let host = before.get(prefix.len()..)?;
    if !is_host(host) || !may_precede_broker_address(prefix) {
        return None;
    }
    Some(prefix.len()..colon + 1 + digit_count)
}

fn is_host_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-')
}

/// Returns `true` for a host name or an IPv4 address, but not for a number, as in the port mapping `9092:9092`.
fn is_host(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_alphanumeric())
        && word.bytes().any(|byte| byte.is_ascii_alphabetic() || byte == b'.')
}

/// Returns `true` if the address of a broker may directly follow `prefix`.
fn may_precede_broker_address(prefix: &str) -> bool {
    let Some(up_to_scheme) = prefix.strip_suffix("://") else {
        // These characters introduce a path segment, a variable, or the host in `user@host`.
        return !prefix.ends_with(['/', '$', '{', '@', '%', '\\']);
    };
    let scheme = up_to_scheme.rsplit(|c: char| !c.is_ascii_alphanumeric() && c != '_').next().unwrap_or("");
    KAFKA_SCHEMES.iter().any(|kafka_scheme| scheme.eq_ignore_ascii_case(kafka_scheme))
}

/// Splits `host:port` at its last colon. Returns `None` if there is no valid port.
pub(crate) fn host_and_port(address: &str) -> Option<(&str, u16)> {
    let (host, port) = address.rsplit_once(':')?;
    Some((host, port.parse().ok()?))
}

/// Returns `true` if `value` contains at least one address, and all of its addresses are loopback addresses.
pub(crate) fn has_only_loopback_addresses(value: &Text) -> bool {
    let mut hosts = find_host_ports(value.slice()).map(|host_port| address::host_of(host_port.as_str()));
    hosts.next().is_some_and(address::is_loopback) && hosts.all(address::is_loopback)
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::source::{FileId, Span};
    use kraftlint_reading::text::{Text, ValueEncoding};

    #[test]
    fn finds_addresses() {
        let find_all = |s: &str| -> Vec<String> {
            let text = Text::literal(s, Span::new(FileId(0), 0..s.len()), ValueEncoding::default());
            find_host_ports_outside_comments("a.yml", &text).map(|a| a.as_str().to_owned()).collect()
        };
        for (text, expected) in [
            ("kafka:9092", "kafka:9092"),
            ("[\"kafka-1:9092\", \"kafka-2.example.net:9093\"]", "kafka-1:9092 kafka-2.example.net:9093"),
            ("--kafka.server=kafka:9092", "kafka:9092"),
            ("kafka://kafka:9092", "kafka:9092"),
            ("PLAINTEXT://10.0.0.1:9092,x", "10.0.0.1:9092"),
            ("http://kafka:9092/x", ""),
            ("jdbc:postgresql://db:5432/x", ""),
            ("image:latest 12:30:45 a:1 b:123456", ""),
            ("# kafka:9092\nkey = kafka:9093 # kafka:9094", "kafka:9093"),
            ("${HOST}:9092 $H:9092", ""),
            ("é:9092 ékafka:9092", "kafka:9092"),
        ] {
            assert_eq!(find_all(text).join(" "), expected, "{text}");
        }
    }
}
