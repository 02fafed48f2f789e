//! Finds the *private parts* of a value, which are hidden however ordinary their words are: everything in an address
//! except its scheme, host and port, and the text after a full-width separator.

use std::ops::Range;

use kraftlint_knowledge::kafka::address;
use kraftlint_knowledge::neighbour::variables::may_hold_servers;
use kraftlint_reading::full_width;

use super::credentials::{is_voter_id, split_at_host, starts_with_digest, starts_with_host};
use super::harmless::{ShownWords, names_address, shown_words_for};
use super::leading_key::LeadingKey;
use super::ranges::{merge_ranges, range_of};

const WORD_SEPARATORS: [char; 7] = [' ', '\t', '\n', '\r', '"', '\'', '`'];

/// Returns the byte ranges of the private parts in the lines of `text`, sorted and without overlaps.
pub fn private_parts(text: &str) -> Vec<Range<usize>> {
    let mut parts = Vec::new();
    for line in text.split(['\n', '\r']).filter(|line| line.contains(['@', '/']) || !line.is_ascii()) {
        let key = LeadingKey::parse(line);
        if !key.name.is_empty()
            && let Some(separator) = full_width::find_separator(key.rest).filter(|found| found.key.is_empty())
        {
            parts.extend(key.rest.get(separator.range.end..).map(str::trim));
        } else if let Some((_, value)) = key.separator_and_value().filter(|_| !key.rest.starts_with("://")) {
            parts.extend(parts_of_addresses(key.name, value));
        } else {
            parts.extend(parts_of_addresses("", line));
        }
    }
    merge_ranges(parts.into_iter().map(|part| range_of(part, text)).collect())
}

/// Returns the byte ranges of the private parts in the `value` of `key`.
pub(super) fn in_value(key: &str, value: &str) -> Vec<Range<usize>> {
    parts_of_addresses(key, value).into_iter().map(|part| range_of(part, value)).collect()
}

/// Returns the users, passwords, paths and queries of the addresses in the `value` of `key`.
fn parts_of_addresses<'v>(key: &str, value: &'v str) -> Vec<&'v str> {
    let mut parts = Vec::new();
    if !value.contains(['@', '/', '?']) {
        return parts;
    }
    for word in value.split(WORD_SEPARATORS).flat_map(split_url_list) {
        if let Some((_, after_scheme)) = address::split_scheme(word) {
            parts.extend(user_info(after_scheme).into_iter().chain(path_and_query(after_scheme)));
            continue;
        }
        // `-Dpush.host=ann@bus` has a key of its own.
        let (key, word) =
            word.split_once('=').filter(|(key, _)| !key.contains([':', '@'])).unwrap_or((key, word));
        // Neither `}}:9093,2@bus` in a template nor `VOTERS-1@bus` has a user.
        let is_user = |user: &&str| user.starts_with(char::is_alphanumeric) && may_have_user(user);
        parts.extend(user_info(word).filter(|user| may_have_user(key) && is_user(user)));
        parts.extend(path_and_query(word).filter(|_| starts_with_server(word) && names_address(key)));
    }

    // A password may have spaces, as in `ann:two words@bus`. That can only be told if the whole value is one address.
    let value = value.trim_start_matches(WORD_SEPARATORS);
    let starts_with_scheme =
        address::split_scheme(value).is_some_and(|(scheme, _)| !scheme.contains([' ', '=']));
    if (names_address(key) || starts_with_scheme && may_have_user(key)) && !value.contains(" #") {
        let address = address::without_scheme(value);
        if let Some(user) = user_info(address).filter(|user| user.contains(' ')) {
            parts.push(user);
            parts.extend(address.get(user.len()..).and_then(path_and_query));
        }
    }
    parts
}

/// Splits `word` before each entry that has a scheme, as in `A://a:9092,B://b:9093`.
fn split_url_list(word: &str) -> Vec<&str> {
    let mut urls = Vec::new();
    let mut start = 0;
    for entry in word.split([',', ';']).skip(1).filter(|entry| entry.contains("://")) {
        let next_start = range_of(entry, word).start;
        urls.extend(word.get(start..next_start - 1));
        start = next_start;
    }
    urls.extend(word.get(start..));
    urls
}

