//! Finds `host:port` in any text: a variable, a command, a file with settings, or code.

use kraftlint_knowledge::kafka::address;
use kraftlint_reading::comments;
use kraftlint_reading::text::{Slice, Text};

/// Every `host:port` in a text.
pub(crate) fn addresses(text: Slice<'_>) -> impl Iterator<Item = Slice<'_>> {
    let string = text.as_str();
    string.match_indices(':').filter_map(move |(colon, _)| {
        let (before, after) = (string.get(..colon)?, string.get(colon + 1..)?);
        let digits = after.bytes().take_while(u8::is_ascii_digit).count();
        let is_end = |c: char| !c.is_ascii_alphanumeric() && !matches!(c, '.' | ':' | '_' | '-');
        let rest = after.get(digits..)?;
        // A full stop or colon may also end a sentence or a part: `kafka:9092:`.
        let ends = rest.chars().next().is_none_or(is_end);
        if !(2..=5).contains(&digits) || !ends {
            return None;
        }
        let is_host = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-');
        let start =
            before.rfind(|c: char| !is_host(c)).map_or(0, |i| i + before.get(i..).map_or(1, first_length));
        let host = before.get(start..).filter(|h| h.starts_with(|c: char| c.is_ascii_alphanumeric()))?;
        let front = before.get(..start)?;
        let is_plain = match front.strip_suffix("://") {
            Some(front) => {
                let scheme =
                    front.rsplit(|c: char| !c.is_ascii_alphanumeric() && c != '_').next().unwrap_or("");
                let known = ["kafka", "plaintext", "ssl", "sasl_plaintext", "sasl_ssl"];
                known.iter().any(|k| scheme.eq_ignore_ascii_case(k))
            }
            // A path, a variable, or a user before a host.
            None => !front.ends_with(['/', '$', '{', '@', '%', '\\']),
        };
        let counts = is_plain && host.bytes().any(|b| b.is_ascii_alphabetic() || b == b'.');
        counts.then(|| text.range(start..colon + 1 + digits))
    })
}

/// The same outside of comments, in the content of a file called `name` that is a part of another file.
pub(crate) fn addresses_in_content<'t>(name: &str, text: &'t Text) -> impl Iterator<Item = Slice<'t>> {
    let code = comments::blank(name, text.as_str());
    addresses(text.slice()).filter(move |address| code.get(address.bounds()) == Some(address.as_str()))
}

/// The length of the first character.
fn first_length(text: &str) -> usize {
    text.chars().next().map_or(1, char::len_utf8)
}

/// The two halves of an address.
pub(crate) fn host_and_port(address: &str) -> Option<(&str, u16)> {
    let (host, port) = address.rsplit_once(':')?;
    Some((host, port.parse().ok()?))
}

/// Does the value consist of addresses on this machine?
pub(crate) fn is_local(value: &Text) -> bool {
    let mut hosts = addresses(value.slice()).map(|a| address::host_of(a.as_str()));
    hosts.next().is_some_and(address::is_loopback) && hosts.all(address::is_loopback)
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::source::{FileId, Span};
    use kraftlint_reading::text::{Text, ValueEncoding};

    #[test]
    fn finds_addresses() {
        let all = |s: &str| -> Vec<String> {
            let text = Text::literal(s, Span::new(FileId(0), 0..s.len()), ValueEncoding::default());
            addresses_in_content("a.yml", &text).map(|a| a.as_str().to_owned()).collect()
        };
        for (text, found) in [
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
            assert_eq!(all(text).join(" "), found, "{text}");
        }
    }
}
