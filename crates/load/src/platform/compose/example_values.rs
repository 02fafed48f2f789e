//! What an example of an env file leaves for each user to fill in.

use std::ops::Range;

use super::nodes;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::{cluster_id, placeholder};
use kraftlint_knowledge::secret::is_secret_key;

/// The value of a variable in an example, with a hole for each placeholder.
pub(super) fn without_placeholders(name: &str, value: &Text) -> Text {
    if is_placeholder(name, value.as_str().trim()) {
        return Text::hole(value.place());
    }
    let value = placeholder::unknown(value);
    let (mut known, mut end) = (Text::at(value.place()), 0);
    for host in made_up_hosts(value.as_str()) {
        known.push(value.slice().range(end..host.start));
        end = host.end;
        known.push_hole(value.slice().range(host).span());
    }
    known.push(value.slice().range(end..value.as_str().len()));
    known
}

/// Whether the value of a variable in an example of `.env` is empty, a comment, or has a placeholder.
pub(super) fn is_left_to_fill_in(name: &str, value: &Text) -> bool {
    let value = value.as_str().trim();
    // A reference to another variable is no placeholder in this file.
    let literal = value.replace("${", "$");
    let is_host = ends_with_any(name, &["HOST", "HOSTNAME", "IP", "ADDR", "ADDRESS"]) || value.contains('.');
    let mut hosts = made_up_hosts(value).into_iter().filter_map(|host| value.get(host));

    value.starts_with('#')
        || placeholder::is_in(&literal)
        || is_placeholder(name, value) && !value.starts_with('$')
        || is_host && is_blank_host(value)
        || hosts.any(is_blank_host)
        || ends_with_any(name, &["VOTERS"]) && !value.contains('$') && !value.split(',').all(is_voter)
}

/// Whether an entry has the form `1@host:9093`, unlike `id@host:port` or `...`.
fn is_voter(entry: &str) -> bool {
    let id = entry.split_once('@').map(|(id, _)| id);
    let port = entry.rsplit_once(':').map(|(_, port)| port);
    [id, port].iter().all(|part| part.is_some_and(|part| part.trim().parse::<u32>().is_ok()))
}

/// `192.168.x.x` or `SERVER_IP`. Findings are the same for `kafka1.example.com` as for any other name, so that counts as a value.
fn is_blank_host(host: &str) -> bool {
    !host.contains(['$', ':']) && is_made_up(&host.replace("example", "domain"))
}

fn is_placeholder(name: &str, value: &str) -> bool {
    if value.parse::<i64>().is_ok() && !is_secret_key(name) && !name.ends_with("CLUSTER_ID") {
        return false;
    }
    value.is_empty()
        || is_secret_key(name)
        || placeholder::is_blanked(value)
        || contains_any(value, &["/path/to", "path/to/", "/your/"])
        || ends_with_any(name, &nodes::IDS)
        || name.ends_with("CLUSTER_ID") && cluster_id::canonical(value).is_err()
}

/// Where a list of listeners or controllers has a host that only shows what to write.
fn made_up_hosts(list: &str) -> Vec<Range<usize>> {
    let (mut found, mut offset) = (Vec::new(), 0);
    for entry in list.split(',') {
        if let Some((before_port, _)) = entry.rsplit_once(':') {
            let start = before_port.rfind(['/', '@', ' ']).map_or(0, |at| at + 1);
            // `QUORUM:PLAINTEXT` is an entry of the protocol map.
            let is_address = before_port.contains(['/', '@', '.']);
            if is_address && before_port.get(start..).is_some_and(is_made_up) {
                found.push(offset + start..offset + before_port.len());
            }
        }
        offset += entry.len() + 1;
    }
    found
}

/// `192.168.x.x`, `SERVER_IP`, `1.2.3.4` or `kafka.example.com`.
fn is_made_up(host: &str) -> bool {
    let is_crossed_out = |label: &str| !label.is_empty() && label.chars().all(|c| matches!(c, 'x' | 'X'));
    let is_in_capitals = host.contains(char::is_uppercase) && !host.contains(char::is_lowercase);
    host.split('.').any(|label| is_crossed_out(label) || label == "example")
        || is_in_capitals
        || host == "1.2.3.4"
}

#[cfg(test)]
mod tests {
    use super::made_up_hosts;

    #[test]
    fn finds_the_hosts_that_are_to_be_replaced() {
        for (list, expected) in [
            ("1@x.x.x.x:9093,2@10.0.0.2:9093,3@10.0.X.X:9093", &["x.x.x.x", "10.0.X.X"][..]),
            ("OUTER://SERVER_IP:9092, INNER://mq.example.org:9094", &["SERVER_IP", "mq.example.org"]),
            ("1.2.3.4:9093", &["1.2.3.4"]),
            ("PLAINTEXT://:9092,QUORUM://box:9093", &[]),
            ("QUORUM:PLAINTEXT,OUTER:SSL", &[]),
        ] {
            let found = Vec::from_iter(made_up_hosts(list).into_iter().filter_map(|host| list.get(host)));
            assert_eq!(found, expected, "{list}");
        }
    }
}
