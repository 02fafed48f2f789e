//! Recognises the Java release in the name of a package or folder: `openjdk-11-jre`, `/usr/lib/jvm/java-11-openjdk`.

use kraftlint_reading::sort::StableSort as _;
use std::ops::Range;

/// Every release that `text` names, with its place, in order.
pub fn releases(text: &str) -> Vec<(u32, Range<usize>)> {
    const NAMES: [&str; 4] = ["openjdk-", "/java-", " java-", "temurin-"];
    let names = NAMES.iter().flat_map(|name| text.match_indices(name));
    let found = names.filter_map(|(at, name)| {
        let rest = text.get(at + name.len()..)?;
        // `java-1.8.0-openjdk`
        let rest = rest.strip_prefix("1.").unwrap_or(rest);
        let after = rest.trim_start_matches(|c: char| c.is_ascii_digit());
        let number = rest.strip_suffix(after)?.parse().ok().filter(|n| (6..100).contains(n))?;
        Some((number, at + usize::from(name.starts_with(['/', ' ']))..text.len() - after.len()))
    });
    let mut found: Vec<_> = found.collect();
    found.order_by_key(|(_, range)| range.start);
    found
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
