//! Kafka releases named in paths, download addresses and variables: `kafka_2.13-4.1.0`, `/opt/kafka-3.7.0`,
//! `KAFKA_VERSION=3.9.1`.
//!
//! Also has quick tests for whether a text is about Kafka at all.

use std::ops::Range;

use super::newer::NewerRelease;
use super::version::NamedReleases;
use kraftlint_reading::sort::StableSort as _;

/// A release named in a text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReleaseMention {
    /// The byte range from the product's name to the end of the version.
    pub range: Range<usize>,
    /// The Kafka releases that the version stands for.
    pub named: NamedReleases,
}

/// The lower-case names of the variables that hold a version.
const VARIABLES: [&str; 4] = ["kafka_version", "kafka_release", "confluent_version", "cp_version"];

/// Returns every release that `text` names, in order.
pub fn find_releases(text: &str) -> Vec<ReleaseMention> {
    // Fast path: most texts have no number with a dot.
    let is_dotted_number =
        |bytes: &[u8]| matches!(bytes, [a, b'.', c] if a.is_ascii_digit() && c.is_ascii_digit());
    if !text.as_bytes().windows(3).any(is_dotted_number) {
        return Vec::new();
    }
    let lower = text.to_ascii_lowercase();
    let mut mentions = Vec::new();
    for product in ["kafka", "confluent", "cp_version"] {
        for (start, _) in lower.match_indices(product) {
            mentions.extend(mention_at(&lower, start, product));
        }
    }
    mentions.order_by_key(|mention| mention.range.start);
    mentions
}

/// Returns the release that follows the word `product`, which is at `start` in the lower-case `text`.
fn mention_at(text: &str, start: usize, product: &str) -> Option<ReleaseMention> {
    let rest = text.get(start..)?;
    let version_range = match VARIABLES.iter().find(|variable| rest.starts_with(**variable)) {
        Some(variable) if is_assignment(text, start, start + variable.len()) => {
            version_after_variable(text, start + variable.len())?
        }
        None if starts_file_name(text, start) => version_in_path(text, start + product.len())?,
        _ => return None,
    };
    let version = text.get(version_range.clone()).unwrap_or("");
    let known = if product == "kafka" {
        NamedReleases::guess(version)
    } else {
        NamedReleases::parse_confluent(version)
    };
    let named = known.or_else(|| stand_in_for_next_major(text, &version_range))?;
    Some(ReleaseMention { range: start..version_range.end, named })
}

/// Returns the release of the catalog that stands in for a future one, such as `kafka_2.13-5.0.0`.
///
/// Confluent Platform 5.x had such numbers too, but the names of its jars end in `-ccs` or `-ce`.
fn stand_in_for_next_major(text: &str, version: &Range<usize>) -> Option<NamedReleases> {
    let (before, after) = (text.get(..version.start)?, text.get(version.end..)?);
    if !before.ends_with("kafka_2.13-") || after.starts_with("-c") {
        return None;
    }
    let newer = NewerRelease::parse(text.get(version.clone())?)?;
    Some(NamedReleases::of(newer.judged_as.into()))
}

