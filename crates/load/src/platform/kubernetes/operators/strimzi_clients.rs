//! Programs that connect to a cluster of Strimzi. They are found by the name of its Service: `shop-kafka-bootstrap:9092`.

use std::sync::Arc;

use super::super::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::{StrimziClient, StrimziClientResource, StrimziCluster};

/// How the name of the Service for the internal listeners ends.
const SERVICE: &str = "-kafka-bootstrap";

/// Gives each cluster the addresses with its name, from manifests and other YAML files. The only cluster gets all of them.
pub(in super::super) fn add(
    reader: &Reader<'_>,
    objects: &KubernetesObjects,
    candidates: &[(Candidate, FileId)],
    clusters: Vec<&mut StrimziCluster>,
) {
    let mut named: HashMap<String, Vec<StrimziClient>> = HashMap::default();
    let is_only = clusters.len() == 1;
    let key = |name: &str| if is_only { "" } else { name }.to_owned();
    for (_, file) in candidates.iter().filter(|(c, file)| {
        !clusters.is_empty() && c.role == Role::Yaml && reader.mentions(*file, &[SERVICE])
    }) {
        // Strimzi's own operators have the certificates for its inner ports.
        for root in
            objects.values(reader, *file).iter().filter(|root| root.texts_with("STRIMZI_").next().is_none())
        {
            clients(root).for_each(|client| named.entry(key(&client.cluster)).or_default().push(client));
        }
    }
    let named: HashMap<String, Arc<[StrimziClient]>> =
        named.into_iter().map(|(name, all)| (name, all.into())).collect();
    for cluster in clusters {
        cluster.clients = named.get(&key(cluster.name.as_str())).cloned().unwrap_or_default();
    }
}

fn clients(root: &YamlValue) -> impl Iterator<Item = StrimziClient> {
    let variables = root.walk().filter_map(|(_, entry)| Some((entry.span("value")?, entry.str("name"))));
    let names: HashMap<_, &str> = variables.collect();
    let texts = root.walk().filter_map(|(key, value)| Some((key, value.scalar()?)));
    texts.flat_map(move |(key, text)| {
        let key = names.get(&text.place()).copied().unwrap_or(key);
        let found =
            text.as_str().match_indices(SERVICE).filter_map(move |(end, _)| address_at(key, text, end));
        found.map(move |client| StrimziClient { resource: resource(root, text), ..client })
    })
}

/// The address whose cluster's name ends at `end`, unless it is in a comment of an embedded file or has an unknown part.
fn address_at(key: &str, text: &Text, end: usize) -> Option<StrimziClient> {
    let is_name = |c: char| c.is_ascii_alphanumeric() || c == '-';
    let (before, rest) = text.as_str().split_at_checked(end)?;
    let start = before.trim_end_matches(is_name).len();
    let domain = rest.strip_prefix(SERVICE).filter(|rest| rest.starts_with([':', '.']))?;
    let digits = domain.trim_start_matches(|c| is_name(c) || c == '.').strip_prefix(':')?;
    let behind = digits.trim_start_matches(|c: char| c.is_ascii_digit());
    let port = digits.strip_suffix(behind)?.parse().ok()?;
    let line = before.get(..start)?.rsplit('\n').next()?;
    if line.contains('#') || line.ends_with(['}', ')']) {
        return None;
    }
    // An embedded file has its own keys.
    let keys =
        if text.as_str().trim_end().contains('\n') { line.to_owned() } else { format!("{key} {line}") }
            .to_ascii_lowercase();
    Some(StrimziClient {
        address: text.slice().range(start..text.as_str().len() - behind.len()).to_text(),
        cluster: before.get(start..)?.to_owned(),
        port,
        is_bootstrap: contains_any(&keys, &["bootstrap", "broker", "kafka.server"]),
        resource: None,
    })
}

/// The object, if it is a resource of Strimzi with these bootstrap servers.
fn resource(root: &YamlValue, servers: &Text) -> Option<StrimziClientResource> {
    if !root.str("apiVersion").starts_with("kafka.strimzi.io/") {
        return None;
    }

    let is_its = |part: &&YamlValue| part.span("bootstrapServers") == Some(servers.place());
    let spec = root.at("spec");
    let sources = spec.items("mirrors").iter().map(|mirror| mirror.at("source"));
    let part =
        [spec, spec.at("target")].into_iter().chain(spec.items("clusters")).chain(sources).find(is_its)?;
    Some(StrimziClientResource {
        name: root.str("metadata.name").to_owned(),
        has_tls: part.has("tls"),
        authentication: part.text("authentication.type"),
    })
}
