//! Programs in manifests that connect to a cluster of Strimzi. They are found by the name of its Service: `shop-kafka-bootstrap:9092`.

use crate::shared::reader::Reader;
use crate::shared::yaml_fields::{at, objects};
use model::{Model, OperatedClient, Resource};
use reading::source::{Candidate, FileId, Role, Span};
use reading::text::{Encoding, Text};
use reading::yaml::{NodeId, Tree};

/// How the name of the Service for the internal listeners ends.
const SERVICE: &str = "-kafka-bootstrap";

pub(crate) fn find(reader: &Reader<'_>, model: &mut Model, candidates: &[(Candidate, FileId)]) {
    if model.operated.is_empty() {
        return;
    }
    for (_, file) in candidates.iter().filter(|(c, _)| c.role == Role::Yaml) {
        // Strimzi's own operators have the certificates for its inner ports.
        if !reader.mentions(*file, &[SERVICE]) || reader.mentions(*file, &["STRIMZI_"]) {
            continue;
        }
        let tree = reader.yaml(*file);
        let (text, objects) = (tree.source(), objects(&tree).collect::<Vec<_>>());
        for (end, _) in text.match_indices(SERVICE) {
            let Some(mut client) = address_at(*file, text, end) else { continue };
            let place = client.address.span();
            let around = objects.get(objects.partition_point(|root| tree.span(*root).end <= place.start));
            client.resource = around.and_then(|root| resource(&tree, *root, place));
            model.operated_clients.push(client);
        }
    }
}

/// The address whose cluster's name ends at `end`, unless it is in a comment or has an unknown part.
fn address_at(file: FileId, text: &str, end: usize) -> Option<OperatedClient> {
    let is_name = |c: char| c.is_ascii_alphanumeric() || c == '-';
    let (before, rest) = text.split_at_checked(end)?;
    let start = before.trim_end_matches(is_name).len();
    let domain = rest.strip_prefix(SERVICE).filter(|rest| rest.starts_with([':', '.']))?;
    let digits = domain.trim_start_matches(|c| is_name(c) || c == '.').strip_prefix(':')?;
    let behind = digits.trim_start_matches(|c: char| c.is_ascii_digit());
    let port = digits.strip_suffix(behind)?.parse().ok()?;
    let line = before.get(..start)?.rsplit('\n').next()?;
    if line.contains('#') || line.ends_with(['}', ')']) {
        return None;
    }
    let range = start..text.len() - behind.len();
    let address = Text::literal(text.get(range.clone())?, Span::new(file, range), Encoding::default());
    // The name of a variable is on the line before its value.
    let lines = if line.trim_start().starts_with("value:") { 2 } else { 1 };
    let mut keys = before.get(..start)?.rsplit('\n').take(lines).map(str::to_ascii_lowercase);
    let is_bootstrap =
        keys.any(|key| ["bootstrap", "broker", "kafka.server"].iter().any(|word| key.contains(word)));
    Some(OperatedClient {
        address,
        cluster: before.get(start..)?.to_owned(),
        port,
        is_bootstrap,
        resource: None,
    })
}

/// The document, if it is a resource of Strimzi with this address as its bootstrap server.
fn resource(tree: &Tree, root: NodeId, address: Span) -> Option<Resource> {
    let text = |keys: &[&str]| tree.text(at(tree, root, keys)?);
    let servers = text(&["spec", "bootstrapServers"])?.span();
    let is_it = text(&["apiVersion"])?.as_str().starts_with("kafka.strimzi.io/")
        && servers.range().contains(&address.range().start);
    let name = text(&["metadata", "name"])?.as_str().to_owned();
    is_it.then(|| Resource {
        name,
        has_tls: at(tree, root, &["spec", "tls"]).is_some(),
        authentication: text(&["spec", "authentication", "type"]),
    })
}
