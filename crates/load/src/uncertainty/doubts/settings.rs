//! Finds settings that a program may get in a way that kraftlint does not follow: from a command, from code, or from a file of unknown use.

use std::cell::LazyCell;
use std::collections::BTreeMap;

use super::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::SPRING;

/// Keys to search all files for.
struct KeySearch {
    /// Whether the model has a program for which the keys matter.
    applies: fn(&Model) -> bool,
    keys: &'static [&'static str],
}

/// The keys without which other settings do not work. Each is also searched for in upper case, as a variable or a constant.
const KEY_SEARCHES: [KeySearch; 8] = [
    KeySearch {
        applies: has_incomplete_node_with_super_users,
        keys: &[
            "allow.everyone.if.no.acl.found",
            "principal.builder.class",
            "ssl.client.auth",
            "ssl.principal.mapping.rules",
        ],
    },
    KeySearch {
        applies: |model| model.nodes.iter().any(uses_sasl),
        keys: &["SCRAM-SHA-256=[", "SCRAM-SHA-512=["],
    },
    KeySearch {
        applies: may_get_sasl_options_from_jvm,
        keys: &["java.security.auth.login.config", "org.apache.kafka.sasl.oauthbearer.allowed.urls"],
    },
    KeySearch {
        applies: |model| model.scripts.granting_acls().next().is_some(),
        keys: &["authorizer.class.name"],
    },
    KeySearch {
        applies: has_spring,
        keys: &["basic.auth.credentials.source", "schema.registry.url", "security.protocol"],
    },
    KeySearch { applies: |model| !model.clients.is_empty(), keys: &["transaction.timeout"] },
    KeySearch { applies: |model| !model.connectors.is_empty(), keys: &["wal_level"] },
    KeySearch {
        applies: has_clients_and_message_limit,
        // The names that client libraries have for a producer's maximum message size.
        keys: &[
            "max.request.size",
            "max_request_size",
            "maxRequestSize",
            "MaxRequestSize",
            "message.max.bytes",
            "MessageMaxBytes",
            "MaxMessageBytes",
            "max_message_bytes",
        ],
    },
];

pub(super) fn find(collector: &mut DoubtCollector<'_>) {
    find_keys_outside_model(collector);
    find_spring_references(collector);
    find_exported_variables(collector);
}

fn has_incomplete_node_with_super_users(model: &Model) -> bool {
    model.nodes.iter().any(|node| !node.is_complete() && node.settings.get("super.users").is_some())
}

/// Returns `true` if there is a tool with a settings file, or a node with SASL outside a container. Both may get JVM options.
fn may_get_sasl_options_from_jvm(model: &Model) -> bool {
    model.tools.iter().any(|tool| tool.file_settings().is_some())
        || model.nodes.iter().any(|node| node.process.is_none() && uses_sasl(node))
}

fn has_clients_and_message_limit(model: &Model) -> bool {
    !model.clients.is_empty()
        && model.nodes.iter().any(|node| node.settings.get("message.max.bytes").is_some())
}

fn uses_sasl(node: &Node) -> bool {
    node.settings.iter().any(|setting| setting.key().contains("sasl."))
}

fn has_spring(model: &Model) -> bool {
    model.neighbours.iter().any(|neighbour| neighbour.program.name == SPRING)
}

/// Finds the keys of [`KEY_SEARCHES`] in places that are not among the model's settings and variables.
fn find_keys_outside_model(collector: &mut DoubtCollector<'_>) {
    let (search, model) = (collector.search, collector.model);
    let modelled_spans = LazyCell::new(|| KnownSpans::new(model));
    let ansible_inputs = LazyCell::new(|| {
        HashSet::from_iter(model.variants.inventories.values().flat_map(|inventory| &inventory.inputs))
    });
    // A request size in a file that Ansible renders has already been applied to its client.
    let is_followed = |key: &str, place: Span| {
        matches!(key, "max.request.size" | "max_request_size")
            && ansible_inputs.contains(&search.reader.sources.template_of(place.file))
    };
    for key in KEY_SEARCHES.iter().filter(|row| (row.applies)(model)).flat_map(|row| row.keys) {
        // The subject for `SCRAM-SHA-256=[` is `SCRAM-SHA-256`.
        let subject = key.split('=').next();
        for name in [*key, &key.to_uppercase().replace('.', "_")] {
            for place in search.find_uses_where(name, |place| {
                !modelled_spans.contains_start_of(place) && !is_followed(key, place)
            }) {
                let doubt = DoubtCause::Code.may_change(DoubtAspect::Settings, place);
                collector.add(DoubtReach::UsersOfFile, doubt.with_subject(subject));
            }
        }
    }
}

