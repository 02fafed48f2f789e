//! Matches text against a pattern with a wildcard character, such as `kafka-*`.

/// Returns `true` if all of `text` matches `pattern`, in which each `wildcard` stands for zero or more characters.
pub fn matches(pattern: &str, wildcard: char, text: &str) -> bool {
    let mut literals = pattern.split(wildcard);
    let Some(mut rest) = literals.next().and_then(|prefix| text.strip_prefix(prefix)) else { return false };
    let Some(suffix) = literals.next_back() else {
        // The pattern has no wildcard.
        return rest.is_empty();
    };

    for literal in literals {
        let Some((_, after)) = rest.split_once(literal) else { return false };
        rest = after;
    }
    rest.ends_with(suffix)
}

#[cfg(test)]
mod tests {
    use super::matches;

    #[test]
    fn matches_the_whole_text() {
        assert!(matches("kafka-*", '*', "kafka-"));
        assert!(matches("a*b*c", '*', "a-b-c"));
        assert!(!matches("kafka", '*', "kafka-1"));
        assert!(!matches("a*a", '*', "a"));
    }
}