/// Returns `true` if a file or folder name begins at `start`, apart from an `apache-` prefix.
///
/// The version in a longer name, such as `spring-kafka-2.8.0.jar`, is not Kafka's.
fn starts_file_name(text: &str, start: usize) -> bool {
    let before = text.get(..start).unwrap_or("");
    let before = before.strip_suffix("apache-").unwrap_or(before);
    !before.ends_with(|c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.'))
}

/// Finds the version after a product's name in a path: `_2.13-4.1.0`, `-3.7.0`, `/3.7.0/` or `-community-7.6.1`.
fn version_in_path(text: &str, name_end: usize) -> Option<Range<usize>> {
    let rest = text.get(name_end..)?;
    let rest = rest.strip_prefix("-community").unwrap_or(rest).strip_prefix(['_', '-', '/'])?;
    version_at(text, text.len() - rest.len())
}

/// Returns `true` if the variable at `start..end` is assigned a value or given a default.
///
/// A comparison, such as `[ "$KAFKA_VERSION" = 2.8.0 ]`, does not show which release runs.
fn is_assignment(text: &str, start: usize, end: usize) -> bool {
    let before = text.get(..start).unwrap_or("");
    // The name may have a prefix, as in `${MY_KAFKA_VERSION:-3.9.1}`.
    let before = before.trim_end_matches(|c: char| c.is_ascii_alphanumeric() || c == '_');
    let after = text.get(end..).unwrap_or("");
    if before.ends_with("${") {
        // In braces, only an operator such as `:-`, `-` or `=` supplies a value.
        return after.starts_with([':', '-', '=']);
    }
    let is_expanded = before.ends_with('$');
    let operator = after.trim_start();
    let is_compared = operator.starts_with("==") || operator.starts_with('!');
    !is_expanded && !is_compared
}

/// Finds the version after a variable's name: `=3.9.1`, `: "2.13-3.9.1"` or `:-3.9.1`.
fn version_after_variable(text: &str, name_end: usize) -> Option<Range<usize>> {
    let rest = text.get(name_end..)?.trim_start_matches([' ', '=', ':', '-', '"', '\'']);
    version_at(text, text.len() - rest.len())
}

/// Returns the range of the version at `start`, skipping a Scala version such as the `2.13-` in `2.13-4.1.0`.
fn version_at(text: &str, mut start: usize) -> Option<Range<usize>> {
    let first_end = end_of_number(text, start);
    let is_scala_version = matches!(text.get(start..first_end), Some("2.10" | "2.11" | "2.12" | "2.13"));
    if is_scala_version && text.get(first_end..)?.starts_with('-') {
        start = first_end + 1;
    }
    let end = end_of_number(text, start);
    (end > start).then_some(start..end)
}

/// Returns the end of the digits and dots at `start`. A trailing dot, as in `3.5.1.tgz`, is not included.
fn end_of_number(text: &str, start: usize) -> usize {
    let rest = text.get(start..).unwrap_or("");
    let length = rest.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(rest.len());
    start + rest.get(..length).unwrap_or("").trim_end_matches('.').len()
}

/// Returns `true` if `text` contains "kafka", ignoring case.
pub fn contains_kafka(text: &str) -> bool {
    let mut starts = memchr::memchr2_iter(b'k', b'K', text.as_bytes());
    starts.any(|at| text.get(at..at + 5).is_some_and(|word| word.eq_ignore_ascii_case("kafka")))
}

/// Returns `true` if `text` names Kafka or one of its central settings. NUL bytes between the letters are skipped.
pub fn mentions_kafka_or_its_settings(text: &str) -> bool {
    const WORDS: &[&str] = &[
        "kafka",
        "confluentinc",
        "process.roles",
        "process_roles",
        "node.id",
        "broker.id",
        "broker.rack",
        "listeners=",
        "listener.name",
        "plaintext://",
        "controller.quorum",
        "log.dirs",
        "bootstrap.servers",
        "bootstrap-server",
        "bootstrap_servers",
        ".bytes",
        "max.request.size",
        "sasl.",
    ];
    let text = text.replace('\0', "").to_ascii_lowercase();
    WORDS.iter().any(|word| text.contains(word))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_downloads_and_variables_name_releases() {
        for (text, named) in [
            ("/opt/kafka_2.13-4.1.0/bin/kafka-server-start.sh", "4.1.0"),
            ("ExecStart=/opt/kafka-3.7.0/bin/kafka-server-start.sh", "3.7.0"),
            ("curl https://archive.apache.org/dist/kafka/3.9.1/x.tgz", "3.9.1"),
            ("KAFKA_VERSION=\"2.13-3.8.0\"", "3.8.0"),
            ("ENV KAFKA_VERSION 3.6.2", "3.6.2"),
            ("wget apache-kafka-3.5.1.tgz", "3.5.1"),
            ("/opt/confluent-7.6.1/bin", "3.6"),
            ("kafka_2.11-2.4.0.tgz", "before 3.0"),
            ("spring-kafka-2.8.0.jar", ""),
            ("libs/kafka_2.13-5.5.0-ccs.jar", ""),
            ("kafka-1.example.com kafka-2 kafka-10.0.0.1", ""),
            ("kafka-clients-3.7.0.jar", ""),
            ("KAFKA_VERSION=$1", ""),
            ("KAFKA=${MY_KAFKA_VERSION:-3.9.1}", "3.9.1"),
            ("if [[ \"$KAFKA_VERSION\" = 0.9* ]]; then", ""),
            ("test ${KAFKA_VERSION} = 3.6.0", ""),
            ("if KAFKA_VERSION == \"3.6.0\":", ""),
        ] {
            let found = find_releases(text);
            let described = found.first().map_or(String::new(), |m| match m.named.is_before_catalog {
                true => "before 3.0".to_owned(),
                false => m.named.versions.describe(),
            });
            assert_eq!((described.as_str(), found.len() < 2), (named, true), "{text}");
        }
    }
}
