//! The places that set a producer's limit, although no client of a cluster is known to get it.

use super::{is_template, open_where};
use crate::shared::code_files::is_code;
use crate::shared::prelude::*;
use crate::shared::reader::has_any;
use crate::shared::search::Search;
use model::{Clusters, LooseLimit};
use reading::source::role_of;

const KEY: &str = "max.request.size";
const SPELLINGS: [&str; 5] =
    [KEY, "maxRequestSize", "max-request-size", "MAX_REQUEST_SIZE", "max_request_size"];

pub(crate) fn find(reader: &mut Reader<'_>, model: &Model, clusters: &Clusters) -> Vec<LooseLimit> {
    if model.nodes.is_empty() {
        return Vec::new();
    }
    open_where(reader, is_template, |_, text| has_any(text, &SPELLINGS));

    let search = Search::new(reader, model);
    let places = Vec::from_iter(SPELLINGS.iter().flat_map(|name| search.places(name)));
    let mut found = of_stray_clients(model, clusters);
    if places.is_empty() {
        return found;
    }

    let sources = &reader.sources;
    let line = |place: Span| sources.line(sources.origin(place));
    let mut known: HashSet<_> = known_places(model).map(line).collect();
    for place in places.into_iter().filter(|place| known.insert(line(*place))) {
        let rest = sources.file(place.file).bytes().get(place.range().end..).unwrap_or_default();
        let (name, bytes) = (sources.name(place.file), number_in(rest));
        // Other files, such as kraftlint's own, may only name the key.
        if bytes.is_some() || role_of(name).is_some() || is_template(name) || is_code(name) {
            found.push(LooseLimit { place, bytes });
        }
    }
    found
}

fn of_stray_clients(model: &Model, clusters: &Clusters) -> Vec<LooseLimit> {
    let mut found = Vec::new();
    let strays =
        clusters.iter().filter(|cluster| cluster.nodes.is_empty()).flat_map(|cluster| &cluster.clients);
    for client in strays.filter_map(|at| model.clients.get(*at)) {
        for setting in model::producer_settings(client).filter_map(|settings| settings.get(KEY)) {
            found.push(LooseLimit { place: setting.value.span(), bytes: setting.value.number() });
        }
    }
    found
}

/// Where nodes and clients have the key or its value.
fn known_places(model: &Model) -> impl Iterator<Item = Span> {
    let of_clients = model.clients.iter().flat_map(|client| client.all_settings());
    let all =
        of_clients.chain(model.nodes.iter().map(|node| &node.settings)).flat_map(|settings| settings.iter());
    let own = all.filter(|setting| setting.key().ends_with(KEY));
    own.flat_map(|setting| {
        [setting.name.span(), setting.value.span()].into_iter().chain(setting.overrides.clone())
    })
}

/// The value after a key, if it is a plain number.
fn number_in(rest: &[u8]) -> Option<i64> {
    const LONGEST: usize = 40;
    let value = rest.iter().take(LONGEST).take_while(|byte| !b"\n,})#".contains(byte));
    let value: String = value.map(|byte| char::from(*byte)).collect();
    value.trim_matches([' ', '"', '\'', ':', '=', '\r']).parse().ok()
}
