//! Matches keys against the patterns in the tables of programs.

/// The pattern for all keys that contain an arrow, such as MirrorMaker's `a->b.enabled`.
pub(super) const ARROW: &str = "->";

/// Returns `true` if `key` matches `pattern`, which is a whole key, a prefix that ends with a dot, or `ARROW`.
pub fn matches(key: &str, pattern: &str) -> bool {
    match pattern {
        ARROW => key.contains(ARROW),
        _ if pattern.ends_with('.') => key.starts_with(pattern),
        _ => key == pattern,
    }
}

/// Returns `false` if `key` differs from `pattern` before the first `*`. This is a fast path, as most keys differ after a few bytes.
pub(super) fn may_match(pattern: &str, key: &str) -> bool {
    let literal = pattern.bytes().take_while(|byte| *byte != b'*');
    literal.zip(key.bytes()).all(|(expected, actual)| expected == actual)
}

/// Matches `key` against a pattern in which `*` stands for one segment, and returns the key up to the dot after the last `*`.
///
/// For `kafka.clusters.*.name`, that may be `kafka.clusters.0.`. It is empty for a pattern without `*`.
pub fn matched_prefix<'k>(pattern: &str, key: &'k str) -> Option<&'k str> {
    if !may_match(pattern, key) {
        return None;
    }
    let mut end = 0;
    let mut rest = key;
    let mut parts = pattern.split('*').peekable();
    while let Some(part) = parts.next() {
        rest = rest.strip_prefix(part)?;
        if parts.peek().is_some() {
            let dot = rest.find('.')?;
            rest = rest.get(dot..)?;
            end = key.len() - rest.len() + 1;
        }
    }
    rest.is_empty().then(|| key.get(..end).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_matched_prefix() {
        assert_eq!(
            matched_prefix("kafka.clusters.*.name", "kafka.clusters.0.name"),
            Some("kafka.clusters.0.")
        );
        assert_eq!(matched_prefix("kafka.clusters.*.name", "kafka.clusters.0.names"), None);
        assert_eq!(matched_prefix("kafka.clusters.*.name", "kafka.clusters.name"), None);
        assert_eq!(matched_prefix("bootstrap.servers", "bootstrap.servers"), Some(""));
        assert_eq!(matched_prefix("*.bootstrap.servers", "a-b.bootstrap.servers"), Some("a-b."));
    }
}
