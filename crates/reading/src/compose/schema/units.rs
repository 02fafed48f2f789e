//! Strings that are a name, a number or a pull policy, as Compose parses them.

use super::super::scalar;

/// The schema's `^(always|never|build|if_not_present|missing|refresh|daily|weekly|every_([0-9]+[wdhms])+)$`.
pub(super) fn is_pull_policy(text: &str) -> bool {
    if matches!(
        text,
        "always" | "never" | "build" | "if_not_present" | "missing" | "refresh" | "daily" | "weekly"
    ) {
        return true;
    }
    let Some(mut rest) = text.strip_prefix("every_").filter(|r| !r.is_empty()) else { return false };
    while !rest.is_empty() {
        let unit = rest.trim_start_matches(|c: char| c.is_ascii_digit());
        if unit.len() == rest.len() || !unit.starts_with(['w', 'd', 'h', 'm', 's']) {
            return false;
        }
        rest = unit.get(1..).unwrap_or("");
    }
    true
}

/// A host with its address, as in `name=1.2.3.4` (`types/hostList.go`).
pub(super) fn is_host(text: &str) -> bool {
    text.split_once('=').or_else(|| text.split_once(':')).is_some_and(|(host, _)| is_host_name(host))
}

/// A valid host name, as far as Compose checks (`types/hostList.go`, `cleanup`).
pub(in super::super) fn is_host_name(host: &str) -> bool {
    !host.is_empty() && !host.contains([':', '='])
}

/// True for a valid name of a service or network (`schema/compose-spec.json`).
pub(in super::super) fn is_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-'))
}

/// The number that Go's `big.Rat` parses from a string (`SetString`), approximated by a float.
pub(super) fn number(text: &str) -> Option<f64> {
    #[expect(clippy::cast_precision_loss, reason = "see above")]
    let whole = |text| scalar::int(text).map(|n| n as f64);
    match text.split_once('/') {
        Some((above, below)) => Some(whole(above)? / whole(below)?),
        None => whole(text).or_else(|| text.parse().ok()),
    }
    .filter(|n| n.is_finite())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn when_an_image_is_pulled() {
        assert!(is_pull_policy("every_2w1d") && is_pull_policy("daily"));
        assert!(!is_pull_policy("every_") && !is_pull_policy("every_5") && !is_pull_policy("sometimes"));
    }
}
