//! Finds the credentials in an address: the password of `user:password@host`, and the token of `https://token@host`.
//!
//! This is the only rule for them, in files, messages and logs alike. People do not escape their passwords, so any character
//! may be part of one. The text before the last `@` of an address is therefore taken for credentials unless its form shows
//! that it is something else, such as a list of voters, an image with a digest, or a Kerberos principal.

mod addresses;
mod forms;

use std::ops::Range;

use super::harmless::is_ordinary;
use forms::{
    after_scheme, first_name, has_port, is_digest, is_host_char, is_id, is_port, is_variable, split_at_colon,
    starts_with_host, starts_with_port,
};
use kraftlint_knowledge::secret::is_reference;

/// After one of these and a colon, `name@domain` is a principal or an email address.
const KINDS_OF_NAMES: [&str; 6] = ["User", "Group", "RULE", "email", "mailto", "serviceAccount"];

/// The byte ranges of the credentials in `text`, in order. None of them spans several lines.
pub(crate) fn credentials(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    for address in addresses::with_at_sign(text) {
        let Some(secret) = secret_of(address).and_then(without_reference) else { continue };
        let start = secret.as_ptr().addr() - text.as_ptr().addr();
        found.push(start..start + secret.len());
    }
    found
}

/// The part of `address` that is a password or a token.
fn secret_of(address: &str) -> Option<&str> {
    let (before, host) = split_at_host(address)?;
    if is_digest(host) {
        return None;
    }
    if let Some((scheme, login)) = after_scheme(before) {
        return secret_of_url(scheme, login, host);
    }

    let (user, password) = split_at_colon(before)?;
    let kind = user.rsplit(|c: char| !c.is_alphanumeric()).next().unwrap_or(user);
    let is_name = KINDS_OF_NAMES.contains(&kind) && !has_port(host);
    let is_voter = user.to_ascii_lowercase().ends_with("voters") && is_id(password);
    (starts_with_host(host) && !is_name && !is_voter && !is_list(user, password)).then_some(password)
}

/// The secret in `login`, which is the part of a URL between its `scheme` and its last `@`.
fn secret_of_url<'l>(scheme: &str, login: &'l str, host: &str) -> Option<&'l str> {
    // In `https://example.org/@ann`, the last `@` is part of the path.
    let authority = login.split_once(['/', '?', '#']).map(|(authority, _)| authority);
    if let Some(authority) = authority.filter(|authority| is_server(authority)) {
        return authority.rsplit_once('@').and_then(|(token, _)| as_token(scheme, token));
    }
    let Some((user, password)) = split_at_colon(login) else { return as_token(scheme, login) };

    // `http://bus:8080/send?to=ann@example.org`, and the end of `sed s@URL@http://bus:8080@`
    let has_query =
        password.split_once('?').is_some_and(|(path, query)| path.contains('/') && query.contains('='));
    let is_after_port = starts_with_port(password) && !password.contains('@');
    if is_after_port && (has_query || !starts_with_host(host)) || is_list(user, password) {
        return None;
    }
    // Some servers take a token as the user name.
    let is_token = matches!(password, "" | "x-oauth-basic") || !is_ordinary(user);
    if is_token && !user.contains(['$', '{', '/']) { Some(login) } else { Some(password) }
}

/// A `login` without a password is a token, except in `ssh://deploy@host` and `CONTROLLER://1@host`.
fn as_token<'l>(scheme: &str, login: &'l str) -> Option<&'l str> {
    let is_voter = login.len() < 6 && login.parse::<u32>().is_ok();
    (!scheme.ends_with("ssh") && !is_voter).then_some(login)
}

/// Splits `address` at its last `@`, not counting those of placeholders such as `@HOST@` and `@kafka.host@`.
fn split_at_host(address: &str) -> Option<(&str, &str)> {
    let mut rest = address;
    loop {
        let (before, after) = rest.rsplit_once('@')?;
        let (start, name) = before.rsplit_once('@').unwrap_or(("", ""));
        let is_name = name.contains(char::is_alphabetic)
            && name.chars().all(is_host_char)
            && (name.contains('.') || !name.contains(char::is_lowercase));
        if !is_name || after.starts_with(|c: char| c.is_alphanumeric() || "[${".contains(c)) {
            return Some((before, address.get(before.len() + 1..)?));
        }
        rest = start;
    }
}

/// Whether the text around a colon is a host and its port in a broken list, such as `1@a:9093/2@b` or `sed s@a:9092@b@`.
/// An email address with a password looks similar: `ann@example.org:1234@host`.
fn is_list(before_colon: &str, after_colon: &str) -> bool {
    let Some((name, host)) = before_colon.rsplit_once('@') else { return false };
    let follows_id = name.rsplit(['=', '/', ',', ';', '"', '\'', '`', '[']).next().is_some_and(is_id);
    let is_email = !follows_id && host.contains('.') && !after_colon.contains([',', ';']);
    host.starts_with('[') || starts_with_port(after_colon) && !is_email
}

/// Whether `authority` names a server, and so is no part of a token or a password that has a slash in it.
fn is_server(authority: &str) -> bool {
    let Some((token, address)) = authority.rsplit_once('@') else {
        let is_name = authority == "localhost" || authority.contains('.') && is_ordinary(authority);
        return authority.is_empty()
            || is_variable(authority)
            || is_name && first_name(authority) == authority;
    };
    let (host, port) = address.split_once(':').unwrap_or((address, "0"));
    !token.contains(':') && host.contains('.') && is_port(port)
}

/// The part of `secret` that must be hidden: nothing of `${PASSWORD}`, and the default of `${PASSWORD:-hush}`.
fn without_reference(secret: &str) -> Option<&str> {
    let variable = secret.strip_prefix("${").and_then(|rest| rest.strip_suffix('}'));
    let secret = match variable.and_then(|variable| variable.split_once(":-")) {
        Some((name, default)) if name.chars().all(is_host_char) => default,
        _ => secret,
    };
    (!secret.is_empty() && !is_reference(secret)).then_some(secret)
}

#[cfg(test)]
mod tests;
