//! Searches the lines and files around an excerpt for other node ids and for port forwarding.

use std::cell::OnceCell;

use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use crate::shared::search::name_uses::NameSearch;

/// The lookups that all excerpts share. Each is built on first use.
pub(super) struct ExcerptContext<'a> {
    search: NameSearch<'a>,
    /// For each folder, how many lines in it or below it mention a node id.
    id_line_counts: OnceCell<HashMap<&'a str, usize>>,
    /// The folders with a Kubernetes Service that maps a port to a different one.
    port_mapping_folders: OnceCell<HashSet<&'a str>>,
}

impl<'a> ExcerptContext<'a> {
    pub(super) fn new(reader: &'a Reader<'a>, model: &'a Model) -> ExcerptContext<'a> {
        ExcerptContext {
            search: NameSearch::new(reader, model),
            id_line_counts: OnceCell::new(),
            port_mapping_folders: OnceCell::new(),
        }
    }

    /// Returns `true` if several hosts seem to get the literal id of `node`: its address is filled in for each host, but no other line
    /// nearby mentions a node id.
    pub(super) fn is_shared_by_hosts(&self, node: &Node) -> bool {
        // A path such as `broker1/server.properties.j2` is for a single host.
        let names_host =
            |component: &str| by_name::is_host_name(component.split('.').next().unwrap_or(component));
        if node.id().is_none() || node.name.split('/').any(names_host) || !self.has_per_host_address(node) {
            return false;
        }

        // The search covers the parent of the template's role or application, and so includes the roles next to it.
        let folder = node.folder.strip_suffix("templates").unwrap_or(&node.folder).trim_end_matches('/');
        let searched_folder = path::parent(by_name::application_root(folder));
        let id_line_counts = self.id_line_counts.get_or_init(|| self.count_id_lines());
        // One of the counted lines is that of the excerpt itself.
        id_line_counts.get(searched_folder).is_none_or(|count| *count == 1)
    }

    /// Returns `true` if the host of one of the node's listeners is a placeholder that does not appear in its voters.
    ///
    /// A placeholder that the voters also use, such as `{{ first_host }}`, is the address of one particular node.
    fn has_per_host_address(&self, node: &Node) -> bool {
        let sources = &self.search.reader.sources;
        let Some((_, listeners)) = node.advertised().or(node.listeners()) else { return false };
        let Some((voters, _)) = node.voters() else { return false };

        let written_voters = sources.text(voters.value.span());
        listeners.iter().any(|listener| {
            let written = sources.text(listener.entry.span());
            let host_and_port =
                address::split_scheme(&written).and_then(|(_, address)| address.rsplit_once(':'));
            listener.host().is_none() && host_and_port.is_some_and(|(host, _)| !written_voters.contains(host))
        })
    }

    fn count_id_lines(&self) -> HashMap<&'a str, usize> {
        let sources = &self.search.reader.sources;
        let mut counts = HashMap::default();
        let mut counted_lines = HashSet::default();
        for place in ["node.id", "node\\.id", "_NODE_ID"].iter().flat_map(|name| self.search.find_uses(name))
        {
            if !counted_lines.insert(sources.line(place)) {
                continue;
            }
            for folder in path::folders_above(sources.name(place.file)) {
                *counts.entry(folder).or_default() += 1;
            }
        }
        counts
    }

    /// Returns `true` if the file of `node`, or a Service in its folder, may forward another port to its first controller listener.
    pub(super) fn may_forward_to_controller_port(&self, node: &Node) -> bool {
        let Some(port) = node.controller_listeners().and_then(|listeners| listeners.first()?.port()) else {
            return false;
        };

        let text = self.search.reader.sources.file(node.anchor.file).bytes();
        if may_forward_to_port(text, port) {
            return true;
        }
        self.port_mapping_folders
            .get_or_init(|| self.find_port_mapping_folders())
            .contains(node.folder.as_str())
    }

    fn find_port_mapping_folders(&self) -> HashSet<&'a str> {
        let reader = self.search.reader;
        let files = reader.sources.ids().filter(|file| reader.mentions(*file, &["targetPort"]));
        let services =
            files.map(|file| reader.sources.file(file)).filter(|file| maps_to_other_port(file.bytes()));
        services.map(|file| path::parent(file.name())).collect()
    }
}

/// Returns `true` if a line of `text` may publish `port` under another number, as `19093:9093` and `target: 9093` do.
fn may_forward_to_port(text: &[u8], port: u16) -> bool {
    let mapping_to_port = format!(":{port}");
    let identity_mapping = format!("{port}:{port}");

    kafka_signs::lines(text).any(|line| match line.key_and_value() {
        Some(("target" | "to" | "internal", value)) => value.parse() == Ok(port),
        Some(("hostPort" | "nodePort", _)) => true,
        // A line with `://` has a listener or a URL, and not a port mapping.
        _ => {
            line.text.contains(&mapping_to_port)
                && !line.text.contains(&identity_mapping)
                && !line.text.contains("://")
        }
    })
}

/// Returns `true` if a Service manifest has a `targetPort` that is not one of its own ports. A headless Service forwards nothing.
fn maps_to_other_port(manifest: &[u8]) -> bool {
    let pairs = Vec::from_iter(kafka_signs::lines(manifest).filter_map(|line| line.key_and_value()));
    let ports: HashSet<&str> =
        pairs.iter().filter(|(key, _)| *key == "port").map(|(_, port)| *port).collect();

    let is_headless = pairs.contains(&("clusterIP", "None"));
    !is_headless && pairs.iter().any(|(key, target)| *key == "targetPort" && !ports.contains(target))
}
