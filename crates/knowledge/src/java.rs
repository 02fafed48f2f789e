//! Recognises the Java release in the name of a package or folder: `openjdk-11-jre`, `/usr/lib/jvm/java-11-openjdk`.

use kraftlint_reading::sort::StableSort as _;
use std::ops::Range;

/// The texts that are followed by the number of a Java release.
const PREFIXES: [&str; 4] = ["openjdk-", "/java-", " java-", "temurin-"];

/// A number outside this range is the version of something else.
const PLAUSIBLE_RELEASES: Range<u32> = 6..100;

/// Returns every Java release that `text` names, with the range of its name, in the order of the text.
pub fn mentioned_releases(text: &str) -> Vec<(u32, Range<usize>)> {
    let mut releases = Vec::new();
    for (offset, prefix) in PREFIXES.iter().flat_map(|prefix| text.match_indices(prefix)) {
        let Some((release, after)) = text.get(offset + prefix.len()..).and_then(split_release) else {
            continue;
        };
        // The slash or space before `java-` is not part of the name.
        let start = offset + usize::from(prefix.starts_with(['/', ' ']));
        releases.push((release, start..text.len() - after.len()));
    }
    releases.order_by_key(|(_, range)| range.start);
    releases
}

/// Splits `text` into the Java release at its start and the rest.
fn split_release(text: &str) -> Option<(u32, &str)> {
    // `java-1.8.0-openjdk` is Java 8.
    let text = text.strip_prefix("1.").unwrap_or(text);
    let after = text.trim_start_matches(|c: char| c.is_ascii_digit());
    let release = text.strip_suffix(after)?.parse().ok()?;
    PLAUSIBLE_RELEASES.contains(&release).then_some((release, after))
}

#[cfg(test)]
mod tests {
    #[test]
    fn reads_names() {
        let numbers = |text| super::mentioned_releases(text).iter().map(|(n, _)| *n).collect::<Vec<_>>();
        assert_eq!(numbers("apt-get install -y openjdk-11-jre-headless"), [11]);
        assert_eq!(numbers("JAVA_HOME=/usr/lib/jvm/java-1.8.0-openjdk"), [8]);
        assert_eq!(numbers("/usr/lib/jvm/java-17-openjdk-amd64"), [17]);
        assert!(numbers("jmx_java-agent").is_empty());
    }
}
