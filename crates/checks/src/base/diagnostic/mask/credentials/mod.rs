//! Finds the credentials in an address: the password of `user:password@host`, and the token of `https://token@host`.
//!
//! Files, messages and logs all use this module. People do not escape their passwords, so any character may be part of
//! one. The text before the last `@` of an address is therefore treated as credentials, unless its form shows that it
//! is something else, such as a list of voters, an image with a digest, or a Kerberos principal.

mod addresses;
mod forms;

use std::ops::Range;

use kraftlint_knowledge::secret::is_reference;

use super::harmless::is_ordinary;
use super::ranges::range_of;
use forms::{
    is_host_char, is_port, is_variable, leading_name, split_scheme, split_user_and_password,
    starts_with_host_and_port, starts_with_port,
};
pub(super) use forms::{is_voter_id, starts_with_digest, starts_with_host};

/// After one of these words and a colon, `name@domain` is a principal or an email address: `User:ann@EXAMPLE.ORG`.
const PRINCIPAL_PREFIXES: [&str; 6] = ["User", "Group", "RULE", "email", "mailto", "serviceAccount"];

/// A longer number before the `@` of a URL is treated as a token, not as the id of a voter.
const LONGEST_VOTER_ID: usize = 5;

/// Returns the byte ranges of the credentials in `text`, in order. No range spans several lines.
pub(crate) fn find_credentials(text: &str) -> Vec<Range<usize>> {
    let addresses = addresses::addresses_with_at_sign(text).into_iter();
    let secrets = addresses.filter_map(|address| secret_in_address(address).and_then(literal_part));
    secrets.map(|secret| range_of(secret, text)).collect()
}

/// Returns the password or token in `address`, or `None` if it has none.
fn secret_in_address(address: &str) -> Option<&str> {
    let (before_host, host) = split_at_host(address)?;
    if starts_with_digest(host) {
        return None;
    }
    if let Some((scheme, user_info)) = split_scheme(before_host) {
        return secret_in_url(scheme, user_info, host);
    }

    let (user, password) = split_user_and_password(before_host)?;
    let last_word = user.rsplit(|c: char| !c.is_alphanumeric()).next().unwrap_or(user);
    // A principal has no port, so `User:hush@bus:9092` does contain a password.
    let is_principal = PRINCIPAL_PREFIXES.contains(&last_word) && !starts_with_host_and_port(host);
    // `voters:1@bus:9093`
    let is_voter = user.to_ascii_lowercase().ends_with("voters") && is_voter_id(password);
    (starts_with_host(host) && !is_principal && !is_voter && !is_broken_list(user, password))
        .then_some(password)
}

/// Returns the secret in `user_info`, the part of a URL between its `scheme` and its last `@`, or `None` if it has
/// none.
fn secret_in_url<'a>(scheme: &str, user_info: &'a str, host: &str) -> Option<&'a str> {
    // In `https://example.org/@ann`, the last `@` is part of the path.
    if let Some((authority, _)) = user_info.split_once(['/', '?', '#'])
        && is_server(authority)
    {
        let (token, _) = authority.rsplit_once('@')?;
        return is_token(scheme, token).then_some(token);
    }
    let Some((user, password)) = split_user_and_password(user_info) else {
        return is_token(scheme, user_info).then_some(user_info);
    };

    // The colon is followed by a port in `http://bus:8080/send?to=ann@example.org` and `sed s@URL@http://bus:8080@`.
    let has_query =
        password.split_once('?').is_some_and(|(path, query)| path.contains('/') && query.contains('='));
    let may_be_port = starts_with_port(password) && !password.contains('@');
    if may_be_port && (has_query || !starts_with_host(host)) || is_broken_list(user, password) {
        return None;
    }
    // Some servers take a token as the user name: `https://token:x-oauth-basic@host`. A variable or a path is no token.
    let is_user_a_token = matches!(password, "" | "x-oauth-basic") || !is_ordinary(user);
    if is_user_a_token && !user.contains(['$', '{', '/']) { Some(user_info) } else { Some(password) }
}

/// Returns `true` if a `user` without a password is a token. It is, except in `ssh://deploy@host` and
/// `CONTROLLER://1@host`.
fn is_token(scheme: &str, user: &str) -> bool {
    let is_voter = user.len() <= LONGEST_VOTER_ID && user.parse::<u32>().is_ok();
    !scheme.ends_with("ssh") && !is_voter
}

/// Splits `address` at its last `@`, skipping placeholders such as `@HOST@` and `@kafka.host@`. Returns `None` if no
/// other `@` remains.
pub(super) fn split_at_host(address: &str) -> Option<(&str, &str)> {
    let mut rest = address;
    loop {
        let (before, after) = rest.rsplit_once('@')?;
        // In `ann:tu@LIP@bus`, a host follows, so `@LIP@` is part of the password.
        let is_before_host = after.starts_with(|c: char| c.is_alphanumeric() || "[${".contains(c));
        match before.rsplit_once('@') {
            Some((before_placeholder, name)) if is_placeholder_name(name) && !is_before_host => {
                rest = before_placeholder;
            }
            _ => return Some((before, address.get(before.len() + 1..)?)),
        }
    }
}

/// Returns `true` for a name that is dotted or in upper case, such as `kafka.host` or `HOST`.
fn is_placeholder_name(name: &str) -> bool {
    name.contains(char::is_alphabetic)
        && name.chars().all(is_host_char)
        && (name.contains('.') || !name.contains(char::is_lowercase))
}

/// Returns `true` if the text around a colon is a host and its port in a list without proper separators, such as
/// `1@a:9093/2@b` or `sed s@a:9092@b@`.
fn is_broken_list(before_colon: &str, after_colon: &str) -> bool {
    let Some((before_host, host)) = before_colon.rsplit_once('@') else { return false };
    let follows_voter_id =
        before_host.rsplit(['=', '/', ',', ';', '"', '\'', '`', '[']).next().is_some_and(is_voter_id);
    // An email address with a password looks similar: `ann@example.org:1234@host`.
    let is_email = !follows_voter_id && host.contains('.') && !after_colon.contains([',', ';']);
    // The colon is inside an IPv6 address in `1@[fd00::1]:9093`.
    host.starts_with('[') || starts_with_port(after_colon) && !is_email
}

/// Returns `true` if `authority`, the part of a URL before its path, names a server. Otherwise it is the start of a
/// token or password that contains a slash, as in `https://tu/lip@host`.
fn is_server(authority: &str) -> bool {
    let Some((token, address)) = authority.rsplit_once('@') else {
        let is_host_name = authority == "localhost" || authority.contains('.') && is_ordinary(authority);
        // `file:///etc/kafka@1.service` has no authority.
        return authority.is_empty()
            || is_variable(authority)
            || is_host_name && leading_name(authority) == authority;
    };
    // `token@registry.example.org:8443`
    let has_server = match address.split_once(':') {
        Some((host, port)) => host.contains('.') && is_port(port),
        None => address.contains('.'),
    };
    !token.contains(':') && has_server
}

/// Returns the part of `secret` that must be hidden: the default of `${PASSWORD:-hush}`, or else all of it. Returns
/// `None` if that part is empty or only a reference, such as `${PASSWORD}`.
fn literal_part(secret: &str) -> Option<&str> {
    let variable = secret.strip_prefix("${").and_then(|rest| rest.strip_suffix('}'));
    let literal = match variable.and_then(|variable| variable.split_once(":-")) {
        Some((name, default)) if name.chars().all(is_host_char) => default,
        _ => secret,
    };
    (!literal.is_empty() && !is_reference(literal)).then_some(literal)
}

#[cfg(test)]
mod tests;
