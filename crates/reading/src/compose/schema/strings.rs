//! Recognises the strings to which Compose's schema gives a special form: pull policies, hosts, names and numbers.

use crate::compose::scalar;

/// Returns `true` if `text` matches `^(always|never|build|if_not_present|missing|refresh|daily|weekly|every_([0-9]+[wdhms])+)$`.
pub(super) fn is_pull_policy(text: &str) -> bool {
    matches!(
        text,
        "always" | "never" | "build" | "if_not_present" | "missing" | "refresh" | "daily" | "weekly"
    ) || text.strip_prefix("every_").is_some_and(is_interval)
}

/// Returns `true` for one or more numbers that each have a unit, such as `2w1d`.
fn is_interval(text: &str) -> bool {
    let mut rest = text;
    while !rest.is_empty() {
        let after_digits = rest.trim_start_matches(|c: char| c.is_ascii_digit());
        let has_digits = after_digits.len() < rest.len();
        match after_digits.strip_prefix(['w', 'd', 'h', 'm', 's']) {
            Some(after_unit) if has_digits => rest = after_unit,
            _ => return false,
        }
    }
    !text.is_empty()
}

/// Returns `true` for an entry of `extra_hosts`, such as `name=1.2.3.4` or `name:1.2.3.4` (`types/hostList.go`).
pub(super) fn is_host_with_address(text: &str) -> bool {
    text.split_once('=').or_else(|| text.split_once(':')).is_some_and(|(host, _)| is_host_name(host))
}

/// Returns `true` for a host name that Compose accepts (`types/hostList.go`, `cleanup`).
pub(in crate::compose) fn is_host_name(host: &str) -> bool {
    !host.is_empty() && !host.contains([':', '='])
}

/// Returns `true` for a valid name of a service or network (`schema/compose-spec.json`).
pub(in crate::compose) fn is_valid_name(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|b| b.is_ascii_alphanumeric() || matches!(b, b'.' | b'_' | b'-'))
}

/// Parses a number such as `0x10`, `1.5` or `3/2` like Go's `big.Rat.SetString`, but approximates it with a float.
pub(super) fn parse_rational(text: &str) -> Option<f64> {
    #[expect(clippy::cast_precision_loss, reason = "the result is an approximation")]
    let parse_integer = |text| scalar::parse_go_integer(text).map(|n| n as f64);
    let number = match text.split_once('/') {
        Some((numerator, denominator)) => parse_integer(numerator)? / parse_integer(denominator)?,
        None => parse_integer(text).or_else(|| text.parse().ok())?,
    };
    number.is_finite().then_some(number)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognises_pull_policies() {
        assert!(is_pull_policy("every_2w1d") && is_pull_policy("daily"));
        assert!(!is_pull_policy("every_") && !is_pull_policy("every_5") && !is_pull_policy("sometimes"));
    }
}
