//! Recognises the placeholders in an example of an env file, such as `changeme` or `192.168.x.x`, which each user has to replace.

use std::ops::Range;

use super::super::nodes;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::{cluster_id, placeholder};
use kraftlint_knowledge::secret::is_secret_key;

/// Returns `true` if the `value` of the variable `name` in an example is empty, is a comment, or has a placeholder.
pub(super) fn is_left_to_fill_in(name: &str, value: &Text) -> bool {
    let value = value.as_str().trim();
    // A reference such as `${OTHER}` is not a placeholder in an env file.
    let without_braced_references = value.replace("${", "$");
    let is_reference = value.starts_with('$');

    value.starts_with('#')
        || placeholder::has_placeholder(&without_braced_references)
        || (!is_reference && is_placeholder(name, value))
        || has_placeholder_host(name, value)
        || is_sketch_of_voters(name, value)
}

/// Returns `true` if `value` is a placeholder for a host, or is a list of addresses with such a host.
fn has_placeholder_host(name: &str, value: &str) -> bool {
    let may_be_host =
        ends_with_any(name, &["HOST", "HOSTNAME", "IP", "ADDR", "ADDRESS"]) || value.contains('.');
    if may_be_host && is_placeholder_host(value) {
        return true;
    }
    !placeholder_hosts(value).is_empty()
}

/// Returns a `value` that [is left to fill in](is_left_to_fill_in), with a hole for each placeholder. The ids, ports and
/// listener names in a list of addresses stay known.
pub(super) fn without_placeholders(name: &str, value: &Text) -> Text {
    let with_holes = placeholder::replace_with_holes(value);
    let mut result = Text::empty_at(value.place());
    let mut copied_until = 0;
    for host in placeholder_hosts(with_holes.as_str()) {
        result.push(with_holes.slice().range(copied_until..host.start));
        copied_until = host.end;
        result.push_hole(with_holes.slice().range(host).span());
    }
    result.push(with_holes.slice().range(copied_until..with_holes.as_str().len()));

    let has_known_parts = result.slice().has_hole() && !is_left_to_fill_in(name, &result);
    if has_known_parts { result } else { Text::hole(value.place()) }
}

/// Returns the byte ranges of the [placeholders for hosts](is_placeholder_host) in a list of listeners or voters.
fn placeholder_hosts(list: &str) -> Vec<Range<usize>> {
    let mut ranges = Vec::new();
    let mut offset = 0;
    for entry in list.split(',') {
        if let Some((before_port, _)) = entry.rsplit_once(':') {
            let host_start = before_port.rfind(['/', '@', ' ']).map_or(0, |separator| separator + 1);
            // `QUORUM:PLAINTEXT` is not an address, but an entry of the protocol map.
            let is_address = before_port.contains(['/', '@', '.']);
            if is_address && before_port.get(host_start..).is_some_and(is_placeholder_host) {
                ranges.push(offset + host_start..offset + before_port.len());
            }
        }
        offset += entry.len() + 1;
    }
    ranges
}

/// Returns `true` for a host that only shows what to write, such as `192.168.x.x`, `SERVER_IP` or `1.2.3.4`.
///
/// `kafka1.example.com` counts as a real value, because it gives the same findings as any other name.
fn is_placeholder_host(host: &str) -> bool {
    let is_crossed_out = |label: &str| !label.is_empty() && label.chars().all(|c| matches!(c, 'x' | 'X'));
    let is_in_capitals = host.contains(char::is_uppercase) && !host.contains(char::is_lowercase);
    !host.contains(['$', ':']) && (host.split('.').any(is_crossed_out) || is_in_capitals || host == "1.2.3.4")
}

/// Returns `true` for a voter list that only shows the format, such as `id@host:port,...`.
fn is_sketch_of_voters(name: &str, value: &str) -> bool {
    name.ends_with("VOTERS") && !value.contains('$') && !value.split(',').all(has_numeric_id_and_port)
}

/// Returns `true` if `voter` has the form `1@host:9093`.
fn has_numeric_id_and_port(voter: &str) -> bool {
    let is_number = |text: &str| text.trim().parse::<u32>().is_ok();
    voter.split_once('@').is_some_and(|(id, _)| is_number(id))
        && voter.rsplit_once(':').is_some_and(|(_, port)| is_number(port))
}

/// Returns `true` if the whole `value` of the variable `name` is a placeholder. A secret in an example always is.
fn is_placeholder(name: &str, value: &str) -> bool {
    let is_cluster_id = name.ends_with("CLUSTER_ID");
    if value.parse::<i64>().is_ok() && !is_secret_key(name) && !is_cluster_id {
        return false;
    }

    // Numbers were accepted above, so a node id that gets here is a text such as `<id>`.
    let is_invalid_node_id = ends_with_any(name, &nodes::ID_SUFFIXES);
    value.is_empty()
        || is_secret_key(name)
        || placeholder::is_redacted(value)
        || contains_any(value, &["/path/to", "path/to/", "/your/"])
        || is_invalid_node_id
        || (is_cluster_id && cluster_id::canonical(value).is_err())
}

#[cfg(test)]
mod tests {
    use super::has_placeholder_host;

    #[test]
    fn finds_the_hosts_that_are_to_be_replaced() {
        for (list, expected) in [
            ("1@10.0.0.2:9093,3@10.0.X.X:9093", true),
            ("INNER://box:9094, OUTER://SERVER_IP:9092", true),
            ("1.2.3.4:9093", true),
            ("PLAINTEXT://:9092,QUORUM://mq.example.org:9093", false),
            ("QUORUM:PLAINTEXT,OUTER:SSL", false),
        ] {
            assert_eq!(has_placeholder_host("LISTENERS", list), expected, "{list}");
        }
    }
}
