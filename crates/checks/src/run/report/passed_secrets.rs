//! Secrets that get to their key from another place: `set_password hush`, `sed s/@PW@/hush/`. Their own line does not show what they are.

use crate::base::diagnostic::{mask, trace};
use crate::base::prelude::*;
use kraftlint_reading::compose::ComposeProject;
use kraftlint_reading::source::Sources;

/// Marks the places from which all secret settings and variables get their values.
pub fn hide_passed_secrets(model: &Model, sources: &mut Sources) {
    let of_clients = model.clients.iter().flat_map(|client| {
        [&client.settings, &client.auth_settings]
            .into_iter()
            .chain(client.embedded_clients.iter().map(|(_, part)| part))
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
pub fn hide_secrets_of(project: &ComposeProject, sources: &mut Sources) {
    hide_variables(project.services.iter().flat_map(|service| &service.environment), sources);
}

fn hide_variables<'m>(variables: impl Iterator<Item = &'m Variable>, sources: &mut Sources) {
    hide_values(variables.filter_map(|v| Some((v.name.as_str(), v.value.as_ref()?))), sources);
}

fn hide_values<'m>(values: impl Iterator<Item = (&'m str, &'m Text)>, sources: &mut Sources) {
    // Thousands of nodes have the same few keys.
    let mut keys = HashMap::default();
    for (key, value) in values {
        let text = value.as_str();
        let is_secret = *keys.entry(key).or_insert_with(|| mask::is_secret_key(key))
            && value.known_str().is_none_or(|value| mask::value(key, value) != value);
        if !is_secret {
            for secret in mask::credentials(text) {
                let secret = value.slice().range(secret);
                hide_sources(secret, secret.known_str().is_some(), sources);
            }
            continue;
        }

        // The user of a login is no secret.
        let secrets = if text.contains("LoginModule") {
            mask::secrets(text)
        } else {
            Vec::from_iter(Some(0..text.len()))
        };
        for secret in secrets {
            hide_sources(value.slice().range(secret), value.known_str().is_some(), sources);
        }
    }
}

/// Marks the places from which `secret` comes. If it is not known, they may be the names of variables, which are no secrets.
fn hide_sources(secret: Slice<'_>, is_known: bool, sources: &mut Sources) {
    let mut spans = secret.spans();
    if is_known {
        // A name or a number that is only a part of it has other uses.
        spans.retain(|span| span.range().len() * 4 >= secret.as_str().len() * 3);
    } else {
        spans.retain(|span| mask::has_stray_dollar(*span, sources));
    }
    spans.into_iter().for_each(|span| sources.hide(span));
}
