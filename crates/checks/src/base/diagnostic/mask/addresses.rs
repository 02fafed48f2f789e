//! Finds the password in an address without a scheme, such as `ann:password@host:9092`.
//!
//! Lists of voters and the digests of images look alike, and must stay readable.

use std::ops::Range;

use knowledge::secret::is_reference;

/// How many `@` a user name and a password may have together. The limit keeps the search linear.
const MOST_SIGNS: usize = 4;

/// The range of the password that ends at the `@` in position `sign` of `text`.
pub(super) fn password_before(text: &str, sign: usize) -> Option<Range<usize>> {
    let (before, after) = text.split_at_checked(sign)?;
    let address = after.get(1..)?.split(|c| ends_word(c) || matches!(c, '=' | '@' | '/')).next()?;
    let (host, port) = address.rsplit_once(':')?;
    if matches!(host, "sha256" | "sha384" | "sha512") {
        return None;
    }

    let credentials = last_word(before);
    // `voters:1@bus:${PORT}`
    let ends_with_id = credentials.rsplit(':').next().is_some_and(is_number);
    let has_port = is_number(port.trim_end_matches('}')) || address.contains(":${") && !ends_with_id;
    if !has_port || is_default_voter(credentials) || follows_voter(credentials) {
        return None;
    }

    let password = behind_user(credentials)?;
    if is_reference(password) || assigns_voters(password) || is_default_user(credentials, password) {
        return None;
    }
    // `ann:${PASSWORD:-hush}@host:9092`
    if let Some(variable) = password.strip_prefix("${").and_then(|rest| rest.strip_suffix('}')) {
        let default = behind_name(variable).trim_start_matches('-');
        return (!default.is_empty()).then(|| sign - 1 - default.len()..sign - 1);
    }
    Some(sign - password.len()..sign)
}

fn ends_word(c: char) -> bool {
    c.is_whitespace() || matches!(c, '"' | '\'' | '`' | ',' | ';')
}

fn is_number(text: &str) -> bool {
    text.parse::<u16>().is_ok()
}

/// The word at the end of `text`, without a scheme. A password may contain `/`, `=` and `@`, so these do not end it.
fn last_word(text: &str) -> &str {
    let mut signs = 0;
    let is_boundary = |c: char| {
        signs += usize::from(c == '@');
        ends_word(c) || signs > MOST_SIGNS
    };
    let word = text.rsplit(is_boundary).next().unwrap_or(text);
    word.rsplit_once("://").map_or(word, |(_, rest)| rest)
}

/// Whether the text before an `@` is like that in `${VOTERS:-1@bus:9093}` or `${kafka-voters:1@bus:9093}`.
fn is_default_voter(word: &str) -> bool {
    word.split_once(':').is_some_and(|(name, default)| {
        name.contains("${") && !name.contains('}') && is_number(default.trim_start_matches('-'))
    })
}

/// Whether the word has a whole voter, as in a list with a wrong separator: `1@a:9093/2` before `@b:9093`.
/// An email address with a password has the same shape.
fn follows_voter(word: &str) -> bool {
    let Some((before, address)) = word.rsplit_once('@') else { return false };
    let Some((host, port_and_id)) = address.split_once(':') else { return false };
    let id = before.rsplit(['=', ':', '/']).next().unwrap_or(before);
    let is_id = id.trim_start_matches('-').parse::<u32>().is_ok() || id.contains(['$', '}']);

    if port_and_id.contains(['$', '{']) {
        return is_id;
    }
    let has_only_numbers =
        port_and_id.starts_with(|c: char| c.is_ascii_digit()) && !port_and_id.contains(char::is_alphabetic);
    has_only_numbers && (is_id || !host.contains('.'))
}

/// Whether the text behind a colon is like that in `$env:KAFKA_VOTERS=1@bus:9093`, or in a line that grep prints.
fn assigns_voters(text: &str) -> bool {
    let Some((key, id)) = text.rsplit_once('=') else { return false };
    let key = key.to_ascii_lowercase();
    !id.contains(':') && ["voter", "controller", "quorum"].iter().any(|word| key.contains(word))
}

/// Whether `behind_colon` only ends a variable, as in `${kafka-user:ann}@host:9092`.
fn is_default_user(word: &str, behind_colon: &str) -> bool {
    let closes_variable = behind_colon.matches('}').count() > behind_colon.matches('{').count();
    closes_variable && word.strip_suffix(behind_colon).is_some_and(|before| before.contains('{'))
}

/// What follows the colon in `ann:password`. The one in `${USER:-ann}` only begins a default.
fn behind_user(credentials: &str) -> Option<&str> {
    let mut rest = credentials;
    loop {
        let (_, from_sign) = rest.split_at(rest.find([':', '$'])?);
        rest = match (from_sign.strip_prefix(':'), from_sign.strip_prefix("${")) {
            (Some(password), _) => return (from_sign.len() < credentials.len()).then_some(password),
            (None, Some(variable)) => behind_name(variable),
            (None, None) => from_sign.get(1..)?,
        };
    }
}

/// What follows the name of a variable, and the colon after it.
fn behind_name(variable: &str) -> &str {
    let rest = variable.trim_start_matches(|c: char| c.is_alphanumeric() || matches!(c, '_' | '.'));
    rest.strip_prefix(':').unwrap_or(rest)
}

#[cfg(test)]
mod tests {
    use super::super::{mask_lines, mask_message};

    #[test]
    fn hides_the_whole_password() {
        for password in [
            "tulip",
            "tu/lip",
            "tulip==",
            "tu@lip",
            "7tulip",
            "tu=l:ip",
            "tulip${END:-}",
            "tu}lip",
            "tulip/1",
        ] {
            for (user, host) in
                [("ann", "bus"), ("ann", "shared-bus"), ("ann-1@example.org", "bus"), ("BUS=ann", "bus")]
            {
                let text = format!("{user}:{password}@{host}:9092");
                let masked = format!("{user}:{}@{host}:9092", "*".repeat(password.len()));
                assert_eq!(mask_lines(&text), masked);
                assert_eq!(mask_message(&text), masked);
            }
        }
    }

    #[test]
    fn hides_each_password_of_a_list() {
        assert_eq!(mask_lines("ann:1234@a:9092;ann:tulip@b:9092"), "ann:****@a:9092;ann:*****@b:9092");
    }

    #[test]
    fn keeps_voters_and_digests() {
        for text in [
            "1@kafka1:9093,2@kafka2:9093",
            "voters=1@a:9093;2@b:9093;3@c:9093;4@d:9093;5@e:9093;6@f:9093;7@g:9093",
            "voters=${ID}@a:${PORT}/2@b:9093",
            "voters=CONTROLLER://1@a:9093",
            "VOTERS=${VOTERS:-1@a:9093}",
            "$env:KAFKA_CONTROLLER_QUORUM_VOTERS=1@a:9093",
            "server.properties:3:controller.quorum.voters=1@a:9093",
            "1@a:9093;2@b;3@c:9093",
            "sed s/.@localhost:9093/2@a:9093/",
            "sed s@localhost:9092@a:9092@",
            "sed s/1@localhost:9093/1@a:9093/",
            "${kafka-user:ann}@bus:9092",
            "registry:5000/apache/kafka:4.1.0@sha256:12",
        ] {
            assert_eq!(mask_lines(text), text);
        }
    }
}
