//! Where two cluster ids differ, if that is easy to overlook.

/// More differing characters than this are plain to see.
const MOST_OVERLOOKED: usize = 2;
/// Shorter ids are compared at a glance.
const SHORTEST: usize = 10;

/// A sentence that says where. It quotes no part of an id, which may be kept as a secret.
pub(super) fn where_ids_differ(one: &str, other: &str) -> Option<String> {
    let (one_length, other_length) = (one.chars().count(), other.chars().count());
    let (shorter, longer) = (one_length.min(other_length), one_length.max(other_length));
    if shorter < SHORTEST || one == other {
        return None;
    }
    if one.eq_ignore_ascii_case(other) {
        return Some("The ids differ only in upper and lower case.".to_owned());
    }

    let same_start = count_equal(one.chars(), other.chars());
    let same_end = count_equal(one.chars().rev(), other.chars().rev()).min(shorter - same_start);
    match longer - same_start - same_end {
        differing if differing > MOST_OVERLOOKED => None,
        _ if same_end == 0 => Some("The ids differ only at the end.".to_owned()),
        _ => Some(format!("The ids differ only at character {}.", same_start + 1)),
    }
}

fn count_equal(one: impl Iterator<Item = char>, other: impl Iterator<Item = char>) -> usize {
    one.zip(other).take_while(|(own, others)| own == others).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_small_differences_are_named() {
        let place = |other| where_ids_differ("qYt2K7hPRk6sXw9uVb3LNg", other).unwrap_or_default();
        assert!(place("qYt2K7hPRk6sXw9uVb3LNw").ends_with("at the end."));
        assert!(place("qYt2K7hPRk6sXw9uVb3LNg==").ends_with("at the end."));
        assert!(place("qYt27KhPRk6sXw9uVb3LNg").ends_with("at character 5."));
        assert!(place("qYt2K7PRk6sXw9uVb3LNg").ends_with("at character 7."));
        assert!(place("qyt2k7hPRk6sXw9uVb3LNg").ends_with("lower case."));
        assert_eq!(place("8vXq1nJpTgKc5dZrWm0bYg"), "");
    }
}