/// The spans of the setting names, variables and SCRAM users in the model.
struct KnownSpans {
    /// Of two spans with the same start, the one inserted last is kept.
    end_by_start: BTreeMap<(FileId, u32), u32>,
}

impl KnownSpans {
    fn new(model: &Model) -> Self {
        let mut end_by_start = BTreeMap::new();
        let mut insert = |span: Span| {
            end_by_start.insert((span.file, span.start), span.end);
        };

        let node_settings = model.nodes.iter().map(|node| &node.settings);
        let neighbour_settings = model.neighbours.iter().map(|neighbour| &neighbour.settings);
        let client_settings = model.clients.iter().map(|client| &client.settings);
        for setting in
            node_settings.chain(neighbour_settings).chain(client_settings).flat_map(KafkaSettings::iter)
        {
            insert(setting.name.place());
        }
        for variable in model.processes().flat_map(|(_, process)| &process.environment) {
            if let Some(value) = &variable.value {
                insert(value.place());
            }
            insert(variable.name.place());
        }
        for user in model.processes().flat_map(|(_, process)| process.scram_users.iter()) {
            insert(user.span);
        }
        for user in model.scripts.iter().flat_map(|script| script.actions.scram_users()) {
            insert(user.span);
        }
        Self { end_by_start }
    }

    /// Returns `true` if `place` starts inside the nearest span that starts at or before it.
    fn contains_start_of(&self, place: Span) -> bool {
        let nearest = self.end_by_start.range(..=(place.file, place.start)).next_back();
        nearest.is_some_and(|((file, _), end)| *file == place.file && place.start < *end)
    }
}

/// Finds code that reads a key which Spring itself would not use, and may pass it on: `@Value("${spring.kafka.bootstrap}")`.
fn find_spring_references(collector: &mut DoubtCollector<'_>) {
    let search = collector.search;
    if !has_spring(search.model) {
        return;
    }

    let prefixes = ["${spring.kafka.bootstrap}", "${spring.kafka.bootstrap:", "${spring.kafka.properties."];
    for place in prefixes.iter().flat_map(|prefix| search.find_uses(prefix)) {
        // The key starts after `${`.
        let key = search.name_at(place.file, place.start + 2);
        collector.add(DoubtReach::All, DoubtCause::Code.may_set(&key, place));
    }
}

/// Finds the variables of neighbours that are only empty by default, as with `${NAME:-}`, while a script exports `NAME`.
fn find_exported_variables(collector: &mut DoubtCollector<'_>) {
    let (reader, model) = (collector.reader, collector.model);
    let exported = LazyCell::new(|| {
        let mut exports_by_name: HashMap<&str, Vec<Span>> = HashMap::default();
        for (name, _) in model.all_scripts().flat_map(|(_, script)| script.exports()) {
            exports_by_name.entry(name.as_str()).or_default().push(name.span());
        }
        exports_by_name
    });
    for process in model.neighbours.iter().filter_map(|neighbour| model.process(neighbour.process?)) {
        for variable in &process.environment {
            let Some(empty) = variable.value.as_ref().filter(|value| value.as_str().is_empty()) else {
                continue;
            };
            let written = reader.sources.text(empty.place());
            let referenced_name =
                written.split_once("${").and_then(|(_, rest)| rest.split([':', '-', '}']).next());
            for place in referenced_name.and_then(|name| exported.get(name)).into_iter().flatten() {
                let doubt = DoubtCause::Code.may_set(variable.name.as_str(), *place);
                collector.add(DoubtReach::Containers, doubt.with_workload(Some(process.name.as_str())));
            }
        }
    }
}
