//! The size of a Java heap.

use crate::base::prelude::*;
use kraftlint_reading::size::SizeNotation;

pub(crate) const MEBIBYTE: u64 = 1 << 20;

/// The maximum heap of the broker, and where it is set.
pub(crate) fn heap_of(node: &Node) -> Option<(u64, Option<&Text>)> {
    let is_plain = node.image.facts.java.uses_kafka_heap_defaults;
    if node.entrypoint.as_ref().is_some_and(|e| !is_plain || !e.is_unmodified) {
        return None;
    }
    if let Some((_, value)) = node.variable("KAFKA_HEAP_OPTS").filter(|(_, v)| !v.as_str().trim().is_empty())
    {
        return Some((heap(value.known_str()?)?, Some(value)));
    }
    let entry = node.entrypoint.as_ref()?;
    let others =
        ["KAFKA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "KAFKA_JVM_PERFORMANCE_OPTS", "EXTRA_ARGS"];
    let may_set = |name: &&str| {
        node.variable(name).is_some_and(|(_, v)| v.known_str().is_none_or(|v| v.contains("-X")))
    };
    let is_set = !entry.has_all_variables
        || others.iter().any(may_set)
        || entry.unused_variables.iter().any(|v| v.name.known_str().is_none());
    (!is_set).then_some((1024 * MEBIBYTE, None))
}

/// The size in `-Xmx…`; the last one counts.
pub(crate) fn heap(options: &str) -> Option<u64> {
    let mut sizes =
        options.split_whitespace().filter_map(|o| o.trim_matches(['"', '\'']).strip_prefix("-Xmx"));
    SizeNotation::Docker.parse_bytes(sizes.next_back()?)
}

/// `1.5 GiB`, `768 MiB`.
pub(crate) fn shown(bytes: u64) -> String {
    let mebibytes = bytes / MEBIBYTE;
    match mebibytes {
        0 if bytes == 1 => "1 byte".to_owned(),
        0 => format!("{bytes} bytes"),
        m if m < 1024 => format!("{m} MiB"),
        m if m % 1024 == 0 => format!("{} GiB", m / 1024),
        m => format!("{}.{} GiB", m / 1024, m % 1024 * 10 / 1024),
    }
}

/// The words after "set" that give a node this heap. The other options in the `old` value of KAFKA_HEAP_OPTS stay.
pub(crate) fn new_heap(old: Option<&Text>, mebibytes: u64) -> String {
    let is_size = |option: &str| option.starts_with("-Xms") || option.starts_with("-Xmx");
    match old.is_none_or(|old| old.as_str().split_whitespace().all(is_size)) {
        true => format!("KAFKA_HEAP_OPTS to \"-Xms{mebibytes}m -Xmx{mebibytes}m\""),
        false => format!(
            "the heap in KAFKA_HEAP_OPTS to \"-Xms{mebibytes}m -Xmx{mebibytes}m\", and keep its other options"
        ),
    }
}
