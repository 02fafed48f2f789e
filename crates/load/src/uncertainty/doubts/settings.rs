//! Settings that a program may get in a way that is not followed: from a command, from code, or from a file of unknown use.

use std::cell::LazyCell;
use std::collections::BTreeMap;

use super::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::SPRING;

/// Is there a program that reads such keys?
type Applies = fn(&Model) -> bool;

/// The keys without which other settings do not work. Variables and constants have them in capitals.
const KEYS: [(Applies, &[&str]); 8] = [
    (
        |model| {
            model.nodes.iter().any(|node| !node.is_complete() && node.settings.get("super.users").is_some())
        },
        &[
            "allow.everyone.if.no.acl.found",
            "principal.builder.class",
            "ssl.client.auth",
            "ssl.principal.mapping.rules",
        ],
    ),
    (|model| model.nodes.iter().any(has_logins), &["SCRAM-SHA-256=[", "SCRAM-SHA-512=["]),
    (
        |model| {
            model.tools.iter().any(|tool| tool.file().is_some())
                || model.nodes.iter().any(|n| n.process.is_none() && has_logins(n))
        },
        &["java.security.auth.login.config", "org.apache.kafka.sasl.oauthbearer.allowed.urls"],
    ),
    (|model| model.scripts.granting().next().is_some(), &["authorizer.class.name"]),
    (has_spring, &["basic.auth.credentials.source", "schema.registry.url", "security.protocol"]),
    (|model| !model.clients.is_empty(), &["transaction.timeout"]),
    (|model| !model.connectors.is_empty(), &["wal_level"]),
    (
        |model| {
            !model.clients.is_empty()
                && model.nodes.iter().any(|node| node.settings.get("message.max.bytes").is_some())
        },
        // What libraries call the largest message of a producer.
        &[
            "max.request.size",
            "max_request_size",
            "maxRequestSize",
            "MaxRequestSize",
            "message.max.bytes",
            "MessageMaxBytes",
            "MaxMessageBytes",
            "max_message_bytes",
        ],
    ),
];

pub(super) fn find(notes: &mut DoubtCollector<'_>) {
    keys(notes);
    references(notes);
    exports(notes);
}

fn has_logins(node: &Node) -> bool {
    node.settings.iter().any(|setting| setting.key().contains("sasl."))
}

fn has_spring(model: &Model) -> bool {
    model.neighbours.iter().any(|neighbour| neighbour.program.name == SPRING)
}

/// The keys in any other place than the settings and variables of the model.
fn keys(notes: &mut DoubtCollector<'_>) {
    let search = notes.search;
    let known = LazyCell::new(|| known_places(search.model));
    let is_known = |place: Span| {
        let before = known.range(..=(place.file, place.start)).next_back();
        before.is_some_and(|((file, _), end)| *file == place.file && place.start < *end)
    };
    // The sizes in what Ansible fills in have reached their clients.
    let of_ansible = LazyCell::new(|| {
        HashSet::from_iter(search.model.variants.inventories.values().flat_map(|one| &one.inputs))
    });
    let is_followed = |key: &str, place: Span| {
        matches!(key, "max.request.size" | "max_request_size")
            && of_ansible.contains(&search.reader.sources.template_of(place.file))
    };
    for key in KEYS.iter().filter(|(applies, _)| applies(search.model)).flat_map(|(_, keys)| *keys) {
        let doubt =
            |place| DoubtCause::Code.may_change(DoubtAspect::Settings, place).subject(key.split('=').next());
        for name in [*key, &key.to_uppercase().replace('.', "_")] {
            let places = search.places_where(name, |place| !is_known(place) && !is_followed(key, place));
            places.into_iter().for_each(|place| notes.add(DoubtReach::Own, doubt(place)));
        }
    }
}

/// The ends of the settings, variables and users in the model, by their starts.
fn known_places(model: &Model) -> BTreeMap<(FileId, u32), u32> {
    let of_clients = model.clients.iter().map(|client| &client.settings);
    let all = model
        .nodes
        .iter()
        .map(|n| &n.settings)
        .chain(model.neighbours.iter().map(|n| &n.settings))
        .chain(of_clients);
    let settings = all.flat_map(|settings| settings.iter()).map(|setting| &setting.name);
    let variables = model.processes().flat_map(|(_, process)| &process.environment);
    let texts = settings.chain(variables.flat_map(|variable| variable.value.iter().chain([&variable.name])));
    let users = model.processes().flat_map(|(_, process)| process.scram_users.clone());
    let users = users.chain(model.scripts.iter().flat_map(|script| script.actions.scram_users()));
    let places = texts.map(|text| text.place()).chain(users.map(|user| user.span));
    places.map(|place| ((place.file, place.start), place.end)).collect()
}

/// Code may take a key that Spring would not use as it is, and pass it on: `@Value("${spring.kafka.bootstrap}")`.
fn references(notes: &mut DoubtCollector<'_>) {
    let search = notes.search;
    if !has_spring(search.model) {
        return;
    }

    let starts = ["${spring.kafka.bootstrap}", "${spring.kafka.bootstrap:", "${spring.kafka.properties."];
    for place in starts.iter().flat_map(|start| search.places(start)) {
        let key = search.name_at(place.file, place.start + 2);
        notes.add(DoubtReach::All, DoubtCause::Code.may_set(&key, place));
    }
}

/// A variable of a known program is only empty by default, `${NAME:-}`, while a script exports `NAME`.
fn exports(notes: &mut DoubtCollector<'_>) {
    let (reader, model) = (notes.reader, notes.model);
    let exported = LazyCell::new(|| {
        let mut all: HashMap<&str, Vec<Span>> = HashMap::default();
        for (name, _) in model.all_scripts().flat_map(|(_, script)| script.exports()) {
            all.entry(name.as_str()).or_default().push(name.span());
        }
        all
    });
    for process in model.neighbours.iter().filter_map(|neighbour| model.process(neighbour.process?)) {
        for variable in &process.environment {
            let Some(empty) = variable.value.as_ref().filter(|value| value.as_str().is_empty()) else {
                continue;
            };
            let written = reader.sources.text(empty.place());
            let used = written.split_once("${").and_then(|(_, rest)| rest.split([':', '-', '}']).next());
            for place in used.and_then(|name| exported.get(name)).into_iter().flatten() {
                let doubt = DoubtCause::Code.may_set(variable.name.as_str(), *place);
                notes.add(DoubtReach::Containers, doubt.workload(Some(process.name.as_str())));
            }
        }
    }
}
