//! The parts of a URL, besides its credentials, that may let somebody in even if they look like ordinary words.

use std::ops::Range;

use kraftlint_knowledge::kafka::address;

/// The query and the web path of each URL in `value`, and Oracle's `ann/tulip@db`. A webhook has its token in the path.
pub(super) fn private_parts(value: &str) -> Vec<Range<usize>> {
    let (mut parts, mut start) = (Vec::new(), 0);
    for word in value.split([' ', '\t', '\n', ',']) {
        let own = behind_host(word).or_else(|| connect_string(word));
        parts.extend(own.filter(|part| !part.is_empty()).map(|part| start + part.start..start + part.end));
        start += word.len() + 1;
    }
    parts
}

/// Whether the `value` of `key` is the URL of a webhook, by the name of either.
pub(super) fn is_webhook(key: &str, value: &str) -> bool {
    value.contains("://") && [key, value].iter().any(|text| text.to_ascii_lowercase().contains("hook"))
}

/// `ann/tulip` in `ann/tulip@db`. A Kerberos principal looks the same, so this is not known to be a secret.
fn connect_string(word: &str) -> Option<Range<usize>> {
    let (login, host) = word.rsplit_once('@')?;
    (login.contains('/') && !login.contains("://") && !host.starts_with("sha256:")).then_some(0..login.len())
}

fn behind_host(word: &str) -> Option<Range<usize>> {
    let (scheme, rest) = address::split_scheme(word)?;
    let signs: &[char] = if is_web(scheme) { &['/', '?', '#'] } else { &['?', ';'] };
    Some(word.len() - rest.len() + rest.find(signs)? + 1..word.len())
}

fn is_web(scheme: &str) -> bool {
    let scheme = scheme.to_ascii_lowercase();
    ["http", "https", "ws", "wss"].iter().any(|web| scheme.ends_with(web))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_may_be_a_credential_is_private() {
        for (value, expected) in [
            ("ann/tulip@db:1521/shop", &["ann/tulip"][..]),
            ("https://chat.example.org/hooks/tulip", &["hooks/tulip"]),
            ("http://a:8081,http://b:8081?key=4711", &["key=4711"]),
            ("jdbc:sqlserver://db;pin=tulip", &["pin=tulip"]),
            ("http://registry:8081/", &[]),
            ("jdbc:postgresql://db:5432/shop", &[]),
            ("ssh://ops@box", &[]),
            ("1@a:9093,2@b:9093", &[]),
            ("apache/kafka@sha256:0a1b", &[]),
        ] {
            let parts = Vec::from_iter(private_parts(value).into_iter().map(|part| &value[part]));
            assert_eq!(parts, expected, "{value}");
        }
    }
}
