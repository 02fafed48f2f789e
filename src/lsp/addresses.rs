//! Addresses tie files together across any folders, so an edit that brings a new one may concern files outside of its region.

use std::collections::BTreeSet;

use super::check::EditorCheck;
use kraftlint_knowledge::kafka::address;
use memchr::memmem;

/// The addresses of a region, each as the text that another file would have.
#[derive(Debug, Default)]
pub(super) struct RegionAddresses {
    all: BTreeSet<String>,
    /// Those that lead to no node of the region.
    loose: BTreeSet<String>,
}

impl RegionAddresses {
    /// Those in the files of a check, and in the settings that result from them.
    pub(super) fn of(check: &EditorCheck) -> RegionAddresses {
        let (sources, mut found) = (&check.report.sources, RegionAddresses::default());
        for file in sources.ids().map(|id| sources.file(id)).filter(|file| check.owns(file.name())) {
            found.all.extend(in_text(file.as_str()));
        }
        for cluster in check.report.clusters.iter() {
            for node in &cluster.nodes {
                found.all.extend(node.settings.iter().flat_map(|setting| in_text(&setting.value)));
                let quorum =
                    node.connections.iter().filter(|to| !cluster.complete && to.purpose == Some("quorum"));
                found.loose.extend(quorum.flat_map(|to| in_text(&to.asked)));
            }
            for to in cluster.clients.iter().flat_map(|client| &client.connections) {
                if cluster.nodes.is_empty() { &mut found.loose } else { &mut found.all }
                    .extend(in_text(&to.asked));
            }
        }
        found
    }

    /// Those that were not there `before`, or led to a node.
    pub(super) fn new_since<'a>(&'a self, before: &'a RegionAddresses) -> impl Iterator<Item = &'a String> {
        self.all.difference(&before.all).chain(self.loose.difference(&before.loose))
    }
}

/// Of each `host:port` its host, or both if every machine has that host.
pub(super) fn in_text(text: &str) -> impl Iterator<Item = String> {
    text.split(|c: char| !is_part(c) && c != ':').filter_map(|word| {
        let (host, port) = word.trim_end_matches(['.', ':']).rsplit_once(':')?;
        let host = host.rsplit(':').next()?.trim_start_matches('-');
        let is_address =
            port.len() > 1 && port.parse::<u16>().is_ok() && host.contains(|c: char| !c.is_ascii_digit());
        let is_anywhere = address::is_loopback(host) || host == "0.0.0.0";
        is_address.then(|| if is_anywhere { format!("{host}:{port}") } else { host.to_owned() })
    })
}

/// Does `text` have the address as a whole word?
pub(super) fn is_in(address: &str, text: &[u8]) -> bool {
    let is_inside =
        |at: Option<usize>| at.and_then(|at| text.get(at)).is_some_and(|b| b.is_ascii_alphanumeric());
    memmem::find_iter(text, address)
        .any(|at| !is_inside(at.checked_sub(1)) && !is_inside(Some(at + address.len())))
}

fn is_part(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '_')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ports_and_tags_are_not_addresses() {
        let text = "A://k1.example:9092,2@localhost:9093 ${B:-bus:19092} - 9092:9092 apache/kafka:3.9.1 redis:7 a: 12";
        assert_eq!(in_text(text).collect::<Vec<_>>(), ["k1.example", "localhost:9093", "bus"]);
        assert!(is_in("bus", b"x=bus:1") && !is_in("bus", b"busy omnibus"));
    }
}
