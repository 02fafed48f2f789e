//! Recognises the Java release in the name of a package or folder: `openjdk-11-jre`, `/usr/lib/jvm/java-11-openjdk`.

use kraftlint_reading::sort::StableSort as _;
use std::ops::Range;

/// The texts that are followed by the number of a Java release.
const PREFIXES: [&str; 4] = ["openjdk-", "/java-", " java-", "temurin-"];

/// Returns every Java release that `text` names, with the range of its name, in the order of the text.
// RENAME mentioned_releases
pub fn releases(text: &str) -> Vec<(u32, Range<usize>)> {
    let mut found = Vec::new();
    for (at, prefix) in PREFIXES.iter().flat_map(|prefix| text.match_indices(prefix)) {
        let Some((release, after)) = text.get(at + prefix.len()..).and_then(split_release) else { continue };
        let start = at + usize::from(prefix.starts_with(['/', ' ']));
        found.push((release, start..text.len() - after.len()));
    }
    found.order_by_key(|(_, range)| range.start);
    found
}

/// Splits `text` into the Java release at its start and the rest.
fn split_release(text: &str) -> Option<(u32, &str)> {
    // `java-1.8.0-openjdk` is Java 8.
    let text = text.strip_prefix("1.").unwrap_or(text);
    let after = text.trim_start_matches(|c: char| c.is_ascii_digit());
    let release = text.strip_suffix(after)?.parse().ok()?;
    (6..100).contains(&release).then_some((release, after))
}

#[cfg(test)]
mod tests {
    #[test]
    fn reads_names() {
        let numbers = |text| super::releases(text).iter().map(|(n, _)| *n).collect::<Vec<_>>();
        assert_eq!(numbers("apt-get install -y openjdk-11-jre-headless"), [11]);
        assert_eq!(numbers("JAVA_HOME=/usr/lib/jvm/java-1.8.0-openjdk"), [8]);
        assert_eq!(numbers("/usr/lib/jvm/java-17-openjdk-amd64"), [17]);
        assert!(numbers("jmx_java-agent").is_empty());
    }
}