/// Returns `false` if an `@` in the value of `key` is known to mean something else, as in a voter or a principal.
fn may_have_user(key: &str) -> bool {
    may_hold_servers(key)
        || shown_words_for(key) != ShownWords::Everything && !key.to_ascii_lowercase().contains("principal")
}

/// Returns the text before the `@` of an `address` without a scheme. Returns `None` if there is no `@`, or if the
/// address is a list of voters or an image with a digest.
fn user_info(address: &str) -> Option<&str> {
    let (user_info, host) = split_at_host(address)?;
    let is_voter = |entry: &str| {
        entry.split_once('@').is_some_and(|(id, rest)| is_voter_id(id.trim()) && !rest.contains('@'))
    };
    let is_voter_list = address.trim_end_matches([',', '\\']).split(',').all(is_voter);
    (starts_with_host(host) && !starts_with_digest(host) && !is_voter_list).then_some(user_info)
}

/// Returns everything after the host and port of an `address` without a scheme, or `None` if nothing private follows.
fn path_and_query(address: &str) -> Option<&str> {
    // `file:///etc/kafka` has no host, and its path is an ordinary one.
    let delimiters: &[char] = if address.starts_with('/') { &['?'] } else { &['/', '?', '#', ';'] };
    // In `bus/send?to=ann@example.org`, the `@` may be in the query or after a password, so both sides are hidden.
    let (_, rest) = address.split_once(delimiters)?;
    // If the port comes last, as in `app/bus:9092` or `ann:tu/lip@bus:9092`, the delimiter does not start a path.
    let ends_in_port =
        !rest.contains('=') && rest.rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok());
    (!ends_in_port).then_some(rest)
}

/// Returns `true` if `word` starts with a domain or with a host and its port, unlike the relative path `conf/kafka`.
fn starts_with_server(word: &str) -> bool {
    let server = word.split(['/', '?']).next().unwrap_or(word);
    server.starts_with(char::is_alphanumeric) && server.contains(['.', ':'])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_scheme_host_and_port_are_public() {
        for (line, expected) in [
            ("db=ann/tulip@db:1521", &["ann/tulip"][..]),
            ("curl -s https://chat.example.org/hooks/tulip -o x", &["hooks/tulip"]),
            ("a.url=http://a:8081,http://ann@b:8081?key=4711", &["ann", "key=4711"]),
            ("DB: \"jdbc:sqlserver://db;pin=tulip\"", &["pin=tulip"]),
            ("DB: jdbc:postgresql://db:5432/shop", &["shop"]),
            ("push.url=push.example.org/tulip", &["tulip"]),
            ("push.target=ann:red tulip@push.example.org", &["ann:red tulip"]),
            ("PING=https://red tulip@ping.example.org/4711", &["red tulip", "4711"]),
            ("push=ann:9093,2@tulip:9093", &["ann:9093,2"]),
            ("OPTS=-Da=1 -Dpush.host=tulip@bus", &["tulip"]),
            ("  - SALT\u{ff1d}red tulip", &["red tulip"]),
            ("a.url=http://registry:8081/", &[]),
            ("OPTS=-Dlog4j.configuration=file:///etc/log4j.properties", &[]),
            ("QUORUM=1@a:9093,2@b:9093", &[]),
            ("controller.quorum.voters=a:9093,2@b:9093", &[]),
            ("listeners=A://@HOST@:9092;B://bus:9093", &[]),
            ("listeners=A://app/bus:9094", &[]),
            ("super.users=User:ann@EXAMPLE.ORG", &[]),
            ("docker run apache/kafka@sha256:0a1b", &[]),
            ("target: conf/kafka", &[]),
        ] {
            let parts = Vec::from_iter(private_parts(line).into_iter().map(|part| &line[part]));
            assert_eq!(parts, expected, "{line}");
        }
    }
}
