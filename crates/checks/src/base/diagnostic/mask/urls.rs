//! The parts of a URL that may let somebody in, even if they look like ordinary words.

use std::ops::Range;

/// The login, the query and the web path of each URL in `value`. A webhook has its token in the path.
pub(super) fn private_parts(value: &str) -> Vec<Range<usize>> {
    let (mut parts, mut start) = (Vec::new(), 0);
    for word in value.split([' ', '\t', '\n', ',']) {
        let own = login(word).into_iter().chain(behind_host(word));
        parts.extend(own.filter(|part| !part.is_empty()).map(|part| start + part.start..start + part.end));
        start += word.len() + 1;
    }
    parts.extend(logins_with_comma(value));
    parts
}

/// A comma usually separates two URLs, but one between `://` and `@` is part of a password.
fn logins_with_comma(value: &str) -> Vec<Range<usize>> {
    let (mut logins, mut start) = (Vec::new(), 0);
    for (number, rest) in value.split("://").enumerate() {
        let url = rest.split([' ', '\t', '\n']).next().unwrap_or(rest);
        if let Some((login, _)) = url.rsplit_once('@').filter(|(login, _)| number > 0 && login.contains(','))
        {
            logins.push(start..start + login.len());
        }
        start += rest.len() + "://".len();
    }
    logins
}

/// `ann:tulip` in `amqp://ann:tulip@bus`. Oracle writes `ann/tulip@db`, and Go's drivers need no scheme.
fn login(word: &str) -> Option<Range<usize>> {
    let (before, host) = word.rsplit_once('@')?;
    let (scheme, login) = before.split_once("://").unwrap_or(("", before));
    let has_password = login.contains([':', '/']) && !host.starts_with("sha256:");
    // A web server may take a token as the name of the user.
    (has_password || is_web(scheme)).then_some(before.len() - login.len()..before.len())
}

fn behind_host(word: &str) -> Option<Range<usize>> {
    let (scheme, rest) = word.split_once("://")?;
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
            ("jdbc:oracle:thin:ann/tulip@db:1521/shop", &["jdbc:oracle:thin:ann/tulip"][..]),
            ("ann:tulip@tcp(db:3306)/shop", &["ann:tulip"]),
            ("https://tulip@git.example.org", &["tulip"]),
            ("https://chat.example.org/hooks/tulip", &["hooks/tulip"]),
            ("http://a:8081,http://b:8081?key=4711", &["key=4711"]),
            ("jdbc:sqlserver://db;pin=tulip", &["pin=tulip"]),
            ("mongodb://ann:tu,lip@a,b/shop", &["ann:tu,lip"]),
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
