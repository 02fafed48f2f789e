//! Matches keys against the patterns in the tables of programs.

/// Returns `true` if `key` matches `pattern`, which is a whole key or a prefix that ends with a dot.
///
/// The pattern `->` matches all keys that contain it, such as MirrorMaker's `a->b.enabled`.
// RENAME matches
pub fn fits(key: &str, pattern: &str) -> bool {
    match pattern {
        "->" => key.contains("->"),
        _ if pattern.ends_with('.') => key.starts_with(pattern),
        _ => key == pattern,
    }
}

/// Returns `false` if `key` differs from `pattern` before the first `*`. This is a fast path, as most keys differ after a few bytes.
// RENAME may_match
pub(super) fn may_fit(pattern: &str, key: &str) -> bool {
    let literal = pattern.bytes().take_while(|byte| *byte != b'*');
    literal.zip(key.bytes()).all(|(expected, actual)| expected == actual)
}

/// Matches `key` against a pattern in which `*` stands for one segment, and returns the key up to the dot after the last `*`.
///
/// For `kafka.clusters.*.name`, that may be `kafka.clusters.0.`. It is empty for a pattern without `*`.
// RENAME matched_prefix
pub fn base<'k>(pattern: &str, key: &'k str) -> Option<&'k str> {
    if !may_fit(pattern, key) {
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
    fn finds_the_base_of_a_key() {
        assert_eq!(base("kafka.clusters.*.name", "kafka.clusters.0.name"), Some("kafka.clusters.0."));
        assert_eq!(base("kafka.clusters.*.name", "kafka.clusters.0.names"), None);
        assert_eq!(base("kafka.clusters.*.name", "kafka.clusters.name"), None);
        assert_eq!(base("bootstrap.servers", "bootstrap.servers"), Some(""));
        assert_eq!(base("*.bootstrap.servers", "a-b.bootstrap.servers"), Some("a-b."));
    }
}
