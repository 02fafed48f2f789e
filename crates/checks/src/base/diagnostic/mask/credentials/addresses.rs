//! Cuts a text into addresses. A password may contain any separator, so a separator only ends an address if the text on both
//! sides of it shows that.

use super::forms::{after_scheme, has_port, is_id, is_port, split_at_colon, starts_with_port};

const QUOTES: [char; 3] = ['"', '\'', '`'];

/// Not all of Unicode's: Kafka reads a file as Latin-1, which makes a no-break space of the second byte of `à`.
const BLANKS: [char; 4] = [' ', '\t', '\n', '\r'];

/// What may stand between two addresses in one word: in a list, an assignment, a query or a command.
const SEPARATORS: [char; 5] = [',', ';', '=', '&', '|'];

/// How many words before the one with its `@` a password with blanks may start.
const MOST_BLANKS: usize = 8;

/// The parts of `text` that contain an `@` and at most one address with credentials, in order.
pub(super) fn with_at_sign(text: &str) -> Vec<&str> {
    let (mut addresses, mut end) = (Vec::new(), 0);
    for sign in memchr::memchr_iter(b'@', text.as_bytes()) {
        let (Some(before), Some(after)) = (text.get(end..sign), text.get(sign..)) else { continue };
        let own_start = sign - before.rsplit(BLANKS).next().unwrap_or("").len();
        let own_end = sign + after.find(BLANKS).unwrap_or(after.len());

        let (earlier, word) =
            (text.get(end..own_start).unwrap_or(""), text.get(own_start..own_end).unwrap_or(""));
        let start = own_start - start_of_password_in(earlier, word).map_or(0, str::len);
        for string in strings(text.get(start..own_end).unwrap_or("")) {
            addresses.extend(entries(string).into_iter().filter(|entry| entry.contains('@')));
        }
        end = own_end;
    }
    addresses
}

/// If `word` is the end of an address with blanks in its password, as in `kafka://ann:two words@host`, returns the end of the
/// `earlier` text that belongs to that address.
fn start_of_password_in<'t>(earlier: &'t str, word: &str) -> Option<&'t str> {
    let (last, host) = word.rsplit_once('@')?;
    if last.contains("://") || last.contains(QUOTES) || last.contains(SEPARATORS) && last.contains('@') {
        return None;
    }
    let has_server = has_port(host) && !is_id(last);

    let mut length = 0;
    for candidate in earlier.strip_suffix(' ')?.rsplit(' ').take(MOST_BLANKS) {
        length += candidate.len() + 1;
        let in_line = candidate.rsplit(['\n', '\r']).next().unwrap_or(candidate);
        if in_line.contains(':') {
            let start = earlier.len() - length + candidate.len() - in_line.len();
            return opens_password(in_line, has_server).then(|| earlier.get(start..)).flatten();
        }
        if candidate.contains(['\n', '\r']) || candidate.contains(QUOTES) || candidate.starts_with('-') {
            return None;
        }
    }
    None
}

/// Whether `word` ends in a user name and the start of a password. Other text goes on after `host:9092` and after `Error:`.
///
/// Without a scheme, that is only assumed for a share such as `//ann:…`, or if the address `has_server`: a host with a port, and no voter.
fn opens_password(word: &str, has_server: bool) -> bool {
    let word = entries(word.rsplit(QUOTES).next().unwrap_or(word)).pop().unwrap_or(word);
    let is_address = has_server || word.starts_with('/');
    let login = after_scheme(word).map(|(_, login)| login).or(is_address.then_some(word));
    let Some((user, start)) = login.and_then(split_at_colon) else { return false };
    let is_port = starts_with_port(start) || start.to_ascii_lowercase().starts_with("port");
    let is_other = start.is_empty() || start.starts_with(['/', '<', '{']);
    !is_port && !is_other && !user.contains('[')
}

/// Splits `word` after each string in quotes, as in `{"url":"a:b","mail":"ann@example.org"}`. A lone quote may be part of a password.
fn strings(word: &str) -> Vec<&str> {
    let (mut strings, mut start, mut open) = (Vec::new(), 0, None);
    for (at, quote) in word.match_indices(QUOTES) {
        let is_followed =
            word.get(at + 1..).is_some_and(|rest| rest.starts_with([',', ':', ';', ')', ']', '}']));
        if open == Some(quote) && is_followed {
            strings.extend(word.get(start..at));
            (start, open) = (at + 2, None);
        } else if word.get(start..at).is_some_and(starts_string) {
            open = Some(quote);
        }
    }
    strings.extend(word.get(start..));
    strings
}

/// Whether a quote after `text` can open a string.
fn starts_string(text: &str) -> bool {
    text.strip_suffix('\\').unwrap_or(text).chars().next_back().is_none_or(|c| "=:,([{".contains(c))
}

/// Splits `list` at the separators that are not part of a password.
fn entries(list: &str) -> Vec<&str> {
    let (mut entries, mut start, mut at) = (Vec::new(), 0, 0);
    let mut pieces = list.split(SEPARATORS).peekable();
    while let Some(piece) = pieces.next() {
        at += piece.len() + 1;
        if pieces.peek().is_none_or(|next| is_boundary(piece, next)) {
            entries.extend(list.get(start..at - 1));
            start = at;
        }
    }
    entries
}

/// Whether the separator between `left` and `right` ends an address. It does not in `ann:12,34@host`.
fn is_boundary(left: &str, right: &str) -> bool {
    let right_start = right.split('@').next().unwrap_or(right);
    let has_port = left.split(':').skip(1).any(|part| part.len() > 3 && is_port(part.trim_end_matches('\\')));
    if right_start.contains("://") || has_port && right_start.contains(':') {
        return true;
    }
    if !right.contains('@') || !is_id(right_start.trim_start_matches(QUOTES)) {
        return false;
    }

    // `$env:KAFKA_CONTROLLER_QUORUM_VOTERS=1@bus:9093`, or a line that grep prints.
    let key = left.to_ascii_lowercase();
    let is_key_of_voters = ["voters", "controllers", "quorum"].iter().any(|end| key.ends_with(end));
    let is_voter = left.split_once('@').is_some_and(|(id, _)| is_id(id.trim_start_matches(QUOTES)));
    has_port || is_voter || is_key_of_voters
}
