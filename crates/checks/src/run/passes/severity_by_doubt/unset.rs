//! Whether a finding rests on a setting that is not in the files.

use crate::base::prelude::*;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim, DoubtedProgram};

/// Does it name a key that is not set, or point at the program for lack of a better place?
pub(super) fn is_needed(finding: &Finding, program: DoubtedProgram, model: &Model) -> bool {
    let is_variable = |key: &String| key.starts_with(|c: char| c.is_ascii_uppercase());
    let is_at_program = anchor(program, model) == Some(finding.primary.span);

    finding.keys.iter().any(|key| lacks(program, key, model))
        || is_at_program && finding.keys.first().is_none_or(is_variable)
}

/// A doubt about a key that one of its nodes lacks, as an assumption.
pub(super) fn in_doubt(finding: &Finding, cx: &Context<'_>) -> Option<Doubt> {
    let node = cx.model.node(*finding.nodes.first()?)?;
    let own = cx.model.doubts.about(DoubtTarget::Node(node.node_ref));
    for doubt in cx
        .model
        .doubts_of(node)
        .chain(own)
        .filter(|doubt| doubt.about == DoubtedClaim::Aspect(DoubtAspect::Settings))
    {
        let Some(key) = doubt.subject.as_deref().filter(|key| finding.has_key(key)) else { continue };
        let program = DoubtedProgram::Node(node.node_ref);
        if lacks(program, key, cx.model) {
            let file = path::file_name(cx.sources.name(cx.sources.origin(doubt.place?).file));
            let text = format!("kraftlint assumes that {key} stays unset, but {file} may set it.");
            return Some(Doubt::assumed(DoubtedClaim::AllSettings(program), text));
        }
    }
    None
}

fn anchor(program: DoubtedProgram, model: &Model) -> Option<Span> {
    match program {
        DoubtedProgram::Node(at) => model.node(at).map(|node| node.anchor),
        DoubtedProgram::Client(at) => model.clients.get(at).map(|client| client.anchor),
        DoubtedProgram::Neighbour(at) => model.neighbours.get(at).map(|neighbour| neighbour.anchor),
    }
}

/// Is this one of its keys, and do the files leave it unset?
fn lacks(program: DoubtedProgram, key: &str, model: &Model) -> bool {
    match program {
        DoubtedProgram::Node(at) => model.node(at).is_some_and(|node| node_lacks(node, key)),
        DoubtedProgram::Client(at) => model.clients.get(at).is_some_and(|client| client_lacks(client, key)),
        DoubtedProgram::Neighbour(at) => {
            model.neighbours.get(at).is_some_and(|one| neighbour_lacks(one, key))
        }
    }
}

fn node_lacks(node: &Node, key: &str) -> bool {
    match key {
        "cluster.id" => node.cluster_ids.is_empty() && node.meta_properties.is_empty(),
        "node.id" | "broker.id" => node.id_setting().is_none(),
        _ => catalog::known_in(ConfigScope::Server, key) != 0 && node.settings.get(key).is_none(),
    }
}

fn client_lacks(client: &Client, key: &str) -> bool {
    let is_its_key = [ConfigScope::Producer, ConfigScope::Consumer]
        .into_iter()
        .any(|scope| catalog::known_in(scope, key) != 0);
    let is_set =
        client.all_settings().chain([&client.auth_settings]).any(|settings| settings.get(key).is_some());
    let is_its_address =
        !client.uses_default_bootstrap && client.bootstrap.iter().any(|(name, _)| name.as_str() == key);
    is_its_key && !is_set && !is_its_address
}

/// Its findings name keys or variables.
fn neighbour_lacks(neighbour: &Neighbour, name: &str) -> bool {
    match neighbour.program.key_for_variable(name) {
        Some(key) => neighbour.settings.get(&key).is_none(),
        None => name.contains('.') && neighbour.settings.get(name).is_none(),
    }
}
