//! Converts the variables of Confluent's images to property keys.
//!
//! From `kafka.properties.template` and `kafka-propertiesSpec.json` of confluentinc/kafka-images, branches 7.4.x to 8.1.x.

use super::confluent_releases::{CP_8_0, CP_8_1};
use super::variable::{SCRIPT_VARIABLES, to_dotted_key};
use crate::kafka::version::VersionSet;

/// The program that renders Kafka's configuration from the variables.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TemplateTool {
    /// `dub`, written in Python: up to 8.0.
    Dub,
    /// `ub`, written in Go: since 8.1, and always in confluent-local.
    Ub,
}

impl TemplateTool {
    /// The tool of cp-kafka and cp-server. `Dub` unless all of `versions` have `ub`.
    pub(super) fn of(versions: VersionSet) -> TemplateTool {
        if versions.is_subset_of(VersionSet::since(CP_8_1)) { TemplateTool::Ub } else { TemplateTool::Dub }
    }
}

/// Returns the key that the variable `name` sets in cp-kafka, if any.
pub(super) fn key_in_cp_kafka(name: &str, versions: VersionSet) -> Option<String> {
    let tool = TemplateTool::of(versions);
    if let Some(rest) = name.strip_prefix("CONFLUENT_SUPPORT_") {
        return Some(format!("confluent.support.{}", to_property_key(rest, tool)));
    }
    let rest = name.strip_prefix("KAFKA_")?;
    // Up to 8.0, the list of exclusions lacks the comma between HEAP_OPTS and LOG4J_OPTS, so both become properties.
    let is_excluded_since_8_1 = tool == TemplateTool::Ub && matches!(rest, "HEAP_OPTS" | "LOG4J_OPTS");
    if is_excluded_since_8_1 || SCRIPT_VARIABLES.contains(&rest) {
        return None;
    }
    Some(mixed_case_key(rest, versions).unwrap_or_else(|| to_property_key(rest, tool)))
}

/// Returns the key that the variable `name` sets in cp-server, which also reads `CONFLUENT_METRICS_…`.
pub(super) fn key_in_cp_server(name: &str, versions: VersionSet) -> Option<String> {
    match name.strip_prefix("CONFLUENT_METRICS_") {
        Some(rest) => {
            Some(format!("confluent.metrics.{}", to_property_key(rest, TemplateTool::of(versions))))
        }
        None => key_in_cp_kafka(name, versions),
    }
}

/// Returns the key that the variable `name` sets in confluent-local, if any.
pub(super) fn key_in_confluent_local(name: &str, versions: VersionSet) -> Option<String> {
    // confluent-local lists its prefixes without an underscore, and skips whichever character follows `KAFKA`.
    let rest = if name.starts_with("KAFKA") {
        name.get("KAFKA_".len()..)?
    } else if name.starts_with("CONFLUENT") {
        name
    } else {
        return None;
    };
    // The image's list has HEAP_OPT without the S, so KAFKA_HEAP_OPTS becomes a property. KAFKA_REST_… is for the REST proxy.
    if SCRIPT_VARIABLES.contains(&rest)
        || matches!(rest, "HEAP_OPT" | "LOG4J_OPTS")
        || rest.starts_with("REST_")
    {
        return None;
    }
    Some(mixed_case_key(rest, versions).unwrap_or_else(|| to_property_key(rest, TemplateTool::Ub)))
}

/// Returns the one key with capital letters, which the images before 8.0 hard-code.
fn mixed_case_key(rest: &str, versions: VersionSet) -> Option<String> {
    (rest == "ZOOKEEPER_CLIENT_CNXN_SOCKET" && versions.is_subset_of(VersionSet::before(CP_8_0)))
        .then(|| "zookeeper.clientCnxnSocket".to_owned())
}

/// Converts `rest`, a variable name without its prefix, to a property key.
fn to_property_key(rest: &str, tool: TemplateTool) -> String {
    let has_no_escapes =
        tool == TemplateTool::Dub && !rest.contains("__") && !rest.starts_with('_') && !rest.ends_with('_');
    if has_no_escapes { to_dotted_key(rest) } else { unescape_underscores(&rest.to_lowercase(), tool) }
}

/// Replaces a single underscore between other characters with a dot, `___` with a dash, and `__` with an underscore.
///
/// `ub` matches three characters at a time, without overlaps, so it keeps the underscore after a one-letter word: `a_b_c_d`
/// becomes `a.b_c.d`.
fn unescape_underscores(rest: &str, tool: TemplateTool) -> String {
    let chars: Vec<char> = rest.chars().collect();
    let is_word_char = |index: usize| chars.get(index).is_some_and(|c| *c != '_');
    let mut dotted = String::with_capacity(rest.len());
    // The index after the last match of `ub`, which includes the character that follows the underscore.
    let mut match_end = 0;
    for (index, c) in chars.iter().enumerate() {
        let is_single_underscore =
            *c == '_' && index > 0 && is_word_char(index - 1) && is_word_char(index + 1);
        let overlaps_last_match = tool == TemplateTool::Ub && index <= match_end;
        if is_single_underscore && !overlaps_last_match {
            dotted.push('.');
            match_end = index + 2;
        } else {
            dotted.push(*c);
        }
    }
    dotted.replace("___", "-").replace("__", "_")
}
