//! Kafka releases named in paths, download addresses and variables: `kafka_2.13-4.1.0`, `/opt/kafka-3.7.0`,
//! `KAFKA_VERSION=3.9.1`.
//!
//! For image tags, see `image`: each image family has its own numbers.

use std::ops::Range;

use super::newer::NewerRelease;
use super::version::NamedReleases;
use kraftlint_reading::sort::StableSort as _;

/// A release named in a text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReleaseMention {
    /// The text that names it.
    pub range: Range<usize>,
    /// The releases that it stands for.
    pub named: NamedReleases,
}

/// The variables that contain a release.
const VARIABLES: [&str; 4] = ["kafka_version", "kafka_release", "confluent_version", "cp_version"];

/// Every release that `text` names.
pub fn releases(text: &str) -> Vec<ReleaseMention> {
    // Most texts have no number with a dot.
    let has_number = |w: &[u8]| matches!(w, [a, b'.', c] if a.is_ascii_digit() && c.is_ascii_digit());
    if !text.as_bytes().windows(3).any(has_number) {
        return Vec::new();
    }
    let lower = text.to_ascii_lowercase();
    let mut out = Vec::new();
    for product in ["kafka", "confluent", "cp_version"] {
        for (at, _) in lower.match_indices(product) {
            let end = at + product.len();
            let found =
                match lower.get(at..).and_then(|rest| VARIABLES.iter().find(|v| rest.starts_with(**v))) {
                    Some(variable) if is_given_value(&lower, at, at + variable.len()) => {
                        of_variable(&lower, at + variable.len())
                    }
                    Some(_) => None,
                    None if is_path(&lower, at) => of_path(&lower, end),
                    None => None,
                };
            let Some(number) = found else { continue };
            let words = lower.get(number.clone()).unwrap_or("");
            let named = if product == "kafka" {
                NamedReleases::guess(words)
            } else {
                NamedReleases::parse_confluent(words)
            };
            let named = named.or_else(|| next_major(&lower, &number));
            out.extend(named.map(|named| ReleaseMention { range: at..number.end, named }));
        }
    }
    out.order_by_key(|m| m.range.start);
    out
}

/// The stand-in for `kafka_2.13-5.0.0`. Confluent's 5.x had such numbers, too, but its jars end in `-ccs` or `-ce`.
fn next_major(text: &str, number: &Range<usize>) -> Option<NamedReleases> {
    let (before, after) = (text.get(..number.start)?, text.get(number.end..)?);
    if !before.ends_with("kafka_2.13-") || after.starts_with("-c") {
        return None;
    }
    Some(NamedReleases::of(NewerRelease::parse(text.get(number.clone())?)?.judged_as.into()))
}

/// Is the name at `at` a complete folder or file name, and not the end of another (`spring-kafka-2.8.0.jar`)?
fn is_path(text: &str, at: usize) -> bool {
    let before = text.get(..at).unwrap_or("");
    let before = before.strip_suffix("apache-").unwrap_or(before);
    !before.ends_with(|c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.'))
}

/// `_2.13-4.1.0`, `-3.7.0`, `/3.7.0/`, `-community-7.6.1`.
fn of_path(text: &str, at: usize) -> Option<Range<usize>> {
    let rest = text.get(at..)?;
    let rest = rest.strip_prefix("-community").unwrap_or(rest).strip_prefix(['_', '-', '/'])?;
    number(text, text.len() - rest.len())
}

/// Does the text after the variable set it, or give a default? A comparison, such as `[ "$KAFKA_VERSION" = 2.8.0 ]`, does not show
/// which release runs.
fn is_given_value(text: &str, at: usize, end: usize) -> bool {
    let before = text.get(..at).unwrap_or("");
    let before = before.trim_end_matches(|c: char| c.is_ascii_alphanumeric() || c == '_');
    let after = text.get(end..).unwrap_or("");
    if before.ends_with("${") {
        return after.starts_with([':', '-', '=']);
    }
    !before.ends_with('$') && !after.trim_start().starts_with("==") && !after.trim_start().starts_with('!')
}

/// `=3.9.1`, `: "2.13-3.9.1"`, `:-3.9.1`.
fn of_variable(text: &str, at: usize) -> Option<Range<usize>> {
    let rest = text.get(at..)?.trim_start_matches([' ', '=', ':', '-', '"', '\'']);
    number(text, text.len() - rest.len())
}

/// The version at `at`, after that of Scala if there is one.
fn number(text: &str, at: usize) -> Option<Range<usize>> {
    let end = |from: usize| {
        let rest = text.get(from..).unwrap_or("");
        let length = rest.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(rest.len());
        from + rest.get(..length).unwrap_or("").trim_end_matches('.').len()
    };
    let first = end(at);
    let scala = matches!(text.get(at..first), Some("2.10" | "2.11" | "2.12" | "2.13"));
    let from = if scala && text.get(first..)?.starts_with('-') { first + 1 } else { at };
    let to = end(from);
    (to > from).then_some(from..to)
}

/// Does the text contain the word Kafka, in any case?
pub fn says_kafka(text: &str) -> bool {
    let mut starts = memchr::memchr2_iter(b'k', b'K', text.as_bytes());
    starts.any(|at| text.get(at..at + 5).is_some_and(|word| word.eq_ignore_ascii_case("kafka")))
}

/// Returns `true` if `text` names Kafka or one of its central settings. NUL bytes between the letters are skipped.
pub fn has_telltale_word(text: &str) -> bool {
    const WORDS: &str = "kafka confluentinc process.roles process_roles node.id broker.id broker.rack listeners= \
        listener.name plaintext:// \
        controller.quorum log.dirs bootstrap.servers bootstrap-server bootstrap_servers .bytes max.request.size sasl.";
    let text = text.replace('\0', "").to_ascii_lowercase();
    WORDS.split(' ').any(|word| text.contains(word))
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
            let found = releases(text);
            let described = found.first().map_or(String::new(), |m| match m.named.early {
                true => "before 3.0".to_owned(),
                false => m.named.versions.describe(),
            });
            assert_eq!((described.as_str(), found.len() < 2), (named, true), "{text}");
        }
    }
}
