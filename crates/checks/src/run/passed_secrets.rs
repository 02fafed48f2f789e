//! Secrets that get to their key from another place: `set_password hush`, `sed s/@PW@/hush/`. Their own line does not show what they are.

use crate::base::diagnostic::{mask, trace};
use crate::base::prelude::*;
use reading::compose::Project;
use reading::source::Sources;

/// Marks the places from which all secret settings and variables get their values.
pub fn hide_passed_secrets(model: &Model, sources: &mut Sources) {
    let of_clients = model.clients.iter().flat_map(|client| {
        [&client.settings, &client.login].into_iter().chain(client.parts.iter().map(|(_, part)| part))
    });
    let settings = model.nodes.iter().map(|node| &node.settings).chain(of_clients);
    let settings = settings.chain(model.neighbours.iter().map(|neighbour| &neighbour.settings));
    hide_values(settings.flat_map(|all| all.iter()).map(|setting| (setting.key(), &setting.value)), sources);
    hide_secret_variables(model, sources);
    trace::hide_sources_of_secrets(sources);
}

/// Marks the places from which the secret variables of all processes get their values.
pub fn hide_secret_variables(model: &Model, sources: &mut Sources) {
    let processes = model.deployments.iter().flat_map(|deployment| &deployment.processes);
    hide_variables(processes.flat_map(|process| &process.environment), sources);
}

/// The same for a project that is not in a model.
pub fn hide_secrets_of(project: &Project, sources: &mut Sources) {
    hide_variables(project.services.iter().flat_map(|service| &service.environment), sources);
}

fn hide_variables<'m>(variables: impl Iterator<Item = &'m Variable>, sources: &mut Sources) {
    hide_values(variables.filter_map(|v| Some((v.name.as_str(), v.value.as_ref()?))), sources);
}

fn hide_values<'m>(values: impl Iterator<Item = (&'m str, &'m Text)>, sources: &mut Sources) {
    // Thousands of nodes have the same few keys.
    let mut keys = HashMap::default();
    let is_secret = |(key, value): &(&'m str, &Text)| {
        *keys.entry(*key).or_insert_with(|| mask::is_secret_key(key))
            && value.known().is_none_or(|value| mask::value(key, value) != value)
    };
    for (_, value) in values.filter(is_secret) {
        let text = value.as_str();
        // The user of a login is no secret.
        let secrets = if text.contains("LoginModule") {
            mask::secrets(text)
        } else {
            Vec::from_iter(Some(0..text.len()))
        };
        for secret in secrets {
            let mut spans = value.slice().range(secret.clone()).spans();
            if value.known().is_some() {
                // A name or a number that is only a part of it has other uses.
                spans.retain(|span| span.range().len() * 4 >= secret.len() * 3);
            } else {
                spans.retain(|span| mask::has_stray_dollar(*span, sources));
            }
            spans.into_iter().for_each(|span| sources.hide(span));
        }
    }
}
