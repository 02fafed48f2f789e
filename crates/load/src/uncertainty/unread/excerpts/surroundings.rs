//! What the other lines and files say about an excerpt.

use std::cell::OnceCell;

use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use crate::shared::search::name_uses::NameSearch;

pub(super) struct ExcerptContext<'a> {
    search: NameSearch<'a>,
    /// For each folder, how many lines in it or below it name a node id.
    ids: OnceCell<HashMap<&'a str, usize>>,
    /// The folders with a Service that changes a port.
    forwarding: OnceCell<HashSet<&'a str>>,
}

impl<'a> ExcerptContext<'a> {
    pub(super) fn new(reader: &'a Reader<'a>, model: &'a Model) -> ExcerptContext<'a> {
        ExcerptContext {
            search: NameSearch::new(reader, model),
            ids: OnceCell::new(),
            forwarding: OnceCell::new(),
        }
    }

    /// Is its address filled in for each host, while its id is the only one around?
    pub(super) fn is_shared(&self, node: &Node) -> bool {
        let is_numbered = |name: &str| by_name::names_host(name.split('.').next().unwrap_or(name));
        if node.id().is_none() || node.name.split('/').any(is_numbered) || !self.has_open_address(node) {
            return false;
        }

        let folder = node.folder.strip_suffix("templates").unwrap_or(&node.folder).trim_end_matches('/');
        self.ids
            .get_or_init(|| self.count_ids())
            .get(path::parent(by_name::home(folder)))
            .is_none_or(|ids| *ids == 1)
    }

    /// A variable that the voters have too, such as `{{ first_host }}`, is the address of one node.
    fn has_open_address(&self, node: &Node) -> bool {
        let sources = &self.search.reader.sources;
        let Some(((_, listeners), (voters, _))) = node.advertised().or(node.listeners()).zip(node.voters())
        else {
            return false;
        };

        let voters = sources.text(voters.value.span());
        listeners.iter().any(|listener| {
            let written = sources.text(listener.entry.span());
            let host = address::split_scheme(&written).and_then(|(_, address)| address.rsplit_once(':'));
            listener.host().is_none() && host.is_some_and(|(host, _)| !voters.contains(host))
        })
    }

    fn count_ids(&self) -> HashMap<&'a str, usize> {
        let sources = &self.search.reader.sources;
        let (mut counts, mut lines) = (HashMap::default(), HashSet::default());
        for place in ["node.id", "node\\.id", "_NODE_ID"].iter().flat_map(|name| self.search.places(name)) {
            if !lines.insert(sources.line(place)) {
                continue;
            }
            for folder in path::folders_above(sources.name(place.file)) {
                *counts.entry(folder).or_default() += 1;
            }
        }
        counts
    }

    pub(super) fn may_forward(&self, node: &Node) -> bool {
        let Some(port) = node.controller_listeners().and_then(|all| all.first()?.port()) else {
            return false;
        };
        let (target, same) = (format!(":{port}"), format!("{port}:{port}"));

        let publishes = |line: kafka_signs::BareLine<'_>| match line.pair() {
            Some(("target" | "to" | "internal", value)) => value.parse() == Ok(port),
            Some(("hostPort" | "nodePort", _)) => true,
            _ => line.text.contains(&target) && !line.text.contains(&same) && !line.text.contains("://"),
        };
        kafka_signs::lines(self.search.reader.sources.file(node.anchor.file).bytes()).any(publishes)
            || self.forwarding.get_or_init(|| self.find_forwarding()).contains(node.folder.as_str())
    }

    fn find_forwarding(&self) -> HashSet<&'a str> {
        let reader = self.search.reader;
        let files = reader.sources.ids().filter(|file| reader.mentions(*file, &["targetPort"]));
        let services = files.map(|file| reader.sources.file(file)).filter(|file| changes_port(file.bytes()));
        services.map(|file| path::parent(file.name())).collect()
    }
}

/// A headless Service forwards nothing.
fn changes_port(service: &[u8]) -> bool {
    let pairs = Vec::from_iter(kafka_signs::lines(service).filter_map(|line| line.pair()));
    let ports: HashSet<&str> =
        pairs.iter().filter(|(key, _)| *key == "port").map(|(_, port)| *port).collect();
    !pairs.contains(&("clusterIP", "None"))
        && pairs.iter().any(|(key, target)| *key == "targetPort" && !ports.contains(target))
}
