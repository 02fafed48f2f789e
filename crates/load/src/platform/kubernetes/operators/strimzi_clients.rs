//! Finds the clients of Strimzi clusters by the name of the bootstrap Service, as in `shop-kafka-bootstrap:9092`.

use std::sync::Arc;

use super::super::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::{StrimziClient, StrimziClientResource, StrimziCluster};

/// What follows the cluster's name in the name of the Service for its internal listeners.
const SERVICE_SUFFIX: &str = "-kafka-bootstrap";

/// Gives each cluster the addresses in YAML files that have its name. If there is only one cluster, it gets all addresses.
pub(in super::super) fn assign_to_clusters(
    reader: &Reader<'_>,
    objects: &KubernetesObjects,
    candidates: &[(Candidate, FileId)],
    clusters: Vec<&mut StrimziCluster>,
) {
    if clusters.is_empty() {
        return;
    }
    // With a single cluster, names are ignored, and all clients are grouped under `None`.
    let has_several_clusters = clusters.len() > 1;
    let group_key = |cluster_name: &str| has_several_clusters.then(|| cluster_name.to_owned());

    let mut groups: HashMap<Option<String>, Vec<StrimziClient>> = HashMap::default();
    for (candidate, file) in candidates {
        if candidate.role != Role::Yaml || !reader.mentions(*file, &[SERVICE_SUFFIX]) {
            continue;
        }
        for root in objects.documents_in(reader, *file).iter().filter(|root| !is_strimzi_component(root)) {
            for client in clients_in(root) {
                groups.entry(group_key(&client.cluster)).or_default().push(client);
            }
        }
    }

    let shared_groups: HashMap<Option<String>, Arc<[StrimziClient]>> =
        groups.into_iter().map(|(key, clients)| (key, clients.into())).collect();
    for cluster in clusters {
        cluster.clients = shared_groups.get(&group_key(cluster.name.as_str())).cloned().unwrap_or_default();
    }
}

/// Returns `true` if a document deploys one of Strimzi's own operators, which have the certificates for the reserved ports.
fn is_strimzi_component(root: &YamlValue) -> bool {
    root.scalars_containing("STRIMZI_").next().is_some()
}

/// Returns a client for each address of a bootstrap Service in the scalars of a document.
fn clients_in(root: &YamlValue) -> Vec<StrimziClient> {
    // For an entry such as `{name: BOOTSTRAP_SERVERS, value: …}`, the name is used as the key of the value.
    let variable_names: HashMap<Span, &str> =
        root.walk().filter_map(|(_, entry)| Some((entry.span("value")?, entry.str("name")))).collect();

    let mut clients = Vec::new();
    for (key, value) in root.walk() {
        let Some(text) = value.scalar() else { continue };
        let key = variable_names.get(&text.place()).copied().unwrap_or(key);
        for (suffix_start, _) in text.as_str().match_indices(SERVICE_SUFFIX) {
            if let Some(client) = parse_client(key, text, suffix_start) {
                clients.push(StrimziClient { resource: client_resource(root, text), ..client });
            }
        }
    }
    clients
}

/// Parses the address whose [`SERVICE_SUFFIX`] starts at the offset `suffix_start` in `text`, the value of `key`.
///
/// Returns `None` if the address has no port, is in a comment of an embedded file, or starts with a variable.
fn parse_client(key: &str, text: &Text, suffix_start: usize) -> Option<StrimziClient> {
    let is_name_char = |c: char| c.is_ascii_alphanumeric() || c == '-';
    let (before_suffix, from_suffix) = text.as_str().split_at_checked(suffix_start)?;
    let start = before_suffix.trim_end_matches(is_name_char).len();

    // The Service's name may be followed by a domain, as in `shop-kafka-bootstrap.prod.svc:9092`.
    let after_service =
        from_suffix.strip_prefix(SERVICE_SUFFIX).filter(|rest| rest.starts_with([':', '.']))?;
    let from_port = after_service.trim_start_matches(|c| is_name_char(c) || c == '.').strip_prefix(':')?;
    let after_port = from_port.trim_start_matches(|c: char| c.is_ascii_digit());
    let port = from_port.strip_suffix(after_port)?.parse().ok()?;

    let line_prefix = before_suffix.get(..start)?.rsplit('\n').next()?;
    let is_in_comment = line_prefix.contains('#');
    // In `${ENV}-kafka-bootstrap` and `$(ENV)-kafka-bootstrap`, the name of the cluster is unknown.
    let starts_with_variable = line_prefix.ends_with(['}', ')']);
    if is_in_comment || starts_with_variable {
        return None;
    }

    // An embedded file has its own keys, so the YAML key says nothing about the address.
    let is_embedded_file = text.as_str().trim_end().contains('\n');
    let context = if is_embedded_file { line_prefix.to_owned() } else { format!("{key} {line_prefix}") };
    Some(StrimziClient {
        address: text.slice().range(start..text.as_str().len() - after_port.len()).to_text(),
        cluster: before_suffix.get(start..)?.to_owned(),
        port,
        // The key shows whether the address is a list of bootstrap servers, as `BOOTSTRAP_SERVERS` and `brokers` do.
        is_bootstrap: contains_any(&context.to_ascii_lowercase(), &["bootstrap", "broker", "kafka.server"]),
        resource: None,
    })
}

/// Returns how a program connects, if `root` is a resource of Strimzi and `servers` is one of its `bootstrapServers` fields.
fn client_resource(root: &YamlValue, servers: &Text) -> Option<StrimziClientResource> {
    if !root.str("apiVersion").starts_with("kafka.strimzi.io/") {
        return None;
    }

    let spec = root.lookup("spec");
    let mirror_sources = spec.items("mirrors").iter().map(|mirror| mirror.lookup("source"));
    let mut sections =
        [spec, spec.lookup("target")].into_iter().chain(spec.items("clusters")).chain(mirror_sources);
    let section = sections.find(|section| section.span("bootstrapServers") == Some(servers.place()))?;
    Some(StrimziClientResource {
        name: root.str("metadata.name").to_owned(),
        has_tls: section.has("tls"),
        authentication: section.text("authentication.type"),
    })
}
